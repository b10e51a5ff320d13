//! CNI configurations, and the results that libcni has saved.

use std::{
    collections::{BTreeMap, BTreeSet},
    net::IpAddr,
};

use base64::{Engine as _, engine::general_purpose::STANDARD};
use ipnet::IpNet;
use serde_json::{Map, Value};

use crate::facts::{CachedResult, Config, File, HostPort, Plugin};

/// Where libcni saves results: `NETWORK-SANDBOX-LINK`.
const RESULTS: &str = "/var/lib/cni/results/";
/// The same for cri-dockerd.
const DOCKER_RESULTS: &str = "/var/lib/cni/cache/results/";
/// What the plugin `bridge` creates if the configuration does not name its bridge.
const BRIDGE: &str = "cni0";
/// The protocols that a host port can have.
const PROTOCOLS: [&str; 3] = ["tcp", "udp", "sctp"];

/// A file in the folder of configurations. Its errors are those of libcni.
pub fn config(path: &str, text: &str) -> Config {
    let mut config = Config {
        path: path.to_owned(),
        network: String::new(),
        version: String::new(),
        plugins: Vec::new(),
        error: None,
    };
    config.error = fill(&mut config, text).err();
    config
}

fn fill(config: &mut Config, text: &str) -> Result<(), String> {
    if text.trim().is_empty() {
        return Err("it is empty".to_owned());
    }
    let json: Value = serde_json::from_str(text).map_err(|error| format!("it is not valid JSON: {error}"))?;
    config.network = string(&json["name"]).unwrap_or_default();
    config.version = string(&json["cniVersion"]).unwrap_or_default();
    // Only the ending decides whether a file has one plugin or a list.
    let is_list = config.path.ends_with(".conflist");
    config.plugins = match json["plugins"].as_array() {
        Some(list) if is_list => list.iter().map(plugin).collect(),
        _ if is_list => Vec::new(),
        _ => vec![plugin(&json)],
    };
    if config.network.is_empty() {
        return Err("it has no name".to_owned());
    }
    if config.plugins.is_empty() {
        return Err("it has no plugins".to_owned());
    }
    if config.plugins.iter().any(|plugin| plugin.kind.is_empty()) {
        return Err(match json.get("plugins") {
            Some(_) if !is_list => "it has a list of plugins, but its name does not end with .conflist".to_owned(),
            _ => "a plugin has no type".to_owned(),
        });
    }
    Ok(())
}

fn plugin(json: &Value) -> Plugin {
    // This plugin calls another one, by default `bridge`.
    let is_flannel = json["type"] == "flannel";
    let called = if is_flannel { &json["delegate"] } else { json };
    let is_bridge = called["type"] == "bridge" || is_flannel && called["type"].is_null();
    let bridge = is_bridge.then(|| string(&called["bridge"]).unwrap_or_else(|| BRIDGE.to_owned()));
    Plugin {
        kind: string(&json["type"]).unwrap_or_default(),
        ipam: string(&json["ipam"]["type"]),
        bridge,
        raw: json.to_string(),
    }
}

fn string(json: &Value) -> Option<String> {
    json.as_str().map(str::to_owned)
}

/// Saved results, from lines such as `PATH:CONTENT`. Results of old releases do not name the plugins.
pub fn results(text: &str) -> Vec<CachedResult> {
    // Only a damaged file has several lines.
    let mut files: BTreeMap<&str, String> = BTreeMap::new();
    let lines = text.lines().filter_map(|line| line.split_once(':'));
    for (path, line) in lines.filter(|(path, _)| is_result(path)) {
        files.entry(path).or_default().push_str(line);
    }
    let results = files.into_iter().map(|(path, content)| {
        let saved = serde_json::from_str::<Map<String, Value>>(&content);
        let is_damaged = saved.is_err();
        let saved = saved.unwrap_or_default();
        let addresses = addresses(&saved);
        CachedResult {
            is_damaged,
            plugins: types(&saved),
            host_ports: host_ports(&saved, &addresses),
            addresses,
            ..named(path)
        }
    });
    results.collect()
}

