//! The lock of a node: a Lease, which the node cannot write. If no Lease can be written, it is an annotation of the
//! node.

use std::time::Duration;

use k8s_openapi::{
    api::{coordination::v1::Lease, core::v1 as core},
    apimachinery::pkg::apis::meta::v1::OwnerReference,
    jiff::Timestamp,
};
use kube::{
    Error, ResourceExt as _,
    api::{Patch, PostParams},
};
use upkeep::{
    client::TRIES,
    lock::{Claim, STALE_AFTER, Verdict, WATCHED_FOR, at_work, heartbeat_patch, judge, lease, release_patch, verdict},
};

use super::patch::{json_patch, params, post_params, unchanged};
use crate::{
    engine::reply::{Answer, Reply},
    gather::locks::{Locks, annotation},
};

/// Stands for the UID in a lock that no Node owns.
pub const NO_NODE: &str = "lock";

/// The lock that this run has on a node.
#[derive(Debug, Clone)]
pub enum Lock {
    /// A Lease, as it was last written.
    Lease(Box<Lease>),
    /// The annotation [`upkeep::lock::LOCK`].
    Annotation(Claim),
    /// No lock: neither can be written.
    None,
}

impl Lock {
    /// Whether it was renewed so recently that no other run can have replaced it as stale.
    pub fn is_fresh(&self) -> bool {
        let renewed = match self {
            Self::Lease(lease) => lease::claim(lease).map(|claim| claim.heartbeat),
            Self::Annotation(claim) => Some(claim.heartbeat),
            Self::None => None,
        };
        let age = renewed.and_then(|at| Duration::try_from(Timestamp::now().duration_since(at)).ok());
        age.is_some_and(|age| age < STALE_AFTER)
    }
}

/// The result of acquiring the Lease of a node.
pub enum Acquired {
    /// This run has it.
    Held {
        lock: Lock,
        /// The previous holder and why it was replaced, if that was another run.
        replaced: Option<String>,
    },
    /// No Lease can be written; the reason.
    Unwritable(String),
}

/// Whether this run may take a lock that exists.
pub(super) enum Turn {
    /// Yes. The previous holder and why it is replaced, if that was another run.
    Take(Option<String>),
    /// It was watched, because its run may be alive: it has to be read again.
    Again,
}

/// Why a lock was not renewed.
pub enum Unrenewed {
    /// Another run has the lock now, or the lock was removed.
    Lost(Option<String>),
    /// The server did not respond: retry.
    NoAnswer,
}

impl Locks {
    /// Checks by dry run whether the Lease of a node can be created.
    ///
    /// # Errors
    /// The server's.
    pub async fn probe(&self, node: &str, uid: &str) -> Result<(), Error> {
        let params = PostParams {
            dry_run: true,
            ..post_params()
        };
        let wanted = self.wanted(node, uid);
        match self.leases.create(&params, &wanted).await {
            Err(Error::Api(status)) if status.code == 409 => Ok(()),
            answer => answer.map(drop),
        }
    }

    fn wanted(&self, node: &str, uid: &str) -> Lease {
        let node = OwnerReference {
            api_version: "v1".into(),
            kind: "Node".into(),
            name: node.to_owned(),
            uid: uid.to_owned(),
            ..OwnerReference::default()
        };
        let mut lease = lease::lease(&node, &Claim::new(&self.me, Timestamp::now()));
        lease.metadata.owner_references.take_if(|_| uid == NO_NODE);
        lease
    }

