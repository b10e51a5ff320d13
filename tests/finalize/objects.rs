//! Objects that are not namespaces.

use std::time::Duration;

use serde_json::json;
use testsupport::{DEFAULT_TIMEOUT, stretched, wait_for};

use crate::{
    kit::{finalize, kubectl},
    scene::Scene,
};

#[test]
fn an_object_that_nobody_deletes_is_left_alone() {
    let scene = Scene::new("living");
    scene.config_map("a", &["example.com/cleanup"]);
    let ran = finalize(scene.cluster, &["cm/a", "-n", &scene.name, "--force-up-to=strip"]);
    assert_run!(ran.expect(3), @"
    --- stderr
    configmap living/a is not being deleted
    error: the deletion of configmap living/a was not requested; nothing was changed
      hint: if its namespace is stuck:
          kubectl finalize ns living
    --- exit Some(3)
    ");
}

#[test]
fn s09_a_volume_that_a_pod_uses() {
    let scene = Scene::new("s09");
    let cluster = scene.cluster;
    cluster.create(json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "s09"}, "spec": {
        "capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "hostPath": {"path": "/x"}, "storageClassName": "none",
        "claimRef": {"namespace": "s09", "name": "data"}}}));
    scene.create(
        json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"}, "spec": {
        "volumeName": "s09", "storageClassName": "none", "accessModes": ["ReadWriteOnce"],
        "resources": {"requests": {"storage": "1Gi"}}}}),
    );
    scene.create(
        json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "user"}, "spec": {"nodeName": "live-0",
        "containers": [{"name": "c", "image": "i"}],
        "volumes": [{"name": "d", "persistentVolumeClaim": {"claimName": "data"}}]}}),
    );
    wait_for("the claim to be bound", DEFAULT_TIMEOUT, || {
        let claim = cluster.get("v1/PersistentVolumeClaim", "s09", "data")?;
        let volume = cluster.get("v1/PersistentVolume", "", "s09")?;
        (claim["status"]["phase"] == "Bound" && volume["status"]["phase"] == "Bound").then_some(())
    });
    kubectl(cluster, &["delete", "pv", "s09", "--wait=false"]);
    assert_run!(finalize(cluster, &["pv", "s09", "--dry-run=client"]).expect(0), @"
    --- stderr
    persistentvolume/s09 has been Terminating for TIME: 1 cause holds it
    * persistentvolume/s09 is bound to persistentvolumeclaim s09/data, which has to be deleted first
        possible steps:
          by hand     delete persistentvolumeclaim s09/data if you no longer need its data:
              kubectl delete pvc/data -n s09
      hint: only the steps marked 'by hand' above help
    --- exit Some(0)
    ");
    kubectl(cluster, &["delete", "pvc", "data", "-n", "s09", "--wait=false"]);
    assert_run!(finalize(cluster, &["pv", "s09", "--dry-run=client"]).expect(0), @"
    --- stderr
    persistentvolume/s09 has been Terminating for TIME: 1 cause holds it
    * pod s09/user uses persistentvolumeclaim s09/data
        blocks the deletion of persistentvolumeclaim s09/data
        possible steps:
          evict-user  evict pod s09/user; no controller re-creates it, so finalize saves it first
      after that: persistentvolume/s09 is bound to persistentvolumeclaim s09/data, which has to be deleted first
      after that: persistentvolumeclaim s09/data is in use by pod user
      hint: the next step is 'evict-user': re-run with --force-up-to=evict-user to allow it
    --- exit Some(0)
    ");
    assert_steps!(finalize(cluster, &["pvc/data", "-n", "s09"]).expect(4), @"
    persistentvolumeclaim s09/data has been Terminating for TIME: 1 cause holds it
    * pod s09/user uses persistentvolumeclaim s09/data
        blocks the deletion of persistentvolumeclaim s09/data
        possible steps:
          evict-user  evict pod s09/user; no controller re-creates it, so finalize saves it first
      after that: persistentvolumeclaim s09/data is in use by pod user
    --- stderr
    error: persistentvolumeclaim s09/data is still held; nothing was changed
      hint: the next step is 'evict-user': re-run with --force-up-to=evict-user --namespace=s09 to allow it
    --- exit Some(4)
    ");
    assert_steps!(finalize(cluster, &["pv/s09", "--force-up-to=evict-user"]).expect(0), @"
    persistentvolume/s09 is deleted
    --- stderr
    taking step evict-user: evict pod s09/user; no controller re-creates it, so finalize saves it first
    changed objects are saved; to restore them: kubectl finalize restore SAVED
    --- exit Some(0)
    ");
    assert!(cluster.get("v1/PersistentVolumeClaim", "s09", "data").is_none());
}

/// finalize names the Service that uses the range. The range is deleted after the Service.
#[test]
fn s23_a_range_of_addresses_that_a_service_uses() {
    testsupport::needs!(33, "ServiceCIDRs");
    let scene = Scene::new("s23");
    let cluster = scene.cluster;
    cluster.create(
        json!({"apiVersion": "networking.k8s.io/v1", "kind": "ServiceCIDR", "metadata": {"name": "s23"},
        "spec": {"cidrs": ["10.97.250.0/24"]}}),
    );
    wait_for("the range", DEFAULT_TIMEOUT, || {
        let range = cluster.get("networking.k8s.io/v1/ServiceCIDR", "", "s23")?;
        range["metadata"]["finalizers"].is_array().then_some(())
    });
    scene.create(
        json!({"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"}, "spec":
        {"clusterIP": "10.97.250.7", "ports": [{"port": 80}]}}),
    );
    kubectl(cluster, &["delete", "servicecidr", "s23", "--wait=false"]);
    wait_for("the cause to be seen", DEFAULT_TIMEOUT, || {
        let ran = finalize(cluster, &["servicecidr/s23", "--dry-run=client"]).expect(0);
        ran.text().contains("s23/web").then_some(())
    });
    assert_steps!(finalize(cluster, &["servicecidr/s23", "--force-up-to=finalize"]).expect(4), @"
    servicecidr.networking.k8s.io/s23 has been Terminating for TIME: 1 cause holds it
    * servicecidr.networking.k8s.io/s23 is in use by service s23/web
        possible steps:
          by hand     delete these Services, or add another ServiceCIDR that covers their addresses; start with:
              kubectl describe service/web -n s23
    --- stderr
    error: servicecidr.networking.k8s.io/s23 is still held; nothing was changed
      hint: only the steps marked 'by hand' above help
    --- exit Some(4)
    ");
    kubectl(cluster, &["delete", "service", "web", "-n", "s23"]);
    finalize(cluster, &["servicecidr/s23"]).expect(0);
}

#[test]
fn s23_attributes_of_a_volume_that_a_claim_has() {
    testsupport::needs!(34, "VolumeAttributesClasses");
    let scene = Scene::new("s23-class");
    let cluster = scene.cluster;
    cluster.create(
        json!({"apiVersion": "storage.k8s.io/v1", "kind": "VolumeAttributesClass", "metadata": {"name": "s23"},
        "driverName": "example.com", "parameters": {"iops": "1"}}),
    );
    scene.create(
        json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"}, "spec": {
        "storageClassName": "none", "volumeAttributesClassName": "s23", "accessModes": ["ReadWriteOnce"],
        "resources": {"requests": {"storage": "1Gi"}}}}),
    );
    wait_for("the class to be protected", DEFAULT_TIMEOUT, || {
        let class = cluster.get("storage.k8s.io/v1/VolumeAttributesClass", "", "s23")?;
        class["metadata"]["finalizers"].is_array().then_some(())
    });
    kubectl(cluster, &["delete", "volumeattributesclass", "s23", "--wait=false"]);
    assert_run!(finalize(cluster, &["volumeattributesclass/s23", "--dry-run=client"]).expect(0), @"
    --- stderr
    volumeattributesclass.storage.k8s.io/s23 has been Terminating for TIME: 1 cause holds it
    * volumeattributesclass.storage.k8s.io/s23 is in use by persistentvolumeclaim s23-class/data
        possible steps:
          by hand     set another class in these objects, or delete them; start with:
              kubectl describe persistentvolumeclaim/data -n s23-class
      hint: only the steps marked 'by hand' above help
    --- exit Some(0)
    ");
    kubectl(cluster, &["delete", "pvc", "data", "-n", "s23-class"]);
    finalize(cluster, &["volumeattributesclass/s23"]).expect(0);
}

#[test]
fn s23_a_device_that_is_reserved_for_a_pod() {
    testsupport::needs!(34, "ResourceClaims");
    let scene = Scene::new("s23-device");
    let cluster = scene.cluster;
    scene.create(
        json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "user"}, "spec": {"nodeName": "live-0",
        "containers": [{"name": "c", "image": "i"}]}}),
    );
    let pod = cluster.get("v1/Pod", "s23-device", "user").unwrap();
    scene.create(
        json!({"apiVersion": "resource.k8s.io/v1", "kind": "ResourceClaim", "metadata": {"name": "device",
        "finalizers": ["resource.kubernetes.io/delete-protection"]}, "spec": {"devices": {"requests": [
            {"name": "r", "exactly": {"deviceClassName": "c"}}]}}}),
    );
    let reserved = json!({"status": {"allocation": {"devices": {}}, "reservedFor": [
        {"resource": "pods", "name": "user", "uid": pod["metadata"]["uid"]}]}});
    cluster.patch_status("resource.k8s.io/v1/ResourceClaim", "s23-device", "device", reserved);
    kubectl(
        cluster,
        &["delete", "resourceclaim", "device", "-n", "s23-device", "--wait=false"],
    );
    assert_run!(finalize(cluster, &["resourceclaim/device", "-n", "s23-device", "--dry-run=client"]).expect(0), @"
    --- stderr
    resourceclaim.resource.k8s.io s23-device/device has been Terminating for TIME: 1 cause holds it
    * pod s23-device/user uses resourceclaim.resource.k8s.io s23-device/device
        blocks the deletion of resourceclaim.resource.k8s.io s23-device/device
        possible steps:
          evict-user  evict pod s23-device/user; no controller re-creates it, so finalize saves it first
      after that: resourceclaim.resource.k8s.io s23-device/device is in use by pod s23-device/user
      hint: the next step is 'evict-user': re-run with --force-up-to=evict-user --namespace=s23-device to allow it
    --- exit Some(0)
    ");
}

/// Every user who can write an object can add very many finalizers. The run is still fast, and prints their number.
#[test]
fn an_object_with_a_thousand_finalizers() {
    let scene = Scene::new("thousand");
    let names: Vec<String> = (0..1000).map(|i| format!("f{i}.example.com/x")).collect();
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    scene.config_map("held", &names);
    scene.delete();
    let ran = scene.diagnosed("finalizer");
    let first: Vec<&str> = ran.stderr.lines().take(2).collect();
    assert_text!(first.join("\n"), @"
    namespace/thousand has been Terminating for TIME: 20 causes hold it
    Note: finalize checks at most 20 finalizers of an object at a time; not checked yet: 980 more of configmap thousand/held
    ");
    testsupport::timed(ran.took, Duration::from_secs(3));
    let ran = scene.finalize(&["--force-up-to=strip", "--timeout=3s"]).expect(5);
    assert!(ran.took < stretched(Duration::from_secs(8)), "{:?}", ran.took);
    kubectl(
        scene.cluster,
        &[
            "patch",
            "cm",
            "held",
            "-n",
            &scene.name,
            "--type=merge",
            "-p",
            r#"{"metadata":{"finalizers":null}}"#,
        ],
    );
    scene.mended(&[]);
}
