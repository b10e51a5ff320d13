//! Decides what belongs to which CNI, and what is wrong. Pure: no I/O, no clock, no output.

pub mod address;
pub mod claim;
pub mod configs;
pub mod embedded;
pub mod gates;
pub mod list;
pub mod objects;
pub mod plan;
pub mod removal;
pub mod reset;
pub mod target;
pub mod uninstall;
pub mod unread;

use crate::facts::{BpfFilter, HiddenRule, IpSet, Link, NftTable, PolicyRule, Route, Rule, TableId};

/// Something on a node that a CNI has created.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Item {
    /// A CNI configuration.
    Config(String),
    /// Another file or folder.
    File(String),
    /// A link.
    Link(Link),
    /// A chain of iptables.
    Chain(TableId, String),
    /// A rule of iptables in a chain of the kernel or of another program.
    Rule(TableId, Rule),
    /// A set.
    Set(IpSet),
    /// A table of nftables.
    Nft(NftTable),
    /// A route.
    Route(Route),
    /// A rule that selects a routing table.
    PolicyRule(PolicyRule),
    /// A BPF program on a link.
    Program(BpfFilter),
    /// A file below `/sys/fs/bpf`.
    Pin(String),
    /// A rule in a chain that iptables cannot show.
    Hidden(TableId, HiddenRule),
    /// The configuration of another CNI that this one has renamed: its path, and its original path.
    Renamed(String, String),
}

impl Item {
    /// Its kind, as a key of counts.
    pub fn kind(&self) -> &'static str {
        match self {
            Self::Config(_) => "configs",
            Self::File(_) | Self::Renamed(..) => "files",
            Self::Link(_) => "links",
            Self::Chain(..) => "chains",
            Self::Rule(..) | Self::Hidden(..) => "rules",
            Self::Set(_) => "sets",
            Self::Nft(_) => "nftTables",
            Self::Route(_) => "routes",
            Self::PolicyRule(_) => "policyRules",
            Self::Program(_) => "programs",
            Self::Pin(_) => "pins",
        }
    }
}

/// An item, and the CNI to which it belongs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Claim {
    /// The name of the entry in the catalogue.
    pub cni: String,
    /// What it has created.
    pub item: Item,
}

/// Something that looks like an item of a CNI, but may belong to another program. It stays.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Lookalike {
    /// The CNI whose item it resembles.
    pub cni: String,
    /// What it is: `link calibre0`.
    pub what: String,
    /// Why it may belong to another program: `it is a bridge`.
    pub why: String,
}
