//! TLS over any stream, and the reason of a failed handshake.

use std::sync::Arc;

use rustls::{AlertDescription, ClientConfig, pki_types::ServerName};
use tokio::io::AsyncReadExt as _;
use tokio_rustls::{TlsConnector, client::TlsStream};
use upkeep::tls::{Refused, Shown, Tls, Trust};

use super::{
    fault::Fault,
    route::{Route, Stream},
};

/// The protocol of a connection (ALPN): HTTP/2 for gRPC, HTTP/1.1 for pages.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Protocol {
    /// `h2`.
    Two,
    /// `http/1.1`, the only one on the peer port.
    One,
}

/// Attempts to receive the TLS alert of a rejected client certificate.
const ATTEMPTS: usize = 4;

/// A stream after the handshake.
pub type Secured = TlsStream<Box<dyn Stream>>;

/// Makes handshakes with one set of certificates.
#[derive(Clone)]
pub struct Handshakes {
    tls: Tls,
    two: Arc<ClientConfig>,
    one: Arc<ClientConfig>,
}

impl Handshakes {
    /// Prepares TLS with these certificates.
    ///
    /// # Errors
    /// The system CAs are needed, but there are none.
    pub fn new(tls: &Tls) -> upkeep::Result<Self> {
        let config = |protocol: &[u8]| {
            let mut config = tls.client_config(false)?;
            config.alpn_protocols = vec![protocol.to_vec()];
            Ok::<_, upkeep::Error>(Arc::new(config))
        };
        Ok(Self {
            tls: tls.clone(),
            two: config(b"h2")?,
            one: config(b"http/1.1")?,
        })
    }

    /// Connects and makes a handshake.
    ///
    /// # Errors
    /// A network error, or a rejected certificate.
    pub(crate) async fn secured(&self, route: &Route, protocol: Protocol) -> Result<Secured, Fault> {
        let config = match protocol {
            Protocol::Two => &self.two,
            Protocol::One => &self.one,
        };
        handshake(route, Arc::clone(config)).await
    }

    /// The certificate of a member, even if it fails verification. This connection sends no data and no client certificate.
    pub async fn shown(&self, route: &Route) -> Option<Shown> {
        let anyone = Tls {
            trust: Trust::Anyone,
            identity: None,
        };
        let stream = handshake(route, Arc::new(anyone.client_config(false).ok()?))
            .await
            .ok()?;
        shown(&stream)
    }

    /// The TLS alert, if the member rejects our certificate. In TLS 1.3 the alert follows the handshake, so a request sees only a closed
    /// connection. In TLS 1.2 it is part of the handshake.
    pub async fn refusal(&self, route: &Route) -> Option<Fault> {
        let config = Arc::new(self.tls.client_config(true).ok()?);
        for _ in 0..ATTEMPTS {
            let fault = match self.tls.identity {
                Some(_) => handshake(route, Arc::clone(&config)).await.err()?,
                // In TLS 1.2 Go sends no alert for a missing certificate.
                None => self.first_alert(route).await?,
            };
            match fault {
                Fault::ClientCertificate(_) => return Some(fault),
                // Unread data made the kernel of the member reset the connection, and the alert was lost.
                Fault::Closed => {}
                _ => return None,
            }
        }
        None
    }

    /// The alert that a member sends after the handshake if it requires a certificate.
    async fn first_alert(&self, route: &Route) -> Option<Fault> {
        let mut stream = match self.secured(route, Protocol::One).await {
            Ok(stream) => stream,
            Err(fault) => return Some(fault),
        };
        stream.read_u8().await.err().map(|error| fault(&error))
    }
}

/// The certificate of the member.
pub fn shown(stream: &Secured) -> Option<Shown> {
    let leaf = stream.get_ref().1.peer_certificates()?.first()?;
    Shown::read(leaf)
}

async fn handshake(route: &Route, config: Arc<ClientConfig>) -> Result<Secured, Fault> {
    let name = ServerName::try_from(route.host.clone())
        .map_err(|_| Fault::Other(format!("{:?} is not a valid host name or IP address", route.host)))?;
    let stream = route.dial().await.map_err(|error| Fault::from(&error))?;
    let connector = TlsConnector::from(config);
    connector.connect(name, stream).await.map_err(|error| fault(&error))
}

/// The fault behind an error of a handshake.
pub fn fault(error: &std::io::Error) -> Fault {
    let Some(tls) = error.get_ref().and_then(|inner| inner.downcast_ref::<rustls::Error>()) else {
        return Fault::from(error);
    };
    if let Some(refused) = Refused::of(tls) {
        return Fault::Certificate(refused);
    }
    match tls {
        rustls::Error::InvalidMessage(_) => Fault::TlsMismatch,
        rustls::Error::AlertReceived(alert) => match alert {
            AlertDescription::BadCertificate
            | AlertDescription::CertificateExpired
            | AlertDescription::CertificateRequired
            | AlertDescription::CertificateRevoked
            | AlertDescription::CertificateUnknown
            | AlertDescription::UnknownCA
            | AlertDescription::UnsupportedCertificate
            | AlertDescription::AccessDenied => Fault::ClientCertificate(words(&format!("{alert:?}"))),
            other => Fault::Other(format!(
                "it aborted the TLS handshake: {}",
                words(&format!("{other:?}"))
            )),
        },
        other => Fault::Other(other.to_string()),
    }
}

/// `CertificateExpired` becomes `certificate expired`.
fn words(name: &str) -> String {
    let mut text = String::new();
    for c in name.chars() {
        if c.is_uppercase() && text.ends_with(|last: char| last.is_lowercase()) {
            text.push(' ');
        }
        text.extend(c.to_lowercase());
    }
    text
}
