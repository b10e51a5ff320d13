//! Ports, firewalls, routes, servers and proxies. No repair changes any of them.

use std::net::IpAddr;

use ipnet::IpNet;

use super::Cause;
use crate::health::{
    Reading,
    case::Case,
    chain::State,
    parts::{API_SERVER, ETCD, KUBELET, Part},
    settings::Setting,
    steps::{correct, editor, is_plain, on_node, plugin, replace},
    system::{Failure, authority},
};

pub fn taken_port(case: &Case<'_>) -> Option<Cause> {
    let own: &Reading = case.own;
    let mut wanted: Vec<(String, u16)> = match case.part {
        KUBELET => {
            let port: Option<u16> = own
                .kubelet_setting("--port", "port")
                .and_then(|setting| setting.value.parse().ok());
            vec![("*".to_owned(), port.unwrap_or(10250))]
        }
        part => own.probes(part).iter().filter_map(|url| authority(url)).collect(),
    };
    let urls = case
        .settings
        .iter()
        .filter(|setting| setting.key.starts_with("--listen-"));
    wanted.extend(urls.flat_map(|setting| setting.value.split(',').filter_map(authority)));
    let is_any = |address: &str| ["*", "::", "0.0.0.0"].contains(&address);
    let other = own
        .listeners()
        .filter(|open| open.program != case.part.program())
        .find(|open| {
            wanted.iter().any(|(host, port)| {
                *port == open.port && (is_any(host) || is_any(open.address) || host == open.address)
            })
        })?;
    let text: String = format!(
        "{} (process {}) uses its port {}",
        other.program, other.process, other.port
    );
    let hint: String = format!(
        "stop that program; for its unit, {}",
        on_node(&own.node, &format!("systemctl status {}", other.process))
    );
    Some(Cause::new("port-taken", text, hint))
}

/// The hosts and ports that the part needs, and that give no answer.
fn unreached(case: &Case<'_>) -> Vec<(String, u16)> {
    let is_silent = |url: &&str| matches!(case.own.request(url), Some(Err(Failure::NoAnswer(_))));
    let servers = case.settings.iter().filter(|setting| setting.key == "--etcd-servers");
    let of_etcd = servers
        .flat_map(|setting| setting.value.split(',').take(7))
        .filter(is_silent);
    of_etcd
        .chain(case.symptom.unreached.as_deref())
        .filter_map(authority)
        .collect()
}

/// A connection, as one of its two ends sees it.
struct Connection<'a> {
    node: &'a Reading,
    is_server: bool,
    /// Nothing if the client is the machine of the user.
    from: Option<String>,
    to: &'a str,
    port: u16,
}

