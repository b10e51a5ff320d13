//! Undoes interrupted surges before their nodes are restored.

use std::{
    collections::BTreeSet,
    time::{Duration, Instant},
};

use futures::StreamExt as _;
use k8s_openapi::{
    api::{apps::v1::Deployment, core::v1 as core},
    jiff::Timestamp,
};
use serde::Serialize;
use upkeep::{
    Result,
    args::DryRun,
    client::Connection,
    lock::Identity,
    report::ObjRef,
    ui::{Ui, list},
};

use crate::{
    drive::{moves::Moves, reply, surge::SurgeClient},
    engine::{
        clock::Jitter,
        event::Millis,
        reconcile::ControlLoop,
        surge::machine::{End, Intent, Machine, Next},
    },
    facts::{
        Meta, Node,
        evacuation::Evacuation,
        surge::{MARK, Record, Recorded, SURGE},
    },
    gather::{
        Lists,
        locks::{Claims, Locks},
        on_node,
        surge::Told,
    },
    rules::options::{Options, duration},
};

/// Time limit to undo one surge.
const PATIENCE: Duration = Duration::from_secs(60);
/// Longest time between two checks, in milliseconds. Nothing watches the Deployment.
const LOOK_EVERY: Millis = 500;
/// The reason to stop a surge; one that ends with this reason was undone.
const WHY: &str = "its node is being restored";

/// The result for one interrupted surge.
#[derive(Debug, Serialize)]
pub struct Undone {
    pub deployment: ObjRef,
    /// Whether the Deployment is as before, or would be after a dry run.
    pub undone: bool,
    /// Why not.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// The nodes that the surge was to empty, according to their own annotations.
    #[serde(skip)]
    pub nodes: BTreeSet<String>,
}

/// Number of surges to undo, or nodes to list, at the same time.
const AT_ONCE: usize = 16;
/// Number of names in a warning.
const NAMED: usize = 5;

/// Undoes what surges for these nodes have left on Deployments, pods and autoscalers. Only nodes that were emptied with
/// `--surge` count; one list serves all of them.
///
/// A user who can write a Deployment can forge a record on it. So a record counts only if a node also names its run and
/// its Deployment. Others are named in a warning, and do not block the restore.
///
/// # Errors
/// No permission to list Deployments.
pub async fn undo(
    connection: &Connection,
    ui: &Ui,
    nodes: &[core::Node],
    claims: &Claims,
    locks: &Locks,
    options: &Options,
) -> Result<Vec<Undone>> {
    let Options { dry_run, chunk, .. } = *options;
    let surged = |node: &&core::Node| Evacuation::of(node).is_some_and(|e| e.surge);
    let surged: Vec<Node> = nodes.iter().filter(surged).cloned().map(Node::from).collect();
    let names: BTreeSet<String> = surged.iter().map(|node| node.name.clone()).collect();
    if names.is_empty() {
        return Ok(Vec::new());
    }
    let told = Told::of(&surged);
    let lists = Lists::new(connection, chunk);
    let all = lists.all_metadata::<Deployment, Meta>(Default::default()).await;
    let all = all.map_err(|e| connection.explain(&e))?;
    let mut believed = Vec::new();
    let mut strange = Vec::new();
    for deployment in all {
        let Meta {
            namespace, name, uid, ..
        } = &deployment;
        match Recorded::<Record>::read(Some(&deployment.annotations), SURGE) {
            Recorded::Valid(record) if told.has_surged(uid, &record) => {
                believed.push((ObjRef::namespaced("deployment.apps", namespace, name, uid), record));
            }
            Recorded::Valid(record) if !told.is_about(&record) => {}
            Recorded::Absent => {}
            Recorded::Valid(_) | Recorded::Invalid => strange.push(format!("deployment.apps {namespace}/{name}")),
        }
    }
    if !strange.is_empty() {
        ui.warning(&format!(
            "ignoring the annotation {SURGE} of {}: it does not record an evacuation of these nodes; check the replicas, \
             then remove the annotation",
            list(&strange, NAMED)
        ));
    }
    let work = believed.into_iter().map(async |(name, record)| {
        if is_at_work(&record, &names, claims, locks).await {
            return None;
        }
        let of = |reason| Undone {
            deployment: name.clone(),
            undone: Option::is_none(&reason),
            reason,
            nodes: told.confirming(&name.uid, &record),
        };
        if dry_run != DryRun::None {
            ui.paragraph(&format!("{name}: its surge would be undone (dry run)"));
            return Some(of(None));
        }
        match end(connection, name.clone(), &record, locks.me(), chunk).await {
            (End::Stopped(why), _) if why != WHY => Some(of(Some(why))),
            // The Deployment was deleted, or the run of the surge has finished it meanwhile.
            (End::Gone, _) | (_, false) => None,
            _ => {
                ui.paragraph(&format!("{name}: its surge is undone"));
                Some(of(None))
            }
        }
    });
    let found: Vec<Option<Undone>> = futures::stream::iter(work).buffered(AT_ONCE).collect().await;
    let found = found.into_iter().flatten().collect();
    if dry_run != DryRun::None {
        return Ok(found);
    }
    for pod in marked_pods(&lists, &names).await.into_iter().take(NAMED) {
        ui.warning(&format!(
            "pod {pod} has the annotation {MARK} from an earlier --surge, but the original number of replicas is unknown: \
             check that its Deployment and autoscaler are not scaled up, then remove the annotation from the pod"
        ));
    }
    Ok(found)
}

