//! The denial of a finalizer removal on purpose is final.

use serde_json::json;
use testsupport::{DEFAULT_TIMEOUT, Https, wait_for};

use super::gates::{
    ALL, HOLD, MUTATING, VALIDATING, client, entries, ingress, is_held, nobody, policy, refused, removal, webhook,
    writes,
};
use crate::{
    kit::{finalize, kubectl},
    scene::Scene,
};

const INGRESS: &str = "networking.k8s.io/v1/Ingress";

/// Asserts that a run changes nothing: not the object, its status, or a namespace. `who` is the policy or webhook that
/// denies.
#[track_caller]
fn is_final(scene: &Scene, target: &[&str], who: &str) {
    let mark = scene.cluster.audit().mark();
    let ran = finalize(scene.cluster, &[target, &ALL, &["-o", "json"]].concat()).expect(4);
    let causes = ran.json()["causes"].clone();
    let denied = causes.as_array().unwrap().iter().find(|c| c["id"] == "denied");
    let denied = denied.unwrap_or_else(|| panic!("{causes:#}"));
    assert_eq!(
        (&denied["subject"]["name"], &denied["detail"]),
        (&json!(who), &json!("UPDATE")),
        "{denied:#}"
    );
    let written = writes(scene, mark);
    assert!(written.is_empty(), "{written:#?}");
}

