//! The arguments of `what-if`: changes and failures, each followed by its members.

use upkeep::{Error, Result, ui::escape};
use upkeep_etcd::{Id, Version, is_loopback, whatif::Op};

use super::Topology;

/// All changes and failures.
pub const VERBS: [&str; 9] = [
    "kill", "freeze", "start", "restart", "remove", "add", "promote", "zone", "upgrade",
];

/// One step.
#[derive(Debug, Clone, PartialEq)]
pub struct Planned {
    /// `remove cp3`.
    pub title: String,
    /// The change or failure.
    pub op: Op,
    /// A note to the reader.
    pub note: Option<String>,
}

/// Parses the arguments. Later steps can use the names of added members.
///
/// # Errors
/// An unknown change or member. The hint lists the known ones.
pub fn read(topology: &mut Topology, words: &[String]) -> Result<Vec<Planned>> {
    let mut words = words.iter().map(String::as_str).peekable();
    let mut planned = Vec::new();
    while let Some(verb) = words.next() {
        let is_value = |next: &&str| !VERBS.contains(next);
        match verb {
            "kill" | "freeze" | "start" | "restart" | "remove" | "promote" => {
                let mut any = false;
                while let Some(name) = words.next_if(is_value) {
                    planned.push(one(topology, verb, name)?);
                    any = true;
                }
                if !any {
                    return Err(usage(&format!("{verb} needs the name or the id of a member")));
                }
            }
            "add" => {
                let rest: Vec<&str> = std::iter::from_fn(|| words.next_if(is_value)).collect();
                planned.push(added(topology, &rest)?);
            }
            "zone" => {
                let zone = words
                    .next_if(is_value)
                    .ok_or_else(|| usage("zone needs the name of a zone"))?;
                planned.extend(zone_of(topology, zone)?);
            }
            "upgrade" => planned.extend(upgrade(topology, words.next_if(is_value))?),
            other => {
                return Err(usage(&format!("unknown change {:?}", escape(other)))
                    .hint(format!("changes are: {}", VERBS.join(", "))));
            }
        }
    }
    Ok(planned)
}

fn usage(text: &str) -> Error {
    Error::usage(text.to_owned()).hint("for example: kubectl etcd-status what-if remove cp3 add cp4")
}

fn one(topology: &Topology, verb: &str, name: &str) -> Result<Planned> {
    let id = member(topology, name)?;
    let op = match verb {
        "kill" => Op::Kill(id),
        "freeze" => Op::Freeze(id),
        "start" => Op::Start(id),
        "restart" => Op::Restart(id),
        "remove" => Op::Remove(id),
        _ => Op::Promote(id),
    };
    let note = (verb == "restart").then(|| "this is the time until it runs again".to_owned());
    Ok(Planned {
        title: format!("{verb} {}", topology.name(id)),
        op,
        note,
    })
}

/// Finds a member by its name, or by the beginning of its ID in the format of etcdctl.
fn member(topology: &Topology, name: &str) -> Result<Id> {
    let names = || topology.names.iter();
    let mut found: Vec<Id> = names().filter(|(_, known)| known == name).map(|(id, _)| *id).collect();
    let prefix = name.trim_start_matches("0x").to_ascii_lowercase();
    if found.is_empty() && !prefix.is_empty() {
        let ids = || names().map(|(id, _)| *id);
        // A complete ID matches, even if another one begins with it.
        found = ids().filter(|id| id.to_string() == prefix).collect();
        if found.is_empty() {
            found = ids().filter(|id| id.to_string().starts_with(&prefix)).collect();
        }
    }
    match found.as_slice() {
        [id] => Ok(*id),
        [] => {
            let all: Vec<String> = names().map(|(_, name)| escape(name)).collect();
            Err(Error::usage(format!("member {:?} not found", escape(name)))
                .hint(format!("members are: {}", all.join(", "))))
        }
        several => {
            let ids: Vec<String> = several.iter().map(Id::to_string).collect();
            Err(Error::usage(format!("{:?} matches several members", escape(name)))
                .hint(format!("name one by its id: {}", ids.join(", "))))
        }
    }
}

