//! Last replicas, data that stays behind, and pods that do not come back.

use serde_json::{Value, json};
use testsupport::{Cluster, Ns, Shape};

use super::{node, pods, shown, spare};

/// The last replica of a workload, data that stays behind, and pods that can come back. First one of each, then two.
pub fn missed(cluster: &Cluster) {
    let said = [("one", 1), ("two", 2)].map(|(name, count)| {
        let ns = cluster.namespace(name);
        spare(&ns);
        node(cluster, name, json!({}));
        for index in 0..count {
            let set = |set: &str| format!("{set}{index}");
            let path = json!({"name": "logs", "hostPath": {"path": "/var/log"}});
            let disk = local(&ns, &set("disk"));
            for (kind, ready, shape) in [
                ("only", 1, Shape::new()),
                ("all", 2, Shape::new()),
                ("dns", 1, Shape::new().label("k8s-app", "kube-dns")),
                ("held", 0, Shape::new().finalizer("example.com/hold")),
                ("stays", 0, Shape::new().tolerates_all()),
                ("path", 0, Shape::new().volume(path)),
                ("disk", 0, Shape::new().volume(disk)),
            ] {
                pods(&ns, name, &set(kind), ready, &shape);
            }
        }
        let ran = shown(cluster, &[name]);
        for index in 0..count {
            let at_once = kube::api::DeleteParams::default().grace_period(0);
            cluster.delete_with("v1/Pod", name, &format!("dns{index}-0"), &at_once);
        }
        ran.text()
    });
    assert_text!(said.concat(), @"
    node/one cordoned (dry run)
    evicting pod one/all0-0 (dry run)
    evicting pod one/all0-1 (dry run)
    evicting pod one/disk0-0 (dry run)
    evicting pod one/dns0-0 (dry run)
    evicting pod one/held0-0 (dry run)
    evicting pod one/only0-0 (dry run)
    evicting pod one/path0-0 (dry run)
    evicting pod one/stays0-0 (dry run)
    node/one drained (dry run)
    --- stderr
    node/one: 8 pods leave
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    one   all0-0   evict   30s   fits on 1 node
    one   all0-1   evict   30s   fits on 1 node
    one   disk0-0   evict   30s   fits on no other node
    one   dns0-0   evict   30s   fits on 1 node
    one   held0-0   evict   30s   fits on 1 node
    one   only0-0   evict   30s   fits on 1 node
    one   path0-0   evict   30s   fits on 1 node
    one   stays0-0   evict   30s   fits on 1 node
    Warning: no other node can run the replacement of this pod: the volume of its claim disk0 (kubernetes.io/hostname=one) excludes one-spare (one/disk0-0)
      hint: move its data to a volume that other nodes can use
    Warning: this run evicts the last Ready replica of cluster DNS: one/dns0-0
      hint: scale it up first, so that a replica runs on another node
    Warning: 1 pod has finalizer example.com/hold (owner unknown): one/held0-0
      hint: it stays Terminating until the finalizers are removed; after the eviction, to see who should remove them:
          kubectl finalize pod held0-0 -n one --dry-run=client
    Warning: 1 pod tolerates the cordon and may return to the node: one/stays0-0
      hint: the node may never be empty; remove the toleration, or scale down
    Warning: 1 pod uses hostPath volumes, whose data stays on the node: one/path0-0
      hint: the replacement sees the directories of its new node
    Note: this run evicts all Ready replicas of StatefulSet one/all0, and the last one waits for a Ready replacement: one/all0-0, one/all0-1
    Note: StatefulSet one/only0 has only one replica, so it is down until its replacement is Ready: one/only0-0
    Note: the run can take longer than 30s (the longest grace period, of pod one/all0-0), because finalizers block the deletion of pods
    --- exit Some(0)
    node/two cordoned (dry run)
    evicting pod two/all0-0 (dry run)
    evicting pod two/all0-1 (dry run)
    evicting pod two/all1-0 (dry run)
    evicting pod two/all1-1 (dry run)
    evicting pod two/disk0-0 (dry run)
    evicting pod two/disk1-0 (dry run)
    evicting pod two/dns0-0 (dry run)
    evicting pod two/dns1-0 (dry run)
    evicting pod two/held0-0 (dry run)
    evicting pod two/held1-0 (dry run)
    evicting pod two/only0-0 (dry run)
    evicting pod two/only1-0 (dry run)
    evicting pod two/path0-0 (dry run)
    evicting pod two/path1-0 (dry run)
    evicting pod two/stays0-0 (dry run)
    evicting pod two/stays1-0 (dry run)
    node/two drained (dry run)
    --- stderr
    node/two: 16 pods leave
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    two   all0-0   evict   30s   fits on 1 node
    two   all0-1   evict   30s   fits on 1 node
    two   all1-0   evict   30s   fits on 1 node
    two   all1-1   evict   30s   fits on 1 node
    two   disk0-0   evict   30s   fits on no other node
    two   disk1-0   evict   30s   fits on no other node
    two   dns0-0   evict   30s   fits on 1 node
    two   dns1-0   evict   30s   fits on 1 node
    two   held0-0   evict   30s   fits on 1 node
    two   held1-0   evict   30s   fits on 1 node
    two   only0-0   evict   30s   fits on 1 node
    two   only1-0   evict   30s   fits on 1 node
    two   path0-0   evict   30s   fits on 1 node
    two   path1-0   evict   30s   fits on 1 node
    two   stays0-0   evict   30s   fits on 1 node
    two   stays1-0   evict   30s   fits on 1 node
    Warning: no other node can run the replacement of this pod: the volume of its claim disk0 (kubernetes.io/hostname=two) excludes two-spare (two/disk0-0)
    Warning: no other node can run the replacement of this pod: the volume of its claim disk1 (kubernetes.io/hostname=two) excludes two-spare (two/disk1-0)
      hint: move its data to a volume that other nodes can use
    Warning: this run evicts all 2 Ready replicas of cluster DNS: two/dns0-0, two/dns1-0
      hint: scale it up first, so that a replica runs on another node
    Warning: 2 pods have finalizer example.com/hold (owner unknown): two/held0-0, two/held1-0
      hint: they stay Terminating until the finalizers are removed; after the eviction, to see who should remove them:
          kubectl finalize pod held0-0 -n two --dry-run=client
    Warning: 2 pods tolerate the cordon and may return to the node: two/stays0-0, two/stays1-0
      hint: the node may never be empty; remove the toleration, or scale down
    Warning: 2 pods use hostPath volumes, whose data stays on the node: two/path0-0, two/path1-0
      hint: the replacement sees the directories of its new node
    Note: this run evicts all Ready replicas of 2 workloads, and the last one waits for a Ready replacement: two/all0-0, two/all0-1, two/all1-0, two/all1-1
    Note: 2 workloads have only one replica, so each is down until its replacement is Ready: two/only0-0, two/only1-0
    Note: the run can take longer than 30s (the longest grace period, of pod two/all0-0), because finalizers block the deletion of pods
    --- exit Some(0)
    ");
}

/// A claim for a volume on a local disk of one node.
fn local(ns: &Ns<'_>, name: &str) -> Value {
    let volume = format!("{}-{name}", ns.name());
    let here = json!({"key": "kubernetes.io/hostname", "operator": "In", "values": [ns.name()]});
    let spec = json!({"accessModes": ["ReadWriteOnce"], "storageClassName": ""});
    let mut of_volume = json!({"capacity": {"storage": "1Gi"}, "local": {"path": "/data"},
        "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [here]}]}}});
    testsupport::merge(&mut of_volume, spec.clone());
    ns.cluster().create(
        json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": volume}, "spec": of_volume}),
    );
    let mut of_claim = json!({"volumeName": volume, "resources": {"requests": {"storage": "1Gi"}}});
    testsupport::merge(&mut of_claim, spec);
    ns.create(
        json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": name}, "spec": of_claim}),
    );
    json!({"name": "data", "persistentVolumeClaim": {"claimName": name}})
}

/// Pods whose controllers do not exist.
pub fn lost(cluster: &Cluster) {
    let ns = cluster.namespace("lost");
    node(cluster, "lost-a", json!({}));
    let owner = |version: &str, kind: &str, name: &str| json!({"apiVersion": version, "kind": kind, "name": name, "uid": name, "controller": true});
    let pod = |name: &str, owner: Value| ns.pod(name, &Shape::new().on("lost-a").owner(owner));
    pod("one", owner("apps/v1", "ReplicaSet", "web"));
    pod("two", owner("apps/v1", "ReplicaSet", "web"));
    let two = shown(cluster, &["lost-a"]).text();
    pod("three", owner("apps/v1", "StatefulSet", "db"));
    let three = shown(cluster, &["lost-a"]).text();
    pod("agent", owner("apps/v1", "DaemonSet", "agent"));
    let refused = shown(cluster, &["lost-a"]).text();
    let forced = shown(cluster, &["lost-a", "--force"]).text();
    assert_text!([two, three, refused, forced].concat(), @"
    node/lost-a cordoned (dry run)
    evicting pod lost/one (dry run)
    evicting pod lost/two (dry run)
    node/lost-a drained (dry run)
    --- stderr
    node/lost-a: 2 pods leave
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    lost   one   evict   30s   not replaced: its ReplicaSet no longer exists
    lost   two   evict   30s   not replaced: its ReplicaSet no longer exists
    Warning: 2 pods will not be re-created: their controller ReplicaSet lost/web no longer exists (lost/one, lost/two)
      hint: evacuate saves them first, and then shows how to restore them
    Note: the run takes at most 30s (the longest grace period, of pod lost/one)
    --- exit Some(0)
    node/lost-a cordoned (dry run)
    evicting pod lost/one (dry run)
    evicting pod lost/three (dry run)
    evicting pod lost/two (dry run)
    node/lost-a drained (dry run)
    --- stderr
    node/lost-a: 3 pods leave
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    lost   one   evict   30s   not replaced: its ReplicaSet no longer exists
    lost   three   evict   30s   not replaced: its StatefulSet no longer exists
    lost   two   evict   30s   not replaced: its ReplicaSet no longer exists
    Warning: 3 pods will not be re-created: their controllers no longer exist (ReplicaSet lost/web, StatefulSet lost/db) (lost/one, lost/three, lost/two)
      hint: evacuate saves them first, and then shows how to restore them
    Note: the run takes at most 30s (the longest grace period, of pod lost/one)
    --- exit Some(0)
    --- stderr
    node/lost-a: 3 pods leave, 1 cannot leave now
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    lost   agent   refused   30s   not replaced: its DaemonSet runs one pod per node
    lost   one   evict   30s   not replaced: its ReplicaSet no longer exists
    lost   three   evict   30s   not replaced: its StatefulSet no longer exists
    lost   two   evict   30s   not replaced: its ReplicaSet no longer exists
    Refused: cannot delete Pods of a DaemonSet that no longer exists (use --force to override): lost/agent
    Warning: 3 pods will not be re-created: their controllers no longer exist (ReplicaSet lost/web, StatefulSet lost/db) (lost/one, lost/three, lost/two)
      hint: evacuate saves them first, and then shows how to restore them
    Note: the run takes at most 30s (the longest grace period, of pod lost/agent)
    error: refused to evacuate lost-a; nothing was changed
    --- exit Some(3)
    node/lost-a cordoned (dry run)
    evicting pod lost/agent (dry run)
    evicting pod lost/one (dry run)
    evicting pod lost/three (dry run)
    evicting pod lost/two (dry run)
    node/lost-a drained (dry run)
    --- stderr
    node/lost-a: 4 pods leave
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    lost   agent   evict   30s   not replaced: its DaemonSet runs one pod per node
    lost   one   evict   30s   not replaced: its ReplicaSet no longer exists
    lost   three   evict   30s   not replaced: its StatefulSet no longer exists
    lost   two   evict   30s   not replaced: its ReplicaSet no longer exists
    Warning: deleting Pods of a DaemonSet that no longer exists: lost/agent
    Warning: 3 pods will not be re-created: their controllers no longer exist (ReplicaSet lost/web, StatefulSet lost/db) (lost/one, lost/three, lost/two)
      hint: evacuate saves them first, and then shows how to restore them
    Note: the run takes at most 30s (the longest grace period, of pod lost/agent)
    --- exit Some(0)
    ");
}
