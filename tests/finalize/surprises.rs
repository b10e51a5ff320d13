//! A step says what it destroys, a mistake does not look like success, and ordinary cases have no dead end.

use k8s_openapi::jiff::Timestamp;
use serde_json::{Value, json};
use testsupport::{Cluster, DEFAULT_TIMEOUT, Options, Shape, wait_for};

use crate::{
    asked::typed_on,
    custom::version,
    kit::{self, diagnosed, finalize, kubectl, saved},
    scene::{Scene, alone},
};

fn without_controllers() -> Cluster {
    Cluster::start(Options {
        controller_manager: false,
        scheduler: false,
        kwok: false,
        ..Options::default()
    })
}

fn api_service(namespace: &str) -> Value {
    json!({"apiVersion": "apiregistration.k8s.io/v1", "kind": "APIService", "metadata": {"name": "v1beta1.metrics.k8s.io"},
        "spec": {"group": "metrics.k8s.io", "version": "v1beta1", "groupPriorityMinimum": 100, "versionPriority": 100,
        "insecureSkipTLSVerify": true, "service": {"namespace": namespace, "name": "gone"}}})
}

#[test]
fn a_mistake_in_the_name_is_no_success() {
    let scene = Scene::new("mistyped");
    for name in ["H3", "h3,s", "h3\r"] {
        for words in [&["ns"][..], &["cm"], &["preflight", "ns"], &["orphans"]] {
            finalize(scene.cluster, &[words, &[name]].concat()).expect(2);
        }
    }
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(
        &file,
        include_str!("../stored/format-2/plan.json").replace("\"stored\"", "\"Stored\""),
    )
    .unwrap();
    finalize(scene.cluster, &["--apply", file.path().to_str().unwrap()])
        .expect(2)
        .says("cannot exist");
    finalize(scene.cluster, &["clusterrole", "system:Gone"]).expect(0);
    scene.config_map("mistyped", &["example.com/cleanup"]);
    scene.cluster.delete("v1/ConfigMap", &scene.name, "mistyped");
    finalize(scene.cluster, &["cm", "mistyped"])
        .expect(2)
        .says("--namespace=mistyped");
}

#[test]
fn a_controller_that_deletes_things_needs_its_own_consent() {
    const CONTROLLER: &str = "argocd-application-controller";
    let cluster = without_controllers();
    let ns = cluster.namespace("argocd");
    cluster.create(
        json!({"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
        "metadata": {"name": "applications.argoproj.io"}, "spec": {"group": "argoproj.io", "scope": "Namespaced",
        "versions": [version("v1", true)], "names": {"plural": "applications", "kind": "Application"}}}),
    );
    kubectl(
        &cluster,
        &["wait", "crd/applications.argoproj.io", "--for=condition=Established"],
    );
    kubectl(
        &cluster,
        &[
            "create",
            "clusterrolebinding",
            "argo",
            "--clusterrole=cluster-admin",
            "--serviceaccount=argocd:default",
        ],
    );
    for name in ["asked", "unasked", "allowed"] {
        ns.create(json!({"apiVersion": "argoproj.io/v1", "kind": "Application",
            "metadata": {"name": name, "finalizers": ["resources-finalizer.argocd.argoproj.io"]}}));
    }
    ns.deployment(CONTROLLER, 1, &Shape::new());
    let run_with = |pods: u32| {
        ns.scale("apps/v1/Deployment", CONTROLLER, pods);
        let status = json!({"status": {"replicas": pods, "readyReplicas": pods}});
        cluster.patch_status("apps/v1/Deployment", "argocd", CONTROLLER, status);
    };
    run_with(1);
    finalize(&cluster, &["preflight", "ns", "argocd"])
        .expect(1)
        .says("its pods are deleted first");

    run_with(0);
    kubectl(
        &cluster,
        &["delete", "applications", "--all", "-n", "argocd", "--wait=false"],
    );
    let strip = |name: &'static str| ["application", name, "-n", "argocd", "--force-up-to=strip"];
    let ran = typed_on(&cluster, &strip("asked"), &["n", "y"]).expect(0);
    ran.says("first: back up the data of the deployed objects")
        .says("[loses data]. Do you want to continue? (y/N): n");
    finalize(&cluster, &[&strip("unasked")[..], &["--yes"]].concat()).expect(0);
    assert_eq!(ns.get("apps/v1/Deployment", CONTROLLER).unwrap()["spec"]["replicas"], 0);
    let flag = format!("--start-controller=argocd/{CONTROLLER}");
    let ran = finalize(
        &cluster,
        &[&strip("allowed")[..], &[&flag, "--dry-run=server"]].concat(),
    );
    ran.expect(0).says("taking step repair");
}

