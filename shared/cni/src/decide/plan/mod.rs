//! What to do on a node to remove a CNI, in order, as input for the tools of the node. Pure.
//!
//! Some of it can cut off the node: a chain can accept the SSH connection that a policy denies otherwise. So everything
//! that handles packets is first switched off, in a way that can be undone: jumps to chains are deleted, tables of nftables
//! become dormant, links go down. If no new SSH connection works after that, the node undoes it. Only then it is removed.

mod bpf;
mod files;
mod network;
mod packets;
pub mod sandboxes;

use crate::{
    decide::{Claim, Item, claim::Context},
    facts::{Backend, Family},
};

/// What to do on a node.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Plan {
    /// Switches off what handles packets. All of it can be undone.
    pub switch_off: Vec<Batch>,
    /// Removes it, and everything else.
    pub remove: Vec<Batch>,
}

/// Input for a tool of the node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Batch {
    /// The tool.
    pub tool: Tool,
    /// What the tool reads.
    pub input: Vec<u8>,
    /// What the same tool reads to undo it. Empty if there is nothing to undo.
    pub undo: Vec<u8>,
}

/// A tool of the node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Tool {
    /// `iptables-restore --noflush` of this implementation: one transaction for each table.
    Iptables(Backend, Family),
    /// `nft -f -`: one transaction.
    Nft,
    /// `ipset -exist -`. It continues after an error.
    Ipset,
    /// `ip -batch -`. It continues after an error.
    Ip(Family),
    /// `tc -batch -`. It continues after an error.
    Tc,
    /// `conntrack -D` with each line: `-f ipv4 -p tcp --dport 8080 --dst-nat 10.244.1.5`.
    Conntrack,
    /// `umount` of paths, each followed by a zero byte.
    Unmount,
    /// `rm -rf` of paths, each followed by a zero byte.
    Delete,
    /// `bpftool` with each line.
    Bpftool,
    /// `ipvsadm` with each line.
    Ipvsadm,
    /// `mv -n` of pairs of paths, each followed by a zero byte.
    Rename,
    /// `ln -s` of pairs of paths, each followed by a zero byte. It creates the folder of the link.
    Link,
    /// The inverse of [`Self::Link`], with the same input. Whatever has replaced a link stays.
    Unlink,
    /// Writes a file. The first line is its path, the rest its content.
    Write,
    /// Waits until the container runtime has loaded a CNI configuration. The first line is the folder, the second a text that
    /// `crictl info` shows then. A third has the seconds to wait first. The line `restart UNIT` makes a runtime forget one.
    Load,
    /// Stops and removes sandboxes, several at the same time. Each line is an ID.
    Sandboxes,
}

/// Removes what the claims name. They are those of one CNI.
pub fn plan(context: &Context<'_>, claims: &[&Claim]) -> Plan {
    let mut plan = Plan::default();
    // Pinned programs need their links, and sets cannot be deleted while a rule uses them.
    network::restore_local_rule(context, claims, &mut plan);
    bpf::detach(claims, &mut plan);
    packets::plan(context, claims, &mut plan);
    network::plan(context, claims, &mut plan);
    bpf::unpin(claims, &mut plan);
    files::plan(context, claims, &mut plan);
    sandboxes::delete_stand_in(context, &mut plan);
    plan
}

/// Removes only the chains and rules that the claims name.
pub fn rules(context: &Context<'_>, claims: &[&Claim]) -> Plan {
    let mut plan = Plan::default();
    packets::plan(context, claims, &mut plan);
    plan
}

/// What stays, because other programs use it: chains to which they jump, and folders of all CNIs.
pub fn kept<'a>(context: &Context<'a>, claims: &[&'a Claim]) -> Vec<&'a Claim> {
    let is_shared = |claim: &&&Claim| match &claim.item {
        Item::Config(path) | Item::File(path) => files::is_shared(context, path),
        _ => false,
    };
    let mut kept = packets::called(context, claims);
    kept.extend(claims.iter().filter(is_shared));
    kept
}

impl Plan {
    /// Whether nothing is left to do.
    pub fn is_empty(&self) -> bool {
        self.switch_off.is_empty() && self.remove.is_empty()
    }
}

impl Batch {
    /// Input that cannot be undone.
    pub fn new(tool: Tool, input: impl Into<Vec<u8>>) -> Self {
        Self {
            tool,
            input: input.into(),
            undo: Vec::new(),
        }
    }
}