#[test]
fn r20_a_policy_that_keeps_a_finalizer() {
    testsupport::needs!(30, "admission policies");
    let scene = Scene::new("r20-policy");
    ingress(&scene);
    let name = policy(&scene, "networking.k8s.io", "ingresses", HOLD);
    refused(&scene, &["ingress", "web"], &name);
    is_final(&scene, &["ingress/web", "-n", "r20-policy"], &name);
    // A dry run does not promise it either.
    let ran = finalize(scene.cluster, &["ingress/web", "-n", "r20-policy", "--dry-run=server"]);
    assert_run!(ran.expect(0), @r#"
    --- stderr
    ingress.networking.k8s.io r20-policy/web has been Terminating for TIME: 1 cause holds it
    * UPDATE is denied by ValidatingAdmissionPolicy r20-policy-hold (binding r20-policy-hold)
        ValidatingAdmissionPolicy r20-policy-hold (binding r20-policy-hold): alive (it responds: the denial is intentional)
        its message: User "anybody" cannot end a legal hold
        blocks the deletion of ingress.networking.k8s.io r20-policy/web
        possible steps:
          by hand     ask the owner of the webhook or policy to change it; finalize never bypasses it
      after that: ingress.networking.k8s.io r20-policy/web waits for an unknown controller to remove its finalizer example.com/legal-hold
      hint: only the steps marked 'by hand' above help
    --- exit Some(0)
    "#);
    // The policy also holds the namespace. finalize does not change it, not even to trigger its controller.
    scene.delete();
    is_final(&scene, &["ns", "r20-policy"], &name);
    is_held(&scene, INGRESS, "web");
    kubectl(scene.cluster, &["delete", "validatingadmissionpolicybinding", &name]);
    wait_for("the policy to be out of force", DEFAULT_TIMEOUT, || {
        removal(&scene, &["ingress", "web"]).is_empty().then_some(())
    });
    scene.mended_as_hinted();
    kubectl(scene.cluster, &["delete", "validatingadmissionpolicy", &name]);
}

/// A webhook chooses the status and the text of its denial: 404 "not found", 409, 429, or the error of a dead webhook.
#[test]
fn r20_a_webhook_that_denies_with_any_status() {
    let scene = Scene::new("r20-webhook");
    ingress(&scene);
    let denial = std::sync::Arc::new(std::sync::Mutex::new((403, String::from("legal hold"))));
    let says = denial.clone();
    let backend = Https::start(move |asked| {
        let (code, message) = says.lock().unwrap().clone();
        let status = json!({"message": message, "code": code, "reason": "NotFound"});
        Some(json!({"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview",
            "response": {"uid": asked.body["request"]["uid"], "allowed": false, "status": status}}))
    });
    let name = webhook(
        &scene,
        VALIDATING,
        &client(&backend),
        &["UPDATE"],
        "networking.k8s.io",
        "ingresses",
    );
    let before = entries(&scene, VALIDATING, &name);
    refused(&scene, &["ingress", "web"], "legal hold");
    for (code, message) in [
        (403, "legal hold"),
        (404, "ingresses.networking.k8s.io \"web\" not found"),
        (409, "the object has been modified"),
        (
            422,
            "Ingress.networking.k8s.io \"web\" is invalid: spec: Required value",
        ),
        (429, "later"),
        (
            500,
            "Internal error occurred: failed calling webhook \"r20-webhook.example.com\": it is down",
        ),
    ] {
        *denial.lock().unwrap() = (code, message.to_owned());
        is_final(&scene, &["ingress/web", "-n", "r20-webhook"], "r20-webhook.example.com");
    }
    is_held(&scene, INGRESS, "web");
    assert_eq!(entries(&scene, VALIDATING, &name), before);
    scene.cluster.delete(VALIDATING, "", &name);
}

/// The parameter of the policy was deleted with the other objects of the namespace.
#[test]
fn r20_a_policy_whose_parameter_went_with_the_namespace() {
    testsupport::needs!(30, "admission policies");
    let scene = Scene::new("r20-param");
    let name = "r20-param-hold";
    let rule = json!({"apiGroups": [""], "apiVersions": ["v1"], "operations": ["UPDATE"], "resources": ["services"]});
    scene.cluster.create(json!({"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingAdmissionPolicy",
        "metadata": {"name": name}, "spec": {"failurePolicy": "Fail", "paramKind": {"apiVersion": "v1", "kind": "ConfigMap"},
        "validations": [{"expression": "params.data.hold != 'yes'"}], "matchConstraints": {"resourceRules": [rule]}}}));
    let here = json!({"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": scene.name}}});
    scene.cluster.create(
        json!({"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingAdmissionPolicyBinding",
        "metadata": {"name": name}, "spec": {"policyName": name, "validationActions": ["Deny"], "matchResources": here,
        "paramRef": {"name": "settings", "namespace": "r20-param", "parameterNotFoundAction": "Deny"}}}),
    );
    scene.create(
        json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}, "data": {"hold": "no"}}),
    );
    scene.create(
        json!({"apiVersion": "v1", "kind": "Service", "metadata": {"name": "kept", "finalizers": ["example.com/hold"]},
        "spec": {"ports": [{"port": 80}]}}),
    );
    scene.delete();
    refused(&scene, &["service", "kept"], "no params found");
    is_final(&scene, &["ns", "r20-param"], name);
    assert_run!(scene.finalize(&["--dry-run=client"]).expect(0), @"
    --- stderr
    namespace/r20-param has been Terminating for TIME: 1 cause holds it
    * UPDATE is denied by ValidatingAdmissionPolicy r20-param-hold (binding r20-param-hold)
        ValidatingAdmissionPolicy r20-param-hold (binding r20-param-hold): alive (it responds: the denial is intentional)
        its message: failed to configure binding: no params found for policy binding with `Deny` parameterNotFoundAction
        blocks the deletion of service r20-param/kept
        possible steps:
          by hand     parameter settings in namespace r20-param does not exist, so the binding denies every request: ask its owner to re-create the parameter, to set spec.paramRef.parameterNotFoundAction to Allow, or to exclude namespace r20-param in spec.matchResources (kubectl edit validatingadmissionpolicybinding/r20-param-hold)
      after that: service r20-param/kept waits for an unknown controller to remove its finalizer example.com/hold
      hint: only the steps marked 'by hand' above help
    --- exit Some(0)
    ");
    is_held(&scene, "v1/Service", "kept");
    kubectl(scene.cluster, &["delete", "validatingadmissionpolicybinding", name]);
    kubectl(scene.cluster, &["delete", "validatingadmissionpolicy", name]);
}

