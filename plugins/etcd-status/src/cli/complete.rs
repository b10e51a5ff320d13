//! Shell completion.

use std::ffi::OsStr;

use clap_complete::engine::CompletionCandidate;
use upkeep::complete::{from_cluster, matching, nodes, words_before};
use upkeep_etcd::kubernetes;

use crate::{catalogue, whatif::VERBS};

/// Commands and their arguments.
pub fn words(current: &OsStr) -> Vec<CompletionCandidate> {
    let text = current.to_string_lossy();
    let before: Vec<&str> = words_before().iter().map(String::as_str).collect();
    match before.as_slice() {
        [] => matching(super::commands().map(str::to_owned), &text),
        ["snapshot"] => matching(["save", "verify"].map(str::to_owned), &text),
        ["move-leader" | "remove" | "promote" | "update" | "replace" | "defrag"] => {
            matching(from_cluster(kubernetes::member_names), &text)
        }
        ["add"] | ["replace", _] => nodes(current),
        ["explain"] => checks(current),
        ["hosts", ..] => nodes(current),
        ["what-if"] => matching(VERBS.into_iter().chain(["sizes"]).map(str::to_owned), &text),
        ["what-if", .., "add"] => Vec::new(),
        ["what-if", .., last] => {
            // After a verb its members, else the next verb as well.
            let members = from_cluster(kubernetes::member_names).into_iter();
            let verbs = VERBS.into_iter().filter(|_| !VERBS.contains(last)).map(str::to_owned);
            matching(members.chain(verbs), &text)
        }
        _ => Vec::new(),
    }
}

/// IDs of checks.
pub fn checks(current: &OsStr) -> Vec<CompletionCandidate> {
    let text = current.to_string_lossy().to_ascii_uppercase();
    matching(catalogue::CHECKS.ids().map(str::to_owned), &text)
}
