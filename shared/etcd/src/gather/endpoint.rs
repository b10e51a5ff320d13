//! Endpoints, as in `etcdctl --endpoints`.

use upkeep::{Error, Exit, Result};

use crate::client::Route;

/// The default port.
const PORT: u16 = 2379;

/// One endpoint.
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Endpoint {
    /// `10.0.0.1`, `fd00::1`, `cp1.example.com`.
    pub host: String,
    /// The port.
    pub port: u16,
    /// `https`.
    pub tls: bool,
}

impl Endpoint {
    /// A direct connection to it.
    pub fn route(&self) -> Route {
        Route::direct(&self.host, self.port)
    }

    /// `10.0.0.1:2379`, `[fd00::1]:2379`.
    pub fn address(&self) -> String {
        self.route().address()
    }
}

/// Reads an endpoint: `https://10.0.0.1:2379`, or without the scheme. `tls` is the default for the latter: etcdctl uses TLS if it has
/// certificates.
///
/// # Errors
/// An invalid endpoint.
pub fn parse(text: &str, tls: bool) -> Result<Endpoint> {
    let bad = |why: &str| {
        // A URL can contain a password before the host.
        let shown = text.rsplit_once('@').map_or(text, |(_, rest)| rest);
        Error::new(Exit::Usage, format!("invalid endpoint {shown:?}: {why}")).hint("use https://HOST:2379 or HOST:2379")
    };
    let trimmed = text.trim();
    let (tls, rest) = match trimmed.split_once("://") {
        Some(("https", rest)) => (true, rest),
        Some(("http", rest)) => (false, rest),
        Some(_) => return Err(bad("the scheme must be https or http")),
        None => (tls, trimmed),
    };
    let rest = rest.strip_suffix('/').unwrap_or(rest);
    if rest.contains('@') {
        return Err(bad("remove the user and the password: etcd uses certificates"));
    }
    if rest.contains(['/', '?', '#']) || rest.contains(char::is_whitespace) {
        return Err(bad("it must consist of a host and a port"));
    }
    let (host, port) = match rest.strip_prefix('[') {
        Some(rest) => {
            let (host, port) = rest.split_once(']').ok_or_else(|| bad("] is missing"))?;
            (host, port.strip_prefix(':'))
        }
        // More than one colon: an IPv6 address without brackets.
        None if rest.matches(':').count() > 1 => (rest, None),
        None => match rest.split_once(':') {
            Some((host, port)) => (host, Some(port)),
            None => (rest, None),
        },
    };
    if host.is_empty() {
        return Err(bad("the host is missing"));
    }
    let port = match port {
        Some(port) => port.parse().map_err(|_| bad(&format!("{port:?} is not a port")))?,
        None => PORT,
    };
    Ok(Endpoint {
        host: host.to_ascii_lowercase(),
        port,
        tls,
    })
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn endpoints_as_people_write_them() {
        let cases = [
            ("https://10.0.0.1:2379", "10.0.0.1:2379", true),
            ("http://10.0.0.1:2379/", "10.0.0.1:2379", false),
            ("10.0.0.1", "10.0.0.1:2379", true),
            (" CP1.example.com:4001 ", "cp1.example.com:4001", true),
            ("https://[fd00::1]:2379", "[fd00::1]:2379", true),
            ("fd00::1", "[fd00::1]:2379", true),
        ];
        for (text, address, tls) in cases {
            let endpoint = parse(text, true).unwrap();
            assert_eq!((endpoint.address().as_str(), endpoint.tls), (address, tls), "{text}");
        }
        assert!(!parse("10.0.0.1:2379", false).unwrap().tls);
        for text in [
            "",
            "https://",
            "ftp://h",
            "h:port",
            "h:99999",
            "https://h/path",
            "user@h",
            "[::1:2379",
            "a b",
        ] {
            assert_eq!(parse(text, true).unwrap_err().exit(), Exit::Usage, "{text}");
        }
    }
}
