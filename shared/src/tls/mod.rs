//! TLS like kubectl and etcdctl: it accepts and rejects the same certificates as Go's `crypto/tls`, with the same
//! messages.
//!
//! rustls makes the connection. Its default verifier, webpki, has other rules than Go, so these modules replace it:
//! [`chain`] for server certificates, [`mod@identity`] for client certificates, [`pem`] for files. [`signatures`]
//! verifies with *ring*, and with the curves of RustCrypto that *ring* lacks.

mod certificate;
mod chain;
mod constraints;
mod der;
mod identity;
mod names;
mod p521;
mod pem;
mod refused;
mod shown;
mod signatures;
mod system;
#[cfg(all(test, unix))]
mod tests;
mod verifier;

use std::sync::Arc;

use rustls::ClientConfig;
use rustls::client::danger::ServerCertVerifier;
use rustls::sign::{CertifiedKey, SingleCertAndKey};

pub use self::refused::{Refused, Why};
pub use self::shown::Shown;
use self::verifier::Verifier;
use crate::error::{Error, Result};

/// Which server certificates are trusted.
#[derive(Debug, Clone)]
pub enum Trust {
    /// Those of these CAs, in DER.
    Roots(Vec<Vec<u8>>),
    /// Those of the system's CAs.
    System,
    /// All.
    Anyone,
}

impl Trust {
    /// # Errors
    /// The CAs of the system cannot be read.
    pub fn verifier(&self) -> Result<Arc<dyn ServerCertVerifier>> {
        Ok(match self {
            Self::Roots(roots) => Arc::new(Verifier::trusting(roots.iter().cloned())),
            Self::System => system::verifier()?,
            Self::Anyone => Arc::new(Verifier::Insecure),
        })
    }
}

/// Trusted CAs and the client certificate.
#[derive(Debug, Clone)]
pub struct Tls {
    /// Which server certificates are trusted.
    pub trust: Trust,
    /// The client certificate and its key.
    pub identity: Option<Arc<CertifiedKey>>,
}

impl Tls {
    /// The configuration for rustls. `only_1_2` disables later versions. Reads the CAs of the system if they are
    /// needed.
    ///
    /// # Errors
    /// The CAs of the system cannot be read.
    pub fn client_config(&self, only_1_2: bool) -> Result<ClientConfig> {
        let verifier = self.trust.verifier()?;
        let provider = Arc::new(rustls::crypto::ring::default_provider());
        let builder = ClientConfig::builder_with_provider(provider);
        let builder = match only_1_2 {
            true => builder.with_protocol_versions(&[&rustls::version::TLS12]),
            false => builder.with_safe_default_protocol_versions(),
        };
        let builder = builder
            .map_err(|error| Error::failed("cannot use TLS").caused_by(error))?
            .dangerous()
            .with_custom_certificate_verifier(verifier);
        Ok(match &self.identity {
            Some(identity) => builder.with_client_cert_resolver(Arc::new(SingleCertAndKey::from(Arc::clone(identity)))),
            None => builder.with_no_client_auth(),
        })
    }
}

/// A client certificate and its key, from PEM.
///
/// # Errors
/// The error message of Go: `tls: private key does not match public key`.
pub fn identity(certificate: &[u8], key: &[u8]) -> std::result::Result<Arc<CertifiedKey>, String> {
    identity::read(certificate, key).map(Arc::new)
}

/// CA certificates, from PEM. Invalid ones are skipped if there are others.
///
/// # Errors
/// The error message of client-go (`createErrorParsingCAData`) if there is none.
pub fn roots(text: &[u8]) -> std::result::Result<Vec<Vec<u8>>, String> {
    let (good, bad): (Vec<_>, Vec<_>) = pem::certificates(text)
        .into_iter()
        .partition(|der| certificate::Certificate::parse(der).is_ok());
    if !good.is_empty() {
        return Ok(good);
    }
    Err(match bad.first().map(|der| certificate::Certificate::parse(der)) {
        Some(Err(why)) => format!("failed to parse certificate: {why}"),
        _ if pem::blocks(text).is_empty() => "unable to parse bytes as PEM block".to_owned(),
        _ => "no valid certificate authority data seen".to_owned(),
    })
}
