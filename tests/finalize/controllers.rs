//! Finalizers without a controller, and controllers that do not run.

use serde_json::json;
use testsupport::{DEFAULT_TIMEOUT, incident, wait_for};

use crate::{
    kit::{event, finalize, found, kubectl},
    scene::{Scene, alone, furnished},
};

/// finalize names what stays outside of the cluster, before and after the change.
#[test]
fn s10_a_load_balancer_without_a_cloud() {
    let scene = Scene::new("s10");
    scene.create(json!({"apiVersion": "v1", "kind": "Service", "metadata": {"name": "lb",
        "finalizers": ["service.kubernetes.io/load-balancer-cleanup"]}, "spec": {"type": "LoadBalancer", "ports": [{"port": 80}]}}));
    let status = json!({"status": {"loadBalancer": {"ingress": [{"hostname": "a1b2c3.elb.example.com"}]}}});
    scene.cluster.patch_status("v1/Service", "s10", "lb", status);
    scene.delete();
    assert_run!(scene.finalize(&["--dry-run=client"]).expect(0), @"
    --- stderr
    namespace/s10 has been Terminating for TIME: 1 cause holds it
    * service s10/lb waits for service controller in cloud-controller-manager to remove its finalizer service.kubernetes.io/load-balancer-cleanup
        service controller in cloud-controller-manager: state unknown (Lease kube-system/cloud-controller-manager does not exist)
        the finalizer ensures that the load balancer in the cloud is deleted before the Service
        possible steps:
          by hand     start the controller
          by hand     if the controller no longer exists: delete by hand what you no longer need, then remove the finalizer
          strip       [leaves resources outside of the cluster] remove this finalizer; the load balancer can stay in the cloud and be billed; check afterwards, outside of the cluster: load balancer a1b2c3.elb.example.com (--force-up-to=strip)
      hint: try the steps marked 'by hand' above first
      hint: as a last resort, re-run with --force-up-to=strip: this leaves resources outside of the cluster
    --- exit Some(0)
    ");
    assert_steps!(scene.mended_as_hinted(), @"
    namespace/s10 is deleted
    --- stderr
    taking step strip: service s10/lb: remove service.kubernetes.io/load-balancer-cleanup
    changed objects are saved; to restore them: kubectl finalize restore SAVED
    Warning: service s10/lb leaves resources outside of the cluster, and no controller removes them: load balancer a1b2c3.elb.example.com
    --- exit Some(0)
    ");
}

#[test]
fn s11_an_attachment_whose_driver_is_gone() {
    let scene = Scene::new("s11");
    let cluster = scene.cluster;
    let finalizers = json!(["external-attacher/ebs-csi-aws-com"]);
    cluster.create(
        json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "s11", "finalizers": finalizers},
        "spec": {"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "storageClassName": "s11",
            "csi": {"driver": "ebs.csi.aws.com", "volumeHandle": "vol-0123456789"}}}),
    );
    cluster.create(
        json!({"apiVersion": "storage.k8s.io/v1", "kind": "VolumeAttachment", "metadata": {"name": "s11",
        "finalizers": finalizers}, "spec": {"attacher": "ebs.csi.aws.com", "nodeName": "live-0",
            "source": {"persistentVolumeName": "s11"}}}),
    );
    kubectl(cluster, &["delete", "volumeattachment", "s11", "--wait=false"]);
    kubectl(cluster, &["delete", "pv", "s11", "--wait=false"]);
    assert_run!(finalize(cluster, &["volumeattachment/s11", "--dry-run=client"]).expect(0), @"
    --- stderr
    volumeattachment.storage.k8s.io/s11 has been Terminating for TIME: 1 cause holds it
    * volumeattachment.storage.k8s.io/s11 waits for csi-attacher sidecar of the CSI driver to remove its finalizer external-attacher/ebs-csi-aws-com
        csi-attacher sidecar of the CSI driver: state unknown (no workload has its usual name: it is uninstalled, or does not run in a pod)
        the finalizer ensures that the disk is detached from the node before the VolumeAttachment is deleted
        possible steps:
          by hand     start the controller, but first: check that the node no longer writes to the disk
          by hand     if the controller no longer exists: save the data that you still need, then remove the finalizer
          strip       [loses data] remove this finalizer; the disk can stay attached to the old node while a second node writes to it (--force-up-to=strip)
      hint: try the steps marked 'by hand' above first
      hint: as a last resort, re-run with --force-up-to=strip: this loses data
    --- exit Some(0)
    ");
    finalize(cluster, &["volumeattachment/s11", "--force-up-to=strip"]).expect(0);
    assert_run!(finalize(cluster, &["pv/s11", "--dry-run=client"]).expect(0), @"
    --- stderr
    persistentvolume/s11 has been Terminating for TIME: 1 cause holds it
    * persistentvolume/s11 waits for csi-attacher sidecar of the CSI driver to remove its finalizer external-attacher/ebs-csi-aws-com
        csi-attacher sidecar of the CSI driver: state unknown (no workload has its usual name: it is uninstalled, or does not run in a pod)
        the finalizer ensures that the PersistentVolume exists while a VolumeAttachment needs it to detach the disk
        possible steps:
          by hand     start the controller
          by hand     if the controller no longer exists: delete by hand what you no longer need, then remove the finalizer
          strip       [leaves resources outside of the cluster] remove this finalizer; the disk can stay attached to its node, because the attacher cannot finish its VolumeAttachment without the PersistentVolume (--force-up-to=strip)
      hint: try the steps marked 'by hand' above first
      hint: as a last resort, re-run with --force-up-to=strip: this leaves resources outside of the cluster
    --- exit Some(0)
    ");
    finalize(cluster, &["pv/s11", "--force-up-to=strip"]).expect(0);
    assert!(cluster.get("v1/PersistentVolume", "", "s11").is_none());
}

#[test]
fn a_controller_that_runs_outside_of_the_cluster() {
    let scene = Scene::new("outside");
    scene.create(json!({"apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "metadata": {"name": "web",
        "finalizers": ["networking.gke.io/ingress-finalizer"]}, "spec": {"defaultBackend": {"service": {"name": "a", "port": {"number": 80}}}}}));
    scene.delete();
    assert_run!(scene.finalize(&["--dry-run=client"]).expect(0), @"
    --- stderr
    namespace/outside has been Terminating for TIME: 1 cause holds it
    * ingress.networking.k8s.io outside/web waits for GKE ingress controller, run by Google to remove its finalizer networking.gke.io/ingress-finalizer
        GKE ingress controller, run by Google: state unknown (it does not run in a pod of this cluster)
        the finalizer ensures that the load balancer in Google Cloud is deleted before the Ingress
        possible steps:
          by hand     check that the controller runs; if so, read the error in the GarbageCollection events of the Ingress
          by hand     if the controller no longer exists: delete by hand what you no longer need, then remove the finalizer
          strip       [leaves resources outside of the cluster] remove this finalizer; the load balancer in Google Cloud can stay and be billed (--force-up-to=strip)
      hint: try the steps marked 'by hand' above first
      hint: as a last resort, re-run with --force-up-to=strip: this leaves resources outside of the cluster
    --- exit Some(0)
    ");
    scene.mended_as_hinted();
}

/// kube-controller-manager does not run, so finalize does not force anything.
#[test]
fn s17_nobody_works_on_the_deletion() {
    let cluster = alone();
    let ns = cluster.namespace("s17");
    ns.create(json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}}));
    wait_for("the Lease", DEFAULT_TIMEOUT, || {
        cluster.get("coordination.k8s.io/v1/Lease", "kube-system", "kube-controller-manager")
    });
    furnished(&cluster, "s17");
    cluster.controller_manager().kill();
    kubectl(&cluster, &["delete", "namespace", "s17", "--wait=false"]);
    let is_down = || {
        let ran = finalize(&cluster, &["ns", "s17", "--dry-run=client", "-o", "json"]).expect(0);
        found(&ran).iter().any(|id| id == "controller-down")
    };
    wait_for("the Lease to run out", DEFAULT_TIMEOUT * 3, || is_down().then_some(()));
    assert_run!(finalize(&cluster, &["ns", "s17", "--dry-run=client"]).expect(0), @"
    --- stderr
    namespace/s17 has been Terminating for TIME: 1 cause holds it
    * kube-controller-manager is not running, so nothing deletes the content of the namespace
        kube-controller-manager: dead (Lease kube-system/kube-controller-manager was last renewed TIME ago)
        possible steps:
          by hand     start kube-controller-manager: check its static pod or service on the control plane nodes
    still to be deleted by the namespace controller: SOME objects
      hint: only the steps marked 'by hand' above help
    --- exit Some(0)
    ");
    finalize(&cluster, &["ns", "s17", "--force-up-to=finalize"]).expect(4);
    assert!(cluster.get("v1/ConfigMap", "s17", "a").is_some());
    cluster.controller_manager().restart();
    wait_for("the Lease", DEFAULT_TIMEOUT, || (!is_down()).then_some(()));
    finalize(&cluster, &["ns", "s17"]).expect(0).says_nothing_of("strip:");
    assert!(cluster.get("v1/Namespace", "", "s17").is_none());
}

