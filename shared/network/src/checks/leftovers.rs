//! C08, C23 and C25: what a removed CNI has left behind.

use std::collections::{BTreeMap, BTreeSet};

use upkeep::{finding::Severity, hint::on_node};

use super::{Node, Scene};
use crate::{
    decide::{Item, configs::current},
    problem::Problem,
    topic::Topic,
};

/// The kind of an item, for a list.
fn kind(item: &Item) -> &'static str {
    match item {
        Item::Config(_) | Item::Renamed(..) => "CNI configurations",
        Item::File(_) => "files",
        Item::Link(_) => "links",
        Item::Chain(..) | Item::Rule(..) | Item::Set(_) | Item::Hidden(..) | Item::Nft(_) => "packet filter rules",
        Item::Route(_) | Item::PolicyRule(_) => "routes",
        Item::Program(_) | Item::Pin(_) => "BPF programs",
    }
}

/// C08: items on nodes.
pub fn items(scene: &Scene<'_>, node: &Node<'_>) -> Option<Vec<Problem>> {
    let mut kinds: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for claim in &node.claims {
        kinds.entry(&claim.cni).or_default().insert(kind(&claim.item));
    }
    let removed = kinds.into_iter().filter_map(|(name, kinds)| {
        let entry = scene.catalogue.entry(name)?;
        scene.is_removed(node, entry).then_some((entry, kinds))
    });
    let problems = removed.map(|(entry, kinds)| {
        let kinds: Vec<&str> = kinds.into_iter().collect();
        let text = format!("{} was removed, but left {}", entry.title, kinds.join(", "));
        // Without links and rules, files change no packets.
        let severity = match kinds.as_slice() {
            ["files"] => Severity::Info,
            _ => Severity::Warning,
        };
        Problem::new("C08", Topic::Other, node.name, text)
            .severity(severity)
            .hint(scene.remedy(entry))
    });
    Some(problems.collect())
}

/// C08: custom resources of a CNI without a DaemonSet.
pub fn groups(scene: &Scene<'_>) -> Vec<Problem> {
    let mut problems: Vec<Problem> = Vec::new();
    for entry in scene.catalogue.cnis() {
        let left = scene.groups_left(entry);
        if !left.is_empty() {
            let text = format!(
                "{} has no DaemonSet, but its custom resources still exist: {}",
                entry.title,
                left.join(", ")
            );
            problems.push(
                Problem::of_cluster("C08", Topic::Other, text)
                    .severity(Severity::Info)
                    .hint(scene.remedy(entry)),
            );
        }
    }
    problems
}

/// C23: rules of a removed Flannel hide the addresses of pods from the policies of the new CNI.
pub fn masquerade(scene: &Scene<'_>, node: &Node<'_>) -> Option<Problem> {
    let flannel = scene.catalogue.entry("flannel")?;
    let mut rules = node.local.tables.iter().flat_map(|table| &table.rules);
    let is_active =
        rules.any(|rule| rule.chain == "POSTROUTING" && rule.target().as_deref() == Some("FLANNEL-POSTRTG"));
    let has_successor = current(node.local).is_some_and(|config| !scene.is_leftover(node, config));
    (is_active && has_successor && scene.is_removed(node, flannel)).then(|| {
        let text =
            "rules of the removed Flannel replace the addresses of pods, so that network policies drop their packets";
        let hint = on_node(
            node.name,
            "iptables -t nat -D POSTROUTING -m comment --comment \"flanneld masq\" -j FLANNEL-POSTRTG",
        );
        Problem::new("C23", Topic::Other, node.name, text)
            .severity(Severity::Warning)
            .hint(hint)
    })
}

/// C25: Calico imports old reservations of host-local each time it starts, and can wait for ever.
pub fn addresses(_: &Scene<'_>, node: &Node<'_>) -> Option<Problem> {
    const FOLDER: &str = "/var/lib/cni/networks/k8s-pod-network";
    let local = node.local;
    let mut plugins = current(local)?.plugins.iter();
    let has_own_ipam = plugins.any(|plugin| plugin.ipam.as_deref() == Some("calico-ipam"));
    (has_own_ipam && local.files.contains_key(FOLDER)).then(|| {
        let text = format!("{FOLDER} is left from host-local, so the container upgrade-ipam of Calico may never end");
        let hint =
            on_node(node.name, format!("mv {FOLDER} /root/")).prefixed("after the last pod from that time was deleted");
        Problem::new("C25", Topic::Conflict, node.name, text)
            .severity(Severity::Warning)
            .hint(hint)
    })
}

#[cfg(test)]
mod tests {
    use super::{
        super::testing::{Case, agent, local, sandbox, table, with_calico, with_flannel},
        *,
    };
    use crate::facts::{Backend, CachedResult, Cluster, File, PodError, Process};

