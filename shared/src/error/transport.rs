//! Connection errors, in kubectl's words.
//!
//! kube-rs, hyper and rustls wrap each other's errors. The useful one is at the end of the chain.

use std::error::Error as StdError;
use std::io::ErrorKind;
use std::time::Duration;

use super::api::{DEFAULT_SERVER, not_kubernetes, one_line};
use super::tls::tls_words;
use super::{Error, Exit};
use crate::tls::{Refused, Why};

/// What the client waited for when the time limit expired.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Wait {
    /// The start of the response.
    Answer,
    /// The rest of the response.
    Body,
    /// The next event or bookmark of a watch: the connection seems dead.
    Watch,
}

/// The server did not respond within the time limit of this client.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NoAnswer {
    /// What the client waited for.
    pub wait: Wait,
    /// For how long.
    pub after: Duration,
    /// `GET /api/v1/nodes`.
    pub request: String,
}

impl std::fmt::Display for NoAnswer {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Self { wait, after, request } = self;
        match wait {
            Wait::Answer => write!(f, "no response within {after:?} ({request})"),
            Wait::Body => write!(f, "the response was not complete within {after:?} ({request})"),
            Wait::Watch => write!(f, "no data for {after:?}: the connection seems dead ({request})"),
        }
    }
}

impl StdError for NoAnswer {}

/// A response or an event of a watch exceeds the size limit of this client.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TooLarge {
    /// `the response to GET /api/v1/pods`, `an event of GET /api/v1/pods`.
    pub what: String,
    /// In bytes.
    pub limit: u64,
    /// The received bytes, if they were compressed.
    pub compressed: Option<u64>,
}

impl std::fmt::Display for TooLarge {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Self {
            what,
            limit,
            compressed,
        } = self;
        write!(f, "{what} is too large: more than {} MiB", limit >> 20)?;
        match compressed {
            Some(bytes) => write!(f, " (decompressed from {} kB)", bytes / 1000),
            None => Ok(()),
        }
    }
}

impl StdError for TooLarge {}

/// An error of a connection through a proxy, which can be the cause.
#[derive(Debug)]
pub(crate) struct ViaProxy {
    /// The address of the proxy, without user and password.
    pub proxy: String,
    /// The error.
    pub source: kube::Error,
}

impl std::fmt::Display for ViaProxy {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "through the proxy {}", self.proxy)
    }
}

impl StdError for ViaProxy {
    fn source(&self) -> Option<&(dyn StdError + 'static)> {
        Some(&self.source)
    }
}

/// Why a request has not reached the API server. Each has another fix.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unreached {
    /// Its name does not resolve.
    NoSuchHost,
    /// Nothing listens at its port.
    Refused,
    /// The time limit expired.
    Timeout,
    /// Its certificate is not accepted.
    Certificate(Why),
    /// Any other reason.
    Other,
}

impl Unreached {
    /// For an error without a status.
    pub fn of(error: &kube::Error) -> Self {
        let refused = chain(error).find_map(|link| Refused::of(link.downcast_ref()?));
        match (find(error), refused) {
            (_, Some(refused)) => Self::Certificate(refused.why),
            (Cause::NoSuchHost, _) => Self::NoSuchHost,
            (Cause::Refused, _) => Self::Refused,
            (Cause::Timeout(_), _) => Self::Timeout,
            _ => Self::Other,
        }
    }
}

/// The error at the end of the chain.
enum Cause {
    /// An [`Error`] that passed through kube.
    Ours(Error),
    Refused,
    NoSuchHost,
    Timeout(String),
    Tls(String),
    Closed,
    /// The response is not the expected JSON.
    Garbage(String),
    Other(String),
}

