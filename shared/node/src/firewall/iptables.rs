//! The output of `iptables-save`.

use super::{
    Chain, Field, Hook, Rule, Table, Test,
    walk::{Action, Place},
};

/// The packet continues after these targets.
const PASSIVE: [&str; 12] = [
    "LOG", "NFLOG", "MARK", "CONNMARK", "CT", "NOTRACK", "TCPMSS", "TOS", "DSCP", "CHECKSUM", "SET", "TRACE",
];

/// A table without its last line is left out: a missing rule could accept the packet. The table `nat` drops nothing.
pub(super) fn tables(program: &str, saved: &str) -> Vec<Table> {
    let (mut tables, mut open): (Vec<Table>, Option<Table>) = (Vec::new(), None);
    for line in saved.lines() {
        if let Some(name) = line.strip_prefix('*') {
            open = (name != "nat").then(|| Table {
                place: Place::Iptables(program.to_owned(), name.to_owned()),
                chains: Vec::new(),
            });
        } else if line == "COMMIT" {
            tables.extend(open.take());
        } else if let Some(table) = &mut open {
            add_line(table, line);
        }
    }
    tables
}

fn add_line(table: &mut Table, line: &str) {
    if let Some((name, policy)) = line.strip_prefix(':').and_then(|rest| rest.split_once(' ')) {
        table.chains.push(Chain {
            name: name.to_owned(),
            hook: Hook::named(name).filter(|_| !policy.starts_with('-')),
            drops_by_default: policy.starts_with("DROP"),
            rules: Vec::new(),
        });
    } else if let Some((name, text)) = line.strip_prefix("-A ").and_then(|rest| rest.split_once(' '))
        && let Some(chain) = table.chains.iter_mut().find(|chain| chain.name == name)
    {
        chain.rules.push(rule(text));
    }
}

fn field(option: &str) -> Option<Field> {
    Some(match option {
        "-p" => Field::Protocol,
        "-s" => Field::Source,
        "-d" => Field::Destination,
        "--sport" | "--sports" => Field::SourcePort,
        "--dport" | "--dports" => Field::DestinationPort,
        "--ports" => Field::EitherPort,
        "-i" => Field::InInterface,
        "-o" => Field::OutInterface,
        "--state" | "--ctstate" => Field::State,
        "--dst-type" => Field::DestinationType,
        "--mark" => Field::Mark,
        _ => return None,
    })
}

fn rule(text: &str) -> Rule {
    // Text in quotes is a comment or a prefix, and can look like an option.
    let unquoted: String = Vec::from_iter(text.replace("\\\"", "").split('"').step_by(2)).join("TEXT");
    let (mut words, mut is_negated) = (unquoted.split_whitespace(), false);
    let (mut tests, mut action): (Vec<Test>, Action) = (Vec::new(), Action::Continue);
    while let Some(word) = words.next() {
        match (word, field(word)) {
            ("-j" | "-g", _) => {
                action = target(word, words.next().unwrap_or_default());
                break;
            }
            ("-m" | "--comment", _) => drop(words.next()),
            (_, Some(field)) => tests.push(Test {
                field,
                values: Vec::from_iter(words.next().unwrap_or_default().split(',').map(str::to_owned)),
                is_negated,
            }),
            ("!", _) => {}
            _ => tests.push(Test::unknown()),
        }
        is_negated = word == "!";
    }
    Rule {
        tests,
        action,
        text: text.to_owned(),
        handle: String::new(),
    }
}

fn target(option: &str, name: &str) -> Action {
    match name {
        "ACCEPT" => Action::Accept,
        "DROP" | "REJECT" => Action::Drop,
        "RETURN" => Action::Return,
        _ if PASSIVE.contains(&name) => Action::Continue,
        _ if option == "-g" => Action::Goto(name.to_owned()),
        _ => Action::Jump(name.to_owned()),
    }
}
