//! Nodes that cannot have annotations, and servers that refuse optional changes.

use serde_json::{Value, json};
use testsupport::{Cluster, DEFAULT_TIMEOUT, Live, Shape, wait_for};

use crate::{
    fence::kit::Dead,
    kit::{self, Ran, kubectl},
    place::{Place, wherever},
    scene::{self, is_locked, lift, lock, policy, rights, text},
};

/// The limit for all annotations of an object together (`TotalAnnotationSizeLimitB`).
pub const LIMIT: usize = 256 * 1024;

pub fn node(cluster: &Cluster, name: &str) -> Value {
    cluster.get("v1/Node", "", name).expect("the node exists")
}

pub fn annotate(cluster: &Cluster, node: &str, annotations: &Value) {
    cluster.patch("v1/Node", "", node, json!({"metadata": {"annotations": annotations}}));
}

/// Fills the annotations of a node up to a few bytes below the limit.
pub fn fill(cluster: &Cluster, name: &str) {
    let there = node(cluster, name)["metadata"]["annotations"].clone();
    let there = there.as_object().into_iter().flatten();
    let used: usize = there.map(|(key, value)| key.len() + text(value).len()).sum();
    let key = "example.com/full";
    let room = LIMIT - used - key.len() - 40;
    annotate(cluster, name, &json!({ key: "x".repeat(room) }));
}

/// Creates a policy that denies changes of the annotations of a node.
pub fn frozen(cluster: &Cluster, id: &str, node: &str) {
    let concerns = format!("request.name == '{node}'");
    let same = "(has(object.metadata.annotations) ? object.metadata.annotations : {}) == \
                (has(oldObject.metadata.annotations) ? oldObject.metadata.annotations : {})";
    policy(cluster, id, "UPDATE", "nodes", &concerns, same);
    wait_for("the policy", DEFAULT_TIMEOUT, || {
        let patch = json!({"metadata": {"annotations": {"example.com/tried": id}}}).to_string();
        let tried = kubectl(
            cluster,
            cluster.kubeconfig(),
            &["patch", "node", node, "--dry-run=server", "-p", &patch],
        );
        (tried.code != Some(0)).then_some(())
    });
}

pub fn warnings<'a>(ran: &'a Ran, about: &str) -> Vec<&'a str> {
    ran.stderr.lines().filter(|line| line.contains(about)).collect()
}

/// Creates a pod that stops slowly, so that the test can check the run.
pub fn slow(place: &Place) {
    let shape = Shape::new().prefers(&place.node).stops_in("4s").grace(30);
    place.ns.deployment("slow", 1, &shape);
    scene::wait_all_on(&place.ns, &place.node, 1);
}

