//! Calico with its real agent and CNI plugin: what `list` and `doctor` show while it runs, and after
//! `kubectl delete -f calico.yaml`.

use std::collections::BTreeSet;

use serde_json::{Value, json};
use testsupport::{CNI_TOOLS, Cluster, DEFAULT_TIMEOUT, Felix, Hosts, Node, Options, Ran, TestHost, wait_for};

use crate::kit::{SITE, run};

/// A rule of a person. Its second line looks like a rule of Calico.
const NOTE: &str = "see the wiki\n-A FORWARD -j cali-FORWARD";

/// `cp1` and `cp2` have Calico, each with another back end of iptables. `cp3` is their twin without Calico, and `cp4` is off.
#[test]
fn c03_c08_calico_runs_and_is_removed() {
    if !Hosts::can_run_with(&CNI_TOOLS) {
        return;
    }
    let bed = Hosts::start(4);
    let [first, second, twin, off] = [1, 2, 3, 4].map(|number| bed.host(number));
    off.kill();
    for host in [first, second, twin] {
        host.exec(&SITE).expect(0);
    }
    let cluster = Cluster::start(Options::default());
    let look = |args: &[&str]| run(&cluster, &[bed.flags(), bed.addresses()].concat(), args);

    let agents = install(&cluster, &bed, [(first, "NFT"), (second, "Legacy")]);
    let seen = look(&["list", "--node=cp1,cp2,cp3,cp4", "--ssh-option=ConnectTimeout=3"]).expect(4);
    // Nothing of Calico is on cp3.
    for row in ["cp1 calico Active", "cp2 calico Active", "cp4 - Unreachable"] {
        assert!(has_row(&seen, row), "{row}: {}", seen.text());
    }
    assert!(!has_row(&seen, "cp3 calico"), "{}", seen.text());
    seen.says("cannot connect to node cp4 by SSH");

    let nodes = "--node=cp1,cp2,cp3";
    let seen = look(&["doctor", nodes, "--only=C03", "-o", "json"]).expect(1).json();
    let found = &seen["findings"];
    let evidence = "node cp2: Calico uses iptables-legacy, but Kubernetes uses iptables-nft";
    assert_eq!((&found[0]["evidence"], &found[1]), (&json!(evidence), &Value::Null));

    // Then cp2 still has a CNI configuration.
    agents[1].add_config(&cluster);
    drop(agents);
    cluster.delete_calico();
    add_notes([first, second, twin]);
    let seen = look(&["list", nodes, "-o", "json"]).expect(0).json();
    let row = |host: &TestHost| {
        let mut rows = seen["rows"].as_array().unwrap().iter();
        let row = rows.find(|row| row["node"] == host.name && row["cni"] == "calico");
        row.unwrap_or_else(|| panic!("no row of {}: {seen:#}", host.name))
    };
    let states = [first, second, twin].map(|host| row(host)["state"].as_str().unwrap());
    assert_eq!(states, ["residue", "dead", "foreign"]);
    for host in [first, second] {
        // Everything that the twin lacks, and nothing else.
        let created = &items(host) - &items(twin);
        assert!(created.len() > 40 && created.contains("vxlan.calico"), "{created:#?}");
        assert_eq!(claimed(row(host)), created, "{}", host.name);
        let similar = row(host)["similar"].to_string();
        for wanted in ["link calibre0", "cali:see-wiki", "203.0.113.0/24"] {
            assert!(similar.contains(wanted), "{wanted}: {similar}");
        }
    }
    let routes = row(first)["items"]["routes"].to_string();
    assert!(
        routes.contains(" dev cali") && !routes.contains("203.0.113.0"),
        "{routes}"
    );
    let mut rows = seen["rows"].as_array().unwrap().iter();
    assert!(
        rows.all(|row| row["node"] != "cp3" || row["items"].is_null()),
        "{seen:#}"
    );

    let server = format!("--server={}", cluster.server());
    look(&["doctor", nodes, "--only=C08", &server]).expect(1).says(&server);
    let seen = look(&["doctor", nodes, "--only=C08", "-o", "json"]).expect(1).json();
    let findings = seen["findings"].as_array().unwrap().iter();
    let affected = findings.flat_map(|finding| finding["subjects"].as_array().into_iter().flatten());
    let affected: BTreeSet<&str> = affected.filter_map(|node: &Value| node["name"].as_str()).collect();
    assert_eq!(affected, BTreeSet::from(["cp1", "cp2"]), "{seen:#}");
    assert!(seen.to_string().contains("Calico was removed, but left "), "{seen:#}");
}

/// Installs Calico in the cluster and on these hosts. One of them has a pod.
pub fn install<'a, const N: usize>(cluster: &Cluster, bed: &Hosts, hosts: [(&'a TestHost, &str); N]) -> [Felix<'a>; N] {
    let subnet = json!({"ClusterConfiguration": "networking: {podSubnet: 10.244.0.0/16}"});
    let metadata = json!({"name": "kubeadm-config", "namespace": "kube-system"});
    cluster.create(json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": subnet}));
    cluster.install_calico();
    let mut agents = hosts.map(|(host, backend)| {
        cluster.node(&Node::new(&host.name));
        Felix::start(cluster, bed, host, backend)
    });
    agents.iter_mut().for_each(Felix::wait_ready);
    agents[0].add_pod(cluster, "web");
    wait_for("the pods of calico-node", DEFAULT_TIMEOUT, || {
        let agent = cluster.get("apps/v1/DaemonSet", "kube-system", "calico-node")?;
        (agent["status"]["numberReady"] == N).then_some(())
    });
    agents
}

/// Adds rules with comments that look like those of Calico. Felix would delete them, so it must not run any more.
fn add_notes<const N: usize>(hosts: [&TestHost; N]) {
    for host in hosts {
        for comment in ["cali:see-wiki", NOTE] {
            let rule = ["-A", "INPUT", "-m", "comment", "--comment", comment, "-j", "ACCEPT"];
            host.exec(&[&["iptables-nft"], &rule[..]].concat()).expect(0);
        }
    }
}

/// Whether a line of the table begins with these words.
fn has_row(ran: &Ran, row: &str) -> bool {
    let mut lines = ran.stdout.lines();
    lines.any(|line| line.split_whitespace().collect::<Vec<_>>().join(" ").starts_with(row))
}

/// The chains, rules, sets and links of a host.
fn items(host: &TestHost) -> BTreeSet<String> {
    let ran = host.exec(&["sh", "-c", include_str!("items.sh")]).expect(0);
    ran.stdout.lines().map(str::to_owned).collect()
}

/// The same, as far as it belongs to a CNI.
fn claimed(row: &Value) -> BTreeSet<String> {
    let kinds = ["chains", "rules", "sets", "links"].into_iter();
    let items = kinds.flat_map(|kind| row["items"][kind].as_array().into_iter().flatten());
    items.map(|item| item.as_str().unwrap().to_owned()).collect()
}
