//! `--uncordon`: undoes everything that an evacuation did to a node, and nothing that others did.
//!
//! Nodes are restored at the same time. If one cannot be restored, the others still are.

mod busy;
mod evidence;
mod report;
mod surges;

use std::collections::BTreeMap;

use futures::{
    StreamExt as _,
    future::{join, join_all},
};
use k8s_openapi::api::core::v1 as core;
use kube::{
    Error as KubeError, ResourceExt,
    api::{ListParams, PatchParams},
};
use serde_json::{Value, json};
use upkeep::{
    Error, Exit, Result,
    args::DryRun,
    client::{Connection, Item, Write, update},
    ui::{Ui, rerun},
};

use self::{
    evidence::unproven,
    report::{Row, document, say},
    surges::Undone,
};
use crate::{
    drive::{
        patch::{first_accepted, params},
        publish::set_conditions,
        runs::{self, NodeChange, Runs},
        undo::{Back, back, is_cordoned},
    },
    facts::evacuation::Evacuation,
    gather::{
        Lists,
        locks::{Claims, Locks},
        not_a_selector,
    },
    rules::options::Options,
};

/// Number of nodes to restore at the same time.
const AT_ONCE: usize = 16;

/// Restores all nodes that can be restored.
///
/// # Errors
/// A node does not exist, or nodes stay as they are: another run has locked them, others may have cordoned them, a
/// surge cannot be undone, or the server refuses the patch.
pub async fn run(options: &Options, ui: &Ui, connection: &Connection, locks: &Locks) -> Result<Exit> {
    let (nodes, claims) = join(read(connection, locks, options), Claims::read(locks)).await;
    let mut bench = Bench {
        nodes: nodes?,
        left: Vec::new(),
    };
    if options.all && bench.nodes.is_empty() {
        ui.paragraph("no node has the annotations of an evacuation: nothing to restore");
    }
    let holders = busy::holders(ui, &bench.nodes, &claims, locks).await;
    bench.leave(&holders.words);
    if bench.is_over() {
        let runs: Vec<&str> = holders.runs.iter().map(String::as_str).collect();
        let hint = format!(
            "wait for that run to end, or stop it; if you are sure that it has ended, re-run with --take-over={}",
            runs.join(",")
        );
        return Err(bench.refused().hint(hint));
    }
    bench.leave(&doubtful(options, ui, &bench.nodes)?);
    if bench.is_over() {
        // On a terminal, the doubts stand above the question.
        let error: Error = if ui.is_stdin_tty() && holders.words.is_empty() {
            refusal()
        } else {
            bench.refused()
        };
        let what: &str = match options.names.len() {
            1 => "to restore it anyway",
            _ => "name only one node in each command, or restore them all anyway",
        };
        return Err(error.next_run(upkeep::hint::run(what, rerun(["--yes"]))));
    }
    // Surges are undone first: while a Deployment has surplus pods, its pods on these nodes are the ones to be deleted.
    let surges = surges::undo(connection, ui, &bench.nodes, &claims, locks, options).await?;
    bench.leave(&stuck(&surges));
    if bench.is_over() {
        let error = Error::failed("could not undo every surge; the nodes stay as they are");
        let reasons = surges
            .iter()
            .filter_map(|s| Some(format!("{}: {}", s.deployment, s.reason.as_ref()?)));
        let error = reasons.fold(error, Error::caused_by);
        document(ui, options, Exit::Failed, surges, Vec::new())?;
        return Err(error);
    }
    let Bench { nodes, mut left } = bench;
    let work = nodes.into_iter().map(async |node| {
        let (name, cordoned) = (node.name_any(), is_cordoned(&node));
        let done = undo(connection, node, options.dry_run, &claims, locks).await;
        (name, cordoned, done)
    });
    let done: Vec<_> = futures::stream::iter(work).buffered(AT_ONCE).collect().await;
    let mut rows = Vec::new();
    for (name, cordoned, done) in done {
        match done {
            Ok((back, lost)) => {
                say(ui, options, &name, &back);
                lost.iter().for_each(|text| ui.warning(text));
                rows.push(Row::of(&name, back));
            }
            Err(why) => left.push(Row::left(name, cordoned, why)),
        }
    }
    let exit = match (left.is_empty(), rows.is_empty()) {
        (false, true) => Exit::Failed,
        (true, _) if !rows.iter().any(Row::needs_attention) => Exit::Done,
        _ => Exit::Incomplete,
    };
    let texts: Vec<String> = left.iter().filter_map(|row| row.reason.clone()).collect();
    rows.extend(left);
    document(ui, options, exit, surges, rows)?;
    if texts.is_empty() {
        return Ok(exit);
    }
    let error = Error::new(exit, "could not restore every node");
    Err(texts.into_iter().fold(error, Error::caused_by))
}