pub(super) fn explain(error: &kube::Error, server: &str) -> Error {
    let cause = find(error);
    if let Some(ViaProxy { proxy, .. }) = chain(error).find_map(|link| link.downcast_ref()) {
        return match cause {
            // These two are about the proxy itself.
            Cause::Refused => unable(&format!("the proxy {proxy} refused the connection")),
            Cause::NoSuchHost => unable(&format!("the proxy {proxy}: no such host")),
            Cause::Ours(error) => error,
            other => say(other, server).hint(format!("the connection uses the proxy {proxy}; check it first")),
        };
    }
    say(cause, server)
}

fn unable(why: &str) -> Error {
    Error::verbatim(Exit::Failed, format!("Unable to connect to the server: {why}"))
}

fn say(cause: Cause, server: &str) -> Error {
    match cause {
        Cause::Ours(error) => error,
        Cause::Refused => {
            let host = host_and_port(server);
            let error = Error::verbatim(
                Exit::Failed,
                format!("The connection to the server {host} was refused - did you specify the right host or port?"),
            );
            if server.trim_end_matches('/') == DEFAULT_SERVER {
                return error.hint("no kubeconfig names a server; set KUBECONFIG or add --kubeconfig=FILE");
            }
            error
        }
        Cause::NoSuchHost => unable(&format!("dial tcp: lookup {}: no such host", host_of(server))),
        Cause::Timeout(why) => unable(&why).next_run("re-run with --request-timeout=TIME to change the time limit"),
        Cause::Tls(why) => unable(&format!("tls: {why}")),
        Cause::Closed => unable("the connection was closed before the response was complete"),
        Cause::Garbage(why) => not_kubernetes(server, 200, "").caused_by(why),
        Cause::Other(why) => unable(&why),
    }
}

pub(super) fn describe(error: &kube::Error) -> String {
    match find(error) {
        Cause::Ours(error) => error.to_string(),
        Cause::Refused => "connection refused".to_owned(),
        Cause::NoSuchHost => "no such host".to_owned(),
        Cause::Timeout(why) | Cause::Other(why) => why,
        Cause::Tls(why) => format!("tls: {why}"),
        Cause::Closed => "the connection was closed".to_owned(),
        Cause::Garbage(why) => format!("cannot read the response: {why}"),
    }
}

/// Whether a response exceeded the size limit. A smaller page of a list can help.
pub fn is_too_large(error: &kube::Error) -> bool {
    chain(error).any(|link| link.is::<TooLarge>())
}

pub(crate) fn is_closed(error: &kube::Error) -> bool {
    matches!(find(error), Cause::Closed)
}

pub(super) fn is_transient(error: &kube::Error) -> bool {
    matches!(
        find(error),
        Cause::Refused | Cause::NoSuchHost | Cause::Timeout(_) | Cause::Closed
    )
}

fn find(error: &kube::Error) -> Cause {
    if let kube::Error::SerdeError(why) = error {
        return Cause::Garbage(why.to_string());
    }
    let mut last = String::new();
    for link in chain(error) {
        if let Some(cause) = known(link) {
            return cause;
        }
        // Each wrapper repeats what it wraps; the innermost text is the shortest and the most exact.
        let text = link.to_string();
        if !text.is_empty() {
            last = one_line(&text);
        }
    }
    Cause::Other(last)
}

