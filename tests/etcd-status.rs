//! `kubectl etcd-status` as a user runs it, against real clusters of etcd.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::print_stderr, missing_docs)]

#[path = "etcd-status/kit.rs"]
mod kit;

#[path = "etcd-status/certificates.rs"]
mod certificates;
#[path = "etcd-status/disks.rs"]
mod disks;
#[path = "etcd-status/evidence.rs"]
mod evidence;
#[path = "etcd-status/flags.rs"]
mod flags;
#[path = "etcd-status/habits.rs"]
mod habits;
#[path = "etcd-status/hosts.rs"]
mod hosts;
#[path = "etcd-status/input.rs"]
mod input;
#[path = "etcd-status/kubernetes.rs"]
mod kubernetes;
#[path = "etcd-status/layouts.rs"]
mod layouts;
#[path = "etcd-status/links.rs"]
mod links;
#[path = "etcd-status/members.rs"]
mod members;
#[path = "etcd-status/operations.rs"]
mod operations;
#[path = "etcd-status/proxy.rs"]
mod proxy;
#[path = "etcd-status/quiet.rs"]
mod quiet;
#[path = "etcd-status/quorum.rs"]
mod quorum;
#[path = "etcd-status/refusals.rs"]
mod refusals;
#[path = "etcd-status/secrets.rs"]
mod secrets;
#[path = "etcd-status/snapshots.rs"]
mod snapshots;
#[path = "etcd-status/space.rs"]
mod space;
#[path = "etcd-status/ssh_status.rs"]
mod ssh_status;
#[path = "etcd-status/storage.rs"]
mod storage;
#[path = "etcd-status/whatif.rs"]
mod whatif;
