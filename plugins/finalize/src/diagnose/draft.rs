//! The diagnosis while the rules work on it.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use upkeep::{discovery::Kind, finding::Finding, report::ObjRef, ui::list};

use super::{ASK_TO_READ, Cause, CauseKey, Diagnosis, Lookup, NotStarted, State};
use crate::{
    facts::{ApiFailure, Item, Key, Object, Query},
    remedy::{Fix, Remedy},
};

/// How many resources are named that this user may not list.
const FORBIDDEN: usize = 5;

#[derive(Debug, Default)]
pub struct Draft {
    pub causes: BTreeMap<CauseKey, Cause>,
    progressing: Vec<(ObjRef, String)>,
    /// The objects in `progressing`.
    in_progress: BTreeSet<ObjRef>,
    pub not_started: NotStarted,
    pub notes: Vec<Finding>,
    /// Resources that may have more objects than could be listed.
    pub unlisted: BTreeSet<String>,
    /// Resources that this user may not list, with the words of the server.
    pub forbidden: BTreeMap<String, String>,
    /// Objects with more finalizers than are judged at a time, and how many more.
    pub skipped: BTreeMap<ObjRef, usize>,
    pub links: Vec<Link>,
    /// Whether it only explains an object that a list of dependents names: it tries no removal, and follows no such list.
    pub is_aside: bool,
    /// Objects that others wait for, still to be judged. Owners may form cycles and chains of any length, so no rule
    /// calls itself: it adds to this list, and each object is judged once.
    pending: Vec<(Kind, Object)>,
    judged: BTreeSet<ObjRef>,
}

/// An owner that is deleted in the foreground, and one dependent that it waits for.
#[derive(Debug, Clone)]
pub struct Link {
    /// The cause of the owner.
    pub owner: CauseKey,
    pub owner_key: Key,
    pub dependent: ObjRef,
    pub dependent_key: Key,
    /// Seconds since the `deletionTimestamp` of the owner.
    pub overdue: Option<i64>,
}

impl Draft {
    /// See [`Draft::is_aside`].
    pub fn aside() -> Self {
        Self {
            is_aside: true,
            ..Self::default()
        }
    }

    /// Adds a cause. The same cause found again holds more objects.
    pub fn add(&mut self, cause: Cause) -> CauseKey {
        let key = cause.key.clone();
        match self.causes.get_mut(&key) {
            Some(known) => {
                let new = cause.holds.into_iter().filter(|held| !known.holds.contains(held));
                let new: Vec<ObjRef> = new.collect();
                known.holds.extend(new);
                for remedy in cause.remedies {
                    widen(&mut known.remedies, remedy);
                }
            }
            None => drop(self.causes.insert(key.clone(), cause)),
        }
        key
    }

    /// Notes an object that needs nothing but time. The first reason counts.
    pub fn add_progressing(&mut self, object: ObjRef, why: &str) {
        if self.in_progress.insert(object.clone()) {
            self.progressing.push((object, why.to_owned()));
        }
    }

    /// Adds a note, unless there is one with the same id.
    pub fn note_once(&mut self, note: Finding) {
        if self.notes.iter().all(|known| known.id != note.id) {
            self.notes.push(note);
        }
    }

    /// Whether the object is judged for the first time.
    pub fn is_new(&mut self, item: Item<'_>) -> bool {
        self.judged.insert(item.reference())
    }

    /// Has the object judged later, unless it was judged already.
    pub fn judge_later(&mut self, item: Item<'_>) {
        if self.is_new(item) {
            self.pending.push((item.kind.clone(), item.object.clone()));
        }
    }

    pub fn next_pending(&mut self) -> Option<(Kind, Object)> {
        self.pending.pop()
    }

    /// Notes which remedies this user lacks the right for, before any is used.
    pub fn check_rights(&mut self, lookup: &Lookup<'_>) {
        let remedies = self.causes.values_mut().flat_map(|cause| cause.remedies.iter_mut());
        for remedy in remedies {
            let Some(right) = remedy.fix.as_ref().map(Fix::right) else {
                continue;
            };
            let text = right.to_string();
            if lookup.failure(&Query::May(right)).is_some() {
                remedy.missing = Some(text);
            }
        }
    }

    /// A deletion could not be tried, because this user lacks the right to it.
    pub fn deletion_not_tried(&mut self, failure: &ApiFailure) {
        self.note_once(
            Finding::info(
                "untried",
                "cannot check whether webhooks and policies allow deletions: you are not allowed to delete objects",
            )
            .hint(failure.message.clone()),
        );
    }

    /// One line for all resources that this user may not list: a user who may not list one often may not list many.
    pub fn note_forbidden(&mut self) {
        let evidence = match self.forbidden.iter().next() {
            None => return,
            Some((one, said)) if self.forbidden.len() == 1 => {
                format!("cannot list {one} ({ASK_TO_READ}): {said}")
            }
            _ => format!(
                "you are not allowed to list {} kinds ({ASK_TO_READ}): {}",
                self.forbidden.len(),
                list(self.forbidden.keys(), FORBIDDEN)
            ),
        };
        self.notes.push(Finding::warning("unseen", evidence).hint(ASK_TO_READ));
    }

    /// Causes that wait for no other come first, and of those the ones that hold most.
    pub fn finish(self, state: State) -> Diagnosis {
        let mut causes: Vec<Cause> = self.causes.into_values().collect();
        share_consent(&mut causes);
        causes.sort_by_key(|cause| (!cause.behind.is_empty(), Reverse(cause.holds.len())));
        Diagnosis {
            state,
            causes,
            progressing: self.progressing,
            not_started: self.not_started,
            notes: self.notes,
        }
    }
}

/// One bypass of a webhook is enough for all objects that it holds: the one for more users.
fn widen(known: &mut Vec<Remedy>, new: Remedy) {
    let Some(Fix::BypassWebhook {
        webhook,
        namespace,
        object,
        users,
        ..
    }) = &new.fix
    else {
        return;
    };
    let same = known.iter_mut().find_map(|remedy| match &remedy.fix {
        Some(Fix::BypassWebhook {
            webhook: w,
            namespace: n,
            object: o,
            users,
            ..
        }) if (w, n, o) == (webhook, namespace, object) => Some((users.clone(), remedy)),
        _ => None,
    });
    let covers = |a: &Option<Vec<String>>, b: &Option<Vec<String>>| match (a, b) {
        (None, _) => true,
        (Some(_), None) => false,
        (Some(a), Some(b)) => b.iter().all(|one| a.contains(one)),
    };
    match same {
        Some((ours, _)) if covers(&ours, users) => {}
        Some((ours, remedy)) if covers(users, &ours) => *remedy = new,
        _ => known.push(new),
    }
}

/// A controller that is started for one object also acts on the others, so no cause offers that without the consent.
fn share_consent(causes: &mut [Cause]) {
    let guarded = causes
        .iter()
        .flat_map(|cause| &cause.remedies)
        .filter(|remedy| remedy.consent.is_some());
    let guarded: BTreeMap<Option<Fix>, Remedy> = guarded.map(|remedy| (remedy.fix.clone(), remedy.clone())).collect();
    for remedy in causes.iter_mut().flat_map(|cause| &mut cause.remedies) {
        if let Some(same) = guarded.get(&remedy.fix).filter(|_| remedy.consent.is_none()) {
            remedy.clone_from(same);
        }
    }
}
