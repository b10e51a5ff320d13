//! Whatever a node has: without a name from the catalogue, it belongs to no CNI.

use proptest::{collection::vec, prelude::*, sample::select};

use super::{super::context::any, *};
use crate::{
    catalogue::Entry,
    facts::{BpfFilter, File, IpSet, NftTable, PolicyRule, Route},
};

const STARTS: &[&str] = &[
    "", "cali", "cali-", "calico", "cali:", "cali40", "cali_", "flannel", "flannel.", "cni", "cilium_", "veth",
];
const ENDS: &[&str] = &["", "0", "\n", "-x", ".calico", " cali-FORWARD"];
const KINDS: &[&str] = &["", "veth", "bridge", "vxlan", "ipip"];
const PROTOCOLS: &[&str] = &["boot", "static", "bird", "80"];

/// Names of other programs. Most look like those of a CNI.
fn name() -> impl Strategy<Value = String> {
    let parts = (select(STARTS), "[a-z0-9]{0,16}", select(ENDS));
    parts.prop_map(|(start, middle, end)| format!("{start}{middle}{end}"))
}

fn is_listed(entry: &Entry, name: &str) -> bool {
    let names = [
        &entry.configs,
        &entry.chains,
        &entry.comments,
        &entry.rules,
        &entry.sets,
        &entry.programs,
    ];
    names.into_iter().any(|patterns| any(patterns, name))
        || entry.links.iter().any(|pattern| pattern.name.matches(name))
        || entry.nft.iter().any(|pattern| pattern.name.matches(name))
        || entry.plugins.iter().any(|plugin| plugin == name)
}

/// A node on which everything has one of these names.
fn node(names: &[String], kind: &str, protocol: &str) -> Local {
    let mut local = Local::default();
    local.runtime.config_folder = "/etc/cni/net.d".to_owned();
    local.runtime.plugin_folders = vec!["/opt/cni/bin".to_owned()];
    let created: Vec<&str> = names.iter().map(String::as_str).collect();
    let mut rules: Vec<(&str, Vec<&str>)> = Vec::new();
    for &name in &created {
        rules.push(("FORWARD", vec!["-j", name]));
        rules.push(("POSTROUTING", vec!["-m", "comment", "--comment", name, "-j", "ACCEPT"]));
        rules.push((name, vec!["-j", created[0]]));
        local.links.push(link(name, kind, &["10.244.1.1/24"]));
        local.configs.push(config(name, name, &[name]));
        for folder in ["/etc/cni/net.d", "/opt/cni/bin", "/var/lib", "/run"] {
            local.files.insert(format!("{folder}/{name}"), File::default());
        }
        local.sets.push(IpSet {
            name: name.to_owned(),
            kind: "hash:ip".to_owned(),
            references: 0,
            entries: 0,
        });
        local.nft.push(NftTable {
            family: "arp".to_owned(),
            name: name.to_owned(),
            chains: Vec::new(),
        });
        local.filters.push(BpfFilter {
            link: name.to_owned(),
            direction: "ingress".to_owned(),
            program: name.to_owned(),
            selector: String::new(),
        });
        local.routes.push(Route {
            destination: "192.168.7.0/24".to_owned(),
            device: Some(name.to_owned()),
            gateway: Some("10.0.0.2".to_owned()),
            protocol: protocol.to_owned(),
            table: name.to_owned(),
            ..Route::default()
        });
        local.policy_rules.push(PolicyRule {
            family: Family::V4,
            priority: 99,
            table: name.to_owned(),
            text: format!("from all lookup {name}"),
        });
    }
    let rules: Vec<(&str, &[&str])> = rules.iter().map(|(chain, args)| (*chain, args.as_slice())).collect();
    local.tables = vec![table(&created, &rules)];
    local
}

proptest! {
    #[test]
    fn other_names_are_never_claimed(
        names in vec(name(), 1..6),
        kind in select(KINDS),
        protocol in select(PROTOCOLS),
        is_installed: bool,
    ) {
        let entries = catalogue().entries;
        let is_foreign = |name: &String| !entries.iter().any(|entry| is_listed(entry, name));
        let names: Vec<String> = names.into_iter().filter(is_foreign).collect();
        prop_assume!(!names.is_empty());
        let daemonsets: &[&str] = if is_installed { &["calico-node", "kube-flannel-ds", "cilium"] } else { &[] };
        let (claims, _) = sorted(&node(&names, kind, protocol), &cluster(daemonsets));
        prop_assert!(claims.is_empty(), "{claims:?}");
    }
}
