//! What to do on a node to remove a CNI. The preview and each round of the removal use the same decisions. Pure.

#[cfg(test)]
mod hosts;
pub mod outcome;
pub mod preview;
mod stays;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use super::{
    Claim, Item, Lookalike,
    claim::{Context, describe, owned},
    gates::{Refusal, refusals},
    plan::{
        self, Batch, Plan,
        sandboxes::{self, Attached},
    },
    target::{Mode, Target},
};
use crate::{
    catalogue::Catalogue,
    facts::{Cluster, Local},
};

/// The kind of a sandbox, as a key of counts.
pub const SANDBOXES: &str = "sandboxes";

/// What to remove, and what decides whose something is. It is the same for all nodes.
pub struct Removal<'a> {
    /// What each CNI creates.
    pub catalogue: &'a Catalogue,
    /// What the API server knows.
    pub cluster: &'a Cluster,
    /// The CNI.
    pub target: &'a Target<'a>,
    /// What may be removed.
    pub mode: Mode,
}

/// What a node has of the CNI, and how to remove it.
#[derive(Debug, Clone, Default)]
pub struct NodePlan {
    /// The name of the node.
    pub node: String,
    /// Why nothing may be changed there.
    pub refusals: Vec<Refusal>,
    /// How much the node has of each kind: [`Item::kind`], and [`SANDBOXES`].
    pub counts: BTreeMap<&'static str, usize>,
    /// Things that stay: those that only look like a part of the CNI, and those that other programs use.
    pub lookalikes: Vec<Lookalike>,
    /// Why the node is not clean after the plan: what the user has to remove or check.
    pub stays: Vec<outcome::Reason>,
    /// Its files and folders, to be saved first.
    pub files: Vec<String>,
    /// The IDs of the sandboxes that the CNI has connected.
    pub sandboxes: BTreeSet<String>,
    /// Their pods by UID: `shop/web-0`.
    pub pods: BTreeMap<String, String>,
    /// How many of them run.
    pub running: usize,
    /// Whether the node has no other CNI, so that no pod starts there after the removal.
    pub is_only_cni: bool,
    /// Removes the sandboxes.
    pub first: Vec<Batch>,
    /// Removes everything else.
    pub plan: Plan,
    /// Deletes only its CNI configurations, so that no new pod uses it.
    pub retire: Vec<Batch>,
}

