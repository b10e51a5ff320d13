//! The rules of chains that iptables cannot show, from `nft -a list table`.

use crate::facts::{Backend, Family, HiddenRule, Table, TableId};

/// Adds them to their table, which already has the chains that iptables can show.
pub fn add(tables: &mut [Table], family: Family, text: &str) {
    let name = text
        .lines()
        .find_map(|line| line.strip_prefix("table ")?.split(' ').nth(1));
    let is_meant = |table: &&mut Table| {
        table.id.backend == Backend::Nft && table.id.family == family && Some(table.id.name.as_str()) == name
    };
    let Some(table) = tables.iter_mut().find(is_meant) else {
        return;
    };
    // A comment with a line break can look like other rules.
    if text.lines().any(|line| line.matches('"').count() % 2 == 1) {
        return;
    }
    let mut chain: Option<&str> = None;
    let mut rules: Vec<HiddenRule> = Vec::new();
    for line in text.lines() {
        if !line.starts_with("\t\t") {
            chain = line.strip_prefix("\tchain ").and_then(|rest| rest.split(' ').next());
            chain = chain.filter(|name| table.chains.iter().all(|shown| shown.name != *name));
        } else if let Some(chain) = chain {
            rules.extend(rule(chain, line));
        }
    }
    table.hidden = Some(rules);
}

/// The table of the portmap plugin. iptables shows nothing of it.
pub fn host_ports(family: Family, text: &str) -> Table {
    let id = TableId {
        backend: Backend::Nft,
        family,
        name: "cni_hostport".to_owned(),
    };
    let mut table = Table {
        id,
        chains: Vec::new(),
        rules: Vec::new(),
        is_incompatible: false,
        hidden: None,
    };
    add(std::slice::from_mut(&mut table), family, text);
    table
}

fn rule(chain: &str, line: &str) -> Option<HiddenRule> {
    let (text, handle) = line.rsplit_once(" # handle ")?;
    let mut words = text.split('"').step_by(2).flat_map(str::split_whitespace);
    let comment = text
        .split_once("comment \"")
        .and_then(|(_, rest)| rest.split('"').next());
    Some(HiddenRule {
        chain: chain.to_owned(),
        text: text.trim().to_owned(),
        handle: handle.parse().ok()?,
        target: words
            .find(|word| matches!(*word, "jump" | "goto"))
            .and(words.next())
            .map(str::to_owned),
        comment: comment.map(str::to_owned),
    })
}
