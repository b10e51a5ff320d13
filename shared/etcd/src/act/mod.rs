//! Runs operations: observe, plan, confirm, lock, one step, and again.

mod databases;
mod lock;
mod node;
mod poll;
mod restore;
mod runner;
pub mod snapshot;
mod steps;
mod usage;
mod verify;

pub use self::{
    runner::{control_plane_lock, operate, operate_within},
    usage::usage,
};
