//! Tests of the test bed itself.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::print_stderr)]

mod access;
mod faults;
mod hosts;
mod kubeadm;
mod kubelet;
mod workloads;

const SOON: std::time::Duration = std::time::Duration::from_secs(10);
