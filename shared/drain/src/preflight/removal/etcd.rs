//! `--delete` of nodes that run etcd. A Ready node does not prove a healthy member, so no known member is deleted.

use upkeep::{finding::Finding, hint::run, installer::Bundle, ui::command};

use crate::facts::{Facts, Node, Pod, Ready};

/// k3s, RKE2 and RKE set this label.
const ROLE: &str = "node-role.kubernetes.io/etcd";
/// Tenants can create pods in other namespaces.
const NAMESPACES: [&str; 2] = ["kube-system", "openshift-etcd"];

/// Whether its labels or annotations say that it runs a member of etcd.
pub fn has_role(node: &Node) -> bool {
    node.labels.get(ROLE).is_some_and(|value| value != "false")
        || Bundle::ALL
            .iter()
            .any(|bundle| node.annotations.contains_key(bundle.member_name))
}

fn has_label(pod: &Pod, key: &str, value: &str) -> bool {
    pod.labels.get(key).is_some_and(|found| found == value)
}

/// A static pod of kubeadm, RKE2, OpenShift or kOps.
fn is_etcd(pod: &Pod) -> bool {
    let is_named = |key: &&str| {
        ["etcd", "etcd-manager-main", "etcd-manager-events"]
            .iter()
            .any(|name| has_label(pod, key, name))
    };
    pod.mirror && NAMESPACES.contains(&pod.namespace.as_str()) && ["component", "k8s-app", "app"].iter().any(is_named)
}

pub fn member(facts: &Facts, node: &Node) -> Option<Finding> {
    let name = node.name.as_str();
    let pod = facts.pods.iter().find(|pod| pod.node == name && is_etcd(pod));
    let (evacuate, delete) = (
        command("kubectl evacuate", [name]),
        command("kubectl delete node", [name]),
    );
    let check = run(
        "check that the other members keep the quorum",
        command("kubectl etcd-status", []),
    );
    if has_role(node) {
        let evidence =
            format!("node/{name} runs an etcd member: k3s and RKE2 remove it with the Node, which can lose the quorum");
        let hint = check
            .prefixed("for one node at a time")
            .and(run("then", evacuate))
            .and(run("then", delete));
        return Some(
            Finding::refusal("etcd-member", evidence)
                .about([node.reference()])
                .hint(hint),
        );
    }
    let pod = pod?;
    let evidence =
        format!("node/{name} runs an etcd member, which would still count towards quorum after the node is deleted");
    let hint = match has_label(pod, "tier", "control-plane") {
        true => run(
            "to remove its member too, and reset its machine by SSH",
            command("kubectl evacuate", [name, "--reset"]),
        ),
        false => check.and("then remove the node with the tools of your distribution"),
    };
    Some(
        Finding::refusal("etcd-member", evidence)
            .about([pod.reference()])
            .hint(hint),
    )
}

/// The API shows no member at all: Kubespray, Talos and k0s run etcd as a service on the control plane nodes.
pub fn unseen(facts: &Facts) -> Option<Finding> {
    let nodes = facts.nodes.items();
    let all = nodes.iter().filter(|node| node.is_control_plane());
    let (deleted, others): (Vec<&Node>, Vec<&Node>) = all.partition(|node| facts.is_target(&node.name));
    if deleted.is_empty() || nodes.iter().any(has_role) || facts.pods.iter().any(is_etcd) {
        return None;
    }
    let total = deleted.len() + others.len();
    let left = others.iter().filter(|node| node.ready == Ready::True).count();
    let evidence = format!(
        "cannot determine whether etcd runs on the control plane nodes; {left} of {total} would be left and Ready"
    );
    let hint = "if a machine runs an etcd member, remove that member before you shut the machine down";
    // Two nodes tolerate no failure, so going from two to one loses no margin.
    let finding = match left * 2 > total || total == 2 {
        true => Finding::warning("etcd-unknown", evidence).hint(hint),
        false => Finding::refusal("etcd-unknown", evidence)
            .hint(format!("delete one node at a time, while the others are Ready; {hint}")),
    };
    Some(finding.about(deleted.iter().map(|node| node.reference())))
}
