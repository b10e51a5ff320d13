//! Verifies the certificate of a server with rustls, and what rustls ignores of a root: its dates, and that it is a CA.

use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::client::{verify_server_cert_signed_by_trust_anchor, verify_server_name};
use rustls::crypto::{verify_tls12_signature, verify_tls13_signature};
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use rustls::server::ParsedCertificate;
use rustls::{DigitallySignedStruct, Error, RootCertStore, SignatureScheme};

use super::Shown;
use super::p521::ALGORITHMS;

#[derive(Debug)]
pub(super) enum Verifier {
    /// Trusts these certificates, and those with a chain to one of them.
    Roots(Vec<Shown>),
    /// `insecure-skip-tls-verify`: checks nothing.
    Insecure,
}

impl Verifier {
    /// Invalid roots are ignored.
    pub(super) fn trusting(roots: &[impl AsRef<[u8]>]) -> Self {
        Self::Roots(roots.iter().filter_map(|der| Shown::read(der.as_ref())).collect())
    }
}

/// kubectl rejects an expired CA. If we accepted it, we would report a working cluster that kubectl cannot use. A listed
/// server certificate must not vouch for others.
fn verify_chain(
    leaf: &ParsedCertificate<'_>,
    intermediates: &[CertificateDer<'_>],
    roots: &[Shown],
    now: UnixTime,
) -> Result<(), Error> {
    let signed_by = |roots: &[&Shown]| {
        let mut store = RootCertStore::empty();
        store.add_parsable_certificates(roots.iter().map(|root| root.der.as_slice().into()));
        verify_server_cert_signed_by_trust_anchor(leaf, &store, intermediates, now, ALGORITHMS.all)
    };
    let (current, outdated): (Vec<&Shown>, Vec<&Shown>) = roots
        .iter()
        .filter(|root| root.is_ca())
        .partition(|root| root.check_dates(now).is_ok());
    let Err(error) = signed_by(&current) else {
        return Ok(());
    };
    if let Some(root) = outdated.into_iter().find(|root| signed_by(&[root]).is_ok()) {
        root.check_dates(now)?;
    }
    Err(error)
}

impl ServerCertVerifier for Verifier {
    fn verify_server_cert(
        &self,
        end_entity: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        server_name: &ServerName<'_>,
        _ocsp_response: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        let Self::Roots(roots) = self else {
            return Ok(ServerCertVerified::assertion());
        };
        let leaf = ParsedCertificate::try_from(end_entity)?;
        match roots.iter().find(|root| root.der == end_entity.as_ref()) {
            Some(listed) => listed.check_dates(now)?,
            None => verify_chain(&leaf, intermediates, roots, now)?,
        }
        verify_server_name(&leaf, server_name)?;
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        match self {
            Self::Roots(_) => verify_tls12_signature(message, certificate, signed, &ALGORITHMS),
            Self::Insecure => Ok(HandshakeSignatureValid::assertion()),
        }
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        match self {
            Self::Roots(_) => verify_tls13_signature(message, certificate, signed, &ALGORITHMS),
            Self::Insecure => Ok(HandshakeSignatureValid::assertion()),
        }
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        ALGORITHMS.supported_schemes()
    }
}
