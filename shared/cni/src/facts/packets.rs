//! The packet filter: tables of iptables, sets, and tables of nftables.

use std::{borrow::Cow, fmt};

use serde::{Deserialize, Serialize};

use super::Words;

/// The two implementations of iptables. A node can use both at the same time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Backend {
    /// `iptables-legacy`.
    Legacy,
    /// `iptables-nft`.
    Nft,
}

/// An address family.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Family {
    /// IPv4.
    V4,
    /// IPv6.
    V6,
}

/// Which table: `iptables-nft filter`.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct TableId {
    /// The implementation.
    pub backend: Backend,
    /// The address family.
    pub family: Family,
    /// `filter`, `nat`, `mangle`, `raw`, `security`.
    pub name: String,
}

/// A table of iptables.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Table {
    /// Which one.
    pub id: TableId,
    /// All chains, in the order of the output.
    pub chains: Vec<Chain>,
    /// All rules, in the order of the output.
    pub rules: Vec<Rule>,
    /// Whether programs have added rules with nft that iptables cannot show. Then `chains` and `rules` are incomplete.
    pub is_incompatible: bool,
    /// The rules of the chains that iptables cannot show, if nft has shown them.
    pub hidden: Option<Vec<HiddenRule>>,
}

/// A rule in a table of iptables that only nft can show.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HiddenRule {
    /// The chain that contains it.
    pub chain: String,
    /// The number by which nft deletes it. The kernel does not use it again.
    pub handle: u64,
    /// The chain to which it jumps.
    pub target: Option<String>,
    /// Its comment. Some releases of nft do not show those that iptables has written.
    pub comment: Option<String>,
    /// The rule as nft prints it.
    pub text: String,
}

/// A chain of iptables.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Chain {
    /// `FORWARD`, `cali-FORWARD`.
    pub name: String,
    /// The policy of a chain of the kernel. Nothing for chains that users have created.
    pub policy: Option<String>,
}

/// A rule of iptables.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Rule {
    /// The chain that contains it.
    pub chain: String,
    /// Everything after `-A CHAIN`, byte for byte as `iptables-save` prints it: `iptables-restore` reads it back.
    pub spec: Vec<u8>,
}

/// A set of ipset.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct IpSet {
    /// `cali40s:...`.
    pub name: String,
    /// `hash:net`.
    pub kind: String,
    /// How many rules and sets use it.
    pub references: u64,
    /// How many entries it has.
    pub entries: u64,
}

/// A table of nftables.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct NftTable {
    /// `ip`, `ip6`, `inet`, `arp`, `bridge`, `netdev`.
    pub family: String,
    /// `calico`.
    pub name: String,
    /// Its chains.
    pub chains: Vec<String>,
}

/// Options with free text, which can look like another option.
const TEXTS: [&str; 4] = ["--comment", "--log-prefix", "--nflog-prefix", "--string"];

impl Rule {
    /// Its arguments, without quotes and escapes. They would need far more memory than the text, and nodes can have 50,000
    /// rules.
    pub fn args(&self) -> Words<'_> {
        Words { rest: &self.spec }
    }

    /// The first value of an option: `-j`, `-i`.
    pub fn option(&self, name: &str) -> Option<Cow<'_, str>> {
        self.values(name).next()
    }

    /// The chain or target to which it jumps.
    pub fn target(&self) -> Option<Cow<'_, str>> {
        self.option("-j").or_else(|| self.option("-g"))
    }

    /// All comments.
    pub fn comments(&self) -> impl Iterator<Item = Cow<'_, str>> {
        self.values("--comment")
    }

    fn values(&self, name: &str) -> impl Iterator<Item = Cow<'_, str>> {
        let mut args = self.args();
        std::iter::from_fn(move || {
            loop {
                let arg = args.next_bytes()?;
                if *arg == *name.as_bytes() {
                    return args.next();
                }
                if TEXTS.iter().any(|text| *text.as_bytes() == *arg) {
                    args.next_bytes();
                }
            }
        })
    }
}

impl fmt::Display for TableId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let program = match self.family {
            Family::V4 => "iptables",
            Family::V6 => "ip6tables",
        };
        let backend = match self.backend {
            Backend::Legacy => "legacy",
            Backend::Nft => "nft",
        };
        write!(f, "{program}-{backend} {}", self.name)
    }
}
