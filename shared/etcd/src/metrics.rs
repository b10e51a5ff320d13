//! The metrics of a member. They need no quorum, and with kubeadm no certificate.
//!
//! Source of the names: the documentation of etcd, "Metrics".

use std::collections::{BTreeMap, BTreeSet};

use crate::{
    exposition::{Sample, samples},
    histogram::Histogram,
    id::Id,
    version::Version,
};

/// An alarm that stops writes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, serde::Serialize)]
#[serde(rename_all = "UPPERCASE")]
pub enum Alarm {
    /// The database reached its quota.
    NoSpace,
    /// Members have different data.
    Corrupt,
}

/// A sample of the metrics of a member. Older releases lack some of them.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Metrics {
    /// Its member ID.
    pub id: Option<Id>,
    /// Its version.
    pub version: Option<Version>,
    /// The cluster version, `3.6`.
    pub cluster_version: Option<Version>,
    /// It has a leader.
    pub has_leader: Option<bool>,
    /// It considers itself the leader.
    pub is_leader: Option<bool>,
    /// It does not vote.
    pub is_learner: Option<bool>,
    /// Leader changes since it started.
    pub leader_changes: Option<f64>,
    /// Size of the database file, in bytes.
    pub db_size: Option<f64>,
    /// The part of it that is in use, in bytes.
    pub db_in_use: Option<f64>,
    /// `--quota-backend-bytes`: at this size, writes stop.
    pub quota: Option<f64>,
    /// Raft commit index.
    pub committed: Option<f64>,
    /// Raft applied index.
    pub applied: Option<f64>,
    /// Pending proposals.
    pub pending: Option<f64>,
    /// Failed proposals since it started.
    pub failed: Option<f64>,
    /// The current revision.
    pub revision: Option<f64>,
    /// The revision of the last compaction.
    pub compact_revision: Option<f64>,
    /// Snapshots of the leader that it is applying.
    pub snapshots_applying: Option<f64>,
    /// Running defragmentations.
    pub defragmenting: Option<f64>,
    /// Requests that took longer than 100 ms, since it started.
    pub slow_applies: Option<f64>,
    /// Slow linearizable reads since it started.
    pub slow_reads: Option<f64>,
    /// Late heartbeats since it started.
    pub heartbeats_failed: Option<f64>,
    /// File descriptors: open ones, and the limit.
    pub descriptors: Option<(f64, f64)>,
    /// When the process started, in seconds since 1970.
    pub started: Option<f64>,
    /// Resident memory, in bytes.
    pub memory: Option<f64>,
    /// Duration of WAL fsyncs.
    pub fsync: Histogram,
    /// Duration of backend commits.
    pub commit: Histogram,
    /// Bytes of the heartbeats of links, of all peers together: every 5/3 s on each of two streams, of 30 bytes in 3.5, 20 in 3.6, 2 in
    /// 3.7. That is all that followers send each other.
    pub link_beats: Option<f64>,
    /// The connections to other members.
    pub peers: BTreeMap<Id, Peer>,
    /// Since 3.6: alarms, with the member that raised each. An alarm that was raised twice stays here after it is disarmed.
    pub alarms: Option<BTreeSet<(Id, Alarm)>>,
}

/// The connection to another member.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Peer {
    /// Since 3.6: it is in this member's list. Removed members keep their other figures until a restart.
    pub known: Option<bool>,
    /// There is a connection, or was when last heard: a frozen or cut off member stays active.
    pub active: Option<bool>,
    /// Bytes that came from it: they grow while it answers.
    pub received: Option<f64>,
    /// Messages that could not be sent to it.
    pub send_failures: Option<f64>,
    /// How long a message takes there and back. A failed probe counts as one that took no time.
    pub round_trip: Histogram,
}

impl Metrics {
    /// Parses metrics. Nothing if they are not from etcd.
    pub fn read(text: &str) -> Option<Self> {
        let mut metrics = Self::default();
        let mut used = None;
        let mut limit = None;
        for sample in samples(text) {
            metrics.take(&sample, &mut used, &mut limit);
        }
        metrics.descriptors = used.zip(limit);
        metrics.has_leader.is_some().then_some(metrics)
    }

    /// The other members in its member list. Before 3.6: all other members since it started, including removed ones.
    pub fn known(&self) -> impl Iterator<Item = Id> {
        let says = self.peers.values().any(|peer| peer.known.is_some());
        let peers = self
            .peers
            .iter()
            .filter(move |(_, peer)| !says || peer.known == Some(true));
        peers.map(|(id, _)| *id)
    }