#[test]
fn data_and_living_controllers_are_named() {
    let cluster = without_controllers();
    let ns = cluster.namespace("shop");
    cluster.create(
        json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "disk"}, "spec": {
        "capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "hostPath": {"path": "/none"},
        "persistentVolumeReclaimPolicy": "Delete"}}),
    );
    ns.create(
        json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"}, "spec": {
        "volumeName": "disk", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}),
    );
    ns.pod(
        "p",
        &Shape::new()
            .on("w")
            .volume(json!({"name": "d", "persistentVolumeClaim": {"claimName": "data"}})),
    );
    ns.delete("v1/PersistentVolumeClaim", "data");
    let target = ["pvc/data", "-n", "shop"];
    let ran = typed_on(&cluster, &target, &["n"]).expect(3);
    ran.says("[loses data]. Do you want to continue?");
    cluster.paste(&ran.printed("kubectl patch")).expect(0);
    diagnosed(&cluster, &target, "in-use").says_nothing_of("loses data");
    let scratch = Shape::new().on("w").volume(json!({"name": "t", "emptyDir": {}}));
    ns.pod(
        "q",
        &scratch.volume(json!({"name": "d", "persistentVolumeClaim": {"claimName": "data"}})),
    );
    diagnosed(&cluster, &target, "in-use")
        .says("(emptyDir) is deleted")
        .says("loses data");

    ns.create(json!({"apiVersion": "networking.k8s.io/v1", "kind": "Ingress",
        "metadata": {"name": "web", "finalizers": ["ingress.k8s.aws/resources"]},
        "spec": {"defaultBackend": {"service": {"name": "web", "port": {"number": 80}}}}}));
    ns.delete("networking.k8s.io/v1/Ingress", "web");
    cluster.create(json!({"apiVersion": "coordination.k8s.io/v1", "kind": "Lease",
        "metadata": {"name": "aws-load-balancer-controller-leader", "namespace": "kube-system"},
        "spec": {"holderIdentity": "alb-controller", "leaseDurationSeconds": 600,
        "renewTime": format!("{:.6}", Timestamp::now())}}));
    finalize(&cluster, &["ingress/web", "-n", "shop", "--force-up-to=strip"])
        .expect(4)
        .says("may be alive");
}

#[test]
fn the_only_worker_fails() {
    let cluster = without_controllers();
    let ns = cluster.namespace("shop");
    let set_ready = |name: &str, ready: &str| {
        let conditions = json!([{"type": "Ready", "status": ready}]);
        cluster.patch_status("v1/Node", "", name, json!({"status": {"conditions": conditions}}));
    };
    for name in ["cp", "w"] {
        cluster.create(json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name}}));
        set_ready(name, "True");
    }
    let pod = ns.pod("p", &Shape::new().on("w").grace(1));
    ns.delete("v1/Pod", "p");
    ns.create(
        json!({"apiVersion": "v1", "kind": "Event", "metadata": {"name": "kill"}, "reason": "FailedKillPod",
        "message": "KillPodSandboxError: failed to destroy network for sandbox: plugin type=\"calico\" failed",
        "involvedObject": {"kind": "Pod", "name": "p", "namespace": ns.name(), "uid": pod["metadata"]["uid"]}}),
    );
    let ran = diagnosed(
        &cluster,
        &["pod/p", "-n", "shop", "--server", cluster.server()],
        "silent-kubelet",
    );
    ran.says("Event FailedKillPod").says(&format!(
        "'kubectl cni-purge doctor --node=w --sudo --server={}'",
        cluster.server()
    ));

    set_ready("w", "Unknown");
    let run = |more: &[&str]| finalize(&cluster, &[more, &["-n", "shop", "--force-up-to=repair"]].concat());
    run(&["pod/p", "--powered-off"])
        .expect(3)
        .says("--powered-off=w --confirm-off=w'");
    let mut plan = run(&["pod/p", "--powered-off", "--confirm-off=w", "--plan-out=/dev/stdout"])
        .expect(0)
        .json();
    // As format 1 has it.
    plan["evenIfAlive"] = json!(false);
    plan["steps"][0]["change"] = json!({"outOfService": {"node": "w"}});
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, plan.to_string()).unwrap();
    let path = file.path().to_str().unwrap();
    run(&["--apply", path, "--powered-off"])
        .expect(2)
        .says("--powered-off=w'");
    run(&[
        "--apply",
        path,
        "--powered-off=w",
        "--confirm-off=w",
        "--dry-run=server",
    ])
    .expect(0)
    .says("taking step repair");
    run(&["pod/p", "--plan-out", path]).expect(0);
    assert!(!std::fs::read_to_string(path).unwrap().contains("outOfService"));
}

