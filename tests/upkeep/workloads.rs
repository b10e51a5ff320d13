//! Workloads, Services and budgets.

use serde_json::{Value, json};
use testsupport::{Cluster, Options, Ran, Shape};

use crate::kit::{LONG_AGO, ids, last_line, pod_of, service, status, upkeep, waiting};

fn with_port() -> Shape {
    Shape::new().spec(
        json!({"containers": [{"name": "app", "image": "x", "ports": [{"name": "http", "containerPort": 8080}]}]}),
    )
}

#[test]
fn ordinary_life_is_no_problem_and_the_published_role_only_reads() {
    let cluster = Cluster::start(Options::default());
    let ns = cluster.namespace("shop");
    ns.nodes(["a", "b"]);
    ns.deployment("web", 2, &with_port());
    ns.wait_pods_ready(2);
    ns.pdb("web", json!({"maxUnavailable": 1}));
    service(&ns, "web", "web", json!("http"));
    ns.deployment("asleep", 0, &Shape::new());
    service(&ns, "asleep", "asleep", json!(80));
    ns.job("done", 1, &Shape::new().ends("Succeeded", "0s"));
    pod_of(&ns, "done", |pod| pod["status"]["phase"] == "Succeeded");
    let viewer = cluster.user_with_roles("viewer", &["upkeep"]);
    let as_viewer: String = format!("--kubeconfig={}", viewer.display());

    let mark = cluster.audit().mark();
    let ran: Ran = upkeep(&cluster, &as_viewer).expect(0);
    assert!(
        ran.stdout.starts_with("No problems found in cluster testbed ("),
        "{}",
        ran.text()
    );
    assert_eq!(
        Vec::from_iter(ran.stdout.lines().skip(2)),
        [
            "ok        Control plane  the API server is ready",
            "skipped   etcd           its members are hidden, but the API server reaches them",
            "ok        Nodes          all 2 are Ready",
            "ok        Pod network    no node reports a fault; traffic is untested",
            "ok        Workloads      all 2 pods are Ready",
            "ok        Deletions      no namespace, pod, workload or volume is stuck",
            "skipped   Machines       add --sudo to check disks and certificates by SSH",
        ]
    );
    assert_eq!(ran.stderr, "");
    upkeep(&cluster, "").expect(0);
    let requests = cluster.audit().since(mark, "kubectl-");
    assert!(
        requests.len() > 20 && requests.iter().all(|one| !one.is_write() && one.code != 403),
        "{requests:#?}"
    );

    // A rollout, and a pod that has only just found no node.
    ns.deployment("slow", 1, &Shape::new().never_ready());
    ns.deployment("large", 1, &Shape::new().requests("9999", "1Gi"));
    pod_of(&ns, "large", |pod| pod["status"]["conditions"][0]["status"] == "False");
    let seen: Value = upkeep(&cluster, "-o json").expect(0).json();
    assert_eq!(
        (status(&seen, "workloads"), &seen["verdict"]),
        ("starting", &json!("OK"))
    );
}

#[test]
fn problems_are_grouped_by_cause_and_each_command_runs() {
    let cluster = Cluster::start(Options::default());
    let ns = cluster.namespace("shop");
    ns.nodes(["a"]);
    ns.deployment("web", 1, &with_port());
    ns.wait_pods_ready(1);
    ns.pdb("web", json!({"minAvailable": 1}));
    service(&ns, "typo", "wbe", json!(8080));
    service(&ns, "named", "web", json!("https"));
    service(&ns, "numbered", "web", json!(80));
    ns.statefulset("database", 1, &Shape::new().requests("9999", "1Gi"));
    pod_of(&ns, "database", |pod| {
        pod["status"]["conditions"][0]["status"] == "False"
    });
    let mut conditions: Value = ns.get("v1/Pod", "database-0").unwrap()["status"]["conditions"].take();
    conditions[0]["lastTransitionTime"] = json!(LONG_AGO);
    cluster.patch_status(
        "v1/Pod",
        ns.name(),
        "database-0",
        json!({"status": {"conditions": conditions}}),
    );
    waiting(&ns, "cart", "CrashLoopBackOff", "");
    waiting(&ns, "mail", "CrashLoopBackOff", "");
    waiting(&ns, "search", "ImagePullBackOff", "no such image\u{1b}[2J");

    let seen: Value = upkeep(&cluster, "-o json").expect(1).json();
    let wanted = [
        "pods-unschedulable",
        "pods-image",
        "pods-crashing",
        "budget-never",
        "service-selector",
        "service-port",
    ];
    assert_eq!(ids(&seen), wanted);
    let subjects = |place: usize| seen["findings"][place]["subjects"].as_array().unwrap().len();
    assert_eq!([subjects(2), subjects(5)], [2, 2]);

    let ran: Ran = upkeep(&cluster, "").expect(1);
    ran.says("has 6 problems")
        .says("they fit on no node: statefulset.apps shop/database (no Ready pod)")
        .says("Insufficient cpu")
        .says("-o wide shows 2 more problems")
        .says_nothing_of("\u{1b}");
    assert_eq!(last_line(&ran), "kubectl describe pod/database-0 -n shop");
    upkeep(&cluster, "-o wide").expect(1).says("its selector is app=wbe");
    for finding in seen["findings"].as_array().unwrap() {
        let line: &str = finding["hints"][0]["command"].as_str().unwrap();
        // A simulated kubelet has no logs.
        let line: String = line
            .replace("kubectl logs", "kubectl get")
            .split(" -c ")
            .next()
            .unwrap()
            .to_owned();
        cluster.paste(&format!("EDITOR=true {line}")).expect(0);
    }
}

#[test]
fn a_quota_that_keeps_pods_from_being_created_is_shown() {
    let cluster = Cluster::start(Options::default());
    let ns = cluster.namespace("shop");
    ns.create(json!({"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "none"}, "spec": {"hard": {"pods": "0"}}}));
    ns.deployment("web", 1, &Shape::new());
    service(&ns, "web", "web", json!(80));
    assert_eq!(ids(&crate::kit::wait_finding(&cluster, "no-pods")), ["no-pods"]);
    let ran: Ran = upkeep(&cluster, "").expect(1);
    cluster
        .paste(last_line(ran.says("quota")))
        .expect(0)
        .says("ReplicaFailure");
}
