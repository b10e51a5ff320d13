//! `explain`: what is known about finalizers.

use crate::usage::offline;

/// One finalizer for each way to find its controller, and for each risk. The last two: garbage collection deletes what it
/// protects, and nothing removes it any more.
#[test]
fn explain_finalizers_that_are_known() {
    let names = [
        "kubernetes.io/pvc-protection",
        "foregroundDeletion",
        "kubernetes",
        "customresourcecleanup.apiextensions.k8s.io",
        "service.kubernetes.io/load-balancer-cleanup",
        "networking.gke.io/ingress-finalizer",
        "tigera.io/eck-cleanup",
        "velero.io/volume-snapshot-content-protect-finalizer",
    ];
    let told = names.map(|name| offline(&["explain", name]).expect(0).stdout);
    assert_text!(told.concat(), @"
    kubernetes.io/pvc-protection
      on           PersistentVolumeClaim
      removed by   pvc-protection-controller (in kube-controller-manager)
      ensures      that a claim exists while a scheduled pod uses it, even a completed pod
      if stripped  the volume can be deleted with its data while a pod uses it
      risk         data: data is lost or damaged
      recommended  to keep the data, set persistentVolumeReclaimPolicy of its PersistentVolume to Retain; delete the pods that use the claim
                   check that kube-controller-manager runs
      source       https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/volume/pvcprotection/pvc_protection_controller.go (removeFinalizer)
                   read in the source code of v1.36.3 on 2026-12-23
    foregroundDeletion
      on           any kind
      removed by   garbage collector (in kube-controller-manager)
      ensures      that dependents with blockOwnerDeletion are deleted before their owner
      if stripped  its dependents can stay Terminating, if their controller needs the owner
      risk         orphans: something in the cluster stays, or no longer works
      recommended  fix what holds its dependents with blockOwnerDeletion: a finalizer, a webhook, or a lost node
                   check that kube-controller-manager runs
      source       https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/garbagecollector/garbagecollector.go (processDeletingDependentsItem)
                   read in the source code of v1.36.3 on 2026-12-23
    kubernetes
      on           spec.finalizers of Namespace
      removed by   namespace-controller (in kube-controller-manager)
      ensures      that everything in the namespace is deleted before the namespace
      if stripped  the remaining objects stay in etcd, and belong to the next namespace of that name
      risk         orphans: something in the cluster stays, or no longer works
      recommended  fix what its conditions name; if pods remain, find out what keeps them
                   check that kube-controller-manager runs
      source       https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/namespace/deletion/namespaced_resources_deleter.go (finalizeNamespace)
                   read in the source code of v1.36.3 on 2026-12-23
    customresourcecleanup.apiextensions.k8s.io
      on           CustomResourceDefinition
      removed by   CRD controller (in kube-apiserver)
      ensures      that all objects of this kind are deleted before the CustomResourceDefinition
      if stripped  the remaining objects stay in etcd, and reappear when the CustomResourceDefinition is created again
      risk         orphans: something in the cluster stays, or no longer works
      recommended  fix what holds the objects of this kind: a finalizer, or a dead conversion webhook
      source       https://github.com/kubernetes/kubernetes/blob/master/staging/src/k8s.io/apiextensions-apiserver/pkg/controller/finalizer/crd_finalizer.go (CRDRemoveFinalizer)
                   read in the source code of v1.36.3 on 2026-12-23
    service.kubernetes.io/load-balancer-cleanup
      on           Service
      removed by   service controller (in cloud-controller-manager)
      ensures      that the load balancer in the cloud is deleted before the Service
      if stripped  the load balancer can stay in the cloud and be billed
      risk         external: something outside of the cluster stays, and costs money or allows access
      recommended  start the controller
                   if the finalizer stays: check the cloud credentials of cloud-controller-manager
                   if the controller no longer exists: delete by hand what you no longer need, then remove the finalizer
      source       https://github.com/kubernetes/kubernetes/blob/master/staging/src/k8s.io/cloud-provider/controllers/service/controller.go (removeFinalizer)
                   read in the source code of v1.36.3 on 2026-12-23
    networking.gke.io/ingress-finalizer
      on           Ingress
      removed by   GKE ingress controller, run by Google (outside of the cluster)
      ensures      that the load balancer in Google Cloud is deleted before the Ingress
      if stripped  the load balancer in Google Cloud can stay and be billed
      risk         external: something outside of the cluster stays, and costs money or allows access
      recommended  check that the controller runs
                   if the finalizer stays: read the error in the GarbageCollection events of the Ingress
                   if the controller no longer exists: delete by hand what you no longer need, then remove the finalizer
      source       https://github.com/kubernetes/ingress-gce/blob/master/pkg/controller/controller.go (EnsureDeleteV1Finalizers)
                   read in the source code of v1.41.1 on 2026-12-23
    tigera.io/eck-cleanup
      on           LogStorage
      removed by   tigera-operator (usually in tigera-operator)
      ensures      that Elasticsearch is deleted before its LogStorage
      if stripped  no difference: garbage collection deletes Elasticsearch anyway
      risk         bookkeeping: nothing, or a record is wrong
      recommended  before the controller runs: back up the logs in Elasticsearch
                   start the controller
                   if the finalizer stays: check that the Elasticsearch object is deleted
                   if the controller no longer exists: remove the finalizer
      source       https://github.com/tigera/operator/blob/master/pkg/controller/logstorage/elastic/elastic_controller.go (handleLogStorageFinalizer)
                   read in the source code of master on 2026-12-23
    velero.io/volume-snapshot-content-protect-finalizer
      on           VolumeSnapshotContent
      removed by   node-agent of velero 1.13 or older (usually in velero, openshift-adp); nothing removes it since v1.14
      ensures      that the VolumeSnapshotContent exists until velero has deleted its VolumeSnapshot
      if stripped  the snapshot in the storage system stays, because velero has set the deletion policy to Retain
      risk         external: something outside of the cluster stays, and costs money or allows access
      recommended  note status.snapshotHandle; when no backup runs, remove the finalizer, then delete that snapshot in the storage system
      source       https://github.com/velero-io/velero/blob/main/pkg/util/csi/volume_snapshot.go (RemoveVSCProtect)
                   read in the source code of main on 2026-12-23
    ");
}

#[test]
fn explain_all_that_are_known() {
    let cells = |line: &str| -> Vec<String> {
        let cells = line.split("   ").map(str::trim).filter(|cell| !cell.is_empty());
        cells.map(str::to_owned).collect()
    };
    let row = |args: &[&str], name: &str| {
        let ran = offline(&[&["explain", "--list"][..], args].concat()).expect(0);
        ran.stdout.lines().map(cells).find(|cells| cells[0] == name)
    };
    let header = row(&[], "FINALIZER").unwrap();
    assert_eq!(header, ["FINALIZER", "KINDS", "REMOVED BY", "RISK", "IF STRIPPED"]);
    let claim = "kubernetes.io/pvc-protection";
    let known = row(&[], claim).unwrap();
    assert_eq!(
        known[..4],
        [claim, "PersistentVolumeClaim", "pvc-protection-controller", "data"]
    );
    assert!(row(&["--risk=external,orphans"], claim).is_none());
    assert!(row(&["--risk=external,orphans"], "foregroundDeletion").is_some());
    let ran = offline(&["explain", "--list", "--risk=data", "-o", "json"]).expect(0);
    let document = ran.json();
    assert_eq!(document["kind"], "Explanation");
    let entries = document["entries"].as_array().unwrap();
    assert!(entries.len() > 10 && entries.iter().all(|entry| entry["risk"] == "data"));
}

#[test]
fn explain_one_that_nobody_knows() {
    assert_run!(offline(&["explain", "example.com/unheard-of"]).expect(1), @r#"
    --- stderr
    error: unknown finalizer "example.com/unheard-of"
      hint: to find its owner, run finalize with --dry-run=client on an object that has it
      hint: or describe the finalizer in a file, and add --knowledge=FILE
    --- exit Some(1)
    "#);
}

#[test]
fn explain_to_a_program() {
    let args = ["explain", "kubernetes.io/pvc-protection", "-o"];
    let ran = offline(&[&args[..], &["json"]].concat()).expect(0);
    let document = ran.json();
    assert_eq!(document["kind"], "Explanation");
    assert_eq!(document["entries"][0]["kinds"][0], "PersistentVolumeClaim");
    assert_eq!(document["entries"][0]["part_of"], "kube-controller-manager");
    // `--knowledge` accepts the entries that `explain` prints.
    let dir = tempfile::tempdir().unwrap();
    let file = dir.path().join("own.yaml");
    let own = format!("--knowledge={}", file.display());
    let yaml = offline(&[&args[..], &["yaml"]].concat()).expect(0);
    assert_run!(yaml, @r#"
    kind: Explanation
    version: 2
    finalizer: kubernetes.io/pvc-protection
    entries:
    - finalizers:
      - kubernetes.io/pvc-protection
      kinds:
      - PersistentVolumeClaim
      field: metadata
      remover: pvc-protection-controller
      part_of: kube-controller-manager
      protects: that a claim exists while a scheduled pod uses it, even a completed pod
      stripped: the volume can be deleted with its data while a pod uses it
      right: >-
        to keep the data, set persistentVolumeReclaimPolicy of its PersistentVolume to
        Retain; delete the pods that use the claim
      risk: data
      source: >-
        https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/volume/pvcprotection/pvc_protection_controller.go
      symbol: removeFinalizer
      checked:
        date: "2026-12-23"
        release: v1.36.3
      basis: code
    --- stderr
    --- exit Some(0)
    "#);
    std::fs::write(&file, yaml.stdout.replace("risk: data", "risk: date")).unwrap();
    offline(&[&args[..2], &[&own]].concat())
        .expect(2)
        .says("unknown value `date`");
    for text in [document["entries"].to_string(), yaml.stdout] {
        std::fs::write(&file, text).unwrap();
        offline(&[&args[..2], &[&own]].concat()).expect(0);
    }
    std::fs::write(&file, "kind: Something\n").unwrap();
    assert_run!(offline(&[&args[..2], &[&own]].concat()).expect(2), @r"
    --- stderr
    error: cannot use TMP/own.yaml: it is not a list of finalizers
      cause: line 1, column 1: expected sequence start
      hint: see https://github.com/kubectl-upkeep/kubectl-upkeep/tree/main/plugins/finalize/knowledge#readme
    --- exit Some(2)
    ");
}
