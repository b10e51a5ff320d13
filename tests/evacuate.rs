//! `kubectl evacuate` as a user runs it, against a real control plane.
#![allow(clippy::unwrap_used, clippy::expect_used, missing_docs)]

#[path = "evacuate/gate.rs"]
mod gate;
#[path = "evacuate/kit.rs"]
mod kit;
#[path = "evacuate/scene.rs"]
mod scene;
#[macro_use]
#[path = "evacuate/place.rs"]
mod place;

#[path = "evacuate/announcements.rs"]
mod announcements;
#[path = "evacuate/backends.rs"]
mod backends;
#[path = "evacuate/bad_input.rs"]
mod bad_input;
#[path = "evacuate/better.rs"]
mod better;
#[path = "evacuate/cordon.rs"]
mod cordon;
#[path = "evacuate/drain.rs"]
mod drain;
#[path = "evacuate/faults.rs"]
mod faults;
#[path = "evacuate/fence.rs"]
mod fence;
#[path = "evacuate/findings.rs"]
mod findings;
#[path = "evacuate/from_outside.rs"]
mod from_outside;
#[path = "evacuate/help.rs"]
mod help;
#[path = "evacuate/kubeconfigs.rs"]
mod kubeconfigs;
#[path = "evacuate/large.rs"]
mod large;
#[path = "evacuate/library.rs"]
mod library;
#[path = "evacuate/machines/mod.rs"]
mod machines;
#[path = "evacuate/peers.rs"]
mod peers;
#[path = "evacuate/questions.rs"]
mod questions;
#[path = "evacuate/releases.rs"]
mod releases;
#[path = "evacuate/removal.rs"]
mod removal;
#[path = "evacuate/replicas.rs"]
mod replicas;
#[path = "evacuate/reports.rs"]
mod reports;
#[path = "evacuate/rights.rs"]
mod rights;
#[path = "evacuate/saved.rs"]
mod saved;
#[path = "evacuate/surge.rs"]
mod surge;
#[path = "evacuate/surprises.rs"]
mod surprises;
#[path = "evacuate/velero.rs"]
mod velero;
#[path = "evacuate/volumes.rs"]
mod volumes;
#[path = "evacuate/witness.rs"]
mod witness;
