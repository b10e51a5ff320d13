//! The copies of the data that a restore can take: those of running members, and the databases of stopped ones.

use std::{cmp::Reverse, fmt, time::Duration};

use upkeep::{
    Error, Result,
    hint::{Hints, on_node, run, say},
    ui::human_duration,
};
use upkeep_node::health::methods::is_plain;

use super::{Cluster, Node};
use crate::{
    Member,
    decide::own_command,
    facts::{Database, Spare},
};

/// The data of one voter.
#[derive(Debug, Clone)]
pub struct Survivor {
    /// As `--from` takes it.
    pub name: String,
    pub index: u64,
    pub revision: i64,
    age: Option<Duration>,
    is_running: bool,
}

impl fmt::Display for Survivor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let state: &str = if self.is_running { "running" } else { "stopped" };
        let age: String = age_text(self.age);
        write!(
            f,
            "{}, with raft index {} and revision {} ({state}, {age})",
            self.name, self.index, self.revision
        )
    }
}

fn age_text(age: Option<Duration>) -> String {
    match age {
        Some(age) => format!("data from {} ago", human_duration(age)),
        None => "data of unknown age".to_owned(),
    }
}

fn database<'a>(cluster: &'a Cluster, node: &Node) -> Option<&'a Database> {
    cluster.databases.get(&node.name)?.as_ref().ok()
}

fn age(cluster: &Cluster, database: &Database) -> Option<Duration> {
    let seconds: i64 = cluster.now.as_second().saturating_sub(database.position.heartbeat?);
    Some(Duration::from_secs(seconds.try_into().ok()?))
}

fn is_voter(node: &Node, members: &[Member]) -> bool {
    let mut urls = members
        .iter()
        .filter(|member| !member.is_learner)
        .flat_map(|member| &member.peer_urls);
    urls.any(|url| node.peer_url() == Some(url))
}

/// The latest data first. Among equal ones, a member that runs has shown that its data open.
pub fn ranked(cluster: &Cluster) -> Vec<Survivor> {
    let running = cluster.ranked().into_iter().map(|peer| {
        let stored: Option<&Database> = cluster.node_of(peer).and_then(|node| database(cluster, node));
        Survivor {
            name: peer.name.clone(),
            index: peer
                .index
                .max(stored.map(|stored| stored.position.index))
                .unwrap_or_default(),
            revision: peer
                .revision
                .max(stored.map(|stored| stored.contents.revision))
                .unwrap_or_default(),
            age: stored.and_then(|stored| age(cluster, stored)),
            is_running: true,
        }
    });
    let silent = cluster.nodes.iter().filter_map(|node| {
        let stored: &Database = database(cluster, node)?;
        let name: &String = match cluster.at(node.peer_url()?) {
            Some(peer) if peer.answers => return None,
            peer if cluster.has_list => &peer.filter(|peer| peer.votes)?.name,
            _ => &node.name,
        };
        is_voter(node, &stored.contents.members).then(|| Survivor {
            name: name.clone(),
            index: stored.position.index,
            revision: stored.contents.revision,
            age: age(cluster, stored),
            is_running: node.local.is_running,
        })
    });
    let mut all: Vec<Survivor> = running.chain(silent).collect();
    all.sort_by_key(|one| Reverse((one.index, one.revision)));
    all
}

/// The ranking, and what is missing from it.
pub fn lines(cluster: &Cluster) -> Vec<String> {
    let places = (1..)
        .zip(ranked(cluster))
        .map(|(place, one)| format!("survivor {place}: {one}"));
    let unread = cluster
        .databases
        .iter()
        .filter_map(|(node, found)| Some(format!("the data of {node} are not ranked: {}", found.as_ref().err()?)));
    let unlisted = cluster.nodes.iter().filter_map(|node| {
        let (url, stored): (&str, &Database) = (node.peer_url()?, database(cluster, node)?);
        let answers: bool = cluster.at(url).is_some_and(|peer| peer.answers);
        (!answers && !is_voter(node, &stored.contents.members)).then(|| {
            format!(
                "the data of {} are not ranked: its database, with raft index {}, has no voter at {url}",
                node.name, stored.position.index
            )
        })
    });
    let gaps = cluster.nodes.iter().filter_map(|node| gap(cluster, &node.name));
    let unchecked = cluster.databases.iter().filter_map(|(node, found)| {
        let why: &String = found.as_ref().ok()?.unchecked.as_ref()?;
        Some(format!(
            "the database of {node} is not checked, so it can be damaged: {why}"
        ))
    });
    places
        .chain(gaps)
        .chain(unchecked)
        .chain(unread)
        .chain(unlisted)
        .collect()
}

