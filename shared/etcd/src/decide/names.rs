//! Which pod belongs to which member. Without a client certificate, members return their IDs but not their names.

use std::collections::{BTreeMap, BTreeSet};

use crate::{
    Id, Member,
    facts::{Facts, Pod, Sample},
};

/// The pods of members.
#[derive(Debug, Clone, Default)]
pub struct Names<'a> {
    pods: BTreeMap<Id, &'a Pod>,
    /// Pods that belong to the remaining IDs, in unknown order.
    left: Vec<&'a Pod>,
    learners: BTreeSet<Id>,
}

impl<'a> Names<'a> {
    /// Matches pods and IDs by what members return, then by the names in member lists. If one pod and one ID remain, they belong
    /// together.
    pub fn of(facts: &'a Facts) -> Self {
        let all: Vec<&Pod> = facts.pods();
        let named = |name: &str| all.iter().copied().find(|pod| pod.name == name);
        let mut pods: BTreeMap<Id, &Pod> = BTreeMap::new();
        for sample in &facts.samples {
            if let (Some(id), Some(pod)) = (sample.id(), sample.pod.as_deref().and_then(named)) {
                pods.insert(id, pod);
            }
        }
        let lists = facts.samples.iter().filter_map(Sample::local_list);
        for member in lists.flat_map(|list| list.iter()).filter(|member| member.is_started()) {
            if let Some(pod) = all.iter().copied().find(|pod| pod.member() == member.name) {
                pods.entry(member.id).or_insert(pod);
            }
        }
        let known = facts
            .samples
            .iter()
            .filter_map(Sample::metrics)
            .flat_map(|metrics| metrics.known());
        // A member that never started has no pod yet. The pod that remains belongs to a removed member.
        let lists = facts.samples.iter().filter_map(Sample::local_list);
        let unstarted = lists.flat_map(|list| list.iter()).filter(|member| !member.is_started());
        let unstarted: BTreeSet<Id> = unstarted.map(|member| member.id).collect();
        let nameless: BTreeSet<Id> = known
            .filter(|id| !pods.contains_key(id) && !unstarted.contains(id))
            .collect();
        let taken: BTreeSet<&str> = pods.values().map(|pod| pod.name.as_str()).collect();
        let mut left = all;
        left.retain(|pod| !taken.contains(pod.name.as_str()));
        if let ([pod], Some(id), 1) = (left.as_slice(), nameless.first(), nameless.len()) {
            pods.insert(*id, pod);
        }
        if left.len() != nameless.len() || left.len() < 2 {
            left.clear();
        }
        let learners = facts.samples.iter().filter_map(Sample::metrics);
        let learners = learners
            .filter(|metrics| metrics.is_learner == Some(true))
            .filter_map(|metrics| metrics.id);
        Self {
            pods,
            left,
            learners: learners.collect(),
        }
    }

    /// The pod of a member.
    pub fn pod(&self, id: Id) -> Option<&'a Pod> {
        self.pods.get(&id).copied()
    }

    /// The member of a pod.
    pub fn member_of(&self, pod: &str) -> Option<Id> {
        self.pods
            .iter()
            .find_map(|(id, known)| (known.name == pod).then_some(*id))
    }

    fn name(&self, id: Id) -> String {
        match self.pod(id) {
            Some(pod) => pod.member().to_owned(),
            None => self
                .left
                .iter()
                .map(|pod| pod.member())
                .collect::<Vec<_>>()
                .join(" or "),
        }
    }

    /// A member without a member list, from the flags of its pod.
    pub fn member(&self, id: Id) -> Member {
        let urls = |flag: &str| {
            let urls = self
                .pod(id)
                .and_then(|pod| pod.flag(flag))
                .unwrap_or_default()
                .split(',');
            urls.filter(|url| !url.is_empty()).map(str::to_owned).collect()
        };
        Member {
            id,
            name: self.name(id),
            peer_urls: urls("initial-advertise-peer-urls"),
            client_urls: urls("advertise-client-urls"),
            is_learner: self.learners.contains(&id),
        }
    }
}
