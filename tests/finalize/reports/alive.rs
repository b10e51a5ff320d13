//! Finalizers whose controller is alive.

use serde_json::{Value, json};
use testsupport::{Cluster, DEFAULT_TIMEOUT, wait_for};

use crate::{
    custom::KIND,
    kit::{Ran, event, finalize, kubectl},
    scene::Scene,
};

const RBAC: &str = "rbac.authorization.k8s.io/v1";

/// Creates a definition in the group of another project, and waits until the API server serves it.
pub(super) fn define(cluster: &Cluster, group: &str, kind: &str, plural: &str, scope: &str) {
    let name = format!("{plural}.{group}");
    cluster.create(json!({"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": {"name": name,
            "annotations": {"api-approved.kubernetes.io": "unapproved, for a test"}},
        "spec": {"group": group, "scope": scope, "names": {"plural": plural, "singular": kind.to_lowercase(), "kind": kind},
            "versions": [{"name": "v1", "served": true, "storage": true, "subresources": {"status": {}},
                "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}}]}}));
    wait_for("the definition", DEFAULT_TIMEOUT, || {
        let conditions = cluster.get(KIND, "", &name)?["status"]["conditions"].clone();
        let established = |c: &Value| c["type"] == "Established" && c["status"] == "True";
        conditions.as_array()?.iter().any(established).then_some(())
    });
}

/// Creates a controller, and waits until its pod is Ready.
pub(super) fn controller(cluster: &Cluster, namespace: &str, name: &str) {
    let labels = json!({"app": name});
    cluster.create(
        json!({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": name, "namespace": namespace}}),
    );
    cluster.create(
        json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name, "namespace": namespace},
        "spec": {"replicas": 1, "selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels},
            "spec": {"serviceAccountName": name, "containers": [{"name": "c", "image": "i"}]}}}}),
    );
    wait_for("its pod", DEFAULT_TIMEOUT, || {
        let deployment = cluster.get("apps/v1/Deployment", namespace, name)?;
        (deployment["status"]["readyReplicas"] == 1).then_some(())
    });
}

/// Allows its ServiceAccount to change all objects of these groups.
pub(super) fn allow(cluster: &Cluster, namespace: &str, name: &str, groups: &[&str]) {
    let role = format!("{namespace}-{name}");
    cluster.create(
        json!({"apiVersion": RBAC, "kind": "ClusterRole", "metadata": {"name": role}, "rules": [
        {"apiGroups": groups, "resources": ["*"], "verbs": ["*"]}]}),
    );
    cluster.create(
        json!({"apiVersion": RBAC, "kind": "ClusterRoleBinding", "metadata": {"name": role},
        "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": role},
        "subjects": [{"kind": "ServiceAccount", "namespace": namespace, "name": name}]}),
    );
}

fn look(cluster: &Cluster, target: &[&str]) -> Ran {
    finalize(cluster, &[target, &["--dry-run=client"]].concat()).expect(0)
}

/// Waits until the first cause has a controller with this `life`.
fn until_keeper_is(cluster: &Cluster, target: &[&str], life: &str) {
    wait_for(format!("the keeper to be {life}"), DEFAULT_TIMEOUT, || {
        let document = look(cluster, &[target, &["-o", "json"]].concat()).json();
        (document["causes"][0]["actor"]["life"] == life).then_some(())
    });
}

/// A Ceph cluster with pools: finalize shows the status of the cluster and what blocks it. Force comes last, with the
/// data that it loses.
#[test]
fn r28_a_ceph_cluster_with_dependents() {
    let scene = Scene::new("rook-ceph");
    let cluster = scene.cluster;
    define(cluster, "ceph.rook.io", "CephCluster", "cephclusters", "Namespaced");
    define(cluster, "ceph.rook.io", "CephBlockPool", "cephblockpools", "Namespaced");
    controller(cluster, "rook-ceph", "rook-ceph-operator");
    allow(cluster, "rook-ceph", "rook-ceph-operator", &["ceph.rook.io"]);
    scene.create(
        json!({"apiVersion": "ceph.rook.io/v1", "kind": "CephCluster", "metadata": {"name": "main",
        "finalizers": ["cephcluster.ceph.rook.io"]}}),
    );
    scene.create(json!({"apiVersion": "ceph.rook.io/v1", "kind": "CephBlockPool", "metadata": {"name": "pool"}}));
    let condition = json!({"type": "DeletionIsBlocked", "status": "True", "reason": "ObjectHasDependents",
        "message": "CephCluster rook-ceph/main will not be deleted until all dependents are removed: CephBlockPools: [pool] \u{1b}[2J"});
    cluster.patch_status(
        "ceph.rook.io/v1/CephCluster",
        "rook-ceph",
        "main",
        json!({"status": {"conditions": [condition]}}),
    );
    let event = json!({"apiVersion": "v1", "kind": "Event", "metadata": {"name": "main.1"}, "type": "Warning",
        "reason": "ReconcileFailed", "message": "failed to delete: pools are left", "source": {"component": "rook-ceph-cluster"},
        "involvedObject": {"kind": "CephCluster", "namespace": "rook-ceph", "name": "main",
            "uid": cluster.get("ceph.rook.io/v1/CephCluster", "rook-ceph", "main").unwrap()["metadata"]["uid"]},
        "lastTimestamp": "2026-01-01T00:00:00Z"});
    scene.create(event);
    kubectl(
        cluster,
        &["delete", "cephcluster", "main", "-n", "rook-ceph", "--wait=false"],
    );
    let target = ["cephclusters.ceph.rook.io", "main", "-n", "rook-ceph"];
    let ran = look(cluster, &target);
    let hints: Vec<&str> = ran.stderr.lines().filter(|line| line.contains("hint: ")).collect();
    assert!(hints.last().unwrap().contains("--even-if-alive"), "{hints:?}");
    assert_run!(ran, @"
    --- stderr
    cephcluster.ceph.rook.io rook-ceph/main has been Terminating for TIME: 1 cause holds it
    * cephcluster.ceph.rook.io rook-ceph/main waits for rook-ceph-operator to remove its finalizer cephcluster.ceph.rook.io
        rook-ceph-operator: alive, but cannot continue (1 of 1 pods of deployment rook-ceph/rook-ceph-operator are Ready)
        it is in use by cephblockpool.ceph.rook.io rook-ceph/pool
        its status: DeletionIsBlocked is True (ObjectHasDependents): CephCluster rook-ceph/main will not be deleted until all dependents are removed: CephBlockPools: [pool] ^[[2J
        Event from rook-ceph-cluster TIME ago: ReconcileFailed: failed to delete: pools are left
        possible steps:
          by hand     if you need neither this object nor its data, delete it first:
              kubectl delete cephblockpools.ceph.rook.io/pool -n rook-ceph
          strip       [loses data] remove this finalizer; volumes that still use Ceph can lose their data (--force-up-to=strip --even-if-alive)
      hint: try the steps marked 'by hand' above first
      hint: as a last resort, re-run with --force-up-to=strip --even-if-alive to remove the finalizer: volumes that still use Ceph can lose their data
    --- exit Some(0)
    ");
    // finalize forces nothing, and does not wait for a state that cannot come.
    finalize(cluster, &[&target[..], &["--force-up-to=finalize"]].concat()).expect(4);
    // The least force: a user deletes the pool, and the controller does the rest.
    kubectl(cluster, &["delete", "cephblockpool", "pool", "-n", "rook-ceph"]);
    let free = json!({"status": {"conditions": []}});
    cluster.patch_status("ceph.rook.io/v1/CephCluster", "rook-ceph", "main", free);
    assert_run!(look(cluster, &target), @"
    --- stderr
    cephcluster.ceph.rook.io rook-ceph/main has been Terminating for TIME: 1 cause holds it
    * cephcluster.ceph.rook.io rook-ceph/main waits for rook-ceph-operator to remove its finalizer cephcluster.ceph.rook.io
        rook-ceph-operator: alive (1 of 1 pods of deployment rook-ceph/rook-ceph-operator are Ready)
        the finalizer ensures that pools, file systems and object stores are deleted before their CephCluster
        Event from rook-ceph-cluster TIME ago: ReconcileFailed: failed to delete: pools are left
        possible steps:
          by hand     read the condition DeletionIsBlocked of the CephCluster, and check that no PersistentVolume uses Ceph
          strip       [loses data] remove this finalizer; volumes that still use Ceph can lose their data (--force-up-to=strip --even-if-alive)
      hint: try the steps marked 'by hand' above first
      hint: as a last resort, re-run with --force-up-to=strip --even-if-alive to remove the finalizer: volumes that still use Ceph can lose their data
    --- exit Some(0)
    ");
    finalize(
        cluster,
        &[&target[..], &["--force-up-to=strip", "--even-if-alive"]].concat(),
    )
    .expect(0);
    for name in ["cephclusters.ceph.rook.io", "cephblockpools.ceph.rook.io"] {
        cluster.delete(KIND, "", name);
    }
}

/// Paused objects of Crossplane and Cluster API: paused by an annotation, or by the Cluster that owns them.
#[test]
fn r28_paused_objects() {
    let scene = Scene::new("r28-paused");
    let cluster = scene.cluster;
    define(cluster, "r28.upbound.example.com", "Bucket", "buckets", "Namespaced");
    define(cluster, "cluster.x-k8s.io", "Cluster", "clusters", "Namespaced");
    define(
        cluster,
        "infrastructure.cluster.x-k8s.io",
        "R28Machine",
        "r28machines",
        "Namespaced",
    );
    let ops = cluster.namespace("r28-paused-ops");
    controller(cluster, ops.name(), "provider");
    let groups = ["r28.upbound.example.com", "infrastructure.cluster.x-k8s.io"];
    allow(cluster, ops.name(), "provider", &groups);
    scene.create(
        json!({"apiVersion": "r28.upbound.example.com/v1", "kind": "Bucket", "metadata": {"name": "b",
        "annotations": {"crossplane.io/paused": "true"}, "finalizers": ["example.com/cleanup"]}}),
    );
    scene.create(json!({"apiVersion": "cluster.x-k8s.io/v1", "kind": "Cluster", "metadata": {"name": "c"}, "spec": {"paused": true}}));
    scene.create(json!({"apiVersion": "infrastructure.cluster.x-k8s.io/v1", "kind": "R28Machine", "metadata": {"name": "m",
        "labels": {"cluster.x-k8s.io/cluster-name": "c"}, "finalizers": ["r28machine.infrastructure.cluster.x-k8s.io"]}}));
    let ns = ["-n", "r28-paused", "--wait=false"];
    kubectl(
        cluster,
        &[&["delete", "buckets.r28.upbound.example.com", "b"], &ns[..]].concat(),
    );
    kubectl(
        cluster,
        &[&["delete", "r28machines.infrastructure.cluster.x-k8s.io", "m"], &ns[..]].concat(),
    );
    let bucket = ["buckets.r28.upbound.example.com", "b", "-n", "r28-paused"];
    assert_run!(look(cluster, &bucket), @"
    --- stderr
    bucket.r28.upbound.example.com r28-paused/b has been Terminating for TIME: 1 cause holds it
    * bucket.r28.upbound.example.com r28-paused/b waits for provider to remove its finalizer example.com/cleanup
        provider: alive, but cannot continue (its ServiceAccount can change buckets.r28.upbound.example.com; 1 of 1 pods of deployment r28-paused-ops/provider are Ready)
        its annotation crossplane.io/paused pauses its controller
        hint: according to managedFields, testbed added the finalizer TIME ago
        hint: no workload or Lease is named testbed
        possible steps:
          by hand     resume the controller:
              kubectl annotate buckets.r28.upbound.example.com/b -n r28-paused crossplane.io/paused-
          strip       [can leave objects behind] remove this finalizer; its purpose is unknown (--force-up-to=strip --even-if-alive)
      hint: try the steps marked 'by hand' above first
      hint: as a last resort, re-run with --force-up-to=strip --even-if-alive to remove the finalizer: its purpose is unknown
    --- exit Some(0)
    ");
    finalize(cluster, &[&bucket[..], &["--force-up-to=finalize"]].concat()).expect(4);
    let machine = ["r28machines.infrastructure.cluster.x-k8s.io", "m", "-n", "r28-paused"];
    // The name of the finalizer contains the kind.
    assert_run!(look(cluster, &machine), @r#"
    --- stderr
    r28machine.infrastructure.cluster.x-k8s.io r28-paused/m has been Terminating for TIME: 1 cause holds it
    * r28machine.infrastructure.cluster.x-k8s.io r28-paused/m waits for provider to remove its finalizer r28machine.infrastructure.cluster.x-k8s.io
        provider: alive, but cannot continue (its ServiceAccount can change r28machines.infrastructure.cluster.x-k8s.io; 1 of 1 pods of deployment r28-paused-ops/provider are Ready)
        spec.paused of cluster.cluster.x-k8s.io r28-paused/c pauses its controllers; if another management cluster has taken it over, do not resume it: its machines would be deleted
        hint: according to managedFields, testbed added the finalizer TIME ago
        hint: no workload or Lease is named testbed
        possible steps:
          by hand     resume the controller:
              kubectl patch clusters.cluster.x-k8s.io c -n r28-paused --type=merge -p '{"spec":{"paused":false}}'
          strip       [leaves resources outside of the cluster] remove this finalizer; the machine, network or control plane stays outside of the cluster, and is billed (not verified in the source code) (--force-up-to=strip --even-if-alive)
      hint: try the steps marked 'by hand' above first
      hint: as a last resort, re-run with --force-up-to=strip --even-if-alive to remove the finalizer: the machine, network or control plane stays outside of the cluster, and is billed (not verified in the source code)
    --- exit Some(0)
    "#);
    // The printed command works.
    let resume = [
        "annotate",
        "buckets.r28.upbound.example.com",
        "b",
        "-n",
        "r28-paused",
        "crossplane.io/paused-",
    ];
    kubectl(cluster, &resume);
    assert_run!(look(cluster, &bucket), @"
    --- stderr
    bucket.r28.upbound.example.com r28-paused/b has been Terminating for TIME: 1 cause holds it
    * bucket.r28.upbound.example.com r28-paused/b waits for provider to remove its finalizer example.com/cleanup
        provider: alive (its ServiceAccount can change buckets.r28.upbound.example.com; 1 of 1 pods of deployment r28-paused-ops/provider are Ready)
        hint: according to managedFields, testbed added the finalizer TIME ago
        hint: no workload or Lease is named testbed
        possible steps:
          strip       [can leave objects behind] remove this finalizer; its purpose is unknown (--force-up-to=strip --even-if-alive)
      hint: as a last resort, re-run with --force-up-to=strip --even-if-alive to remove the finalizer: its purpose is unknown
    --- exit Some(0)
    ");
    for target in [bucket, machine] {
        finalize(
            cluster,
            &[&target[..], &["--force-up-to=strip", "--even-if-alive"]].concat(),
        )
        .expect(0);
    }
    let clusters = [
        "clusters.cluster.x-k8s.io",
        "r28machines.infrastructure.cluster.x-k8s.io",
        "buckets.r28.upbound.example.com",
    ];
    clusters.iter().for_each(|name| cluster.delete(KIND, "", name));
}

/// A GatewayClass that a Gateway uses, and a claim with a broken snapshot.
#[test]
fn r28_in_use() {
    let scene = Scene::new("r28-used");
    let cluster = scene.cluster;
    define(
        cluster,
        "gateway.networking.k8s.io",
        "GatewayClass",
        "gatewayclasses",
        "Cluster",
    );
    define(
        cluster,
        "gateway.networking.k8s.io",
        "Gateway",
        "gateways",
        "Namespaced",
    );
    define(
        cluster,
        "snapshot.storage.k8s.io",
        "VolumeSnapshot",
        "volumesnapshots",
        "Namespaced",
    );
    cluster.create(
        json!({"apiVersion": "gateway.networking.k8s.io/v1", "kind": "GatewayClass", "metadata": {"name": "r28",
        "finalizers": ["gateway-exists-finalizer.gateway.networking.k8s.io"]}}),
    );
    for (name, class) in [("public", "r28"), ("inner", "r28"), ("other", "another")] {
        scene.create(
            json!({"apiVersion": "gateway.networking.k8s.io/v1", "kind": "Gateway", "metadata": {"name": name},
            "spec": {"gatewayClassName": class}}),
        );
    }
    kubectl(cluster, &["delete", "gatewayclass", "r28", "--wait=false"]);
    assert_run!(look(cluster, &["gatewayclass/r28"]), @"
    --- stderr
    gatewayclass.gateway.networking.k8s.io/r28 has been Terminating for TIME: 1 cause holds it
    * gatewayclass.gateway.networking.k8s.io/r28 waits for Gateway controller that spec.controllerName names to remove its finalizer gateway-exists-finalizer.gateway.networking.k8s.io
        Gateway controller that spec.controllerName names: state unknown
        it is in use by gateway.gateway.networking.k8s.io r28-used/inner, gateway.gateway.networking.k8s.io r28-used/public
        hint: according to managedFields, testbed added the finalizer TIME ago
        hint: no workload or Lease is named testbed
        possible steps:
          by hand     if you need neither these 2 objects nor their data, delete them first, starting with:
              kubectl delete gateways.gateway.networking.k8s.io/inner -n r28-used
          by hand     start the controller
          by hand     if the controller no longer exists: delete by hand what you no longer need, then remove the finalizer
          strip       [can leave objects behind] remove this finalizer; the Gateways that still use it can stop working (--force-up-to=strip)
      hint: try the steps marked 'by hand' above first
      hint: as a last resort, re-run with --force-up-to=strip: this can leave objects behind
    --- exit Some(0)
    ");
    scene.create(
        json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data",
        "finalizers": ["snapshot.storage.kubernetes.io/pvc-as-source-protection"]}, "spec": {"storageClassName": "none",
        "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}),
    );
    for (name, ready) in [("broken", false), ("good", true)] {
        scene.create(
            json!({"apiVersion": "snapshot.storage.k8s.io/v1", "kind": "VolumeSnapshot", "metadata": {"name": name},
            "spec": {"source": {"persistentVolumeClaimName": "data"}}}),
        );
        let status = json!({"status": {"readyToUse": ready}});
        cluster.patch_status("snapshot.storage.k8s.io/v1/VolumeSnapshot", "r28-used", name, status);
    }
    event(cluster, "r28-used", "data");
    kubectl(cluster, &["delete", "pvc", "data", "-n", "r28-used", "--wait=false"]);
    wait_for("the controller to remove pvc-protection", DEFAULT_TIMEOUT, || {
        let claim = cluster.get("v1/PersistentVolumeClaim", "r28-used", "data")?;
        (claim["metadata"]["finalizers"].as_array()?.len() == 1).then_some(())
    });
    assert_run!(look(cluster, &["pvc/data", "-n", "r28-used"]), @r#"
    --- stderr
    persistentvolumeclaim r28-used/data has been Terminating for TIME: 1 cause holds it
    * persistentvolumeclaim r28-used/data waits for snapshot-controller to remove its finalizer snapshot.storage.kubernetes.io/pvc-as-source-protection
        snapshot-controller: state unknown (no workload has its usual name: it is uninstalled, or does not run in a pod)
        it is in use by volumesnapshot.snapshot.storage.k8s.io r28-used/broken
        Event from persistentvolume-controller TIME ago: ProvisioningFailed: storageclass.storage.k8s.io "none" not found
        possible steps:
          by hand     if you need neither this object nor its data, delete it first:
              kubectl delete volumesnapshots.snapshot.storage.k8s.io/broken -n r28-used
          by hand     start the controller, but first: to keep the data, set persistentVolumeReclaimPolicy of its PersistentVolume to Retain
          by hand     if the controller no longer exists: save the data that you still need, then remove the finalizer
          strip       [loses data] remove this finalizer; the volume can be deleted before its snapshot is complete (--force-up-to=strip)
      hint: try the steps marked 'by hand' above first
      hint: as a last resort, re-run with --force-up-to=strip --namespace=r28-used: this loses data
    --- exit Some(0)
    "#);
    finalize(cluster, &["pvc/data", "-n", "r28-used", "--force-up-to=strip"]).expect(0);
    finalize(cluster, &["gatewayclass/r28", "--force-up-to=strip"]).expect(0);
    let names = [
        "gatewayclasses.gateway.networking.k8s.io",
        "gateways.gateway.networking.k8s.io",
        "volumesnapshots.snapshot.storage.k8s.io",
    ];
    names.iter().for_each(|name| cluster.delete(KIND, "", name));
}

/// A running controller that lost its permission, and one that must create an object in a Terminating namespace.
#[test]
fn r28_a_controller_that_may_not_any_more() {
    let scene = Scene::new("r28-rights");
    let cluster = scene.cluster;
    define(cluster, "r28-rights.example.com", "Order", "orders", "Namespaced");
    let ops = cluster.namespace("r28-rights-ops");
    controller(cluster, ops.name(), "r28-keeper");
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("own.yaml");
    let own = "- finalizers: [r28.example.com/x]\n  remover: the keeper\n  workloads: [r28-keeper]\n  \
               namespaces: [r28-rights-ops]\n  protects: that it is kept\n  stripped: orders are lost\n  right: ask the keeper\n  \
               risk: data\n  source: https://example.com\n  checked: true\n";
    std::fs::write(&file, own).unwrap();
    let knowledge = format!("--knowledge={}", file.display());
    scene.create(
        json!({"apiVersion": "r28-rights.example.com/v1", "kind": "Order", "metadata": {"name": "o",
        "finalizers": ["r28.example.com/x"]}}),
    );
    let rules =
        json!([{"apiGroups": ["r28-rights.example.com"], "resources": ["orders"], "verbs": ["update", "patch"]}]);
    scene.create(json!({"apiVersion": RBAC, "kind": "Role", "metadata": {"name": "keeper"}, "rules": rules}));
    scene.create(
        json!({"apiVersion": RBAC, "kind": "RoleBinding", "metadata": {"name": "keeper"},
        "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "Role", "name": "keeper"},
        "subjects": [{"kind": "ServiceAccount", "namespace": "r28-rights-ops", "name": "r28-keeper"}]}),
    );
    let target = ["orders.r28-rights.example.com", "o", "-n", "r28-rights", &knowledge];
    kubectl(cluster, &["delete", target[0], "o", "-n", "r28-rights", "--wait=false"]);
    until_keeper_is(cluster, &target, "alive");
    assert_run!(look(cluster, &target), @"
    --- stderr
    order.r28-rights.example.com r28-rights/o has been Terminating for TIME: 1 cause holds it
    * order.r28-rights.example.com r28-rights/o waits for the keeper to remove its finalizer r28.example.com/x
        the keeper: alive (1 of 1 pods of deployment r28-rights-ops/r28-keeper are Ready)
        the finalizer ensures that it is kept
        possible steps:
          by hand     ask the keeper
          strip       [loses data] remove this finalizer; orders are lost (--force-up-to=strip --even-if-alive)
      hint: try the steps marked 'by hand' above first
      hint: as a last resort, re-run with --force-up-to=strip --even-if-alive to remove the finalizer: orders are lost
    --- exit Some(0)
    ");
    // A variant: its status says that the API server refuses a new object. That is only true in a Terminating
    // namespace.
    let condition = json!({"type": "Synced", "status": "False", "reason": "ReconcileError", "message":
        "secrets \"o\" is forbidden: unable to create new content in namespace r28-rights because it is being terminated"});
    cluster.patch_status(
        "r28-rights.example.com/v1/Order",
        "r28-rights",
        "o",
        json!({"status": {"conditions": [condition]}}),
    );
    assert_run!(look(cluster, &target), @r#"
    --- stderr
    order.r28-rights.example.com r28-rights/o has been Terminating for TIME: 1 cause holds it
    * order.r28-rights.example.com r28-rights/o waits for the keeper to remove its finalizer r28.example.com/x
        the keeper: alive (1 of 1 pods of deployment r28-rights-ops/r28-keeper are Ready)
        its status: Synced is False (ReconcileError): secrets "o" is forbidden: unable to create new content in namespace r28-rights because it is being terminated
        possible steps:
          by hand     fix the error above, and the controller tries again
          strip       [loses data] remove this finalizer; orders are lost (--force-up-to=strip --even-if-alive)
      hint: try the steps marked 'by hand' above first
      hint: as a last resort, re-run with --force-up-to=strip --even-if-alive to remove the finalizer: orders are lost
    --- exit Some(0)
    "#);
    // If nothing else is being deleted, the suggested permission is no wider than before.
    kubectl(cluster, &["delete", "rolebinding", "keeper", "-n", "r28-rights"]);
    until_keeper_is(cluster, &target, "stalled");
    assert_run!(look(cluster, &target), @r#"
    --- stderr
    order.r28-rights.example.com r28-rights/o has been Terminating for TIME: 1 cause holds it
    * order.r28-rights.example.com r28-rights/o waits for the keeper to remove its finalizer r28.example.com/x
        the keeper: alive, but cannot continue (1 of 1 pods of deployment r28-rights-ops/r28-keeper are Ready)
        its ServiceAccount r28-rights-ops/r28-keeper cannot update or patch orders.r28-rights.example.com in namespace r28-rights
        its status: Synced is False (ReconcileError): secrets "o" is forbidden: unable to create new content in namespace r28-rights because it is being terminated
        possible steps:
          by hand     grant that:
              kubectl create role kubectl-finalize-r28-keeper-orders --verb=get,list,watch,update,patch --resource=orders.r28-rights.example.com -n r28-rights &&
              kubectl create rolebinding kubectl-finalize-r28-keeper-orders --role=kubectl-finalize-r28-keeper-orders --serviceaccount=r28-rights-ops:r28-keeper -n r28-rights
          strip       [loses data] remove this finalizer; orders are lost (--force-up-to=strip --even-if-alive)
      hint: try the steps marked 'by hand' above first
      hint: as a last resort, re-run with --force-up-to=strip --even-if-alive to remove the finalizer: orders are lost
    --- exit Some(0)
    "#);
    // The namespace controller deletes a RoleBinding before the object, so the hint suggests a ClusterRoleBinding.
    scene.delete();
    assert_run!(look(cluster, &target), @r#"
    --- stderr
    order.r28-rights.example.com r28-rights/o has been Terminating for TIME: 1 cause holds it
    * order.r28-rights.example.com r28-rights/o waits for the keeper to remove its finalizer r28.example.com/x
        the keeper: alive, but cannot continue (1 of 1 pods of deployment r28-rights-ops/r28-keeper are Ready)
        its ServiceAccount r28-rights-ops/r28-keeper cannot update or patch orders.r28-rights.example.com in namespace r28-rights
        it has to create an object in namespace/r28-rights, but a Terminating namespace accepts nothing new
        its status: Synced is False (ReconcileError): secrets "o" is forbidden: unable to create new content in namespace r28-rights because it is being terminated
        possible steps:
          by hand     grant that in all namespaces, because a Terminating one takes no RoleBinding:
              kubectl create clusterrole kubectl-finalize-r28-keeper-orders --verb=get,list,watch,update,patch --resource=orders.r28-rights.example.com &&
              kubectl create clusterrolebinding kubectl-finalize-r28-keeper-orders --clusterrole=kubectl-finalize-r28-keeper-orders --serviceaccount=r28-rights-ops:r28-keeper
          by hand     revoke it when the object is deleted:
              kubectl delete clusterrolebinding,clusterrole kubectl-finalize-r28-keeper-orders
          by hand     do the cleanup of the controller yourself, then remove the finalizer
          strip       [loses data] remove this finalizer; orders are lost (--force-up-to=strip --even-if-alive)
      hint: try the steps marked 'by hand' above first
      hint: as a last resort, re-run with --force-up-to=strip --even-if-alive to remove the finalizer: orders are lost
    --- exit Some(0)
    "#);
    scene.mended(&["--force-up-to=strip", "--even-if-alive", &knowledge]);
    cluster.delete(KIND, "", "orders.r28-rights.example.com");
}
