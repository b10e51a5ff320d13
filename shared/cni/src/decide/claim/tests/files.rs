use std::collections::BTreeMap;

use super::{
    super::{Context, sandboxes},
    *,
};
use crate::facts::{BpfFilter, CachedResult, File, Runtime, Sandbox};

fn local(files: &[&str], configs: Vec<Config>) -> Local {
    let files = files.iter().map(|path| ((*path).to_owned(), File::default()));
    Local {
        files: files.collect(),
        configs,
        runtime: Runtime {
            version: "containerd 1.7.27".to_owned(),
            config_folder: "/etc/cni/net.d".to_owned(),
            plugin_folders: vec!["/opt/cni/bin".to_owned()],
            ..Runtime::default()
        },
        ..Local::default()
    }
}

#[test]
fn shared_folders_and_programs_stay() {
    let files = [
        "/etc/cni/net.d",
        "/etc/cni/net.d/10-calico.conflist",
        "/etc/cni/net.d/calico-kubeconfig",
        "/etc/cni/net.d/notes.txt",
        "/opt/cni/bin",
        "/opt/cni/bin/calico",
        "/opt/cni/bin/flannel",
        "/opt/cni/bin/portmap",
        "/var/lib/calico",
    ];
    let calico = config("10-calico.conflist", "k8s-pod-network", &["calico", "portmap"]);
    let (claims, lookalikes) = sorted(&local(&files, vec![calico]), &cluster(&[]));
    let wanted = [
        "calico: CNI configuration /etc/cni/net.d/10-calico.conflist",
        "calico: file /etc/cni/net.d/calico-kubeconfig",
        "calico: file /opt/cni/bin/calico",
        "calico: file /var/lib/calico",
    ];
    assert_eq!(claims, wanted);
    assert!(lookalikes.is_empty());
}

#[test]
fn without_a_runtime_plugins_are_in_the_default_folder() {
    let files = [
        "/opt/cni/bin/calico",
        "/opt/cni/bin/portmap",
        "/srv/cni/calico",
        "/var/lib/calico",
    ];
    let mut local = local(&files, Vec::new());
    local.runtime = Runtime::default();
    let folder = "calico: file /var/lib/calico";
    assert_eq!(
        sorted(&local, &cluster(&[])).0,
        ["calico: file /opt/cni/bin/calico", folder]
    );
    local.runtime.plugin_folders = vec!["/srv/cni".to_owned()];
    assert_eq!(
        sorted(&local, &cluster(&[])).0,
        ["calico: file /srv/cni/calico", folder]
    );
}

#[test]
fn the_plugins_of_a_configuration_decide() {
    let owner = |file: &str, plugins: &[&str]| {
        let (claims, _) = sorted(&local(&[], vec![config(file, "x", plugins)]), &cluster(&[]));
        let (cni, _) = claims.first()?.split_once(':')?;
        Some(cni.to_owned())
    };
    assert_eq!(owner("50-own.conflist", &["calico"]).as_deref(), Some("calico"));
    assert_eq!(owner("10-calico.conflist", &["flannel"]).as_deref(), Some("flannel"));
    // An empty file.
    assert_eq!(owner("10-calico.conflist", &[]).as_deref(), Some("calico"));
    // Cilium adds its plugin to those of another CNI.
    assert_eq!(
        owner("05-cilium.conflist", &["calico", "cilium-cni"]).as_deref(),
        Some("cilium")
    );
    assert_eq!(owner("87-podman.conflist", &["bridge", "portmap"]), None);
}

#[test]
fn canal_owns_what_its_parts_create() {
    let mut local = local(&["/run/flannel"], Vec::new());
    local.links = vec![link("cali0123456789a", "veth", &[])];
    let owners = |local: &Local, daemonsets: &[&str]| {
        let (claims, _) = claims(local, &cluster(daemonsets), &catalogue());
        claims.into_iter().map(|claim| claim.cni).collect::<Vec<_>>()
    };
    assert_eq!(owners(&local, &["canal"]), ["canal", "canal"]);
    assert_eq!(owners(&local, &[]), ["flannel", "calico"]);
    // Two installations at the same time.
    assert_eq!(owners(&local, &["canal", "calico-node"]), ["canal", "calico"]);

    local.configs = vec![config("10-canal.conflist", "k8s-pod-network", &["calico"])];
    assert_eq!(owners(&local, &[]), ["canal", "canal", "canal"]);
    // After a migration from Canal to Flannel, only Calico is a leftover.
    assert_eq!(owners(&local, &["kube-flannel-ds"]), ["calico", "flannel", "calico"]);
}

#[test]
fn programs_and_pins_have_exact_names() {
    let filter = |program: &str| BpfFilter {
        link: "eth0".to_owned(),
        direction: "ingress".to_owned(),
        program: program.to_owned(),
        selector: String::new(),
    };
    let mut local = local(&[], Vec::new());
    local.filters = vec![filter("cali_tc_preambl"), filter("california")];
    local.pins = ["tc/globals/cali_v4_ct", "tc/globals/own"]
        .map(|pin| format!("/sys/fs/bpf/{pin}"))
        .to_vec();
    let wanted = [
        "calico: BPF program cali_tc_preambl on eth0",
        "calico: file /sys/fs/bpf/tc/globals/cali_v4_ct",
    ];
    assert_eq!(sorted(&local, &cluster(&[])).0, wanted);
}

