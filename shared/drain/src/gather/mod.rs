//! Reads the cluster into [`Facts`]. Decides nothing.
//!
//! The cost depends on the nodes to be drained, not on the cluster: [`first`] reads their pods and what belongs to those,
//! and [`second`] the pods of other nodes that these facts show to be relevant. Independent lists are read together.
//!
//! If required objects cannot be read, the run fails here. Optional ones become `Seen::Unknown`, with a warning.

pub mod access;
pub mod admission;
mod calico;
mod details;
mod lists;
pub mod locks;
pub mod obstacles;
mod owners;
pub mod pods;
pub mod sandboxes;
mod services;
pub mod surge;
mod targets;
pub mod unreachable;
mod webhooks;
pub mod workloads;

use std::collections::{BTreeMap, BTreeSet};

use futures::{FutureExt as _, StreamExt as _, TryStreamExt as _, stream};
use k8s_openapi::{
    api::{core::v1 as core, policy::v1::PodDisruptionBudget},
    jiff::Timestamp,
};
use kube::api::ListParams;
use upkeep::{
    Error, Result,
    client::{Connection, Lost},
    finding::Finding,
    report::ObjRef,
    ui::plural,
};

use self::{
    details::Details,
    locks::{Claims, Locks},
    owners::Owners,
};
use crate::{
    facts::{Budget, Facts, Meta, Node, Partial, Pod, Uid},
    rules::{
        options::{Options, SurgeMode},
        related::PodQueries,
    },
};

pub use self::lists::{Lists, Nodes, on_node};

/// How many requests are sent at the same time if each node or workload needs one.
const AT_ONCE: usize = 16;

/// Reads the nodes, the pods of those to be drained, and the objects that belong to these pods.
///
/// # Errors
/// A node does not exist, a selector is invalid, the server does not respond, or the user may not read nodes and pods.
pub async fn first(
    connection: &Connection,
    lists: &Lists,
    options: &Options,
    locks: &Locks,
) -> Result<(Facts, Claims)> {
    let selected: Vec<Node> = targets::selected(lists, options).await?.unwrap_or_default();
    let names = selected.iter().map(|node| &node.name).chain(&options.names);
    let names: Vec<String> = names.cloned().collect();
    // An error about the nodes comes first, and ends the other lists.
    let ((named, nodes), facts, claims) = futures::try_join!(
        targets::named(lists, &options.names),
        on_nodes(connection, lists, options, &names).map(Ok),
        Claims::read(locks).map(Ok),
    )?;
    let targets: Vec<Node> = [selected, named].concat();
    let facts = Facts {
        confirmed_off: options.confirmed_off.clone(),
        nodes,
        claimed: claims.held(&targets, locks),
        targets,
        ..facts?
    };
    Ok((facts, claims))
}

async fn on_nodes(connection: &Connection, lists: &Lists, options: &Options, names: &[String]) -> Result<Facts> {
    let (facts, hooks) = futures::join!(pods::of_targets(lists, names), webhooks::webhooks(lists));
    let mut facts: Facts = facts?;
    facts.webhooks = hooks?;
    let nodes: BTreeSet<&String> = names.iter().collect();
    let here: Vec<&Pod> = facts.pods.iter().filter(|pod| nodes.contains(&pod.node)).collect();
    let namespaces: BTreeSet<&str> = here.iter().map(|pod| pod.namespace.as_str()).collect();
    let budgets = lists.within::<PodDisruptionBudget, Budget>(&namespaces);
    let (selected, owners, budgets, endpoints, details) = futures::try_join!(
        selected(lists, options, names),
        Owners::read(lists, &here),
        budgets.map(|found| lists.seen::<PodDisruptionBudget, _>(found)),
        services::endpoints(lists, &namespaces, facts.webhooks.items()),
        Details::read(lists, &here, options.delete),
    )?;
    facts.selected = selected;
    facts.budgets = budgets.map(|all| all.into_iter().map(|one| one.served_by(connection)).collect());
    facts.services.endpoints = endpoints;
    owners.add_to(&mut facts);
    details.add_to(&mut facts);
    Ok(facts)
}

