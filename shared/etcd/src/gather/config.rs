//! Settings of members that are not on their command lines, in the form of flags.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::facts::flag;

/// A configuration file of etcd, or a file with its environment variables.
pub fn flags(text: &str) -> Vec<String> {
    let variables = text
        .lines()
        .filter_map(|line| line.trim().strip_prefix("ETCD_")?.split_once('='));
    let mut flags: Vec<String> = variables
        .map(|(name, value)| {
            format!(
                "--{}={}",
                name.to_ascii_lowercase().replace('_', "-"),
                value.trim_matches(['"', '\''])
            )
        })
        .collect();
    let mut add = |prefix: &str, name: &str, value: &Value| {
        flags.extend(value.as_str().map(|value| format!("--{prefix}{name}={value}")))
    };
    for (name, value) in serde_yaml::from_str::<BTreeMap<String, Value>>(text).unwrap_or_default() {
        let prefix = if name == "peer-transport-security" { "peer-" } else { "" };
        match value.as_object() {
            Some(section) => section.iter().for_each(|(name, value)| add(prefix, name, value)),
            None => add("", &name, &value),
        }
    }
    flags
}

/// The pod of RKE2 names only its configuration file. The certificates are always in the same place beside it.
pub fn of_rke2_pod(command: &[String], ip: Option<&str>) -> Vec<String> {
    let Some(folder) = flag(command, "config-file").and_then(|file| file.strip_suffix("/db/etcd/config")) else {
        return Vec::new();
    };
    let host = ip.filter(|ip| !ip.contains(':'));
    let mut flags = vec![
        format!("--trusted-ca-file={folder}/tls/etcd/server-ca.crt"),
        format!("--cert-file={folder}/tls/etcd/server-client.crt"),
        format!("--key-file={folder}/tls/etcd/server-client.key"),
    ];
    flags.extend(host.map(|host| format!("--advertise-client-urls=https://{host}:2379")));
    flags
}
