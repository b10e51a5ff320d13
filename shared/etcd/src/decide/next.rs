//! The operation of this plugin that fixes the findings.

use upkeep::{
    ssh::sudo_command,
    ui::{command, given_flags},
};

use super::{EtcdDiagnosis, Finding, Severity, Verdict, advice::Owner};
use crate::{
    facts::{Facts, Layout},
    metrics::Alarm,
};

const ACCESS: [&str; 13] = [
    "endpoints",
    "cacert",
    "cert",
    "key",
    "etcd-user",
    "ssh",
    "ssh-identity",
    "ssh-user",
    "ssh-port",
    "ssh-option",
    "ssh-host",
    "sudo",
    "timeout",
];

/// A command of this plugin that reaches etcd in the same way as this run.
pub fn own_command(words: &[&str]) -> String {
    let flags = given_flags(&ACCESS);
    command(
        "kubectl etcd-status",
        words.iter().copied().chain(flags.iter().map(String::as_str)),
    )
}

/// The same as root on the nodes.
pub fn ssh_command(words: &[&str]) -> String {
    sudo_command("kubectl etcd-status", words, &["timeout"])
}

/// Resets a control plane node, and joins it again.
pub fn rejoin_command(node: &str) -> String {
    sudo_command(
        "kubectl evacuate",
        &[&format!("node/{node}"), "--rejoin", "--control-plane"],
        // In evacuate, `--timeout` limits the whole run.
        &[],
    )
}

impl EtcdDiagnosis {
    /// The command that helps against the worst findings, if there is one.
    pub fn next(&self, facts: &Facts) -> Option<String> {
        let is_note = |finding: &&Finding| finding.id == "N1" && finding.severity == Severity::Info;
        let problems = || self.findings.iter().filter(|finding| !is_note(finding));
        let has = |ids: &[&str]| problems().any(|finding| ids.contains(&finding.id));
        let has_alarm = |alarm: Alarm| self.alarms.iter().any(|(_, active)| *active == alarm);
        let can_repair_nodes =
            matches!(facts.layout(), Layout::Kubeadm | Layout::Systemd | Layout::K3s) && !facts.machines.is_empty();
        let word = match self.verdict {
            Verdict::Split => return None,
            _ if has_alarm(Alarm::Corrupt) || has(&["H1"]) => return None,
            Verdict::Lost | Verdict::ReadOnly => "recover",
            _ if can_repair_nodes && has(&["N1", "M12", "L1"]) => "recover",
            // k3s issues its certificates itself.
            _ if can_repair_nodes && facts.layout() != Layout::K3s && has(&["C1", "C3", "C4"]) => "recover",
            _ if has(&["M1"]) && Owner::of(facts, &self.rows).is_none() => "recover",
            _ if has(&["D3"]) => "usage",
            Verdict::Ok if has(&["D1", "D2", "D4"]) => "defrag",
            _ => return None,
        };
        Some(own_command(&[word]))
    }
}
