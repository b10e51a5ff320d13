//! `/proc/net/ip_vs`, in which the real servers follow their service.

use std::net::{IpAddr, Ipv4Addr, SocketAddr};

use super::{Endpoints, Entry, Rules, protocol};
use crate::facts::Family;

impl Rules {
    pub fn of_ipvs(text: &str) -> Self {
        let mut rules = Self::default();
        let mut lines = text
            .lines()
            .map(|line| Vec::from_iter(line.split_whitespace()))
            .peekable();
        while let Some(line) = lines.next() {
            let mut endpoints = Endpoints::default();
            while let Some(server) = lines.next_if(|line| line.first() == Some(&"->")) {
                match server[..] {
                    // A server with the weight 0 gets no new connection.
                    [_, _, _, "0", ..] => {}
                    [_, server, ..] => endpoints.add(address(server).map(|server| server.ip())),
                    _ => endpoints.add(None),
                }
            }
            let [name, service, ..] = line[..] else { continue };
            match (protocol(name), address(service)) {
                // A heading, or a service for marked packets, which kube-proxy does not create.
                (None, _) => {}
                (Some(_), None) => rules.unread_families.extend([Family::V4, Family::V6]),
                (protocol, Some(service)) => rules.add(
                    service.ip(),
                    Entry {
                        protocol,
                        port: Some(service.port()),
                        endpoints,
                    },
                ),
            }
        }
        rules
    }
}

fn address(word: &str) -> Option<SocketAddr> {
    let (ip, port) = word.rsplit_once(':')?;
    let ip: IpAddr = match u32::from_str_radix(ip, 16) {
        Ok(number) => Ipv4Addr::from(number).into(),
        Err(_) => ip.trim_matches(['[', ']']).parse().ok()?,
    };
    Some(SocketAddr::new(ip, u16::from_str_radix(port, 16).ok()?))
}
