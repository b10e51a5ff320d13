//! Members, quorum and health of etcd, its answers to member changes, and a client for single members.
//!
//! Only [`client`] uses the network, and [`snapshot`] reads files; the rest is pure.

pub mod client;
pub mod exposition;
pub mod gate;
pub mod histogram;
mod id;
mod members;
pub mod metrics;
pub mod quorum;
pub mod snapshot;
pub mod vars;
mod version;
pub mod whatif;
mod wire;

pub use self::{
    id::Id,
    members::{Member, Members, StoredMember, without_user},
    version::Version,
};
