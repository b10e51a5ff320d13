//! Collects what was found, and then decides to whom it belongs.

use std::collections::{BTreeMap, BTreeSet};

use upkeep::ui::list;

use super::context::Context;
use crate::{
    catalogue::{Entry, Role},
    decide::{Claim, Item, Lookalike},
};

/// How sure it is that a CNI has created something.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Evidence {
    /// Nobody else creates such things.
    Exact,
    /// Other programs can, too. So it needs something else of the CNI on the node, or its DaemonSet.
    Common,
}

/// What was found on a node.
#[derive(Default)]
pub struct Finds<'a> {
    finds: Vec<Find<'a>>,
    lookalikes: Vec<Lookalike>,
    /// Lookalikes that only matter if the CNI is known.
    common_lookalikes: Vec<Lookalike>,
    foreign: BTreeMap<&'a str, Counts>,
}

struct Find<'a> {
    owners: Vec<&'a Entry>,
    evidence: Evidence,
    item: Item,
}

/// How many items there are of each kind.
pub type Counts = BTreeMap<&'static str, usize>;

/// Everything on a node that belongs to an entry of the catalogue.
pub struct Owned<'a> {
    /// What belongs to a CNI.
    pub claims: Vec<Claim>,
    /// What only looks like it.
    pub lookalikes: Vec<Lookalike>,
    /// How much belongs to the other entries, by their name. kube-proxy can have tens of thousands of chains.
    pub foreign: BTreeMap<&'a str, Counts>,
}

impl<'a> Finds<'a> {
    /// The names of the CNIs that have created something which nobody else creates.
    pub fn exact(&self) -> BTreeSet<&'a str> {
        let mut names = BTreeSet::new();
        for find in &self.finds {
            if let ([owner], Evidence::Exact) = (find.owners.as_slice(), find.evidence) {
                names.insert(owner.name.as_str());
            }
        }
        names
    }

    /// Adds an item that one of the owners has created. Without an owner, it is ignored.
    pub fn add(&mut self, owners: Vec<&'a Entry>, evidence: Evidence, item: Item) {
        match owners.first() {
            None => {}
            Some(entry) if entry.role == Role::Foreign => {
                let counts = self.foreign.entry(&entry.name).or_default();
                *counts.entry(item.kind()).or_default() += 1;
            }
            Some(_) => self.finds.push(Find { owners, evidence, item }),
        }
    }

    /// Adds something that looks like an item of a CNI.
    pub fn lookalike(&mut self, entry: &Entry, evidence: Evidence, what: String, why: String) {
        let lookalikes = match evidence {
            Evidence::Exact => &mut self.lookalikes,
            Evidence::Common => &mut self.common_lookalikes,
        };
        lookalikes.push(Lookalike {
            cni: entry.name.clone(),
            what,
            why,
        });
    }

    /// Gives each item to its owner. If several CNIs create such items, or everybody can, the other items decide.
    pub fn settle(self, context: &Context<'a>) -> Owned<'a> {
        let mut known = self.exact();
        let installed = context.cnis().filter(|entry| context.agents(entry).next().is_some());
        known.extend(installed.map(|entry| entry.name.as_str()));

        let mut owned = Owned {
            claims: Vec::new(),
            lookalikes: self.lookalikes,
            foreign: self.foreign,
        };
        let common_lookalikes = self.common_lookalikes.into_iter();
        owned
            .lookalikes
            .extend(common_lookalikes.filter(|lookalike| known.contains(lookalike.cni.as_str())));
        for Find { owners, evidence, item } in self.finds {
            let present = owners.iter().filter(|owner| known.contains(owner.name.as_str()));
            let present: Vec<&Entry> = present.copied().collect();
            if let [owner] = present.as_slice() {
                let cni = context.listed(owner).name.clone();
                owned.claims.push(Claim { cni, item });
                continue;
            }
            // Packages with the standard plugins contain `flannel`, too. Alone, a program does nothing.
            if evidence == Evidence::Common && matches!(item, Item::File(_)) {
                continue;
            }
            owned.lookalikes.push(Lookalike {
                cni: present.first().unwrap_or(&owners[0]).name.clone(),
                what: describe(&item),
                why: reason(&owners, &present),
            });
        }
        for lookalike in &mut owned.lookalikes {
            if let Some(entry) = context.cnis().find(|entry| entry.name == lookalike.cni) {
                lookalike.cni.clone_from(&context.listed(entry).name);
            }
        }
        owned
    }
}

/// Why an item has no clear owner.
fn reason(owners: &[&Entry], present: &[&Entry]) -> String {
    let titles = |entries: &[&Entry]| list(entries.iter().map(|entry| &entry.title), entries.len());
    match present {
        [] => format!(
            "other programs can create it, and the node has nothing else of {}",
            titles(owners)
        ),
        several => format!("several CNIs can have created it: {}", titles(several)),
    }
}

/// An item in a few words.
pub fn describe(item: &Item) -> String {
    match item {
        Item::Config(path) => format!("CNI configuration {path}"),
        Item::File(path) | Item::Pin(path) => format!("file {path}"),
        Item::Link(link) => format!("link {}", link.name),
        Item::Chain(table, name) => format!("chain {name} ({table})"),
        Item::Rule(table, rule) => format!("rule in {} ({table})", rule.chain),
        Item::Hidden(table, rule) => format!("rule in {} ({table})", rule.chain),
        Item::Renamed(path, _) => format!("file {path}"),
        Item::Set(set) => format!("set {}", set.name),
        Item::Nft(table) => format!("nftables table {} {}", table.family, table.name),
        Item::Route(route) => format!("route {}", route.destination),
        Item::PolicyRule(rule) => format!("policy rule {}: {}", rule.priority, rule.text),
        Item::Program(filter) => format!("BPF program {} on {}", filter.program, filter.link),
    }
}
