//! Unreachable nodes: on which of them pods may be force-deleted, and with what evidence.
//!
//! A kubelet that has stopped reporting does not mean that its machine is powered off: pods may still run there and write
//! to their volumes. Only the user can know, so nothing is forced before the user confirms it.

#[cfg(test)]
mod tests;

use k8s_openapi::jiff::Timestamp;
use upkeep::{
    finding::{Finding, Severity},
    hint::{Hints, run, say},
    node::{self, Doubt, Kubelet, LEASE_HELD, is_cut_off, too_many},
    report::Seen,
    ui::plural,
};

use crate::{
    engine::{
        fence::{SLOW_DETACH, machine::Planned},
        human,
    },
    facts::{Facts, Node, OUT_OF_SERVICE_TAINT, OutOfService, Pod, Ready},
    rules::{commands, options::PoweredOff},
};

/// One unreachable node whose pods are to be force-deleted.
#[derive(Debug, Clone)]
pub struct Fence {
    pub node: String,
    /// Whether the Node object is deleted afterwards.
    pub delete: bool,
    /// Why it counts as unreachable: `Ready is Unknown for 12m, its Lease was last renewed 13m ago`.
    pub evidence: String,
    /// Number of pods to be deleted; with the taint, DaemonSet pods count as well.
    pub pods: usize,
    pub planned: Planned,
}

#[derive(Debug, Default)]
pub struct Fences {
    pub planned: Vec<Fence>,
    pub findings: Vec<Finding>,
}

/// Decides for all nodes of the run. `going` are the planned pods.
pub fn fences(facts: &Facts, going: &[&Pod], said: PoweredOff, delete: bool) -> Fences {
    let mut fences = Fences::default();
    let none_is_silent = facts.targets.iter().all(|n| n.ready != Ready::Unknown);
    for node in &facts.targets {
        match (node.ready, said) {
            (Ready::Unknown, PoweredOff::No) if delete => fences.findings.push(not_to_be_removed(node)),
            // Deleting the Node also deletes every pod that is left on it.
            (Ready::Unknown, PoweredOff::Ask | PoweredOff::Yes) if delete || has_work(facts, node, going) => {
                fences.add(facts, node, going, said, delete)
            }
            (Ready::Unknown, _) => fences.findings.push(silent(facts, node, said)),
            (_, PoweredOff::Yes) => fences.findings.push(reporting(facts, node, none_is_silent)),
            _ => {}
        }
        let forced = fences.planned.iter().any(|f| f.node == node.name);
        if is_left_over(node) && !forced {
            fences.findings.push(left_over(node));
        }
    }
    if !fences.planned.is_empty() {
        fences.findings.extend(cut_off(facts, delete));
    }
    fences
}

/// Whether there are pods or volumes to force off the node, or an interrupted run has started to.
fn has_work(facts: &Facts, node: &Node, going: &[&Pod]) -> bool {
    let mut attached = facts.attachments.items().iter();
    going.iter().any(|p| p.node == node.name) || attached.any(|a| a.node == node.name) || is_left_over(node)
}

/// Whether the out-of-service taint deletes a pod that is not planned.
pub fn is_removed(pod: &Pod) -> bool {
    !pod.tolerates(OUT_OF_SERVICE_TAINT, "NoExecute", "nodeshutdown")
}

/// Whether an interrupted run left its taint on the node.
fn is_left_over(node: &Node) -> bool {
    node.out_of_service() == Some(OutOfService::Ours)
}

/// The last renewal of its Lease.
fn lease<'a>(facts: &'a Facts, node: &Node) -> Option<&'a Seen<Option<Timestamp>>> {
    facts.silence.as_ref()?.leases.get(&node.name)
}

/// `Ready is Unknown for 12m, its Lease was last renewed 13m ago`.
fn evidence(facts: &Facts, node: &Node) -> String {
    let renewed = lease(facts, node).and_then(Seen::known);
    node::evidence(facts.now, node.ready_since, renewed.copied().flatten())
}

