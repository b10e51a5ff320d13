//! M3, M4 and F3: members compared with nodes and pods.

use std::collections::{BTreeMap, BTreeSet};

use upkeep::hint::Hints;

use super::{
    super::{
        finding::Finding,
        rows::{Row, State, host},
        verdict::Verdict,
    },
    Context,
    manifests::was_reset,
};
use crate::{
    Version,
    facts::{ETCD_ROLE, Kubernetes, Layout, Node},
};

/// M3: a member whose node does not exist.
pub fn without_node(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let Some(kubernetes) = stacked(context) else { return };
    let (Ok(nodes), Ok(names)) = (&kubernetes.control_planes, &kubernetes.node_names) else {
        return;
    };
    // M1 covers members that never started.
    let rows = context.rows.members.iter();
    for row in rows.filter(|row| row.state != State::Unstarted) {
        let node = row
            .pod
            .as_ref()
            .map_or(row.member.name.as_str(), |pod| pod.node.as_str());
        let has_node = names.contains(node) || nodes.iter().any(|node| runs_on(row, node));
        // A member that is known only by its ID can be on any node.
        let is_nameless = is_nameless(row);
        if has_node || (is_nameless && row.state.works()) || was_reset(context, row) {
            continue;
        }
        let evidence = match is_nameless {
            true => format!("member {} has no etcd pod: its node may be deleted", row.member.id),
            false => format!("no node has the name or an address of member {}", row.member.title()),
        };
        findings.push(Finding::warning("M3", evidence).hint(remove(context, row)));
    }
}

/// M3, while the API server is down: a member whose node was already missing when the nodes were saved.
pub fn gone(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let Some(last) = &context.facts.last_look else { return };
    for row in context.rows.members.iter().filter(|row| is_gone(context, row)) {
        let evidence = format!(
            "member {} had no control plane node {} ago: its node may be deleted",
            row.member.title(),
            last.age(context.facts.began)
        );
        findings.push(Finding::warning("M3", evidence).hint(remove(context, row)));
    }
}

/// Whether a member does not work, and its node was already missing when the nodes were saved.
pub fn is_gone(context: &Context<'_>, row: &Row) -> bool {
    let is_silent = !row.state.works() && !matches!(row.state, State::Unhealthy | State::Unstarted | State::Learner);
    let has_node = |row: &Row, nodes: &BTreeMap<String, String>| {
        let hosts = hosts(row);
        let is_here = |(node, address): (&String, &String)| {
            *node == row.member.name || hosts.contains(node) || hosts.contains(address)
        };
        nodes.iter().any(is_here)
    };
    let last = context.facts.last_look.as_ref();
    let is_read = context.read().any(|(machine, _)| {
        let member = context.member_on(machine);
        member.is_some_and(|member| member.member.id == row.member.id)
    });
    // Without any node of the members, the list is that of another cluster, or has other names.
    let has_some = |nodes: &BTreeMap<String, String>| context.rows.members.iter().any(|row| has_node(row, nodes));
    // Without a client certificate, members that do not answer are known only by their IDs.
    is_silent
        && !is_read
        && !is_nameless(row)
        && last.is_some_and(|last| !has_node(row, &last.nodes) && has_some(&last.nodes))
}

/// How to remove a member for good.
pub fn remove(context: &Context<'_>, row: &Row) -> Hints {
    let id = context.id_to_remove(row);
    let text = match context.verdict {
        Verdict::Lost => "start the other members first, because etcd needs a quorum for this",
        _ => "if its machine is permanently lost, remove the member",
    };
    context.change(text, &["remove", &id])
}

/// What to do with a node that may still have a member. The member list of one member is no reason to delete data.
pub const COMPARE: &str =
    "keep its data: first compare the member list of each member (M7); only if none lists this node, join it again";

/// M4: a control plane node without a member.
pub fn without_member(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let Some(kubernetes) = stacked(context) else { return };
    // A member that is known only by its ID can be on any node.
    if context.rows.members.is_empty() || context.rows.members.iter().any(is_nameless) {
        return;
    }
    let nodes = kubernetes.control_planes.as_deref().unwrap_or_default();
    let has_pod = |node: &Node| kubernetes.pods.iter().any(|pod| pod.node == node.name);
    // Otherwise etcd runs elsewhere.
    if !nodes.iter().any(has_pod) {
        return;
    }
    // In k3s and RKE2, a control plane node can be without etcd.
    let has_roles = context.facts.layout().distribution().is_some();
    for node in nodes
        .iter()
        .filter(|node| !has_roles || node.labels.contains(ETCD_ROLE))
    {
        let is_here = |row: &Row| {
            let pod = row.pod.as_ref();
            row.member.name == node.name || pod.is_some_and(|pod| pod.node == node.name) || runs_on(row, node)
        };
        if !context.rows.members.iter().any(is_here) {
            let evidence = format!("control plane node {} has no etcd member", node.name);
            let hint = match has_pod(node) {
                true => context.for_kubeadm(COMPARE.to_owned()),
                false => context.rejoin("join it again", &node.name),
            };
            findings.push(Finding::warning("M4", evidence).hint(hint));
        }
    }
}

