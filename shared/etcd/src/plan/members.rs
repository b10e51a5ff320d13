//! Changes of the member list. Only members that are known to work count, unlike in the rules of etcd itself.

use upkeep::{
    Error, Result,
    endpoint::MOVE_IT,
    hint::{Hints, as_root, remark, run},
};

use super::{
    Action, Planner, Task,
    cluster::{Life, Peer},
    goal::Joiner,
    refusal,
};
use crate::{
    Id, Member,
    decide::{host, is_loopback, own_command},
    facts::Layout,
    metrics::Alarm,
    quorum::Margin,
};

impl Planner<'_> {
    /// Without `to`, any leader but `from` is the goal.
    pub fn move_leader(&mut self, from: Id, to: Option<Id>) -> Result<()> {
        let leader = self
            .cluster
            .leader()
            .ok_or_else(|| refusal("etcd has no leader"))?
            .clone();
        if to.map_or(leader.id() != from, |to| leader.id() == to) {
            self.plan.notes.push(format!("{} is the leader", leader.name).into());
            return Ok(());
        }
        if !leader.answers {
            return Err(refusal(format!(
                "cannot query {}, and only the leader can move the leadership",
                leader.name
            )));
        }
        let fit = self
            .cluster
            .voters()
            .filter(|peer| !peer.is_leader && peer.is_in_sync() && !peer.is_busy);
        let Some(next) = fit
            .filter(|peer| to.is_none_or(|to| to == peer.id()))
            .min_by_key(|peer| (!peer.answers, peer.lag))
            .cloned()
        else {
            return Err(refusal(match to {
                Some(to) => format!(
                    "{} cannot lead: it is not a healthy voter with all data",
                    self.peer(to)?.name
                ),
                None => "no other voter is healthy and has all data".to_owned(),
            }));
        };
        self.push(
            &next.name,
            Action::MoveLeader {
                from: leader.id(),
                to: next.id(),
            },
        );
        self.cluster
            .members
            .iter_mut()
            .for_each(|peer| peer.is_leader = peer.id() == next.id());
        Ok(())
    }

    pub fn remove(&mut self, id: Id) -> Result<()> {
        let Some(peer) = self.cluster.get(id).cloned() else {
            return Ok(());
        };
        let now = self.cluster.margin();
        let after = Margin::new(
            now.voters - usize::from(peer.votes),
            now.healthy - usize::from(peer.votes && peer.works()),
        );
        if after.voters == 0 {
            return Err(Error::refused(format!("{} is the last voter", peer.name)).hint("add another member first"));
        }
        self.check(&format!("without {}", peer.name), after)?;
        if peer.is_leader {
            self.move_leader(id, None)?;
        }
        if peer.votes && peer.works() && self.cluster.is_stacked {
            let node: &String = peer.node.as_ref().unwrap_or(&peer.name);
            let own: Vec<String> = peer
                .member
                .peer_urls
                .iter()
                .filter_map(|url| host(url))
                .chain(self.cluster.addresses.get(node).cloned())
                .collect();
            if let Some(why) = self.cluster.clients.dependence(node, &own) {
                return Err(
                    Error::refused(format!("the API server of node {node} needs this member, and {why}"))
                        .hint(MOVE_IT)
                        .hint("with --sudo, the nodes resolve its name"),
                );
            }
            // kube-vip loses its Lease with that API server, and then moves the address itself.
            if let Some(held) = self.cluster.clients.held_on(node, &own)
                && !held.is_balanced
                && held.keeper.as_deref() != Some("kube-vip")
            {
                let why: String = format!(
                    "the API server of node {node} needs this member, and {}",
                    held.evidence()
                );
                return Err(Error::refused(why).hint(held.hint()));
            }
            self.plan.warnings.push(format!(
                "the API server on the node of {} stops working, because it uses only this member",
                peer.name
            ));
        }

        let step = self.push(&peer.name, Action::Remove(id));
        step.after = Some(after);
        step.risk = (peer.may_vote() && after.can_lose() == 0)
            .then(|| format!("without {}, the next failure stops all writes", peer.name));
        self.cluster.members.retain(|peer| peer.id() != id);
        Ok(())
    }

    pub fn add(&mut self, new: &Joiner, stays_learner: bool) -> Result<()> {
        if new.by_kubeadm
            && self
                .cluster
                .at(&new.url)
                .is_none_or(|peer| !peer.votes || !peer.member.is_started())
        {
            return self.await_kubeadm(new);
        }
        let peer = match self.cluster.at(&new.url).cloned() {
            None => self.add_learner(new)?,
            Some(peer) if peer.member.is_started() && peer.name != new.name && self.history.steps.is_empty() => {
                return Err(
                    Error::refused(format!("member {} already has the peer URL {}", peer.name, new.url))
                        .hint("check the address of the new member"),
                );
            }
            Some(peer) if peer.votes && !peer.works() => {
                let hint = upkeep::hint::run(
                    "start it, or replace it",
                    own_command(&["replace", &peer.name, &new.name, &new.url]),
                );
                return Err(Error::refused(format!(
                    "{} is a voter with the peer URL {}, but does not work",
                    peer.name, new.url
                ))
                .hint(hint));
            }
            Some(peer) => peer,
        };
        let hints = if peer.member.is_started() {
            Vec::new()
        } else {
            self.start(new, peer.id())?
        };
        if stays_learner {
            let text: String = format!("{} has not started yet", new.name);
            self.plan
                .notes
                .extend((!hints.is_empty()).then(|| remark(text, Hints::from_iter(hints))));
            return Ok(());
        }
        if !peer.votes && !peer.is_in_sync() {
            self.push(
                &new.name,
                Action::Wait {
                    links: None,
                    until: "has started and has all data",
                    hints,
                },
            );
            self.change(peer.id(), |peer| {
                (peer.life, peer.lag) = (Life::Works, Some(0));
                (peer.name, peer.member.name) = (new.name.clone(), new.name.clone());
            });
        }
        self.promote(peer.id())
    }

    /// With the refusals of a learner, but without its step.
    fn await_kubeadm(&mut self, new: &Joiner) -> Result<()> {
        self.cluster.members.retain(|peer| !peer.has_url(&new.url));
        let id: Id = self.add_learner(new)?.id();
        self.plan.steps.pop();
        let print = "kubeadm token create --print-join-command --certificate-key $(kubeadm init phase upload-certs --upload-certs | tail -n 1)";
        let hints = vec![
            as_root("on a control plane node", print).and(format!("run its output on {}", new.name)),
            "kubeadm needs an empty data directory of etcd there: move old data to another folder".into(),
            "to start etcd without kubeadm, first run add with --learner".into(),
        ];
        self.push(
            &new.name,
            Action::Wait {
                links: None,
                until: "has joined with kubeadm",
                hints,
            },
        );
        self.change(id, |peer| (peer.votes, peer.life) = (true, Life::Works));
        Ok(())
    }

    fn add_learner(&mut self, new: &Joiner) -> Result<Peer> {
        let members = &self.cluster.members;
        let refuse = |why: String, first: &[&str]| {
            Err(Error::refused(why).hint(upkeep::hint::run("first run", own_command(first))))
        };
        if let Some(silent) = self.cluster.voters().find(|peer| !peer.works()) {
            let error = refusal(format!(
                "cannot add a member while {} does not work: each voter can raise the quorum",
                silent.name
            ));
            return Err(match silent.life {
                Life::Failed if !self.cluster.is_unread(silent) => error.hint(upkeep::hint::run(
                    "start it; if it is lost for good, first remove it",
                    own_command(&["remove", &silent.name]),
                )),
                _ => error,
            });
        }
        if let Some(learner) = members.iter().find(|peer| !peer.votes) {
            return refuse(
                format!("etcd already has the learner {}", learner.name),
                &[
                    if learner.member.is_started() {
                        "promote"
                    } else {
                        "remove"
                    },
                    &learner.name,
                ],
            );
        }
        if members.iter().any(|peer| peer.name == new.name) {
            return Err(Error::refused(format!("a member with the name {} exists", new.name))
                .hint("choose another name; for a new address, use the command update"));
        }
        if let Some(local) = members
            .iter()
            .find(|peer| !is_loopback(&new.url) && peer.member.peer_urls.iter().any(|url| is_loopback(url)))
        {
            return refuse(
                format!(
                    "{} could not reach {}, whose peer URL is a loopback address",
                    new.name, local.name
                ),
                &["update", &local.name, "https://HOST:2380"],
            );
        }
        if self.cluster.alarms.contains(&Alarm::Corrupt) {
            return Err(refusal(
                "the alarm CORRUPT is active: the new member could get the wrong data",
            ));
        }
        self.push(&new.name, Action::AddLearner(new.url.clone()));
        // etcd chooses the real ID.
        let id = (1..)
            .map(Id)
            .find(|id| self.cluster.get(*id).is_none())
            .unwrap_or_default();
        let member = Member {
            id,
            peer_urls: vec![new.url.clone()],
            is_learner: true,
            ..Member::default()
        };
        let peer = Peer {
            member,
            name: new.name.clone(),
            ..Peer::default()
        };
        self.cluster.members.push(peer.clone());
        Ok(peer)
    }

    /// Starts a learner on its kubeadm node. Otherwise it returns how the user starts it.
    fn start(&mut self, new: &Joiner, id: Id) -> Result<Vec<Hints>> {
        let entries = self.cluster.members.iter().flat_map(|peer| {
            let name = if peer.id() == id { &new.name } else { &peer.name };
            peer.member.peer_urls.iter().map(move |url| format!("{name}={url}"))
        });
        let mut flags = vec![
            format!("--initial-cluster={}", entries.collect::<Vec<String>>().join(",")),
            "--initial-cluster-state=existing".to_owned(),
        ];
        let Some(node) = self.cluster.node_at(&new.url).cloned() else {
            let mut hints = vec![run(
                "start etcd with an empty data directory and these flags",
                format!(
                    "--name={} --initial-advertise-peer-urls={} {}",
                    new.name,
                    new.url,
                    flags.join(" ")
                ),
            )];
            if self.cluster.layout == Layout::Kubeadm {
                hints.push("on a node that still has its manifest, this command does it with --ssh --sudo".into());
            }
            return Ok(hints);
        };
        // A member that joins ignores the token. It shows a second run for which member the manifest was written.
        let token = format!("member-{id}");
        if node.local.manifest().is_some() && node.flag("initial-cluster-token") == Some(&token) {
            return Ok(Vec::new());
        }
        node.check_usual()?;
        self.issue_certificates(&node, false);
        self.check_kubelet(&node)?;
        if let Some(other) = self
            .cluster
            .members
            .iter()
            .find(|peer| peer.id() != id && peer.node.as_ref() == Some(&node.name))
        {
            return Err(refusal(format!(
                "node {} has the data of member {}",
                node.name, other.name
            )));
        }
        if !node.is_stopped() {
            self.on(&node, Task::Stop);
        }
        flags.push(format!("--initial-cluster-token={token}"));
        let aside = format!(
            "{}/member-before-{}",
            node.local.data(),
            self.cluster.now.strftime(super::restoring::TIME)
        );
        self.on(
            &node,
            Task::Start {
                flags,
                aside: Some(aside),
            },
        );
        Ok(Vec::new())
    }

    pub fn promote(&mut self, id: Id) -> Result<()> {
        let peer = self.peer(id)?;
        if peer.votes {
            return Ok(());
        }
        if !peer.works() || !peer.member.is_started() {
            return Err(refusal(format!(
                "learner {} does not work: it would count as a failed voter",
                peer.name
            )));
        }
        let now = self.cluster.margin();
        // There is no other way to a second voter.
        if now.voters > 1 {
            self.check(
                &format!("if {} failed as a voter", peer.name),
                Margin::new(now.voters + 1, now.healthy),
            )?;
        }
        if !peer.is_in_sync() {
            self.wait(&peer.name, "has all data");
        }
        if peer.lag.is_none() {
            self.plan.warnings.push(format!(
                "cannot read the lag of {}: only etcd checks it, and accepts 90% of the log",
                peer.name
            ));
        }
        let step = self.push(&peer.name, Action::Promote(id));
        step.after = Some(Margin::new(now.voters + 1, now.healthy + 1));
        step.risk = (now.voters == 1).then(|| "with two voters, a failure of either stops all writes".to_owned());
        self.change(id, |peer| peer.votes = true);
        Ok(())
    }

    pub fn update(&mut self, id: Id, url: &str) -> Result<()> {
        let peer = self.peer(id)?;
        if peer.member.peer_urls == [url] {
            return Ok(());
        }
        if let Some(other) = self.cluster.at(url).filter(|other| other.id() != id) {
            return Err(
                Error::refused(format!("member {} already has the peer URL {url}", other.name))
                    .hint("check the address"),
            );
        }
        if !peer.votes
            && let Some(fixed) = self.cluster.members.iter().find_map(|peer| peer.fix_of("21736"))
        {
            let hint = upkeep::hint::run(
                "remove it, so that you can add it again",
                own_command(&["remove", &peer.name]),
            );
            return Err(
                Error::refused(format!("before {fixed}, etcd cannot promote a learner after an update")).hint(hint),
            );
        }
        let now = self.cluster.margin();
        let may_work = peer.may_vote() && now.voters > 1;
        let worst = Margin::new(now.voters, now.healthy - usize::from(may_work && peer.works()));
        let case = format!("if {} were not reachable at {url}", peer.name);
        self.check(&case, worst)?;
        self.push(&peer.name, Action::Update(id, url.to_owned())).risk =
            (may_work && worst.can_lose() == 0).then(|| format!("{case}, the next failure would stop all writes"));
        Ok(())
    }

    /// A failed member leaves first, because it raises the quorum. A healthy one leaves last.
    pub fn replace(&mut self, old: Option<Id>, new: &Joiner) -> Result<()> {
        let Some(old) = old.and_then(|id| self.cluster.get(id)).cloned() else {
            self.add(new, false)?;
            if self.history.steps.is_empty() && self.plan.steps.is_empty() {
                self.plan.notes.push(
                    format!(
                        "{} is a healthy voter; to give it new data anyway, remove it and add it again",
                        new.name
                    )
                    .into(),
                );
            }
            return Ok(());
        };
        if old.life == Life::Unknown {
            return Err(refusal(format!(
                "the state of {} is unknown, and the safe order depends on it",
                old.name
            )));
        }
        if old.votes && old.works() && !old.has_url(&new.url) {
            self.add(new, false)?;
            self.remove(old.id())
        } else {
            self.remove(old.id())?;
            self.add(new, false)
        }
    }

    /// Refuses a step whose worst case has no quorum.
    pub fn check(&self, case: &str, worst: Margin) -> Result<()> {
        if worst.has_quorum() {
            return Ok(());
        }
        let error = Error::refused(format!(
            "{case}, etcd would lose its quorum: {} of {} voters healthy, {} needed",
            worst.healthy, worst.voters, worst.need
        ));
        Err(match self.cluster.not_working().as_str() {
            "" => error.hint("add a third member first"),
            names => error.hint(upkeep::hint::run(
                format!("first repair {names}; the status shows how"),
                own_command(&[]),
            )),
        })
    }

    pub fn peer(&self, id: Id) -> Result<Peer> {
        self.cluster
            .get(id)
            .cloned()
            .ok_or_else(|| refusal(format!("member {id} was removed meanwhile")))
    }

    fn change(&mut self, id: Id, change: impl FnMut(&mut Peer)) {
        self.cluster
            .members
            .iter_mut()
            .filter(|peer| peer.id() == id)
            .for_each(change);
    }
}
