//! A controller that was not found by its name is not dead for that reason: releases of a chart can have any name.
//!
//! Tenants can write Leases. So these signs of life only prevent force.

use wildmatch::WildMatch;

use super::liveness::{Owner, by_lease, pods_of};
use crate::{
    diagnose::{Answered, Liveness, Lookup, lookup::Grant},
    facts::{ApiFailure, Item, Object, Query, is_built_in},
    knowledge::Entry,
};

/// How many Leases are read.
const READ: usize = 8;

/// Corrects a controller that seems to be down.
pub fn check(lookup: &Lookup<'_>, item: Item<'_>, entry: &Entry, owner: &mut Owner) -> Answered<()> {
    if !matches!(owner.actor.liveness, Liveness::Dead | Liveness::Unknown) {
        return Ok(());
    }
    let sign = match by_leases(lookup, entry)? {
        None if owner.actor.workload.is_none() && is_built_in(&item.kind.group) => by_rights(lookup, item)?,
        sign => sign,
    };
    match sign {
        Some((Liveness::Dead, evidence)) if owner.actor.workload.is_none() && owner.actor.name == entry.remover => {
            (owner.actor.liveness, owner.actor.evidence) = (Liveness::Dead, evidence);
        }
        None | Some((Liveness::Dead, _)) => {}
        Some((liveness, evidence)) => {
            owner.actor.liveness = liveness;
            owner.hints.push(format!("it may run under another name: {evidence}"));
        }
    }
    Ok(())
}

/// Distributions that run their controllers beside the API server, and add their name to its version.
const DISTRIBUTIONS: [&str; 3] = ["k3s", "rke2", "k0s"];

/// Looks for signs of life of a controller that has no workload.
pub fn without_pod(
    lookup: &Lookup<'_>,
    item: Item<'_>,
    finalizer: &str,
    entry: &Entry,
    owner: &mut Owner,
) -> Answered<()> {
    if owner.actor.liveness != Liveness::Unknown {
        return Ok(());
    }
    let (version, remover) = (&lookup.facts.version, entry.remover.to_lowercase());
    let signs = if DISTRIBUTIONS
        .iter()
        .any(|name| version.contains(name) && remover.contains(name))
    {
        vec![format!(
            "the API server is a part of that distribution ({version}), and responds"
        )]
    } else if let Some((Liveness::MaybeAlive, evidence)) = by_leases(lookup, entry)? {
        vec![evidence]
    } else {
        super::hints::signs_of_life(lookup, item, finalizer)?
    };
    if !signs.is_empty() {
        owner.actor.liveness = Liveness::MaybeAlive;
        owner.hints.extend(signs);
    }
    Ok(())
}

fn unread(failure: &ApiFailure) -> Option<(Liveness, String)> {
    Some((Liveness::Unreadable, failure.message.clone()))
}

/// An old Lease is evidence of its end only in a usual namespace of the controller.
fn by_leases(lookup: &Lookup<'_>, entry: &Entry) -> Answered<Option<(Liveness, String)>> {
    if entry.leases.is_empty() {
        return Ok(None);
    }
    let all = match lookup.metadata(&Query::Leases)? {
        Ok(all) => all,
        Err(failure) => return Ok(unread(failure)),
    };
    let is_its = |lease: &&Object| {
        entry
            .leases
            .iter()
            .any(|name| WildMatch::new(name).matches(&lease.name))
    };
    let is_at_home = |lease: &Object| {
        lease
            .namespace
            .as_ref()
            .is_some_and(|name| entry.namespaces.contains(name))
    };
    let mut leases: Vec<&Object> = all.iter().filter(is_its).collect();
    leases.sort_by_key(|lease| !is_at_home(lease));
    let mut ended = None;
    for lease in leases.into_iter().take(READ) {
        match by_lease(lookup, lease.namespace.as_deref().unwrap_or_default(), &lease.name)? {
            (Liveness::Alive, evidence) => return Ok(Some((Liveness::MaybeAlive, evidence))),
            sign @ (Liveness::Unreadable, _) => return Ok(Some(sign)),
            sign @ (Liveness::Dead, _) if is_at_home(lease) => ended = Some(sign),
            _ => {}
        }
    }
    Ok(ended)
}

fn by_rights(lookup: &Lookup<'_>, item: Item<'_>) -> Answered<Option<(Liveness, String)>> {
    Ok(
        match lookup.candidates(item.kind, item.namespace.as_deref(), &Grant::Kind)? {
            Err(failure) => unread(failure),
            Ok(able) => able.iter().find(|able| able.workload.ready > 0).map(|able| {
                (
                    Liveness::MaybeAlive,
                    format!("{} can change {}", pods_of(able.workload), item.kind.resource()),
                )
            }),
        },
    )
}
