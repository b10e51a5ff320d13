//! `recover --from`: stops all members, gives one the data, and lets the others join it as learners.

use upkeep::{
    Error, Result,
    hint::{remark, run},
};

use super::{
    Action, Node, Planner, Task,
    cluster::{Life, Peer},
    goal::Joiner,
    refusal,
    restoring::Restoring,
};
use crate::{
    Member,
    decide::{own_command, rejoin_command},
    facts::{RESTORE, Restore},
    metrics::Alarm,
};

impl Planner<'_> {
    pub fn restore(&mut self, restoring: &Restoring) -> Result<()> {
        let record = &restoring.record;
        let node = |url: &String| {
            self.cluster.node_at(url).cloned().ok_or_else(|| {
                refusal(format!(
                    "SSH has not read the node of {url}, which is part of the restore"
                ))
                .next_run(format!(
                    "if that node is lost, delete {RESTORE} on the others, and re-run with --powered-off"
                ))
            })
        };
        let nodes: Vec<Node> = record.peer_urls.iter().map(node).collect::<Result<_>>()?;
        let (Some(first), Some(url)) = (nodes.first(), record.peer_urls.first()) else {
            return Err(refusal("no node has a manifest of etcd"));
        };
        self.plan.warnings.clone_from(&restoring.warnings);
        for node in &nodes {
            self.issue_certificates(node, false);
            self.check_kubelet(node)?;
            self.start_runtime(node);
        }
        let rejoin = |name: &String| {
            remark(
                format!("the restored cluster does not have {name} as a member"),
                run("when its machine is back", rejoin_command(name)),
            )
        };
        self.plan.notes.extend(restoring.others.iter().map(rejoin));
        let is_restored =
            first.local.has_data() && first.has_file(first.local.data(), &format!("member-before-{}", record.token));
        if !is_restored {
            restoring
                .tool
                .iter()
                .for_each(|file| self.once(first, Task::UploadTool(file.clone())));
            self.exchange_data(record, first, &nodes)?;
        }
        if !is_restored || first.local.manifest().is_none() {
            let flags = vec![
                format!("--initial-cluster={}={url}", first.member()),
                "--initial-cluster-state=existing".to_owned(),
            ];
            self.on(first, Task::Start { flags, aside: None });
        }
        let is_up = self.cluster.has_list && self.cluster.at(url).is_some_and(Peer::works);
        if !is_restored || !is_up {
            self.await_member(&first.name);
            self.assume_alone(first, url);
        }
        self.cluster.check_one_cluster()?;
        // The alarm is part of the data.
        if self.cluster.alarms.contains(&Alarm::NoSpace) {
            self.free_space()?;
        }
        let joins = self.plan.steps.len();
        for (node, url) in nodes.iter().zip(&record.peer_urls).skip(1) {
            self.add(
                &Joiner {
                    name: node.member().to_owned(),
                    url: url.clone(),
                    by_kubeadm: false,
                },
                false,
            )?;
        }
        // The name that the user has typed for the restore covers the time with two voters.
        self.plan.steps[joins..].iter_mut().for_each(|step| step.risk = None);
        self.start_control_plane(record.bump == 0);
        if record.bump == 0 {
            self.once(first, Task::RestartWatchers);
            self.plan.warnings.push("no tool on the node can raise the revision, so all that watches the API has to restart; --etcdutl=FILE (3.5.10 or later) avoids that".to_owned());
            self.plan.notes.push("restart the other pods that watch the API, which keep their old view: the agents of the pod network, ingress controllers, storage drivers and operators".into());
        }
        self.test_write();
        for node in nodes
            .iter()
            .rev()
            .filter(|node| !is_restored || node.local.restore.is_some())
        {
            self.on(node, Task::Finish);
        }
        Ok(())
    }

    fn exchange_data(&mut self, record: &Restore, first: &Node, nodes: &[Node]) -> Result<()> {
        nodes.iter().try_for_each(Node::check_usual)?;
        if record.checksum.is_none() && self.cluster.margin().has_quorum() {
            return Err(
                Error::refused("etcd has its quorum again, so a restore would only lose writes").hint(
                    upkeep::hint::run(
                        format!("delete {RESTORE} on all nodes; then"),
                        own_command(&["recover"]),
                    ),
                ),
            );
        }
        for node in nodes.iter().filter(|node| {
            node.local
                .restore
                .as_ref()
                .is_none_or(|known| (&known.token, known.bump) != (&record.token, record.bump))
        }) {
            self.on(node, Task::Record(record.clone()));
        }
        if record.checksum.is_some()
            && !self
                .history
                .has(|action| matches!(action, Action::OnNode(Task::Upload(_))))
        {
            self.on(first, Task::Upload(record.clone()));
        }

        for node in nodes.iter().filter(|node| !node.is_stopped()) {
            self.on(node, Task::Stop);
        }
        if self.plan.steps.is_empty()
            && let Some(peer) = self.cluster.members.iter().find(|peer| peer.answers)
        {
            return Err(refusal(format!("the old member {} still answers", peer.name)));
        }
        self.on(first, Task::Restore(record.clone())).risk =
            Some(format!("all writes that {} does not have are lost", record.from));
        Ok(())
    }

    /// The new cluster before the others join, for the preview.
    fn assume_alone(&mut self, first: &Node, url: &str) {
        let member = Member {
            name: first.member().to_owned(),
            peer_urls: vec![url.to_owned()],
            ..Member::default()
        };
        self.cluster.members = vec![Peer {
            name: member.title(),
            member,
            votes: true,
            life: Life::Works,
            ..Peer::default()
        }];
        self.cluster.alarms.clear();
        self.cluster.is_disputed = false;
        for node in &mut self.cluster.nodes {
            node.local.is_running = false;
            node.local
                .manifests
                .iter_mut()
                .for_each(|manifest| manifest.path.clear());
        }
    }
}
