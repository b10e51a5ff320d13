//! Reads a client certificate and its key. rustls would reject certificates of version 1, which MicroK8s issues. Here
//! the server decides.

use std::sync::Arc;

use rustls::crypto::ring::sign::any_supported_type;
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::sign::{CertifiedKey, SigningKey};

use super::{Shown, p521};

const UNSUPPORTED: &str = "tls: failed to parse private key; supported are RSA with 2048 to 4096 bits, Ed25519, and \
                           ECDSA with its public key";

/// Both are in PEM.
pub(super) fn read(certificate: &[u8], key: &[u8]) -> Result<CertifiedKey, String> {
    let chain: Vec<Shown> = Shown::all(certificate);
    let leaf: &Shown = chain.first().ok_or("tls: found no valid certificate in PEM format")?;
    let key = PrivateKeyDer::from_pem_slice(key).map_err(|_| "tls: found no unencrypted private key in PEM format")?;
    let signing = signing_key(key.secret_der()).ok_or(UNSUPPORTED)?;
    if signing.public_key().as_deref() != Some(leaf.key.as_slice()) {
        return Err("tls: private key does not match public key".to_owned());
    }
    let chain = chain.into_iter().map(|shown| CertificateDer::from(shown.der));
    Ok(CertifiedKey::new(chain.collect(), signing))
}

/// As in kubectl, the content decides about the format, not the label of the PEM block.
fn signing_key(der: &[u8]) -> Option<Arc<dyn SigningKey>> {
    let key = PrivateKeyDer::try_from(der).ok()?;
    any_supported_type(&key).ok().or_else(|| p521::signing_key(&key))
}
