//! The last Ready backends of webhooks, APIs and DNS leave alone, so that no other pod has to start without them.

use std::collections::BTreeSet;

use upkeep::{
    hint::{remark, run},
    ui::command,
};

use super::{
    State,
    event::{Millis, Note},
    human,
    pods::{Admission, Key, Progress, key},
    states::NodeState,
};
use crate::facts::{Owner, Pod, Uid};

/// How long a controller may take to create a replacement, in milliseconds. A quota can prevent it for good.
pub(super) const CREATION: Millis = 10_000;

#[derive(Debug, Clone, Default)]
pub struct Order {
    /// One after another, before the other pods. Each is removed from here when its replacement is Ready.
    pub first: Vec<First>,
    /// One after another, after the other pods of their node: their replacements cannot start now.
    pub last: Vec<Uid>,
    /// One of `last` admits new pods, so it also waits until their replacements exist.
    pub last_admits: bool,
    /// They stay if their surge fails.
    pub only_by_surge: BTreeSet<Uid>,
    /// These, and the other backends of their Services.
    pub all: BTreeSet<Uid>,
}

#[derive(Debug, Clone)]
pub struct First {
    key: Key,
    owner: Option<Owner>,
    /// What it serves: `cluster DNS`.
    title: String,
    /// When it was seen to have left.
    left: Option<Millis>,
}

impl First {
    pub fn new(pod: &Pod, title: &str) -> Self {
        Self {
            key: key(pod),
            owner: pod.owner.clone(),
            title: title.to_owned(),
            left: None,
        }
    }

    pub fn uid(&self) -> &str {
        &self.key.uid
    }

    pub(super) fn namespace(&self) -> &str {
        &self.key.namespace
    }

    pub(super) fn waiting(&self) -> String {
        format!("waiting until {} is Ready on another node", self.title)
    }
}

impl State {
    /// The backend whose turn it is, and the index of its node. Until that node begins, the backend serves the earlier ones.
    pub(super) fn moving_backend(&self) -> Option<(&First, usize)> {
        let first: &First = self.order.first.first()?;
        let index: usize = self.index(&first.key.node)?;
        (!matches!(self.nodes[index].phase, NodeState::Cordoning | NodeState::Queued)).then_some((first, index))
    }

    /// The backend that has to move before this pod.
    pub(super) fn backend_before(&self, key: &Key) -> Option<&First> {
        let (first, _) = self
            .moving_backend()
            .filter(|(first, _)| first.key != *key && !self.is_off(&key.node))?;
        // While its eviction is refused it still serves, and its budget may be waiting for the other pods.
        let is_refused: bool = self.pods.get(&first.key).is_some_and(|entry| {
            !entry.accepted
                && entry.pod.is_living()
                && (entry.blocked.is_some() || entry.admission == Admission::Denied)
        });
        (!is_refused || self.order.all.contains(&key.uid)).then_some(first)
    }

    /// Whether the order allows the eviction now. `tier` is the highest priority that may leave.
    pub(super) fn has_turn(&self, key: &Key, priority: i32, tier: Option<i32>) -> bool {
        if self.moving_backend().is_some_and(|(first, _)| first.key == *key) {
            return true;
        }
        let is_due: bool = match self.order.last.iter().position(|uid| *uid == key.uid) {
            Some(at) => {
                let mut pending = self.pods.of(&key.node).filter(|(_, entry)| entry.progress.pending());
                pending.all(|(other, _)| self.order.last[at..].contains(&other.uid)) && self.has_admitted_all()
            }
            None => tier.is_none_or(|tier| priority <= tier),
        };
        is_due && self.backend_before(key).is_none()
    }

    fn has_admitted_all(&self) -> bool {
        self.admission_ends()
            .is_none_or(|until| until <= self.now || self.missing(|_| true).is_empty())
    }

    fn admission_ends(&self) -> Option<Millis> {
        self.pods
            .departed
            .last()
            .filter(|_| self.order.last_admits)
            .map(|pod| pod.at.saturating_add(CREATION))
    }

    /// Ends the turns of backends that were replaced, or that stay.
    pub(super) fn walk_backends(&mut self) {
        if let Some(until) = self.admission_ends() {
            self.wake_at(until);
        }
        while let Some((first, index)) = self.moving_backend() {
            let (node, entry) = (&self.nodes[index], self.pods.get(&first.key));
            let stays: bool = match entry {
                Some(entry) => {
                    entry.pod.is_living()
                        && (matches!(entry.progress, Progress::GivenUp { .. }) || node.over() && !entry.accepted)
                }
                None => node.over() && !node.listed,
            };
            if stays || self.has_replacement(first) {
                self.order.first.remove(0);
                continue;
            }
            if node.over() || node.listed && entry.is_none_or(|entry| !entry.progress.pending()) {
                self.await_replacement();
            }
            return;
        }
    }

    fn has_replacement(&self, first: &First) -> bool {
        let is_successor =
            |pod: &Pod| !self.before.contains(&pod.uid) && (self.index(&pod.node).is_none() || pod.tolerates_cordon());
        self.elsewhere
            .values()
            .any(|pod| pod.owner == first.owner && pod.ready && pod.is_living() && is_successor(pod))
    }

    fn await_replacement(&mut self) {
        let patience: Millis = self.patience();
        let Some(first) = self.order.first.first_mut() else {
            return;
        };
        let is_news: bool = first.left.is_none();
        let until: Millis = first.left.get_or_insert(self.now).saturating_add(patience);
        let first: First = first.clone();
        if is_news {
            let text = format!("{}, for up to {}", first.waiting(), human(patience));
            self.tell(Note::Waiting {
                node: first.key.node.clone(),
                text,
            });
        }
        if self.now < until {
            return self.wake_at(until);
        }
        let text: String = format!("{} is not Ready on another node after {}", first.title, human(patience));
        let pods: String = command("kubectl get pods", ["-n", first.namespace()]);
        self.warn(remark(text, run("to see why", pods)));
        let why: String = format!("its other pods have to wait for {}", first.title);
        for index in 0..self.nodes.len() {
            if !self.nodes[index].empty() {
                self.end_node(index, why.clone());
            }
        }
    }
}
