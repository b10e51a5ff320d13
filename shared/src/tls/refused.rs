//! Why a server certificate is rejected.

use std::fmt;

use jiff::Timestamp;
use rustls::pki_types::UnixTime;
use rustls::{CertificateError as Bad, Error};

/// An invalid server certificate.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Refused {
    /// The reason.
    pub why: Why,
    /// A message like that of kubectl: `failed to verify certificate: x509: ...`.
    pub words: String,
}

/// The reason, because each one needs another fix.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Why {
    /// No trusted CA has signed it.
    UnknownAuthority,
    /// It has expired.
    Expired,
    /// It is not valid yet: a clock is wrong, here or on the machine that issued it.
    NotYetValid,
    /// It is not valid for this host.
    WrongName,
    /// It is not valid for servers.
    Usage,
    /// Any other reason.
    Other,
}

impl Refused {
    /// The reason why a handshake failed, if it is the certificate.
    pub fn of(error: &Error) -> Option<Self> {
        let Error::InvalidCertificate(bad) = error else {
            return None;
        };
        let (why, words) = explain(bad);
        let words = format!("failed to verify certificate: x509: {words}");
        Some(Self { why, words })
    }
}

fn explain(bad: &Bad) -> (Why, String) {
    const UNKNOWN: &str = "certificate signed by unknown authority";
    const DATES: &str = "certificate has expired or is not yet valid";
    let outside = |now: &UnixTime, side: &str, limit: &UnixTime| {
        format!("{DATES}: current time {} is {side} {}", time(*now), time(*limit))
    };
    match bad {
        Bad::UnknownIssuer => (Why::UnknownAuthority, UNKNOWN.to_owned()),
        Bad::BadSignature => (
            Why::UnknownAuthority,
            format!("{UNKNOWN} (the CA of that name has another key, or an RSA key below 2048 bits)"),
        ),
        Bad::Expired => (Why::Expired, DATES.to_owned()),
        Bad::ExpiredContext { time, not_after } => (Why::Expired, outside(time, "after", not_after)),
        Bad::NotValidYet => (Why::NotYetValid, DATES.to_owned()),
        Bad::NotValidYetContext { time, not_before } => (Why::NotYetValid, outside(time, "before", not_before)),
        Bad::NotValidForName => (Why::WrongName, "certificate is not valid for this server".to_owned()),
        Bad::NotValidForNameContext { expected, presented } => {
            let names: Vec<&str> = presented.iter().map(|name| plain_name(name)).collect();
            let names = if names.is_empty() {
                "no name".to_owned()
            } else {
                names.join(", ")
            };
            (
                Why::WrongName,
                format!("certificate is valid for {names}, not {}", expected.to_str()),
            )
        }
        Bad::InvalidPurpose | Bad::InvalidPurposeContext { .. } => {
            (Why::Usage, "certificate specifies an incompatible key usage".to_owned())
        }
        Bad::UnsupportedSignatureAlgorithmContext { .. }
        | Bad::UnsupportedSignatureAlgorithmForPublicKeyContext { .. } => (
            Why::Other,
            "certificate is signed with an unsupported algorithm".to_owned(),
        ),
        Bad::Other(other) => (Why::Other, format!("certificate is not acceptable: {other}")),
        other => (Why::Other, format!("certificate is not acceptable: {other}")),
    }
}

fn time(unix: UnixTime) -> Timestamp {
    let seconds: i64 = unix.as_secs().try_into().unwrap_or(i64::MAX);
    Timestamp::from_second(seconds).unwrap_or(Timestamp::MAX)
}

/// `localhost` instead of `DnsName("localhost")`.
fn plain_name(name: &str) -> &str {
    let inside = name.split_once('(').and_then(|(_, rest)| rest.strip_suffix(')'));
    inside.unwrap_or(name).trim_matches('"')
}

impl fmt::Display for Refused {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.write_str(&self.words)
    }
}