/// Pods on the nodes that are still marked. Without the record, the original number of replicas is unknown.
async fn marked_pods(lists: &Lists, nodes: &BTreeSet<String>) -> Vec<String> {
    let each = nodes
        .iter()
        .map(|node| lists.all_metadata::<core::Pod, Meta>(on_node(node)));
    let found: Vec<_> = futures::stream::iter(each).buffered(AT_ONCE).collect().await;
    let marked = found
        .into_iter()
        .flatten()
        .flatten()
        .filter(|p| p.annotations.contains_key(MARK));
    marked.map(|p| format!("{}/{}", p.namespace, p.name)).collect()
}

/// Whether the run of the surge is alive: it has locked another node of the surge.
async fn is_at_work(record: &Record, ours: &BTreeSet<String>, claims: &Claims, locks: &Locks) -> bool {
    for name in record.nodes.difference(ours) {
        if let Ok(Some(node)) = locks.nodes.get_opt(name).await
            && !claims.held([&Node::from(node.into_inner())], locks).is_empty()
        {
            return true;
        }
    }
    false
}

/// Undoes one surge. Returns how it ended, and whether there was anything to undo.
async fn end(connection: &Connection, deployment: ObjRef, record: &Record, me: &Identity, chunk: u32) -> (End, bool) {
    let moves = Moves {
        grace: None,
        support: None,
    };
    let surgery = SurgeClient::new(connection.client.clone(), deployment, chunk, moves);
    let mut machine = Machine::new(Intent {
        run: me.run.clone(),
        old: record.pods.clone(),
        nodes: record.nodes.clone(),
        force: false,
        takes_over: Some(record.run.clone()),
    });
    machine.stop(WHY);
    let mut surge = ControlLoop::new(machine, Jitter::new(u64::from(std::process::id())));
    let now = || Timestamp::now().as_millisecond();
    let began = Instant::now();
    while began.elapsed() < PATIENCE {
        surge.look(now());
        let answered = match surgery.look().await {
            Err(error) => surge.answered(&error.into(), now()),
            Ok(snapshot) => match surge.read(snapshot.as_ref(), now()) {
                Next::Over(end) => return (end, surge.machine.has_worked()),
                Next::Do(act) => surge.answered(&reply::read(surgery.act(&act).await), now()),
                Next::Wait(_) => {
                    surge.look_by(now().saturating_add(LOOK_EVERY));
                    None
                }
            },
        };
        if let Some((_, Some(end))) = answered {
            return (end, true);
        }
        let pause = surge.due().map_or(0, |at| at.saturating_sub(now()));
        tokio::time::sleep(duration(pause)).await;
    }
    // It is empty if the API server has never responded.
    let awaited = match surge.machine.waits_for() {
        "" => "the API server",
        awaited => awaited,
    };
    let text = format!(
        "not undone within {} seconds: waiting for {awaited}",
        PATIENCE.as_secs()
    );
    (End::Stopped(text), true)
}
