//! Decides what `recover --from` restores: checks the source, and proves that the old members can be stopped.

use upkeep::{Error, Result};

use super::{Cluster, Node, Snapshot, Source, cluster::Peer, copies, refusal};
use crate::{
    Member,
    decide::{host, own_command},
    facts::{Layout, RESTORE, Restore},
};

/// The time in names of folders.
pub const TIME: &str = "%Y%m%dT%H%M%SZ";
/// Clients of Kubernetes must never see a revision twice. This covers a week with 1,500 writes a second.
const BUMP: i64 = 1_000_000_000;

#[derive(Debug, Clone)]
pub struct Restoring {
    pub record: Restore,
    /// `--etcdutl`.
    pub tool: Option<String>,
    pub(super) warnings: Vec<String>,
    /// The nodes of old members that are no part of it.
    pub(super) others: Vec<String>,
}

impl Restoring {
    pub fn of(cluster: &Cluster, from: &str, powered_off: &[String], source: Source) -> Result<Self> {
        let (snapshot, stored): (Option<&Snapshot>, &[Member]) = match &source {
            Source::Survivor => (None, &[]),
            Source::Snapshot(snapshot) => (Some(snapshot), &snapshot.contents.members),
            Source::Database(entries) => (None, &with_promotions(cluster, from, entries)),
        };
        if cluster.lacks_etcd {
            cluster.check_quorum()?;
        }
        if cluster.layout != Layout::Kubeadm || cluster.nodes.is_empty() {
            let error = Error::refused(match cluster.layout {
                Layout::Systemd => "a restore needs the static pods of kubeadm, and systemd runs this etcd",
                Layout::K3s | Layout::Rke2 => "this distribution restores its etcd itself",
                _ => "a restore needs root on the nodes of a kubeadm cluster",
            });
            let error = cluster
                .access
                .iter()
                .fold(error, |error, (why, _)| error.caused_by(why));
            return Err(cluster.by_hand(
                error,
                cluster
                    .find(from)
                    .ok()
                    .filter(|peer| peer.votes)
                    .or(cluster.ranked().first().copied()),
                snapshot.map(|_| from),
            ));
        }
        let checksum = snapshot.map(|snapshot| snapshot.checksum.clone());
        let records = || cluster.nodes.iter().filter_map(|node| node.local.restore.as_ref());
        if records().any(|record| record.version != Restore::VERSION) {
            return Err(Error::refused(format!("cannot read {RESTORE} on a node"))
                .hint("continue with the version of the plugin that began the restore"));
        }
        let latest = records().max_by_key(|record| &record.token);
        if let Some(record) =
            latest.filter(|record| record.checksum == checksum && (checksum.is_some() || record.from == from))
        {
            return Ok(Self {
                record: Restore {
                    from: from.to_owned(),
                    ..record.clone()
                },
                warnings: Vec::new(),
                tool: None,
                others: powered_off.to_vec(),
            });
        }
        let mut warnings: Vec<String> = Vec::new();
        let old = old_members(cluster, stored);
        let mut peer_urls = prove_stoppable(cluster, &old, powered_off, &mut warnings)?;
        let revision = match &source {
            Source::Snapshot(snapshot) => snapshot.contents.revision,
            Source::Database(_) => {
                let own: &str = stopped_voter(cluster, from, stored)?;
                peer_urls.sort_by_key(|url| url != own);
                if compare(cluster, from, &mut warnings)? == Rank::Latest && copies::gap(cluster, from).is_none() {
                    warnings.push(format!("only the database of {from} is restored: it lacks what only its log has, usually the writes of the last 100 ms"));
                }
                0
            }
            Source::Survivor => {
                let survivor = survivor(cluster, from, &mut warnings)?;
                peer_urls.sort_by_key(|url| !survivor.has_url(url));
                survivor.revision.unwrap_or_default()
            }
        };
        let newest = cluster
            .members
            .iter()
            .filter_map(|peer| peer.revision)
            .chain(copies::ranked(cluster).iter().map(|one| one.revision))
            .fold(revision, i64::max);
        if snapshot.is_some() && newest > revision {
            let state = if cluster.margin().has_quorum() {
                "etcd works and has"
            } else {
                "a survivor has"
            };
            warnings.push(format!(
                "{state} revision {newest}, but the snapshot has only {revision}"
            ));
        }
        let record = Restore {
            version: Restore::VERSION,
            from: from.to_owned(),
            checksum,
            token: cluster.now.strftime(TIME).to_string(),
            bump: BUMP.saturating_add(newest.saturating_sub(revision)),
            peer_urls,
        };
        let others = old
            .into_iter()
            .filter(|peer| !record.peer_urls.iter().any(|url| peer.has_url(url)))
            .map(|peer| peer.name)
            .collect();
        Ok(Self {
            record,
            tool: None,
            warnings,
            others,
        })
    }
}

