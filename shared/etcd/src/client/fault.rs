//! Why a request to a member failed. Each fault needs another fix.

use std::{error::Error as StdError, fmt, io};

use upkeep::tls::Refused;

/// Why a request to a member failed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Fault {
    /// No process listens on the port.
    ConnectionRefused,
    /// No answer in time: the host is off, the network drops packets, or the process hangs.
    Timeout,
    /// Access was denied on the way, for example by RBAC.
    Forbidden(String),
    /// DNS does not know the host.
    NoSuchHost,
    /// The connection ended before the answer.
    Closed,
    /// The certificate of the member failed verification.
    Certificate(Refused),
    /// The member rejected our certificate, with this TLS alert.
    ClientCertificate(String),
    /// Only one side uses TLS.
    TlsMismatch,
    /// Another server answers.
    NotEtcd(String),
    /// An error that etcd returned.
    Answer {
        /// The gRPC code: 14 is UNAVAILABLE.
        code: i32,
        /// The gRPC message.
        message: String,
    },
    /// Any other error.
    Other(String),
}

impl Fault {
    /// Whether etcd authentication denied the request. The member itself works.
    pub(crate) fn is_auth(&self) -> bool {
        const MESSAGES: [&str; 6] = [
            // 3.5 returns some internal errors unchanged.
            "auth: user not found",
            "user name is empty",
            "user name not found",
            "permission denied",
            "authentication failed",
            "invalid auth token",
        ];
        matches!(self, Self::Answer { message, .. } if MESSAGES.iter().any(|known| message.contains(known)))
    }
}

impl fmt::Display for Fault {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::ConnectionRefused => to.write_str("connection refused"),
            Self::Timeout => to.write_str("timed out"),
            Self::NoSuchHost => to.write_str("no such host"),
            Self::Closed => to.write_str("the connection was closed without an answer"),
            Self::Certificate(refused) => write!(to, "{refused}"),
            Self::ClientCertificate(alert) => write!(to, "it rejects your client certificate: {alert}"),
            Self::TlsMismatch => to.write_str("it does not use TLS"),
            Self::NotEtcd(what) => write!(to, "not an etcd server: {what}"),
            Self::Answer { message, .. } => to.write_str(message),
            Self::Other(text) | Self::Forbidden(text) => to.write_str(text),
        }
    }
}

impl StdError for Fault {}

impl From<&io::Error> for Fault {
    fn from(error: &io::Error) -> Self {
        use io::ErrorKind as Kind;
        match error.kind() {
            Kind::ConnectionRefused => Self::ConnectionRefused,
            Kind::TimedOut => Self::Timeout,
            Kind::PermissionDenied => Self::Forbidden(error.to_string()),
            Kind::ConnectionReset | Kind::ConnectionAborted | Kind::BrokenPipe | Kind::UnexpectedEof => Self::Closed,
            // Errors of `getaddrinfo` have no kind of their own.
            _ if error.to_string().contains("failed to lookup address") => Self::NoSuchHost,
            _ => Self::Other(error.to_string()),
        }
    }
}
