//! The ClusterRoles of `docs/rbac`, each for a user with only that role.

use std::path::Path;

use serde_json::json;
use testsupport::{DEFAULT_TIMEOUT, Rule, wait_for};

use crate::{
    kit::{Ran, command, finalize, found, kubectl, run, saved},
    scene::Scene,
};

fn as_user(scene: &Scene, user: &Path, args: &[&str]) -> Ran {
    let all: Vec<&str> = ["ns", scene.name.as_str()].iter().chain(args).copied().collect();
    let mut command = command(scene.cluster, &all);
    command.env("KUBECONFIG", user);
    run(command)
}

/// A user with read access sees the missing permissions before finalize tries a change.
#[test]
fn rights_to_look() {
    let scene = Scene::new("rbac-look");
    scene.config_map("a", &["example.com/cleanup"]);
    scene.delete();
    let look = scene.cluster.user_with_roles("rbac-look", &["finalize-look"]);
    wait_for("the rights", DEFAULT_TIMEOUT, || {
        let ran = as_user(&scene, &look, &["--dry-run=client", "-o", "json"]);
        (ran.code == Some(0) && !found(&ran).iter().any(|id| id == "unseen")).then_some(())
    });
    assert_run!(as_user(&scene, &look, &["--dry-run=client"]).expect(0), @"
    --- stderr
    namespace/rbac-look has been Terminating for TIME: 1 cause holds it
    Note: cannot check whether webhooks and policies allow the removal of finalizers: you are not allowed to patch objects
    * configmap rbac-look/a waits for an unknown controller to remove its finalizer example.com/cleanup
        finalizer owner unknown
        hint: according to managedFields, testbed added the finalizer TIME ago
        hint: no workload or Lease is named testbed
        possible steps:
          strip       [can leave objects behind] remove this finalizer; its purpose is unknown (you are not allowed to patch configmaps in namespace rbac-look) (--force-up-to=strip)
      hint: you are not allowed to patch configmaps in namespace rbac-look; ask for the ClusterRole kubectl-finalize-mend
    --- exit Some(0)
    ");
    assert_steps!(as_user(&scene, &look, &["--force-up-to=strip"]).expect(4), @"
    namespace/rbac-look has been Terminating for TIME: 1 cause holds it
    Note: cannot check whether webhooks and policies allow the removal of finalizers: you are not allowed to patch objects
    * configmap rbac-look/a waits for an unknown controller to remove its finalizer example.com/cleanup
        finalizer owner unknown
        hint: according to managedFields, testbed added the finalizer TIME ago
        hint: no workload or Lease is named testbed
        possible steps:
          strip       [can leave objects behind] remove this finalizer; its purpose is unknown (you are not allowed to patch configmaps in namespace rbac-look) (--force-up-to=strip)
    --- stderr
    error: namespace/rbac-look is still held; nothing was changed
      hint: you are not allowed to patch configmaps in namespace rbac-look; ask for the ClusterRole kubectl-finalize-mend
    --- exit Some(4)
    ");
    // A user without read access gets one message, not one for each kind.
    let nobody = scene.cluster.user_kubeconfig("rbac-nobody", &[]);
    let by = |user: &Path, args: &[&str]| {
        let mut command = command(scene.cluster, args);
        command.env("KUBECONFIG", user);
        run(command)
    };
    assert_run!(by(&nobody, &["ns", "rbac-look"]).expect(1), @r#"
    --- stderr
    error: cannot read namespace/rbac-look
      cause: namespaces "rbac-look" is forbidden: User "rbac-nobody" cannot get resource "namespaces" in API group "" in the namespace "rbac-look"
    --- exit Some(1)
    "#);
    assert_run!(by(&nobody, &["preflight", "ns", "rbac-look"]).expect(1), @r#"
    --- stderr
    error: cannot read namespace rbac-look
      cause: namespaces "rbac-look" is forbidden: User "rbac-nobody" cannot get resource "namespaces" in API group "" in the namespace "rbac-look"
    --- exit Some(1)
    "#);
    assert_run!(by(&nobody, &["orphans"]).expect(1), @"
    found no orphans among the kinds that can be listed
    --- stderr
    Warning: you are not allowed to list MANY kinds: ALL KINDS
      hint: ask for the ClusterRole kubectl-finalize-look
    --- exit Some(1)
    ");
    // Only a user who can delete the namespace can test its deletion.
    let before = Scene::new("rbac-before");
    assert_run!(by(&look, &["preflight", "ns", &before.name]).expect(1), @"
    nothing would hold namespace/rbac-before if you deleted it now, but:
    Note: cannot check whether webhooks and policies allow deletions: you are not allowed to delete objects
    --- stderr
    --- exit Some(1)
    ");
    assert_run!(by(&nobody, &["scan"]).expect(1), @"
    you are not allowed to list MANY kinds: ALL KINDS
      hint: ask for the ClusterRole kubectl-finalize-look
    --- stderr
    --- exit Some(1)
    ");
    assert!(scene.cluster.get("v1/ConfigMap", "rbac-look", "a").is_some());
    finalize(scene.cluster, &["ns", "rbac-look", "--force-up-to=strip"]).expect(0);
}

#[test]
fn rights_to_mend() {
    let scene = Scene::new("rbac-mend");
    scene.config_map("a", &["example.com/cleanup"]);
    scene.delete();
    let roles = ["finalize-look", "finalize-mend"];
    let user = scene.cluster.user_with_roles("rbac-mend", &roles);
    wait_for("the rights", DEFAULT_TIMEOUT, || {
        let ran = as_user(&scene, &user, &["--dry-run=client", "-o", "json"]);
        // The JSON names missing permissions at the remedies that need them.
        let whole = !found(&ran).iter().any(|id| id == "unseen") && !ran.stdout.contains("\"missing\"");
        (ran.code == Some(0) && whole).then_some(())
    });
    as_user(&scene, &user, &["--force-up-to=strip"]).expect(0);
    assert!(scene.is_gone());
}

/// A user who cannot list pods does not know whether a pod uses the claim.
#[test]
fn rights_that_hide_who_uses_a_claim() {
    let scene = Scene::new("blind");
    let cluster = scene.cluster;
    scene.create(
        json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"}, "spec": {
        "storageClassName": "none", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}),
    );
    scene.create(
        json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "user"}, "spec": {"nodeName": "live-0",
        "containers": [{"name": "c", "image": "i"}], "volumes": [{"name": "d", "persistentVolumeClaim": {"claimName": "data"}}]}}),
    );
    kubectl(cluster, &["delete", "pvc", "data", "-n", "blind", "--wait=false"]);
    let rules = [Rule::allow(
        "get,list,watch,patch,delete",
        "namespaces,persistentvolumeclaims,configmaps",
    )];
    let user = cluster.user_kubeconfig("blind-user", &rules);
    let pvc = |args: &[&str]| {
        let mut command = command(cluster, &[&["pvc/data", "-n", "blind"], args].concat());
        command.env("KUBECONFIG", &user);
        run(command)
    };
    assert_run!(pvc(&["--dry-run=client"]).expect(0), @r#"
    --- stderr
    persistentvolumeclaim blind/data has been Terminating for TIME: 1 cause holds it
    * persistentvolumeclaim blind/data waits for pvc-protection-controller in kube-controller-manager to remove its finalizer kubernetes.io/pvc-protection
        pvc-protection-controller in kube-controller-manager: cannot be checked (cannot determine what uses the object: pods is forbidden: User "blind-user" cannot list resource "pods" in API group "" in the namespace "blind")
        the finalizer ensures that a claim exists while a scheduled pod uses it, even a completed pod
        possible steps:
          by hand     to keep the data, set persistentVolumeReclaimPolicy of its PersistentVolume to Retain; delete the pods that use the claim
          strip       [loses data] remove this finalizer; the volume can be deleted with its data while a pod uses it (--force-up-to=strip --even-if-alive)
      hint: ask for the ClusterRole kubectl-finalize-look: finalize cannot check whether the controller is alive
    --- exit Some(0)
    "#);
    // finalize never treats a controller as dead if it could be alive.
    assert_steps!(pvc(&["--force-up-to=strip"]).expect(4), @r#"
    persistentvolumeclaim blind/data has been Terminating for TIME: 1 cause holds it
    * persistentvolumeclaim blind/data waits for pvc-protection-controller in kube-controller-manager to remove its finalizer kubernetes.io/pvc-protection
        pvc-protection-controller in kube-controller-manager: cannot be checked (cannot determine what uses the object: pods is forbidden: User "blind-user" cannot list resource "pods" in API group "" in the namespace "blind")
        the finalizer ensures that a claim exists while a scheduled pod uses it, even a completed pod
        possible steps:
          by hand     to keep the data, set persistentVolumeReclaimPolicy of its PersistentVolume to Retain; delete the pods that use the claim
          strip       [loses data] remove this finalizer; the volume can be deleted with its data while a pod uses it (--force-up-to=strip --even-if-alive)
    --- stderr
    error: persistentvolumeclaim blind/data is still held; nothing was changed
      hint: ask for the ClusterRole kubectl-finalize-look: finalize cannot check whether the controller is alive
    --- exit Some(4)
    "#);
    let held = cluster.get("v1/PersistentVolumeClaim", "blind", "data").unwrap();
    assert_eq!(held["metadata"]["finalizers"], json!(["kubernetes.io/pvc-protection"]));
    finalize(cluster, &["pvc/data", "-n", "blind", "--force-up-to=evict-user"]).expect(0);
}

/// A user who cannot list nodes taints none, because the number of nodes that have stopped reporting is unknown. A user
/// who cannot list other kinds can still remove their own taint.
#[test]
fn rights_to_change_what_may_not_be_listed() {
    let scene = Scene::new("unlisted");
    let cluster = scene.cluster;
    cluster.create(json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "unlisted-node"}}));
    scene.create(json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "stranded"}, "spec": {"nodeName": "unlisted-node",
        "terminationGracePeriodSeconds": 1, "containers": [{"name": "c", "image": "i"}]}}));
    kubectl(
        cluster,
        &["delete", "pod", "stranded", "-n", "unlisted", "--wait=false"],
    );
    let pod = |user: &str, rules: &[Rule]| {
        let user = cluster.user_kubeconfig(user, rules);
        let args = [
            "pod/stranded",
            "-n",
            "unlisted",
            "--force-up-to=repair",
            "--powered-off=unlisted-node",
        ];
        let mut command = command(cluster, &args);
        command.env("KUBECONFIG", &user);
        run(command)
    };
    let mut rules = vec![Rule::allow("get,list,watch", "pods,leases.coordination.k8s.io")];
    assert_steps!(pod("unseeing-user", &rules).expect(3), @r#"
    --- stderr
    error: cannot read node/unlisted-node: nodes "unlisted-node" is forbidden: User "unseeing-user" cannot get resource "nodes" in API group "" at the cluster scope; nothing was changed
      hint: ask for permission to get and list nodes
    --- exit Some(3)
    "#);
    rules.push(Rule::allow("get,patch", "nodes"));
    assert_steps!(pod("uncounted-user", &rules).expect(3), @r#"
    --- stderr
    error: cannot taint node/unlisted-node as out of service: cannot determine how many nodes have stopped reporting: nodes is forbidden: User "uncounted-user" cannot list resource "nodes" in API group "" at the cluster scope; nothing was changed
      hint: check the control plane and its network first, or re-run without --powered-off
    --- exit Some(3)
    "#);
    rules.push(Rule::allow("list", "nodes"));
    rules.extend((testsupport::kube_minor() < 28).then(|| Rule::allow("delete", "pods")));
    let ran = pod("unlisted-user", &rules).expect(0);
    assert_steps!(ran, @"
    pod unlisted/stranded is deleted
    --- stderr
    taking step repair: taint node/unlisted-node as out of service until the run ends, which force-deletes its 1 pod in 1 namespace (unlisted) and detaches its volumes; only if its machine is confirmed to be powered off (--powered-off=unlisted-node)
    node/unlisted-node untainted
    changed objects are saved; to restore them: kubectl finalize restore SAVED
    --- exit Some(0)
    ");
    // For a user who cannot read the UID of the cluster, the folder has the address of the API server.
    assert!(
        saved(&ran).contains("/kubectl-upkeep/finalize/127.0.0.1_"),
        "{}",
        ran.text()
    );
    let node = cluster.get("v1/Node", "", "unlisted-node").unwrap();
    assert!(
        node["spec"]["taints"]
            .as_array()
            .is_none_or(|all| all.iter().all(|t| t["key"] != "node.kubernetes.io/out-of-service"))
    );
    assert!(
        node["metadata"]["annotations"]["kubectl-upkeep/out-of-service"].is_null(),
        "{node}"
    );
    cluster.delete("v1/Node", "", "unlisted-node");
}
