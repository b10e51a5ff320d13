//! `--rescue`: the API objects that Calico has left.

use std::process::Command;

use serde_json::{Value, json};
use testsupport::{CNI_TOOLS, Cluster, DEFAULT_TIMEOUT, Hosts, Live, Options, Ran, wait_for};

use crate::kit::{SITE, plain, run};

const DEFINITION: &str = "apiextensions.k8s.io/v1/CustomResourceDefinition";

/// A clean host, and an API server. Nothing if this machine cannot run hosts.
fn start() -> Option<(Hosts, Cluster)> {
    if !Hosts::can_run_with(&CNI_TOOLS) {
        return None;
    }
    let bed = Hosts::start(1);
    bed.host(1).exec(&SITE).expect(0);
    let cluster = Cluster::start(Options {
        controller_manager: false,
        scheduler: false,
        kwok: false,
        ..Options::default()
    });
    Some((bed, cluster))
}

/// Defines a kind of Calico.
fn define(cluster: &Cluster, kind: &str, plural: &str) {
    let schema = json!({"type": "object", "x-kubernetes-preserve-unknown-fields": true});
    cluster.create(json!({
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": format!("{plural}.crd.projectcalico.org")},
        "spec": {
            "group": "crd.projectcalico.org",
            "scope": "Cluster",
            "names": {"plural": plural, "singular": kind.to_lowercase(), "kind": kind},
            "versions": [{"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema": schema}}],
        },
    }));
}

/// The definitions can have their own manifest, which was not deleted.
#[test]
fn policies_of_users_are_named_before_they_are_deleted() {
    let Some((bed, cluster)) = start() else { return };
    define(&cluster, "GlobalNetworkPolicy", "globalnetworkpolicies");
    let kind = "crd.projectcalico.org/v1/GlobalNetworkPolicy";
    // Without quotes, kubectl would read `on` as a boolean.
    let spec = json!({"order": 100, "selector": "on"});
    cluster.create(json!({
        "apiVersion": "crd.projectcalico.org/v1",
        "kind": "GlobalNetworkPolicy",
        "metadata": {"name": "default-deny"},
        "spec": spec,
    }));

    let login = [bed.flags(), bed.addresses()].concat();
    let rescue = |args: &[&str]| run(&cluster, &login, &[&["calico", "--rescue"], args].concat());
    // Nobody can confirm it.
    let seen = rescue(&["-o", "json"]).expect(3).json();
    let policy = "globalnetworkpolicy.crd.projectcalico.org/default-deny";
    assert_eq!(seen["policies"], json!({"count": 1, "names": [policy]}), "{seen:#}");
    assert_eq!(seen["exitCode"], 3);
    assert!(cluster.get(kind, "", "default-deny").is_some());

    let seen = rescue(&["--yes", "-o", "json"]).expect(0);
    seen.says(&format!(
        "this also deletes policies of users, after a backup: {policy}"
    ));
    let resources = cluster.list(DEFINITION, "", "");
    assert_eq!(resources, Vec::<Value>::new());

    // kubectl can only create the policy when the API server serves its definition again.
    let backup = seen.json()["backup"].as_str().unwrap().to_owned();
    wait_for("kubectl to apply the backup", DEFAULT_TIMEOUT, || {
        let mut apply = Command::new(cluster.kubectl());
        apply.envs(cluster.env()).args(["apply", "-f", &backup]);
        (Ran::to_the_end(apply, DEFAULT_TIMEOUT).code == Some(0)).then_some(())
    });
    assert_eq!(cluster.get(kind, "", "default-deny").unwrap()["spec"], spec);
}

/// The whole manifest is left, except the DaemonSet. An IPPool waits for a controller that does not run.
#[test]
fn the_command_and_the_api_server_end_while_objects_are_deleted() {
    let Some((bed, cluster)) = start() else { return };
    cluster.install_calico();
    cluster.delete("apps/v1/DaemonSet", "kube-system", "calico-node");
    let finalizer = json!({"metadata": {"finalizers": ["projectcalico.org/ippool-finalizer"]}});
    cluster.patch("crd.projectcalico.org/v1/IPPool", "", "default-ipv4-ippool", finalizer);
    let login = [bed.flags(), bed.addresses()].concat();
    let begin = |until: &str| {
        let mut command = plain(&["calico", "--rescue", "--yes"]);
        command.envs(cluster.env()).args(&login);
        let mut command = Live::start(command);
        command.wait_for(until);
        command
    };
    let role = || cluster.get("rbac.authorization.k8s.io/v1/ClusterRole", "", "calico-node");

    drop(begin("calico-kube-controllers deleted"));
    assert!(role().is_some());

    let command = begin(".crd.projectcalico.org deleted");
    cluster.apiserver().restart();
    // It can try again, or list the rest.
    let seen = command.finish();
    assert!(matches!(seen.code, Some(0 | 4)), "{}", seen.text());

    let rescue = || run(&cluster, &login, &["calico", "--rescue", "--yes"]).expect(0);
    rescue();
    let is_of_calico = |object: &Value| object["spec"]["group"] == "crd.projectcalico.org";
    assert!(!cluster.list(DEFINITION, "", "").iter().any(is_of_calico));
    assert_eq!(role(), None);
    rescue().says("nothing of Calico is left");
}