/// The entries in the file of a database can show a promoted member as a learner. The opened database knows better.
fn with_promotions(cluster: &Cluster, from: &str, entries: &[Member]) -> Vec<Member> {
    let opened = cluster.databases.get(from).into_iter().flatten();
    let current = opened.flat_map(|database| &database.contents.members);
    current.chain(entries).cloned().collect()
}

/// The peer URL of the node whose database is restored, while no member runs.
fn stopped_voter<'a>(cluster: &'a Cluster, from: &str, stored: &[Member]) -> Result<&'a str> {
    let own: &str = cluster
        .nodes
        .iter()
        .find(|node| node.name == from)
        .and_then(Node::peer_url)
        .unwrap_or_default();
    let is_voter: bool = stored
        .iter()
        .any(|member| !member.is_learner && member.peer_urls.iter().any(|url| url == own));
    if cluster
        .nodes
        .iter()
        .all(|node| node.local.has_data() && !node.local.has_crashed())
    {
        return Err(Error::refused("no log shows damaged data, so etcd needs no restore")
            .hint(upkeep::hint::run("", own_command(&["recover"]))));
    }
    is_voter.then_some(own).ok_or_else(|| {
        Error::refused(format!(
            "the database of {from} does not list it as a voter: it is damaged, or that of a learner"
        ))
        .hint("restore another member, or a snapshot")
    })
}

/// The member whose data are restored.
fn survivor<'a>(cluster: &'a Cluster, from: &str, warnings: &mut Vec<String>) -> Result<&'a Peer> {
    let recover = upkeep::hint::run("", own_command(&["recover"]));
    cluster.check_one_cluster()?;
    if !cluster.has_list {
        let error = Error::refused(format!(
            "{from:?} is no file, and no member returns the member list: it could be a learner"
        ));
        return Err(error.hint(recover.prefixed("to start the survivors")));
    }
    let peer = cluster
        .find(from)
        .map_err(|error| error.hint("there is no file with this name either"))?;
    if !cluster.is_lost {
        return Err(Error::refused("etcd has not lost its quorum, so it needs no restore").hint(recover));
    }
    if !peer.votes {
        return Err(
            Error::refused(format!("{} is a learner: it can lack confirmed writes", peer.name))
                .hint(recover.prefixed("to rank the survivors")),
        );
    }
    if !cluster
        .node_of(peer)
        .is_some_and(|node| node.local.has_data() && node.manifest().is_some())
    {
        return Err(refusal(format!(
            "SSH has not found the data and the manifest of {}",
            peer.name
        )));
    }
    compare(cluster, &peer.name, warnings)?;
    Ok(peer)
}

#[derive(PartialEq, Eq)]
enum Rank {
    Latest,
    Behind,
}

/// Shows the data of the chosen member beside all others.
fn compare(cluster: &Cluster, name: &str, warnings: &mut Vec<String>) -> Result<Rank> {
    copies::check_no_majority(cluster)?;
    warnings.extend(copies::lines(cluster));
    let Some(best) = copies::later_than(cluster, name) else {
        return Ok(Rank::Latest);
    };
    warnings.push(format!(
        "{0} can have later data than {name}: --from={0} keeps them",
        best.name
    ));
    Ok(Rank::Behind)
}

