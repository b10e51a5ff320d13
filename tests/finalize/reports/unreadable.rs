//! Objects that the API server cannot read: damaged, encrypted with a lost key, or nested too deep.

use serde_json::{Value, json};
use testsupport::{DEFAULT_TIMEOUT, stretched, wait_for};

use super::elsewhere::{AT_ONCE, config_map, deleted, etcdctl, started};
use crate::{
    kit::{diagnosed, emptied, finalize, kubectl, kubectl_in, saved},
    scene::{Scene, alone},
};

/// The API server cannot read it, so it cannot delete it.
#[test]
fn r27_a_secret_that_is_damaged_in_etcd() {
    let cluster = alone();
    let ns = cluster.namespace("damaged");
    ns.create(json!({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s"}}));
    config_map(&cluster, "damaged", "c", &[]);
    etcdctl(&cluster, &["put", "/registry/secrets/damaged/s", "no secret"]);
    // In a version that no API server knows.
    let unknown = r#"{"kind":"ConfigMap","apiVersion":"v9","metadata":{"name":"c"}}"#;
    etcdctl(&cluster, &["put", "/registry/configmaps/damaged/c", unknown]);
    deleted(&cluster, "damaged");
    wait_for("what can be read to be deleted", DEFAULT_TIMEOUT, || {
        cluster
            .list("v1/ServiceAccount", "damaged", "")
            .is_empty()
            .then_some(())
    });
    assert_run!(diagnosed(&cluster, &["ns", "damaged"], "unreadable"), @r#"
    --- stderr
    namespace/damaged has been Terminating for TIME: 2 causes hold it
    * the API server cannot read the configmaps of namespace damaged from etcd
        no kind "ConfigMap" is registered for version "v9" in scheme "pkg/runtime/scheme.go:LINE"
        possible steps:
          by hand     restore only this entry of etcd from a backup: /registry/configmaps/damaged/NAME (/registry is the default of --etcd-prefix); do not restore the whole backup, which resets the cluster
          by hand     or, if you do not need the object, save a snapshot of etcd, then delete only this entry:
              etcdctl del /registry/configmaps/damaged/NAME
          by hand     or delete the object through the API with the option ignoreStoreReadErrorWithClusterBreakingPotential, which skips its finalizers (Kubernetes 1.32 and later, feature gate AllowUnsafeMalformedObjectDeletion, verb unsafe-delete-ignore-read-errors)
          finalize    [can leave objects behind] remove the namespace although its configmaps, secrets cannot be listed; any that exist stay in etcd (--leave-behind=configmaps,secrets)
    * the API server cannot read the secrets of namespace damaged from etcd
        illegal base64 data at input byte 2
        possible steps:
          by hand     restore only this entry of etcd from a backup: /registry/secrets/damaged/NAME (/registry is the default of --etcd-prefix); do not restore the whole backup, which resets the cluster
          by hand     or, if you do not need the object, save a snapshot of etcd, then delete only this entry:
              etcdctl del /registry/secrets/damaged/NAME
          by hand     or delete the object through the API with the option ignoreStoreReadErrorWithClusterBreakingPotential, which skips its finalizers (Kubernetes 1.32 and later, feature gate AllowUnsafeMalformedObjectDeletion, verb unsafe-delete-ignore-read-errors)
          finalize    [can leave objects behind] remove the namespace although its configmaps, secrets cannot be listed; any that exist stay in etcd (--leave-behind=configmaps,secrets)
      hint: try the steps marked 'by hand' above first
      hint: as a last resort, re-run with --force-up-to=finalize --leave-behind=configmaps,secrets: this can leave objects behind
    --- exit Some(0)
    "#);
    let ran = finalize(&cluster, &["ns", "damaged", "--force-up-to=strip"]).expect(4);
    assert!(ran.took < stretched(AT_ONCE), "{}", ran.text());
    assert_run!(finalize(&cluster, &["scan"]).expect(1), @r#"
    the API server cannot read configmaps from etcd: no kind "ConfigMap" is registered for version "v9" in scheme "pkg/runtime/scheme.go:LINE"
      hint: restore only this entry of etcd from a backup: /registry/configmaps/NAMESPACE/NAME (/registry is the default of --etcd-prefix); do not restore the whole backup, which resets the cluster
    the API server cannot read secrets from etcd: illegal base64 data at input byte 2
      hint: restore only this entry of etcd from a backup: /registry/secrets/NAMESPACE/NAME (/registry is the default of --etcd-prefix); do not restore the whole backup, which resets the cluster
    --- stderr
    --- exit Some(1)
    "#);
    // The hint works.
    for key in ["/registry/secrets/damaged/s", "/registry/configmaps/damaged/c"] {
        etcdctl(&cluster, &["del", key]);
    }
    finalize(&cluster, &["ns", "damaged"]).expect(0);
}

fn encryption(key: &str) -> String {
    // 32 bytes in base64.
    let secret = key.repeat(43) + "=";
    json!({"apiVersion": "apiserver.config.k8s.io/v1", "kind": "EncryptionConfiguration", "resources": [{"resources": ["secrets"],
        "providers": [{"aescbc": {"keys": [{"name": "k", "secret": secret}]}}, {"identity": {}}]}]})
    .to_string()
}

#[test]
fn r27_an_encryption_key_that_is_lost() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("encryption.json");
    std::fs::write(&file, encryption("A")).unwrap();
    let args = [format!("--encryption-provider-config={}", file.display())];
    let cluster = started(&args, &[]);
    let ns = cluster.namespace("keyless");
    ns.create(json!({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s"}}));
    std::fs::write(&file, encryption("B")).unwrap();
    cluster.apiserver().relaunch();
    wait_for("the API server to answer", DEFAULT_TIMEOUT, || {
        let ran = finalize(
            &cluster,
            &["ns", "keyless", "--dry-run=client", "--timeout=5s", "-o", "json"],
        );
        let document: Value = serde_json::from_str(&ran.stdout).ok()?;
        (document["state"] == "active").then_some(())
    });
    deleted(&cluster, "keyless");
    emptied(&cluster, "keyless");
    assert_run!(diagnosed(&cluster, &["ns", "keyless"], "unreadable"), @r#"
    --- stderr
    namespace/keyless has been Terminating for TIME: 1 cause holds it
    * the API server cannot read the secrets of namespace keyless from etcd
        Internal error occurred: unable to transform key "/registry/secrets/keyless/s": invalid DATA
        possible steps:
          by hand     add the missing encryption key to the --encryption-provider-config file of every kube-apiserver, after the current one
          by hand     restore only this entry of etcd from a backup: /registry/secrets/keyless/s (/registry is the default of --etcd-prefix); do not restore the whole backup, which resets the cluster
          by hand     or, if you do not need the object, save a snapshot of etcd, then delete only this entry:
              etcdctl del /registry/secrets/keyless/s
          by hand     or delete the object through the API with the option ignoreStoreReadErrorWithClusterBreakingPotential, which skips its finalizers (Kubernetes 1.32 and later, feature gate AllowUnsafeMalformedObjectDeletion, verb unsafe-delete-ignore-read-errors)
          finalize    [can leave objects behind] remove the namespace although its secrets cannot be listed; any that exist stay in etcd (--leave-behind=secrets)
      hint: try the steps marked 'by hand' above first
      hint: as a last resort, re-run with --force-up-to=finalize --leave-behind=secrets: this can leave objects behind
    --- exit Some(0)
    "#);
    let ran = finalize(&cluster, &["ns", "keyless", "--force-up-to=strip"]).expect(4);
    assert!(ran.took < stretched(AT_ONCE), "{}", ran.text());
    std::fs::write(&file, encryption("A")).unwrap();
    cluster.apiserver().restart();
    finalize(&cluster, &["ns", "keyless"]).expect(0);
}

/// Objects of a tenant that nest too deep for a parser. finalize releases one and names the other, and both leave the
/// remaining causes visible.
#[test]
fn r44_objects_that_nest_too_deep() {
    let scene = Scene::new("r44");
    let definition = crate::custom::define(&scene, "wells", &[crate::custom::version("v1", true)]);
    let held = json!(["example.com/cleanup"]);
    scene.create(json!({"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "Role", "metadata": {"name": "held", "finalizers": held}}));
    let fields = format!("{}{{}}{}", "{\"f:a\":".repeat(400), "}".repeat(400));
    let fields = format!(
        r#"{{"metadata":{{"managedFields":[{{"manager":"tenant","operation":"Update","apiVersion":"rbac.authorization.k8s.io/v1",
            "fieldsType":"FieldsV1","time":"9999-12-31T23:59:59Z","fieldsV1":{fields}}}]}}}}"#
    );
    kubectl(
        scene.cluster,
        &[
            "patch",
            "role",
            "held",
            "-n",
            &scene.name,
            "--type=merge",
            "-p",
            &fields,
        ],
    );
    let deep = format!("{}{}", "[".repeat(400), "]".repeat(400));
    let well = format!(
        r#"{{"apiVersion":"r44.example.com/v1","kind":"Kindwells","metadata":{{"name":"deep","namespace":"r44","finalizers":{held}}},
            "spec":{deep}}}"#
    );
    kubectl_in(scene.cluster, &["create", "-f", "-"], &well);
    scene.delete();
    let ran = scene.mended(&["--force-up-to=strip"]);
    assert_steps!(ran, @"
    namespace/r44 is deleted
    --- stderr
    Warning: cannot read spec of well.r44.example.com r44/deep: it is nested too deeply
    taking step strip: role.rbac.authorization.k8s.io r44/held: remove example.com/cleanup
    taking step strip: well.r44.example.com r44/deep: remove example.com/cleanup
    changed objects are saved; to restore them: kubectl finalize restore SAVED
    --- exit Some(0)
    ");
    // The backup is complete, and kubectl accepts it.
    let folder = saved(&ran);
    let files = std::fs::read_dir(&folder).unwrap().map(|file| file.unwrap().path());
    let file = files
        .filter(|file| file.is_file() && file.display().to_string().contains("deep"))
        .min()
        .unwrap();
    assert!(std::fs::read_to_string(&file).unwrap().contains(&deep));
    scene.cluster.namespace("r44");
    assert_run!(finalize(scene.cluster, &["restore", &folder, "--yes"]).expect(1), @"
    role r44/held created
    --- stderr
    Warning: cannot restore SAVED/NUMBER-kindwells-r44-deep.yaml: it is nested too deeply
    error: could not restore every object
      hint: to restore it:
          kubectl create -f SAVED/NUMBER-kindwells-r44-deep.yaml
    --- exit Some(1)
    ");
    kubectl(scene.cluster, &["create", "-f", &file.display().to_string()]);
    scene.delete();
    scene.mended(&[]);
    scene.cluster.delete(crate::custom::KIND, "", &definition);
}
