//! One step of an operation.

use std::ops::RangeInclusive;

use upkeep::installer::K3S;
use upkeep_node::health::{Link, Repair};

use crate::{
    Id,
    facts::{
        Local, Restore,
        control_plane::{API_SERVER, KUBELET, Leaf},
    },
    quorum::Margin,
};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Step {
    /// The member, or the node of a [`Task`]. Empty for the whole cluster.
    pub member: String,
    pub action: Action,
    /// The voters afterwards, if they change.
    pub after: Option<Margin>,
    /// Why the user has to type a name.
    pub risk: Option<String>,
    /// Whether it also ends an API server that waits for its member.
    pub restarts_api_server: bool,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Action {
    MoveLeader {
        from: Id,
        to: Id,
    },
    Remove(Id),
    AddLearner(String),
    Promote(Id),
    Update(Id, String),
    Defragment {
        id: Id,
        size: u64,
        in_use: u64,
        /// Whether the other voters have no quorum meanwhile.
        blocks: bool,
    },
    /// Saves a snapshot among the backups on this machine.
    SaveSnapshot,
    Compact(i64),
    Disarm,
    TestWrite,
    /// Ends the run: live data fill the database.
    NameResource,
    /// `until` follows the name: `has started`.
    Wait {
        until: &'static str,
        hints: Vec<upkeep::hint::Hints>,
        /// The links of the node that a poll examines. Without them, it queries the members.
        links: Option<RangeInclusive<Link>>,
    },
    OnNode(Task),
}

/// A change on a kubeadm node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Task {
    /// Moves these files into the folder of the kubelet.
    PutBack(Vec<String>),
    StartKubelet,
    /// Starts the unit of etcd.
    StartService,
    /// One that all plugins share. The start of a kubelet is none, because it also concerns etcd.
    Repair(Repair),
    Issue(Vec<Issued>),
    /// Ends these static pods, and restarts the kubelet, which then starts all without a delay.
    Restart(Vec<String>),
    /// Restarts the other kubelets, kube-proxy and DNS, whose caches are ahead of the restored data.
    RestartWatchers,
    /// The path of `--etcdutl`.
    UploadTool(String),
    /// Moves the manifest aside, and ends the process.
    Stop,
    /// Starts etcd with these flags. Its data move to the folder `aside` first.
    Start {
        flags: Vec<String>,
        aside: Option<String>,
    },
    Record(Restore),
    Upload(Restore),
    Restore(Restore),
    /// Deletes the record.
    Finish,
}

/// A certificate to issue again.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Issued {
    pub leaf: &'static Leaf,
    pub why: String,
    pub hosts: Vec<String>,
}

impl Task {
    /// The rule of `end_api_server` in `node.sh`.
    pub fn restarts_api_server(&self, local: &Local) -> bool {
        let plane = &local.control_plane;
        let has_only_this_member: bool = !local.uses_other_etcd()
            && plane
                .flag(API_SERVER, "etcd-servers")
                .is_none_or(|urls| !urls.contains(','));
        let member_is_down: bool = match self {
            Self::Start { .. } => true,
            Self::PutBack(_) | Self::StartKubelet => !local.is_running,
            _ => false,
        };
        member_is_down && has_only_this_member && plane.started.contains_key(API_SERVER)
    }

    pub fn starts_kubelet(&self) -> bool {
        match self {
            Self::StartKubelet | Self::Restart(_) | Self::Stop | Self::Start { .. } => true,
            Self::Issue(all) => all.iter().any(|one| one.leaf.name == KUBELET),
            Self::PutBack(_)
            | Self::StartService
            | Self::Repair(_)
            | Self::RestartWatchers
            | Self::UploadTool(_)
            | Self::Record(_)
            | Self::Upload(_)
            | Self::Restore(_)
            | Self::Finish => false,
        }
    }
}

impl Step {
    /// `until` follows the name: `has started`.
    pub fn wait(member: &str, until: &'static str) -> Self {
        Self {
            member: member.to_owned(),
            action: Action::Wait {
                until,
                hints: Vec::new(),
                links: None,
            },
            after: None,
            risk: None,
            restarts_api_server: false,
        }
    }

    /// The name in documents.
    pub fn kind(&self) -> &'static str {
        match &self.action {
            Action::MoveLeader { .. } => "move-leader",
            Action::Remove(_) => "remove",
            Action::AddLearner(_) => "add-learner",
            Action::Promote(_) => "promote",
            Action::Update(..) => "update",
            Action::Defragment { .. } => "defrag",
            Action::SaveSnapshot => "save-snapshot",
            Action::Compact(_) => "compact",
            Action::Disarm => "disarm",
            Action::TestWrite => "test-write",
            Action::NameResource => "usage",
            Action::Wait { .. } => "wait",
            Action::OnNode(Task::PutBack(_)) => "move-manifests",
            Action::OnNode(Task::StartKubelet) => "start-kubelet",
            Action::OnNode(Task::StartService) => "start-etcd",
            Action::OnNode(Task::Issue { .. }) => "issue-certificate",
            Action::OnNode(Task::Repair(Repair::Start(unit))) if unit == K3S.server_unit => "start-unit",
            Action::OnNode(Task::Repair(Repair::Start(_))) => "start-runtime",
            Action::OnNode(Task::Repair(repair)) => repair.name(),
            Action::OnNode(Task::Restart(_)) => "restart",
            Action::OnNode(Task::RestartWatchers) => "restart-watchers",
            Action::OnNode(Task::UploadTool(_)) => "upload-etcdutl",
            Action::OnNode(Task::Stop) => "stop",
            Action::OnNode(Task::Start { .. }) => "start",
            Action::OnNode(Task::Record(_)) => "begin-restore",
            Action::OnNode(Task::Upload(_)) => "upload",
            Action::OnNode(Task::Restore(_)) => "restore",
            Action::OnNode(Task::Finish) => "end-restore",
        }
    }

    /// Whether a confirmation of one covers the other. IDs and sizes in a preview are predictions.
    pub fn is_like(&self, other: &Self) -> bool {
        self.kind() == other.kind() && (self.member == other.member || matches!(self.action, Action::MoveLeader { .. }))
    }

    /// How many more voters can fail during or after it, if it costs one.
    fn spare(&self) -> Option<usize> {
        match self.action {
            Action::Defragment { blocks, .. } => Some(usize::from(!blocks)),
            _ => self.after.map(|after| after.can_lose()),
        }
    }

    /// Whether it is more dangerous than the confirmed steps have shown.
    pub fn exceeds(&self, confirmed: &[Self]) -> bool {
        match confirmed.iter().find(|known| known.is_like(self)) {
            Some(known) => (self.risk.is_some() && known.risk.is_none()) || self.spare() < known.spare(),
            None => self.risk.is_some(),
        }
    }

    /// Whether it changes something.
    pub fn is_change(&self) -> bool {
        !matches!(self.action, Action::Wait { .. } | Action::NameResource)
    }
}
