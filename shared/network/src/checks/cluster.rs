//! C10, C28 and C29: conditions, taints and API versions that a removed CNI has left behind, and agents that do not run.

use upkeep::ui::{command, command_on};

use super::{
    commands,
    context::{Context, Problem, report},
};
use crate::{catalogue::Entry, facts::Agent};
use upkeep::finding::{Finding, Level};

/// C10: the scheduler avoids a node.
pub(crate) fn unavailable_network(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let problems = context.cluster_nodes().flat_map(|node| {
        let condition = node.network_unavailable.as_ref().map(|reason| {
            let mut cnis = context.catalogue.cnis();
            let entry = cnis.find(|entry| entry.conditions.contains(reason));
            condition(context, entry, reason)
        });
        let taints = node.taints.iter().filter_map(|taint| {
            let mut cnis = context.catalogue.cnis();
            let entry = cnis.find(|entry| entry.taints.contains(taint))?;
            (context.is_installed(entry) == Some(false)).then(|| {
                let text = format!(
                    "no pod starts there: {} was removed, but its taint {taint} is left",
                    entry.title
                );
                Problem::new(Level::Crit, text, context.remedy(entry))
            })
        });
        let found: Vec<Problem> = condition.into_iter().chain(taints).collect();
        found.into_iter().map(move |problem| (node.name.as_str(), problem))
    });
    report("C10", findings, problems);
}

fn condition(context: &Context<'_>, entry: Option<&Entry>, reason: &str) -> Problem {
    let start = "no pod starts there: the condition NetworkUnavailable is True";
    match entry {
        Some(entry) if context.is_installed(entry) == Some(false) => Problem::new(
            Level::Crit,
            format!("{start}, because {} was removed", entry.title),
            context.remedy(entry),
        ),
        Some(entry) => Problem::new(
            Level::Crit,
            format!("{start}, because {} does not run", entry.title),
            format!("find its pod: '{}'", commands::pods_on_node()),
        ),
        None => Problem::new(
            Level::Warn,
            format!("{start} ({reason})"),
            command("kubectl describe node NODE", []),
        ),
    }
}

/// C28: the API server cannot reach the server of an API group. Namespaces then cannot be deleted.
pub fn apis(context: &Context<'_>, findings: &mut Vec<Finding>) {
    for (name, reason) in &context.cluster.unavailable {
        let group = name.split_once('.').map_or("", |(_, group)| group);
        let mut cnis = context.catalogue.cnis();
        let Some(entry) = cnis.find(|entry| entry.groups.iter().any(|own| own == group)) else {
            continue;
        };
        let title = &entry.title;
        let (text, hint) = match context.is_installed(entry) {
            Some(false) => (
                format!("{title} was removed, but its API {name} is left, so namespaces cannot be deleted"),
                command_on("kubectl delete", "apiservice", name, None, &[]),
            ),
            _ => (
                format!("the API {name} of {title} does not answer, so namespaces cannot be deleted: {reason}"),
                command_on("kubectl describe", "apiservice", name, None, &[]),
            ),
        };
        findings.push(Finding::new("C28", Level::Warn, text).hint(hint));
    }
}

/// C29: pods of an agent are not Ready.
pub fn agents(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let is_known = |agent: &&Agent| {
        context
            .catalogue
            .cnis()
            .any(|entry| context.agents(entry).any(|own| own == *agent))
    };
    for agent in context.cluster.agents.iter().filter(is_known) {
        let Agent { namespace, name, .. } = agent;
        let here = agent.unready.iter().filter(|pod| context.is_chosen(&pod.node));
        let Some(first) = here.clone().next() else { continue };
        let show = match first.reason.as_str() {
            "CrashLoopBackOff" => command_on(
                "kubectl logs",
                "pod",
                &first.name,
                Some(namespace),
                &["--all-containers"],
            ),
            _ => command_on("kubectl describe", "pod", &first.name, Some(namespace), &[]),
        };
        let problems = here.map(|pod| {
            let (level, state) = match pod.reason.as_str() {
                "" | "PodInitializing" | "ContainerCreating" => (Level::Warn, String::new()),
                reason => (Level::Crit, format!(": {reason}")),
            };
            let text = format!("the pod of DaemonSet {namespace}/{name} is not Ready{state}");
            (
                pod.node.as_str(),
                Problem::new(level, text, format!("'{show}' shows why")),
            )
        });
        report("C29", findings, problems);
    }
}

#[cfg(test)]
mod tests {
    use super::super::testing::{Case, agent, node};
    use crate::facts::Cluster;

    fn calico_is_down() -> Case {
        let mut down = node("node1", "10.0.0.1");
        down.network_unavailable = Some("CalicoIsDown".to_owned());
        Case::of_cluster(Cluster {
            nodes: vec![down, node("node2", "10.0.0.2")],
            ..Cluster::default()
        })
    }

    #[test]
    fn c10_the_condition_of_a_removed_cni() {
        let mut case = calico_is_down();
        let found = case.found("C10");
        assert_eq!(found.len(), 1);
        assert!(found[0].evidence.ends_with("because Calico was removed"));
        let hint = "'kubectl cni-purge calico --rescue --sudo' removes the rest of Calico, and stops the pods that use it; to \
                    keep Calico, install the same version again";
        assert_eq!(found[0].hint.as_deref(), Some(hint));
        case.cluster.agents = vec![agent("calico-node")];
        assert!(case.found("C10")[0].evidence.ends_with("because Calico does not run"));
        // Nobody knows whether it is installed.
        case.cluster.agents.clear();
        case.cluster
            .unread
            .insert("daemonsets".to_owned(), "Forbidden".to_owned());
        assert!(case.found("C10")[0].evidence.ends_with("because Calico does not run"));
        case.cluster.nodes.remove(0);
        assert!(case.found("C10").is_empty());
    }

    #[test]
    fn c10_the_taint_of_a_removed_cni() {
        let mut case = calico_is_down();
        case.cluster.nodes[0].network_unavailable = None;
        case.cluster.nodes[0].taints = vec!["node.cilium.io/agent-not-ready".to_owned(), "other".to_owned()];
        let found = case.found("C10");
        let hint = found[0].hint.clone().unwrap_or_default();
        assert!(hint.starts_with("'kubectl cni-purge cilium --rescue "), "{hint}");
        case.cluster.agents = vec![agent("cilium")];
        assert!(case.found("C10").is_empty());
    }

    #[test]
    fn c28_the_api_of_calico_does_not_answer() {
        let mut case = Case::of_cluster(Cluster::default());
        let add = |case: &mut Case, name: &str| {
            let why = "stale GroupVersion discovery".to_owned();
            case.cluster.unavailable.insert(name.to_owned(), why);
        };
        add(&mut case, "v1beta1.metrics.k8s.io");
        assert!(case.found("C28").is_empty());
        add(&mut case, "v3.projectcalico.org");
        let found = case.found("C28");
        assert_eq!(found.len(), 1);
        assert_eq!(
            found[0].hint.as_deref(),
            Some("kubectl delete apiservice/v3.projectcalico.org")
        );
        case.cluster.agents = vec![agent("calico-node")];
        assert!(case.found("C28")[0].evidence.contains("does not answer"));
    }
}
