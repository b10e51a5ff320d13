//! Decides what a run will do, before the first change.

pub mod admission;
pub mod backends;
pub mod budgets;
pub mod capacity;
pub mod critical;
pub mod duration;
pub mod fence;
pub mod opt_outs;
pub mod other_managers;
pub mod outages;
pub mod owners;
pub mod pinned;
pub mod plan;
pub mod preview;
#[cfg(test)]
mod random;
pub mod removal;
pub mod replicas;
pub mod surge;
pub mod webhooks;
