//! Known bugs of etcd versions, for the check V2.

use std::sync::LazyLock;

use serde::Deserialize;

use crate::Version;

const ADVISORIES: &str = include_str!("../knowledge/advisories.yaml");

/// A known bug.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Advisory {
    /// The number of the issue or the advisory.
    pub id: String,
    /// What happens.
    pub problem: String,
    /// The condition that triggers it, if the plugin can see it.
    pub when: Option<Precondition>,
    affected: Vec<Range>,
    /// The issue or the advisory.
    pub link: String,
}

/// A condition that triggers a bug.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Precondition {
    /// The cluster has a learner.
    Learner,
    /// Minor releases differ.
    Mixed,
    /// A member applies a snapshot of the leader.
    Snapshot,
}

#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
struct Range {
    from: String,
    fixed: String,
}

impl Advisory {
    /// The version that fixes the bug. Nothing if `version` does not have it.
    pub fn fixed_in(&self, version: Version) -> Option<Version> {
        self.affected.iter().find_map(|range| {
            let from: Version = range.from.parse().ok()?;
            let fixed: Version = range.fixed.parse().ok()?;
            (from <= version && version < fixed).then_some(fixed)
        })
    }
}

/// All known bugs, the worst first.
pub fn all() -> &'static [Advisory] {
    // Never empty: the tests read the same data.
    static ALL: LazyLock<Vec<Advisory>> = LazyLock::new(|| serde_yaml::from_str(ADVISORIES).unwrap_or_default());
    &ALL
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn they_can_be_read() {
        let read: Vec<Advisory> = serde_yaml::from_str(ADVISORIES).unwrap();
        assert_eq!(read, all());
        for advisory in all() {
            assert!(advisory.link.starts_with("https://"), "{}", advisory.id);
            assert!(!advisory.affected.is_empty(), "{}", advisory.id);
            for range in &advisory.affected {
                let (from, fixed): (Version, Version) = (range.from.parse().unwrap(), range.fixed.parse().unwrap());
                assert!(from < fixed, "{}", advisory.id);
            }
        }
    }

    #[test]
    fn ranges_end_where_it_is_fixed() {
        let learner = all().iter().find(|advisory| advisory.id == "21736").unwrap();
        for (version, fixed) in [
            (Version::new(5, 30), Some(Version::new(5, 31))),
            (Version::new(5, 31), None),
            (Version::new(6, 0), Some(Version::new(6, 12))),
            (Version::new(6, 12), None),
            (Version::new(7, 0), None),
        ] {
            assert_eq!(learner.fixed_in(version), fixed, "{version}");
        }
        let newest = [Version::new(5, 33), Version::new(6, 16), Version::new(7, 1)];
        assert!(
            newest
                .iter()
                .all(|version| all().iter().all(|advisory| advisory.fixed_in(*version).is_none()))
        );
    }
}
