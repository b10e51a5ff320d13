//! Locks and cordons a node, and uncordons it if the run ends early.

use futures::future::{OptionFuture, join};
use k8s_openapi::{api::core::v1 as core, jiff::Timestamp};
use kube::{Error, ResourceExt as _};
use serde_json::{Value, json};
use upkeep::{
    client::{Item, TRIES, Write, update},
    lock::{Claim, LOCK, WATCHED_FOR, verdict},
};

use super::{
    Run,
    cordon::{Cordon, Form},
    lock::{Acquired, Lock, Turn, turn},
    patch::{first_accepted, params},
    publish::set_conditions,
    runs::{self, NodeChange},
    undo::{Back, back, is_cordoned, is_cordoned_again},
};
use crate::{
    engine::event::{EventKind, Reply},
    facts::{CORDONED, Node, evacuation::Evacuation},
    gather::{in_short, locks::annotation},
};

/// A node that this run has locked or cordoned.
#[derive(Debug, Clone)]
pub struct Held {
    pub uid: String,
    pub lock: Lock,
    /// This run has cordoned it, but no annotation says so.
    pub plain: bool,
    /// The annotation of this run on the node.
    pub annotation: Option<Evacuation>,
}

impl Held {
    fn new(uid: &str, lock: Lock) -> Self {
        Self {
            uid: uid.to_owned(),
            lock,
            plain: false,
            annotation: None,
        }
    }
}

/// What was done to lock a node.
#[derive(Default)]
struct Taken {
    /// Set if this run has locked the node, even if the cordon failed.
    held: Option<Held>,
    /// Whose lock was replaced, and why.
    replaced: Option<String>,
}

impl Run {
    /// Locks and cordons a node.
    ///
    /// # Errors
    /// The reply for the engine.
    pub(super) async fn cordon(&self, name: &str, uid: &str) -> Result<(), Reply> {
        let mut taken = Taken::default();
        let done = self.take(name, uid, &mut taken).await;
        if let Some(held) = taken.held {
            self.claims.borrow_mut().insert(name.to_owned(), held);
        }
        if let Some(holder) = taken.replaced {
            self.tell(EventKind::Warning(
                format!("node/{name}: taking over from {holder}").into(),
            ));
        }
        done
    }

    /// If the node has changed since preflight read it, the server refuses the patch, and the node is read again. A
    /// lock that only looks stale is watched before it is replaced.
    async fn take(&self, name: &str, uid: &str, taken: &mut Taken) -> Result<(), Reply> {
        let locks = &self.driver.locks;
        let notice = |holder: String| {
            let seconds = WATCHED_FOR.as_secs();
            let text = format!("node/{name}: {holder} may still be working on it; waiting {seconds}s to find out");
            self.tell(EventKind::Warning(text.into()));
        };
        // A lock has to be examined in its present state.
        let seen = self.driver.seen.borrow_mut().remove(name);
        let mut seen = seen.filter(|node| !node.annotations.contains_key(LOCK));
        let first = OptionFuture::from(seen.is_none().then(|| locks.nodes.get(name)));
        let (mut first, acquired) = join(first, locks.acquire(name, uid, &notice)).await;
        let mut unwritable = None;
        match acquired? {
            Acquired::Held { lock, replaced } => {
                taken.replaced = replaced;
                taken.held = Some(Held::new(uid, lock));
            }
            Acquired::Unwritable(text) => unwritable = Some(in_short(&text)),
        }
        let mut watched = None;
        for tried in 0..TRIES {
            if let Some(node) = seen.take() {
                let version = precondition(&node, tried, unwritable.is_some());
                if self.cordon_node(&node, version, unwritable.as_deref(), taken).await? {
                    return Ok(());
                }
                continue;
            }
            let node = match first.take() {
                Some(read) => read?,
                None => locks.nodes.get(name).await?,
            };
            if node.metadata.uid.as_deref() != Some(uid) {
                return Err(Reply::Rejected("the Node object was deleted and re-created".into()));
            }
            let existing = annotation(&node).map(str::to_owned);
            let verdict = verdict(existing.as_deref(), Timestamp::now(), locks.me());
            let is_over = |run: &str| locks.is_annotation_over(run);
            let Turn::Take(replaced) = turn(verdict, existing, &mut watched, is_over, &notice).await? else {
                continue;
            };
            taken.replaced = taken.replaced.take().or(replaced);
            let earlier = self.annotated_lock(&node);
            let is_told = is_cordoned(&node) && Evacuation::of(&node).is_some_and(|e| e.run == locks.me().run);
            if is_told && (unwritable.is_none() || earlier.is_some()) {
                // An earlier request succeeded, but its response was lost.
                let by_annotation = earlier.map(|claim| Held::new(uid, Lock::Annotation(claim)));
                taken.held = taken.held.take().or(by_annotation);
                self.remember(uid, self.is_marked(&node), self.driver.wish.exclude_lb);
                return Ok(());
            }
            let node = Node::from(node.into_inner());
            let version = precondition(&node, tried, unwritable.is_some());
            if self.cordon_node(&node, version, unwritable.as_deref(), taken).await? {
                return Ok(());
            }
        }
        Err(Reply::Contended("the node changes too often to be patched".into()))
    }

