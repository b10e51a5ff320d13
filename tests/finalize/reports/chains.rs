//! The cause behind a cause, or behind a step.

use serde_json::{Value, json};
use testsupport::{Cluster, DEFAULT_TIMEOUT, Options, Shape, wait_for};

use super::silence::{pod, silent, tainted};
use crate::{
    kit::{diagnosed, finalize},
    scene::{Scene, alone},
};

const ATTACHMENT: &str = "storage.k8s.io/v1/VolumeAttachment";
const VOLUME: &str = "v1/PersistentVolume";
const WEBHOOKS: &str = "admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration";

fn volume(name: &str, finalizers: &[&str]) -> Value {
    json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": name, "finalizers": finalizers},
        "spec": {"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "storageClassName": name,
        "persistentVolumeReclaimPolicy": "Delete", "csi": {"driver": "disk.example.com", "volumeHandle": "vol-1"}}})
}

/// A webhook whose Service does not exist. It reviews the namespace of the same name, or everything.
fn dead_webhook(cluster: &Cluster, name: &str, operation: &str, resource: &str) -> Value {
    let only = (resource != "*").then(|| json!({"matchLabels": {"kubernetes.io/metadata.name": name}}));
    cluster.create(json!({"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration",
        "metadata": {"name": name}, "webhooks": [{
            "name": "dead.example.com", "sideEffects": "None", "admissionReviewVersions": ["v1"], "namespaceSelector": only,
            "clientConfig": {"service": {"namespace": "default", "name": "none"}},
            "rules": [{"apiGroups": ["*"], "apiVersions": ["*"], "operations": [operation], "resources": [resource]}]}]}))
}

#[test]
fn a_volume_waits_for_its_attachment() {
    let (cluster, held) = (alone(), ["external-attacher/disk-example-com"]);
    // The sign of a running attacher.
    cluster.create(json!({"apiVersion": "coordination.k8s.io/v1", "kind": "Lease",
        "metadata": {"name": "external-attacher-leader-disk", "namespace": "kube-system"},
        "spec": {"holderIdentity": "a", "leaseDurationSeconds": 600, "renewTime": super::silence::ago(0)}}));
    cluster.create(volume("disk", &held));
    cluster.create(json!({"apiVersion": "storage.k8s.io/v1", "kind": "VolumeAttachment",
        "metadata": {"name": "csi-1", "finalizers": held},
        "spec": {"attacher": "disk.example.com", "nodeName": "n1", "source": {"persistentVolumeName": "disk"}}}));
    cluster.delete(VOLUME, "", "disk");
    let shown = diagnosed(&cluster, &["pv/disk"], "attached");
    cluster
        .paste(&shown.printed("kubectl delete volumeattachment"))
        .expect(0);

    let failed = json!({"status": {"attached": true, "detachError": {"message": "disk vol-1 was not found"}}});
    cluster.patch_status(ATTACHMENT, "", "csi-1", failed);
    finalize(&cluster, &["pv/disk", "--force-up-to=strip"])
        .expect(4)
        .says("cannot detach the disk from node/n1 (detachError): disk vol-1 was not found")
        .says("after that: persistentvolume/disk waits for the deletion of volumeattachment.storage.k8s.io/csi-1")
        .says("(--force-up-to=strip --even-if-alive)");
    finalize(&cluster, &["pv/disk", "--force-up-to=strip", "--even-if-alive"]).expect(0);
    assert_eq!(
        (cluster.get(ATTACHMENT, "", "csi-1"), cluster.get(VOLUME, "", "disk")),
        (None, None)
    );
}

#[test]
fn a_dead_webhook_blocks_the_taint() {
    let cluster = Cluster::start(Options {
        scheduler: false,
        ..Options::default()
    });
    cluster.node(&testsupport::Node::new("live"));
    silent(&cluster, "d1", 600);
    cluster.create(pod("default", "p", "d1", 1, json!({})));
    cluster.delete("v1/Pod", "default", "p");
    let before: Value = dead_webhook(&cluster, "all", "UPDATE", "*");
    let off = ["pod/p", "--powered-off=d1", "--confirm-off=d1"];
    diagnosed(&cluster, &off, "webhook-down");
    let with = |force: &str| finalize(&cluster, &[&off[..], &[force]].concat());
    with("--force-up-to=repair")
        .expect(4)
        .says("it blocks a step that needs node/d1")
        .says("re-run with --force-up-to=neutralise");
    with("--force-up-to=neutralise").expect(0);
    assert!(!tainted(&cluster, "d1"));
    assert_eq!(
        cluster.get(WEBHOOKS, "", "all").unwrap()["webhooks"],
        before["webhooks"]
    );
}

#[test]
fn a_dead_webhook_blocks_the_eviction_of_a_finished_job() {
    let cluster = Cluster::start(Options::default());
    let ns = cluster.namespace("shop");
    ns.nodes(["a"]);
    cluster.create(volume("disk", &[]));
    ns.create(
        json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"}, "spec": {
        "storageClassName": "disk", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}),
    );
    let claim = json!({"name": "data", "persistentVolumeClaim": {"claimName": "data"}});
    ns.job("import", 1, &Shape::new().volume(claim).ends("Succeeded", "0s"));
    wait_for("the Job", DEFAULT_TIMEOUT, || {
        (ns.get("batch/v1/Job", "import")?["status"]["succeeded"] == 1).then_some(())
    });
    dead_webhook(&cluster, "shop", "CREATE", "pods/eviction");
    ns.delete("v1/PersistentVolumeClaim", "data");

    let shown = diagnosed(&cluster, &["pvc/data", "-n", "shop"], "in-use");
    cluster
        .paste(&shown.says_nothing_of("replacement").printed("kubectl patch"))
        .expect(0);
    assert_eq!(
        cluster.get(VOLUME, "", "disk").unwrap()["spec"]["persistentVolumeReclaimPolicy"],
        "Retain"
    );
    finalize(&cluster, &["pvc/data", "-n", "shop", "--force-up-to=neutralise"])
        .expect(0)
        .says("it blocks a step that needs pod shop/import-");
}

/// Before Kubernetes 1.22, two groups serve it, and one of them is deprecated.
#[test]
fn an_ingress_is_one_cause() {
    let scene = Scene::new("one-ingress");
    scene.create(json!({"apiVersion": "networking.k8s.io/v1", "kind": "Ingress",
        "metadata": {"name": "web", "finalizers": ["example.com/cleanup"]},
        "spec": {"defaultBackend": {"service": {"name": "web", "port": {"number": 80}}}}}));
    scene.delete();
    scene
        .diagnosed("finalizer")
        .says("1 cause holds it")
        .says_nothing_of("extensions")
        .says_nothing_of("deprecated");
}