#[test]
fn s21_a_node_whose_autoscaler_is_gone() {
    let scene = Scene::new("s21");
    let cluster = scene.cluster;
    cluster.create(json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "s21", "finalizers": ["karpenter.sh/termination"]},
        "spec": {"providerID": "aws:///eu-central-1a/i-0123456789"}}));
    event(cluster, "default", "s21");
    kubectl(cluster, &["delete", "node", "s21", "--wait=false"]);
    assert_run!(finalize(cluster, &["node/s21", "--dry-run=client"]).expect(0), @"
    --- stderr
    node/s21 has been Terminating for TIME: 1 cause holds it
    * node/s21 waits for karpenter to remove its finalizer karpenter.sh/termination
        karpenter: state unknown (no workload has its usual name: it is uninstalled, or does not run in a pod)
        the finalizer ensures that the node is drained and its machine is terminated before the object is deleted
        Event from node-controller TIME ago: RegisteredNode: Node s21 event: Registered Node s21 in Controller
        possible steps:
          by hand     start the controller
          by hand     if the controller no longer exists: delete by hand what you no longer need, then remove the finalizer
          strip       [leaves resources outside of the cluster] remove this finalizer; the machine can keep running and be billed until its NodeClaim is deleted (--force-up-to=strip)
      hint: try the steps marked 'by hand' above first
      hint: as a last resort, re-run with --force-up-to=strip: this leaves resources outside of the cluster
    --- exit Some(0)
    ");
    finalize(cluster, &["node/s21"]).expect(4);
    finalize(cluster, &["node", "s21", "--force-up-to=strip"]).expect(0);
    assert!(cluster.get("v1/Node", "", "s21").is_none());
}

