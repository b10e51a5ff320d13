//! Tests of the data: a pattern matches only names that its own program uses.

#![allow(clippy::unwrap_used)]

use std::collections::BTreeSet;

use super::{load::BUILT_IN, *};

/// Real names, and the entries whose patterns match them.
const NAMES: &str = include_str!("names.txt");

/// What has names. Those are the keys of an entry.
const KINDS: [&str; 12] = [
    "daemonsets",
    "configs",
    "links",
    "chains",
    "comments",
    "rules",
    "sets",
    "nft",
    "policy_rules",
    "programs",
    "pins",
    "definitions",
];

/// The resources of the catalogue whose objects are in no namespace.
const WITHOUT_NAMESPACE: [&str; 10] = [
    "apiservices.apiregistration.k8s.io",
    "clusterrolebindings.rbac.authorization.k8s.io",
    "clusterroles.rbac.authorization.k8s.io",
    "csidrivers.storage.k8s.io",
    "mutatingadmissionpolicies.admissionregistration.k8s.io",
    "mutatingadmissionpolicybindings.admissionregistration.k8s.io",
    "mutatingwebhookconfigurations.admissionregistration.k8s.io",
    "validatingadmissionpolicies.admissionregistration.k8s.io",
    "validatingadmissionpolicybindings.admissionregistration.k8s.io",
    "validatingwebhookconfigurations.admissionregistration.k8s.io",
];

/// For each pattern of an entry, whether it matches the name.
fn matches(entry: &Entry, kind: &str, name: &str) -> Vec<bool> {
    let words: Vec<&str> = name.split(' ').collect();
    let any = |patterns: &[Pattern]| patterns.iter().map(|pattern| pattern.matches(name)).collect();
    let is_link = |link: &LinkPattern| {
        let has_master = link
            .master
            .as_deref()
            .is_none_or(|master| words.get(2) == Some(&master));
        link.kind == words[0] && link.name.matches(words[1]) && has_master
    };
    let is_table = |table: &NftPattern| table.family == words[0] && table.name.matches(words[1]);
    match kind {
        "daemonsets" => any(&entry.daemonsets),
        "configs" => any(&entry.configs),
        "links" => entry.links.iter().map(is_link).collect(),
        "chains" => any(&entry.chains),
        "comments" => any(&entry.comments),
        "rules" => any(&entry.rules),
        "sets" => any(&entry.sets),
        "nft" => entry.nft.iter().map(is_table).collect(),
        "policy_rules" => any(&entry.policy_rules),
        "programs" => any(&entry.programs),
        "pins" => any(&entry.pins),
        "definitions" => any(&entry.definitions),
        _ => panic!("unknown kind {kind}"),
    }
}

#[test]
fn each_pattern_matches_only_names_of_its_own_program() {
    let catalogue = Catalogue::built_in().unwrap();
    let mut expected = BTreeSet::new();
    let mut tested = BTreeSet::new();
    for line in NAMES.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        if let Some(section) = line.strip_prefix('[') {
            expected = section.trim_end_matches(']').split_whitespace().collect();
            continue;
        }
        let (kind, name) = line.split_once(' ').unwrap();
        let mut owners = BTreeSet::new();
        for entry in &catalogue.entries {
            let found = matches(entry, kind, name).into_iter().enumerate();
            for (at, _) in found.filter(|(_, is_match)| *is_match) {
                owners.insert(entry.name.as_str());
                tested.insert((entry.name.as_str(), kind, at));
            }
        }
        assert_eq!(owners, expected, "{line}");
    }
    for entry in &catalogue.entries {
        for kind in KINDS {
            let patterns = 0..matches(entry, kind, "- -").len();
            let untested: Vec<usize> = patterns
                .filter(|at| !tested.contains(&(entry.name.as_str(), kind, *at)))
                .collect();
            assert!(untested.is_empty(), "{} {kind}: no name for {untested:?}", entry.name);
        }
    }
}