/// `add`, `add cp4`, `add cp4 learner`, `add cp4 https://10.0.0.4:2380`.
fn added(topology: &mut Topology, rest: &[&str]) -> Result<Planned> {
    let learner = rest.contains(&"learner");
    let is_url = |word: &&&str| word.contains("://");
    let urls: Vec<String> = rest.iter().filter(is_url).map(|word| (*word).to_owned()).collect();
    let names: Vec<&str> = rest
        .iter()
        .copied()
        .filter(|word| *word != "learner" && !word.contains("://"))
        .collect();
    let name = match names.as_slice() {
        [] => "new",
        [name] => name,
        _ => return Err(usage("add takes one name, learner, and the peer URL")),
    };
    if topology.names.iter().any(|(_, known)| known == name) {
        return Err(usage(&format!("member {:?} already exists", escape(name))));
    }
    // etcd computes IDs from URLs and the time. Here any free ID is fine.
    let id = (1..)
        .map(Id)
        .find(|id| topology.names.iter().all(|(known, _)| known != id));
    let id = id.unwrap_or_default();
    topology.names.push((id, name.to_owned()));
    let wrong_port = urls.iter().any(|url| url.trim_end_matches('/').ends_with(":2379"));
    let note = match (wrong_port, learner) {
        (true, _) => "2379 is the port for clients: with this peer URL the member can never join",
        (_, true) => "a learner does not count for the quorum",
        _ => "the new voter counts at once, and is down until it starts",
    };
    let note = match unreachable(topology) {
        Some((member, url)) => format!("{name} cannot reach {member} at {url}: first run 'kubectl etcd-status update'"),
        None => note.to_owned(),
    };
    Ok(Planned {
        title: format!("add {name}{}", if learner { " as a learner" } else { "" }),
        op: Op::Add {
            id,
            peer_urls: if urls.is_empty() {
                vec![format!("https://{name}.invalid:2380")]
            } else {
                urls
            },
            learner,
        },
        note: Some(note),
    })
}

/// A member whose peer URL works only on its own machine, and that URL. New members join through the peer URLs of the
/// others.
fn unreachable(topology: &Topology) -> Option<(String, &str)> {
    topology.cluster.members.iter().find_map(|state| {
        let url = state.member.peer_urls.iter().find(|url| is_loopback(url))?;
        Some((topology.name(state.member.id), url.as_str()))
    })
}

fn zone_of(topology: &Topology, zone: &str) -> Result<Vec<Planned>> {
    let members: Vec<Id> = topology
        .zones
        .iter()
        .filter(|(_, known)| known == zone)
        .map(|(id, _)| *id)
        .collect();
    if members.is_empty() {
        let known: std::collections::BTreeSet<String> = topology.zones.iter().map(|(_, zone)| escape(zone)).collect();
        let hint = match known.is_empty() {
            true => "no node of a member has the label topology.kubernetes.io/zone".to_owned(),
            false => format!("zones are: {}", known.into_iter().collect::<Vec<_>>().join(", ")),
        };
        return Err(Error::usage(format!("no member runs in zone {:?}", escape(zone))).hint(hint));
    }
    let killed = members.into_iter().map(|id| Planned {
        title: format!("kill {} (zone {})", topology.name(id), escape(zone)),
        op: Op::Kill(id),
        note: None,
    });
    Ok(killed.collect())
}

/// Upgrades one member after the other, the leader last.
fn upgrade(topology: &Topology, to: Option<&str>) -> Result<Vec<Planned>> {
    let cluster = &topology.cluster;
    let to: Option<Version> = match to {
        Some(text) => {
            let bad = || {
                Error::usage(format!("{:?} is not a version", escape(text)))
                    .hint("for example: kubectl etcd-status what-if upgrade 3.7")
            };
            let padded = if text.matches('.').count() == 1 {
                format!("{text}.0")
            } else {
                text.to_owned()
            };
            Some(padded.parse().map_err(|_| bad())?)
        }
        None => None,
    };
    let mut members: Vec<Id> = cluster.members.iter().map(|state| state.member.id).collect();
    members.sort_by_key(|id| (cluster.leader == Some(*id), topology.name(*id)));
    let target = to.map_or_else(String::new, |to| format!(" to {}.{}", to.minor().0, to.minor().1));
    let upgraded = members.into_iter().map(|id| Planned {
        title: format!("upgrade {}{target}", topology.name(id)),
        op: to.map_or(Op::Restart(id), |to| Op::Upgrade(id, to)),
        note: None,
    });
    Ok(upgraded.collect())
}

#[cfg(test)]
mod tests;