    #[test]
    fn c08_items_of_a_removed_cni() {
        let mut case = Case::of(with_flannel());
        let found = case.found("C08");
        assert_eq!(found.len(), 1, "{found:?}");
        assert!(
            found[0]
                .evidence
                .starts_with("node node1: Flannel was removed, but left ")
        );
        assert!(found[0].evidence.contains("links"));
        assert_eq!(
            found[0].hints.to_string(),
            "to remove the rest of Flannel: 'kubectl cni-purge flannel --nodes-only'; to keep Flannel, install the same \
                 version again"
        );
        case.cluster.agents = vec![agent("kube-flannel-ds")];
        assert!(case.found("C08").is_empty());
        // K3s runs Flannel in its own process.
        case.cluster.agents.clear();
        if let Ok(local) = &mut case.machines[0].local {
            local.processes = vec![Process {
                name: "k3s-server".to_owned(),
                ..Process::default()
            }];
        }
        assert!(case.found("C08").is_empty());
    }

    /// `--nodes-only` would refuse the node.
    #[test]
    fn c08_c09_c10_pods_still_use_the_removed_cni() {
        let mut local = with_calico();
        local.runtime.sandboxes = vec![sandbox("s1")];
        local.cache = vec![CachedResult {
            network: "k8s-pod-network".to_owned(),
            sandbox: "s1".to_owned(),
            ..CachedResult::default()
        }];
        let mut case = Case::of(local);
        case.cluster.nodes[0].network_unavailable = Some("CalicoIsDown".to_owned());
        case.cluster.pod_errors = vec![PodError {
            node: "node1".to_owned(),
            namespace: "shop".to_owned(),
            pod: "pod-s1".to_owned(),
            is_stopping: true,
            message: "cni plugin not initialized".to_owned(),
            ..PodError::default()
        }];
        let hint = "to remove the rest of Calico, and stop the pods that use it: 'kubectl cni-purge calico --rescue'; to keep \
                    Calico, install the same version again";
        for id in ["C08", "C09", "C10"] {
            assert_eq!(case.found(id)[0].hints.to_string(), hint, "{id}");
        }
    }

    #[test]
    fn c08_files_alone_do_no_harm() {
        let mut local = local();
        local.files.insert("/var/lib/calico".to_owned(), File::default());
        let found = Case::of(local).found("C08");
        assert_eq!(
            (found[0].severity, found[0].evidence.as_str()),
            (Severity::Info, "node node1: Calico was removed, but left files")
        );
    }

    #[test]
    fn c08_custom_resources_of_a_removed_cni() {
        // Those of cilium.io are from Tetragon.
        let groups = [
            ("crd.projectcalico.org", "ippools"),
            ("apps", "deployments"),
            ("cilium.io", "tracingpolicies"),
        ]
        .map(|(group, plural)| (group.to_owned(), BTreeSet::from([plural.to_owned()])));
        let mut case = Case::of_cluster(Cluster {
            groups: BTreeMap::from(groups),
            ..Cluster::default()
        });
        let found = case.found("C08");
        assert_eq!(
            found[0].evidence,
            "Calico has no DaemonSet, but its custom resources still exist: crd.projectcalico.org"
        );
        case.cluster.agents = vec![agent("canal")];
        assert!(case.found("C08").is_empty());
        case.cluster.agents.clear();
        case.cluster
            .unread
            .insert("daemonsets".to_owned(), "Forbidden".to_owned());
        assert!(case.found("C08").is_empty());
    }

    #[test]
    fn c23_flannel_hides_addresses() {
        let mut local = with_calico();
        local.tables = vec![table(
            Backend::Nft,
            "nat",
            &[
                ":FLANNEL-POSTRTG -",
                "-A POSTROUTING -m comment --comment masq -j FLANNEL-POSTRTG",
            ],
        )];
        let mut case = Case::of(local);
        case.cluster.agents = vec![agent("calico-node")];
        assert_eq!(case.found("C23").len(), 1);
        case.cluster.agents.push(agent("kube-flannel-ds"));
        assert!(case.found("C23").is_empty());
    }

    #[test]
    fn c25_reservations_of_host_local() {
        let with_ipam = |ipam: &str| {
            let mut local = with_calico();
            local.configs[0].plugins[0].ipam = Some(ipam.to_owned());
            let folder = "/var/lib/cni/networks/k8s-pod-network".to_owned();
            local.files.insert(folder, File::default());
            Case::of(local).found("C25")
        };
        assert_eq!(with_ipam("calico-ipam").len(), 1);
        assert!(with_ipam("host-local").is_empty());
    }
}
