//! Chains, rules and sets of iptables, and tables of nftables.

use std::collections::{BTreeMap, BTreeSet};

use super::{Batch, Plan, Tool};
use crate::{
    decide::{Claim, Item, claim::Context},
    facts::{Family, IpSet, Rule, Table, TableId},
};

/// Switches off the packet filter of the CNI, and removes it. Sets are last, because rules use them.
pub fn plan(context: &Context<'_>, claims: &[&Claim], plan: &mut Plan) {
    for table in &context.local.tables {
        let own = Own::new(table, claims);
        let tool = Tool::Iptables(table.id.backend, table.id.family);
        let (input, undo) = own.switch_off();
        if !input.is_empty() {
            plan.switch_off.push(Batch { tool, input, undo });
        }
        plan.remove.extend(delete_hidden(table, claims));
        let input = own.delete_chains();
        if !input.is_empty() {
            plan.remove.push(Batch::new(tool, input));
        }
    }
    delete_tables(claims, plan);
    destroy_sets(claims, plan);
}

/// The chains that stay, because rules of other programs jump to them. They are only emptied.
pub fn called<'a>(context: &Context<'a>, claims: &[&'a Claim]) -> Vec<&'a Claim> {
    let tables = context.local.tables.iter();
    let called = tables.flat_map(|table| {
        let chains = Own::new(table, claims).called().into_iter();
        chains.map(move |chain| (&table.id, chain))
    });
    let called: BTreeSet<(&TableId, &str)> = called.collect();
    let is_called =
        |claim: &&&Claim| matches!(&claim.item, Item::Chain(id, name) if called.contains(&(id, name.as_str())));
    claims.iter().filter(is_called).copied().collect()
}

/// What the CNI has in a table of iptables.
struct Own<'a> {
    table: &'a Table,
    chains: BTreeSet<&'a str>,
    /// Its rules in other chains: the chain and the rest.
    rules: BTreeSet<(&'a str, &'a [u8])>,
}

impl<'a> Own<'a> {
    /// Without what iptables-restore cannot read: a single line would stop the whole transaction.
    fn new(table: &'a Table, claims: &[&'a Claim]) -> Self {
        let mut chains = BTreeSet::new();
        let mut rules = BTreeSet::new();
        for claim in claims {
            match &claim.item {
                Item::Chain(id, name) if *id == table.id && is_word(name) => {
                    chains.insert(name.as_str());
                }
                Item::Rule(id, rule) if *id == table.id && is_word(&rule.chain) && !rule.spec.contains(&b'\n') => {
                    rules.insert((rule.chain.as_str(), rule.spec.as_slice()));
                }
                _ => {}
            }
        }
        rules.retain(|(chain, _)| !chains.contains(chain));
        Self { table, chains, rules }
    }

    fn has_rule(&self, rule: &Rule) -> bool {
        self.rules.contains(&(rule.chain.as_str(), rule.spec.as_slice()))
    }

    /// Input that makes its chains unused, and input that undoes it. Chains that others call are emptied.
    fn switch_off(&self) -> (Vec<u8>, Vec<u8>) {
        let (rules, chains) = (self.delete_rules(), self.empty_chains());
        let both = [[rules.0, chains.0], [rules.1, chains.1]];
        let [input, undo] = both.map(|lines| self.transaction(&lines.concat()));
        (input, undo)
    }

    /// Lines that empty the chains to which rules of others jump, and lines that fill them again. A rule with a line break
    /// would stop the undo of the whole table.
    fn empty_chains(&self) -> (Vec<u8>, Vec<u8>) {
        let mut called = self.called();
        for rule in self.table.rules.iter().filter(|rule| rule.spec.contains(&b'\n')) {
            called.remove(rule.chain.as_str());
        }
        let mut chains: BTreeMap<&str, Vec<u8>> = BTreeMap::new();
        for rule in &self.table.rules {
            if called.contains(rule.chain.as_str()) {
                chains.entry(&rule.chain).or_default().extend(line("-A", rule));
            }
        }
        let flush: String = chains.keys().map(|chain| format!("-F {chain}\n")).collect();
        let rules: Vec<u8> = chains.into_values().flatten().collect();
        (flush.clone().into_bytes(), [flush.into_bytes(), rules].concat())
    }

    /// Lines that delete its rules in other chains, and lines that add them again.
    fn delete_rules(&self) -> (Vec<u8>, Vec<u8>) {
        let chains = self.rules.iter().map(|(chain, _)| (*chain, Vec::new()));
        let mut chains: BTreeMap<&str, Vec<&Rule>> = chains.collect();
        for rule in &self.table.rules {
            if let Some(rules) = chains.get_mut(rule.chain.as_str()) {
                rules.push(rule);
            }
        }
        let (mut input, mut undo) = (Vec::new(), Vec::new());
        for rules in chains.values() {
            // Numbers of rules are wrong as soon as another program changes the chain. So what was not at the end comes
            // back at the top, also from between the rules of others.
            let last = rules.iter().rposition(|rule| !self.has_rule(rule));
            let (top, end) = rules.split_at(last.map_or(rules.len(), |last| last + 1));
            for rule in rules.iter().filter(|rule| self.has_rule(rule)) {
                input.extend(line("-D", rule));
            }
            for rule in top.iter().rev().filter(|rule| self.has_rule(rule)) {
                undo.extend(line("-I", rule));
            }
            for rule in end {
                undo.extend(line("-A", rule));
            }
        }
        (input, undo)
    }

    /// Its chains to which rules of others jump. The kernel refuses to delete them.
    fn called(&self) -> BTreeSet<&'a str> {
        if self.chains.is_empty() {
            return BTreeSet::new();
        }
        let called_by = |own: bool| -> BTreeSet<&'a str> {
            // The rules of a chain follow each other, so one search for the chain is enough.
            let chains = self.table.rules.chunk_by(|one, next| one.chain == next.chain);
            let rules = chains.flat_map(|rules| {
                let is_own_chain = self.chains.contains(rules[0].chain.as_str());
                rules
                    .iter()
                    .filter(move |rule| (is_own_chain || self.has_rule(rule)) == own)
            });
            let targets = rules.filter_map(Rule::target);
            targets
                .filter_map(|target| self.chains.get(&*target).copied())
                .collect()
        };
        let mut called = called_by(false);
        // In such a table, iptables does not show all rules. CNIs keep no unused chains: if no visible rule jumps to one,
        // a hidden rule does.
        if let Some(hidden) = &self.table.hidden {
            called.extend(
                hidden
                    .iter()
                    .filter_map(|rule| self.chains.get(rule.target.as_deref()?).copied()),
            );
        } else if self.table.is_incompatible {
            called.extend(self.chains.difference(&called_by(true)));
        }
        called
    }

    /// Input that deletes its chains. Its rules in other chains are deleted before.
    fn delete_chains(&self) -> Vec<u8> {
        let called = self.called();
        let is_empty = |chain: &str| self.table.rules.iter().all(|rule| rule.chain != chain);
        let (mut flush, mut delete) = (String::new(), String::new());
        for chain in &self.chains {
            let is_called = called.contains(chain);
            if !is_called || !is_empty(chain) {
                flush += &format!("-F {chain}\n");
            }
            if !is_called {
                delete += &format!("-X {chain}\n");
            }
        }
        if self.table.is_incompatible {
            // If another hidden rule stops the second transaction, the chains at least do nothing any more.
            return [flush, delete].map(|lines| self.transaction(lines.as_bytes())).concat();
        }
        self.transaction((flush + &delete).as_bytes())
    }

    /// Input for iptables-restore. Nothing without lines.
    fn transaction(&self, lines: &[u8]) -> Vec<u8> {
        if lines.is_empty() {
            return Vec::new();
        }
        let start = format!("*{}\n", self.table.id.name);
        [start.as_bytes(), lines, b"COMMIT\n".as_slice()].concat()
    }
}

