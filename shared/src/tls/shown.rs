//! The content of a certificate, for checks outside of a handshake.

use x509_parser::prelude::{FromDer as _, X509Certificate};

use super::certificate::Certificate;
use super::{names, pem};

/// A certificate of a server or from a file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Shown {
    /// The subject: its common name, organization or serial number.
    pub subject: String,
    /// Seconds since 1970.
    pub not_before: i64,
    /// Seconds since 1970.
    pub not_after: i64,
    /// The public key (SubjectPublicKeyInfo).
    pub key: Vec<u8>,
    /// The names and addresses for which it is valid.
    pub names: Vec<String>,
    /// The whole certificate.
    pub der: Vec<u8>,
}

impl Shown {
    /// Parses DER. Nothing if it is not a certificate.
    pub fn read(der: &[u8]) -> Option<Self> {
        let certificate = Certificate::parse(der).ok()?;
        let names = certificate.dns_names.iter().map(|name| (*name).to_owned());
        let addresses = certificate.ip_addresses.iter().map(ToString::to_string);
        Some(Self {
            subject: certificate.called.clone(),
            not_before: certificate.not_before,
            not_after: certificate.not_after,
            key: certificate.public_key.whole.to_vec(),
            names: names.chain(addresses).collect(),
            der: der.to_vec(),
        })
    }

    /// All certificates in a PEM file. Everything else is skipped.
    pub fn all(text: &[u8]) -> Vec<Self> {
        let all = pem::certificates(text);
        all.iter().filter_map(|der| Self::read(der)).collect()
    }

    /// The organizations of its subject, which Kubernetes takes as the groups of a user.
    pub fn groups(&self) -> Vec<String> {
        let Ok((_, parsed)) = X509Certificate::from_der(&self.der) else {
            return Vec::new();
        };
        let all = parsed.subject().iter_organization();
        all.filter_map(|group| Some(group.as_str().ok()?.to_owned())).collect()
    }

    /// Whether its names match this host.
    pub fn is_for(&self, host: &str) -> bool {
        Certificate::parse(&self.der).is_ok_and(|certificate| names::verify(&certificate, host).is_ok())
    }
}