/// The nodes that remain to be restored, and those that stay as they are.
struct Bench {
    nodes: Vec<core::Node>,
    left: Vec<Row>,
}

impl Bench {
    /// Moves nodes that cannot be restored, by name and with the reason, to those that stay.
    fn leave(&mut self, why: &BTreeMap<String, String>) {
        let all = std::mem::take(&mut self.nodes);
        for node in all {
            let name = node.name_any();
            match why.get(&name) {
                None => self.nodes.push(node),
                Some(why) => self.left.push(Row::left(name, is_cordoned(&node), why.clone())),
            }
        }
    }

    /// Whether no node can be restored.
    fn is_over(&self) -> bool {
        self.nodes.is_empty() && !self.left.is_empty()
    }

    fn refused(&self) -> Error {
        let reasons = self.left.iter().filter_map(|row| row.reason.as_ref());
        reasons.fold(refusal(), Error::caused_by)
    }
}

fn refusal() -> Error {
    Error::refused("refused to restore the nodes").unchanged()
}

/// The nodes that no run of this user is known to have changed, unless the user confirms them. A single named node needs
/// no question, except for its out-of-service taint.
fn doubtful(options: &Options, ui: &Ui, nodes: &[core::Node]) -> Result<BTreeMap<String, String>> {
    if options.yes {
        return Ok(BTreeMap::new());
    }
    let (runs, alone) = (Runs::known(), options.names.len() == 1);
    let doubts = nodes.iter().filter_map(|node| {
        let (name, why) = (node.name_any(), unproven(node, &back(node), &runs, alone)?);
        let text = format!("node/{name}: {why}{}", reason(node));
        Some((name, text))
    });
    let doubts: BTreeMap<String, String> = doubts.collect();
    if doubts.is_empty() {
        return Ok(doubts);
    }
    if options.dry_run != DryRun::None {
        for text in doubts.values() {
            ui.note(&format!(
                "{text}; --uncordon first asks for confirmation; --yes confirms"
            ));
        }
        return Ok(BTreeMap::new());
    }
    if ui.is_stdin_tty() {
        doubts.values().for_each(|text| ui.warning(text));
        let names: Vec<String> = doubts.keys().map(|name| format!("node/{name}")).collect();
        if ui.confirm(&format!("Restore {} anyway?", names.join(", ")))? {
            return Ok(BTreeMap::new());
        }
    }
    Ok(doubts)
}

/// The reason in the annotation. It is quoted, because the node may have written it itself.
fn reason(node: &core::Node) -> String {
    let reason = Evacuation::of(node).and_then(|evacuation| evacuation.reason);
    reason.map_or_else(String::new, |text| format!("; reason: {text:?}"))
}

/// The nodes whose surges could not be undone.
fn stuck(surges: &[Undone]) -> BTreeMap<String, String> {
    let mut stuck = BTreeMap::new();
    for surge in surges {
        let Some(why) = &surge.reason else { continue };
        let why = format!("because the surge of {} could not be undone: {why}", surge.deployment);
        let nodes = surge.nodes.iter();
        stuck.extend(nodes.map(|node| (node.clone(), format!("node/{node} stays as it is, {why}"))));
    }
    stuck
}