/// Reads the relevant pods of other nodes and all pods of the `sample`, then what only some runs need.
///
/// # Errors
/// All but a missing permission.
pub async fn second(
    lists: &Lists,
    facts: &mut Facts,
    sample: BTreeSet<String>,
    options: &Options,
    (claims, locks): (&Claims, &Locks),
) -> Result<()> {
    // An earlier run with --surge may have left it unfinished, whatever the options of this run.
    let was_surged: bool = facts.targets.iter().filter_map(Node::evacuation).any(|run| run.surge);
    // The pods of that surge may have left the node already, and no selector finds the members of etcd.
    if was_surged || (options.delete && facts.targets.iter().any(Node::is_control_plane)) {
        pods::add_all(lists, facts).await?;
    }
    if facts.sample.is_some() {
        let queries = PodQueries::for_checks(facts).into_lists();
        pods::add(lists, facts, &queries, sample).await?;
    }
    facts.now = Timestamp::now();
    services::complete(lists, facts).await?;
    details::complete(lists, facts).await?;
    unreachable::complete(lists, facts).await?;
    workloads::complete(lists, facts).await?;
    if options.delete || facts.silence.is_some() {
        unreachable::attachments(lists, facts).await?;
    }
    if options.delete {
        facts.ebpf_nodes = calico::ebpf_nodes(lists, facts).await?;
    }
    // A run on another node may have scaled a Deployment that also has pods here.
    if options.surge != SurgeMode::Off || was_surged || !facts.marked().is_empty() || surge::may_be_advised(facts) {
        facts.scaling = Some(surge::scaling(lists, facts, claims, locks).await?);
    }
    facts.partial = lists.partial();
    Ok(())
}

/// Adds the pods of these nodes to the sample. Without any, it reads all pods.
///
/// # Errors
/// All but a missing permission.
pub async fn more(lists: &Lists, facts: &mut Facts, nodes: BTreeSet<String>) -> Result<()> {
    if nodes.is_empty() {
        pods::add_all(lists, facts).await?;
    } else {
        let queries = PodQueries::for_checks(facts).into_lists();
        pods::add(lists, facts, &queries, nodes).await?;
    }
    details::complete(lists, facts).await?;
    facts.partial = lists.partial();
    Ok(())
}

/// What `list` finds on these nodes. It gets the parameters that limit a list of pods to one node.
async fn on_each<'a, T, F>(
    nodes: impl IntoIterator<Item = &'a String>,
    list: impl Fn(ListParams) -> F,
) -> kube::Result<Vec<T>>
where
    F: Future<Output = kube::Result<Vec<T>>>,
{
    let each = nodes.into_iter().map(|node| list(on_node(node)));
    stream::iter(each).buffered(AT_ONCE).try_concat().await
}

/// The server parses selectors, so its error 400 means an invalid argument.
pub fn not_a_selector(lists: &Lists, error: &kube::Error, flag: &str) -> Error {
    match error {
        kube::Error::Api(status) if status.code == 400 => {
            Error::usage(format!("{flag} must be a valid label selector")).caused_by(&status.message)
        }
        other => lists.explain(other),
    }
}

/// The server evaluates `--pod-selector`, so that it means the same as in kubectl.
async fn selected(lists: &Lists, options: &Options, targets: &[String]) -> Result<Option<BTreeSet<Uid>>> {
    let Some(selector) = &options.pod_selector else {
        return Ok(None);
    };
    let matching = |here: ListParams| lists.all_metadata::<core::Pod, Meta>(here.labels(selector));
    let found = on_each(targets, matching).await;
    let found = found.map_err(|e| not_a_selector(lists, &e, "--pod-selector=<pod_selector>"))?;
    Ok(Some(found.into_iter().map(|pod| pod.uid).collect()))
}

const NO_BACKENDS_KNOWN: &str = "evacuate may evict the last backend of a webhook or an API";
const NO_ROOM_KNOWN: &str = "evacuate cannot determine whether the pods fit on other nodes";

