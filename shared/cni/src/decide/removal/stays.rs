//! What a plan cannot remove or see. With one of these, a node is not clean.

use upkeep::ui::{command, list};

use super::outcome::Reason;
use crate::{
    decide::{
        Claim, Item,
        claim::{Context, describe},
        target::Target,
    },
    facts::{Family, Route},
};

/// How many items a reason names.
const NAMED: usize = 3;

/// `own` are the claims of the CNI, and `kept` those of them that its plan leaves.
pub fn of(context: &Context<'_>, target: &Target<'_>, own: &[&Claim], kept: &[&Claim]) -> Vec<Reason> {
    [called(kept), without_protocol(context, target, own)]
        .into_iter()
        .flatten()
        .chain(hidden(context, target, own))
        .collect()
}

fn called(kept: &[&Claim]) -> Option<Reason> {
    let chains = kept.iter().filter(|claim| matches!(claim.item, Item::Chain(..)));
    let chains: Vec<String> = chains.map(|claim| describe(&claim.item)).collect();
    (!chains.is_empty()).then(|| {
        Reason::new(format!("rules of other programs jump to {}", list(&chains, NAMED)))
            .hint("delete these rules on the node, then re-run; 'iptables-save' or 'nft -a list ruleset' shows them")
    })
}

/// Only the protocol tells some routes of a CNI from those of the site, and busybox does not show it.
fn without_protocol(context: &Context<'_>, target: &Target<'_>, own: &[&Claim]) -> Option<Reason> {
    let has_routes = target
        .entries()
        .any(|entry| !entry.protocols.is_empty() || entry.node_routes.is_some());
    let is_unclear = |route: &&Route| {
        route.protocol.is_empty()
            && (route.kind == "blackhole" || route.gateway.is_some() && context.leads_to_pods(route))
            && !own
                .iter()
                .any(|claim| matches!(&claim.item, Item::Route(own) if own == *route))
    };
    let routes: Vec<&String> = context
        .local
        .routes
        .iter()
        .filter(is_unclear)
        .map(|route| &route.destination)
        .collect();
    (has_routes && !routes.is_empty()).then(|| {
        Reason::new(format!(
            "its ip does not show who has created the routes to {}",
            list(routes, NAMED)
        ))
        .hint("install the package iproute2 on the node, then re-run")
    })
}

/// Rules that look like those of the CNI, but whose comments no tool of the node shows.
fn hidden(context: &Context<'_>, target: &Target<'_>, own: &[&Claim]) -> Vec<Reason> {
    let rules = context
        .local
        .tables
        .iter()
        .flat_map(|table| table.hidden.iter().flatten().map(|rule| (&table.id, rule)));
    let alike = rules.filter(|(_, rule)| {
        rule.comment.is_none()
            && target
                .entries()
                .flat_map(|entry| &entry.hidden_rules)
                .any(|pattern| pattern.matches(&rule.text))
            && !own
                .iter()
                .any(|claim| matches!(&claim.item, Item::Hidden(_, own) if own == *rule))
    });
    alike
        .map(|(table, rule)| {
            let family = if table.family == Family::V6 { "ip6" } else { "ip" };
            let delete = command(
                "nft delete rule",
                [family, &table.name, &rule.chain, "handle", &rule.handle.to_string()],
            );
            Reason::new(format!(
                "iptables cannot show {} ({table}), where this rule looks like one of {}: {}",
                rule.chain, target.entry.title, rule.text
            ))
            .hint(format!(
                "if no other program uses this mark, as root on the node: '{delete}'"
            ))
        })
        .collect()
}
