//! The diagnosis of the pod network, and its repairs.
//!
//! [`access`] reads [`facts`], [`checks`] find problems in them, and the [`probe`] sends packets. [`doctor`] runs these
//! steps, and [`fix`] makes the repairs.
#![expect(missing_docs, reason = "most items need no more than their names")]

pub mod access;
pub mod change;
pub mod checks;
pub mod descriptions;
pub mod diagnosis;
pub mod doctor;
pub mod facts;
pub mod fix;
mod follow;
pub mod options;
pub mod probe;
pub mod problem;
pub mod remedy;
pub mod topic;

use upkeep_cni::{act, catalogue, decide, gather};
