//! Owner cycles: objects that own each other, or themselves, and are all deleted in the foreground. Each waits for the
//! next.
//!
//! The garbage collector breaks a cycle only when it finds a member that is not deleted in the foreground yet
//! (`attemptToDeleteItem`: "unblocking the ownerReferences"). If all members are, they wait forever. The fix with the
//! least force does the same: it sets `blockOwnerDeletion` of one ownerReference to false. That removes no object and
//! no finalizer.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use upkeep::{report::ObjRef, ui::plural};

use crate::{
    diagnose::{Actor, Cause, CauseKey, Draft, Link, Liveness, Lookup, rules::controller::by_lease},
    knowledge::{Field, Risk},
    remedy::{Fix, Force, Remedy},
};

/// How many members are named.
const SHOWN: usize = 5;
/// The finalizer of a foreground deletion.
const FOREGROUND: &str = "foregroundDeletion";

/// Links by their owner and their dependent.
type Links<'a> = BTreeMap<(&'a CauseKey, &'a ObjRef), &'a Link>;

/// Adds a cause for each cycle, and has its members wait for that instead of each other.
pub fn owner_cycles(lookup: &Lookup<'_>, draft: &mut Draft) {
    if draft.links.is_empty() {
        return;
    }
    let keys: Vec<CauseKey> = draft.causes.keys().cloned().collect();
    let at: BTreeMap<&CauseKey, usize> = keys.iter().zip(0..).collect();
    let edges: Vec<Vec<usize>> = draft
        .causes
        .values()
        .map(|cause| cause.behind.iter().filter_map(|key| at.get(key).copied()).collect())
        .collect();
    let cycles = components(&edges);
    if cycles.is_empty() {
        return;
    }
    let Ok((liveness, evidence)) = by_lease(lookup, "kube-system", "kube-controller-manager") else {
        return;
    };
    let collector = Actor::new("garbage collector in kube-controller-manager", liveness, evidence);
    let links = std::mem::take(&mut draft.links);
    let by_ends: Links<'_> = links
        .iter()
        .map(|link| ((&link.owner, &link.dependent), link))
        .collect();
    let of_target = links.iter().find(|link| &link.owner_key == lookup.target());
    let target = of_target.and_then(|link| at.get(&link.owner)).copied();
    for cycle in cycles {
        let members: BTreeSet<&CauseKey> = cycle.iter().filter_map(|index| keys.get(*index)).collect();
        // The target is freed first, if it is a member.
        let start = target.filter(|index| cycle.binary_search(index).is_ok());
        let start = start.or(cycle.first().copied()).unwrap_or_default();
        let way = shortest(&edges, &cycle, start);
        let way: Vec<&CauseKey> = way.iter().filter_map(|i| keys.get(*i)).collect();
        let Some(cause) = cause(lookup, &by_ends, &members, &way, &collector) else {
            continue;
        };
        for member in &members {
            if let Some(waiting) = draft.causes.get_mut(*member) {
                // What it waits for outside of the cycle holds it as well.
                waiting.behind.retain(|key| !members.contains(key));
                waiting.behind.push(cause.key.clone());
            }
        }
        draft.add(cause);
    }
}

/// `way`: the shortest way round.
fn cause(
    lookup: &Lookup<'_>,
    links: &Links<'_>,
    members: &BTreeSet<&CauseKey>,
    way: &[&CauseKey],
    collector: &Actor,
) -> Option<Cause> {
    let mut objects: Vec<ObjRef> = members.iter().map(|key| key.subject.clone()).collect();
    objects.sort();
    objects.dedup();
    let next = way.iter().skip(1).chain(way.first());
    let links = way
        .iter()
        .zip(next)
        .map(|(owner, dependent)| links.get(&(*owner, &dependent.subject)));
    let links: Vec<Option<&&Link>> = links.collect();
    let more = objects.len().saturating_sub(way.len());
    let evidence = (more > 0).then(|| format!("the circle has {}", plural(more, "more object")));
    // The first owner on the way that waits for a dependent, and not for something else.
    let link = links.iter().find_map(|link| *link);
    let remedies = link.map(|link| remedies(lookup, link, collector.liveness));
    let subject = objects.first()?.clone();
    let summary = summary(way, links.iter().all(Option::is_some));
    // A garbage collector that runs does not break the cycle, so there is nothing to wait for.
    let actor = (collector.liveness != Liveness::Alive).then(|| collector.clone());
    let cause = Cause::new(CauseKey::new("owner-circle", subject), objects, summary);
    let cause = cause.evidence(evidence).actor(actor);
    Some(cause.remedies(remedies.into_iter().flatten()))
}