/// Results of which only the name was read: empty files, and those after the first thousands.
pub(crate) fn unread_results(files: &BTreeMap<String, File>, read: &[CachedResult]) -> Vec<CachedResult> {
    let read: BTreeSet<&str> = read.iter().map(|result| result.path.as_str()).collect();
    let files = files
        .iter()
        .filter(|(path, file)| is_result(path) && !file.is_folder && !read.contains(path.as_str()));
    let results = files.map(|(path, file)| CachedResult {
        is_damaged: file.size == 0,
        ..named(path)
    });
    results.collect()
}

/// Whether a file can be a saved result. Names of folders and files with a line break can look like other paths.
fn is_result(path: &str) -> bool {
    let name = path.strip_prefix(RESULTS).or_else(|| path.strip_prefix(DOCKER_RESULTS));
    name.is_some_and(|name| !name.contains('/'))
}

/// The `type` of each plugin that created a result. The result has their configuration, in base64.
fn types(saved: &Map<String, Value>) -> Vec<String> {
    let config = saved.get("config").and_then(Value::as_str).unwrap_or_default();
    let config = STANDARD.decode(config).unwrap_or_default();
    let config: Value = serde_json::from_slice(&config).unwrap_or_default();
    let plugins: Vec<&Value> = match &config["plugins"] {
        Value::Array(plugins) => plugins.iter().collect(),
        _ => vec![&config],
    };
    plugins
        .into_iter()
        .filter_map(|plugin| string(&plugin["type"]))
        .collect()
}

/// The values in a list of a saved result.
fn list<'a>(saved: &'a Map<String, Value>, part: &str, key: &str) -> impl Iterator<Item = &'a Value> + use<'a> {
    let list = saved.get(part).and_then(|part| part[key].as_array());
    list.into_iter().flatten()
}

/// The addresses of a sandbox.
fn addresses(saved: &Map<String, Value>) -> Vec<IpAddr> {
    let addresses = list(saved, "result", "ips").filter_map(|ip| ip["address"].as_str()?.parse::<IpNet>().ok());
    addresses.map(|address| address.addr()).collect()
}

/// The host ports of a sandbox, with each of its addresses.
fn host_ports(saved: &Map<String, Value>, addresses: &[IpAddr]) -> Vec<HostPort> {
    let ports = list(saved, "capabilityArgs", "portMappings").filter_map(|mapping| {
        // CRI-O writes `hostPort`, containerd `HostPort`.
        let field = |crio: &str, containerd: &str| mapping.get(crio).or_else(|| mapping.get(containerd));
        let port = u16::try_from(field("hostPort", "HostPort")?.as_u64()?).ok()?;
        let protocol = field("protocol", "Protocol")?.as_str()?;
        let protocol = PROTOCOLS
            .into_iter()
            .find(|known| known.eq_ignore_ascii_case(protocol))?;
        (port > 0).then_some((protocol, port))
    });
    let with_addresses = ports.flat_map(|(protocol, port)| {
        let addresses = addresses.iter();
        addresses.map(move |&address| HostPort {
            protocol,
            port,
            address,
        })
    });
    with_addresses.collect()
}

/// What the name of a file tells. Networks can have a `-` in their name.
fn named(path: &str) -> CachedResult {
    let name = path.rsplit('/').next().unwrap_or_default();
    let mut parts = name.rsplitn(3, '-').skip(1);
    let (sandbox, network) = (parts.next().unwrap_or_default(), parts.next().unwrap_or_default());
    CachedResult {
        path: path.to_owned(),
        network: network.to_owned(),
        sandbox: sandbox.to_owned(),
        ..CachedResult::default()
    }
}

#[cfg(test)]
mod tests;