#[test]
fn every_entry_is_whole() {
    let catalogue = Catalogue::built_in().unwrap();
    assert_eq!(catalogue.problem(), None);
    let mut seen = BTreeSet::new();
    for entry in &catalogue.entries {
        let name = &entry.name;
        let is_url = |source: &String| source.starts_with("https://");
        assert!(!entry.sources.is_empty() && entry.sources.iter().all(is_url), "{name}");
        // The kernel keeps 15 bytes of the name of a process.
        let mut processes = entry.processes.iter().filter_map(|process| process.split(' ').next());
        assert!(processes.all(|process| process.len() < 16), "{name}");
        // Two entries must not claim the same.
        let values = [
            ("process", &entry.processes),
            ("plugin", &entry.plugins),
            ("network", &entry.networks),
            ("protocol", &entry.own_protocols),
            ("file", &entry.files),
            ("annotation", &entry.annotations),
            ("condition", &entry.conditions),
            ("taint", &entry.taints),
            ("group", &entry.groups),
            ("finalizer", &entry.finalizers),
        ];
        for (kind, values) in values {
            for value in values {
                assert!(seen.insert((kind, value)), "{name}: {kind} {value}");
            }
        }
        let mut shared = catalogue.entries.iter().flat_map(|other| &other.protocols);
        assert!(shared.all(|protocol| !entry.own_protocols.contains(protocol)), "{name}");
        for (resource, objects) in &entry.objects {
            let is_in_namespace = !WITHOUT_NAMESPACE.contains(&resource.as_str());
            for object in objects {
                assert_eq!(object.contains('/'), is_in_namespace, "{name}: {resource} {object}");
                assert!(seen.insert((resource.as_str(), object)), "{name}: {resource} {object}");
            }
        }
    }
    let cnis: Vec<&str> = catalogue.cnis().map(|entry| entry.name.as_str()).collect();
    let known = [
        "calico",
        "canal",
        "flannel",
        "cilium",
        "weave",
        "antrea",
        "kube-router",
        "multus",
        "ovn-kubernetes",
        "kube-ovn",
    ];
    assert_eq!(cnis, known);
}

#[test]
fn definitions_of_other_programs_stay() {
    let catalogue = Catalogue::built_in().unwrap();
    let owners = |definition: &str| {
        let owners = catalogue.entries.iter().filter(|entry| entry.defines(definition));
        owners.map(|entry| entry.name.as_str()).collect::<Vec<_>>()
    };
    for (definition, owner) in [
        ("ippools.crd.projectcalico.org", "calico"),
        ("ippools.projectcalico.org", "calico"),
        ("installations.operator.tigera.io", "calico"),
        ("ciliumendpoints.cilium.io", "cilium"),
        ("vpcs.kubeovn.io", "kube-ovn"),
    ] {
        assert_eq!(owners(definition), [owner], "{definition}");
    }
    for other in [
        // Of Tetragon.
        "tracingpoliciesnamespaced.cilium.io",
        "adminnetworkpolicies.policy.networking.k8s.io",
        "network-attachment-definitions.k8s.cni.cncf.io",
        "things.my-crd.projectcalico.org",
        "projectcalico",
    ] {
        assert!(owners(other).is_empty(), "{other}");
    }
}

#[test]
fn plugins_are_looked_for_in_the_usual_folders() {
    let files = Catalogue::built_in().unwrap().files();
    for file in ["/var/lib/calico", "/opt/cni/bin/calico", "/opt/cni/bin/calico-ipam"] {
        assert!(files.iter().any(|known| known == file), "{file}");
    }
}

#[test]
fn every_file_of_the_folder_is_built_in() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/catalogue");
    let files = std::fs::read_dir(folder).unwrap();
    let files = files.map(|file| file.unwrap().file_name().into_string().unwrap());
    let files: BTreeSet<String> = files.filter(|name| name.ends_with(".yaml")).collect();
    let built_in: BTreeSet<String> = BUILT_IN.map(|(name, _)| name.to_owned()).into();
    assert_eq!(files, built_in);
}

/// What the documentation shows can be read.
#[test]
fn the_example_of_the_readme() {
    let page = include_str!("../../catalogue/README.md");
    let (_, example) = page.split_once("```yaml\n").unwrap();
    let (example, _) = example.split_once("```").unwrap();
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("own.yaml");
    std::fs::write(&file, example).unwrap();
    let catalogue = Catalogue::built_in().unwrap().with_file(&file).unwrap();
    let entry = &catalogue.entries[0];
    assert_eq!(entry.name, "example");
    assert!(entry.links[0].name.matches("exa0123456789ab"));
}
