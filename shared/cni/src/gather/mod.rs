//! Reads the cluster and its nodes into facts. Takes no decision.

pub mod cluster;
pub mod identity;
pub mod installation;
pub mod node;
pub mod objects;
pub mod plugins;
