//! The static pods that still use a certificate from before its renewal.

use super::Task;
use crate::facts::{
    Local,
    control_plane::{COMPONENTS, KUBELET, LEAVES, Leaf},
};

/// A pod that starts up to so many seconds before a file is written has read the new one.
const STARTUP: i64 = 3;

/// `tasks` are those of this run on the node. A pod that is not one of kubeadm has the name of the node at its end.
pub fn with_old_certificates(local: &Local, tasks: &[&Task]) -> Vec<String> {
    let is_stale = |pod: &str, leaf: &Leaf| is_issued(tasks, leaf) || was_written_since_start(local, pod, leaf);
    let components = COMPONENTS
        .into_iter()
        .filter(|name| LEAVES.iter().any(|leaf| leaf.holder == *name && is_stale(name, leaf)));
    let others = local.control_plane.static_pods().filter_map(|pod| {
        let name: String = format!("{}-{}", pod.name, local.kubelet_name()?);
        // The kubeconfig of the kubelet only names a certificate, which clients load again.
        let mut mounted = LEAVES
            .iter()
            .filter(|leaf| leaf.name != KUBELET && pod.mounts(leaf, &local.control_plane));
        mounted.any(|leaf| is_stale(&name, leaf)).then_some(name)
    });
    components.map(str::to_owned).chain(others).collect()
}

fn is_issued(tasks: &[&Task], leaf: &Leaf) -> bool {
    tasks
        .iter()
        .any(|task| matches!(task, Task::Issue(all) if all.iter().any(|one| one.leaf == leaf)))
}

fn was_written_since_start(local: &Local, pod: &str, leaf: &Leaf) -> bool {
    let plane = &local.control_plane;
    let times = plane.started.get(pod).zip(plane.written.get(leaf.file));
    times.is_some_and(|(started, written)| (started + STARTUP..=plane.now).contains(written))
}
