//! Suggestions for mistyped flags and words.

use clap::error::{ContextKind, ContextValue, Error, ErrorKind};

use crate::ssh::SshArgs;

/// Parses the command line. If it is invalid, exits with the error of clap, which suggests another flag only for a
/// typo. From now on, printed commands repeat its flags for the cluster: see [`crate::ui::command`].
pub(super) fn parse_as<C: clap::Parser>(mut command: clap::Command, arguments: Vec<std::ffi::OsString>) -> C {
    let has_sudo: bool = command.get_arguments().any(|flag| flag.get_id() == "sudo");
    if let Some(why) = SshArgs::invalid_variable().filter(|_| has_sudo) {
        clap::Error::raw(ErrorKind::InvalidValue, why + "\n").exit();
    }
    let parsed = command.try_get_matches_from_mut(arguments).and_then(|matches| {
        crate::ui::Invocation::of(&command, &matches).keep();
        C::from_arg_matches(&matches).map_err(|error| error.format(&mut command))
    });
    parsed.unwrap_or_else(|error| without_misleading_tips(error).exit())
}

/// clap suggests the most similar flag, even if it is very different, and suggests `-- --flag`. No name begins with a
/// dash.
fn without_misleading_tips(mut error: Error) -> Error {
    let typed = text(&error, ContextKind::InvalidArg);
    let offered = text(&error, ContextKind::SuggestedArg);
    if typed.starts_with('-') {
        error.remove(ContextKind::Suggested);
    }
    if !is_typo(&typed, &offered) {
        error.remove(ContextKind::SuggestedArg);
    }
    error
}

/// The known word that the user probably meant: the most similar one, if `typed` can be a typo of it.
pub fn meant<'a>(typed: &str, known: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    let typed = typed.to_lowercase();
    let known = known.into_iter().map(|word| (word, word.to_lowercase()));
    let similar = known.filter(|(_, word)| is_typo(&typed, word));
    let best = similar.min_by_key(|(_, word)| strsim::damerau_levenshtein(&typed, word));
    best.map(|(word, _)| word)
}

fn text(error: &Error, kind: ContextKind) -> String {
    match error.get(kind) {
        Some(ContextValue::String(text)) => text.clone(),
        _ => String::new(),
    }
}

/// Whether at most two letters are missing, added, swapped or wrong; in short words one.
fn is_typo(typed: &str, meant: &str) -> bool {
    let most = if meant.trim_start_matches('-').len() < 6 { 1 } else { 2 };
    strsim::damerau_levenshtein(typed, meant) <= most
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn r13_a_tip_is_for_what_was_mistyped() {
        for (typed, offered, expected) in [
            ("--ignore-daemonset", "--ignore-daemonsets", true),
            ("--dryrun", "--dry-run", true),
            ("--froce", "--force", true),
            ("--ignore-errors", "--ignore-daemonsets", false),
            ("--delete-local-data", "--delete", false),
            ("--wait", "--wait-jobs", false),
        ] {
            assert_eq!(is_typo(typed, offered), expected, "{typed} {offered}");
        }
    }

    #[test]
    fn the_most_similar_word_is_meant() {
        let known = ["doctor", "list", "calico", "canal"];
        for (typed, expected) in [
            ("docter", Some("doctor")),
            ("lst", Some("list")),
            ("Calcio", Some("calico")),
            ("canall", Some("canal")),
            ("flannel", None),
            ("", None),
        ] {
            assert_eq!(meant(typed, known), expected, "{typed}");
        }
    }
}
