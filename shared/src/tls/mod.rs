//! TLS for the API server and for etcd. rustls makes the connection and verifies certificates.
//!
//! Real clusters need three things that its defaults lack: client certificates of version 1 ([`mod@identity`]), a server
//! certificate that is itself listed as the CA ([`verifier`]), and keys of the curve P-521 ([`p521`]).

mod identity;
mod p521;
mod refused;
mod shown;
mod system;
#[cfg(all(test, unix))]
#[allow(clippy::unwrap_used)]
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
            Self::Roots(roots) => Arc::new(Verifier::trusting(roots)),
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
        let provider = Arc::new(provider());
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

/// The cryptography of all connections.
#[expect(
    deprecated,
    reason = "ring has no post-quantum key exchange, but is small and easy to cross-compile"
)]
pub fn provider() -> rustls::crypto::CryptoProvider {
    rustls::crypto::ring::default_provider()
}

/// A client certificate and its key, from PEM.
///
/// # Errors
/// A message such as `tls: private key does not match public key`.
pub fn identity(certificate: &[u8], key: &[u8]) -> std::result::Result<Arc<CertifiedKey>, String> {
    identity::read(certificate, key).map(Arc::new)
}

/// CA certificates, from PEM. Invalid ones are skipped if there are others.
///
/// # Errors
/// There is no valid one.
pub fn roots(text: &[u8]) -> std::result::Result<Vec<Vec<u8>>, String> {
    let roots: Vec<Vec<u8>> = Shown::all(text).into_iter().map(|root| root.der).collect();
    if roots.is_empty() {
        return Err("no valid certificate in PEM format".to_owned());
    }
    Ok(roots)
}