/// One finding for each kind of object that could not be read, with the consequence.
pub fn gaps(facts: &Facts) -> Vec<Finding> {
    let one = [
        (facts.nodes.unknown(), NO_ROOM_KNOWN),
        (facts.elsewhere.unknown(), NO_ROOM_KNOWN),
        (
            facts.budgets.unknown(),
            "evacuate learns what budgets allow only from the server's responses",
        ),
        (
            facts.daemon_sets.unknown(),
            "evacuate assumes that every DaemonSet exists",
        ),
        (
            facts.webhooks.unknown(),
            "evacuate does not check webhooks that review evictions or new pods",
        ),
        (facts.services.endpoints.unknown(), NO_BACKENDS_KNOWN),
        (facts.services.apis.unknown(), NO_BACKENDS_KNOWN),
        (facts.services.conversions.unknown(), NO_BACKENDS_KNOWN),
        (
            facts.jobs.unknown(),
            "evacuate cannot determine which Jobs fail without their pods",
        ),
        (
            facts.volumes.unknown(),
            "evacuate neither checks volumes nor waits for them",
        ),
        (facts.namespaces.unknown(), NO_ROOM_KNOWN),
        (facts.volume_limits.unknown(), NO_ROOM_KNOWN),
    ];
    let controllers = facts
        .controllers
        .values()
        .map(|seen| (seen.unknown(), "evacuate assumes that their pods are re-created"));
    let workloads = facts.workloads.unread.iter().map(|(resource, reason)| {
        let unknown = ("list", *resource, reason.as_str());
        (Some(unknown), "their missing pods and their operators are unknown")
    });
    let mut gaps = BTreeMap::<(&str, &str, String), Vec<&str>>::new();
    for (unknown, consequence) in one.into_iter().chain(controllers).chain(workloads) {
        if let Some((verb, resource, reason)) = unknown {
            let gap = gaps.entry((consequence, verb, in_short(reason))).or_default();
            gap.push(resource);
        }
    }
    let findings = gaps.into_iter().map(|((consequence, verb, reason), resources)| {
        Finding::warning(
            "cannot-read",
            format!("cannot {verb} {}, so {consequence}: {reason}", resources.join(", ")),
        )
    });
    findings.chain(partly_read(&facts.partial)).collect()
}

/// Shortens the server's message about a missing permission, which repeats the request.
pub fn in_short(reason: &str) -> String {
    let missing = reason.contains(" is forbidden: User ") && reason.contains(" cannot ");
    if missing {
        "not allowed".to_owned()
    } else {
        reason.to_owned()
    }
}

/// So many partly read objects get a finding of their own.
const NAMED: usize = 10;

/// Findings about objects that do not decode: what is unknown about them, and the consequence.
fn partly_read(all: &[Partial]) -> Vec<Finding> {
    let finding = |subjects, evidence| Finding::warning("cannot-decode", evidence).about(subjects);
    let each = all.iter().take(NAMED).map(|partial| {
        let object = &partial.object;
        let lost = partial.lost.text();
        let (kind, so, why) = (&object.kind, consequence(partial), &partial.why);
        let evidence = format!("cannot read {lost} of this {kind}, so {so}: {why}");
        finding(vec![object.clone()], evidence)
    });
    let rest: Vec<ObjRef> = all.iter().skip(NAMED).map(|partial| partial.object.clone()).collect();
    let rest = (!rest.is_empty()).then(|| {
        let many = plural(rest.len(), "more object");
        finding(rest, format!("{many} cannot be read completely"))
    });
    each.chain(rest).collect()
}

fn consequence(partial: &Partial) -> &'static str {
    match (partial.object.kind.as_str(), partial.lost) {
        ("pod", Lost::Status) => "it counts as running and not Ready",
        ("pod", Lost::SpecAndStatus) => "it counts as running, not Ready, and with data in emptyDir",
        ("pod", Lost::AllButName) => "its node is unknown",
        ("node", Lost::Status) => "its kubelet counts as not reporting, and no pod is expected to fit there",
        ("poddisruptionbudget.policy", Lost::Status) => "what it allows now is unknown",
        ("poddisruptionbudget.policy", _) => "only the server's responses show which evictions it forbids",
        _ => "evacuate does not check it",
    }
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use futures::future::pending;

    use super::*;

    #[test]
    fn the_pods_of_several_nodes_are_listed_at_the_same_time() {
        let nodes = vec![String::new(); AT_ONCE + 1];
        let sent = Cell::new(0);
        let never_answers = async |_| {
            sent.set(sent.get() + 1);
            pending::<kube::Result<Vec<()>>>().await
        };
        assert!(on_each(&nodes, never_answers).now_or_never().is_none());
        assert_eq!(sent.get(), AT_ONCE);
    }
}
