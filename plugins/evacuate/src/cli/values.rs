//! The values of flags: parsing and completion.

use clap_complete::engine::CompletionCandidate;
use upkeep::args::{parse_bool, parse_duration};
use upkeep_drain::{LONGEST_REASON, OnBlocked, SurgeMode, WaitJobs, is_reason, millis};

/// `--order`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub enum Order {
    /// All at once.
    None,
    /// By priority.
    Priority,
}

/// Completion of `--on-blocked`.
pub fn policies() -> Vec<CompletionCandidate> {
    let policies = [
        ("wait", "wait without a limit"),
        ("fail", "give up at once"),
        ("delete-after=", "delete after this time, bypassing the budget"),
    ];
    let candidates = policies.map(|(policy, help)| CompletionCandidate::new(policy).help(Some(help.into())));
    candidates.into()
}

/// Completion of `--surge=`.
pub fn surge_modes() -> Vec<CompletionCandidate> {
    ["true", "false", "force"].map(CompletionCandidate::new).into()
}

/// Completion of `--flag=`.
pub fn booleans() -> Vec<CompletionCandidate> {
    ["true", "false"].map(CompletionCandidate::new).into()
}

/// The length is limited because conditions and Events take no longer messages.
pub fn parse_reason(text: &str) -> std::result::Result<String, String> {
    match text.trim() {
        "" => Err("expected a text".into()),
        long if long.chars().count() > LONGEST_REASON => Err(format!("expected at most {LONGEST_REASON} characters")),
        text if !is_reason(text) => Err("expected one line of text without hidden characters".into()),
        text => Ok(text.to_owned()),
    }
}

/// A lock that another user has written may contain any text as its ID.
pub fn parse_run(text: &str) -> std::result::Result<String, String> {
    match text.trim() {
        "" => Err("expected the ID of a run, as the refusal shows it, or \"annotation\"".into()),
        text => Ok(text.to_owned()),
    }
}

pub fn parse_surge(text: &str) -> std::result::Result<SurgeMode, String> {
    match (text, parse_bool(text)) {
        ("force", _) => Ok(SurgeMode::Force),
        (_, Ok(true)) => Ok(SurgeMode::On),
        (_, Ok(false)) => Ok(SurgeMode::Off),
        _ => Err("expected true, false or force".into()),
    }
}

/// What `--wait-jobs` means without a value.
pub const FOREVER: &str = "forever";

pub fn parse_wait_jobs(text: &str) -> std::result::Result<WaitJobs, String> {
    if text == FOREVER {
        return Ok(WaitJobs::Forever);
    }
    let limit = parse_duration(text)?;
    if limit.is_zero() {
        return Err("expected a duration longer than 0; for no limit, omit the value".into());
    }
    Ok(WaitJobs::For(millis(limit)))
}

pub fn parse_on_blocked(text: &str) -> std::result::Result<OnBlocked, String> {
    match text.split_once('=') {
        None if text == "wait" => Ok(OnBlocked::Wait),
        None if text == "fail" => Ok(OnBlocked::Fail),
        Some(("delete-after", duration)) => Ok(OnBlocked::DeleteAfter(millis(parse_duration(duration)?))),
        _ => Err("expected wait, fail or delete-after=DURATION".into()),
    }
}