/// F3: a liveness probe that fails during an alarm.
pub fn probes(context: &Context<'_>, findings: &mut Vec<Finding>) {
    // RKE2 writes its manifest at each start.
    let layout = context.facts.layout();
    if layout == Layout::Rke2 {
        return;
    }
    let pods = context.facts.kubernetes.iter().flat_map(|kubernetes| &kubernetes.pods);
    let wrong = pods.filter(|pod| {
        let path = pod.liveness.as_deref().unwrap_or_default();
        path.split('?').next() == Some("/health") && !path.contains("exclude=NOSPACE")
    });
    let names: Vec<&str> = wrong.map(|pod| pod.name.as_str()).collect();
    if !names.is_empty() {
        let evidence = format!(
            "the liveness probe of {} uses /health: during an alarm, the kubelet keeps restarting etcd",
            names.join(", ")
        );
        let oldest = context.rows.members.iter().map(|row| row.version).min().flatten();
        let (first, path) = match oldest {
            Some(version) if version >= Version::new(5, 11) => ("", "/livez"),
            Some(version) if version < Version::new(4, 16) => {
                ("upgrade etcd to 3.4.16 or later, then ", "/health?exclude=NOSPACE")
            }
            _ => ("", "/health?exclude=NOSPACE&serializable=true"),
        };
        let file = if layout == Layout::Kubeadm {
            " in /etc/kubernetes/manifests/etcd.yaml"
        } else {
            ""
        };
        let hint = format!("{first}change the path of the probe to {path}{file}, on one node at a time");
        findings.push(Finding::info("F3", evidence).hint(hint));
    }
}

/// Nodes and members belong together only if etcd runs on control plane nodes (stacked etcd).
fn stacked<'a>(context: &Context<'a>) -> Option<&'a Kubernetes> {
    let kubernetes = context.facts.kubernetes.as_ref();
    kubernetes.filter(|kubernetes| !kubernetes.pods.is_empty())
}

fn is_nameless(row: &Row) -> bool {
    row.member.name.is_empty() && hosts(row).is_empty()
}

fn hosts(row: &Row) -> BTreeSet<String> {
    let urls = row.member.peer_urls.iter().chain(&row.member.client_urls);
    urls.filter_map(|url| host(url)).collect()
}

fn runs_on(row: &Row, node: &Node) -> bool {
    hosts(row)
        .iter()
        .any(|host| *host == node.name || node.addresses.contains(host))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::collections::{BTreeMap, BTreeSet};

    use super::COMPARE;
    use crate::{
        decide::checks::tests::three::Three,
        facts::{Kubernetes, LastLook, Node, Pod},
    };

    fn last(names: &[&str]) -> LastLook {
        LastLook {
            machine_ids: BTreeMap::new(),
            server: "https://10.0.0.100:6443".to_owned(),
            at: jiff::Timestamp::from_second(1_800_000_000 - 7_200).unwrap(),
            nodes: names
                .iter()
                .map(|name| ((*name).to_owned(), (*name).to_owned()))
                .collect(),
        }
    }

    /// A login that is not root reads only metrics. Those of the others contain no names.
    #[test]
    fn m3_a_member_without_a_name_can_be_on_any_node() {
        let mut three = Three::default();
        three.change(3, |member| {
            member.name.clear();
            member.peer_urls.clear();
            member.client_urls.clear();
        });
        three.stop(3);
        three.facts.last_look = Some(last(&["cp1", "cp2", "cp3"]));
        let found = three.findings("M3");
        assert_eq!(found.len(), 0, "{found:?}");
    }

    #[test]
    fn m3_a_node_that_was_deleted_before_the_api_server_failed() {
        // The last one is another cluster.
        for (names, wanted) in [
            (&["cp1", "cp2", "cp3"][..], 0),
            (&["cp1", "cp2"][..], 1),
            (&["a"][..], 0),
        ] {
            let mut three = Three::default();
            three.stop(3);
            three.facts.last_look = Some(last(names));
            let found = three.findings("M3");
            assert_eq!(found.len(), wanted, "{found:?}");
            if let Some(one) = found.first() {
                assert_eq!(
                    one.evidence,
                    "member cp3 had no control plane node 120m ago: its node may be deleted"
                );
            }
        }
    }

    #[test]
    fn m4_a_node_with_an_etcd_pod_keeps_its_data() {
        let hint = |pods: &[&str]| {
            let pod = |node: &&str| Pod {
                name: format!("etcd-{node}"),
                node: (*node).to_owned(),
                ..Pod::default()
            };
            let node = |name: &str| Node {
                name: name.to_owned(),
                ..Node::default()
            };
            let mut three = Three::default();
            three.facts.kubernetes = Some(Kubernetes {
                version: None,
                pods: pods.iter().map(pod).collect(),
                etcd_servers: BTreeMap::new(),
                etcd_overrides: BTreeSet::new(),
                control_planes: Ok(["cp1", "cp4"].map(node).into()),
                node_names: Ok(BTreeSet::new()),
            });
            three.findings("M4").pop().map(|found| found.hints.to_string())
        };
        assert_eq!(hint(&["cp1", "cp4"]).as_deref(), Some(COMPARE));
        assert!(
            hint(&["cp1"])
                .unwrap()
                .starts_with("join it again: 'kubectl evacuate node/")
        );
        // etcd does not run on control plane nodes.
        assert_eq!(hint(&["worker"]), None);
    }
}