/// Without a trusted member list: all that the snapshot or any manifest names.
pub fn old_members(cluster: &Cluster, stored: &[Member]) -> Vec<Peer> {
    let mut old: Vec<Peer> = cluster
        .members
        .iter()
        .filter(|peer| peer.member.is_started() && !peer.member.peer_urls.is_empty())
        .cloned()
        .collect();
    // A member that lost its data can have formed a cluster of its own.
    if cluster.has_list && !cluster.is_disputed && cluster.members.len() > 1 {
        return old;
    }
    let entries = cluster
        .nodes
        .iter()
        .filter_map(|node| node.flag("initial-cluster"))
        .flat_map(|list| list.split(','));
    let named = entries
        .filter_map(|entry| entry.split_once('='))
        .map(|(name, url)| Member {
            name: name.to_owned(),
            peer_urls: vec![url.to_owned()],
            ..Member::default()
        });
    for member in named.chain(stored.iter().map(|member| with_name(cluster, member))) {
        if member.is_started()
            && !member
                .peer_urls
                .iter()
                .any(|url| old.iter().any(|peer| peer.has_url(url)))
        {
            old.push(Peer {
                name: member.title(),
                member,
                ..Peer::default()
            });
        }
    }
    old
}

/// etcd 3.5.1 to 3.5.19 do not store the name of a member that has joined. So a stored voter without a name can run,
/// unless etcd itself lists it as not started. It gets the name of its host.
fn with_name(cluster: &Cluster, stored: &Member) -> Member {
    let is_listed: bool = cluster.has_list && cluster.members.iter().any(|peer| peer.member.id == stored.id);
    if stored.is_started() || stored.is_learner || is_listed {
        return stored.clone();
    }
    Member {
        name: stored.peer_urls.iter().find_map(|url| host(url)).unwrap_or_default(),
        ..stored.clone()
    }
}

/// Returns the peer URLs of the nodes that this run stops. Each other member is stopped, or confirmed to be powered off.
fn prove_stoppable(
    cluster: &Cluster,
    old: &[Peer],
    powered_off: &[String],
    warnings: &mut Vec<String>,
) -> Result<Vec<String>> {
    let is_named = |peer: &Peer, word: &String| {
        peer.name == *word || cluster.find(word).is_ok_and(|found| found.member == peer.member)
    };
    if let Some(unknown) = powered_off
        .iter()
        .find(|word| !old.iter().any(|peer| is_named(peer, word)))
    {
        let names: Vec<&str> = old.iter().map(|peer| peer.name.as_str()).collect();
        return Err(Error::usage(format!("--powered-off: member {unknown:?} not found"))
            .hint(format!("members are: {}", names.join(", "))));
    }
    let mut urls: Vec<String> = Vec::new();
    for peer in old {
        let name = &peer.name;
        let is_on = peer.answers || peer.works() || peer.is_on_any(&cluster.switched_on);
        match (cluster.node_of(peer), powered_off.iter().any(|word| is_named(peer, word))) {
(_, true) if is_on => return Err(Error::refused(format!("{name} is not powered off: its machine answers")).hint("remove it from --powered-off, and give SSH access to it")),
(_, true) => warnings.push(format!("before you connect the machine of {name} again, move its etcd data aside: old members can form a second cluster")),
(Some(node), _) if node.peer_url().is_some() => urls.extend(node.peer_url().map(str::to_owned)),
(Some(node), _) if node.is_stopped() => warnings.push(format!("node {} has no manifest of etcd: join it again afterwards", node.name)),
_ => return Err(Error::refused(format!("cannot prove that {name} is stopped: SSH has not read its node"))
.hint(format!("add --ssh-host={name}=ADDRESS; if you have switched its machine off, add --powered-off={name}"))),
}
    }
    Ok(urls)
}