pub fn firewall(case: &Case<'_>) -> Option<Cause> {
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

fn contains(cidr: &str, host: &str) -> bool {
    cidr == host
        || cidr
            .parse::<IpNet>()
            .is_ok_and(|net| host.parse::<IpAddr>().is_ok_and(|address| net.contains(&address)))
}

/// Each method returns the evidence, and the command that opens the port.
impl Connection<'_> {
    fn tool(&self) -> &'static str {
        if self.to.contains(':') { "ip6tables" } else { "iptables" }
    }

    fn has_port(&self, ports: &str) -> bool {
        ports.split(',').any(|range| {
            let (low, high) = range.split_once([':', '-']).unwrap_or((range, range));
            low.parse().is_ok_and(|low: u16| low <= self.port) && high.parse().is_ok_and(|high: u16| self.port <= high)
        })
    }

    /// Whether a rule names this connection, and nothing else that could exclude it.
    fn matches(&self, rule: &str) -> bool {
        let words: Vec<&str> = rule.split_whitespace().collect();
        let is_end =
            |cidr: &str| contains(cidr, self.to) || self.from.as_ref().is_some_and(|from| contains(cidr, from));
        let tests: Vec<bool> = words
            .windows(2)
            .filter_map(|pair| match pair[0] {
                "--dport" | "--dports" | "dport" | "--sport" | "sport" => Some(self.has_port(pair[1])),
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

pub fn route(case: &Case<'_>) -> Option<Cause> {
    unreached(case).into_iter().find_map(|(host, _)| {
        host.parse::<IpAddr>().ok()?;
        let failure = case.own.outcome("route", &host).filter(|outcome| outcome.code != 0)?;
        let is_barrier = |line: &&str| {
            ["blackhole ", "unreachable ", "prohibit "]
                .iter()
                .any(|kind| line.starts_with(kind))
                && is_plain(line)
        };
        let cause = |hint: String| Cause::new("no-route", format!("the node has no route to {host}"), hint);
        Some(
            match case.own.ask("routes", &host)?.lines().map(str::trim).rfind(is_barrier) {
                Some(route) => cause(on_node(&case.own.node, &format!("ip route del {route}"))).showing(route),
                None => cause(format!(
                    "restore its route or interface; {}",
                    on_node(&case.own.node, "ip route; ip -br addr")
                ))
                .showing(failure.text),
            },
        )
    })
}

/// A server that is down looks the same, so another URL has to answer.
pub fn wrong_server(case: &Case<'_>) -> Option<Cause> {
    let own: &Reading = case.own;
    let (setting, server): (Setting, Part) = match case.part {
        API_SERVER => (
            own.setting(API_SERVER, "--etcd-servers")
                .filter(|one| !one.value.contains(','))?,
            ETCD,
        ),
        part => (
            own.server(part).filter(|_| case.symptom.state == State::CutOff)?,
            API_SERVER,
        ),
    };
    let (host, port) = authority(&setting.value).filter(|wanted| unreached(case).contains(wanted))?;
    let holder: &Reading = [own].into_iter().chain(case.others).find(|node| node.is_own(&host))?;
    // A load balancer on the same machine, which other clients use too, can be down.
    let clients = case.others.iter().filter_map(|other| other.server(KUBELET));
    let of_admin: Vec<Setting> = own.settings_in(&["/etc/kubernetes/admin.conf".to_owned()]);
    (server == ETCD || !clients.chain(of_admin).any(|other| other.value == setting.value)).then_some(())?;
    let own_setting: Setting = holder.setting(
        server,
        if server == ETCD {
            "--listen-client-urls"
        } else {
            "--secure-port"
        },
    )?;
    let right: u16 = own_setting.value.split(',').next()?.rsplit(':').next()?.parse().ok()?;
    holder
        .listeners()
        .find(|open| open.port == right && right != port && open.program == server.program())?;
    let text: String = format!("{server} on node {} listens on port {right}, not {port}", holder.node);
    let hint: String = replace(case, &setting, &format!(":{port}"), &format!(":{right}"));
    Some(
        Cause::new("wrong-server", text, hint)
            .at(&setting)
            .showing(&format!("on node {}, {own_setting}", holder.node)),
    )
}

/// An etcd that is no static pod of this node.
pub fn silent_etcd(case: &Case<'_>) -> Option<Cause> {
    let setting: &Setting = case.settings.iter().rfind(|setting| setting.key == "--etcd-servers")?;
    let silent: Vec<(String, u16)> = unreached(case);
    setting
        .value
        .split(',')
        .all(|url| authority(url).is_some_and(|one| silent.contains(&one)))
        .then_some(())?;
    let hint: String = match case.own.static_pods().contains(&ETCD) {
        true if case.own.probes(ETCD).is_empty() || setting.value.contains("//127.0.0.1:2379") => return None,
        true => correct(case, setting),
        false => {
            let hosts = setting.value.split(',').filter_map(authority);
            let flags: Vec<String> = hosts.map(|(host, _)| format!("--ssh-host={host}={host}")).collect();
            format!(
                "to examine those machines: {}",
                plugin("kubectl etcd-status", &Vec::from_iter(flags.iter().map(String::as_str)))
            )
        }
    };
    Some(Cause::new("no-etcd", "none of its etcd servers answers", hint).at(setting))
}

/// The setting that sends the requests of a unit to its API server through a proxy.
pub fn proxy_of(own: &Reading, part: Part) -> Option<Setting> {
    let (host, _) =
        authority(&own.server(part)?.value).filter(|(host, _)| !["127.0.0.1", "localhost"].contains(&host.as_str()))?;
    let settings: Vec<Setting> = own.settings_in(&own.start_files(part));
    let value = |setting: &Setting, name: &str| {
        let text: String = setting.text.to_ascii_lowercase();
        Some(
            text.split_once(name)?
                .1
                .trim_start_matches('"')
                .split('"')
                .next()?
                .to_owned(),
        )
    };
    let covers = |entry: &str| entry == "*" || contains(entry, &host) || (!entry.is_empty() && host.ends_with(entry));
    let is_exempt: bool = settings
        .iter()
        .filter_map(|setting| value(setting, "no_proxy="))
        .any(|list| list.split([',', ' ']).any(covers));
    settings
        .into_iter()
        .rfind(|setting| !is_exempt && value(setting, "https_proxy=").is_some_and(|proxy| !proxy.is_empty()))
}

pub fn proxy(case: &Case<'_>) -> Option<Cause> {
    let setting: Setting = proxy_of(case.own, case.part).filter(|_| case.symptom.state == State::NotReporting)?;
    case.own.process(KUBELET).filter(|process| process.age > 20)?;
    let (host, _) = authority(&case.own.server(case.part)?.value)?;
    let hint: String = format!("add {host} to NO_PROXY; {}", editor(case, &setting.file, setting.line));
    Some(Cause::new("proxy", "it sends its requests for the API server to a proxy", hint).at(&setting))
}
