//! Reads the cluster into [`Facts`], all lists at the same time. Decides nothing.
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
pub mod sandboxes;
mod services;
pub mod surge;
pub mod unreachable;
mod webhooks;
pub mod workloads;

use std::collections::{BTreeMap, BTreeSet};

use futures::{
    StreamExt as _, TryStreamExt as _,
    future::{join_all, join3, try_join, try_join3},
    stream,
};
use k8s_openapi::{
    api::{core::v1 as core, policy::v1::PodDisruptionBudget},
    jiff::Timestamp,
};
use kube::api::{Api, ListParams};
use upkeep::{
    Error, Result,
    client::{Connection, Lost},
    finding::Finding,
    report::{ObjRef, Seen},
    ui::{command, plural},
};

use self::locks::{Claims, Locks};
use crate::{
    facts::{Budget, Facts, Meta, Node, Partial, Pod, Uid},
    rules::options::{Options, SurgeMode},
};

pub use self::lists::{Lists, Nodes, on_node};

/// How many lists are read at the same time if each node needs one.
const AT_ONCE: usize = 16;

/// Reads everything that preflight needs.
///
/// # Errors
/// A node does not exist, a selector is invalid, the server does not respond, or the user may not read nodes and pods.
pub async fn gather(connection: &Connection, options: &Options, locks: &Locks) -> Result<Facts> {
    let lists = Lists::new(connection, options.chunk);
    let pods = lists.seen_all::<core::Pod, _>(Pod::from);
    let budgets = lists.seen_all::<PodDisruptionBudget, _>(|budget| Budget::from(budget).served_by(connection));
    let needed = try_join3(first_targets(&lists, options), pods, budgets);
    let useful = join3(
        lists.seen_all::<core::Node, _>(Node::from),
        webhooks::webhooks(&lists),
        services::endpoints(&lists),
    );
    let (needed, (nodes, hooks, endpoints), claims) = join3(needed, useful, Claims::read(locks)).await;
    let ((first, pods, budgets), nodes) = (needed?, nodes?);
    let targets = targets(&lists, first, &options.names, &nodes).await?;
    let (pods, elsewhere) = match pods {
        Seen::Known(pods) => (pods, Seen::Known(())),
        Seen::Unknown { verb, reason, .. } => {
            let resource = "pods of other nodes".to_owned();
            let here = pods_of(&lists, &targets).await?;
            (here, Seen::Unknown { verb, resource, reason })
        }
    };
    let mut facts = Facts {
        now: Timestamp::now(),
        confirmed_off: options.confirmed_off.clone(),
        nodes,
        budgets,
        webhooks: hooks?,
        claimed: claims.held(&targets, locks),
        targets,
        pods,
        elsewhere,
        ..Facts::default()
    };
    facts.selected = selected(&lists, options, &facts.targets).await?;
    facts.services.endpoints = endpoints?;
    services::complete(&lists, &mut facts).await?;
    let wanted = owners::Wanted::of(&facts);
    let details = details::complete(&lists, &mut facts, options.delete);
    let ((), owners) = try_join(details, wanted.read(&lists)).await?;
    (facts.daemon_sets, facts.controllers, facts.templates) =
        (owners.daemon_sets, owners.controllers, owners.templates);
    unreachable::complete(&lists, &mut facts).await?;
    workloads::complete(&lists, &mut facts).await?;
    if options.delete || facts.silence.is_some() {
        unreachable::attachments(&lists, &mut facts).await?;
    }
    if options.delete {
        facts.ebpf_nodes = calico::ebpf_nodes(&lists, &facts).await?;
    }
    // An earlier run with --surge may have left it unfinished, whatever the options of this run. A run on another node
    // may have scaled a Deployment that also has pods here.
    let mut earlier = facts.targets.iter().filter_map(Node::evacuation);
    if options.surge != SurgeMode::Off
        || earlier.any(|run| run.surge)
        || !facts.marked().is_empty()
        || surge::may_be_advised(&facts)
    {
        facts.scaling = Some(surge::scaling(&lists, &facts, &claims, locks).await?);
    }
    facts.partial = lists.partial();
    Ok(facts)
}

