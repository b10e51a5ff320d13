//! Defragmentation, and the way out of a full database.

use upkeep::{
    Error, Result,
    hint::{remark, run},
    ui::human_bytes,
};

use super::{Action, Planner, cluster::Peer, refusal};
use crate::{Id, decide::own_command, quorum::Margin};

/// Less free space is not worth a pause, in bytes. Neither is less than a tenth of the file.
const LITTLE: u64 = 1_000_000;
/// A leader with less live data is done faster than a change of the leader, which drops writes. In bytes.
const LARGE: u64 = 100_000_000;

impl Planner<'_> {
    pub fn defrag(&mut self, only: Option<Id>) -> Result<()> {
        self.wait_for_defragmented();
        for peer in self
            .not_defragmented()
            .into_iter()
            .filter(|peer| only.is_none_or(|id| id == peer.id()))
        {
            let free = peer.size.saturating_sub(peer.in_use);
            if !peer.votes {
                self.plan
                    .notes
                    .push(format!("{} is left out: etcd does not defragment a learner", peer.name).into());
            } else if !peer.answers || !peer.works() {
                let error = refusal(format!(
                    "cannot defragment {}: it does not answer, or is not healthy",
                    peer.name
                ));
                return Err(error.hint("to defragment only another member, name it"));
            } else if free < LITTLE.max(peer.size / 10) {
                self.plan.notes.push(
                    format!(
                        "{} needs no defragmentation: {} of {} are free space",
                        peer.name,
                        human_bytes(free),
                        human_bytes(peer.size)
                    )
                    .into(),
                );
            } else {
                let now = self.cluster.margin();
                match now.voters {
                    1 | 2 => self
                        .plan
                        .warnings
                        .push(format!("requests to etcd can wait while {} is defragmented", peer.name)),
                    _ => self.check(
                        &format!("if {} failed in its defragmentation", peer.name),
                        Margin::new(now.voters, now.healthy - 1),
                    )?,
                }
                if peer.is_leader && now.voters > 2 && peer.in_use >= LARGE {
                    self.move_leader(peer.id(), None)?;
                }
                self.defragment(&peer)?;
            }
        }
        if !self.cluster.alarms.is_empty() {
            let steps = run("to clear it", own_command(&["recover"]))
                .and(run("if live data fill the quota, list them", own_command(&["usage"])));
            self.plan.notes.push(remark("an alarm is still active", steps));
        }
        Ok(())
    }

    /// Writes have stopped already, so a pause of any member costs little.
    pub fn free_space(&mut self) -> Result<()> {
        let is_above = |peer: &Peer, percent: u64| peer.quota.map(|quota| peer.size > quota / 100 * percent);
        // The size in use is outdated until the next write, so it decides nothing here.
        let mut large = self.not_defragmented();
        large.retain(|peer| peer.votes && peer.works() && is_above(peer, 50) != Some(false));
        if let Some(hidden) = large.iter().find(|peer| !peer.answers) {
            return Err(refusal(format!(
                "cannot query {}, whose database may be full",
                hidden.name
            )));
        }
        if !large.is_empty() && !self.history.has(|action| matches!(action, Action::Compact(_))) {
            let revision = self.cluster.voters().filter_map(|peer| peer.revision).max();
            self.push("", Action::Compact(revision.ok_or_else(|| self.cluster.no_access())?));
        }
        self.wait_for_defragmented();
        large.iter().try_for_each(|peer| self.defragment(peer))?;
        // If the quota is unknown, only an alarm that returns shows it.
        let returns = self
            .history
            .steps
            .iter()
            .filter(|step| step.action == Action::Disarm)
            .count()
            > 1;
        let full = self
            .cluster
            .voters()
            .find(|peer| large.is_empty() && is_above(peer, 90).unwrap_or(returns));
        match full.map(|peer| peer.name.clone()) {
            Some(name) => self.push(&name, Action::NameResource),
            None => self.push("", Action::Disarm),
        };
        Ok(())
    }

    /// Writes work again, but not for long. The limit is that of the check D3.
    pub fn name_live_data(&mut self) {
        let is_full =
            |peer: &&Peer| self.is_defragmented(peer) && peer.quota.is_some_and(|quota| peer.in_use > quota / 100 * 80);
        let full = self.cluster.voters().find(is_full).map(|peer| peer.name.clone());
        if let Some(name) = full.filter(|_| self.plan.steps.is_empty()) {
            self.push(&name, Action::NameResource);
        }
    }

    fn is_defragmented(&self, peer: &Peer) -> bool {
        self.history
            .has(|action| matches!(action, Action::Defragment { id, .. } if *id == peer.id()))
    }

    /// The leader last.
    fn not_defragmented(&self) -> Vec<Peer> {
        let mut peers: Vec<Peer> = self
            .cluster
            .members
            .iter()
            .filter(|peer| !self.is_defragmented(peer))
            .cloned()
            .collect();
        peers.sort_by_key(|peer| peer.is_leader);
        peers
    }

    /// A member continues its defragmentation if the run that began it has ended.
    fn wait_for_defragmented(&mut self) {
        let is_behind = |peer: &&Peer| peer.is_busy || (self.is_defragmented(peer) && !peer.is_in_sync());
        if let Some(name) = self
            .cluster
            .members
            .iter()
            .find(is_behind)
            .map(|peer| peer.name.clone())
        {
            self.wait(&name, "is healthy and has all data");
        }
    }

    /// One snapshot is enough for all members.
    fn save_snapshot(&mut self, risk: &str) -> Result<()> {
        let mut steps = self.history.steps.iter().chain(&self.plan.steps);
        if steps.any(|step| step.action == Action::SaveSnapshot) {
            return Ok(());
        }
        if !self.cluster.sends_snapshots {
            return Err(Error::refused(format!("{risk}, and no snapshot can be saved first"))
                .hint("add --sudo, or --cacert, --cert and --key"));
        }
        self.plan.warnings.push(format!("{risk}, so a snapshot is saved first"));
        self.push("", Action::SaveSnapshot);
        Ok(())
    }

    fn defragment(&mut self, peer: &Peer) -> Result<()> {
        let node = self
            .cluster
            .nodes
            .iter()
            .find(|node| peer.node.as_ref() == Some(&node.name));
        let disk = node.and_then(|node| node.local.folders.get(node.local.data())?.disk.as_ref());
        if let Some(disk) = disk.filter(|disk| disk.free < peer.in_use) {
            let (free, needed) = (human_bytes(disk.free), human_bytes(peer.in_use));
            return Err(Error::refused(format!(
                "the disk of {} has {free} of free space, but a defragmentation writes {needed}",
                peer.name
            ))
            .hint("free space on that disk"));
        }
        if let Some(fixed) = peer.fix_of("14733") {
            self.save_snapshot(&format!(
                "before {fixed}, a crash during the defragmentation can damage the data of {}",
                peer.name
            ))?;
        }
        self.push(
            &peer.name,
            Action::Defragment {
                id: peer.id(),
                size: peer.size,
                in_use: peer.in_use,
                blocks: self.cluster.margin().can_lose() == 0,
            },
        );
        Ok(())
    }
}
