//! The TLS settings of the kubeconfig: the CAs that it trusts, and the client certificate.

use std::sync::Arc;

use kube::config::Cluster;
use rustls::pki_types::ServerName;
use rustls::sign::CertifiedKey;

use super::choice::Choice;
use crate::error::{Error, Result};
use crate::input::reason;
use crate::tls::{Tls, Trust, identity};

#[derive(Debug, Clone)]
pub(super) struct Settings {
    pub tls: Tls,
    /// The name that the server certificate must have, if it is not the host of the address.
    pub server_name: Option<ServerName<'static>>,
}

impl Settings {
    /// Reads the certificates of the cluster and the user.
    ///
    /// # Errors
    /// Unreadable files, or invalid certificates or keys.
    pub(super) fn read(choice: &Choice) -> Result<Self> {
        let cluster = &choice.cluster;
        let trust = match authority(cluster)? {
            _ if cluster.insecure_skip_tls_verify == Some(true) => Trust::Anyone,
            Some(pem) => Trust::Roots(roots(&pem)?),
            None => Trust::System,
        };
        let name = cluster.tls_server_name.as_deref().filter(|name| !name.is_empty());
        let server_name = name
            .map(|name| {
                let parsed = ServerName::try_from(name.trim_matches(['[', ']']).to_owned());
                parsed.map_err(|_| {
                    Error::failed(format!(
                        "the tls-server-name {name:?} is neither a host name nor an IP address"
                    ))
                })
            })
            .transpose()?;
        let identity = client_certificate(choice)?;
        Ok(Self {
            tls: Tls { trust, identity },
            server_name,
        })
    }

    /// When the client certificate ends. `None`: there is none.
    pub(super) fn certificate_end(&self) -> Option<jiff::Timestamp> {
        let certificate = crate::tls::Shown::read(self.tls.identity.as_ref()?.cert.first()?)?;
        jiff::Timestamp::from_second(certificate.not_after).ok()
    }

    /// The same settings with the certificate of a credential plugin, in PEM.
    ///
    /// # Errors
    /// An invalid certificate or key.
    pub(super) fn with_identity(&self, certificate: &str, key: &str) -> Result<Self> {
        let pair = identity(certificate.as_bytes(), key.as_bytes());
        let pair = pair.map_err(|why| {
            Error::failed(format!(
                "getting credentials: exec: failed parsing client key/certificate: {why}"
            ))
        })?;
        Ok(Self {
            tls: Tls {
                identity: Some(pair),
                ..self.tls.clone()
            },
            ..self.clone()
        })
    }
}

/// The CA in PEM, from the kubeconfig or from the file that it names.
///
/// # Errors
/// An unreadable file, or data that is not base64.
pub(super) fn authority(cluster: &Cluster) -> Result<Option<Vec<u8>>> {
    let data = cluster.certificate_authority_data.as_deref();
    if let Some(data) = data.filter(|data| !data.is_empty()) {
        return base64(data, "certificate-authority-data").map(Some);
    }
    let path = cluster.certificate_authority.as_deref().filter(|path| !path.is_empty());
    path.map(|path| {
        crate::input::bytes(path.as_ref()).map_err(|error| {
            let why = reason(&error);
            Error::failed(format!(
                "unable to read certificate-authority {path} due to open {path}: {why}"
            ))
        })
    })
    .transpose()
}

fn roots(text: &[u8]) -> Result<Vec<Vec<u8>>> {
    // An empty file means that no CA is trusted, not that the CAs of the system are.
    if text.is_empty() {
        return Ok(Vec::new());
    }
    crate::tls::roots(text).map_err(|why| Error::failed(format!("unable to load root certificates: {why}")))
}

/// Reads certificate and key of the user. An empty file counts as one.
///
/// # Errors
/// An unreadable file, or data that is not base64.
fn client_files(choice: &Choice) -> Result<[Option<Vec<u8>>; 2]> {
    use secrecy::ExposeSecret;
    let user = &choice.user;
    let read = |what: &str, data: Option<&str>, path: Option<&str>| {
        let given = |text: &&str| !text.is_empty();
        match (data.filter(given), path.filter(given)) {
            (Some(data), _) => base64(data, &format!("{what}-data")).map(Some),
            (None, Some(path)) => crate::input::bytes(path.as_ref()).map(Some).map_err(|error| {
                let (name, why) = (&choice.user_name, reason(&error));
                Error::failed(format!(
                    "unable to read {what} {path} for {name} due to open {path}: {why}"
                ))
            }),
            (None, None) => Ok(None),
        }
    };
    let data = user.client_certificate_data.as_deref();
    let certificate = read("client-cert", data, user.client_certificate.as_deref())?;
    let data = user.client_key_data.as_ref().map(|data| data.expose_secret());
    let key = read("client-key", data, user.client_key.as_deref())?;
    Ok([certificate, key])
}

fn client_certificate(choice: &Choice) -> Result<Option<Arc<CertifiedKey>>> {
    let [Some(certificate), Some(key)] = client_files(choice)? else {
        return Ok(None);
    };
    let pair = identity(&certificate, &key).map_err(|why| {
        let name = &choice.user_name;
        Error::failed(why).hint(format!(
            "client certificate and client key of user {name:?} must be a matching pair in PEM format"
        ))
    })?;
    Ok(Some(pair))
}

/// Checks the files as kubectl does, even if it does not use them.
///
/// # Errors
/// An unreadable file, or data that is not base64.
pub(super) fn check_files(choice: &Choice) -> Result<()> {
    authority(&choice.cluster)?;
    client_files(choice)?;
    Ok(())
}

fn base64(data: &str, what: &str) -> Result<Vec<u8>> {
    use base64::Engine;
    let text: String = data.chars().filter(|c| !matches!(c, '\r' | '\n')).collect();
    let decoded = base64::engine::general_purpose::STANDARD.decode(text);
    decoded.map_err(|_| Error::failed(format!("{what} is not valid base64")))
}
