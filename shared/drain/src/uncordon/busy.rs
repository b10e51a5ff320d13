//! Finds nodes that another run has locked: they are not restored.

use std::collections::{BTreeMap, BTreeSet};

use futures::future::{join, join_all};
use k8s_openapi::{api::core::v1 as core, jiff::Timestamp};
use kube::ResourceExt as _;
use upkeep::{
    lock::{STALE_AFTER, Verdict, WATCHED_FOR, at_work, is_run_id, judge, verdict},
    ui::Ui,
};

use crate::{
    drive::lock::alive,
    gather::locks::{Claims, Locks, annotation},
};

/// The runs that have locked nodes.
#[derive(Default)]
pub struct Holders {
    /// The message for each node.
    pub words: BTreeMap<String, String>,
    /// IDs of the runs, for `--take-over`.
    pub runs: BTreeSet<String>,
}

impl Holders {
    fn add(&mut self, node: String, run: &str, text: &str) {
        // Any user who can write the lock can write any text into it.
        self.runs.insert(if is_run_id(run) { run } else { "RUN" }.to_owned());
        let text = format!("node/{node}: {text}");
        self.words.insert(node, text);
    }
}

/// The nodes that another run has locked. `claims` are the locks at the time when the nodes were read. A lock that
/// looks stale may come from a machine whose clock is wrong. So it is watched first, as a second run does; if it is
/// renewed, its run is alive.
pub async fn holders(ui: &Ui, nodes: &[core::Node], claims: &Claims, locks: &Locks) -> Holders {
    let mut busy = Holders::default();
    let mut doubtful = Vec::new();
    for node in nodes {
        let name = node.name_any();
        match claims.of(uid(node), annotation(node), locks).0 {
            Verdict::Fresh { run, holder, retry_in } => busy.add(name, &run, &at_work(&holder, retry_in)),
            Verdict::Stale {
                run,
                holder,
                proven: false,
            } => doubtful.push((name, node, run, holder)),
            _ => {}
        }
    }
    if doubtful.is_empty() {
        return busy;
    }
    let seconds = WATCHED_FOR.as_secs();
    for (name, _, _, holder) in &doubtful {
        ui.warning(&format!(
            "node/{name}: {holder} may still be working on it; waiting {seconds}s to find out"
        ));
    }
    tokio::time::sleep(WATCHED_FOR).await;
    let again = doubtful
        .iter()
        .map(|(name, node, ..)| is_renewed(name, node, claims, locks));
    for ((name, _, run, holder), renewed) in doubtful.iter().zip(join_all(again).await) {
        match renewed {
            Ok(false) => {}
            Ok(true) => busy.add(name.clone(), run, &at_work(holder, STALE_AFTER)),
            Err(error) => {
                let why = upkeep::error::describe(&error);
                busy.add(
                    name.clone(),
                    run,
                    &format!("cannot check whether {holder} has ended: {why}"),
                );
            }
        }
    }
    busy
}

/// Whether a lock of the node has changed since `node` and `claims` were read.
async fn is_renewed(name: &str, node: &core::Node, claims: &Claims, locks: &Locks) -> kube::Result<bool> {
    let (now, claim) = join(locks.nodes.get_opt(name), locks.claim(name, uid(node))).await;
    let (now, before) = (now?, claims.get(uid(node)));
    // Users who lock by annotation may not read Leases.
    let claim = if before.is_some() { claim? } else { claim.ok().flatten() };
    let text = now.as_ref().and_then(|node| annotation(node));
    Ok((text.is_some() && text != annotation(node)) || (claim.is_some() && claim.as_ref() != before))
}

/// The message about the run that has locked a node now.
pub async fn holder(node: &core::Node, locks: &Locks) -> Option<String> {
    let (now, name) = (Timestamp::now(), node.name_any());
    let claim = locks.claim(&name, uid(node)).await.ok().flatten();
    let by_lease = claim.and_then(|claim| alive(judge(&claim, now, locks.me()), |run| locks.is_over(run)));
    let by_annotation = verdict(annotation(node), now, locks.me());
    let text = by_lease.or_else(|| alive(by_annotation, |run| locks.is_annotation_over(run)));
    text.map(|text| format!("node/{name}: {text}"))
}

fn uid(node: &core::Node) -> &str {
    node.metadata.uid.as_deref().unwrap_or_default()
}