fn summary(way: &[&CauseKey], all_own: bool) -> String {
    let mut names: Vec<String> = way.iter().map(|key| key.subject.to_string()).collect();
    names.dedup();
    if let [only] = names.as_slice() {
        return format!("{only} owns itself and is deleted in the foreground, so it waits for its own deletion");
    }
    let count = names.len();
    let how = match all_own {
        true => "own each other in a circle, and each waits for the next to be deleted",
        false => "wait for each other in a circle",
    };
    let first = names.first().cloned();
    if count > SHOWN {
        names.truncate(SHOWN);
        names.push(format!("{} more", count - SHOWN));
    }
    names.extend(first);
    format!("{count} objects {how}: {}", names.join(" -> "))
}

fn remedies(lookup: &Lookup<'_>, link: &Link, collector: Liveness) -> Vec<Remedy> {
    let owner = &link.owner.subject;
    if collector != Liveness::Dead {
        let fix = Fix::UnblockOwner {
            key: link.dependent_key.clone(),
            uid: link.dependent.uid.clone(),
            owner: owner.uid.clone(),
        };
        let text = format!(
            "set blockOwnerDeletion to false in the ownerReference of {} to {owner}, so that the garbage collector can \
             continue",
            link.dependent
        );
        return vec![Remedy {
            overdue: link.overdue,
            ..Remedy::fix(Force::Narrow, text, fix)
        }];
    }
    // Without the garbage collector, breaking the cycle does not help.
    let start = "start kube-controller-manager, whose garbage collector has to delete the objects";
    let entry = lookup.knowledge.of(FOREGROUND, None, Field::Metadata);
    let lost = entry.map_or(String::new(), |entry| format!("; {}", entry.stripped));
    let fix = Fix::RemoveFinalizer {
        key: link.owner_key.clone(),
        uid: owner.uid.clone(),
        finalizer: FOREGROUND.to_owned(),
        via_status: false,
    };
    let remove = Remedy {
        risk: Some(entry.map_or(Risk::Orphans, |entry| entry.risk)),
        overdue: link.overdue,
        ..Remedy::fix(
            Force::Strip,
            format!("remove finalizer {FOREGROUND} of {owner}{lost}"),
            fix,
        )
    };
    vec![Remedy::by_hand(Force::Repair, start), remove]
}

/// The strongly connected components with a cycle in them (Tarjan, with a stack of its own, because cycles may be as
/// long as lists are). Each node is in at most one of them.
fn components(edges: &[Vec<usize>]) -> Vec<Vec<usize>> {
    const NEW: usize = usize::MAX;
    let count = edges.len();
    let (mut index, mut low) = (vec![NEW; count], vec![NEW; count]);
    let (mut open, mut on_stack) = (Vec::new(), vec![false; count]);
    let mut parts = Vec::new();
    let mut next = 0;
    for root in 0..count {
        if index[root] != NEW {
            continue;
        }
        // A node, and how many of its edges were followed.
        let mut path = vec![(root, 0)];
        while let Some((node, followed)) = path.pop() {
            if followed == 0 {
                (index[node], low[node]) = (next, next);
                next += 1;
                open.push(node);
                on_stack[node] = true;
            }
            if let Some(&to) = edges[node].get(followed) {
                path.push((node, followed + 1));
                if index[to] == NEW {
                    path.push((to, 0));
                } else if on_stack[to] {
                    low[node] = low[node].min(index[to]);
                }
                continue;
            }
            if let Some(&(parent, _)) = path.last() {
                low[parent] = low[parent].min(low[node]);
            }
            if low[node] == index[node] {
                let from = open.iter().rposition(|other| *other == node).unwrap_or_default();
                let mut part = open.split_off(from);
                part.iter().for_each(|member| on_stack[*member] = false);
                part.sort_unstable();
                if part.len() > 1 || edges[node].contains(&node) {
                    parts.push(part);
                }
            }
        }
    }
    parts
}

