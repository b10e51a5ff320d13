//! Causes outside of the namespace, and missing permissions.

use std::time::Duration;

use serde_json::{Value, json};
use testsupport::{Cluster, DEFAULT_TIMEOUT, Https, Options, Rule, stretched, wait_for};

use crate::{
    custom::{KIND, define, version},
    kit::{command, diagnosed, finalize, kubectl, run},
    scene::{Scene, furnished},
};

/// The time limit for a run that can do nothing.
pub const AT_ONCE: Duration = Duration::from_secs(75);

pub fn deleted(cluster: &Cluster, namespace: &str) {
    kubectl(cluster, &["delete", "namespace", namespace, "--wait=false"]);
}

/// Starts a separate control plane with these arguments.
pub fn started(apiserver: &[String], controllers: &[&str]) -> Cluster {
    let mut manager = vec!["--leader-elect=true".to_owned()];
    manager.extend(controllers.iter().map(ToString::to_string));
    Cluster::start(Options {
        apiserver_args: apiserver.to_vec(),
        controller_manager_args: manager,
        scheduler: false,
        kwok: false,
        ..Options::default()
    })
}

/// Writes data into etcd that no API server would write.
pub fn etcdctl(cluster: &Cluster, args: &[&str]) {
    let output = std::process::Command::new(testsupport::program("etcdctl").unwrap())
        .arg(format!("--endpoints={}", cluster.etcd().address()))
        .args(args)
        .output()
        .unwrap();
    assert!(output.status.success(), "etcdctl {args:?}: {output:?}");
}

pub fn config_map(cluster: &Cluster, namespace: &str, name: &str, finalizers: &[&str]) {
    cluster.create(json!({"apiVersion": "v1", "kind": "ConfigMap",
        "metadata": {"name": name, "namespace": namespace, "finalizers": finalizers}}));
}