    /// Cordons the node, unless it has changed since this resourceVersion. `unwritable` is why no Lease can be written:
    /// then the same patch sets the lock.
    async fn cordon_node(
        &self,
        node: &Node,
        version: Option<&str>,
        unwritable: Option<&str>,
        taken: &mut Taken,
    ) -> Result<bool, Reply> {
        let (locks, now) = (&self.driver.locks, Timestamp::now());
        let claim = Claim::new(locks.me(), now);
        let cordon = Cordon {
            node,
            version,
            me: locks.me(),
            wish: &self.driver.wish,
            lock: unwritable.map(|_| &claim),
            now,
        };
        let cordoned = match cordon.send(&locks.nodes, &params()).await {
            // The kubelet or another controller has changed the object.
            Err(Error::Api(status)) if status.code == 409 => return Ok(false),
            answer => answer?,
        };
        let labelled = cordon.sets_label() && cordoned.form == Form::Whole;
        self.remember(&node.uid, !node.unschedulable, labelled);
        for loss in cordon.losses(&cordoned, unwritable) {
            self.tell(EventKind::Warning(loss));
        }
        let plain = cordoned.form == Form::Plain;
        let annotation = (!plain).then(|| cordon.evacuation());
        let lock = if plain { Lock::None } else { Lock::Annotation(claim) };
        let held = taken.held.get_or_insert(Held::new(&node.uid, lock));
        held.plain = plain && !node.unschedulable;
        held.annotation = annotation;
        Ok(true)
    }

    fn remember(&self, uid: &str, cordoned: bool, labelled: bool) {
        for (done, act) in [(cordoned, NodeChange::Cordon), (labelled, NodeChange::ExcludeLb)] {
            if done {
                runs::remember(&self.driver.locks.me().run, uid, act);
            }
        }
    }

    /// Whether the node says that this run cordoned it.
    fn is_marked(&self, node: &core::Node) -> bool {
        node.annotations().get(CORDONED) == Some(&self.driver.locks.me().run)
    }

    /// The lock of this run, if it is an annotation.
    fn annotated_lock(&self, node: &core::Node) -> Option<Claim> {
        let claim = serde_json::from_str::<Claim>(annotation(node)?).ok();
        claim.filter(|claim| claim.holder.run == self.driver.locks.me().run)
    }

    /// Undoes the cordon of this run, and releases its lock.
    ///
    /// # Errors
    /// The reply for the engine.
    pub(super) async fn uncordon(&self, name: &str) -> Result<(), Reply> {
        let locks = &self.driver.locks;
        let held = self.claims.borrow().get(name).cloned();
        self.undo_cordon(name, held.as_ref()).await?;
        if let Some(held) = held {
            self.claims.borrow_mut().remove(name);
            runs::remember(&locks.me().run, &held.uid, NodeChange::Back);
            // The uncordon has removed the annotations; a Lease is left.
            if let Lock::Lease(_) = held.lock {
                drop(locks.release(name, &held.lock).await);
            }
        }
        Ok(())
    }

    /// Reads the node first, because an earlier request may have succeeded although its response was lost.
    async fn undo_cordon(&self, name: &str, held: Option<&Held>) -> Result<(), Reply> {
        let locks = &self.driver.locks;
        let plain = held.is_some_and(|held| held.plain);
        let lock = held.map_or(&Lock::None, |held| &held.lock);
        let write = async |node: Item<core::Node>| {
            let marked = self.is_marked(&node);
            match (is_cordoned(&node), marked, plain) {
                (false, false, _) => return Ok(Write::Done(())),
                (true, _, false) if !marked || is_cordoned_again(&node) => {
                    return Err(Reply::Rejected("its cordon no longer belongs to this run".into()));
                }
                _ => {}
            }
            if let Some(holder) = locks.usurper(&node, lock).await {
                return Err(Reply::Rejected(format!("{holder} has locked it now")));
            }
            if Evacuation::of(&node).is_some_and(|e| e.run != locks.me().run) {
                return Err(Reply::Rejected("another run has evacuated it since".into()));
            }
            let Back { patch, conditions, .. } = back(&node);
            let whole = patch.filter(|_| marked);
            let patches = whole.into_iter().chain([spec_only(&node)]).collect();
            match first_accepted(&locks.nodes, name, &params(), patches).await {
                Err(Error::Api(status)) if status.code == 409 => return Ok(Write::Conflict),
                answer => answer?,
            };
            // Errors do not matter here: the node is already schedulable.
            if let Some(patch) = conditions {
                drop(set_conditions(&locks.nodes, name, patch).await);
            }
            Ok(Write::Done(()))
        };
        let done = update(None, async || Ok(locks.nodes.get(name).await?), write).await?;
        done.ok_or_else(|| Reply::Contended("the node changes too often to be patched".into()))
    }
}

/// The resourceVersion to which the cordon is bound. The last try has none: a node that changes itself without a pause
/// would otherwise hold up all others. A lock in an annotation always needs it, so that two runs cannot both set one.
fn precondition(node: &Node, tried: usize, locks: bool) -> Option<&str> {
    (locks || tried + 1 < TRIES).then_some(&*node.version)
}

/// The patch that only uncordons, for a server that refuses changes of annotations.
fn spec_only(node: &core::Node) -> Value {
    json!({
        "metadata": {"uid": node.metadata.uid, "resourceVersion": node.metadata.resource_version},
        "spec": {"unschedulable": false},
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_node_that_changes_all_the_time_is_cordoned() {
        let node = Node {
            version: "7".into(),
            ..core::Node::default().into()
        };
        assert_eq!(precondition(&node, 0, false), Some("7"));
        assert_eq!(precondition(&node, TRIES - 1, false), None);
        assert_eq!(precondition(&node, TRIES - 1, true), Some("7"));
    }
}
