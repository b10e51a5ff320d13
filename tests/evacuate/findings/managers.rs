//! Other managers of a node, and pods that opt out of evictions.

use serde_json::json;
use testsupport::{Cluster, Shape};

use super::{node, pods, shown, spare};
use crate::{fence::kit::set_ready, scene};

pub fn marks(cluster: &Cluster) {
    let ns = cluster.namespace("marks");
    spare(&ns);
    let annotations = json!({
        "cluster-autoscaler.kubernetes.io/scale-down-disabled": "true",
        "karpenter.sh/do-not-disrupt": "true",
        "karpenter.sh/do-not-consolidate": "true",
    });
    let labels = json!({
        "node-lifecycle.datadoghq.com/enabled": "false",
        "remediation.medik8s.io/exclude-from-remediation": "true",
    });
    node(
        cluster,
        "marks-a",
        json!({"annotations": annotations, "labels": labels}),
    );
    let keep = Shape::new()
        .annotation("cluster-autoscaler.kubernetes.io/safe-to-evict", "false")
        .annotation("karpenter.sh/do-not-disrupt", "true")
        .annotation("karpenter.sh/do-not-evict", "true")
        .annotation("node-lifecycle.datadoghq.com/do-not-evict-pod", "true")
        .annotation("descheduler.alpha.kubernetes.io/prefer-no-eviction", "")
        .label("cluster.x-k8s.io/drain", "skip")
        .label("agones.dev/safe-to-evict", "false");
    pods(&ns, "marks-a", "keep", 2, &keep);
    let finish = Shape::new()
        .annotation("cluster-autoscaler.kubernetes.io/safe-to-evict", "on-completion")
        .label("cluster.x-k8s.io/drain", "wait-completed");
    pods(&ns, "marks-a", "finish", 1, &finish);
    assert_run!(shown(cluster, &["marks-a"]), @"
    node/marks-a cordoned (dry run)
    evicting pod marks/finish-0 (dry run)
    evicting pod marks/keep-0 (dry run)
    evicting pod marks/keep-1 (dry run)
    node/marks-a drained (dry run)
    --- stderr
    node/marks-a: 3 pods leave
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    marks   finish-0   evict   30s   fits on 1 node
    marks   keep-0   evict   30s   fits on 1 node
    marks   keep-1   evict   30s   fits on 1 node
    Warning: the cluster autoscaler and draino must not evict 2 pods (cluster-autoscaler.kubernetes.io/safe-to-evict=false): marks/keep-0, marks/keep-1
    Warning: the cluster autoscaler must let 1 pod finish (cluster-autoscaler.kubernetes.io/safe-to-evict=on-completion): marks/finish-0
    Warning: Karpenter must not disrupt 2 pods (karpenter.sh/do-not-disrupt=true): marks/keep-0, marks/keep-1
    Warning: older versions of Karpenter must not evict 2 pods (karpenter.sh/do-not-evict=true): marks/keep-0, marks/keep-1
    Warning: Cluster API must skip 2 pods when it drains (cluster.x-k8s.io/drain=skip): marks/keep-0, marks/keep-1
    Warning: Cluster API must let 1 pod finish when it drains (cluster.x-k8s.io/drain=wait-completed): marks/finish-0
    Warning: draino must not evict 2 pods (node-lifecycle.datadoghq.com/do-not-evict-pod=true): marks/keep-0, marks/keep-1
    Warning: the descheduler should avoid evicting 2 pods (descheduler.alpha.kubernetes.io/prefer-no-eviction): marks/keep-0, marks/keep-1
    Warning: Agones protects 2 pods from eviction (agones.dev/safe-to-evict=false): marks/keep-0, marks/keep-1
    Warning: the cluster autoscaler must not remove 1 node (cluster-autoscaler.kubernetes.io/scale-down-disabled=true): marks-a
    Warning: Karpenter must not disrupt 1 node (karpenter.sh/do-not-disrupt=true): marks-a
    Warning: older versions of Karpenter must not consolidate 1 node (karpenter.sh/do-not-consolidate=true): marks-a
    Warning: draino must ignore 1 node (node-lifecycle.datadoghq.com/enabled=false): marks-a
    Warning: medik8s must not remediate 1 node, as during maintenance (remediation.medik8s.io/exclude-from-remediation=true): marks-a
      hint: evictions ignore such labels and annotations, so check with their owners
    Note: this run evicts all Ready replicas of StatefulSet marks/keep, and the last one waits for a Ready replacement: marks/keep-0, marks/keep-1
    Note: StatefulSet marks/finish has only one replica, so it is down until its replacement is Ready: marks/finish-0
    Note: the run takes at most 30s (the longest grace period, of pod marks/finish-0)
    --- exit Some(0)
    ");
}

pub fn managers(cluster: &Cluster) {
    let ns = cluster.namespace("medik8s-leases");
    node(cluster, "by-a", json!({"finalizers": ["example.com/machine"]}));
    cluster.delete("v1/Node", "", "by-a");
    node(cluster, "by-b", json!({}));
    set_ready(cluster, "by-b", "False");
    for (name, taint) in [
        ("by-c", "ToBeDeletedByClusterAutoscaler"),
        ("by-d", "karpenter.sh/disrupted"),
    ] {
        node(cluster, name, json!({}));
        let taints = json!({"spec": {"taints": [{"key": taint, "effect": "NoSchedule"}]}});
        cluster.patch("v1/Node", "", name, taints);
    }
    node(
        cluster,
        "by-e",
        json!({"annotations": {"cluster.x-k8s.io/machine": "worker-1"}}),
    );
    node(cluster, "by-f", json!({"labels": {"karpenter.sh/nodepool": "default"}}));
    node(cluster, "by-g", json!({}));
    let kured = ns.daemonset("kured", &Shape::new());
    assert_eq!(kured["kind"], "DaemonSet");
    let owner = json!({"apiVersion": "apps/v1", "kind": "DaemonSet", "name": "kured",
        "uid": kured["metadata"]["uid"], "controller": true});
    ns.pod("kured-g", &Shape::new().on("by-g").owner(owner));
    let lock = json!({"nodeID": "by-g"}).to_string();
    ns.patch(
        "apps/v1/DaemonSet",
        "kured",
        json!({"metadata": {"annotations": {"weave.works/kured-node-lock": lock}}}),
    );
    let reboot = json!({"annotations": {"weave.works/kured-reboot-in-progress": "2026-01-01T00:00:00Z"}});
    node(cluster, "by-h", reboot);
    node(cluster, "by-i", json!({}));
    ns.create(
        json!({"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": {"name": "node-by-i"},
        "spec": {"holderIdentity": "remediator"}}),
    );
    node(cluster, "by-j", json!({}));
    scene::define(cluster, "nodemaintenance.medik8s.io", "v1beta1", "NodeMaintenance");
    testsupport::wait_for("the kind", testsupport::DEFAULT_TIMEOUT, || {
        let maintenance = json!({"apiVersion": "nodemaintenance.medik8s.io/v1beta1", "kind": "NodeMaintenance",
            "metadata": {"name": "repair", "namespace": ns.name()}, "spec": {"nodeName": "by-j"}});
        cluster.try_create(maintenance).ok()
    });
    let all = [
        "by-a", "by-b", "by-c", "by-d", "by-e", "by-f", "by-g", "by-h", "by-i", "by-j",
    ];
    assert_run!(shown(cluster, &all), @"
    node/by-a cordoned (dry run)
    node/by-b cordoned (dry run)
    node/by-c cordoned (dry run)
    node/by-d cordoned (dry run)
    node/by-e cordoned (dry run)
    node/by-f cordoned (dry run)
    node/by-g cordoned (dry run)
    node/by-h cordoned (dry run)
    node/by-i cordoned (dry run)
    node/by-j cordoned (dry run)
    node/by-a drained (dry run)
    node/by-b drained (dry run)
    node/by-c drained (dry run)
    node/by-d drained (dry run)
    node/by-e drained (dry run)
    node/by-f drained (dry run)
    node/by-g drained (dry run)
    node/by-h drained (dry run)
    node/by-i drained (dry run)
    node/by-j drained (dry run)
    --- stderr
    node/by-a: 0 pods leave
    node/by-b: 0 pods leave
    node/by-c: 0 pods leave
    node/by-d: 0 pods leave
    node/by-e: 0 pods leave
    node/by-f: 0 pods leave
    node/by-g: 0 pods leave, 1 other stays
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    medik8s-leases   kured-g   stays
    node/by-h: 0 pods leave
    node/by-i: 0 pods leave
    node/by-j: 0 pods leave
    Warning: deletion of 1 node has already started: by-a
      hint: another user or controller started it; the finalizers of the node show who
    Warning: the kubelet reports 1 node as not Ready: by-b
      hint: pods there can still terminate gracefully, but may take longer
    Warning: the cluster autoscaler is removing 1 node (taint ToBeDeletedByClusterAutoscaler): by-c
    Warning: Karpenter is replacing 1 node (taint karpenter.sh/disrupted): by-d
      hint: it drains and deletes the node itself
    Warning: Cluster API manages 1 node (machine worker-1): by-e
      hint: it may remediate or replace the node meanwhile; to remove the node, delete its Machine
    Warning: Karpenter manages 1 node (node pool default): by-f
      hint: it may add or remove nodes meanwhile; to remove the node, delete its NodeClaim
    Warning: kured has locked 1 node for a reboot (daemonset medik8s-leases/kured): by-g
    Warning: kured is about to reboot 1 node: by-h
      hint: wait for the reboot: kured uncordons the node afterwards, even during this run
    Warning: the node maintenance operator is maintaining 1 node (nodemaintenance repair): by-j
      hint: it also cordons and drains the node; delete the NodeMaintenance to stop it
    Warning: a remediation or maintenance lease holds 1 node (holder remediator): by-i
      hint: another operator is working on the node; wait until it releases the lease
    Warning: ignoring DaemonSet-managed Pods: medik8s-leases/kured-g
    --- exit Some(0)
    ");
}
