//! The health of etcd and safe changes of it, for `kubectl etcd-status` and `kubectl evacuate`.
//!
//! [`Access::open`] prepares the connections, [`Access::diagnose`] reads the status, and [`operate`] makes a change.
//! [`client`] talks to single members, and [`gate`] knows how etcd answers changes of members.

mod access;
mod act;
pub mod advisories;
pub mod client;
mod decide;
pub mod exposition;
mod facts;
pub mod gate;
mod gather;
pub mod histogram;
mod id;
mod members;
pub mod metrics;
mod options;
mod plan;
pub mod quorum;
mod report;
pub mod snapshot;
pub mod vars;
mod version;
pub mod whatif;
mod wire;

#[doc(hidden)]
pub use self::gather::machines::parse_machine;
pub use self::{
    access::{Access, Examination, connect},
    act::{
        control_plane_lock, operate, operate_within,
        snapshot::{save as save_snapshot, verify as verify_snapshot},
        usage,
    },
    decide::{
        Bearing, Change, EtcdDiagnosis, Finding, OtherEndpoint, Row, Severity, State, Unchecked, Verdict, changes,
        decide,
        hosts::{HostState, Root, tools},
        is_loopback, outage, own_command, ssh_command,
    },
    facts::{Facts, Layout, Sample, Usage, Via},
    gather::{hosts::observe, kubernetes, machines::data_folder},
    id::Id,
    members::{Member, Members, StoredMember, without_user},
    options::{Consent, Options, names_a_cluster},
    plan::{NewMember, Operation, Snapshot},
    version::Version,
};