#[test]
fn the_hint_for_a_removed_metrics_server_finishes_in_one_run() {
    let cluster = alone();
    let ns = cluster.namespace("shop");
    ns.create(
        json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a", "finalizers": ["example.com/a"]}}),
    );
    cluster.create(api_service("kube-system"));
    cluster.delete("v1/Namespace", "", "shop");
    diagnosed(&cluster, &["ns", "shop"], "finalizer");
    let flags = ["--force-up-to=strip", "--delete-apiservice=v1beta1.metrics.k8s.io"];
    diagnosed(&cluster, &["ns", "shop"], "apiservice-down").says(&format!("re-run with {}:", flags.join(" ")));
    finalize(&cluster, &["ns", "shop", "--force-up-to=neutralise", "--yes"])
        .expect(4)
        .says("nothing was changed");
    let ran = finalize(&cluster, &[["ns", "shop"], flags].concat()).expect(0);
    assert_eq!(ran.stdout, "namespace/shop is deleted\n");
    assert_eq!(ran.stderr.matches("remove this finalizer").count(), 1, "{}", ran.text());

    let folder = saved(&ran);
    let restore = || finalize(&cluster, &["restore", &folder, "--dry-run=client"]).expect(0);
    restore()
        .says("v1beta1.metrics.k8s.io")
        .says_nothing_of("restore ignores");
    std::fs::write(format!("{folder}/002-configmap-shop-a.yaml"), "edited: true").unwrap();
    restore().says("restore ignores");
}

#[test]
fn a_namespace_held_an_api_and_a_webhook_for_everything() {
    webhook_for_everything(false);
}

#[test]
fn a_webhook_for_everything_has_stopped_the_controller_manager() {
    webhook_for_everything(true);
}

fn webhook_for_everything(elects: bool) {
    let cluster = Cluster::start(Options {
        controller_manager_args: vec![format!("--leader-elect={elects}")],
        scheduler: false,
        kwok: false,
        ..Options::default()
    });
    let ns = cluster.namespace("shop");
    ns.create(
        json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a", "finalizers": ["example.com/a"]}}),
    );
    cluster.create(api_service("shop"));
    cluster.delete("v1/Namespace", "", "shop");
    diagnosed(&cluster, &["ns", "shop"], "finalizer");
    diagnosed(&cluster, &["ns", "shop"], "apiservice-down");
    let before = cluster.create(json!({"apiVersion": "admissionregistration.k8s.io/v1", "kind": "MutatingWebhookConfiguration",
        "metadata": {"name": "all"}, "webhooks": [{"name": "all.example.com", "sideEffects": "None",
        "admissionReviewVersions": ["v1"], "clientConfig": {"service": {"namespace": "shop", "name": "gone"}},
        "rules": [{"operations": ["CREATE", "UPDATE"], "apiGroups": ["*"], "apiVersions": ["*"], "resources": ["*/*"]}]}]}));
    wait_for("the webhook", DEFAULT_TIMEOUT, || {
        cluster
            .try_patch("v1/ConfigMap", "shop", "a", json!({"data": {"a": "b"}}))
            .err()
    });
    if elects {
        diagnosed(&cluster, &["ns", "shop"], "controller-down").says("it also reviews the Lease");
    }
    finalize(&cluster, &["ns", "shop", "--force-up-to=finalize"]).expect(0);
    assert!(cluster.get("v1/Namespace", "", "shop").is_none());
    let after = cluster
        .get(
            "admissionregistration.k8s.io/v1/MutatingWebhookConfiguration",
            "",
            "all",
        )
        .unwrap();
    assert_eq!(after["webhooks"], before["webhooks"]);
}

#[test]
fn the_hint_covers_objects_whose_deletion_has_not_begun() {
    let scene = Scene::new("foreseen");
    scene.config_map("a", &["example.com/cleanup"]);
    scene.cluster.create(
        json!({"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration",
        "metadata": {"name": "foreseen"}, "webhooks": [{"name": "foreseen.example.com", "sideEffects": "None",
        "admissionReviewVersions": ["v1"], "clientConfig": {"service": {"namespace": "default", "name": "gone"}},
        "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "foreseen"}},
        "rules": [{"operations": ["DELETE"], "apiGroups": [""], "apiVersions": ["*"], "resources": ["configmaps"]}]}]}),
    );
    scene.delete();
    scene
        .diagnosed("webhook-down")
        .says("after that: configmap foreseen/a")
        .says("re-run with --force-up-to=strip:");
    scene.mended(&["--force-up-to=strip"]);
}

#[test]
fn a_name_that_looks_like_a_flag_and_knowledge_from_a_pipe() {
    let scene = Scene::new("dashes");
    for name in ["--all", "other"] {
        scene.create(json!({"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "Role", "metadata": {"name": name}}));
    }
    let shell = |script: &str| {
        let mut bash = std::process::Command::new("bash");
        bash.env_clear()
            .envs(scene.cluster.env())
            .args(["-c", script, env!("CARGO_BIN_EXE_kubectl-finalize")]);
        kit::run(bash).expect(0)
    };
    shell(&upkeep::ui::command_on(
        "kubectl delete",
        "role",
        "--all",
        Some(&scene.name),
        &[],
    ));
    let left = scene.cluster.list("rbac.authorization.k8s.io/v1/Role", &scene.name, "");
    assert_eq!(
        left.iter()
            .map(|role| &role["metadata"]["name"])
            .collect::<Vec<&Value>>(),
        ["other"]
    );

    let entry = "[{finalizers: [x.io/a], remover: piped, protects: c, stripped: d, right: e, risk: data}]";
    shell(&format!("$0 explain x.io/a --knowledge <(echo '{entry}')")).says("piped");
}