impl Fences {
    fn add(&mut self, facts: &Facts, node: &Node, going: &[&Pod], said: PoweredOff, delete: bool) {
        let lease = lease(facts, node);
        if let Some((verb, resource, _)) = lease.and_then(Seen::unknown) {
            self.findings.push(unheard(node, verb, resource, delete));
            return;
        }
        let renewed = lease.and_then(Seen::known).copied().flatten();
        let renewed = renewed.map(Timestamp::as_millisecond);
        // `cut_off` checks the share of unreachable nodes once for all of them.
        let kubelet = Kubelet {
            ready: node.ready,
            renewed,
            unread: None,
            unavailable: None,
        };
        if let Some(Doubt::Renewed(ago)) = node::doubt(&kubelet, facts.now) {
            self.findings.push(just_reported(node, ago));
            return;
        }
        let mut evidence = evidence(facts, node);
        if is_left_over(node) {
            evidence += "; an interrupted evacuation left it tainted as out of service";
        }
        let by_taint = facts.silence.as_ref().is_some_and(|s| s.knows_taint);
        // The taint deletes every pod that does not tolerate it, planned or not.
        let is_planned = |pod: &Pod| going.iter().any(|g| g.uid == pod.uid);
        let goes = |pod: &&Pod| is_planned(pod) || by_taint && is_removed(pod);
        let pods: Vec<&Pod> = facts.pods.iter().filter(|p| p.node == node.name).filter(goes).collect();
        let attached = facts.attachments.items().iter().filter(|a| a.node == node.name);
        let attached: Vec<String> = attached.filter_map(|a| a.volume.clone()).collect();
        // The report of the run does not count these.
        let unplanned = pods.iter().filter(|pod| !is_planned(pod)).count();
        let removed = match unplanned {
            0 => plural(pods.len(), "pod"),
            _ => format!(
                "{} (plus {unplanned} that kubectl drain would ignore, such as DaemonSet pods)",
                plural(pods.len() - unplanned, "pod")
            ),
        };
        let detached = |verb: &str| match attached.len() {
            0 => String::new(),
            count => format!(" and {verb} {}", plural(count, "volume")),
        };
        let how = match node.out_of_service() {
            _ if !by_taint && attached.is_empty() => format!("removes {removed} by deletion with grace period 0"),
            _ if !by_taint => format!("removes {removed} by deletion with grace period 0; {SLOW_DETACH}"),
            Some(OutOfService::Foreign) => format!(
                "removes {removed}{} with the taint node.kubernetes.io/out-of-service, which belongs to another user \
                 or controller and stays",
                detached("detaches")
            ),
            _ => format!(
                "uses the taint node.kubernetes.io/out-of-service to remove {removed}{}, and then removes the taint",
                detached("detach")
            ),
        };
        let confirmed = match said {
            PoweredOff::Yes => " and confirmed to be powered off:",
            _ => ": once you confirm that its machine is powered off,",
        };
        let text = format!(
            "node/{} is unreachable ({evidence}){confirmed} evacuate {how}; disruption budgets do not apply",
            node.name
        );
        self.findings
            .push(Finding::warning("fence", text).about([node.reference()]));
        self.planned.push(Fence {
            node: node.name.clone(),
            delete,
            evidence,
            pods: pods.len(),
            planned: Planned {
                renewed,
                by_taint,
                left_over: is_left_over(node),
                attached,
            },
        });
    }
}

/// Nothing is forced on this node.
fn silent(facts: &Facts, node: &Node, said: PoweredOff) -> Finding {
    let (name, evidence) = (&node.name, evidence(facts, node));
    let text = format!("node/{name} is unreachable ({evidence}): its pods cannot finish terminating");
    let finding = Finding::warning("node-silent", text).about([node.reference()]);
    match said {
        PoweredOff::No => finding.hint(CONFIRM),
        _ => finding,
    }
}

