//! The commands on k3s: one server with SQLite, or three with etcd.

pub mod agents;
pub mod servers;

use testsupport::Ran;

use crate::{nodes::errors::first_hint, site::Site};

pub const CONFIG: &str = "/etc/rancher/k3s/config.yaml";
pub const DATA: &str = "/var/lib/rancher/k3s";

pub fn unit(node: &str) -> &'static str {
    if node.starts_with("cp") { "k3s" } else { "k3s-agent" }
}

/// A start of k3s ends only when it works.
pub fn restart(node: &str) -> String {
    format!("systemctl daemon-reload; systemctl restart --no-block {}", unit(node))
}

/// The first line that is not one of a wait has the cause. Returns its step.
#[track_caller]
fn step_for<'a>(ran: &'a Ran, cause: &str) -> &'a str {
    let first: Option<&str> = ran.stderr.lines().find(|line| line.contains(", because "));
    assert!(first.is_some_and(|line| line.contains(cause)), "{cause:?} is not first");
    first_hint(ran)
}

impl Site {
    /// Changes a stopped k3s, and starts it.
    fn break_k3s(&self, node: &str, fault: &str) {
        self.mark();
        self.sh(
            node,
            &format!("systemctl stop {}\n{fault}\n{}", unit(node), restart(node)),
        );
    }
}
