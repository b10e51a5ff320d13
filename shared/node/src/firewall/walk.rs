//! Tables of both tools, the way of a packet through them, and the commands that change them.

use ipnet::IpNet;

use super::{Packet, Test, is_for_containers, packet::Holds};

/// The kernel allows as many nested jumps.
const DEPTH: usize = 16;
/// For one packet in one hook. Chains that jump to each other twice would need an exponential time.
const MOST_RULES: usize = 100_000;

#[derive(Debug)]
pub(super) enum Place {
    /// `iptables-nft`, and the name of the table.
    Iptables(String, String),
    /// `inet`, and the name of the table.
    Nftables(String, String),
}

#[derive(Debug)]
pub(super) struct Table {
    pub place: Place,
    pub chains: Vec<Chain>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Hook {
    Incoming,
    Outgoing,
}

#[derive(Debug, Default)]
pub(super) struct Chain {
    pub name: String,
    pub hook: Option<Hook>,
    pub drops_by_default: bool,
    pub rules: Vec<Rule>,
}

#[derive(Debug, Clone)]
pub(super) struct Rule {
    pub tests: Vec<Test>,
    pub action: Action,
    /// As its tool prints it, without the chain.
    pub text: String,
    /// The number by which nft deletes it.
    pub handle: String,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Action {
    Accept,
    Drop,
    Return,
    Jump(String),
    Goto(String),
    /// It only counts, logs or marks.
    Continue,
    Unknown,
}

enum Outcome<'a> {
    /// It is accepted, or can be.
    Passes,
    Dropped(&'a Chain, &'a Rule),
    Returns,
}

impl Hook {
    pub fn named(name: &str) -> Option<Self> {
        match name.to_ascii_lowercase().as_str() {
            "prerouting" | "input" => Some(Self::Incoming),
            "output" | "postrouting" => Some(Self::Outgoing),
            _ => None,
        }
    }
}

impl Table {
    pub fn sees(&self, packet: &Packet<'_>) -> bool {
        match &self.place {
            Place::Iptables(program, _) => program.starts_with("ip6") == packet.is_ipv6(),
            Place::Nftables(family, _) => {
                ["inet", if packet.is_ipv6() { "ip6" } else { "ip" }].contains(&family.as_str())
            }
        }
    }

    /// Each hook that drops the packet, with the chain and the rule. Without these, its policy does.
    pub fn drops<'a>(
        &'a self,
        packet: &Packet<'_>,
    ) -> impl Iterator<Item = (&'a Chain, Option<(&'a Chain, &'a Rule)>)> {
        let hook: Hook = if packet.is_incoming {
            Hook::Incoming
        } else {
            Hook::Outgoing
        };
        let called = self.chains.iter().filter(move |chain| chain.hook == Some(hook));
        called.filter_map(|chain| match self.walk(chain, packet, DEPTH, &mut { MOST_RULES }) {
            Outcome::Dropped(inner, rule) => Some((chain, Some((inner, rule)))),
            Outcome::Returns if chain.drops_by_default => Some((chain, None)),
            Outcome::Returns | Outcome::Passes => None,
        })
    }