/// Identifies an error by its type, or by its text if the type is private.
fn known(this: &(dyn StdError + 'static)) -> Option<Cause> {
    if let Some(ours) = this.downcast_ref::<Error>() {
        return Some(Cause::Ours(ours.clone()));
    }
    if let Some(too_large) = this.downcast_ref::<TooLarge>() {
        let error = Error::failed(too_large.to_string());
        return Some(Cause::Ours(match too_large.compressed {
            Some(_) => {
                error.hint("API servers do not compress data this much: look for a proxy in front of the server")
            }
            None => error,
        }));
    }
    if let Some(no_answer) = this.downcast_ref::<NoAnswer>() {
        return Some(Cause::Timeout(no_answer.to_string()));
    }
    if let Some(tls) = this.downcast_ref::<rustls::Error>() {
        return Some(Cause::Tls(tls_words(tls)));
    }
    if let Some(kube::Error::SerdeError(why)) = this.downcast_ref::<kube::Error>() {
        return Some(Cause::Garbage(why.to_string()));
    }
    if let Some(io) = this.downcast_ref::<std::io::Error>()
        && io.get_ref().is_none()
    {
        return match io.kind() {
            ErrorKind::ConnectionRefused => Some(Cause::Refused),
            ErrorKind::TimedOut => Some(Cause::Timeout("i/o timeout".to_owned())),
            ErrorKind::ConnectionReset
            | ErrorKind::ConnectionAborted
            | ErrorKind::BrokenPipe
            | ErrorKind::NotConnected
            | ErrorKind::UnexpectedEof => Some(Cause::Closed),
            _ => None,
        };
    }
    let text = this.to_string();
    if text == "dns error" || text.starts_with("failed to lookup address") {
        return Some(Cause::NoSuchHost);
    }
    let cut = [
        "connection closed before message completed",
        "peer closed connection without sending TLS close_notify",
    ];
    if cut.iter().any(|words| text.starts_with(words)) || text.contains("unexpected EOF during chunk") {
        return Some(Cause::Closed);
    }
    None
}

/// The error and all errors that it wraps, the outermost first.
fn chain(error: &kube::Error) -> impl Iterator<Item = &(dyn StdError + 'static)> {
    std::iter::successors(Some(error as &(dyn StdError + 'static)), |link| inside(*link))
}

/// `io::Error::source` skips the error that it contains, which can be the useful one.
fn inside<'a>(this: &'a (dyn StdError + 'static)) -> Option<&'a (dyn StdError + 'static)> {
    match this.downcast_ref::<std::io::Error>().and_then(std::io::Error::get_ref) {
        Some(carried) => Some(carried),
        None => this.source(),
    }
}

fn host_and_port(server: &str) -> &str {
    let rest = server.split_once("://").map_or(server, |(_, rest)| rest);
    rest.split(['/', '?']).next().unwrap_or(rest)
}

fn host_of(server: &str) -> String {
    server
        .parse::<http::Uri>()
        .ok()
        .and_then(|uri| uri.host().map(str::to_owned))
        .unwrap_or_else(|| server.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io;

    fn service(error: impl Into<Box<dyn StdError + Send + Sync>>) -> kube::Error {
        kube::Error::Service(error.into())
    }

    #[test]
    fn each_cause_is_said_in_kubectls_words() {
        let no_answer = NoAnswer {
            wait: Wait::Answer,
            after: Duration::from_secs(5),
            request: "GET /api/v1/nodes".to_owned(),
        };
        let bad = rustls::Error::InvalidCertificate(rustls::CertificateError::UnknownIssuer);
        let cases = [
            (
                service(io::Error::from(ErrorKind::ConnectionRefused)),
                "The connection to the server h:6443 was refused - did you specify the right host or port?",
            ),
            (
                service(no_answer.clone()),
                "Unable to connect to the server: no response within 5s (GET /api/v1/nodes)",
            ),
            (
                service(io::Error::new(ErrorKind::InvalidData, bad)),
                "Unable to connect to the server: tls: failed to verify certificate: x509: certificate signed by unknown authority",
            ),
            (
                kube::Error::ReadEvents(io::Error::other(service(no_answer))),
                "Unable to connect to the server: no response within 5s (GET /api/v1/nodes)",
            ),
            (service(Error::refused("no credentials")), "error: no credentials"),
            (
                service("whatever\nelse"),
                "Unable to connect to the server: whatever else",
            ),
        ];
        for (error, expected) in cases {
            assert_eq!(explain(&error, "https://h:6443/base").headline(), expected);
        }
    }

    #[test]
    fn only_what_can_get_better_is_transient() {
        assert!(is_transient(&service(io::Error::from(ErrorKind::ConnectionReset))));
        assert!(!is_transient(&service(rustls::Error::InvalidCertificate(
            rustls::CertificateError::Expired
        ))));
    }
}
