//! Commands of the plugins that log in to nodes, for hints.

use crate::ui::{command, given_flags};

/// A command of a plugin that reaches nodes as this run does. It also gets the flags of this run that `more` names.
pub fn sudo_command(program: &str, words: &[&str], more: &[&str]) -> String {
    let flags: Vec<String> = given_flags(
        &[
            &["ssh-identity", "ssh-user", "ssh-port", "ssh-option", "ssh-host"],
            more,
        ]
        .concat(),
    );
    command(
        program,
        words
            .iter()
            .copied()
            .chain(["--sudo"])
            .chain(flags.iter().map(String::as_str)),
    )
}

/// `kubectl evacuate --repair` for a node.
pub fn repair_command(node: &str) -> String {
    let words: [&str; 2] = [&format!("node/{node}"), "--repair"];
    sudo_command("kubectl evacuate", &words, &[])
}
