//! The output of `iptables-save`.

use std::borrow::Cow;

use crate::facts::{Backend, Chain, Family, Rule, Table, TableId, Words};

/// Tables, from `iptables-save` or `ip6tables-save` of one back end. It succeeds even if it cannot show a table.
pub fn tables(backend: Backend, family: Family, text: &[u8]) -> Result<Vec<Table>, String> {
    let table = |name: &str, is_incompatible| Table {
        id: TableId {
            backend,
            family,
            name: name.to_owned(),
        },
        chains: Vec::new(),
        rules: Vec::new(),
        is_incompatible,
        hidden: None,
    };
    let mut tables: Vec<Table> = Vec::new();
    let mut is_complete = true;
    let mut words = Words { rest: text };
    while !words.rest.is_empty() {
        let mut first = words.next().unwrap_or_default();
        // With `-c`, the counters of a rule come before it.
        if first.starts_with('[') {
            first = words.next().unwrap_or_default();
        }
        if first == "#" {
            let comment: Vec<String> = words.by_ref().map(Cow::into_owned).collect();
            tables.extend(incompatible(&comment).map(|name| table(name, true)));
        } else if first == "COMMIT" {
            is_complete = true;
        } else if let Some(name) = first.strip_prefix('*') {
            is_complete = false;
            // A comment has already named it if iptables can show only a part.
            if tables.last().is_none_or(|last| last.id.name != name) {
                tables.push(table(name, false));
            }
        } else if let Some(open) = tables.last_mut() {
            if let Some(name) = first.strip_prefix(':') {
                open.chains.push(Chain {
                    name: name.to_owned(),
                    policy: words.next().filter(|policy| policy != "-").map(Cow::into_owned),
                });
            } else if first == "-A" {
                open.rules.extend(rule(&mut words));
            }
        }
        words.next_line();
    }
    if is_complete {
        Ok(tables)
    } else {
        Err("the output is incomplete: COMMIT is missing".to_owned())
    }
}

/// The table of which iptables cannot show everything, from one of these comments:
///
/// ```text
/// # Table `filter' is incompatible, use 'nft' tool.
/// # Table `filter' contains incompatible base-chains, use 'nft' tool to list them.
/// ```
fn incompatible(comment: &[String]) -> Option<&str> {
    let [table, name, _, reason, ..] = comment else {
        return None;
    };
    let is_incompatible = table == "Table" && reason.starts_with("incompatible");
    is_incompatible.then(|| name.trim_matches(['`', '\'']))
}

/// The part of a line after `-A`.
fn rule(words: &mut Words<'_>) -> Option<Rule> {
    let chain = words.next()?.into_owned();
    let start = words.rest;
    words.skip_words();
    let spec = &start[..start.len() - words.rest.len()];
    Some(Rule {
        chain,
        spec: spec.strip_prefix(b" ").unwrap_or(spec).to_vec(),
    })
}

#[cfg(all(test, target_os = "linux"))]
mod real;
#[cfg(test)]
mod tests;
