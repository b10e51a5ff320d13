//! An address to which the node has no route.

use std::net::IpAddr;

use super::super::Cause;
use crate::health::{
    Reading,
    case::Case,
    steps::{is_plain, on_node},
};

const BARRIERS: [&str; 3] = ["blackhole ", "unreachable ", "prohibit "];

pub fn missing(case: &Case<'_>, address: IpAddr) -> Option<Cause> {
    let (own, host): (&Reading, String) = (case.own, address.to_string());
    let failure = own.outcome("route", &host).filter(|outcome| outcome.code != 0)?;
    let cause = |hint: String| Cause::new("no-route", format!("the node has no route to {host}"), hint);
    let is_barrier = |line: &&str| BARRIERS.iter().any(|kind| line.starts_with(kind)) && is_plain(line);
    if let Some(route) = own.ask("routes", &host)?.lines().map(str::trim).rfind(is_barrier) {
        return Some(cause(on_node(&own.node, &format!("ip route del {route}"))).showing(route));
    }
    let of_peer: Option<String> = case.others.iter().find_map(|peer| {
        let line: String = format!("ip route add {}", usable_route(own, peer, &host)?);
        Some(format!(
            "node {} has one; until the next boot, {}",
            peer.node,
            on_node(&own.node, &line)
        ))
    });
    let by_hand = || {
        format!(
            "restore its route or interface; {}",
            on_node(&own.node, "ip route; ip -br addr")
        )
    };
    Some(cause(of_peer.unwrap_or_else(by_hand)).showing(failure.text))
}

/// The most specific route of another node, if its gateway is a neighbour here too.
fn usable_route(own: &Reading, peer: &Reading, host: &str) -> Option<String> {
    let line: &str = peer.ask("routes", host)?.lines().last()?;
    let [to, "via", gateway, ..] = Vec::from_iter(line.split(' '))[..] else {
        return None;
    };
    let way = own.outcome("route", &gateway.parse::<IpAddr>().ok()?.to_string())?;
    (way.code == 0 && !way.text.contains(" via ") && is_plain(to)).then(|| format!("{to} via {gateway}"))
}