async fn read(connection: &Connection, locks: &Locks, options: &Options) -> Result<Vec<core::Node>> {
    if options.all {
        let lists = Lists::new(connection, options.chunk);
        let found = lists.all::<core::Node, core::Node>(ListParams::default()).await;
        let mut nodes = found.map_err(|error| lists.explain(&error))?;
        nodes.retain(|node| back(node).patch.is_some());
        return Ok(nodes);
    }
    if let Some(selector) = &options.selector {
        let lists = Lists::new(connection, options.chunk);
        let params = ListParams::default().labels(selector);
        let found = lists.all::<core::Node, core::Node>(params).await;
        return found.map_err(|e| not_a_selector(&lists, &e, "--selector=<selector>"));
    }
    let found = join_all(options.names.iter().map(|name| locks.nodes.get(name))).await;
    found
        .into_iter()
        .map(|node| node.map(Item::into_inner).map_err(|e| connection.explain(&e)))
        .collect()
}

/// Restores one node. Returns what was undone, and what the server refused to change. The annotations are removed last:
/// after a crash they still tell a second run what to undo.
///
/// # Errors
/// Why the node stays as it is.
async fn undo(
    connection: &Connection,
    mut node: core::Node,
    dry_run: DryRun,
    claims: &Claims,
    locks: &Locks,
) -> std::result::Result<(Back, Vec<String>), String> {
    let (api, name) = (&locks.nodes, node.name_any());
    let failed = |error: KubeError| format!("node/{name}: {}", connection.explain(&error).headline());
    let params = PatchParams {
        dry_run: dry_run == DryRun::Server,
        ..params()
    };
    let planned = back(&node);
    let mut lost = Vec::new();
    if dry_run == DryRun::Client {
        return Ok((planned, lost));
    }
    if let Some(patch) = planned.conditions.clone().filter(|_| dry_run == DryRun::None) {
        match set_conditions(api, &name, patch).await {
            // Another user may have set them, and this user lacks the permission.
            Err(KubeError::Api(status)) if status.code == 403 => {}
            Err(KubeError::Api(status)) if matches!(status.code, 400 | 413 | 422) => {
                lost.push(format!(
                    "node/{name}: its conditions stay, because the server refuses to change them: {}",
                    status.message
                ));
            }
            written => node = written.map_err(failed)?,
        }
    }
    let uid = node.uid().unwrap_or_default();
    let read = async || {
        let node = api.get(&name).await.map_err(failed)?.into_inner();
        busy::holder(&node, locks).await.map_or(Ok(node), Err)
    };
    let write = async |node: core::Node| {
        let Some(patch) = back(&node).patch else {
            return Ok(Write::Done(None));
        };
        let spec_only = without_metadata(&patch);
        let patches = [patch].into_iter().chain(spec_only).collect();
        match first_accepted(api, &name, &params, patches).await {
            Err(KubeError::Api(status)) if status.code == 409 => Ok(Write::Conflict),
            answer => answer.map(|(_, refused)| Write::Done(refused)).map_err(failed),
        }
    };
    let done = update(Some(node), read, write).await?;
    if let Some(why) = done.ok_or_else(|| format!("node/{name} changes too often to be patched"))? {
        lost.push(format!(
            "node/{name}: annotations and labels of the evacuation stay, because the server refuses to change them: {why}"
        ));
    }
    if dry_run == DryRun::None {
        runs::remember(&locks.me().run, &uid, NodeChange::Back);
        // The Lease that an ended run has left.
        if let Some(left) = claims.get(&uid) {
            locks.discard(&name, &uid, left).await;
        }
    }
    Ok((planned, lost))
}

/// The same patch without annotations and labels, unless that leaves nothing.
fn without_metadata(patch: &Value) -> Option<Value> {
    let spec = patch.get("spec")?;
    let meta = &patch["metadata"];
    Some(json!({
        "metadata": {"uid": meta["uid"], "resourceVersion": meta["resourceVersion"]},
        "spec": spec,
    }))
}