/// The policy gets the request only after the bypass of a dead webhook. A change through the status would not reach the
/// policy.
#[test]
fn r20_a_policy_behind_a_dead_webhook() {
    testsupport::needs!(30, "admission policies");
    let scene = Scene::new("r20-behind");
    ingress(&scene);
    let hold = policy(&scene, "networking.k8s.io", "ingresses", HOLD);
    refused(&scene, &["ingress", "web"], &hold);
    let name = webhook(
        &scene,
        MUTATING,
        &nobody(),
        &["UPDATE"],
        "networking.k8s.io",
        "ingresses",
    );
    let before = entries(&scene, MUTATING, &name);
    refused(&scene, &["ingress", "web"], "failed calling webhook");
    wait_for("the deletion to be old enough", DEFAULT_TIMEOUT, || {
        let ran = finalize(
            scene.cluster,
            &[
                "ingress/web",
                "-n",
                "r20-behind",
                "--dry-run=client",
                "--force-up-to=strip",
            ],
        );
        ran.says_nothing_of("strip:");
        ran.text().contains("neutralise:").then_some(())
    });
    let mark = scene.cluster.audit().mark();
    let ran = finalize(
        scene.cluster,
        &[&["ingress/web", "-n", "r20-behind"][..], &ALL].concat(),
    )
    .expect(4);
    assert_steps!(ran, @r#"
    ingress.networking.k8s.io r20-behind/web has been Terminating for TIME: 1 cause holds it
    * UPDATE is denied by ValidatingAdmissionPolicy r20-behind-hold (binding r20-behind-hold)
        ValidatingAdmissionPolicy r20-behind-hold (binding r20-behind-hold): alive (it responds: the denial is intentional)
        its message: User "anybody" cannot end a legal hold
        blocks the deletion of ingress.networking.k8s.io r20-behind/web
        possible steps:
          by hand     ask the owner of the webhook or policy to change it; finalize never bypasses it
      after that: ingress.networking.k8s.io r20-behind/web waits for an unknown controller to remove its finalizer example.com/legal-hold
    --- stderr
    taking step neutralise: bypass webhook r20-behind.example.com in namespace r20-behind until the run ends, only for you and the controllers that delete objects
    mutatingwebhookconfiguration.admissionregistration.k8s.io/r20-behind-webhook restored
    changed objects are saved; to restore them: kubectl finalize restore SAVED
    error: ingress.networking.k8s.io r20-behind/web is still held
      hint: only the steps marked 'by hand' above help
    --- exit Some(4)
    "#);
    let written = writes(&scene, mark);
    let to_it = written.iter().filter(|r| r.resource == "ingresses").count();
    assert_eq!(to_it, 0, "{written:#?}");
    is_held(&scene, INGRESS, "web");
    assert_eq!(entries(&scene, MUTATING, &name), before);
    scene.cluster.delete(MUTATING, "", &name);
    kubectl(scene.cluster, &["delete", "validatingadmissionpolicybinding", &hold]);
    kubectl(scene.cluster, &["delete", "validatingadmissionpolicy", &hold]);
}

/// Another path: finalize removes an entry of `spec.finalizers` through the subresource `finalize` of the namespace.
#[test]
fn r20_a_policy_that_keeps_the_finalizer_of_a_namespace() {
    testsupport::needs!(30, "admission policies");
    let scene = Scene::new("r20-spec");
    let path = "/api/v1/namespaces/r20-spec/finalize";
    let mut namespace = scene.cluster.get("v1/Namespace", "", "r20-spec").unwrap();
    namespace["spec"]["finalizers"] = json!(["kubernetes", "example.com/hold"]);
    let put = ["replace", "--raw", path, "-f", "-"];
    crate::kit::kubectl_in(scene.cluster, &put, &namespace.to_string());
    scene.delete();
    let expression =
        "request.userInfo.username != 'admin' || object.spec.finalizers.exists(f, f == 'example.com/hold')";
    let hold = policy(&scene, "", "namespaces/finalize", expression);
    wait_for("the policy and the age", DEFAULT_TIMEOUT, || {
        let ran = scene.finalize(&["--force-up-to=strip", "--dry-run=server", "--timeout=20s"]);
        ran.text().contains(&hold).then_some(())
    });
    let mark = scene.cluster.audit().mark();
    assert_steps!(scene.finalize(&ALL).expect(4), @r#"
    namespace/r20-spec has been Terminating for TIME: 1 cause holds it
    * UPDATE is denied by ValidatingAdmissionPolicy r20-spec-hold (binding r20-spec-hold)
        ValidatingAdmissionPolicy r20-spec-hold (binding r20-spec-hold): alive (it responds: the denial is intentional)
        its message: expression 'request.userInfo.username != 'admin' || object.spec.finalizers.exists(f, f == 'example.com/hold')' resulted in error: no such key: finalizers
        blocks the deletion of namespace/r20-spec
        possible steps:
          by hand     ask the owner of the webhook or policy to change it; finalize never bypasses it
      after that: spec.finalizers of the namespace contains example.com/hold, which the namespace controller does not remove
    --- stderr
    taking step strip: remove example.com/hold from spec.finalizers
    Warning: The namespaces "r20-spec" is forbidden: ValidatingAdmissionPolicy 'r20-spec-hold' with binding 'r20-spec-hold' denied request: expression 'request.userInfo.username != 'admin' || object.spec.finalizers.exists(f, f == 'example.com/hold')' resulted in error: no such key: finalizers
    error: namespace/r20-spec is still held; nothing was changed
      hint: only the steps marked 'by hand' above help
    --- exit Some(4)
    "#);
    let written = writes(&scene, mark);
    assert!(written.iter().all(|r| r.subresource.is_empty()), "{written:#?}");
    kubectl(scene.cluster, &["delete", "validatingadmissionpolicybinding", &hold]);
    kubectl(scene.cluster, &["delete", "validatingadmissionpolicy", &hold]);
    wait_for("the namespace to go", DEFAULT_TIMEOUT, || {
        let ran = scene.finalize(&["--force-up-to=strip"]);
        (ran.code == Some(0)).then_some(())
    });
}

/// The clean-up of orphans must re-create their namespace. If a policy denies that, nothing changes.
#[test]
fn r20_orphans_whose_namespace_may_not_be_created() {
    testsupport::needs!(30, "admission policies");
    let scene = Scene::new("r20-orphans");
    let cluster = scene.cluster;
    scene.config_map("a", &[]);
    kubectl(cluster, &["delete", "namespace", "r20-orphans", "--wait=false"]);
    crate::kit::disarm(cluster, "r20-orphans");
    wait_for("the namespace to be gone", DEFAULT_TIMEOUT, || {
        scene.is_gone().then_some(())
    });
    let name = "r20-orphans-none";
    let rule = json!({"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["namespaces"]});
    cluster.create(
        json!({"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingAdmissionPolicy",
        "metadata": {"name": name}, "spec": {"failurePolicy": "Fail", "matchConstraints": {"resourceRules": [rule]},
        "validations": [{"expression": "object.metadata.name != 'r20-orphans'", "message": "never again"}]}}),
    );
    cluster.create(
        json!({"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingAdmissionPolicyBinding",
        "metadata": {"name": name}, "spec": {"policyName": name, "validationActions": ["Deny"]}}),
    );
    let create = ["create", "namespace", "r20-orphans", "--dry-run=server"];
    wait_for("the policy", DEFAULT_TIMEOUT, || {
        let mut kubectl = assert_cmd::Command::new(cluster.kubectl());
        let said = kubectl
            .env("KUBECONFIG", cluster.kubeconfig())
            .args(create)
            .output()
            .unwrap();
        String::from_utf8_lossy(&said.stderr)
            .contains("never again")
            .then_some(())
    });
    let clean = ["orphans", "r20-orphans", "--clean", "--yes"];
    let mark = cluster.audit().mark();
    assert_steps!(finalize(cluster, &clean).expect(4), @r#"
    --- stderr
    3 objects in namespace r20-orphans, which does not exist: configmap r20-orphans/a, configmap r20-orphans/kube-root-ca.crt, serviceaccount r20-orphans/default
    The namespaces "r20-orphans" is forbidden: ValidatingAdmissionPolicy 'r20-orphans-none' with binding 'r20-orphans-none' denied request: never again
    --- exit Some(4)
    "#);
    let written = writes(&scene, mark);
    assert!(written.iter().all(|r| r.code >= 400), "{written:#?}");
    kubectl(cluster, &["delete", "validatingadmissionpolicybinding", name]);
    kubectl(cluster, &["delete", "validatingadmissionpolicy", name]);
    wait_for("the policy to be out of force", DEFAULT_TIMEOUT, || {
        let mut kubectl = assert_cmd::Command::new(cluster.kubectl());
        let said = kubectl
            .env("KUBECONFIG", cluster.kubeconfig())
            .args(create)
            .output()
            .unwrap();
        said.status.success().then_some(())
    });
    finalize(cluster, &clean).expect(0);
}
