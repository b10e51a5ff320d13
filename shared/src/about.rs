//! The version text of the plugins.

use std::{fmt, ops::RangeInclusive};

/// The Kubernetes releases that get no warning. `docs/contributing/testing.md` names those on which the tests run.
pub const KUBERNETES: RangeInclusive<Minor> = Minor(1, 20)..=Minor(1, 37);

/// A minor release of Kubernetes, `1.36`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Minor(u32, u32);

impl Minor {
    /// The release with these numbers.
    pub fn of(major: u32, minor: u32) -> Self {
        Self(major, minor)
    }

    /// Parses `major` and `minor` of `/version`. Hosted clusters add a suffix: `36+`, `36-gke.1`.
    pub fn parse(major: &str, minor: &str) -> Option<Self> {
        let number = |text: &str| text.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok();
        Some(Self(number(major)?, number(minor)?))
    }
}

/// 30 for `v1.30`, `v1.30.2` and `Kubernetes v1.30.2+k3s1`.
pub fn minor_number(version: &str) -> Option<u32> {
    version.split('.').nth(1)?.parse().ok()
}

impl fmt::Display for Minor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.0, self.1)
    }
}

/// The text of `--version` after the name: `v0.1.0 (commit 3f2a..., Kubernetes 1.20 to 1.37)`.
pub fn version(version: &str, commit: &str) -> String {
    let (first, last) = KUBERNETES.into_inner();
    format!("v{version} (commit {commit}, Kubernetes {first} to {last})")
}
