#![allow(clippy::unwrap_used)]

use serde_json::{Value, json};

use super::*;
use crate::{
    catalogue::Catalogue,
    facts::{Backend, Cluster, Family, File, HostPort, Link, Plugin, Rule, Runtime, Table, TableId},
};

const CALICO: &str = "/etc/cni/net.d/10-calico.conflist";
const STAND_IN: &str = "/etc/cni/net.d/+kubectl-upkeep.conflist";

/// A node with containerd, the shared plugins, and the configuration of Calico.
fn node() -> Local {
    let program = File {
        is_executable: true,
        ..File::default()
    };
    let programs = ["loopback", "portmap"].map(|name| (format!("/opt/cni/bin/{name}"), program.clone()));
    Local {
        configs: vec![config("10-calico.conflist", "k8s-pod-network", &["calico", "portmap"])],
        runtime: Runtime {
            version: "containerd 1.7.27".to_owned(),
            config_folder: "/etc/cni/net.d".to_owned(),
            plugin_folders: vec!["/opt/cni/bin".to_owned()],
            ..Runtime::default()
        },
        plugin_files: Some(programs.into()),
        ..Local::default()
    }
}

fn config(file: &str, network: &str, plugins: &[&str]) -> Config {
    let plugins = plugins.iter().map(|kind| Plugin {
        kind: (*kind).to_owned(),
        raw: json!({"type": kind, "snat": true}).to_string(),
        ..Plugin::default()
    });
    Config {
        path: format!("/etc/cni/net.d/{file}"),
        network: network.to_owned(),
        version: "1.0.0".to_owned(),
        plugins: plugins.collect(),
        error: None,
    }
}

/// Adds a running sandbox, and the saved results of these networks.
fn add(local: &mut Local, id: &str, networks: &[(&str, &[&str])]) {
    local.runtime.sandboxes.push(Sandbox {
        id: id.to_owned(),
        is_ready: true,
        is_on_host_network: Some(false),
        ..Sandbox::default()
    });
    let results = networks.iter().map(|(network, plugins)| CachedResult {
        path: format!("/var/lib/cni/results/{network}-{id}-eth0"),
        network: (*network).to_owned(),
        sandbox: id.to_owned(),
        plugins: plugins.iter().map(|plugin| (*plugin).to_owned()).collect(),
        ..CachedResult::default()
    });
    local.cache.extend(results);
}

/// Passes what the removal of a CNI gets.
fn with<T>(local: &Local, cni: &str, run: impl FnOnce(&Context<'_>, &Target<'_>, &[&Claim]) -> T) -> T {
    let (cluster, catalogue) = (Cluster::default(), Catalogue::built_in().unwrap());
    let target = Target::new(&catalogue, cni).unwrap();
    let (mut claims, _) = claim::claims(local, &cluster, &catalogue);
    claims.retain(|claim| target.has(&claim.cni));
    let claims: Vec<&Claim> = claims.iter().collect();
    run(&Context::new(local, &cluster, &catalogue), &target, &claims)
}

/// The tools, each with its input.
fn batches(local: &Local, cni: &str) -> Vec<(Tool, String)> {
    let batches = with(local, cni, |context, target, claims| {
        plan(local, &attached(context, target, claims).unwrap(), claims)
    });
    let batches = batches.into_iter();
    batches
        .map(|batch| (batch.tool, String::from_utf8(batch.input).unwrap()))
        .collect()
}

fn input(tool: Tool, text: &str) -> (Tool, String) {
    (tool, text.to_owned())
}

/// The stand-in that is written first.
fn stand_in(batches: &[(Tool, String)]) -> Value {
    let (_, text) = batches.iter().find(|(tool, _)| *tool == Tool::Write).unwrap();
    let (path, content) = text.split_once('\n').unwrap();
    assert_eq!(path, STAND_IN);
    serde_json::from_str(content).unwrap()
}

/// With a result that it cannot read, so that no pod can start.
fn loopback() -> Value {
    json!({"type": "loopback", "prevResult": {"ips": "none"}})
}

/// Another CNI connects the pods, such as that of AWS.
#[test]
fn calico_only_for_policies_stops_no_pod() {
    let mut local = node();
    local.configs = vec![config("10-aws.conflist", "aws-cni", &["aws-cni", "portmap"])];
    local.files.insert("/var/lib/calico".to_owned(), File::default());
    add(&mut local, "a1", &[("aws-cni", &["aws-cni", "portmap"])]);
    add(&mut local, "without-result", &[]);
    assert_eq!(with(&local, "calico", |_, _, claims| claims.len()), 1);
    assert_eq!(batches(&local, "calico"), []);
}

