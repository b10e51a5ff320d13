//! Shell completion.

use std::ffi::OsStr;

use clap::Command;
use clap_complete::engine::CompletionCandidate;
use upkeep::complete::{matching, words_before};
use upkeep_network::descriptions;

use super::COMMANDS;
use crate::catalogue::Catalogue;

/// Commands and their arguments, and CNIs that can be removed.
pub fn words(current: &OsStr) -> Vec<CompletionCandidate> {
    let text = current.to_string_lossy();
    let before: Vec<&str> = words_before().iter().map(String::as_str).collect();
    match before.as_slice() {
        [] => matching(COMMANDS.map(str::to_owned).into_iter().chain(cnis()), &text),
        ["list", named @ ..] => {
            let others = cnis().into_iter().filter(|cni| !named.contains(&cni.as_str()));
            matching(others, &text)
        }
        ["explain"] => {
            let mut found = matching(cnis(), &text);
            found.extend(checks(current));
            found
        }
        _ => Vec::new(),
    }
}

/// Hides the flags that the command in the unfinished command line does not take.
pub fn without_refused_flags(command: Command) -> Command {
    let Some(word) = words_before().first() else {
        return command;
    };
    command.mut_args(|flag| match is_refused(word, flag.get_id().as_str()) {
        true => flag.hide(true),
        false => flag,
    })
}

/// Whether [`super::Cli::wanted`] refuses a flag. `word` is a command or a CNI.
fn is_refused(word: &str, flag: &str) -> bool {
    match flag {
        "only" | "skip" | "probe" | "fix" => word != "doctor",
        "replace_with" | "ignore_preflight_errors" => word != "calico",
        "via" | "node_image" | "step_timeout" => word == "explain",
        "nodes_only"
        | "rescue"
        | "velero"
        | "velero_timeout"
        | "force"
        | "delete_emptydir_data"
        | "owner_suspended"
        | "drain_timeout"
        | "take_over"
        | "no_cluster" => COMMANDS.contains(&word),
        "yes" | "dry_run" => word != "doctor" && COMMANDS.contains(&word),
        "no_ssh" => !matches!(word, "doctor" | "list"),
        "nodes" | "sudo" => word == "explain",
        flag => flag.starts_with("ssh_") && word == "explain",
    }
}

/// IDs of checks.
pub fn checks(current: &OsStr) -> Vec<CompletionCandidate> {
    let text = current.to_string_lossy().to_ascii_uppercase();
    matching(descriptions::CHECKS.ids().map(str::to_owned), &text)
}

/// The names of the CNIs in the built-in catalogue.
fn cnis() -> Vec<String> {
    let catalogue = Catalogue::built_in();
    let names = catalogue.iter().flat_map(Catalogue::cnis);
    names.map(|entry| entry.name.clone()).collect()
}

#[cfg(test)]
mod tests {
    use super::{super::tests::parse, *};

    #[test]
    fn exactly_the_refused_flags_are_hidden() {
        for word in COMMANDS.into_iter().chain(["calico"]) {
            for (flag, typed) in [
                ("only", "--only=C01"),
                ("skip", "--skip=C01"),
                ("nodes_only", "--nodes-only"),
                ("rescue", "--rescue"),
                ("yes", "--yes"),
                ("velero", "--velero"),
                ("dry_run", "--dry-run=client"),
                ("no_ssh", "--no-ssh"),
                ("nodes", "--node=a"),
                ("sudo", "--sudo"),
                ("ssh_user", "--ssh-user=a"),
                ("timeout", "--timeout=5s"),
            ] {
                let fix = if word == "doctor" && flag != "no_ssh" {
                    " --fix"
                } else {
                    ""
                };
                let is_error = parse(&format!("{word}{fix} {typed}")).wanted().is_err();
                assert_eq!(is_refused(word, flag), is_error, "{word} {typed}");
            }
        }
    }
}