    fn take(&mut self, sample: &Sample<'_>, used: &mut Option<f64>, limit: &mut Option<f64>) {
        let value = Some(sample.value);
        let yes = Some(sample.value == 1.0);
        match sample.name {
            "etcd_server_id" if sample.value == 1.0 => self.id = id(sample, "server_id"),
            "etcd_server_version" if sample.value == 1.0 => self.version = version(sample, "server_version"),
            "etcd_cluster_version" if sample.value == 1.0 => self.cluster_version = version(sample, "cluster_version"),
            "etcd_server_has_leader" => self.has_leader = yes,
            "etcd_server_is_leader" => self.is_leader = yes,
            "etcd_server_is_learner" => self.is_learner = yes,
            "etcd_server_leader_changes_seen_total" => self.leader_changes = value,
            "etcd_mvcc_db_total_size_in_bytes" => self.db_size = value,
            "etcd_mvcc_db_total_size_in_use_in_bytes" => self.db_in_use = value,
            "etcd_server_quota_backend_bytes" => self.quota = value,
            "etcd_server_proposals_committed_total" => self.committed = value,
            "etcd_server_proposals_applied_total" => self.applied = value,
            "etcd_server_proposals_pending" => self.pending = value,
            "etcd_server_proposals_failed_total" => self.failed = value,
            "etcd_debugging_mvcc_current_revision" => self.revision = value,
            "etcd_debugging_mvcc_compact_revision" => self.compact_revision = value,
            "etcd_server_snapshot_apply_in_progress_total" => self.snapshots_applying = value,
            "etcd_disk_defrag_inflight" => self.defragmenting = value,
            "etcd_server_slow_apply_total" => self.slow_applies = value,
            "etcd_server_slow_read_indexes_total" => self.slow_reads = value,
            "etcd_server_heartbeat_send_failures_total" => self.heartbeats_failed = value,
            "process_start_time_seconds" => self.started = value,
            "process_resident_memory_bytes" => self.memory = value,
            // `os_fd_used` of etcd can be ten minutes old.
            "process_open_fds" => *used = value,
            "process_max_fds" => *limit = value,
            "etcd_debugging_server_alarms" => self.alarm(sample),
            "etcd_network_active_peers" => self.peer(sample, "Remote", |peer| peer.active = Some(sample.value > 0.0)),
            "etcd_network_known_peers" => self.peer(sample, "Remote", |peer| peer.known = Some(sample.value > 0.0)),
            "etcd_network_peer_received_bytes_total" if sample.label("From") == Some("0") => self.link_beats = value,
            "etcd_network_peer_received_bytes_total" => self.peer(sample, "From", |peer| peer.received = value),
            "etcd_network_peer_sent_failures_total" => self.peer(sample, "To", |peer| peer.send_failures = value),
            name => self.histograms(sample, name),
        }
    }

    fn histograms(&mut self, sample: &Sample<'_>, name: &str) {
        if let Some(part) = name.strip_prefix("etcd_disk_wal_fsync_duration_seconds") {
            observe(&mut self.fsync, part, sample);
        } else if let Some(part) = name.strip_prefix("etcd_disk_backend_commit_duration_seconds") {
            observe(&mut self.commit, part, sample);
        } else if let Some(part) = name.strip_prefix("etcd_network_peer_round_trip_time_seconds") {
            self.peer(sample, "To", |peer| observe(&mut peer.round_trip, part, sample));
        }
    }

    fn peer(&mut self, sample: &Sample<'_>, label: &str, change: impl FnOnce(&mut Peer)) {
        // Before 3.6, member 0 stands for an unknown sender.
        if let Some(id) = id(sample, label).filter(|id| id.0 != 0) {
            change(self.peers.entry(id).or_default());
        }
    }

    fn alarm(&mut self, sample: &Sample<'_>) {
        let alarms = self.alarms.get_or_insert_default();
        let alarm = match sample.label("alarm_type") {
            Some("NOSPACE") => Alarm::NoSpace,
            Some("CORRUPT") => Alarm::Corrupt,
            _ => return,
        };
        if let Some(id) = id(sample, "server_id").filter(|_| sample.value >= 1.0) {
            alarms.insert((id, alarm));
        }
    }
}

fn observe(histogram: &mut Histogram, part: &str, sample: &Sample<'_>) {
    match (part, sample.label("le")) {
        ("_bucket", Some(le)) => histogram.bucket(le, sample.value),
        ("_sum", _) => histogram.sum = sample.value,
        _ => {}
    }
}

fn id(sample: &Sample<'_>, label: &str) -> Option<Id> {
    sample.label(label)?.parse().ok()
}

fn version(sample: &Sample<'_>, label: &str) -> Option<Version> {
    sample.label(label)?.parse().ok()
}
