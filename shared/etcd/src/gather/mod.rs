//! Queries all members at the same time. A member that does not answer in time does not delay the others.

mod auth;
mod collect;
mod config;
mod endpoint;
mod hash;
pub mod hosts;
pub mod kubernetes;
pub mod machines;
mod second_sample;

pub use self::{
    collect::{Clients, Collector, Limits, MAX_ENDPOINTS, Target},
    endpoint::{Endpoint, parse},
    hash::NO_CERTIFICATE,
};