#[test]
fn a_stand_in_replaces_the_plugin_of_the_cni() {
    let mut local = node();
    add(
        &mut local,
        "a1",
        &[("cni-loopback", &["loopback"]), ("k8s-pod-network", &["calico"])],
    );
    add(&mut local, "b2", &[("k8s-pod-network", &["calico"])]);
    let batches = batches(&local, "calico");
    let stand_in = stand_in(&batches);
    let wanted = json!([loopback(), {"type": "portmap", "snat": true}]);
    assert_eq!(
        (&stand_in["name"], &stand_in["cniVersion"], &stand_in["plugins"]),
        (&json!("k8s-pod-network"), &json!("0.3.1"), &wanted)
    );
    // The runtime has loaded the stand-in when `crictl info` shows this.
    let mark = stand_in["kubectl-upkeep"].as_str().unwrap();
    let wanted = [
        input(Tool::Load, &format!("/etc/cni/net.d\n{mark}\n")),
        input(Tool::Sandboxes, "a1\nb2\n"),
        input(Tool::Delete, &format!("{CALICO}\0{STAND_IN}\0")),
    ];
    assert_eq!(batches[1..], wanted);
    // Runtimes sort the paths, and use the first.
    assert!(STAND_IN < "/etc/cni/net.d/00-multus.conf");
}

#[test]
fn without_sandboxes_of_the_cni_there_is_nothing_to_do() {
    let mut local = node();
    assert!(batches(&local, "calico").is_empty());
    add(&mut local, "a1", &[("cbr0", &["flannel"])]);
    assert!(batches(&local, "calico").is_empty());
    // Another one may have connected this sandbox.
    add(&mut local, "b2", &[]);
    assert!(batches(&local, "calico").is_empty());
    assert_eq!(batches(&local, "flannel").len(), 1);
}

#[test]
fn a_sandbox_without_a_result_belongs_to_the_only_cni() {
    let mut local = node();
    add(&mut local, "a1", &[("cni-loopback", &["loopback"])]);
    let found = |local: &Local| batches(local, "calico").contains(&input(Tool::Sandboxes, "a1\n"));
    assert!(found(&local));

    let mut changed = local.clone();
    changed.runtime.sandboxes[0].is_on_host_network = Some(true);
    assert!(!found(&changed), "on the network of the node");
    changed.runtime.sandboxes[0].is_on_host_network = None;
    assert!(!found(&changed), "on an unknown network");

    let mut changed = local.clone();
    changed.runtime.sandboxes[0].is_ready = false;
    assert!(!found(&changed), "of a pod that has ended");

    let mut changed = local.clone();
    changed.configs.push(config("20-own.conflist", "own", &["bridge"]));
    assert!(!found(&changed), "beside another configuration");

    local.configs.clear();
    assert!(!found(&local), "without a configuration");
    local.links = vec![Link {
        name: "cali0123456789a".to_owned(),
        kind: "veth".to_owned(),
        leads_to_pod: true,
        ..Link::default()
    }];
    assert!(found(&local), "with a link of the CNI to a pod");
    assert_eq!(stand_in(&batches(&local, "calico"))["name"], "k8s-pod-network");
}

#[test]
fn the_plugin_of_the_next_cni_removes_sandboxes_without_host_ports() {
    let mut local = node();
    add(&mut local, "a1", &[("k8s-pod-network", &["calico", "portmap"])]);
    add(&mut local, "b2", &[("k8s-pod-network", &["calico", "portmap"])]);
    local
        .configs
        .insert(0, config("05-cilium.conflist", "cilium", &["cilium-cni"]));
    assert_eq!(batches(&local, "calico"), [input(Tool::Sandboxes, "a1\nb2\n")]);

    let comment = r#""dnat name: \"k8s-pod-network\" id: \"b2\"""#;
    local.tables.push(Table {
        id: TableId {
            backend: Backend::Nft,
            family: Family::V4,
            name: "nat".to_owned(),
        },
        chains: Vec::new(),
        rules: vec![Rule {
            chain: HOST_PORTS.to_owned(),
            spec: format!("-p tcp -m comment --comment {comment} -j CNI-DN-0").into_bytes(),
        }],
        is_incompatible: false,
        hidden: None,
    });
    let batches = batches(&local, "calico");
    assert_eq!(batches[0], input(Tool::Sandboxes, "a1\n"));
    assert_eq!(stand_in(&batches)["name"], "k8s-pod-network");
    assert_eq!(batches[3], input(Tool::Sandboxes, "b2\n"));
}

/// Multus calls the plugin of another CNI, which can be the deleted one.
#[test]
fn multus_needs_the_plugin_of_its_default_network() {
    let mut local = node();
    add(&mut local, "a1", &[("k8s-pod-network", &["calico"])]);
    let multus = config("00-multus.conf", "multus-cni-network", &["multus"]);
    local.configs.insert(0, multus);
    let list = |plugin: &str| json!([{"name": "x", "plugins": [{"type": plugin}, {"type": "portmap"}]}]);
    let folder = "/host/etc/cni/net.d";
    for (settings, has_stand_in) in [
        (json!({"delegates": list("calico")}), true),
        (json!({"delegates": [{"type": "calico"}]}), true),
        (json!({"clusterNetwork": "k8s-pod-network"}), true),
        (json!({"clusterNetwork": format!("{folder}/10-calico.conflist")}), true),
        (
            json!({"clusterNetwork": format!("{folder}/05-cilium.conflist"), "delegates": list("calico")}),
            false,
        ),
        (json!({"delegates": list("cilium-cni")}), false),
    ] {
        local.configs[0].plugins[0].raw = settings.to_string();
        let batches = batches(&local, "calico");
        assert_eq!(batches[0].0 == Tool::Write, has_stand_in, "{settings}");
    }

    // For this pod, Multus has saved another default network.
    let networks: [(&str, &[&str]); 2] = [("multus-cni-network", &["multus"]), ("k8s-pod-network", &["calico"])];
    add(&mut local, "b2", &networks);
    let batches = batches(&local, "calico");
    assert_eq!(batches[0], input(Tool::Sandboxes, "a1\n"));
    assert_eq!(stand_in(&batches)["name"], "k8s-pod-network");
    assert_eq!(batches[3], input(Tool::Sandboxes, "b2\n"));
}