/// A foreground deletion of the namespace waits for an object outside of it.
#[test]
fn s35_a_dependent_outside_of_the_namespace() {
    let scene = Scene::new("s35");
    let cluster = scene.cluster;
    let namespace = cluster.get("v1/Namespace", "", "s35").unwrap();
    cluster.create(json!({"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "s35",
        "finalizers": ["example.com/cleanup"], "ownerReferences": [{"apiVersion": "v1", "kind": "Namespace", "name": "s35",
            "uid": namespace["metadata"]["uid"], "blockOwnerDeletion": true}]}, "provisioner": "example.com/none"}));
    let foreground = ["delete", "namespace", "s35", "--cascade=foreground", "--wait=false"];
    kubectl(cluster, &foreground);
    wait_for("the dependent to be deleted", DEFAULT_TIMEOUT, || {
        let class = cluster.get("storage.k8s.io/v1/StorageClass", "", "s35")?;
        class["metadata"]["deletionTimestamp"].is_string().then_some(())
    });
    assert_run!(scene.finalize(&["--dry-run=client"]).expect(0), @"
    --- stderr
    namespace/s35 has been Terminating for TIME: 1 cause holds it
    * storageclass.storage.k8s.io/s35 waits for an unknown controller to remove its finalizer example.com/cleanup
        finalizer owner unknown
        hint: according to managedFields, testbed added the finalizer TIME ago
        hint: no workload or Lease is named testbed
        possible steps:
          strip       [can leave objects behind] remove this finalizer; its purpose is unknown (--force-up-to=strip)
      after that: namespace/s35 is deleted in the foreground and waits for storageclass.storage.k8s.io/s35
    still to be deleted by the namespace controller: SOME objects
      hint: as a last resort, re-run with --force-up-to=strip: this can leave objects behind
    --- exit Some(0)
    ");
    scene.mended_as_hinted();
    assert!(cluster.get("storage.k8s.io/v1/StorageClass", "", "s35").is_none());
}

#[test]
fn an_ingress_whose_controller_was_uninstalled() {
    let scene = Scene::new("balanced");
    let metadata = json!({"name": "web", "finalizers": ["ingress.k8s.aws/resources"]});
    let spec = json!({"defaultBackend": {"service": {"name": "a", "port": {"number": 80}}}});
    scene.create(json!({"apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "metadata": metadata, "spec": spec}));
    kubectl(
        scene.cluster,
        &["delete", "ingress/web", "-n", "balanced", "--wait=false"],
    );
    let command = incident(
        "finalize ingress NAME -n NAMESPACE",
        &["web", "balanced", "--force-up-to=strip"],
    );
    finalize(scene.cluster, &command)
        .expect(0)
        .says("ingress.k8s.aws/resources")
        .says("are saved");
    assert!(
        scene
            .cluster
            .get("networking.k8s.io/v1/Ingress", "balanced", "web")
            .is_none()
    );
}
