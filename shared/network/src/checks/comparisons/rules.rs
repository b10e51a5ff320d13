//! C40 with the rules as programs of several ages print them.

use std::net::SocketAddr;

use super::{super::skipped, *};
use crate::facts::{Endpoint, NftTable, Port, Process, Reached, Service, rules::Rules};

const NAT: &str = ":KUBE-SVC-API -
:KUBE-SEP-API -
:KUBE-SVC-WEB -
:KUBE-SEP-WEB -
-A PREROUTING -j KUBE-SERVICES
-A OUTPUT -j KUBE-SERVICES
-A POSTROUTING -j KUBE-POSTROUTING
-A KUBE-POSTROUTING -j MASQUERADE
-A KUBE-MARK-MASQ -j MARK --set-xmark 0x4000/0x4000
-A KUBE-SERVICES -d 10.96.0.1/32 -p tcp -m tcp --dport 443 -j KUBE-SVC-API
-A KUBE-SERVICES -d 10.96.0.2/32 -p tcp -m tcp --dport 443 -j KUBE-SVC-WEB
-A KUBE-SERVICES -m addrtype --dst-type LOCAL -j KUBE-NODEPORTS
-A KUBE-SVC-API ! -s 10.244.0.0/16 -j KUBE-MARK-MASQ
-A KUBE-SVC-API -j KUBE-SEP-API
-A KUBE-SVC-WEB -j KUBE-SEP-WEB
-A KUBE-SEP-API -p tcp -m tcp -j DNAT --to-destination 10.0.0.1:6443
-A KUBE-SEP-WEB -p tcp -m tcp -j DNAT --to-destination 10.0.0.2:6443";
const NO_PORTS: (&str, &str) = (" -m tcp --dport 443", "");
const PARTLY: &str = "INFO n1: the rules of kube-proxy; the tools there show only a part of some rules";

fn front(number: u8) -> SocketAddr {
    SocketAddr::from(([10, 96, 0, number], 443))
}

/// A node with kube-proxy and two Services.
struct Case {
    facts: Facts,
    local: Local,
}

impl Case {
    fn new(edits: &[(&str, &str)]) -> Self {
        let service = |name: &str, number: u8| Service {
            name: format!("default/{name}"),
            addresses: vec![front(number).ip()],
            ports: vec![Port {
                name: String::new(),
                protocol: "tcp".to_owned(),
                number: 443,
                node_port: None,
            }],
            endpoints: vec![Endpoint {
                port_name: String::new(),
                address: SocketAddr::from(([10, 0, 0, number], 6_443)),
                is_ready: true,
                has_hints: false,
            }],
            ..Service::default()
        };
        let facts = Facts {
            pods: vec![pod("n1", Component::Proxy)],
            services: vec![service("kubernetes", 1), service("web", 2)],
            hosts: [("n1".to_owned(), HostFacts::default())].into(),
            ..Facts::default()
        };
        let text: String = edits
            .iter()
            .fold(NAT.to_owned(), |text, (old, new)| text.replace(old, new));
        let local = Local {
            tables: vec![table("nat", &text)],
            processes: vec![Process {
                name: "kube-proxy".to_owned(),
                ..Process::default()
            }],
            ..Local::default()
        };
        Self { facts, local }
    }

    fn host(&mut self) -> &mut HostFacts {
        self.facts.hosts.get_mut("n1").unwrap()
    }

    fn reaching_the_api_server(mut self) -> Self {
        self.facts.reached.push(Reached {
            node: "n1".to_owned(),
            service: front(1),
            protocol: "tcp",
        });
        self
    }

    /// The findings, and then what is unread about the rules.
    fn lines(&self) -> Vec<String> {
        let cluster = Cluster::default();
        let gaps = with_scene(&cluster, &self.facts, &self.local, |scene| skipped(scene, |_| true))
            .into_iter()
            .filter(|gap| gap.evidence.contains("the rules of kube-proxy;"));
        let found = problems(&cluster, &self.facts, &self.local)
            .into_iter()
            .map(|one| one.text);
        found
            .chain(gaps.map(|gap| format!("{} {}", gap.severity.word(), gap.evidence)))
            .collect()
    }
}