#[test]
fn each_network_has_its_own_stand_in() {
    let mut local = node();
    local.configs.clear();
    add(
        &mut local,
        "a1",
        &[("k8s-pod-network", &["calico", "portmap", "bandwidth"])],
    );
    add(&mut local, "b2", &[("old", &["calico"])]);
    let batches = batches(&local, "calico");
    let tools: Vec<Tool> = batches.iter().map(|(tool, _)| *tool).collect();
    let each = [Tool::Write, Tool::Load, Tool::Sandboxes];
    assert_eq!(tools, [&each[..], &each[..], &[Tool::Delete]].concat());
    assert_ne!(batches[1], batches[4]);
    assert_eq!(batches[6], input(Tool::Delete, &format!("{STAND_IN}\0")));
    // Without the configuration, the saved result names the plugins. The program of bandwidth is missing.
    let wanted = json!([loopback(), {"type": "portmap", "capabilities": {"portMappings": true}}]);
    assert_eq!(stand_in(&batches)["plugins"], wanted);
}

#[test]
fn results_that_stop_the_removal_are_deleted_first() {
    let mut local = node();
    add(&mut local, "a1", &[("k8s-pod-network", &["calico"])]);
    add(&mut local, "b2", &[("k8s-pod-network", &["calico"])]);
    local.cache[1].is_damaged = true;
    let [a1, b2] = ["a1", "b2"].map(|id| format!("/var/lib/cni/results/k8s-pod-network-{id}-eth0\0"));
    assert_eq!(batches(&local, "calico")[0], input(Tool::Delete, &b2));

    "cri-o 1.33.0".clone_into(&mut local.runtime.version);
    let batches = batches(&local, "calico");
    assert_eq!(batches[0], input(Tool::Delete, &format!("{a1}{b2}")));
    // It does not show its configurations.
    assert_eq!(batches[2], input(Tool::Load, "/etc/cni/net.d\n\n"));
}

#[test]
fn connections_to_host_ports_are_deleted_last() {
    let mut local = node();
    add(
        &mut local,
        "a1",
        &[("cni-loopback", &["loopback"]), ("k8s-pod-network", &["calico"])],
    );
    add(&mut local, "b2", &[("cbr0", &["flannel"])]);
    let port = |address: &str| HostPort {
        protocol: "udp",
        port: 53,
        address: address.parse().unwrap(),
    };
    local.cache[0].host_ports = vec![port("127.0.0.1")];
    local.cache[1].host_ports = vec![port("10.244.1.5"), port("fd00::5")];
    local.cache[2].host_ports = vec![port("10.244.1.6")];
    let last = |local: &Local| batches(local, "calico").pop().unwrap();
    assert_eq!(last(&local).0, Tool::Delete, "without conntrack");

    local.tools = ["conntrack".to_owned()].into();
    let wanted = "-f ipv4 -p udp --dport 53 --dst-nat 10.244.1.5\n-f ipv6 -p udp --dport 53 --dst-nat fd00::5\n";
    assert_eq!(last(&local), input(Tool::Conntrack, wanted));
}

#[test]
fn a_stand_in_of_an_earlier_run_is_deleted() {
    let left = |local: &Local| {
        with(local, "flannel", |context, _, _| {
            let mut plan = Plan::default();
            delete_stand_in(context, &mut plan);
            plan.remove
        })
    };
    let mut local = node();
    assert!(left(&local).is_empty());
    let stand_in = config("+kubectl-upkeep.conflist", "k8s-pod-network", &["loopback"]);
    local.configs.insert(0, stand_in);
    assert_eq!(left(&local), [Batch::new(Tool::Delete, format!("{STAND_IN}\0"))]);
}

#[test]
fn a_stopped_sandbox_gets_a_stand_in_when_no_configuration_is_left() {
    let mut local = Local::default();
    local.runtime.config_folder = "/etc/cni/net.d".to_owned();
    local.runtime.sandboxes.push(Sandbox {
        id: "a1".to_owned(),
        ..Sandbox::default()
    });
    let batches = remove_stopped(&local, &["a1".to_owned()].into());
    let tools: Vec<Tool> = batches.iter().map(|batch| batch.tool).collect();
    assert_eq!(tools, [Tool::Write, Tool::Load, Tool::Sandboxes, Tool::Delete]);
    assert_eq!(batches[3].input, b"/etc/cni/net.d/+kubectl-upkeep.conflist\0");
}
