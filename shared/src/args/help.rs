//! One page of help for each command of a plugin. Commands are words and flags, so clap has no page for them.

use std::ffi::OsString;

use clap::{ArgMatches, Command, parser::ValueSource};

use super::typos::parse_as;

/// Lines of a page that stand for shared flags.
const SHARED: [(&str, &str); 3] = [
    (
        "{ssh}",
        "      --sudo                Become root on nodes, after the login by SSH
      --ssh-user=USER       Log in to nodes as this user
      --ssh-host=NODE=ADDRESS  Reach a node at this address; can be repeated",
    ),
    (
        "{changes}",
        "      --dry-run=client      Show what would happen, and change nothing
  -y, --yes                 Do not ask for confirmation",
    ),
    (
        "{output}",
        "  -o, --output=json|yaml    Print one document for programs",
    ),
];

/// Parses the command line, or exits with the error. `-h` prints `summary`, because the list of all flags fills several
/// screens. After a command, `-h` and `--help` print its page.
///
/// Each of the `pages` begins with `== ` and what chooses it: a first word, a `--flag`, or `*` for any word. The first
/// page that fits counts.
pub fn parse_with_pages<C: clap::Parser>(arguments: Vec<OsString>, summary: &'static str, pages: &str) -> C {
    let command: Command = match page(C::command, &arguments, pages) {
        Some(page) => C::command().override_help(page),
        None if arguments.iter().any(|argument| argument == "--help") => C::command(),
        None => C::command().override_help(format!("{summary}\n{}", common_flags(&C::command()))),
    };
    parse_as(command, arguments)
}

/// The end of `-h`. A plugin that only reads has no flags for changes.
fn common_flags(command: &Command) -> String {
    let makes_changes: bool = command.get_arguments().any(|flag| flag.get_long() == Some("yes"));
    let [_, (mark, flags), _] = SHARED;
    let flags: String = if makes_changes {
        format!("{flags}\n")
    } else {
        String::new()
    };
    include_str!("summary.txt").replace(&format!("{mark}\n"), &flags)
}

fn is_help(argument: &OsString) -> bool {
    argument == "-h" || argument == "--help"
}

fn page(command: fn() -> Command, arguments: &[OsString], pages: &str) -> Option<String> {
    arguments.iter().find(|argument| is_help(argument))?;
    let mut command: Command = command().ignore_errors(true);
    let given: ArgMatches = command
        .try_get_matches_from_mut(arguments.iter().filter(|argument| !is_help(argument)))
        .ok()?;
    let mut all = pages.split("== ").filter_map(|page| page.split_once('\n'));
    let (_, text) = all.find(|(names, _)| names.split(' ').any(|name| is_given(&command, &given, name)))?;
    let text: String = SHARED
        .iter()
        .fold(text.to_owned(), |text, (mark, flags)| text.replace(mark, flags));
    Some(format!(
        "{}\n\nAll flags and exit codes: {} --help",
        text.trim_end(),
        command.get_bin_name()?
    ))
}

fn is_given(command: &Command, given: &ArgMatches, name: &str) -> bool {
    if let Some(long) = name.strip_prefix("--") {
        let flag = command.get_arguments().find(|flag| flag.get_long() == Some(long));
        return flag.and_then(|flag| given.value_source(flag.get_id().as_str())) == Some(ValueSource::CommandLine);
    }
    let first = command
        .get_positionals()
        .find_map(|words| given.get_raw(words.get_id().as_str())?.next());
    first.is_some_and(|word| word == name || name == "*")
}
