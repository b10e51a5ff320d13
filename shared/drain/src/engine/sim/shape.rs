//! What a case of the random orders looks like.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use upkeep::report::Seen;

use super::off::Off;
use crate::{
    engine::event::Millis,
    rules::{
        filters::Rules,
        options::{OnBlocked, Options, Settings},
    },
};

/// What a case looks like.
#[derive(Debug, Clone)]
pub struct Shape {
    pub seed: u64,
    pub nodes: usize,
    pub pods: usize,
    pub budgets: usize,
    pub on_blocked: u8,
    /// Which nodes are off: the first, the last, all, none.
    pub off: u8,
    /// How many pods on the first node only a surge can move.
    pub surged: usize,
    pub by_priority: bool,
    pub hostile: bool,
    pub one_by_one: bool,
    pub uncordon: bool,
    pub delete: bool,
    /// Some events arrive together.
    pub together: bool,
    /// Whether new pods become Ready.
    pub replacements_start: bool,
    pub deadline: Option<Millis>,
}

impl Shape {
    /// The machines that are off, by node.
    pub fn off(&self) -> BTreeMap<String, Off> {
        let (by_taint, which) = match self.off {
            0 => (true, 0..1),
            1 => (false, self.nodes - 1..self.nodes),
            2 => (true, 0..self.nodes),
            _ => return BTreeMap::new(),
        };
        which.map(|i| (format!("n{i}"), Off::new(by_taint))).collect()
    }

    pub fn settings(&self) -> Settings {
        Settings {
            run: "run".into(),
            rules: Rules {
                daemon_sets: Seen::Known(BTreeSet::from(["ds".to_owned()])),
                ..Rules::default()
            },
            options: Options {
                timeout: self.deadline.map(|d| Duration::from_millis(d.unsigned_abs())),
                on_blocked: match self.on_blocked {
                    0 => OnBlocked::Patient,
                    1 => OnBlocked::Wait,
                    2 => OnBlocked::Fail,
                    _ => OnBlocked::DeleteAfter(5_000),
                },
                by_priority: self.by_priority,
                parallel: if self.one_by_one { 1 } else { 4 },
                wait_detach: false,
                delete: self.delete,
                uncordon_on_abort: self.uncordon,
                ..Options::default()
            },
            seed: self.seed,
            ..Settings::default()
        }
    }
}
