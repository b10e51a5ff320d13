//! A name that does not resolve. A query would leave the cluster, so only files are compared.

use std::net::IpAddr;

use upkeep::tls::Shown;

use super::super::{
    Cause,
    resolver::{DEFAULT, servers_of_peer, start_resolved},
};
use crate::health::{
    Reading,
    case::Case,
    parts::API_SERVER,
    steps::{is_plain, on_node},
};

fn in_hosts(node: &Reading, name: &str) -> Option<IpAddr> {
    node.file("/etc/hosts")?.lines().find_map(|line| {
        let mut words = line.split('#').next()?.split_whitespace();
        let address: IpAddr = words.next()?.parse().ok()?;
        words.any(|word| word.eq_ignore_ascii_case(name)).then_some(address)
    })
}

fn cause(name: &str, hint: String) -> Cause {
    Cause::new("no-name", format!("the node cannot resolve the name {name}"), hint)
}

pub(crate) fn unresolved(case: &Case<'_>, name: &str) -> Option<Cause> {
    let own: &Reading = case.node;
    if !is_plain(name) || own.file("/etc/hosts").is_none() || in_hosts(own, name).is_some() {
        return None;
    }
    let add = |address: &str| on_node(&own.name, &format!("echo {address} {name} >>/etc/hosts"));
    let of_hosts = || {
        case.others.iter().find_map(|peer| {
            let address: IpAddr = in_hosts(peer, name)?;
            let address: String = if address.is_loopback() {
                peer.main_address()
            } else {
                address.to_string()
            };
            Some(format!("/etc/hosts of node {} has it; {}", peer.name, add(&address)))
        })
    };
    // No comparison helps if all nodes have lost the name.
    let of_certificate = || {
        let holder: &Reading = [own].into_iter().chain(case.others).find(|node| serves(node, name))?;
        Some(format!(
            "restore the name in your DNS; the API server of node {} has a certificate for it, so meanwhile, {}",
            holder.name,
            add(&holder.main_address())
        ))
    };
    let hint: String = of_hosts()
        .or_else(|| start_resolved(own, DEFAULT))
        .or_else(|| servers_of_peer(case, DEFAULT))
        .or_else(of_certificate)?;
    Some(cause(name, hint))
}

/// Without a known address.
pub fn unknown(case: &Case<'_>, name: &str) -> Cause {
    let look: String = on_node(&case.node.name, &format!("cat {DEFAULT} /etc/hosts"));
    cause(
        name,
        format!("add the name to your DNS or to /etc/hosts; for the name servers, {look}"),
    )
}

fn serves(node: &Reading, name: &str) -> bool {
    let certificate = || {
        let file: String = node.on_host(API_SERVER, node.setting(API_SERVER, "--tls-cert-file")?.path()?)?;
        Shown::all(node.ask("certificates", &file)?.as_bytes())
            .into_iter()
            .next()
    };
    certificate().is_some_and(|shown| shown.is_for(name))
}