    /// Creates the Lease of a node, or takes over that of an ended run. A Lease that only looks stale is watched first;
    /// `notice` gets its holder.
    ///
    /// # Errors
    /// The reply for the engine: another run has the Lease, or the request may succeed later.
    pub async fn acquire(&self, node: &str, uid: &str, notice: impl Fn(String)) -> Result<Acquired, Reply> {
        let name = lease::name(node, uid);
        let is_over = |run: &str| self.is_over(run);
        let mut watched = None;
        for _ in 0..TRIES {
            let wanted = self.wanted(node, uid);
            match self.leases.create(&post_params(), &wanted).await {
                Ok(lease) => return Ok(held(lease, None)),
                Err(Error::Api(status)) if status.code == 409 => {}
                Err(error) => {
                    let reply = Reply::from(error);
                    if reply.answer() == Answer::Retry {
                        return Err(reply);
                    }
                    // This run cannot write Leases, but another run can, and may have one.
                    let claim = self.claim(node, uid).await.ok().flatten();
                    return match alive(self.judged(claim.as_ref()), is_over) {
                        Some(text) => Err(Reply::Conflict(text)),
                        None => Ok(Acquired::Unwritable(reply.text())),
                    };
                }
            }
            let Some(read) = self.leases.get_opt(&name).await? else {
                continue;
            };
            let claim = lease::claim(&read);
            let verdict = self.judged(claim.as_ref());
            if verdict == Verdict::Mine {
                // An earlier request succeeded, but its response was lost.
                return Ok(held(read, None));
            }
            let Turn::Take(replaced) = turn(verdict, claim, &mut watched, is_over, &notice).await? else {
                continue;
            };
            let patch = Patch::Merge(lease::take_patch(&read, &wanted));
            match self.leases.patch(&name, &params(), &patch).await {
                Ok(lease) => return Ok(held(lease, replaced)),
                // Another run was faster, or the holder has released it.
                Err(Error::Api(status)) if matches!(status.code, 404 | 409) => {}
                Err(error) => return Err(error.into()),
            }
        }
        Err(Reply::Contended("its lock changes too often to be acquired".into()))
    }

    fn judged(&self, claim: Option<&Claim>) -> Verdict {
        claim.map_or(Verdict::Free, |claim| judge(claim, Timestamp::now(), &self.me))
    }

    /// The lock of a node as it is now, and what it means for this run.
    async fn present(&self, node: &str, lock: &Lock) -> Result<(Lock, Verdict), Error> {
        if let Lock::Lease(read) = lock {
            let found = self.leases.get_opt(&read.name_any()).await?;
            let verdict = self.judged(found.as_ref().and_then(lease::claim).as_ref());
            return Ok((found.map_or(Lock::None, |found| Lock::Lease(Box::new(found))), verdict));
        }
        let node = self.nodes.get(node).await?;
        let text = annotation(&node);
        let claim = text.and_then(|text| serde_json::from_str(text).ok());
        let verdict = verdict(text, Timestamp::now(), &self.me);
        Ok((claim.map_or(Lock::None, Lock::Annotation), verdict))
    }

    /// Renews the lock, to show that this run is alive.
    ///
    /// # Errors
    /// This run has lost the lock, or the server did not respond.
    pub async fn renew(&self, node: &str, lock: &Lock) -> Result<Lock, Unrenewed> {
        let now = Timestamp::now();
        let renewed = match lock {
            Lock::None => return Ok(Lock::None),
            Lock::Annotation(claim) => {
                let renewed = claim.renewed(now);
                let answer = json_patch(&self.nodes, node, heartbeat_patch(claim, &renewed)).await;
                answer.map(|()| Lock::Annotation(renewed))
            }
            Lock::Lease(read) => {
                let patch = Patch::Merge(lease::renew_patch(read, now));
                let answer = self.leases.patch(&read.name_any(), &params(), &patch).await;
                answer.map(|renewed| Lock::Lease(Box::new(renewed)))
            }
        };
        match renewed {
            Ok(renewed) => Ok(renewed),
            // Either another run has the lock, or the response to the last renewal was lost.
            Err(Error::Api(status)) if matches!(status.code, 404 | 409 | 422) => {
                match self.present(node, lock).await.map_err(|_| Unrenewed::NoAnswer)? {
                    (found, Verdict::Mine) => Ok(found),
                    (_, verdict) => Err(Unrenewed::Lost(other(verdict))),
                }
            }
            Err(_) => Err(Unrenewed::NoAnswer),
        }
    }

