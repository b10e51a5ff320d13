//! Describes TLS errors.

use super::api::one_line;
use crate::tls::Refused;

/// The messages of Go's x509, which users know, instead of the enum variants of rustls.
pub(super) fn tls_words(error: &rustls::Error) -> String {
    if let Some(refused) = Refused::of(error) {
        return one_line(&refused.words);
    }
    match error {
        rustls::Error::InvalidMessage(_) => "first record does not look like a TLS handshake".to_owned(),
        rustls::Error::AlertReceived(alert) => {
            format!("the server ended the handshake: {}", words(&format!("{alert:?}")))
        }
        other => one_line(&other.to_string()),
    }
}

/// `BadCertificate` becomes `bad certificate`.
fn words(name: &str) -> String {
    let mut text = String::new();
    for c in name.chars() {
        if c.is_uppercase() && !text.is_empty() {
            text.push(' ');
        }
        text.extend(c.to_lowercase());
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use rustls::{AlertDescription, CertificateError, Error};

    #[test]
    fn faults_are_said_in_words() {
        let bad = |fault| tls_words(&Error::InvalidCertificate(fault));
        let cases = [
            (
                bad(CertificateError::Expired),
                "failed to verify certificate: x509: certificate has expired or is not yet valid",
            ),
            (
                bad(CertificateError::BadEncoding),
                "failed to verify certificate: x509: certificate is not acceptable: BadEncoding",
            ),
            (
                bad(CertificateError::NotValidForNameContext {
                    expected: rustls::pki_types::ServerName::try_from("nope").unwrap_or_else(|_| unreachable!()),
                    presented: vec!["DnsName(\"localhost\")".into(), "IpAddress(127.0.0.1)".into()],
                }),
                "failed to verify certificate: x509: certificate is valid for localhost, 127.0.0.1, not nope",
            ),
            (
                tls_words(&Error::AlertReceived(AlertDescription::HandshakeFailure)),
                "the server ended the handshake: handshake failure",
            ),
        ];
        for (text, expected) in cases {
            assert_eq!(text, expected);
        }
    }
}
