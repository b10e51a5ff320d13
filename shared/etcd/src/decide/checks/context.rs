//! What a check gets, and how it finds the facts of one member.

use super::super::{
    clusters::Cluster,
    finding::Severity,
    rows::{Row, Rows, host},
    verdict::Verdict,
};
use crate::{
    Id, Member,
    client::Status,
    facts::{Facts, Local, Machine, Sample},
    metrics::Metrics,
    vars::Vars,
};

/// What a check gets.
pub struct Context<'a> {
    /// Everything that was read.
    pub facts: &'a Facts,
    /// The clusters that answer, the largest first.
    pub clusters: &'a [Cluster],
    /// The members of the largest one.
    pub rows: &'a Rows,
    /// The verdict.
    pub verdict: Verdict,
}

impl<'a> Context<'a> {
    /// The name of a member, else its ID.
    pub fn title(&self, id: Id) -> String {
        let mut rows = self.rows.members.iter().filter(|row| row.member.id == id);
        rows.next().map_or_else(|| id.to_string(), |row| row.member.title())
    }

    /// The samples of a member. Nothing for an ID that another cluster uses as well.
    pub fn samples(&self, id: Id) -> impl Iterator<Item = &'a Sample> {
        let (facts, is_elsewhere) = (self.facts, self.is_elsewhere(id));
        facts
            .samples
            .iter()
            .filter(move |sample| sample.id() == Some(id) && !is_elsewhere)
    }

    /// Whether a member with this ID answers as part of another cluster.
    pub fn is_elsewhere(&self, id: Id) -> bool {
        let mut others = self.clusters.iter().skip(1);
        others.any(|cluster| cluster.reported_by.contains(&id))
    }

    /// The ID for a command that removes a member. One that runs in another cluster is not named: the member list can be
    /// wrong.
    pub fn id_to_remove(&self, row: &Row) -> String {
        match self.is_elsewhere(row.member.id) {
            true => "ID".to_owned(),
            false => row.member.id.to_string(),
        }
    }

    /// The status of a member, with that of the second sample.
    pub fn status(&self, id: Id) -> Option<(&'a Status, Option<&'a Status>)> {
        let mut samples = self.samples(id).filter(|sample| sample.status().is_some());
        let sample = samples.next()?;
        Some((sample.status()?, sample.status_later.as_ref()))
    }

    /// The metrics of a member.
    pub fn metrics(&self, id: Id) -> Option<&'a Metrics> {
        self.samples(id).find_map(Sample::metrics)
    }

    /// Both samples of its metrics. Nothing if the process restarted between them.
    pub fn window(&self, id: Id) -> Option<Window<'a>> {
        let window = |sample: &'a Sample| {
            let (first, later) = (sample.metrics()?, sample.metrics_later.as_deref()?);
            let is_same = first.started == later.started && later.id == first.id;
            let seconds = sample.window()?.as_secs_f64();
            is_same.then_some(Window { first, later, seconds })
        };
        self.samples(id).find_map(window)
    }

    /// The flags and the raft status of a member.
    pub fn vars(&self, id: Id) -> Option<&'a Vars> {
        self.samples(id).find_map(Sample::vars)
    }

    /// The nodes that SSH has read.
    pub fn read(&self) -> impl Iterator<Item = (&'a Machine, &'a Local)> {
        let machines = self.facts.machines.iter();
        machines.filter_map(|machine| Some((machine, machine.local.as_ref().ok()?)))
    }

    /// The nodes on which etcd does not run.
    pub fn stopped(&self) -> impl Iterator<Item = (&'a Machine, &'a Local)> {
        self.read().filter(|(_, local)| local.is_stopped())
    }

    /// The member on a node: by its pod, else by its address, else by its name, which can be that of another node.
    pub fn member_on(&self, machine: &Machine) -> Option<&'a Row> {
        let rows = &self.rows.members;
        let has_pod = |row: &Row| row.pod.as_ref().is_some_and(|pod| pod.node == machine.node);
        let by_pod = rows.iter().find(|row| has_pod(row));
        let by_address = || rows.iter().find(|row| has_address(&row.member, machine));
        let by_name = || rows.iter().find(|row| row.member.name == machine.node);
        by_pod.or_else(by_address).or_else(by_name)
    }

    /// Whether SSH has read the node of a member.
    pub fn is_read(&self, row: &Row) -> bool {
        let mut members = self.read().filter_map(|(machine, _)| self.member_on(machine));
        members.any(|member| member.member.id == row.member.id)
    }

    /// Whether N1 has the cause for this member, which runs inside of k3s.
    pub fn is_on_broken_server(&self, row: &Row) -> bool {
        let broken = self.read().filter(|(_, local)| local.is_broken_server());
        broken
            .filter_map(|(machine, _)| self.member_on(machine))
            .any(|member| member.member.id == row.member.id)
    }

    /// Whether SSH has tried the node of a member, and has not read it. It can be slow, and its data sound.
    pub fn is_unread(&self, row: &Row) -> bool {
        let unread = self.facts.machines.iter().filter(|machine| machine.local.is_err());
        unread
            .filter_map(|machine| self.member_on(machine))
            .any(|member| member.member.id == row.member.id)
    }

    /// Whether the list of any member has one on this node. A hostile member could leave it out.
    pub fn is_listed(&self, machine: &Machine) -> bool {
        let lists = self.facts.samples.iter().filter_map(Sample::local_list);
        let mut members = lists.flat_map(|list| list.iter());
        members.any(|member| member.name == machine.node || has_address(member, machine))
    }

    /// How urgent it is to start a member again.
    pub fn severity_of_stopped(&self) -> Severity {
        match self.verdict {
            Verdict::Ok | Verdict::AtRisk | Verdict::ReadOnly => Severity::Warning,
            Verdict::Split | Verdict::Lost | Verdict::Unknown => Severity::Critical,
        }
    }

    /// Whether a member answers.
    pub fn answers(&self, row: &Row) -> bool {
        self.samples(row.member.id).any(Sample::answers)
    }

    /// The members that answer.
    pub fn answering(&self) -> impl Iterator<Item = &'a Row> {
        self.rows.members.iter().filter(|row| self.answers(row))
    }
}