/// The nodes on which the search for copies has found none, or has failed.
pub fn without_spares(cluster: &Cluster) -> Vec<String> {
    let each = cluster.spares.iter().filter_map(|(node, found)| match found {
        Ok(spares) if spares.is_empty() => Some(format!(
            "the usual folders of {node} have no snapshot and no copy of a database"
        )),
        Ok(_) => None,
        Err(why) => Some(format!("the search for snapshots on {node} has failed: {why}")),
    });
    each.collect()
}

/// What a restore of its database loses, if that ends before the last snapshot of its raft log. Then etcd does not start.
pub fn gap(cluster: &Cluster, name: &str) -> Option<String> {
    let node: &Node = cluster.nodes.iter().find(|node| node.name == name)?;
    let (stored, logged): (&Database, u64) = (database(cluster, node)?, node.local.last_raft_snapshot()?);
    (stored.position.index < logged).then(|| {
        format!(
            "the database of {name} opens, but is older than its log: it has {}, up to raft index {} of at least {logged}; a restore loses all later writes",
            age_text(age(cluster, stored)),
            stored.position.index
        )
    })
}

/// Adds the latest copies on the nodes, and the step that uses the first one. Nothing if there is none.
pub fn with_spares(cluster: &Cluster, error: &Error) -> Option<Error> {
    let mut spares: Vec<&Spare> = cluster
        .spares
        .values()
        .flatten()
        .flatten()
        .filter(|spare| is_plain(&spare.path) && !spare.path.contains([' ', '*']))
        .collect();
    spares.sort_by_key(|spare| Reverse(spare.database.contents.revision));
    let Spare {
        node,
        login,
        path,
        size,
        ..
    } = spares.first()?;
    let lines = spares.iter().take(3).map(|spare| {
        let (revision, age) = (
            spare.database.contents.revision,
            age_text(age(cluster, &spare.database)),
        );
        format!(
            "node {} has the copy {}, with revision {revision} ({age})",
            spare.node, spare.path
        )
    });
    // Only a snapshot ends with a checksum.
    let step: Hints = if size % 512 == 32 {
        let restore: String = own_command(&["recover", "--from=etcd-copy.db"]);
        run(
            "to restore the first one, which loses all later writes",
            format!("(umask 077 && {login}cat {path} >etcd-copy.db) && {restore}"),
        )
    } else {
        let snap: String = cluster.nodes.iter().find(|own| own.name == *node)?.local.snap();
        let line: String =
            format!("f={snap}/db; mv $f $f.damaged.$(date +%s) && cp -p {path} $f && systemctl restart kubelet");
        say("with the first one, etcd can replay its log")
            .and(on_node(node, &line))
            .then(run("", own_command(&["recover"])))
    };
    Some(lines.fold(error.clone(), Error::caused_by).hint(step))
}

/// The best survivor, if it has later data than this one.
pub fn later_than(cluster: &Cluster, name: &str) -> Option<Survivor> {
    let all: Vec<Survivor> = ranked(cluster);
    let own: Option<u64> = all.iter().find(|one| one.name == name).map(|one| one.index);
    all.into_iter().next().filter(|best| Some(best.index) > own)
}

/// Refuses a restore if members that are only stopped would bring the quorum back, with all writes.
pub fn check_no_majority(cluster: &Cluster) -> Result<()> {
    let Some(latest) = cluster
        .databases
        .values()
        .flatten()
        .max_by_key(|stored| stored.position.index)
    else {
        return Ok(());
    };
    let members: &[Member] = &latest.contents.members;
    let can_start =
        |node: &&Node| node.local.is_stopped() && !node.local.has_crashed() && database(cluster, node).is_some();
    let voters = cluster.nodes.iter().filter(|node| is_voter(node, members));
    let stopped: Vec<&str> = voters.filter(can_start).map(|node| node.name.as_str()).collect();
    let need: usize = members.iter().filter(|member| !member.is_learner).count() / 2 + 1;
    if stopped.is_empty() || stopped.len() + cluster.ranked().len() < need {
        return Ok(());
    }
    let error = Error::refused(format!(
        "etcd needs no restore: with the stopped {}, a majority of its members has sound data",
        stopped.join(", ")
    ));
    Err(lines(cluster)
        .into_iter()
        .fold(error, Error::caused_by)
        .hint(upkeep::hint::run("to start them", own_command(&["recover"]))))
}
