//! How a finding relates to the others, for a screen that shows one fault as one problem.

use super::Finding;

/// What a finding says about etcd.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Bearing {
    /// Nothing, because it is about the access of this run.
    Access,
    /// It repeats the diagnosis of a node, which [`crate::Facts::machines`] has.
    Node,
    /// Why a member does not work.
    Cause,
    /// What each member that does not work leads to.
    Symptom,
    /// A certificate of a node expires soon.
    Expiry,
    /// It stays when all members work.
    Independent,
}

impl Bearing {
    /// By the ID of its check.
    pub fn of(finding: &Finding) -> Self {
        match finding.id {
            "W1" | "W2" | "W3" | "W4" | "O1" => Self::Access,
            "N1" => Self::Node,
            "L1" | "M1" | "M3" | "M5" | "M10" | "M12" | "C1" | "C3" | "C4" | "C5" => Self::Cause,
            "Q1" | "Q2" | "Q3" | "Q5" | "Q6" | "Q7" | "M4" | "R1" | "R2" | "R3" | "R4" | "P4" => Self::Symptom,
            "C2" => Self::Expiry,
            _ => Self::Independent,
        }
    }
}