#[test]
fn r05_a_node_whose_annotations_are_at_their_limit() {
    let place = Place::new("r05-full");
    let cluster = place.cluster();
    slow(&place);
    fill(cluster, &place.node);
    // The dry run sends the same patch as the run.
    let shown = place.evacuate(&["--dry-run=server"]).expect(0);
    assert_run!(shown, @r#"
    node/r05-full-a cordoned (server dry run)
    evicting pod r05-full/slow-HASH (server dry run)
    node/r05-full-a drained (server dry run)
    --- stderr
    node/r05-full-a: 1 pod leaves
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    r05-full   slow-HASH   evict   30s   fits on 1 node
    Note: Deployment r05-full/slow has only one replica, so it is down until its replacement is Ready: r05-full/slow-HASH
    Note: the run takes at most 30s (the longest grace period, of pod r05-full/slow-HASH)
    Warning: evacuate can cordon node/r05-full-a only without annotations, because the server refuses them: Node "r05-full-a" is invalid: metadata.annotations: Too long: may not be more than 262144 bytes. So the node does not show who cordoned it and why
      hint: to undo the cordon later:
          kubectl uncordon r05-full-a
        then remove the conditions:
          kubectl evacuate r05-full-a --uncordon
    --- exit Some(0)
    "#);
    assert!(!place.is_cordoned() && lock(cluster, &place.node).is_none());

    let mut run = place.start(&[]);
    run.wait_for("evicting pod");
    assert!(place.is_cordoned() && place.cordoned_by().is_none());
    assert!(is_locked(cluster, &place.node), "the lock is a Lease");
    let second = place.evacuate(&[]).expect(3);
    second.says("--take-over=");
    let ran = run.finish().expect(0);
    assert_run!(wherever(&ran), @r#"
    node/r05-full-a cordoned
    evicting pod r05-full/slow-HASH
    pod/slow-HASH evicted
    node/r05-full-a drained
    --- stderr
    Note: Deployment r05-full/slow has only one replica, so it is down until its replacement is Ready: r05-full/slow-HASH
    Warning: evacuate can cordon node/r05-full-a only without annotations, because the server refuses them: Node "r05-full-a" is invalid: metadata.annotations: Too long: may not be more than 262144 bytes. So the node does not show who cordoned it and why
      hint: to undo the cordon later:
          kubectl uncordon r05-full-a
        then remove the conditions:
          kubectl evacuate r05-full-a --uncordon
    r05-full-a: drained in TIME; 1 pod removed: WHERE
      hint: after the maintenance:
          kubectl evacuate r05-full-a --uncordon
    --- exit Some(0)
    "#);
    assert_eq!(place.ns.pods_on(&place.node), [""; 0]);
    assert!(place.is_cordoned() && !is_locked(cluster, &place.node));
    // Conditions are not annotations. They are wrong once the node is schedulable again.
    let drained = || {
        let conditions = node(cluster, &place.node)["status"]["conditions"].clone();
        let mut conditions = conditions.as_array().into_iter().flatten();
        conditions.any(|c| c["type"] == "Drained")
    };
    assert!(drained());
    kubectl(cluster, cluster.kubeconfig(), &["uncordon", &place.node]).expect(0);
    let back = place.evacuate(&["--uncordon"]).expect(0);
    assert_run!(back, @"
    node/r05-full-a already uncordoned
    --- stderr
    node/r05-full-a: removed conditions DrainInProgress, Drained
    --- exit Some(0)
    ");
    assert!(!drained());
}

#[test]
fn r05_a_policy_that_forbids_annotations_allows_the_cordon_and_the_way_back() {
    let place = Place::new("r05-policy");
    let cluster = place.cluster();
    place.ns.deployment("web", 1, &Shape::new().prefers(&place.node));
    place.ns.pdb("web", json!({"minAvailable": 1}));
    scene::wait_all_on(&place.ns, &place.node, 1);
    frozen(cluster, "r05-frozen", &place.node);
    let shown = place.evacuate(&["--dry-run=server", "--on-blocked=wait"]);
    assert_run!(shown, @r#"
    node/r05-policy-a cordoned (server dry run)
    --- stderr
    node/r05-policy-a: 1 pod cannot leave now
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    r05-policy   web-HASH   blocked   web   30s   fits on 1 node
    Warning: budget r05-policy/web (minAvailable 1) can never allow the eviction of this pod: the budget has minAvailable 1 and selects only one pod (r05-policy/web-HASH)
      hint: re-run with --surge to scale Deployments up temporarily; otherwise evacuate waits until you run more replicas or change the budget
    Note: Deployment r05-policy/web has only one replica, so it is down until its replacement is Ready: r05-policy/web-HASH
    Note: the run can take longer than 30s (the longest grace period, of pod r05-policy/web-HASH), because a blocked pod may never be allowed to leave
    Warning: evacuate can cordon node/r05-policy-a only without annotations, because the server refuses them: nodes "r05-policy-a" is forbidden: ValidatingAdmissionPolicy 'r05-frozen' with binding 'r05-frozen' denied request: r05-frozen says no. So the node does not show who cordoned it and why
      hint: to undo the cordon later:
          kubectl uncordon r05-policy-a
        then remove the conditions:
          kubectl evacuate r05-policy-a --uncordon
    Warning: the API server would refuse the eviction now: The disruption budget web needs 1 healthy pods and has 1 currently (r05-policy/web-HASH)
    Note: node/r05-policy-a would wait: 1 pod would stay on it until its budget allows the eviction
    --- exit Some(0)
    "#);
    // The run uncordons the node, although no annotation shows who cordoned it.
    let args = ["--on-blocked=wait", "--timeout=2s", "--uncordon-on-abort"];
    let ran = place.evacuate(&args).expect(5);
    assert!(
        ran.stdout.contains("node/r05-policy-a cordoned\n") && ran.stdout.contains("node/r05-policy-a uncordoned\n"),
        "{}",
        ran.text()
    );
    assert_eq!(warnings(&ran, "annotations").len(), 1, "{}", ran.text());
    assert!(!place.is_cordoned() && !is_locked(cluster, &place.node));
    lift(cluster, "r05-frozen");
}

/// The policy is created after the run. evacuate uncordons the node, and the annotations stay.
#[test]
fn r05_a_policy_that_forbids_to_remove_annotations_allows_the_uncordon() {
    let place = Place::new("r05-back");
    let cluster = place.cluster();
    place.evacuate(&[]).expect(0);
    frozen(cluster, "r05-kept", &place.node);
    let ran = place.evacuate(&["--uncordon"]).expect(0);
    lift(cluster, "r05-kept");
    assert!(!place.is_cordoned());
    assert_run!(ran, @r#"
    node/r05-back-a uncordoned
    --- stderr
    node/r05-back-a: removed conditions DrainInProgress, Drained
    Warning: node/r05-back-a: annotations and labels of the evacuation stay, because the server refuses to change them: nodes "r05-back-a" is forbidden: ValidatingAdmissionPolicy 'r05-kept' with binding 'r05-kept' denied request: r05-kept says no
    --- exit Some(0)
    "#);
}

/// The label is optional too. The annotations are still set.
#[test]
fn r05_a_policy_that_forbids_the_label() {
    const LABEL: &str = "node.kubernetes.io/exclude-from-external-load-balancers";
    let place = Place::new("r05-label");
    let cluster = place.cluster();
    let concerns = format!("request.name == '{}'", place.node);
    let without = format!("!('{LABEL}' in object.metadata.labels)");
    policy(cluster, "r05-no-label", "UPDATE", "nodes", &concerns, &without);
    wait_for("the policy", DEFAULT_TIMEOUT, || {
        let label = format!("{LABEL}=x");
        let tried = kubectl(
            cluster,
            cluster.kubeconfig(),
            &["label", "node", &place.node, &label, "--dry-run=server"],
        );
        (tried.code != Some(0)).then_some(())
    });
    let ran = place.evacuate(&["--exclude-lb"]).expect(0);
    lift(cluster, "r05-no-label");
    assert_run!(ran, @r#"
    node/r05-label-a cordoned
    node/r05-label-a drained
    --- stderr
    Warning: node/r05-label-a: label node.kubernetes.io/exclude-from-external-load-balancers is not set, because the server refuses it: nodes "r05-label-a" is forbidden: ValidatingAdmissionPolicy 'r05-no-label' with binding 'r05-no-label' denied request: r05-no-label says no
    r05-label-a: drained in TIME; 0 pods removed
      hint: after the maintenance:
          kubectl evacuate r05-label-a --uncordon
    --- exit Some(0)
    "#);
    assert!(place.cordoned_by().is_some());
    // Another user sets the label later, so evacuate does not remove it.
    wait_for("the policy is lifted", DEFAULT_TIMEOUT, || {
        let label = format!("{LABEL}=");
        let set = kubectl(cluster, cluster.kubeconfig(), &["label", "node", &place.node, &label]);
        (set.code == Some(0)).then_some(())
    });
    place.evacuate(&["--uncordon"]).expect(0);
    assert_eq!(node(cluster, &place.node)["metadata"]["labels"][LABEL], "");
}

#[test]
fn r05_without_the_right_to_write_leases_the_lock_is_an_annotation() {
    let place = Place::new("r05-rights");
    let cluster = place.cluster();
    slow(&place);
    let without = rights(&["create leases.coordination.k8s.io", "patch leases.coordination.k8s.io"]);
    let user = cluster.user_kubeconfig("r05-rights", &without);
    let shown = kit::run(place.command(&user, &["--dry-run=server"])).expect(0);
    assert_run!(shown, @"
    node/r05-rights-a cordoned (server dry run)
    evicting pod r05-rights/slow-HASH (server dry run)
    node/r05-rights-a drained (server dry run)
    --- stderr
    node/r05-rights-a: 1 pod leaves
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    r05-rights   slow-HASH   evict   30s   fits on 1 node
    Note: Deployment r05-rights/slow has only one replica, so it is down until its replacement is Ready: r05-rights/slow-HASH
    Note: the run takes at most 30s (the longest grace period, of pod r05-rights/slow-HASH)
    Warning: this run cannot write a Lease in namespace kube-public (not allowed), so it locks the node with an annotation; the Role kubectl-evacuate-lock gives this permission
    --- exit Some(0)
    ");
    let mut run = Live::start(place.command(&user, &[]));
    run.wait_for("evicting pod");
    let held = &node(cluster, &place.node)["metadata"]["annotations"]["kubectl-upkeep/lock"];
    assert!(held.is_string() && lock(cluster, &place.node).is_none(), "{held}");
    // A run that can write Leases also respects this lock.
    let second = place.evacuate(&[]).expect(3);
    assert_run!(second, @"
    --- stderr
    error: refused to evacuate r05-rights-a; nothing was changed
      cause: node/r05-rights-a: another run (run RUN, pid PID, started TIME ago, last seen TIME ago) is working on it; if that run has died, its lock expires in at most TIME
      hint: wait for that run to end; if no such run exists, re-run with --take-over=RUN; the node itself can write this lock (an annotation): if its run changes each time, re-run with --take-over=annotation
    --- exit Some(3)
    ");
    let ran = run.finish().expect(0);
    assert_eq!(warnings(&ran, "kubectl-evacuate-lock").len(), 1, "{}", ran.text());
    assert!(!is_locked(cluster, &place.node));
    // Neither Leases nor annotations.
    let bare = Place::new("r05-none");
    fill(cluster, &bare.node);
    let ran = kit::run(bare.command(&user, &[])).expect(0);
    assert_run!(ran, @r#"
    node/r05-none-a cordoned
    node/r05-none-a drained
    --- stderr
    Warning: evacuate can cordon node/r05-none-a only without annotations, because the server refuses them: Node "r05-none-a" is invalid: metadata.annotations: Too long: may not be more than 262144 bytes. So the node does not show who cordoned it and why
      hint: to undo the cordon later:
          kubectl uncordon r05-none-a
        then remove the conditions:
          kubectl evacuate r05-none-a --uncordon
    Warning: another run can work on the node at the same time, because this run cannot lock it: it cannot write a Lease in namespace kube-public (not allowed), nor an annotation on the node
    r05-none-a: drained in TIME; 0 pods removed
      hint: after the maintenance:
          kubectl evacuate r05-none-a --uncordon
    --- exit Some(0)
    "#);
    assert!(bare.is_cordoned());
}

/// Only a denial of the cordon itself ends the run, before the first change.
#[test]
fn r05_a_denied_cordon_is_found_before_anything_is_changed() {
    let place = Place::new("r05-denied");
    let cluster = place.cluster();
    let concerns = format!("request.name == '{}'", place.node);
    let expression = "!(has(object.spec.unschedulable) && object.spec.unschedulable)";
    policy(cluster, "r05-no-cordon", "UPDATE", "nodes", &concerns, expression);
    wait_for("the policy", DEFAULT_TIMEOUT, || {
        (place.evacuate(&["--dry-run=server"]).code == Some(1)).then_some(())
    });
    let ran = place.evacuate(&["-o", "json"]).expect(1);
    lift(cluster, "r05-no-cordon");
    assert_run!(ran, @r#"
    {
      "kind": "Evacuation",
      "version": 2,
      "time": "DATE",
      "verdict": "FAILED",
      "dryRun": "none",
      "outcome": "failed",
      "nodes": [
        {
          "name": "r05-denied-a",
          "state": "Planned",
          "cordoned": false,
          "cordonedByThisRun": false,
          "gone": 0,
          "left": 0
        }
      ],
      "moved": [],
      "remaining": [],
      "plan": {
        "pods": [],
        "budgets": []
      },
      "findings": [
        {
          "id": "cordon-denied",
          "severity": "refusal",
          "subjects": [],
          "evidence": "cannot cordon node/r05-denied-a: nodes \"r05-denied-a\" is forbidden: ValidatingAdmissionPolicy 'r05-no-cordon' with binding 'r05-no-cordon' denied request: r05-no-cordon says no",
          "hints": []
        }
      ],
      "exitCode": 1
    }
    --- stderr
    error: unable to drain node "r05-denied-a": cannot cordon it: nodes "r05-denied-a" is forbidden: ValidatingAdmissionPolicy 'r05-no-cordon' with binding 'r05-no-cordon' denied request: r05-no-cordon says no
      hint: nothing was changed
    --- exit Some(1)
    "#);
    assert_eq!(ran.json()["outcome"], "failed", "{}", ran.text());
    place.assert_untouched();
    assert!(lock(cluster, &place.node).is_none());
}

/// The taint of a node that is powered off needs no annotation either.
#[test]
fn r05_a_dead_node_whose_annotations_are_at_their_limit() {
    let dead = Dead::new("r05-dead");
    fill(dead.ns.cluster(), &dead.node);
    let live = dead.tainted(&["--powered-off"]);
    dead.collect();
    let ran = live.finish().expect(0);
    assert_run!(ran, @r#"
    node/r05-dead-a cordoned
    evicting pod r05-dead/stuck
    node/r05-dead-a tainted
    pod/stuck evicted
    node/r05-dead-a untainted
    node/r05-dead-a drained
    --- stderr
    Warning: node/r05-dead-a is unreachable (Ready is Unknown for TIME, it has no Lease) and confirmed to be powered off: evacuate uses the taint node.kubernetes.io/out-of-service to remove 1 pod, and then removes the taint; disruption budgets do not apply
    Warning: 1 pod will not be re-created: its controller ReplicaSet r05-dead/gone no longer exists (r05-dead/stuck)
      hint: evacuate saves it first, and then shows how to restore it
    Warning: evacuate can cordon node/r05-dead-a only without annotations, because the server refuses them: Node "r05-dead-a" is invalid: metadata.annotations: Too long: may not be more than 262144 bytes. So the node does not show who cordoned it and why
      hint: to undo the cordon later:
          kubectl uncordon r05-dead-a
        then remove the conditions:
          kubectl evacuate r05-dead-a --uncordon
    Warning: node/r05-dead-a is tainted without an annotation, because the server refuses it: Node "r05-dead-a" is invalid: metadata.annotations: Too long: may not be more than 262144 bytes. If this run is interrupted, the taint stays
      hint: to remove it then:
          kubectl taint node r05-dead-a node.kubernetes.io/out-of-service-
    r05-dead-a: drained in TIME; 1 pod removed: 1 without a replacement
      hint: after the maintenance:
          kubectl evacuate r05-dead-a --uncordon
    Note: the backup has 1 deleted object: r05-dead/stuck
      hint: to restore it:
          kubectl apply -f SAVED
    --- exit Some(0)
    "#);
    dead.assert_lifted(&ran.text());
}
