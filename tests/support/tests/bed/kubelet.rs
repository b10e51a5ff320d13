//! A real kubelet on a light host. `make test-kernels` also runs this with cgroup v2.

use serde_json::json;
use testsupport::{CNI_TOOLS, Cluster, Hosts, Kubelet, Options, cgroup_v2};

#[test]
fn a_kubelet_runs_a_pod_in_its_own_cgroup() {
    if !Kubelet::can_run_with(&CNI_TOOLS) {
        return;
    }
    let hosts = Hosts::start(1);
    let cluster = Cluster::start(Options {
        controller_manager: false,
        scheduler: false,
        kwok: false,
        ..Options::default()
    });
    let kubelets = Kubelet::start_all(&cluster, &hosts);
    let ns = cluster.namespace("shop");
    ns.create(
        json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p"}, "spec": {"nodeName": "cp1",
        "hostNetwork": true, "containers": [{"name": "app", "image": "pause", "imagePullPolicy": "Never"}]}}),
    );
    ns.wait_phase("p", "Running");

    let root = cgroup_v2().map_or("/sys/fs/cgroup/memory", |_| "/sys/fs/cgroup");
    let group = std::path::Path::new(root).join(format!("upkeep-hosts-{}", hosts.host(1).ip));
    assert!(group.join("kubepods/besteffort").is_dir());
    drop(kubelets);
    assert!(!group.exists());
}
