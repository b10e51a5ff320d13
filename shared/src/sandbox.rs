//! Pods that cannot stop, because their CNI plugin fails to remove their network.
//!
//! Tenants can write Events. So the plugins show them, and decide nothing by them.

use k8s_openapi::api::core::v1::Event;

use crate::{
    hint::{Hints, run},
    ui::command,
};

/// The reason of the kubelet's Event if it cannot stop a container or a sandbox.
pub const FAILED_KILL: &str = "FailedKillPod";
/// How many characters of a message are shown. The error of the plugin is at its end.
const LONGEST: usize = 500;

/// The latest Event that blames the network for this pod, as evidence.
pub fn network_failure(events: &[Event], uid: &str) -> Option<String> {
    // containerd and CRI-O: "failed to destroy network". dockershim: "networkPlugin cni failed to teardown".
    let blames_network = |text: &str| {
        ["network", "cni", "plugin type="]
            .iter()
            .any(|word| text.to_lowercase().contains(word))
    };
    let failures = events.iter().filter(|event| {
        event.reason.as_deref() == Some(FAILED_KILL)
            && event.involved_object.uid.as_deref() == Some(uid)
            && event.message.as_deref().is_some_and(blames_network)
    });
    let message = failures.max_by_key(|event| &event.last_timestamp)?.message.as_deref()?;
    Some(match message.char_indices().nth_back(LONGEST) {
        Some((at, _)) => format!("Event {FAILED_KILL}: ...{}", &message[at..]),
        None => format!("Event {FAILED_KILL}: {message}"),
    })
}

/// The next step for such a pod on this node.
pub fn hint(node: &str) -> Hints {
    let doctor = command(
        "kubectl cni-purge doctor",
        [format!("--node={node}").as_str(), "--sudo"],
    );
    run("to find out why the CNI plugin fails", doctor)
}
