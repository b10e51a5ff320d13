//! Whether a hint may name `--surge`: the rules of a surge answer that, for a run with the flag.

use std::collections::{BTreeMap, BTreeSet};

use super::{impossible, surges};
use crate::{
    facts::{Facts, Pod, Uid},
    preflight::capacity::{Fit, Obstacle},
    rules::options::{OnBlocked, Settings, SurgeMode, Verb},
};

#[derive(Debug, Default)]
pub struct Advice {
    /// The gentlest flag that moves each pod.
    flags: BTreeMap<Uid, &'static str>,
    /// As `Surges::single`.
    single: BTreeMap<Uid, String>,
    obstacles: BTreeMap<Uid, Obstacle>,
    /// As `Surges::unplaced`.
    pub unplaced: BTreeSet<Uid>,
}

impl Advice {
    pub fn new(facts: &Facts, planned: &[&Pod], settings: &Settings) -> Self {
        let mut advice = Self::default();
        // A caller that chooses the pods has no such flag.
        let has_flag: bool =
            settings.options.surge == SurgeMode::Off && settings.verb == Verb::Evict && settings.rules.chosen.is_none();
        for (mode, flag) in [(SurgeMode::Force, "--surge=force"), (SurgeMode::On, "--surge")] {
            if facts.scaling.is_some() && impossible(facts, mode).is_none() {
                let tried = surges(facts, planned, &BTreeSet::new(), mode, OnBlocked::Patient);
                advice
                    .flags
                    .extend(tried.pods.into_keys().filter(|_| has_flag).map(|uid| (uid, flag)));
                advice.single = tried.single;
                advice.unplaced.extend(tried.unplaced);
            }
        }
        advice
    }

    pub fn without_room(mut self, fits: &BTreeMap<Uid, Fit>) -> Self {
        let each = fits
            .iter()
            .filter_map(|(uid, fit)| Some((uid.clone(), fit.impossible()?.clone())));
        self.obstacles = each.collect();
        self
    }

    /// Why no other node can run one of them.
    pub fn obstacle(&self, pods: &[&Pod]) -> Option<&Obstacle> {
        pods.iter().find_map(|pod| self.obstacles.get(&pod.uid))
    }

    /// The flag that moves all of them.
    pub fn flag(&self, pods: &[&Pod]) -> Option<&'static str> {
        let each: Option<Vec<&str>> = pods.iter().map(|pod| self.flags.get(&pod.uid).copied()).collect();
        each?.into_iter().max()
    }

    /// Why a further replica cannot run on another node.
    pub fn why_single(&self, pods: &[&Pod]) -> Option<&String> {
        pods.iter().find_map(|pod| self.single.get(&pod.uid))
    }
}
