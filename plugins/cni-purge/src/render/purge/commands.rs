//! The commands of a dry run: exactly what would run on each node.

use upkeep::ui::{Ui, escape};

use crate::{
    decide::{plan::Tool, removal::preview::Preview},
    facts::{Backend, Family},
};

/// Prints the commands for each node, with their input.
pub fn show(ui: &Ui, preview: &Preview) {
    let styles = ui.out_styles();
    for (number, plan) in preview.nodes.iter().enumerate() {
        if number > 0 {
            ui.data("");
        }
        ui.data(&styles.bold(&format!("# node {}", escape(&plan.node))));
        for batch in plan.batches() {
            let command = match batch.tool {
                Tool::Load if batch.input.starts_with(b"restart ") => {
                    "systemctl, so that Docker forgets the deleted configuration"
                }
                tool => command(tool),
            };
            ui.data(&styles.accent(&format!("# {command}")));
            ui.data(input(&batch.input).trim_end_matches('\n'));
            if !batch.undo.is_empty() {
                ui.data(&styles.dim(&format!("# to undo it: {command}")));
                ui.data(input(&batch.undo).trim_end_matches('\n'));
            }
        }
    }
}

/// The command that reads the input of a batch.
pub fn command(tool: Tool) -> &'static str {
    match tool {
        Tool::Iptables(Backend::Legacy, Family::V4) => "iptables-legacy-restore --noflush",
        Tool::Iptables(Backend::Legacy, Family::V6) => "ip6tables-legacy-restore --noflush",
        Tool::Iptables(Backend::Nft, Family::V4) => "iptables-nft-restore --noflush",
        Tool::Iptables(Backend::Nft, Family::V6) => "ip6tables-nft-restore --noflush",
        Tool::Nft => "nft -f -",
        Tool::Ipset => "ipset -exist -",
        Tool::Ip(Family::V4) => "ip -4 -force -batch -",
        Tool::Ip(Family::V6) => "ip -6 -force -batch -",
        Tool::Tc => "tc -force -batch -",
        Tool::Conntrack => "conntrack -D, with each line",
        Tool::Unmount => "umount, with each line",
        Tool::Delete => "rm -rf --one-file-system, with each line",
        Tool::Ipvsadm => "ipvsadm, with each line",
        Tool::Bpftool => "bpftool, with each line",
        Tool::Link => "ln -s, with each pair of lines",
        Tool::Unlink => "rm of the link, with each pair of lines",
        Tool::Rename => "mv -n, with each pair of lines",
        Tool::Write => "writes a file: the first line is its path",
        Tool::Load => "waits until the container runtime has loaded a configuration: its folder, and a text in it",
        Tool::Sandboxes => "crictl stopp, crictl rmp, with each line",
    }
}

/// The input of a batch. Paths are separated by zero bytes, and shown as lines.
pub fn input(input: &[u8]) -> String {
    String::from_utf8_lossy(input).replace('\0', "\n")
}
