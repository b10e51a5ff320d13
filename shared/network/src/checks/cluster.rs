//! C10, C28 and C29: conditions, taints and API versions that a removed CNI has left behind, and agents that do not run.

use upkeep::{
    finding::Severity,
    hint::run,
    ui::{command, command_on},
};

use super::{
    Scene,
    failing::{closer_look, last_errors},
    steps,
};
use crate::{
    catalogue::Entry,
    facts::{Agent, Pod, UnreadyPod},
    problem::Problem,
    topic::Topic,
};

/// C10: the scheduler avoids a node.
pub(crate) fn unavailable_network(scene: &Scene<'_>) -> Vec<Problem> {
    let problems = scene.cluster.nodes.iter().flat_map(|node| {
        let condition = node.network_unavailable.as_ref().map(|reason| {
            let mut cnis = scene.catalogue.cnis();
            let entry = cnis.find(|entry| entry.conditions.contains(reason));
            condition(scene, &node.name, entry, reason)
        });
        let taints = node.taints.iter().filter_map(|taint| {
            let mut cnis = scene.catalogue.cnis();
            let entry = cnis.find(|entry| entry.taints.contains(taint))?;
            (scene.is_installed(entry) == Some(false)).then(|| {
                let text = format!(
                    "no pod starts there: {} was removed, but its taint {taint} is left",
                    entry.title
                );
                Problem::new("C10", Topic::AgentFiles, &node.name, text).hint(scene.remedy(entry))
            })
        });
        condition.into_iter().chain(taints)
    });
    problems.collect()
}

fn condition(scene: &Scene<'_>, node: &str, entry: Option<&Entry>, reason: &str) -> Problem {
    let start = "no pod starts there: the condition NetworkUnavailable is True";
    match entry {
        Some(entry) if scene.is_installed(entry) == Some(false) => Problem::new(
            "C10",
            Topic::AgentFiles,
            node,
            format!("{start}, because {} was removed", entry.title),
        )
        .hint(scene.remedy(entry)),
        Some(entry) => Problem::new(
            "C10",
            Topic::AgentFiles,
            node,
            format!("{start}, because {} does not run", entry.title),
        )
        .hint(run("find its pod", steps::pods_on_node(node))),
        None => Problem::new("C10", Topic::Other, node, format!("{start} ({reason})"))
            .severity(Severity::Warning)
            .hint(run("", command("kubectl describe node", [node]))),
    }
}

/// C28: the API server cannot reach the server of an API group. Namespaces then cannot be deleted.
pub fn apis(scene: &Scene<'_>) -> Vec<Problem> {
    let mut problems: Vec<Problem> = Vec::new();
    for (name, reason) in &scene.cluster.unavailable {
        let group = name.split_once('.').map_or("", |(_, group)| group);
        let mut cnis = scene.catalogue.cnis();
        let Some(entry) = cnis.find(|entry| entry.groups.iter().any(|own| own == group)) else {
            continue;
        };
        let title = &entry.title;
        let (text, hint) = match scene.is_installed(entry) {
            Some(false) => (
                format!("{title} was removed, but its API {name} is left, so namespaces cannot be deleted"),
                command_on("kubectl delete", "apiservice", name, None, &[]),
            ),
            _ => (
                format!("the API {name} of {title} does not answer, so namespaces cannot be deleted: {reason}"),
                command_on("kubectl describe", "apiservice", name, None, &[]),
            ),
        };
        problems.push(
            Problem::of_cluster("C28", Topic::Other, text)
                .severity(Severity::Warning)
                .hint(run("", hint)),
        );
    }
    problems
}

/// C29: pods of an agent are not Ready.
pub fn agents(scene: &Scene<'_>) -> Vec<Problem> {
    let is_of_cni = |agent: &&Agent| {
        scene
            .catalogue
            .cnis()
            .any(|entry| scene.agents(entry).any(|own| own == *agent))
    };
    let agents = scene.cluster.agents.iter().filter(is_of_cni);
    agents
        .flat_map(|agent| agent.unready.iter().map(|pod| unready(scene, agent, pod)))
        .collect()
}

fn unready(scene: &Scene<'_>, Agent { namespace, name, .. }: &Agent, pod: &UnreadyPod) -> Problem {
    let (severity, state): (Severity, String) = match pod.reason.as_str() {
        "" | "PodInitializing" | "ContainerCreating" => (Severity::Warning, String::new()),
        reason => (Severity::Critical, format!(": {reason}")),
    };
    let text: String = format!("the pod of DaemonSet {namespace}/{name} is not Ready{state}");
    let problem = Problem::new("C29", Topic::Agent, &pod.node, text).severity(severity);
    let known: Option<&Pod> = scene
        .pods_on(&pod.node)
        .find(|one| one.id.namespace == *namespace && one.id.name == pod.name);
    if let Some(known) = known
        && let errors = last_errors(scene, known)
        && !errors.is_empty()
    {
        return problem.showing(errors).hint(closer_look(known));
    }
    let (verb, flags): (&str, &[&str]) = match pod.reason.as_str() {
        "CrashLoopBackOff" => ("kubectl logs", &["--all-containers"]),
        _ => ("kubectl describe", &[]),
    };
    problem.hint(run(
        "to see why",
        command_on(verb, "pod", &pod.name, Some(namespace), flags),
    ))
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
        let hint = "to remove the rest of Calico, and stop the pods that use it: 'kubectl cni-purge calico --rescue --sudo'; to \
                    keep Calico, install the same version again";
        assert_eq!(found[0].hints.to_string(), hint);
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
        let hint = found[0].hints.to_string();
        assert!(hint.contains("'kubectl cni-purge cilium --rescue "), "{hint}");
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
            found[0].hints.to_string(),
            "run 'kubectl delete apiservice/v3.projectcalico.org'"
        );
        case.cluster.agents = vec![agent("calico-node")];
        assert!(case.found("C28")[0].evidence.contains("does not answer"));
    }
}
