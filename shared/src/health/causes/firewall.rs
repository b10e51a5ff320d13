//! The rule of iptables, nftables, firewalld or ufw that closes a port. No repair changes it.

use super::{
    Cause,
    network::{contains, unreached},
};
use crate::health::{
    Reading,
    case::Case,
    chain::State,
    parts::API_SERVER,
    steps::{is_plain, on_node},
};

/// A connection, as one of its two ends sees it.
struct Connection<'a> {
    node: &'a Reading,
    is_server: bool,
    /// Nothing if the client is the machine of the user.
    from: Option<String>,
    to: &'a str,
    port: u16,
}

pub fn closed_port(case: &Case<'_>) -> Option<Cause> {
    let is_from_user: bool = case.part == API_SERVER && case.symptom.state == State::CutOff;
    unreached(case).iter().find_map(|(host, port)| {
        let is_local: bool = case.own.is_own(host);
        let servers = case.others.iter().filter(|other| !is_local && other.is_own(host));
        [case.own].into_iter().chain(servers).find_map(|node| {
            let connection = Connection {
                node,
                is_server: node.is_own(host),
                from: (!is_from_user).then(|| case.own.main_address()),
                to: host,
                port: *port,
            };
            // A closed port needs no firewall to explain it.
            (!connection.is_server || node.listeners().any(|open| open.port == *port)).then_some(())?;
            let comes_from_outside: bool = connection.is_server && (is_from_user || !is_local);
            let by_default = || comes_from_outside.then(|| connection.closed_by_default()).flatten();
            let (what, line) = connection
                .iptables_rule()
                .or_else(|| connection.nftables_rule())
                .or_else(by_default)?;
            let text: String = format!("the firewall of node {} blocks port {port} of {host}", node.node);
            Some(Cause::new("firewall", text, on_node(&node.node, &line)).showing(&what))
        })
    })
}

/// Whether a list such as `80,8000:9000` has a port.
pub fn has_port(ranges: &str, port: u16) -> bool {
    ranges.split(',').any(|range| {
        let (low, high) = range.split_once([':', '-']).unwrap_or((range, range));
        low.parse().is_ok_and(|low: u16| low <= port) && high.parse().is_ok_and(|high: u16| port <= high)
    })
}

/// Each method returns the evidence, and the command that opens the port.
impl Connection<'_> {
    fn tool(&self) -> &'static str {
        if self.to.contains(':') { "ip6tables" } else { "iptables" }
    }

    /// Whether a rule names this connection, and nothing else that could exclude it.
    fn matches(&self, rule: &str) -> bool {
        let words: Vec<&str> = rule.split_whitespace().collect();
        let is_end =
            |cidr: &str| contains(cidr, self.to) || self.from.as_ref().is_some_and(|from| contains(cidr, from));
        let tests: Vec<bool> = words
            .windows(2)
            .filter_map(|pair| match pair[0] {
                "--dport" | "--dports" | "dport" | "--sport" | "sport" => Some(has_port(pair[1], self.port)),
                "-d" | "daddr" | "-s" | "saddr" => Some(is_end(pair[1])),
                "!" | "!=" | "udp" | "FORWARD" | "--mark" | "mark" => Some(false),
                _ => None,
            })
            .collect();
        !tests.is_empty() && !tests.contains(&false)
    }

    fn iptables_rule(&self) -> Option<(String, String)> {
        let mut table: &str = "filter";
        self.node.ask("iptables", self.tool())?.lines().find_map(|line| {
            table = line.strip_prefix('*').unwrap_or(table);
            let rule: &str = line
                .strip_prefix("-A ")
                .filter(|rule| self.matches(rule) && is_plain(table))?;
            let step: String = if is_plain(&rule.replace('"', "")) {
                format!("-D {rule}")
            } else {
                "-nL --line-numbers".to_owned()
            };
            Some((
                format!("{} {line}", self.tool()),
                format!("{} -t {table} {step}", self.tool()),
            ))
        })
    }

    fn nftables_rule(&self) -> Option<(String, String)> {
        let (mut table, mut chain) = ("", "");
        self.node.ask("nftables", "")?.lines().map(str::trim).find_map(|line| {
            let name = |start: &str| line.strip_prefix(start)?.split(" {").next();
            table = name("table ").unwrap_or(table);
            chain = name("chain ").unwrap_or(chain);
            let (rule, handle) = line.split_once(" # ")?;
            let step: String = format!("nft delete rule {table} {chain} {handle}");
            let is_of_cluster: bool = ["kube", "cali", "cilium", "forward"]
                .iter()
                .any(|part| step.to_ascii_lowercase().contains(part));
            (!is_of_cluster && is_plain(&step) && self.matches(&rule.replace(", ", ",").replace("{ ", "")))
                .then(|| (format!("nftables: {rule}"), step))
        })
    }

    fn closed_by_default(&self) -> Option<(String, String)> {
        let Self { node, port, .. } = self;
        if node.unit("firewalld")?.is_active() {
            let add: String = format!("firewall-cmd --add-port={port}/tcp");
            let is_closed: bool = node.ask("firewalld", &port.to_string())? == "no";
            return is_closed.then(|| {
                (
                    "firewalld runs, and its default zone lacks that port".to_owned(),
                    format!("{add} && {add} --permanent"),
                )
            });
        }
        let ufw: &str = node.ask("ufw", "")?;
        if ufw.starts_with("Status: active") {
            return (!ufw.contains(&port.to_string())).then(|| {
                (
                    "ufw is active, and lacks that port".to_owned(),
                    format!("ufw allow {port}/tcp"),
                )
            });
        }
        let mut rules = node.ask("iptables", self.tool())?.lines();
        let rule: &str = rules.find(|line| line.starts_with(":INPUT DROP") || line.starts_with("-A INPUT -j "))?;
        Some((
            format!("{} {rule}", self.tool()),
            format!("{} -I INPUT -p tcp --dport {port} -j ACCEPT", self.tool()),
        ))
    }
}
