//! `kubectl cni-purge` as a user runs it, on hosts with real agents, CNI plugins and container runtimes. Names begin with the
//! check of `doctor` that the test is about.
#![cfg(unix)]
#![allow(clippy::unwrap_used, clippy::expect_used, missing_docs)]

#[path = "cni-purge/kit.rs"]
mod kit;
#[path = "cni-purge/state.rs"]
mod state;

#[path = "cni-purge/calico.rs"]
mod calico;
#[path = "cni-purge/doctor.rs"]
mod doctor;
#[path = "cni-purge/faults.rs"]
mod faults;
#[path = "cni-purge/fix.rs"]
mod fix;
#[path = "cni-purge/input.rs"]
mod input;
#[path = "cni-purge/installed.rs"]
mod installed;
#[path = "cni-purge/installers.rs"]
mod installers;
#[path = "cni-purge/interrupted.rs"]
mod interrupted;
#[path = "cni-purge/leftovers.rs"]
mod leftovers;
#[path = "cni-purge/logins.rs"]
mod logins;
#[path = "cni-purge/nodes_only.rs"]
mod nodes_only;
#[path = "cni-purge/objects.rs"]
mod objects;
#[path = "cni-purge/old_hosts.rs"]
mod old_hosts;
#[path = "cni-purge/plugin_errors.rs"]
mod plugin_errors;
#[path = "cni-purge/probe.rs"]
mod probe;
#[path = "cni-purge/rescue.rs"]
mod rescue;
#[path = "cni-purge/scenarios.rs"]
mod scenarios;
#[path = "cni-purge/via_pod.rs"]
mod via_pod;
