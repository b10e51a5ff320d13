//! `doctor` on nodes with a real containerd, and with only an API server.

use serde_json::json;
use testsupport::{DEFAULT_TIMEOUT, wait_for};

use crate::kit::{Node, api_server, run};

/// It has the rules of other programs, and nothing that cannot be read.
#[test]
fn a_node_without_problems_has_no_findings() {
    let Some(node) = Node::start() else {
        return;
    };
    node.doctor(&[]).expect(0).says("no problem found");
    let seen = node.doctor(&["-o", "json"]).expect(0).json();
    assert_eq!((&seen["findings"], &seen["unread"]), (&json!([]), &json!([])));
}

#[test]
fn c01_containerd_uses_the_first_of_several_configurations() {
    let Some(node) = Node::start() else {
        return;
    };
    node.add_config("20-old", "bridge");
    let found = node.finding("C01");
    let evidence = "node cp1: the runtime uses 10-pods.conflist and ignores 20-old.conflist";
    assert_eq!(
        (&found["severity"], &found["evidence"]),
        (&json!("warning"), &json!(evidence))
    );

    // Cilium was removed, but not its configuration.
    node.add_config("05-cilium", "cilium-cni");
    let found = node.finding("C01");
    let evidence = "node cp1: the runtime uses 05-cilium.conflist and ignores 10-pods.conflist, 20-old.conflist, but the CNI \
                    of the first one is not installed";
    assert_eq!(
        (&found["severity"], &found["evidence"]),
        (&json!("critical"), &json!(evidence))
    );

    // The commands in the hints solve both problems.
    node.follow(&found);
    node.follow(&node.finding("C01"));
    wait_for("containerd to load its configuration", DEFAULT_TIMEOUT, || {
        (node.doctor(&[]).code == Some(0)).then_some(())
    });
}

/// containerd reports the network as ready all the time.
#[test]
fn c02_containerd_cannot_run_a_plugin() {
    let Some(node) = Node::start() else {
        return;
    };
    let portmap = "/opt/cni/bin/portmap";
    node.host().exec(&["rm", portmap]).expect(0);
    let found = node.finding("C02");
    let evidence = "node cp1: the CNI plugin portmap is not in /opt/cni/bin";
    assert_eq!(
        (&found["severity"], &found["evidence"]),
        (&json!("critical"), &json!(evidence))
    );

    node.host()
        .exec(&["cp", "/srv/testbed/bin/cni-portmap", portmap])
        .expect(0);
    node.host().exec(&["chmod", "644", portmap]).expect(0);
    let found = node.finding("C02");
    assert_eq!(
        found["evidence"],
        "node cp1: the CNI plugin /opt/cni/bin/portmap is not executable"
    );
    node.follow(&found);
    node.doctor(&[]).expect(0);
}

/// The API server keeps Events for an hour.
#[test]
fn c09_only_pods_that_still_exist() {
    let ns = api_server().namespace("events");
    let create = |name: &str| {
        let spec = json!({"containers": [{"name": "c", "image": "i"}]});
        let pod = json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": spec});
        ns.create(pod)["metadata"]["uid"].clone()
    };
    let web = create("web");
    create("db-0");
    let of_another = json!("5f1c8a52-0000-4000-8000-000000000000");
    // The pod db-0 was created again, and the pod old was deleted.
    for (name, uid) in [("web", &web), ("db-0", &of_another), ("old", &of_another)] {
        let pod = json!({"kind": "Pod", "namespace": ns.name(), "name": name, "uid": uid});
        let event = json!({"apiVersion": "v1", "kind": "Event", "metadata": {"name": format!("{name}.1")}, "type": "Warning",
            "reason": "FailedKillPod", "message": "cni plugin not initialized", "lastTimestamp": "2026-01-01T00:00:00Z",
            "source": {"component": "kubelet", "host": "node1"}, "involvedObject": pod});
        ns.create(event);
    }
    let args = ["doctor", "--no-ssh", "--only=C09", "-o", "json"];
    let seen = run(ns.cluster(), &[], &args).expect(1).json();
    let found = seen["findings"].as_array().unwrap().iter();
    let found: Vec<&str> = found.filter_map(|finding| finding["evidence"].as_str()).collect();
    assert_eq!(
        found,
        ["node node1: according to Events of the last hour, pods cannot stop (events/web)"]
    );
}
