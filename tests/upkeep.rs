//! `kubectl upkeep` as a user runs it. It checks a whole cluster, so most tests start their own control plane.
#![allow(clippy::unwrap_used, clippy::expect_used, missing_docs)]

#[path = "upkeep/kit.rs"]
mod kit;

#[path = "upkeep/access.rs"]
mod access;
#[path = "upkeep/causes.rs"]
mod causes;
#[path = "upkeep/report.rs"]
mod report;
#[path = "upkeep/workloads.rs"]
mod workloads;
