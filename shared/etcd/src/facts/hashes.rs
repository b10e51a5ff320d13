//! Checksums of the data of all members (`HashKV`).

use std::collections::BTreeMap;

use crate::{Id, client::StoredHash};

/// The checksums of all members, requested at the same time for the same revision.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct HashRound {
    /// The revision up to which the data are hashed.
    pub revision: i64,
    /// The checksums by member.
    pub hashes: BTreeMap<Id, StoredHash>,
}

impl HashRound {
    /// The members by checksum, by compact revision. Only checksums of the same compact revision can be compared.
    pub fn groups(&self) -> BTreeMap<i64, BTreeMap<u32, Vec<Id>>> {
        let mut groups: BTreeMap<i64, BTreeMap<u32, Vec<Id>>> = BTreeMap::new();
        for (id, hash) in &self.hashes {
            let group = groups.entry(hash.compact_revision).or_default();
            group.entry(hash.hash).or_default().push(*id);
        }
        groups
    }

    /// Whether comparable checksums differ.
    pub fn differs(&self) -> bool {
        self.groups().values().any(|group| group.len() > 1)
    }

    /// Whether all checksums are comparable and equal.
    pub fn is_equal(&self) -> bool {
        let groups = self.groups();
        groups.len() <= 1 && groups.values().all(|group| group.len() <= 1)
    }
}