/// The user confirmed it to be powered off, but its kubelet is reporting. If other nodes are unreachable, this one is
/// drained as usual.
fn reporting(facts: &Facts, node: &Node, forbids: bool) -> Finding {
    let since = node.ready_since.map_or_else(String::new, |at| {
        let seconds = facts.now.as_second().saturating_sub(at.as_second());
        format!(" for {}", human(seconds.saturating_mul(1_000)))
    });
    let evidence = format!(
        "node/{} is not powered off: its kubelet is reporting (Ready is {}{since})",
        node.name, node.ready
    );
    let severity = if forbids { Severity::Refusal } else { Severity::Warning };
    Finding::new("not-off", severity, evidence)
        .about([node.reference()])
        .hint(
            "Kubernetes takes up to a minute to notice that a machine is powered off; until then, evacuate evicts its pods \
             as usual",
        )
}

const CONFIRM: &str = "if its machine is definitely powered off, re-run with --powered-off";

fn refusal(id: &'static str, node: &Node, evidence: String, hint: impl Into<Hints>) -> Finding {
    Finding::refusal(id, evidence).about([node.reference()]).hint(hint)
}

/// A kubelet that is back renews its Lease first; the Ready condition follows. `ago` is in milliseconds.
fn just_reported(node: &Node, ago: i64) -> Finding {
    let evidence = format!(
        "node/{} may not be powered off: Ready is Unknown, but its Lease was renewed {} ago",
        node.name,
        human(ago)
    );
    let hint = format!("re-run when the last renewal is {LEASE_HELD} seconds old");
    refusal("not-off", node, evidence, hint)
}

/// Deleting the node would force-delete every pod that is left on it.
fn not_to_be_removed(node: &Node) -> Finding {
    let name = &node.name;
    let evidence = format!("node/{name} is unreachable: deleting it would force-delete pods that may still run there");
    let hint: Hints = say(CONFIRM).and(run("if it is on, to see why", upkeep::ssh::repair_command(name)));
    refusal("node-silent", node, evidence, hint)
}

fn unheard(node: &Node, verb: &str, resource: &str, delete: bool) -> Finding {
    let evidence = format!(
        "node/{} is unreachable, and evacuate cannot determine whether it comes back: you are not allowed to {verb} \
         {resource} in kube-node-lease",
        node.name
    );
    let hint = or_only_evict("ask for this permission", delete);
    refusal("fence-unheard", node, evidence, hint)
}

/// A hint, with the alternative that forces nothing. `--delete` has none: it would delete the pods with the node.
fn or_only_evict(hint: &str, delete: bool) -> String {
    match delete {
        true => hint.to_owned(),
        false => format!(
            "{hint}, or re-run with --powered-off=false to only evict the pods: they stay Terminating until the kubelet \
             reports again"
        ),
    }
}

/// An interrupted run left the taint on the node.
fn left_over(node: &Node) -> Finding {
    let name = &node.name;
    let evidence = format!(
        "an interrupted evacuation left node/{name} tainted as out of service: all its pods would be evicted when the node \
         comes back"
    );
    let hint = run("to undo it", commands::restore(name))
        .and("or, if the machine is still powered off, re-run with --powered-off to continue");
    refusal("fence-unfinished", node, evidence, hint)
}

/// `id` of the finding that prevents forcing any node.
pub const CUT_OFF: &str = "fence-cut-off";

/// If too many nodes are unreachable, the control plane is probably cut off, not the nodes.
fn cut_off(facts: &Facts, delete: bool) -> Option<Finding> {
    let mut hint: Hints = or_only_evict("check the control plane and its network first", delete).into();
    let evidence = match facts.nodes.known() {
        Some(nodes) => {
            let silent: Vec<&str> = nodes
                .iter()
                .filter(|n| n.ready == Ready::Unknown)
                .map(|n| n.name.as_str())
                .collect();
            hint = hint.and(node::how_to_confirm(&silent, "--powered-off").unwrap_or_default());
            let silent = node::unexplained(&silent, &facts.confirmed_off);
            is_cut_off(silent, nodes.len()).then(|| too_many(silent, nodes.len()))?
        }
        None => "cannot determine how many nodes are unreachable, because nodes cannot be listed".to_owned(),
    };
    Some(Finding::refusal(CUT_OFF, evidence).hint(hint))
}