/// The pods of these nodes only. The Node authorizer allows a kubelet to list its own pods, and only with this field
/// selector.
async fn pods_of(lists: &Lists, targets: &[Node]) -> Result<Vec<Pod>> {
    let found = on_each(targets, |here| lists.whole::<core::Pod, Pod>(here)).await;
    found.map_err(|error| {
        let hint = format!(
            "evacuate must list the pods of a node in all namespaces; check with: {}",
            command("kubectl auth can-i list pods -A", [])
        );
        lists.explain(&error).hint(hint)
    })
}

/// What `list` finds on these nodes. It gets the parameters that limit a list of pods to one node.
async fn on_each<T, F>(nodes: &[Node], list: impl Fn(ListParams) -> F) -> kube::Result<Vec<T>>
where
    F: Future<Output = kube::Result<Vec<T>>>,
{
    let each = nodes.iter().map(|node| list(on_node(&node.name)));
    stream::iter(each).buffered(AT_ONCE).try_concat().await
}

/// The nodes that the selector matches, or the first of the named nodes. Reading that one by name shows whether the
/// user may do so, which the run needs.
async fn first_targets(lists: &Lists, options: &Options) -> Result<Vec<kube::Result<Node>>> {
    if let Some(selector) = &options.selector {
        let params = ListParams::default().labels(selector);
        let found = lists.all::<core::Node, Node>(params).await;
        let found = found.map_err(|e| not_a_selector(lists, &e, "--selector=<selector>"))?;
        return Ok(found.into_iter().map(Ok).collect());
    }
    let api: Nodes = Api::all(lists.client());
    Ok(match options.names.first() {
        Some(name) => vec![read_node(&api, name).await],
        None => Vec::new(),
    })
}

async fn read_node(api: &Nodes, name: &str) -> kube::Result<Node> {
    api.get(name).await.map(|node| Node::from(node.into_inner()))
}

/// The nodes to be drained: by name in the order of the command line, or by selector. Named nodes that were listed need
/// no request.
async fn targets(
    lists: &Lists,
    first: Vec<kube::Result<Node>>,
    names: &[String],
    listed: &Seen<Vec<Node>>,
) -> Result<Vec<Node>> {
    let api: Nodes = Api::all(lists.client());
    let known = |name: &String| listed.items().iter().find(|node| node.name == *name);
    let others = names.iter().skip(1).map(async |name| match known(name) {
        Some(node) => Ok(node.clone()),
        None => read_node(&api, name).await,
    });
    let found = first.into_iter().chain(join_all(others).await);
    let found: Vec<Result<Node>> = found.map(|node| node.map_err(|e| lists.explain(&e))).collect();
    let mut missing = found.iter().filter_map(|node| node.as_ref().err());
    if let Some(first) = missing.next() {
        return Err(missing.fold(first.clone(), |error, more| error.caused_by(more.headline())));
    }
    found.into_iter().collect()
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
async fn selected(lists: &Lists, options: &Options, targets: &[Node]) -> Result<Option<BTreeSet<Uid>>> {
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

    use futures::{FutureExt as _, future::pending};

    use super::*;

    #[test]
    fn the_pods_of_several_nodes_are_listed_at_the_same_time() {
        let nodes = vec![Node::from(core::Node::default()); AT_ONCE + 1];
        let sent = Cell::new(0);
        let never_answers = async |_| {
            sent.set(sent.get() + 1);
            pending::<kube::Result<Vec<()>>>().await
        };
        assert!(on_each(&nodes, never_answers).now_or_never().is_none());
        assert_eq!(sent.get(), AT_ONCE);
    }
}
