//! The value of `--probe-to`.

use std::{
    fmt,
    net::{IpAddr, SocketAddr},
    str::FromStr,
};

#[derive(Debug, Clone)]
pub struct Server {
    pub host: String,
    pub port: u16,
}

impl Server {
    /// Nothing if it has a name.
    pub fn address(&self) -> Option<IpAddr> {
        self.host.parse().ok()
    }
}

impl FromStr for Server {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let is_label = |label: &str| {
            (1..64).contains(&label.len())
                && !label.starts_with('-')
                && label.chars().all(|c| c.is_ascii_alphanumeric() || "-_".contains(c))
        };
        let server = || {
            let (host, port) = text.rsplit_once(':')?;
            let host: &str = host.trim_end_matches('.');
            let is_name: bool = host.len() < 254 && host.split('.').all(is_label) && host.contains(char::is_alphabetic);
            let port: u16 = port.parse().ok().filter(|port| *port > 0)?;
            (is_name || text.parse::<SocketAddr>().is_ok()).then(|| Self {
                host: host.trim_matches(['[', ']']).to_owned(),
                port,
            })
        };
        server().ok_or("give a host and a TCP port, such as example.com:443 or [2001:db8::1]:80")
    }
}

impl fmt::Display for Server {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "port {} of {}", self.port, self.host)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_server_has_a_host_and_a_port() {
        for text in ["example.com.:443", "192.0.2.1:80", "[2001:db8::1]:80"] {
            assert!(text.parse::<Server>().is_ok(), "{text}");
        }
        for text in [
            "example.com",
            "https://example.com:443",
            ":80",
            "a:0",
            "a:70000",
            "a b:80",
            "-s:80",
            "a..b:80",
            "192.0.2:80",
            "::1:80",
        ] {
            assert!(text.parse::<Server>().is_err(), "{text}");
        }
    }
}
