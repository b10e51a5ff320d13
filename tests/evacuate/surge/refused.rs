//! Deployments that cannot have more pods, each for a different reason.

use serde_json::{Value, json};
use testsupport::{DEFAULT_TIMEOUT, Ns, Shape, wait_for};

use crate::{kit, place::Place, scene};

/// Creates a Deployment with one pod on the node to evacuate.
fn needed(place: &Place, name: &str, shape: Shape, spec: Value) {
    let mut patch = json!({"spec": {"replicas": 1}});
    testsupport::merge(&mut patch["spec"], spec);
    place
        .ns
        .workload("apps/v1/Deployment", name, &shape.prefers(&place.node), patch);
}

/// Creates a volume that one node at a time can use. It is not tied to a node.
fn disk(ns: &Ns<'_>) -> Value {
    let spec = json!({"accessModes": ["ReadWriteOnce"], "storageClassName": ""});
    let mut of_volume = json!({"capacity": {"storage": "1Gi"}, "nfs": {"server": "nfs", "path": "/"}});
    let mut of_claim = json!({"volumeName": ns.name(), "resources": {"requests": {"storage": "1Gi"}}});
    testsupport::merge(&mut of_volume, spec.clone());
    testsupport::merge(&mut of_claim, spec);
    let volume =
        json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": ns.name()}, "spec": of_volume});
    ns.cluster().create(volume);
    ns.create(
        json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "disk"}, "spec": of_claim}),
    );
    json!({"name": "disk", "persistentVolumeClaim": {"claimName": "disk"}})
}

fn autoscaler(ns: &Ns<'_>, name: &str, target: &str, more: Value) {
    let target = json!({"apiVersion": "apps/v1", "kind": "Deployment", "name": target});
    let mut scaler = json!({"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler",
        "metadata": {"name": name}, "spec": {"minReplicas": 1, "maxReplicas": 1, "scaleTargetRef": target}});
    testsupport::merge(&mut scaler, more);
    ns.create(scaler);
}

