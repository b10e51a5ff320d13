//! The content of a certificate, for checks outside of a handshake.

use std::net::IpAddr;
use std::time::Duration;

use rustls::CertificateError;
use rustls::client::verify_server_name;
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use rustls::server::ParsedCertificate;
use x509_parser::prelude::{FromDer as _, GeneralName, X509Certificate, X509Version};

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
        let (&[], certificate) = X509Certificate::from_der(der).ok()? else {
            return None;
        };
        let subject = certificate.subject();
        let called = subject
            .iter_common_name()
            .last()
            .into_iter()
            .chain(subject.iter_organization());
        let called = called
            .filter_map(|name| name.as_str().ok())
            .find(|name| !name.is_empty());
        let names = certificate.subject_alternative_name().ok()?;
        let names: &[GeneralName<'_>] = names.as_ref().map_or(&[], |names| &names.value.general_names);
        let hosts = names.iter().filter_map(dns_name);
        Some(Self {
            subject: called.map_or_else(|| format!("serial:{}", certificate.serial), str::to_owned),
            not_before: certificate.validity().not_before.timestamp(),
            not_after: certificate.validity().not_after.timestamp(),
            key: certificate.public_key().raw.to_vec(),
            names: hosts.chain(names.iter().filter_map(address)).collect(),
            der: der.to_vec(),
        })
    }

    /// All certificates in a PEM file. Everything else is skipped.
    pub fn all(text: &[u8]) -> Vec<Self> {
        let all = CertificateDer::pem_slice_iter(text).flatten();
        all.filter_map(|der| Self::read(&der)).collect()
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
        let der = CertificateDer::from(self.der.as_slice());
        match (
            ParsedCertificate::try_from(&der),
            ServerName::try_from(host.trim_matches(['[', ']'])),
        ) {
            (Ok(certificate), Ok(name)) => verify_server_name(&certificate, &name).is_ok(),
            _ => false,
        }
    }

    /// Certificates of version 1 cannot say whether they belong to a CA, and count as one.
    pub(super) fn is_ca(&self) -> bool {
        X509Certificate::from_der(&self.der)
            .is_ok_and(|(_, parsed)| parsed.is_ca() || parsed.version() == X509Version::V1)
    }

    pub(super) fn check_dates(&self, time: UnixTime) -> Result<(), CertificateError> {
        let unix = |seconds: i64| UnixTime::since_unix_epoch(Duration::from_secs(seconds.try_into().unwrap_or(0)));
        let (not_before, not_after) = (unix(self.not_before), unix(self.not_after));
        if time < not_before {
            return Err(CertificateError::NotValidYetContext { time, not_before });
        }
        if time > not_after {
            return Err(CertificateError::ExpiredContext { time, not_after });
        }
        Ok(())
    }
}

fn dns_name(name: &GeneralName<'_>) -> Option<String> {
    match name {
        GeneralName::DNSName(name) => Some((*name).to_owned()),
        _ => None,
    }
}

fn address(name: &GeneralName<'_>) -> Option<String> {
    let GeneralName::IPAddress(bytes) = *name else {
        return None;
    };
    let address: IpAddr = match <[u8; 4]>::try_from(bytes) {
        Ok(four) => four.into(),
        Err(_) => <[u8; 16]>::try_from(bytes).ok()?.into(),
    };
    Some(address.to_canonical().to_string())
}
