//! The output of `ip`: links, routes and rules for routing tables.

use std::collections::BTreeMap;

use serde::{Deserialize, de::DeserializeOwned};
use serde_json::{Map, Value};

use crate::facts::{BpfFilter, Family, Link, PolicyRule, Route};

/// The kinds of links that have another end.
const PAIRS: [&str; 2] = ["veth", "netkit"];

/// Links, from `ip -j -d addr`.
pub fn links(text: &[u8]) -> Result<Vec<Link>, String> {
    Ok(devices(text)?.into_iter().map(link).collect())
}

/// XDP programs, from the same output as [`links`].
pub fn programs(text: &[u8]) -> Result<Vec<BpfFilter>, String> {
    let devices = devices(text)?.into_iter();
    Ok(devices.flat_map(xdp).collect())
}

/// Routes of both families, from `ip -j -d route show table all`.
pub fn routes(text: &[u8]) -> Result<Vec<Route>, String> {
    let routes: Vec<Map<String, Value>> = json(text)?;
    // Some releases print an empty object for a route that they skip.
    Ok(routes.into_iter().filter(|raw| !raw.is_empty()).map(route).collect())
}

/// Rules for routing tables, from `ip rule` or `ip -6 rule`.
pub fn policy_rules(family: Family, text: &[u8]) -> Result<Vec<PolicyRule>, String> {
    let text = String::from_utf8_lossy(text);
    let lines = text.lines().filter(|line| !line.trim().is_empty());
    let rules = lines.map(|line| {
        let (priority, rule) = line.split_once(':').unwrap_or_default();
        let priority = priority.trim().parse();
        let priority = priority.map_err(|_| format!("unexpected line: {}", line.trim()))?;
        let mut words = rule.split_whitespace();
        // A rule without a table rejects packets or continues at another rule.
        let table = words.find(|word| *word == "lookup").and(words.next());
        Ok(PolicyRule {
            family,
            priority,
            table: table.unwrap_or_default().to_owned(),
            text: rule.trim().to_owned(),
        })
    });
    rules.collect()
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Device {
    ifname: String,
    flags: Vec<String>,
    mtu: u64,
    master: Option<String>,
    link_netnsid: Option<Value>,
    linkinfo: Info,
    addr_info: Vec<Address>,
    xdp: Xdp,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Info {
    info_kind: String,
    info_data: Map<String, Value>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Address {
    local: String,
    prefixlen: u8,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Xdp {
    attached: Vec<Attached>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Attached {
    mode: u8,
    prog: Program,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Program {
    name: String,
}

fn devices(text: &[u8]) -> Result<Vec<Device>, String> {
    let devices: Vec<Device> = json(text)?;
    // Some releases print an empty object for a link that they skip.
    Ok(devices.into_iter().filter(|device| !device.ifname.is_empty()).collect())
}

fn json<T: DeserializeOwned>(text: &[u8]) -> Result<T, String> {
    // The alias of a link can contain any bytes.
    serde_json::from_str(&String::from_utf8_lossy(text)).map_err(|error| error.to_string())
}

fn link(device: Device) -> Link {
    let addresses = device.addr_info.iter().filter(|address| !address.local.is_empty());
    let addresses = addresses.map(|address| format!("{}/{}", address.local, address.prefixlen));
    let settings = device.linkinfo.info_data.iter();
    Link {
        is_up: device.flags.iter().any(|flag| flag == "UP"),
        leads_to_pod: device.link_netnsid.is_some() && PAIRS.contains(&device.linkinfo.info_kind.as_str()),
        addresses: addresses.collect(),
        settings: settings.map(|(name, value)| (name.clone(), plain(value))).collect(),
        name: device.ifname,
        kind: device.linkinfo.info_kind,
        master: device.master,
        mtu: device.mtu,
    }
}

fn xdp(device: Device) -> impl Iterator<Item = BpfFilter> {
    let link = device.ifname;
    device.xdp.attached.into_iter().map(move |attached| BpfFilter {
        link: link.clone(),
        direction: "xdp".to_owned(),
        program: attached.prog.name,
        // `ip link set dev LINK SELECTOR off` detaches it.
        selector: match attached.mode {
            1 => "xdpdrv",
            2 => "xdpgeneric",
            3 => "xdpoffload",
            _ => "xdp",
        }
        .to_owned(),
    })
}

fn route(mut raw: Map<String, Value>) -> Route {
    let mut take = |name: &str| raw.remove(name).map(|value| plain(&value));
    let (kind, destination) = (take("type"), take("dst").unwrap_or_default());
    let (device, gateway) = (take("dev"), take("gateway"));
    let (protocol, table) = (take("protocol"), take("table"));
    // An IPv4 route can have an IPv6 gateway.
    let via = raw.remove("via").map(|via| plain(&via["host"]));
    let mut rest = BTreeMap::new();
    for (name, value) in &raw {
        let text = match name.as_str() {
            "nexthops" => next_hops(value),
            "flags" => flags(value).to_owned(),
            _ => plain(value),
        };
        if !text.is_empty() {
            rest.insert(name.clone(), text);
        }
    }
    Route {
        // Only IPv6 routes have a preference.
        is_v6: destination.contains(':') || rest.contains_key("pref"),
        kind: kind.unwrap_or_else(|| "unicast".to_owned()),
        destination,
        device,
        gateway: gateway.or(via),
        protocol: protocol.unwrap_or_default(),
        table: table.unwrap_or_else(|| "main".to_owned()),
        rest,
    }
}

/// The next hops of a route, as `ip route add` reads them.
fn next_hops(hops: &Value) -> String {
    let hops = hops.as_array().into_iter().flatten().map(|hop| {
        let mut words = vec!["nexthop".to_owned()];
        let via = &hop["via"];
        let values = [
            ("via", &hop["gateway"]),
            ("via inet6", &via["host"]),
            ("dev", &hop["dev"]),
            ("weight", &hop["weight"]),
        ];
        let values = values.into_iter().filter(|(_, value)| !value.is_null());
        words.extend(values.map(|(name, value)| format!("{name} {}", plain(value))));
        words.extend(Some(flags(&hop["flags"]).to_owned()).filter(|flags| !flags.is_empty()));
        words.join(" ")
    });
    hops.collect::<Vec<_>>().join(" ")
}

/// The other flags are the state of the link, such as `linkdown`.
fn flags(flags: &Value) -> &'static str {
    let mut flags = flags.as_array().into_iter().flatten();
    match flags.any(|flag| flag == "onlink") {
        true => "onlink",
        false => "",
    }
}

/// A value without quotes. A list becomes words.
fn plain(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Array(values) => values.iter().map(plain).collect::<Vec<_>>().join(" "),
        other => other.to_string(),
    }
}

#[cfg(test)]
mod tests;