#[test]
fn surge_is_refused_for_many_reasons() {
    testsupport::needs!(22, "the deletion cost");
    let place = Place::new("surge-no");
    let ns = &place.ns;
    let none = || json!({});
    needed(
        &place,
        "recreated",
        Shape::new(),
        json!({"strategy": {"type": "Recreate"}}),
    );
    let still = json!({"strategy": {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}});
    needed(&place, "never-more", Shape::new(), still);
    let port =
        json!({"containers": [{"name": "app", "image": "app", "ports": [{"containerPort": 80, "hostPort": 80}]}]});
    needed(&place, "port", Shape::new().spec(port), none());
    needed(&place, "disk", Shape::new().volume(disk(ns)), none());
    needed(&place, "tolerant", Shape::new().tolerates_all(), none());
    needed(&place, "pinned", Shape::new().only(&place.node), none());
    for name in ["paused", "scaled", "managed", "shut"] {
        needed(&place, name, Shape::new(), none());
    }
    ns.statefulset("set", 1, &Shape::new().prefers(&place.node));
    ns.wait_pods_ready(11);
    for deployment in ns.list("apps/v1/Deployment") {
        let name = deployment["metadata"]["name"].as_str().unwrap();
        let spec = if name == "shut" {
            json!({"maxUnavailable": 0})
        } else {
            json!({"minAvailable": 1})
        };
        ns.pdb(name, spec);
        wait_for("the Deployment settles", DEFAULT_TIMEOUT, || {
            let found = ns.get("apps/v1/Deployment", name)?;
            (found["status"]["availableReplicas"] == 1).then_some(())
        });
    }
    ns.pdb("set", json!({"minAvailable": 1}));
    ns.patch("apps/v1/Deployment", "paused", json!({"spec": {"paused": true}}));
    autoscaler(ns, "one", "scaled", none());
    autoscaler(ns, "two", "scaled", none());
    let owner =
        json!([{"apiVersion": "example.com/v1", "kind": "Scaler", "name": "night", "uid": "0", "controller": true}]);
    autoscaler(ns, "three", "managed", json!({"metadata": {"ownerReferences": owner}}));
    let ran = place.evacuate(&["--surge"]).expect(3);
    // Workloads are sorted by their UIDs.
    assert_text!(scene::sorted(&ran.stderr).join("\n"), @"
          kubectl -n surge-no rollout resume deployment/paused
      cause: --surge cannot move deployment.apps surge-no/disk: its volume claim disk can be used on one node only (surge-no/disk-HASH)
      cause: --surge cannot move deployment.apps surge-no/managed: Scaler night manages the limits of its autoscaler and would undo the surge (surge-no/managed-HASH)
      cause: --surge cannot move deployment.apps surge-no/never-more: its maxSurge is 0: it must not run extra pods (surge-no/never-more-HASH)
      cause: --surge cannot move deployment.apps surge-no/paused: it is paused (surge-no/paused-HASH)
      cause: --surge cannot move deployment.apps surge-no/pinned: no other node can run a replacement while the old pod runs: its nodeSelector kubernetes.io/hostname=surge-no-a excludes surge-no-b (surge-no/pinned-HASH)
      cause: --surge cannot move deployment.apps surge-no/port: its pods use host port 80/TCP (surge-no/port-HASH)
      cause: --surge cannot move deployment.apps surge-no/recreated: its strategy is Recreate: an old and a new pod must not run at the same time (surge-no/recreated-HASH)
      cause: --surge cannot move deployment.apps surge-no/scaled: several autoscalers scale it (surge-no/scaled-HASH)
      cause: --surge cannot move deployment.apps surge-no/shut: budget shut (maxUnavailable 0) allows no eviction even with more pods; re-run with --surge=force to bypass it (surge-no/shut-HASH)
      cause: --surge cannot move deployment.apps surge-no/tolerant: its pods tolerate the cordon, so replacements may start on the same node (surge-no/tolerant-HASH)
      cause: --surge cannot move this pod: only Deployments can be scaled up temporarily (surge-no/set-0)
      cause: the last Ready replica of Deployment surge-no/pinned fits on no other node: its nodeSelector kubernetes.io/hostname=surge-no-a excludes surge-no-b (surge-no/pinned-HASH)
      hint: change the budget, or re-run with --on-blocked=wait or --on-blocked=delete-after=10m
      hint: no replacement can start first: its nodeSelector kubernetes.io/hostname=surge-no-a excludes surge-no-b; change the budget, or re-run with --on-blocked=delete-after=1s to accept the outage
      hint: no replacement can start first: its volume claim disk can be used on one node only; change the budget, or re-run with --on-blocked=delete-after=1s to accept the outage
      hint: remove the host name from its nodeSelector
      hint: resume the rollout:
      hint: run more replicas, change the budget, or re-run with --on-blocked=wait or --on-blocked=delete-after=10m
      hint: to accept the outage, re-run with --allow-outage
    error: refused to evacuate surge-no-a; nothing was changed
    ");
    place.assert_untouched();
}

#[test]
fn surge_is_refused_where_a_quota_is_full() {
    testsupport::needs!(22, "the deletion cost");
    let place = Place::new("surge-full");
    needed(&place, "web", Shape::new(), json!({}));
    place.ns.wait_pods_ready(1);
    place.ns.pdb("web", json!({"minAvailable": 1}));
    place.ns.create(json!({"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "few"}, "spec": {"hard": {"pods": "1"}}}));
    wait_for("the quota", DEFAULT_TIMEOUT, || {
        let quota = place.ns.get("v1/ResourceQuota", "few")?;
        (quota["status"]["used"]["pods"] == "1").then_some(())
    });
    let ran = place.evacuate(&["--surge"]).expect(3);
    assert_run!(ran, @"
    --- stderr
    error: refused to evacuate surge-full-a; nothing was changed
      cause: --surge cannot move deployment.apps surge-full/web: quota few has no room for more pods (surge-full/web-HASH)
      hint: run more replicas, change the budget, or re-run with --on-blocked=wait or --on-blocked=delete-after=10m
    --- exit Some(3)
    ");
}

#[test]
fn surge_is_refused_where_deployments_cannot_be_listed() {
    testsupport::needs!(22, "the deletion cost");
    let place = Place::new("surge-blind");
    needed(&place, "web", Shape::new(), json!({}));
    place.ns.wait_pods_ready(1);
    place.ns.pdb("web", json!({"minAvailable": 1}));
    let user = place
        .cluster()
        .user_kubeconfig("surge-blind", &scene::rights(&["list deployments.apps"]));
    let ran = kit::run(place.command(&user, &["--surge"])).expect(3);
    assert_run!(ran, @r#"
    --- stderr
    error: refused to evacuate surge-blind-a; nothing was changed
      cause: --surge cannot move this pod: Deployments cannot be listed: deployments.apps is forbidden: User "surge-blind" cannot list resource "deployments" in API group "apps" in the namespace "surge-blind" (surge-blind/web-HASH)
      hint: ask for permission to list deployments.apps
      hint: run more replicas, change the budget, or re-run with --on-blocked=wait or --on-blocked=delete-after=10m
    --- exit Some(3)
    "#);
}

#[test]
fn the_first_hint_of_a_refusal_works() {
    testsupport::needs!(22, "the deletion cost");
    for id in ["hint-surge", "hint-shut", "hint-disk", "hint-data", "hint-bare"] {
        let place = Place::new(id);
        match id {
            "hint-disk" => needed(
                &place,
                "web",
                Shape::new().volume(disk(&place.ns)),
                json!({"strategy": {"type": "Recreate"}}),
            ),
            "hint-data" => needed(&place, "web", Shape::new().empty_dir(), json!({})),
            "hint-bare" => drop(place.ns.pod("lone", &Shape::new().on(&place.node))),
            _ => needed(&place, "web", Shape::new(), json!({})),
        }
        place.ns.wait_pods_ready(1);
        if !["hint-data", "hint-bare"].contains(&id) {
            super::kit::wait_settled(&place.ns, 1);
            place.ns.pdb(
                "web",
                json!({"minAvailable": if id == "hint-shut" { json!("100%") } else { json!(1) }}),
            );
            place.ns.wait_pdb_allows("web", 0);
        }
        place
            .evacuate(&[])
            .expect(3)
            .follow(|flags| place.evacuate(&[flags, &["--yes"]].concat()))
            .expect(0);
    }
}