/// One object cannot be converted, so the API server cannot list its kind. That blocks the deletion of all namespaces.
#[test]
fn r26_an_object_of_another_namespace_in_a_version_that_is_gone() {
    let scene = Scene::apart("r26");
    let cluster = scene.cluster;
    let name = define(&scene, "relics", &[version("v1alpha1", true), version("v1", false)]);
    // finalize must not change another kind of the same group.
    let whole = define(&scene, "wholes", &[version("v1", true)]);
    let keeper = cluster.namespace("r26-keeper");
    keeper.create(json!({"apiVersion": "r26.example.com/v1alpha1", "kind": "Kindrelics", "metadata": {"name": "r"}}));
    let versions = json!({"spec": {"versions": [version("v1alpha1", false), version("v1", true)]}});
    cluster.patch(KIND, "", &name, versions);
    cluster.patch_status(KIND, "", &name, json!({"status": {"storedVersions": ["v1"]}}));
    cluster.patch(KIND, "", &name, json!({"spec": {"versions": [version("v1", true)]}}));
    scene.config_map("a", &["example.com/cleanup"]);
    scene.delete();
    // The namespace has another cause too.
    assert_run!(scene.diagnosed("version-gone"), @"
    --- stderr
    namespace/r26 has been Terminating for TIME: 2 causes hold it
    * configmap r26/a waits for an unknown controller to remove its finalizer example.com/cleanup
        finalizer owner unknown
        hint: according to managedFields, testbed added the finalizer TIME ago
        hint: no workload or Lease is named testbed
        possible steps:
          strip       [can leave objects behind] remove this finalizer; its purpose is unknown (--force-up-to=strip)
    * objects of relics.r26.example.com are stored in version v1alpha1, which its definition lacks: no namespace can be deleted
        request to convert CR from an invalid group/version: r26.example.com/v1alpha1
        blocks the deletion of namespace/r26
        possible steps:
          repair      add version v1alpha1 to relics.r26.example.com again, with storage: false
      hint: to fix all these causes in one run, re-run with --force-up-to=strip: this can leave objects behind
    --- exit Some(0)
    ");
    let ran = finalize(cluster, &["scan", "-o", "json"]).expect(1);
    let findings = ran.json()["findings"].as_array().cloned().unwrap_or_default();
    let found = findings
        .iter()
        .find(|f| f["id"] == "version-gone")
        .unwrap_or(&Value::Null);
    let words = [
        found["evidence"].as_str().unwrap_or_default(),
        &testsupport::hints_of(found),
    ];
    assert_text!(words.join("\n"), @r"
    objects of relics.r26.example.com are stored in version v1alpha1, which its definition lacks, so no namespace can be deleted: request to convert CR from an invalid group/version: r26.example.com/v1alpha1
    add version v1alpha1 to the definition again, with storage: false; for a stuck namespace, this does it: 'kubectl finalize ns NAME --force-up-to=repair'
    ");
    scene.mended_as_hinted();
    assert!(
        cluster
            .get("r26.example.com/v1/Kindrelics", "r26-keeper", "r")
            .is_some()
    );
    for name in [&name, &whole] {
        cluster.delete(KIND, "", name);
    }
}

/// A changed Role that lacks permissions, and an API with its own permissions, like that of Calico.
#[test]
fn r27_the_namespace_controller_is_refused() {
    let cluster = started(&[], &["--use-service-account-credentials=true"]);
    let role = "system:controller:namespace-controller";
    let kind = "rbac.authorization.k8s.io/v1/ClusterRole";
    let before = cluster.get(kind, "", role).unwrap()["rules"].clone();
    let names = ["refused", "tiered"];
    names
        .iter()
        .for_each(|name| drop(cluster.namespace(name).name().to_owned()));
    let mut smaller = before.clone();
    for rule in smaller.as_array_mut().unwrap() {
        if let Some(verbs) = rule["verbs"].as_array_mut() {
            verbs.retain(|verb| verb != "deletecollection" && verb != "delete");
        }
    }
    cluster.patch(kind, "", role, json!({"rules": smaller}));
    config_map(&cluster, "refused", "a", &[]);
    furnished(&cluster, "refused");
    deleted(&cluster, "refused");
    assert_run!(diagnosed(&cluster, &["ns", "refused"], "controller-refused"), @r#"
    --- stderr
    namespace/refused has been Terminating for TIME: 1 cause holds it
    * the namespace controller is not allowed to delete configmaps
        the namespace controller in kube-controller-manager: state unknown (its requests are denied)
        it reports: configmaps is forbidden: User "system:serviceaccount:kube-system:namespace-controller" cannot deletecollection resource "configmaps" in API group "" in the namespace "refused"
        possible steps:
          by hand     grant system:serviceaccount:kube-system:namespace-controller permission to deletecollection configmaps: the ClusterRole system:controller:namespace-controller normally grants it, and kube-apiserver restores that role when it starts
    still to be deleted by the namespace controller: SOME objects
      hint: only the steps marked 'by hand' above help
    --- exit Some(0)
    "#);
    let ran = finalize(&cluster, &["ns", "refused", "--force-up-to=strip"]).expect(4);
    assert!(ran.took < stretched(AT_ONCE), "{}", ran.text());
    cluster.patch(kind, "", role, json!({"rules": before}));
    // finalize does not trust an old condition of the namespace controller.
    finalize(&cluster, &["ns", "refused"]).expect(0);

    let backend = tiered();
    let behind = cluster.namespace("behind");
    behind.create(
        json!({"apiVersion": "v1", "kind": "Service", "metadata": {"name": "api"},
        "spec": {"type": "ExternalName", "externalName": "localhost", "ports": [{"port": backend.port()}]}}),
    );
    let spec = json!({"group": GROUP, "version": "v3", "groupPriorityMinimum": 100, "versionPriority": 100,
        "insecureSkipTLSVerify": true, "service": {"namespace": "behind", "name": "api", "port": backend.port()}});
    let meta = json!({"name": format!("v3.{GROUP}")});
    cluster.create(
        json!({"apiVersion": "apiregistration.k8s.io/v1", "kind": "APIService", "metadata": meta, "spec": spec}),
    );
    wait_for("the API", DEFAULT_TIMEOUT * 2, || {
        let api = cluster.get("apiregistration.k8s.io/v1/APIService", "", &format!("v3.{GROUP}"))?;
        let conditions = api["status"]["conditions"].as_array()?.clone();
        conditions
            .iter()
            .any(|c| c["type"] == "Available" && c["status"] == "True")
            .then_some(())
    });
    deleted(&cluster, "tiered");
    assert_run!(diagnosed(&cluster, &["ns", "tiered"], "controller-refused"), @"
    --- stderr
    namespace/tiered has been Terminating for TIME: 1 cause holds it
    Warning: cannot list policies.tiered.example.io (ask for the ClusterRole kubectl-finalize-look): policies.tiered.example.io is forbidden: Operation on tiered policy is forbidden
    * the namespace controller is not allowed to delete policies.tiered.example.io
        the namespace controller in kube-controller-manager: state unknown (its requests are denied)
        it reports: policies.tiered.example.io is forbidden: Operation on tiered policy is forbidden
        possible steps:
          by hand     grant system:serviceaccount:kube-system:namespace-controller permission to get, list, delete and deletecollection policies.tiered.example.io in that API
          by hand     check whether the API server of tiered.example.io requires more permissions (Calico: get tiers.projectcalico.org; list and delete tier.networkpolicies.projectcalico.org)
      hint: only the steps marked 'by hand' above help
    --- exit Some(0)
    ");
    let ran = finalize(&cluster, &["ns", "tiered", "--force-up-to=strip"]).expect(4);
    assert!(ran.took < stretched(AT_ONCE), "{}", ran.text());
}

const GROUP: &str = "tiered.example.io";

/// An API that lists its objects but refuses to delete them.
fn tiered() -> Https {
    Https::start(|asked| {
        let path = asked.path.split('?').next().unwrap_or_default();
        if path == format!("/apis/{GROUP}/v3") {
            return Some(
                json!({"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": format!("{GROUP}/v3"),
                "resources": [{"name": "policies", "singularName": "policy", "namespaced": true, "kind": "Policy",
                    "verbs": ["list", "get", "delete", "deletecollection"]}]}),
            );
        }
        Some(
            json!({"kind": "Status", "apiVersion": "v1", "status": "Failure", "code": 403, "reason": "Forbidden",
            "message": format!("policies.{GROUP} is forbidden: Operation on tiered policy is forbidden")}),
        )
    })
}

/// A tenant who cannot read the objects gets one line with the missing ClusterRole, and the conditions of the namespace
/// controller.
#[test]
fn r27_a_tenant_without_rights() {
    let scene = Scene::new("r27-tenant");
    let cluster = scene.cluster;
    scene.config_map("a", &["example.com/cleanup"]);
    scene.delete();
    let user = cluster.user_kubeconfig("r27-tenant", &[Rule::allow("get", "namespaces")]);
    let tenant = |args: &[&str]| {
        let mut command = command(cluster, &[&["ns", "r27-tenant"], args].concat());
        command.env("KUBECONFIG", &user);
        run(command)
    };
    let ran = tenant(&["--force-up-to=strip"]).expect(4);
    assert!(ran.took < stretched(AT_ONCE), "{}", ran.text());
    assert_steps!(ran, @"
    namespace/r27-tenant has been Terminating for TIME: 1 cause holds it
    Warning: you are not allowed to list MANY kinds (ask for the ClusterRole kubectl-finalize-look): A, B, C, D, E and MORE more
    * you are not allowed to see what holds the namespace
        the namespace controller reports: Some resources are remaining: configmaps. has 1 resource instances
        the namespace controller reports: Some content in the namespace has finalizers remaining: example.com/cleanup in 1 resource instances
        possible steps:
          by hand     ask for the ClusterRole kubectl-finalize-look, then re-run; or ask a user who has it to run the same command
    --- stderr
    error: namespace/r27-tenant is still held; nothing was changed
      hint: only the steps marked 'by hand' above help
    --- exit Some(4)
    ");
    scene.mended_as_hinted();
}

/// `--leave-behind` has no effect if something else holds the object, so it is an error.
#[test]
fn r27_leave_behind_that_has_no_effect() {
    // A separate control plane, because a new kind of another test cannot be listed before it is served.
    let scene = Scene::apart("r27-behind");
    scene.config_map("a", &["example.com/cleanup"]);
    scene.delete();
    let behind = |what: &str| {
        let ran = scene.finalize(&["--force-up-to=finalize", &format!("--leave-behind={what}")]);
        crate::snapshot::steps(&ran.expect(3))
    };
    let map = [
        "cm/a",
        "-n",
        "r27-behind",
        "--leave-behind=secrets",
        "--force-up-to=finalize",
    ];
    let map = crate::snapshot::steps(&finalize(scene.cluster, &map).expect(3));
    assert_text!(behind("configmaps") + &behind("nosuch.example.com") + &map, @"
    --- stderr
    error: --leave-behind=configmaps has no effect: these objects can be listed; nothing was changed
      hint: everything can be listed: omit the flag
    --- exit Some(3)
    --- stderr
    error: --leave-behind=nosuch.example.com has no effect: there is no such resource or API group; nothing was changed
      hint: everything can be listed: omit the flag
    --- exit Some(3)
    --- stderr
    error: --leave-behind=secrets has no effect: it only applies to namespaces; nothing was changed
      hint: omit the flag
    --- exit Some(3)
    ");
    let held = scene.cluster.get("v1/ConfigMap", "r27-behind", "a").unwrap();
    assert_eq!(held["metadata"]["finalizers"], json!(["example.com/cleanup"]));
    scene.mended_as_hinted();
}
