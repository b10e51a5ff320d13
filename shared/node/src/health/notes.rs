//! What is no fault, but belongs on the screen: the parts of a node that are unread, a wrong clock, and a missing serving certificate.

use upkeep::{
    hint::{Hints, Remark, on_node, remark, run},
    ui::{command, list},
};

use super::{
    Reading,
    causes::{
        host,
        rivals::{removal, rivals},
    },
};

/// Functions of `read.sh`, and what they read with which tool.
const PARTS: [(&str, &str); 12] = [
    ("unit", "units (systemctl)"),
    ("addresses", "addresses (ip)"),
    ("listeners", "open ports (ss)"),
    ("runtime", "the runtime (crictl, or curl with HTTP/2)"),
    ("containerd", "the settings of containerd"),
    ("url", "probes (curl)"),
    ("journal", "logs (journalctl)"),
    ("dmesg", "the log of the kernel (dmesg)"),
    ("iptables", "the firewall (iptables-save)"),
    ("disk", "disks (stat)"),
    ("path", "some paths (stat)"),
    ("file", "some files"),
];
const SERVING: &str = "/var/lib/kubelet/pki/kubelet-server-current.pem";

/// After the diagnosis, because only what that has needed counts.
pub(super) fn unread_parts(node: &Reading) -> Option<String> {
    let missed = PARTS.iter().filter(|(function, _)| node.has_missed(function));
    let parts: Vec<&str> = missed.map(|(_, part)| *part).collect();
    (!parts.is_empty()).then(|| {
        format!(
            "not read, because a tool is missing or has failed: {}",
            list(parts, PARTS.len())
        )
    })
}

/// It becomes a fault when the cluster issues a certificate that is not yet valid there.
pub(super) fn clock(node: &Reading) -> Option<Remark> {
    let text: String = host::difference_of_clock(node)?;
    Some(remark(
        text,
        on_node(&node.name, host::SET_CLOCK).prefixed("if yours is right"),
    ))
}

/// The kubelet can choose the other file at its next start.
pub(super) fn second_manifests(node: &Reading) -> impl Iterator<Item = Remark> {
    let all = node
        .static_pods()
        .into_iter()
        .flat_map(|component| rivals(node, component));
    all.map(|(file, _)| {
        let step: Hints = on_node(&node.name, removal(&file));
        remark(
            format!("the kubelet also reads {file}, and can run it instead of the usual manifest"),
            step,
        )
    })
}

/// With `serverTLSBootstrap`, the kubelet runs pods before a user or a controller approves its certificate.
pub(super) fn serving_certificate(node: &Reading) -> Option<Remark> {
    let is_requested: bool = node
        .kubelet_setting("--rotate-server-certificates", "serverTLSBootstrap")
        .is_some_and(|setting| setting.value != "false");
    (is_requested && !node.entry(SERVING)?.exists()).then(|| {
        remark(
            "the kubelet has no serving certificate yet, so kubectl logs and exec fail there",
            run(
                "to find its request, which needs an approval",
                command("kubectl get csr", []),
            ),
        )
    })
}