#[test]
fn only_existing_sandboxes_count() {
    let result = |network: &str, sandbox: &str, plugins: &[&str]| CachedResult {
        network: network.to_owned(),
        sandbox: sandbox.to_owned(),
        plugins: plugins.iter().map(|plugin| (*plugin).to_owned()).collect(),
        ..CachedResult::default()
    };
    let sandbox = |id: &str| Sandbox {
        id: id.to_owned(),
        ..Sandbox::default()
    };
    let mut local = local(&[], Vec::new());
    local.runtime.sandboxes = ["a", "b", "c", "d"].map(sandbox).to_vec();
    local.cache = vec![
        result("k8s-pod-network", "a", &["calico", "portmap"]),
        // An old release of libcni.
        result("cbr0", "b", &[]),
        result("podman", "c", &["bridge"]),
        result("k8s-pod-network", "removed", &["calico"]),
    ];
    let (cluster, catalogue) = (cluster(&[]), catalogue());
    let counts = |local: &Local| {
        let found = sandboxes(&Context::new(local, &cluster, &catalogue))?;
        let counts = found.into_iter().map(|(cni, ids)| (cni.to_owned(), ids.len()));
        Some(counts.collect::<BTreeMap<_, _>>())
    };
    let wanted = [("calico", 1), ("flannel", 1)].map(|(cni, count)| (cni.to_owned(), count));
    assert_eq!(counts(&local), Some(BTreeMap::from(wanted)));
    local
        .unread
        .insert("crictl pods -o json".to_owned(), "timed out".to_owned());
    assert_eq!(counts(&local), None);
}

#[test]
fn another_cni_can_use_the_network_name_of_calico() {
    const NETWORK: &str = "k8s-pod-network";
    const FOLDER: &str = "/var/lib/cni/networks/k8s-pod-network";
    let (cluster, catalogue) = (cluster(&[]), Catalogue::built_in().unwrap());
    let mut local = local(&["/var/lib/calico", FOLDER], Vec::new());
    for (file, plugin, ipam, stays) in [
        ("10-containerd-net.conflist", "ptp", Some("host-local"), true),
        ("10-unknown.conflist", "bridge", Some("host-local"), true),
        ("10-calico.conflist", "calico", Some("host-local"), false),
        ("+kubectl-upkeep.conflist", "loopback", None, false),
    ] {
        local.configs = vec![config(file, NETWORK, &[plugin])];
        local.configs[0].plugins[0].ipam = ipam.map(str::to_owned);
        let (claims, lookalikes) = claims(&local, &cluster, &catalogue);
        let is_claimed = claims.iter().any(|claim| describe(&claim.item).ends_with(FOLDER));
        let why = format!("the CNI configuration /etc/cni/net.d/{file} reserves addresses there");
        let is_explained = lookalikes.iter().any(|lookalike| lookalike.why == why);
        assert_eq!((is_claimed, is_explained), (!stays, stays), "{file}");
    }

    local.runtime.sandboxes = vec![Sandbox {
        id: "a".to_owned(),
        ..Sandbox::default()
    }];
    for (plugins, is_calico) in [(&["ptp", "portmap"][..], false), (&["calico"], true), (&[], true)] {
        local.cache = vec![CachedResult {
            network: NETWORK.to_owned(),
            sandbox: "a".to_owned(),
            plugins: plugins.iter().map(ToString::to_string).collect(),
            ..CachedResult::default()
        }];
        let found = sandboxes(&Context::new(&local, &cluster, &catalogue)).unwrap();
        assert_eq!(found.contains_key("calico"), is_calico, "{plugins:?}");
    }
}

/// The examples of CNI use the same name.
#[test]
fn the_network_of_kube_router_is_not_enough() {
    let mut local = local(&[], Vec::new());
    local.runtime.sandboxes = vec![Sandbox {
        id: "a".to_owned(),
        ..Sandbox::default()
    }];
    local.cache = vec![CachedResult {
        network: "mynet".to_owned(),
        sandbox: "a".to_owned(),
        plugins: vec!["bridge".to_owned()],
        ..CachedResult::default()
    }];
    let (cluster, catalogue) = (cluster(&[]), Catalogue::built_in().unwrap());
    let is_known = |local: &Local| {
        let found = sandboxes(&Context::new(local, &cluster, &catalogue)).unwrap();
        found.contains_key("kube-router")
    };
    assert!(!is_known(&local));
    local.links = vec![link("kube-bridge", "bridge", &[])];
    assert!(is_known(&local));
    local.links.clear();
    local.configs = vec![config("10-kuberouter.conf", "mynet", &["bridge"])];
    assert!(is_known(&local));
}
