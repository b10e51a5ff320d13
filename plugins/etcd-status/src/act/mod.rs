//! Runs operations: look, plan, confirm, lock, one step, and again.

mod lock;
mod node;
mod runner;
pub mod snapshot;
mod steps;
mod usage;

pub use self::{
    runner::{control_plane_lock, operate, operate_within},
    usage::usage,
};
