//! Overloaded or broken API servers, and the number of requests.

use std::{
    sync::atomic::{AtomicUsize, Ordering},
    time::Duration,
};

use serde_json::json;
use testsupport::{Cluster, Live, Shape};

use crate::{
    gate::Gate,
    kit::{command_with, evacuate, run},
    place::{in_any_order, wherever},
    scene::{evictions, is_cordoned, is_locked, rights},
};

fn evictions_only(request: &str) -> bool {
    request.lines().next().is_some_and(|line| line.contains("/eviction"))
}

#[test]
fn b03_a_connection_that_breaks_is_made_again_and_nothing_is_sent_twice() {
    let cluster = Cluster::shared();
    let ns = cluster.namespace("b03");
    let [a, _b] = ns.nodes(["a", "b"]);
    ns.statefulset("web", 4, &Shape::new().prefers(&a).stops_in("5s"));
    ns.wait_pods_ready(4);
    let link = cluster.link();
    let mark = cluster.audit().mark();
    // Responses are slow, so the evictions arrive, but their responses are lost.
    link.delay(Duration::from_millis(300));
    let mut live = Live::start(command_with(cluster, link.kubeconfig(), &[&a]));
    for pod in 0..4 {
        live.wait_for(&format!("evicting pod b03/web-{pod}"));
    }
    std::thread::sleep(Duration::from_millis(100));
    link.cut();
    live.wait_for("API server");
    std::thread::sleep(Duration::from_secs(1));
    link.heal();
    let ran = live.finish().expect(0);
    let sent = evictions(&ns, mark);
    assert_eq!(sent.len(), 4, "{sent:?}");
    // The API server can cancel a request when its client disconnects. evacuate repeats no eviction that succeeded.
    let again = |codes: &Vec<u16>| codes.iter().rev().skip(1).any(|code| *code == 201);
    assert!(!sent.values().any(again), "{sent:?}");
    assert_eq!(ran.stdout.matches("evicting pod").count(), 4, "{}", ran.text());
    assert_eq!(ns.pods_on(&a), [""; 0]);
}