#[test]
fn a_part_of_a_rule_that_is_not_understood_is_unread() {
    assert_eq!(Case::new(&[]).lines(), [""; 0]);
    assert_eq!(Case::new(&[("-p tcp", "-p 6")]).lines(), [""; 0]);
    let target: &str = "--to-destination 10.0.0.1:6443";
    for edits in [
        &[NO_PORTS, (":6443", "")][..],
        &[(target, "[unsupported revision]")],
        &[(target, "--to-destination :0 --persistent")],
        &[(target, "--to-destination 0.0.0.0 --persistent")],
        &[("-m tcp --dport", "-m multiport --dports")],
        &[("-d 10.96.0.1/32", "-m set --match-set services dst")],
        &[(" -j KUBE-SEP-API", " -m statistic")],
        &[(" -j MARK --set-xmark 0x4000/0x4000", " -m comment --comment mark")],
    ] {
        assert_eq!(Case::new(edits).lines(), [PARTLY], "{edits:?}");
    }
}

#[test]
fn the_other_parts_are_still_judged() {
    for (fault, wanted) in [
        (
            ("-d 10.96.0.2/", "-d 10.96.0.9/"),
            "no rule that leads the Service default/web",
        ),
        (
            ("-A KUBE-SEP-WEB", "-A OTHER"),
            "no rule that leads the Service default/web",
        ),
        (
            ("10.0.0.2:", "10.0.0.9:"),
            "to 10.0.0.9, which is none of its endpoints",
        ),
        (("-A OUTPUT", "-A OTHER"), "the chain OUTPUT"),
    ] {
        let lines: Vec<String> = Case::new(&[NO_PORTS, fault]).lines();
        assert!(lines[0].contains(wanted) && lines[1..] == [PARTLY], "{lines:?}");
    }
}

#[test]
fn a_service_that_works_outranks_the_rules() {
    let misread = Case::new(&[("--dport 443", "--dport 47873")]);
    assert_eq!(misread.lines().len(), 2);
    assert_eq!(
        misread.reaching_the_api_server().lines(),
        ["INFO n1: the rules of kube-proxy; the tools there show none for a Service that works"]
    );
    let stale: Vec<String> = Case::new(&[("10.0.0.1:", "10.0.0.9:")])
        .reaching_the_api_server()
        .lines();
    assert!(
        stale.len() == 1 && stale[0].starts_with("WARN n1: the rules"),
        "{stale:?}"
    );
    let other: Vec<String> = Case::new(&[("-d 10.96.0.2/", "-d 10.96.0.9/")])
        .reaching_the_api_server()
        .lines();
    assert!(
        other[0].contains("no rule that leads the Service default/web"),
        "{other:?}"
    );
}

#[test]
fn old_rules_prove_nothing_if_the_tool_of_another_mode_fails() {
    let wanted = ["INFO n1: the rules of kube-proxy; a tool there fails to show them"];
    let old = || Case::new(&[("10.0.0.2:", "10.0.0.9:")]);
    let mut case: Case = old();
    case.local
        .unread
        .insert("iptables-legacy-save".to_owned(), "no response in 5 seconds".to_owned());
    assert_eq!(case.lines(), wanted);

    let mut case: Case = old();
    case.host().failed.push("nft list table ip kube-proxy".to_owned());
    assert!(case.lines()[0].contains("still sends"), "there is no such table");
    case.local.nft.push(NftTable {
        family: "ip".to_owned(),
        name: "kube-proxy".to_owned(),
        chains: Vec::new(),
    });
    assert_eq!(case.lines(), wanted);
}

#[test]
fn ipvs_of_another_program_is_no_mode_of_kube_proxy() {
    let mut case = Case::new(&[]);
    case.local.tables.clear();
    case.host().ipvs = Rules::of_ipvs("TCP  0A000064:192B rr\n  -> 0A000001:192B  Local  1  0  0");
    assert_eq!(
        case.lines(),
        ["INFO n1: the rules of kube-proxy; the tools there show none"]
    );
}