/// The shortest way from a node back to itself within its component.
fn shortest(edges: &[Vec<usize>], part: &[usize], start: usize) -> Vec<usize> {
    let mut came_from = BTreeMap::new();
    let mut queue = VecDeque::from([start]);
    while let Some(node) = queue.pop_front() {
        for &to in edges[node].iter().filter(|to| part.binary_search(to).is_ok()) {
            if to == start {
                let mut way = vec![node];
                while let Some(&before) = way
                    .last()
                    .filter(|last| **last != start)
                    .and_then(|last| came_from.get(last))
                {
                    way.push(before);
                }
                way.reverse();
                return way;
            }
            came_from.entry(to).or_insert_with(|| {
                queue.push_back(to);
                node
            });
        }
    }
    part.to_vec()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::indexing_slicing)]

    use serde_json::json;

    use super::*;
    use crate::diagnose::testing::{Cluster, deleting, lease};

    #[test]
    fn owners_that_wait_for_each_other() {
        let owned = |name: &str, owner: &str| {
            let mut object = deleting(name, &[FOREGROUND], json!({}));
            object["metadata"]["ownerReferences"] = json!([{"apiVersion": "v1", "kind": "ConfigMap", "name": owner,
                "uid": owner, "blockOwnerDeletion": true}]);
            object
        };
        let cluster = |owner_of_a: &str, renewed| {
            Cluster::of("configmaps", owned("a", owner_of_a))
                .with("configmaps", owned("b", "a"))
                .with("leases", lease("kube-controller-manager", renewed))
        };
        for (cluster, wanted) in [
            (cluster("b", 1), "owner-circle: UnblockOwner"),
            (cluster("b", 600), "owner-circle (Dead): RemoveFinalizer"),
            (
                cluster("b", 1).forbids("get leases"),
                "owner-circle (Unreadable): UnblockOwner",
            ),
            (cluster("other", 1), "finalizer (Alive): RemoveFinalizer"),
        ] {
            assert_eq!(cluster.roots(), [wanted]);
        }
    }

    #[test]
    fn components_with_a_cycle() {
        type Lists<'a> = &'a [&'a [usize]];
        let cases: [(Lists<'_>, Lists<'_>); 6] = [
            (&[], &[]),
            (&[&[]], &[]),
            (&[&[0]], &[&[0]]),
            (&[&[1], &[2], &[0]], &[&[0, 1, 2]]),
            (&[&[1], &[0, 2], &[3], &[2], &[4]], &[&[2, 3], &[0, 1], &[4]]),
            (&[&[1], &[2], &[]], &[]),
        ];
        for (edges, wanted) in cases {
            let edges: Vec<Vec<usize>> = edges.iter().map(|to| to.to_vec()).collect();
            assert_eq!(components(&edges), wanted, "{edges:?}");
        }
    }

    #[test]
    fn the_shortest_way_round() {
        let edges = [vec![1, 2], vec![2], vec![3, 0], vec![0]];
        assert_eq!(shortest(&edges, &[0, 1, 2, 3], 0), [0, 2]);
        assert_eq!(shortest(&edges, &[0, 1, 2, 3], 1), [1, 2, 0]);
        assert_eq!(shortest(&[vec![0]], &[0], 0), [0]);
    }

    /// As long as a list can be.
    #[test]
    fn a_cycle_of_a_hundred_thousand() {
        let count = 100_000;
        let edges: Vec<Vec<usize>> = (0..count).map(|node| vec![(node + 1) % count]).collect();
        let parts = components(&edges);
        assert_eq!((parts.len(), parts[0].len()), (1, count));
        assert_eq!(shortest(&edges, &parts[0], 0).len(), count);
    }
}
