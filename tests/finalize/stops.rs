//! A run that has to end makes no further change: after a signal, at its time limit, and without room for backups.

use std::{fs, process::Command, time::Duration};

use serde_json::json;
use testsupport::{DEFAULT_TIMEOUT, Link, Live, in_login_shell, wait_for, with_full_disk};

use crate::{
    kit::{command, run},
    scene::Scene,
};

const OBJECTS: usize = 200;

fn held(name: &str, objects: usize) -> Scene {
    let scene = Scene::new(name);
    for number in 0..objects {
        scene.config_map(&format!("c{number}"), &["example.com/cleanup"]);
    }
    scene.delete();
    scene.diagnosed("finalizer");
    scene
}

fn left(scene: &Scene) -> usize {
    scene.cluster.list("v1/ConfigMap", &scene.name, "").len()
}

fn strip(scene: &Scene, link: &Link, flags: &[&str]) -> Command {
    let args: Vec<&str> = [&["ns", &scene.name, "--force-up-to=strip"], flags].concat();
    let mut command: Command = command(scene.cluster, &args);
    command.env("KUBECONFIG", link.kubeconfig());
    command
}

/// Starts the command, and returns when it has removed the first finalizer. From then on, each answer takes `delay`.
fn under_way(scene: &Scene, link: &Link, command: Command, delay: Duration) -> Live {
    link.delay(Duration::from_millis(30));
    let live = Live::start(command);
    wait_for("the first change", DEFAULT_TIMEOUT, || {
        (left(scene) < OBJECTS).then_some(())
    });
    link.delay(delay);
    live
}

#[test]
fn ctrl_c_stops_the_removal_of_many_finalizers() {
    let scene: Scene = held("stops-int", OBJECTS);
    let link: Link = scene.cluster.link();
    let live: Live = under_way(&scene, &link, strip(&scene, &link, &[]), Duration::from_millis(150));
    live.signal("INT");
    let at_the_signal: usize = left(&scene);
    let ran = live.finish().expect(130);
    let at_the_end: usize = left(&scene);
    assert!(at_the_end > 0 && at_the_end + 16 >= at_the_signal, "{}", ran.text());
}

#[test]
fn the_time_limit_stops_the_removal_of_many_finalizers() {
    let scene: Scene = held("stops-late", OBJECTS);
    let link: Link = scene.cluster.link();
    let command: Command = strip(&scene, &link, &["--timeout=45s"]);
    let ran = under_way(&scene, &link, command, Duration::from_secs(4))
        .finish()
        .expect(5);
    assert!(left(&scene) > 0, "{}", ran.text());
}

#[test]
fn a_closed_terminal_restores_a_bypassed_webhook() {
    let scene = Scene::new("stops-hup");
    let (cluster, kind) = (
        scene.cluster,
        "admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration",
    );
    scene.create(json!({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "guarded"}}));
    // finalize waits for this pod, and draws its progress meanwhile.
    scene.create(json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "slow",
        "annotations": {"pod-delete.stage.kwok.x-k8s.io/delay": "600s"}}, "spec": {"nodeName": "live-0",
        "terminationGracePeriodSeconds": 600, "containers": [{"name": "c", "image": "i"}]}}));
    cluster.create(json!({"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration",
        "metadata": {"name": "stops-hup"}, "webhooks": [{"name": "guard.example.com", "sideEffects": "None",
            "admissionReviewVersions": ["v1"], "failurePolicy": "Fail",
            "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "stops-hup"}},
            "clientConfig": {"service": {"namespace": "default", "name": "nope"}},
            "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["DELETE"], "resources": ["pods", "secrets"]}]}]}));
    let webhooks = || cluster.get(kind, "", "stops-hup").unwrap()["webhooks"].clone();
    let before = webhooks();
    scene.delete();
    scene.diagnosed("webhook-down");
    let plugin: Command = command(cluster, &["ns", "stops-hup", "--force-up-to=neutralise"]);
    let exit_code = cluster.dir().join("stops-hup-exit-code");
    let live = Live::start(in_login_shell(&plugin, &exit_code));
    wait_for("the bypass", DEFAULT_TIMEOUT, || (webhooks() != before).then_some(()));
    live.signal("KILL");
    let code: i32 = wait_for("the end of the run", DEFAULT_TIMEOUT, || {
        fs::read_to_string(&exit_code).ok()?.trim().parse().ok()
    });
    assert_eq!((code, webhooks()), (143, before));
    cluster.delete(kind, "", "stops-hup");
}

#[test]
fn a_full_disk_is_named_as_the_reason() {
    let scene: Scene = held("stops-full", 1);
    let plugin: Command = command(scene.cluster, &["ns", "stops-full", "--force-up-to=strip"]);
    run(with_full_disk(&plugin))
        .expect(3)
        .says("cannot save backups")
        .says("XDG_STATE_HOME")
        .says_nothing_of("by hand");
    assert_eq!(left(&scene), 1);
}
