//! The output of `nft -a list ruleset`.

use std::{iter::Peekable, sync::LazyLock};

use regex_lite::Regex;

use super::{
    Chain, Field, Hook, Rule, Table, Test, is_for_containers,
    walk::{Action, Place},
};

/// A text in quotes, a set in braces, or a word.
static WORD: LazyLock<Option<Regex>> = LazyLock::new(|| Regex::new(r#""[^"]*"|\{[^}]*\}|\S+"#).ok());

/// A table without its last line is left out: a missing rule could accept the packet.
pub(super) fn tables(listed: &str) -> Vec<Table> {
    let (mut tables, mut open): (Vec<Table>, Option<Table>) = (Vec::new(), None);
    let mut is_in_chain: bool = false;
    for line in listed.lines() {
        match (&Vec::from_iter(line.split(' '))[..], &mut open) {
            (["table", family, name, ..], _) => {
                open = (!is_for_containers(name) && *name != "firewalld").then(|| Table {
                    place: Place::Nftables((*family).to_owned(), (*name).to_owned()),
                    chains: Vec::new(),
                });
            }
            (["}"], _) => tables.extend(open.take()),
            (["\t}"], _) => is_in_chain = false,
            (["\tchain", name, ..], Some(table)) => {
                is_in_chain = true;
                table.chains.push(Chain {
                    name: (*name).to_owned(),
                    ..Chain::default()
                });
            }
            (_, Some(table)) if is_in_chain => table
                .chains
                .last_mut()
                .into_iter()
                .for_each(|chain| add_line(chain, line.trim())),
            _ => {}
        }
    }
    tables
}

fn add_line(chain: &mut Chain, line: &str) {
    if let Some(rest) = line.strip_prefix("type filter hook ") {
        // iptables writes its hooks in capitals, and shows their rules better itself.
        let is_of_iptables: bool = chain.name.chars().all(|c| c.is_ascii_uppercase());
        chain.hook = rest.split(' ').next().and_then(Hook::named).filter(|_| !is_of_iptables);
        chain.drops_by_default = rest.contains("policy drop");
    } else if let Some((text, handle)) = line.rsplit_once(" # handle ") {
        chain.rules.extend(alternatives(text).iter().map(|one| {
            let (tests, action) = statements(one);
            Rule {
                tests,
                action,
                text: text.to_owned(),
                handle: handle.to_owned(),
            }
        }));
    }
}

/// `ct state vmap { invalid : drop, established : accept }` is one rule for each entry.
fn alternatives(text: &str) -> Vec<String> {
    let map = text
        .split_once(" vmap {")
        .and_then(|(key, rest)| Some((key, rest.split_once('}')?.0)));
    match map {
        Some((key, entries)) => Vec::from_iter(
            entries
                .split(',')
                .map(|entry| format!("{key} {}", entry.replace(" : ", " "))),
        ),
        None => vec![text.to_owned()],
    }
}

fn statements(text: &str) -> (Vec<Test>, Action) {
    // A named map can lead anywhere.
    if text.contains(" vmap ") {
        return (Vec::new(), Action::Unknown);
    }
    let found = WORD.iter().flat_map(|pattern| pattern.find_iter(text));
    let mut words = found.map(|word| word.as_str()).peekable();
    let mut tests: Vec<Test> = Vec::new();
    while let Some(word) = words.next() {
        let action: Action = match word {
            "accept" => Action::Accept,
            "drop" | "reject" => Action::Drop,
            "return" => Action::Return,
            "jump" => Action::Jump(words.next().unwrap_or_default().to_owned()),
            "goto" => Action::Goto(words.next().unwrap_or_default().to_owned()),
            "queue" | "tproxy" | "xt" => Action::Unknown,
            "counter" | "log" | "meta" => continue,
            "packets" | "bytes" | "prefix" | "comment" => {
                words.next();
                continue;
            }
            _ => {
                tests.extend(expression(word, &mut words));
                continue;
            }
        };
        return (tests, action);
    }
    (tests, Action::Continue)
}

/// `tcp dport 179` also tests the protocol.
fn expression<'a>(first: &str, words: &mut Peekable<impl Iterator<Item = &'a str>>) -> Vec<Test> {
    let protocol = |name: &str| Test {
        field: Field::Protocol,
        values: vec![name.to_owned()],
        is_negated: false,
    };
    let mut tests: Vec<Test> = Vec::new();
    if ["tcp", "udp", "sctp", "icmp", "icmpv6"].contains(&first) {
        tests.push(protocol(first));
    }
    let (field, has_second_word): (Field, bool) = match (first, words.peek().copied().unwrap_or_default()) {
        ("iif" | "iifname", _) => (Field::InInterface, false),
        ("oif" | "oifname", _) => (Field::OutInterface, false),
        ("l4proto", _) => (Field::Protocol, false),
        ("tcp" | "udp" | "th", "sport") => (Field::SourcePort, true),
        ("tcp" | "udp" | "th", "dport") => (Field::DestinationPort, true),
        ("ip" | "ip6", "saddr") => (Field::Source, true),
        ("ip" | "ip6", "daddr") => (Field::Destination, true),
        ("ip", "protocol") | ("ip6", "nexthdr") => (Field::Protocol, true),
        ("ct", "state") => (Field::State, true),
        _ => return [tests, vec![Test::unknown()]].concat(),
    };
    words.next_if(|_| has_second_word);
    let is_negated: bool = words.next_if_eq(&"!=").is_some();
    let values = words.next().unwrap_or_default().split(',');
    tests.push(Test {
        field,
        values: Vec::from_iter(values.map(|value| value.trim_matches(['{', '}', ' ', '"']).to_owned())),
        is_negated,
    });
    tests
}