    fn walk<'a>(&'a self, chain: &'a Chain, packet: &Packet<'_>, depth: usize, left: &mut usize) -> Outcome<'a> {
        for rule in &chain.rules {
            if *left == 0 {
                return Outcome::Passes;
            }
            *left -= 1;
            let holds: Holds = rule
                .tests
                .iter()
                .map(|test| test.holds(packet))
                .min()
                .unwrap_or(Holds::Yes);
            let outcome: Outcome<'a> = match &rule.action {
                _ if holds == Holds::No => continue,
                Action::Continue => continue,
                Action::Accept | Action::Unknown => Outcome::Passes,
                Action::Drop => Outcome::Dropped(chain, rule),
                Action::Return => Outcome::Returns,
                Action::Jump(name) | Action::Goto(name) => self.enter(name, packet, depth, left),
            };
            match (outcome, holds) {
                (Outcome::Returns, _) if matches!(rule.action, Action::Jump(_)) => {}
                (outcome, Holds::Yes) => return outcome,
                // A rule that only can drop the packet is no evidence.
                (Outcome::Dropped(..), _) => {}
                (Outcome::Passes | Outcome::Returns, _) => return Outcome::Passes,
            }
        }
        Outcome::Returns
    }

    fn enter<'a>(&'a self, name: &str, packet: &Packet<'_>, depth: usize, left: &mut usize) -> Outcome<'a> {
        match self.chains.iter().find(|chain| chain.name == name) {
            _ if is_for_containers(name) => Outcome::Returns,
            Some(chain) if depth > 0 => self.walk(chain, packet, depth - 1, left),
            _ => Outcome::Passes,
        }
    }

    pub fn text(&self, hook: &Chain, rule: Option<(&Chain, &Rule)>) -> String {
        match (&self.place, rule) {
            (Place::Iptables(program, table), Some((chain, rule))) => {
                format!("{program} -t {table} -A {} {}", chain.name, rule.text)
            }
            (Place::Iptables(program, table), None) => format!("{program} -t {table} -P {} DROP", hook.name),
            (Place::Nftables(family, table), Some((chain, rule))) => {
                format!("nftables {family} {table} {}: {}", chain.name, rule.text)
            }
            (Place::Nftables(family, table), None) => format!("nftables {family} {table} {}: policy drop", hook.name),
        }
    }

    pub fn deletion(&self, chain: &Chain, rule: &Rule) -> String {
        match &self.place {
            Place::Iptables(program, table) => format!("{program} -t {table} -D {} {}", chain.name, rule.text),
            Place::Nftables(family, table) => {
                format!("nft delete rule {family} {table} {} handle {}", chain.name, rule.handle)
            }
        }
    }

    /// Accepts only packets like this one, before all other rules: one command for each of the senders. Without senders,
    /// the port is open to all.
    pub(crate) fn exception(&self, hook: &Chain, packet: &Packet<'_>, senders: &[IpNet]) -> Vec<String> {
        match packet.is_incoming && !packet.is_reply && !senders.is_empty() {
            true => senders
                .iter()
                .map(|one| self.accepting(hook, packet, Some(one)))
                .collect(),
            false => vec![self.accepting(hook, packet, None)],
        }
    }

    fn accepting(&self, hook: &Chain, packet: &Packet<'_>, sender: Option<&IpNet>) -> String {
        let (protocol, port, chain) = (packet.connection.protocol, packet.connection.port, &hook.name);
        let has_ufw: bool = self.chains.iter().any(|chain| chain.name.starts_with("ufw"));
        let from = |option: &str| sender.map_or_else(String::new, |sender| format!(" {option} {sender}"));
        match (&self.place, packet.is_reply) {
            (_, false) if has_ufw && packet.is_incoming => {
                format!("ufw allow proto {protocol}{} to any port {port}", from("from"))
            }
            (_, false) if has_ufw => format!("ufw allow out {port}/{protocol}"),
            (Place::Iptables(program, table), false) => {
                format!(
                    "{program} -t {table} -I {chain}{} -p {protocol} --dport {port} -j ACCEPT",
                    from("-s")
                )
            }
            (Place::Iptables(program, table), true) => format!(
                "{program} -t {table} -I {chain} -p {protocol} --sport {port} -m conntrack --ctstate ESTABLISHED -j ACCEPT"
            ),
            (Place::Nftables(family, table), false) => {
                let source: String = from(if matches!(sender, Some(IpNet::V6(_))) {
                    "ip6 saddr"
                } else {
                    "ip saddr"
                });
                format!("nft insert rule {family} {table} {chain}{source} {protocol} dport {port} accept")
            }
            (Place::Nftables(family, table), true) => {
                format!("nft insert rule {family} {table} {chain} {protocol} sport {port} ct state established accept")
            }
        }
    }
}
