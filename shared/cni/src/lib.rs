//! What CNIs have on nodes and in a cluster, whose it is, and its removal.
//!
//! [`gather`] reads [`facts`], [`decide`] judges them with the [`catalogue`], and [`act`] makes the changes.

pub mod act;
pub mod catalogue;
pub mod decide;
pub mod facts;
pub mod gather;
