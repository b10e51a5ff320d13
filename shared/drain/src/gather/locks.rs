//! Nodes that other runs have locked, as of the preflight. Locks of runs that may have ended are checked when this run locks
//! the node.

use std::collections::BTreeMap;

use jiff::Timestamp;
use k8s_openapi::api::{coordination::v1::Lease, core::v1 as core};
use kube::{Api, Client, Error, api::ListParams};
use upkeep::lock::{Claim, Identity, LOCK, Verdict, at_work, judge, lease, verdict};

use super::Nodes;
use crate::facts::{Claimed, Node, Uid};

/// With `--take-over=annotation`, lock annotations are ignored, whichever run they name.
pub const ANNOTATION: &str = "annotation";

/// The locks of the nodes of one cluster, as this run sees them.
#[derive(Clone)]
pub struct Locks {
    pub(crate) leases: Api<Lease>,
    pub(crate) nodes: Nodes,
    pub(crate) me: Identity,
    take_over: Vec<String>,
}

impl Locks {
    /// `take_over` are runs that have ended, according to the user.
    pub fn new(client: &Client, me: &Identity, take_over: &[String]) -> Self {
        Self {
            leases: Api::namespaced(client.clone(), lease::NAMESPACE),
            nodes: Api::all(client.clone()),
            me: me.clone(),
            take_over: take_over.to_vec(),
        }
    }

    pub fn me(&self) -> &Identity {
        &self.me
    }

    /// Whether this run has ended, according to the user.
    pub fn is_over(&self, run: &str) -> bool {
        self.take_over.iter().any(|over| over == run)
    }

    /// Like [`Locks::is_over`], for the run in the annotation, which the node itself can write.
    pub fn is_annotation_over(&self, run: &str) -> bool {
        self.is_over(run) || self.is_over(ANNOTATION)
    }

    /// The present lock of one node.
    ///
    /// # Errors
    /// The server's.
    pub async fn claim(&self, node: &str, uid: &str) -> Result<Option<Claim>, Error> {
        let found = self.leases.get_opt(&lease::name(node, uid)).await?;
        Ok(found.as_ref().and_then(lease::claim))
    }
}

/// The lock annotation of the node, written by runs of version 0.1.0 and by runs that may not write Leases.
pub fn annotation(node: &core::Node) -> Option<&str> {
    node.metadata.annotations.as_ref()?.get(LOCK).map(String::as_str)
}

/// The locks of the whole cluster, by UID of the node.
#[derive(Debug, Default)]
pub struct Claims(BTreeMap<Uid, Claim>);

impl Claims {
    /// Empty if Leases may not be read: the user then learns of a lock when this run locks the node.
    pub async fn read(locks: &Locks) -> Self {
        let params = ListParams::default().labels(&format!("{}={}", lease::LABEL, lease::MANAGED));
        let found = locks.leases.list(&params).await;
        let found = found.into_iter().flat_map(|list| list.items);
        let claims = found.filter_map(|found| Some((lease::object(&found)?.uid.clone(), lease::claim(&found)?)));
        Self(claims.collect())
    }

    pub fn get(&self, uid: &str) -> Option<&Claim> {
        self.0.get(uid)
    }

    /// What the Lease and the annotation of a node mean for this run, and whether the annotation decided.
    pub fn of(&self, uid: &str, annotation: Option<&str>, locks: &Locks) -> (Verdict, bool) {
        let (now, me) = (Timestamp::now(), locks.me());
        let over = |verdict: Verdict, is_over: &dyn Fn(&str) -> bool| match verdict {
            Verdict::Fresh { run, .. } | Verdict::Stale { run, .. } if is_over(&run) => Verdict::Free,
            verdict => verdict,
        };
        let lease = self.0.get(uid).map_or(Verdict::Free, |claim| judge(claim, now, me));
        match over(lease, &|run| locks.is_over(run)) {
            Verdict::Free | Verdict::Mine => {
                let text = verdict(annotation, now, me);
                (over(text, &|run| locks.is_annotation_over(run)), true)
            }
            held => (held, false),
        }
    }

    /// Those of the nodes that another run has locked.
    pub fn held<'a>(&self, nodes: impl IntoIterator<Item = &'a Node>, locks: &Locks) -> Vec<Claimed> {
        let held = nodes.into_iter().filter_map(|node| {
            let text = node.annotations.get(LOCK).map(String::as_str);
            match self.of(&node.uid, text, locks) {
                (Verdict::Fresh { run, holder, retry_in }, by_annotation) => Some(Claimed {
                    node: node.name.clone(),
                    run,
                    text: at_work(&holder, retry_in),
                    by_annotation,
                }),
                _ => None,
            }
        });
        held.collect()
    }
}
