//! What `doctor` has found.

use upkeep::finding::{Finding, Level};

use crate::decide::{doctor::Repair, unread::Unread};

pub struct Diagnosis {
    pub findings: Vec<Finding>,
    pub repairs: Vec<Repair>,
    pub unread: Vec<Unread>,
}

impl Diagnosis {
    /// The important facts that are unread.
    pub fn gaps(&self) -> impl Iterator<Item = &Unread> {
        self.unread.iter().filter(|gap| gap.level >= Level::Warn)
    }
}