impl Removal<'_> {
    /// What to do on a node that was read as root.
    pub fn on(&self, node: &str, local: &Local) -> NodePlan {
        let (target, context) = (self.target, Context::new(local, self.cluster, self.catalogue));
        // Where Calico is a part of Canal, the node refuses, so it must not look clean.
        let whole = &context.listed(target.entry).name;
        let mut owned = owned(&context);
        // Its configuration is deleted with it, also if the next CNI has renamed that.
        for claim in &mut owned.claims {
            if let Item::Renamed(path, original) = &claim.item
                && let Some((_, name)) = original.rsplit_once('/')
                && target
                    .entries()
                    .flat_map(|entry| &entry.configs)
                    .any(|own| own.matches(name))
            {
                *claim = Claim {
                    cni: whole.clone(),
                    item: Item::File(path.clone()),
                };
            }
        }
        owned
            .claims
            .retain(|claim| target.has(&claim.cni) || claim.cni == *whole);
        owned
            .claims
            .retain(|claim| self.mode != Mode::Reset || !super::reset::stays(local, &claim.item));
        owned.lookalikes.retain(|lookalike| target.has(&lookalike.cni));
        let mut claims: Vec<&Claim> = owned.claims.iter().collect();

        // If they are unknown, the node refuses.
        let attached = sandboxes::attached(&context, target, &claims).unwrap_or_default();
        let first = match self.mode {
            Mode::NodesOnly => Vec::new(),
            Mode::Rescue | Mode::Uninstall | Mode::Reset => sandboxes::plan(local, &attached, &claims),
        };
        let mut plan = plan::plan(&context, &claims);
        if let Some(unit) = sandboxes::unit_with_old_configuration(local)
            && !plan.is_empty()
            && sandboxes::is_only_cni(local, &claims)
        {
            plan.remove
                .push(Batch::new(plan::Tool::Load, format!("restart {unit}\n")));
        }

        let kept = plan::kept(&context, &claims);
        let stays = stays::of(&context, target, &claims, &kept);
        claims.retain(|claim| !kept.contains(claim));
        owned.lookalikes.extend(kept.into_iter().map(|claim| Lookalike {
            cni: claim.cni.clone(),
            what: describe(&claim.item),
            why: "other programs use it".to_owned(),
        }));
        let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
        for claim in &claims {
            *counts.entry(claim.item.kind()).or_default() += 1;
        }
        if !attached.is_empty() {
            counts.insert(SANDBOXES, attached.len());
        }
        let files = claims.iter().filter_map(|claim| match &claim.item {
            Item::Config(path) | Item::File(path) => Some(path.clone()),
            _ => None,
        });
        let pod = |Attached { sandbox, .. }: &Attached<'_>| {
            (sandbox.uid.clone(), format!("{}/{}", sandbox.namespace, sandbox.pod))
        };
        NodePlan {
            node: node.to_owned(),
            refusals: refusals(&context, node, target, self.mode),
            counts,
            files: files.collect(),
            sandboxes: attached.iter().map(|one| one.sandbox.id.clone()).collect(),
            pods: attached.iter().map(pod).collect(),
            running: attached.iter().filter(|one| one.sandbox.is_ready).count(),
            is_only_cni: sandboxes::is_only_cni(local, &claims)
                && !claims.iter().any(|claim| matches!(claim.item, Item::Renamed(..))),
            stays,
            retire: sandboxes::retire(&claims).into_iter().collect(),
            first,
            plan,
            lookalikes: owned.lookalikes,
        }
    }
}

impl NodePlan {
    /// Also counts the sandboxes of an earlier plan that still exist. Without a saved result, only the CNI configuration has
    /// shown whose they are, and it may be deleted now.
    pub(crate) fn keep_sandboxes(&mut self, earlier: &Self, local: &Local) {
        let existing = local.runtime.sandboxes.iter().map(|sandbox| &sandbox.id);
        let left = existing.filter(|id| earlier.sandboxes.contains(*id));
        self.sandboxes.extend(left.cloned());
        if !self.sandboxes.is_empty() {
            self.counts.insert(SANDBOXES, self.sandboxes.len());
        }
    }

    /// Whether nothing is left that a plan can remove.
    pub fn is_empty(&self) -> bool {
        self.counts.is_empty() && self.plan.is_empty()
    }

    /// Everything that runs on the node, in order.
    pub fn batches(&self) -> impl Iterator<Item = &Batch> {
        let Plan { switch_off, remove } = &self.plan;
        self.first.iter().chain(switch_off).chain(remove)
    }
}

/// A part of a [`NodePlan`]. After each part, the node is read again.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Step {
    /// The sandboxes.
    Sandboxes,
    /// Everything else.
    Items,
}

/// What earlier rounds on a node have tried.
#[derive(Debug, Default)]
pub struct Tried {
    /// The sandboxes of the last round, if it was about sandboxes.
    sandboxes: BTreeSet<String>,
    /// The last plan for everything else.
    plan: Plan,
}

impl Tried {
    /// The next step. Nothing if the last try has changed nothing.
    ///
    /// Sandboxes come first, because their removal also deletes links and routes. The rest does not wait for those that
    /// cannot be removed, or that kubelet has created since.
    pub fn next(&mut self, now: &NodePlan) -> Option<Step> {
        let old = now.sandboxes.intersection(&self.sandboxes).count();
        let is_new = self.sandboxes.is_empty() || (old > 0 && old < self.sandboxes.len());
        if !now.first.is_empty() && is_new {
            self.sandboxes.clone_from(&now.sandboxes);
            return Some(Step::Sandboxes);
        }
        if now.plan.is_empty() || self.plan == now.plan {
            return None;
        }
        self.sandboxes.clear();
        self.plan.clone_from(&now.plan);
        Some(Step::Items)
    }
}