/// A line for iptables-restore, with the rule as iptables-save has printed it.
fn line(command: &str, rule: &Rule) -> Vec<u8> {
    let start = format!("{command} {} ", rule.chain);
    [start.as_bytes(), rule.spec.as_slice(), b"\n".as_slice()].concat()
}

/// Deletes rules that only nft can show. That cannot be undone, so their chains are emptied first, and deleted in the next
/// round.
fn delete_hidden(table: &Table, claims: &[&Claim]) -> Option<Batch> {
    let family = if table.id.family == Family::V6 { "ip6" } else { "ip" };
    let is_plain = |name: &str| {
        name.bytes()
            .all(|byte| byte.is_ascii_alphanumeric() || b"_-".contains(&byte))
    };
    let lines = claims.iter().filter_map(|claim| match &claim.item {
        Item::Hidden(id, rule) if *id == table.id && is_plain(&id.name) && is_plain(&rule.chain) => Some(format!(
            "delete rule {family} {} {} handle {}\n",
            id.name, rule.chain, rule.handle
        )),
        _ => None,
    });
    let input: String = lines.collect();
    (!input.is_empty()).then(|| Batch::new(Tool::Nft, input))
}

/// Switches off and deletes tables of nftables, all in one transaction.
fn delete_tables(claims: &[&Claim], plan: &mut Plan) {
    let (mut switch_off, mut undo, mut delete) = (String::new(), String::new(), String::new());
    for claim in claims {
        let Item::Nft(table) = &claim.item else { continue };
        // nft has no quotes for names.
        let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"_-./".contains(&byte);
        if !is_word(&table.name) || !table.name.bytes().all(is_plain) {
            continue;
        }
        let name = format!("table {} {}", table.family, table.name);
        let dormant = format!("add {name} {{ flags dormant; }}\n");
        undo += &format!("add {name}\n");
        // If another program has deleted one, `delete` alone would stop the transaction. `add` changes nothing if it
        // exists.
        delete += &format!("{dormant}delete {name}\n");
        switch_off += &dormant;
    }
    if !delete.is_empty() {
        plan.switch_off.push(Batch {
            tool: Tool::Nft,
            input: switch_off.into(),
            undo: undo.into(),
        });
        plan.remove.push(Batch::new(Tool::Nft, delete));
    }
}

/// Destroys sets. The kernel refuses those that rules of other programs use.
fn destroy_sets(claims: &[&Claim], plan: &mut Plan) {
    let sets = claims.iter().filter_map(|claim| match &claim.item {
        Item::Set(set) if is_word(&set.name) => Some(set),
        _ => None,
    });
    let mut sets: Vec<&IpSet> = sets.collect();
    // The kernel also refuses those that are in a list.
    sets.sort_by_key(|set| set.kind != "list:set");
    let lines: String = sets.iter().map(|set| format!("destroy {}\n", set.name)).collect();
    if !lines.is_empty() {
        plan.remove.push(Batch::new(Tool::Ipset, lines));
    }
}

/// Whether iptables-restore and ipset read a name as one word. If ipset finds no name after `destroy`, it destroys all
/// sets: it ignores a word with a single quote character, and takes `-q` for an option.
fn is_word(name: &str) -> bool {
    let is_plain = |byte: u8| byte.is_ascii_graphic() && byte != b'"';
    !name.is_empty() && !name.starts_with('-') && name.bytes().all(is_plain)
}

#[cfg(test)]
mod tests;