    /// Releases the lock, if this run still has it. It may be newer than expected, because an interrupted renewal can
    /// have succeeded.
    ///
    /// # Errors
    /// The server's.
    pub async fn release(&self, node: &str, lock: &Lock) -> Result<(), Error> {
        match self.remove(node, lock).await {
            Err(Error::Api(status)) if matches!(status.code, 409 | 422) => match self.present(node, lock).await? {
                (found, Verdict::Mine) => self.remove(node, &found).await,
                _ => Ok(()),
            },
            answer => answer,
        }
    }

    async fn remove(&self, node: &str, lock: &Lock) -> Result<(), Error> {
        match lock {
            Lock::None => Ok(()),
            Lock::Annotation(claim) => json_patch(&self.nodes, node, release_patch(claim)).await,
            Lock::Lease(read) => self.delete(read).await,
        }
    }

    async fn delete(&self, read: &Lease) -> Result<(), Error> {
        match self.leases.delete(&read.name_any(), &unchanged(read)).await {
            Err(Error::Api(status)) if status.code == 404 => Ok(()),
            // Without permission to delete it, mark it as free.
            Err(Error::Api(status)) if status.code == 403 => {
                let patch = Patch::Merge(lease::free_patch(read));
                let answer = self.leases.patch(&read.name_any(), &params(), &patch).await;
                answer.map(drop)
            }
            answer => answer.map(drop),
        }
    }

    /// Deletes the Lease of an ended run, unless another run has taken it over meanwhile.
    pub async fn discard(&self, node: &str, uid: &str, left: &Claim) {
        if let Ok(Some(found)) = self.leases.get_opt(&lease::name(node, uid)).await
            && lease::claim(&found).as_ref() == Some(left)
        {
            drop(self.delete(&found).await);
        }
    }

    /// The other run that has the lock of this run now, if any.
    pub async fn usurper(&self, node: &core::Node, lock: &Lock) -> Option<String> {
        other(match lock {
            Lock::Lease(_) => self.present(&node.name_any(), lock).await.ok()?.1,
            _ => verdict(annotation(node), Timestamp::now(), &self.me),
        })
    }
}

/// The run that has the lock, if that is another one.
fn other(verdict: Verdict) -> Option<String> {
    match verdict {
        Verdict::Fresh { holder, .. } | Verdict::Stale { holder, .. } => Some(holder),
        Verdict::Free | Verdict::Mine => None,
    }
}

/// The message about the run that has a lock, if it is alive.
pub fn alive(verdict: Verdict, is_over: impl Fn(&str) -> bool) -> Option<String> {
    match verdict {
        Verdict::Fresh { run, holder, retry_in } if !is_over(&run) => Some(at_work(&holder, retry_in)),
        _ => None,
    }
}

/// Decides whether this run may take a lock, as it was just read. One that only looks stale is watched first; `notice`
/// gets its holder.
pub(super) async fn turn<T: PartialEq>(
    verdict: Verdict,
    read: T,
    watched: &mut Option<T>,
    is_over: impl Fn(&str) -> bool,
    notice: &impl Fn(String),
) -> Result<Turn, Reply> {
    Ok(match verdict {
        Verdict::Free | Verdict::Mine => Turn::Take(None),
        Verdict::Fresh { run, holder, .. } | Verdict::Stale { run, holder, .. } if is_over(&run) => {
            Turn::Take(Some(format!("{holder}, because of --take-over")))
        }
        Verdict::Stale { holder, proven, .. } if proven || watched.as_ref() == Some(&read) => {
            Turn::Take(Some(format!("{holder}, which has ended")))
        }
        Verdict::Stale { holder, .. } if watched.is_none() => {
            *watched = Some(read);
            notice(holder);
            tokio::time::sleep(WATCHED_FOR).await;
            Turn::Again
        }
        Verdict::Stale { holder, .. } => return Err(Reply::Conflict(at_work(&holder, STALE_AFTER))),
        Verdict::Fresh { holder, retry_in, .. } => return Err(Reply::Conflict(at_work(&holder, retry_in))),
    })
}

fn held(lease: Lease, replaced: Option<String>) -> Acquired {
    let lock = Lock::Lease(Box::new(lease));
    Acquired::Held { lock, replaced }
}