/// Whether a URL of a member has the address of a node.
fn has_address(member: &Member, machine: &Machine) -> bool {
    let urls = member.peer_urls.iter().chain(&member.client_urls);
    let mut hosts = urls.filter_map(|url| host(url));
    hosts.any(|host| host == machine.address)
}

/// The metrics of one member at two times.
#[derive(Debug, Clone, Copy)]
pub struct Window<'a> {
    /// The first sample.
    pub first: &'a Metrics,
    /// The second sample.
    pub later: &'a Metrics,
    /// The time between them.
    pub seconds: f64,
}

impl Window<'_> {
    /// Whether the member had no connection of its own to a peer, in both samples.
    pub fn is_inactive(&self, peer: Id) -> bool {
        let is_inactive = |metrics: &Metrics| metrics.peers.get(&peer).is_some_and(|peer| peer.active == Some(false));
        is_inactive(self.first) && is_inactive(self.later)
    }

    /// The growth of a counter.
    pub fn growth(&self, counter: impl Fn(&Metrics) -> Option<f64>) -> Option<f64> {
        Some(counter(self.later)? - counter(self.first)?)
    }
}

#[cfg(test)]
mod tests {
    use crate::{
        decide::checks::tests::{
            nodes::{local, machine},
            three::Three,
        },
        facts::Local,
    };

    #[test]
    fn a_member_can_have_the_name_of_another_node() {
        let mut three = Three::default();
        three.change(1, |member| member.name = "cp3".to_owned());
        three.change(3, |member| member.name = "cp4".to_owned());
        three.stop(3);
        let reset = Local { pod: None, ..local(3) };
        three.facts.machines = vec![machine(3, Ok(reset))];
        let hint = three.findings("M3").pop().map(|found| found.hints.to_string());
        assert!(hint.is_some_and(|hint| hint.ends_with("'kubectl etcd-status remove 3'")));
    }
}
