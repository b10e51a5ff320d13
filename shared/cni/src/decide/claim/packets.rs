//! Whose chains, rules, sets and tables are in the packet filter.

use std::{borrow::Cow, collections::BTreeMap};

use super::{
    context::{Context, any},
    files::config_owners,
    finds::{Evidence, Finds},
    sandboxes::has_stopped,
    similar::{is_similar, is_similar_comment},
};
use crate::{
    catalogue::{Entry, Pattern, Role},
    decide::Item,
    facts::{Rule, Table},
};

/// The entries that create a chain, by its name. Chains of the kernel are missing.
type Chains<'a> = BTreeMap<&'a str, Vec<&'a Entry>>;

/// Finds the chains, rules, sets and tables of all entries.
pub fn find<'a>(context: &Context<'a>, finds: &mut Finds<'a>) {
    for table in &context.local.tables {
        let created = table.chains.iter().filter(|chain| chain.policy.is_none());
        let owners = created.map(|chain| {
            let owners = context.owners(|entry| any(&entry.chains, &chain.name));
            (chain.name.as_str(), owners)
        });
        let mut chains: Chains<'a> = owners.collect();
        for (chain, entry) in table.rules.iter().filter_map(|rule| of_lost_pod(context, rule)) {
            if let Some(owners) = chains.get_mut(&*chain) {
                *owners = vec![entry];
            }
        }
        for rule in table.hidden.iter().flatten() {
            let by_target = rule
                .target
                .as_deref()
                .and_then(|target| chains.get(target))
                .filter(|owners| !owners.is_empty());
            let by_comment =
                || context.owners(|entry| rule.comment.iter().any(|comment| any(&entry.comments, comment)));
            finds.add(
                by_target.cloned().unwrap_or_else(by_comment),
                Evidence::Exact,
                Item::Hidden(table.id.clone(), rule.clone()),
            );
        }
        for (name, owners) in &chains {
            let what = || format!("chain {name} ({})", table.id);
            lookalike(context, finds, owners, name, |entry| &entry.chains, what);
            let item = Item::Chain(table.id.clone(), (*name).to_owned());
            finds.add(owners.clone(), Evidence::Exact, item);
        }
        for rule in &table.rules {
            find_rule(context, finds, table, &chains, rule);
        }
    }
    for set in &context.local.sets {
        let owners = context.owners(|entry| any(&entry.sets, &set.name));
        let what = || format!("set {}", set.name);
        lookalike(context, finds, &owners, &set.name, |entry| &entry.sets, what);
        finds.add(owners, Evidence::Exact, Item::Set(set.clone()));
    }
    for table in &context.local.nft {
        let owners = context.owners(|entry| {
            let mut patterns = entry.nft.iter();
            patterns.any(|pattern| pattern.family == table.family && pattern.name.matches(&table.name))
        });
        finds.add(owners, Evidence::Exact, Item::Nft(table.clone()));
    }
}

/// Finds a rule of an entry in a chain of the kernel or of another program. A rule in its own chain disappears
/// with the chain.
fn find_rule<'a>(context: &Context<'a>, finds: &mut Finds<'a>, table: &Table, chains: &Chains<'a>, rule: &Rule) {
    let chain = chains.get(rule.chain.as_str());
    let target = rule.target().and_then(|target| chains.get(&*target));
    let target = target.filter(|owners| !owners.is_empty());
    let owners = match (chain, target) {
        (Some(chain), Some(target)) if same(chain, target) => return,
        (_, Some(target)) => target.clone(),
        // Users can choose the comments of rules in these chains: kube-proxy writes the names of Services.
        (Some(_), None) => return,
        (None, None) => {
            let comments: Vec<Cow<'_, str>> = rule.comments().collect();
            let text = format!("{} {}", rule.chain, String::from_utf8_lossy(&rule.spec));
            context.owners(|entry| {
                let mut comments = comments.iter();
                comments.any(|comment| any(&entry.comments, comment)) || any(&entry.rules, &text)
            })
        }
    };
    let place = || format!("rule in {} ({})", rule.chain, table.id);
    let Some(owner) = owners.first() else {
        let similar = rule.comments().find_map(|comment| {
            let is_similar = |pattern: &Pattern| is_similar_comment(pattern, &comment);
            let entry = context.cnis().find(|entry| entry.comments.iter().any(is_similar));
            entry.map(|entry| (entry, comment))
        });
        if let Some((entry, comment)) = similar {
            let what = format!("{} with the comment {comment}", place());
            let why = format!("{} does not write such comments", entry.title);
            finds.lookalike(entry, Evidence::Exact, what, why);
        }
        return;
    };
    // iptables-restore cannot read such a rule.
    if rule.spec.contains(&b'\n') {
        if owner.role == Role::Cni {
            let why = "its comment has a line break, and no CNI writes such comments";
            finds.lookalike(owner, Evidence::Exact, place(), why.to_owned());
        }
        return;
    }
    finds.add(owners, Evidence::Exact, Item::Rule(table.id.clone(), rule.clone()));
}

/// The chain that portmap or bridge has created for a pod that no longer runs, and the CNI of its network. No runtime
/// deletes it any more, and it takes the packets of the next pod with the same host port.
fn of_lost_pod<'a, 'r>(context: &Context<'a>, rule: &'r Rule) -> Option<(Cow<'r, str>, &'a Entry)> {
    if !matches!(rule.chain.as_str(), "POSTROUTING" | "CNI-HOSTPORT-DNAT") {
        return None;
    }
    let chain = rule
        .target()
        .filter(|target| target.starts_with("CNI-") && !target.starts_with("CNI-HOSTPORT"))?;
    let comment = rule.comments().next()?;
    let (network, id) = comment
        .trim_start_matches("dnat ")
        .strip_prefix("name: \"")?
        .split_once("\" id: \"")?;
    let entry = context.cnis().find(|entry| context.uses_network(entry, network))?;
    // A successor can have the same name for its network, and its pod may be starting.
    let is_taken_over = context.local.configs.iter().any(|config| {
        config.network == network
            && config_owners(context, config)
                .iter()
                .all(|owner| owner.name != entry.name)
    });
    (!is_taken_over && has_stopped(context, id.trim_end_matches('"'))).then_some((chain, entry))
}

fn same(some: &[&Entry], others: &[&Entry]) -> bool {
    let names = some.iter().map(|entry| &entry.name);
    names.eq(others.iter().map(|entry| &entry.name))
}

/// Adds something without owners whose name only looks like one of a CNI.
fn lookalike(
    context: &Context<'_>,
    finds: &mut Finds<'_>,
    owners: &[&Entry],
    name: &str,
    patterns: impl Fn(&Entry) -> &[Pattern],
    what: impl Fn() -> String,
) {
    if !owners.is_empty() {
        return;
    }
    // Another release of a CNI can have a name that the catalogue lacks.
    let has_prefix = |entry: &Entry| name.to_ascii_lowercase().starts_with(&format!("{}-", entry.name));
    let mut cnis = context.cnis();
    if let Some(entry) =
        cnis.find(|entry| has_prefix(entry) || patterns(entry).iter().any(|pattern| is_similar(pattern, name)))
    {
        let why = format!("{} does not use such names", entry.title);
        finds.lookalike(entry, Evidence::Exact, what(), why);
    }
}