#[test]
fn b03_a_server_that_is_unavailable_is_asked_again() {
    let cluster = Cluster::shared();
    let ns = cluster.namespace("b03u");
    let [a, _b] = ns.nodes(["a", "b"]);
    ns.statefulset("web", 2, &Shape::new().prefers(&a));
    ns.wait_pods_ready(2);
    let body = r#"{"kind":"Status","apiVersion":"v1","metadata":{},"status":"Failure","message":"etcdserver: request timed out","reason":"ServiceUnavailable","code":503}"#;
    let gate = Gate::before(
        cluster,
        6,
        evictions_only,
        "503 Service Unavailable",
        "application/json",
        body,
    );
    let mark = cluster.audit().mark();
    let ran = gate.run(&[&a]).expect(0);
    assert_run!(in_any_order(&wherever(&ran)), @"
    evicting pod b03u/web-0
    evicting pod b03u/web-1
    node/b03u-a cordoned
    node/b03u-a drained
    pod/web-0 evicted
    pod/web-1 evicted
    --- stderr
    Warning: the API server is failing; retrying: etcdserver: request timed out
    b03u-a: drained in TIME; 2 pods removed: WHERE
      hint: after the maintenance:
          kubectl evacuate b03u-a --uncordon
    --- exit Some(0)
    ");
    assert_eq!(gate.turned_away(), 6);
    let sent = evictions(&ns, mark);
    assert_eq!(sent.values().flatten().collect::<Vec<_>>(), [&201, &201], "{sent:?}");
}

/// The response of API Priority and Fairness: plain text without a cause, and one second to wait.
#[test]
fn b06_a_429_without_a_cause_is_throttling_and_no_budget() {
    let cluster = Cluster::shared();
    let ns = cluster.namespace("b06");
    let [a, _b] = ns.nodes(["a", "b"]);
    ns.statefulset("web", 2, &Shape::new().prefers(&a));
    ns.pdb("web", json!({"maxUnavailable": 2}));
    ns.wait_pods_ready(2);
    let body = "Too many requests, please try again later.\n";
    let gate = Gate::before(
        cluster,
        3,
        evictions_only,
        "429 Too Many Requests\r\nretry-after: 1",
        "text/plain",
        body,
    );
    // If evacuate took the response for a blocking budget, this flag would end the run.
    let ran = gate.run(&[&a, "--on-blocked=fail"]).expect(0);
    assert_run!(in_any_order(&wherever(&ran)), @"
    evicting pod b06/web-0
    evicting pod b06/web-1
    node/b06-a cordoned
    node/b06-a drained
    pod/web-0 evicted
    pod/web-1 evicted
    --- stderr
    Warning: the API server is throttling requests (429); retrying in 1s
    b06-a: drained in TIME; 2 pods removed: WHERE
      hint: after the maintenance:
          kubectl evacuate b06-a --uncordon
    --- exit Some(0)
    ");
    assert_eq!(gate.turned_away(), 3);
    assert!(ran.took >= Duration::from_secs(1), "{:?}", ran.took);
    assert_eq!(ns.pods_on(&a), [""; 0]);
}

#[test]
fn b15_110_pods_take_at_most_136_requests() {
    let cluster = Cluster::shared();
    let ns = cluster.namespace("b15");
    let [a, b] = ns.nodes(["a", "b"]);
    ns.replicaset("web", 110, &Shape::new().prefers(&a).stops_in("2s"));
    let before = ns.wait_pods_ready(110);
    assert!(before.iter().all(|p| p["spec"]["nodeName"] == a));
    let config = cluster.user_kubeconfig("b15", &rights(&[]));
    let mark = cluster.audit().mark();
    let ran = run(command_with(cluster, &config, &[&a])).expect(0);
    let mut requests = cluster.audit().since(mark, crate::scene::AGENT);
    requests.retain(|r| r.user == "b15");
    // A busy server ends watches, and the plugin rightly resumes them.
    let mut watched = std::collections::BTreeSet::new();
    requests.retain(|r| r.verb != "watch" || watched.insert(r.uri.split('?').next().map(str::to_owned)));
    let shown: Vec<_> = requests
        .iter()
        .filter(|r| r.subresource != "eviction")
        .map(|r| (&r.verb, &r.uri))
        .collect();
    assert_eq!(requests.len() - shown.len(), 110, "one eviction for each pod");
    assert!(shown.len() <= 26, "{} requests besides: {shown:#?}", shown.len());
    assert_eq!(ran.stdout.lines().filter(|l| l.ends_with(" evicted")).count(), 110);
    crate::scene::wait_all_on(&ns, &b, 110);
}

/// A proxy that does not support watches. evacuate uses lists, and does not overload the proxy.
#[test]
fn b03_watches_that_end_at_once_are_replaced_by_lists() {
    let cluster = Cluster::shared();
    let ns = cluster.namespace("b03w");
    let [a, b] = ns.nodes(["a", "b"]);
    ns.replicaset("web", 3, &Shape::new().prefers(&a).stops_in("1s"));
    ns.wait_pods_ready(3);
    let watches = |request: &str| request.contains("watch=");
    let gate = Gate::before(cluster, usize::MAX, watches, "200 OK", "application/json", "");
    let ran = gate.run(&[&a, "--timeout=100s"]).expect(0);
    assert!(gate.turned_away() < 100, "{} watches", gate.turned_away());
    ran.says_nothing_of("webhook");
    crate::scene::wait_all_on(&ns, &b, 3);
}

/// The same with a server that refuses watches.
#[test]
fn b03_watches_that_fail_are_replaced_by_lists() {
    let cluster = Cluster::shared();
    let ns = cluster.namespace("b03f");
    let [a, b] = ns.nodes(["a", "b"]);
    ns.replicaset("web", 3, &Shape::new().prefers(&a).stops_in("1s"));
    ns.wait_pods_ready(3);
    let watches = |request: &str| request.contains("watch=");
    let gate = Gate::before(cluster, usize::MAX, watches, "502 Bad Gateway", "text/html", "<html>");
    let ran = gate.run(&[&a, "--timeout=100s"]).expect(0);
    ran.says("API server");
    crate::scene::wait_all_on(&ns, &b, 3);
}

#[test]
fn b03_taking_back_the_cordon_is_tried_again() {
    let cluster = Cluster::shared();
    let ns = cluster.namespace("b03u");
    let [a] = ns.nodes(["a"]);
    ns.statefulset("db", 1, &Shape::new().prefers(&a));
    ns.pdb("db", json!({"minAvailable": 1}));
    ns.wait_pods_ready(1);
    // The first merge patch is the cordon.
    static PATCHES: AtomicUsize = AtomicUsize::new(0);
    let undoing = |head: &str| {
        let line = head.lines().next().unwrap_or_default();
        let node = line.starts_with("PATCH /api/v1/nodes/") && !line.contains("/status");
        let patch = node && head.contains("application/merge-patch+json");
        patch && PATCHES.fetch_add(1, Ordering::Relaxed) > 0
    };
    let gate = Gate::before(cluster, 1, undoing, "503 Service Unavailable", "text/plain", "busy");
    let args = [
        a.as_str(),
        "--on-blocked=wait",
        "--uncordon-on-abort",
        "--timeout=3s",
        "--allow-outage",
    ];
    let ran = gate.run(&args).expect(5);
    assert!(ran.stdout.contains(&format!("node/{a} uncordoned\n")), "{}", ran.text());
    assert_eq!(gate.turned_away(), 1);
    assert!(!is_cordoned(cluster, &a) && !is_locked(cluster, &a));
}

/// The warning appears once, in every kind of run.
#[test]
fn a_server_that_was_not_tested_is_named_once() {
    let cluster = Cluster::shared();
    let ns = cluster.namespace("untested");
    let [a] = ns.nodes(["a"]);
    let version = r#"{"major": "1", "minor": "18+", "gitVersion": "v1.18.7-eks-1"}"#;
    let asks = |head: &str| head.starts_with("GET /version ");
    let gate = Gate::before(cluster, usize::MAX, asks, "200 OK", "application/json", version);
    let runs = [&["--dry-run=client"][..], &[], &["--uncordon"]];
    let said = runs.map(|args| gate.run(&[&[a.as_str()], args].concat()).expect(0).text());
    assert_text!(said.concat(), @"
    node/untested-a cordoned (dry run)
    node/untested-a drained (dry run)
    --- stderr
    Warning: the server runs Kubernetes v1.18.7-eks-1, but kubectl-evacuate is only tested with 1.20 to 1.37
    node/untested-a: 0 pods leave
    --- exit Some(0)
    node/untested-a cordoned
    node/untested-a drained
    --- stderr
    Warning: the server runs Kubernetes v1.18.7-eks-1, but kubectl-evacuate is only tested with 1.20 to 1.37
    untested-a: drained in TIME; 0 pods removed
      hint: after the maintenance:
          kubectl evacuate untested-a --uncordon
    --- exit Some(0)
    node/untested-a uncordoned
    --- stderr
    Warning: the server runs Kubernetes v1.18.7-eks-1, but kubectl-evacuate is only tested with 1.20 to 1.37
    node/untested-a: removed conditions DrainInProgress, Drained
    --- exit Some(0)
    ");
    let ran = evacuate(cluster, &[&a, "--dry-run=client"]).expect(0);
    assert_run!(ran, @"
    node/untested-a cordoned (dry run)
    node/untested-a drained (dry run)
    --- stderr
    node/untested-a: 0 pods leave
    --- exit Some(0)
    ");
}
