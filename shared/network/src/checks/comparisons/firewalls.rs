//! C42 with Calico.

use std::net::SocketAddr;

use super::{super::skipped, *};
use crate::facts::{Endpoint, Service};

const UFW: &str = "Status: active\nDefault: deny (incoming), allow (outgoing), deny (routed)\n";
const PUBLIC: &str = "public (active)\n  target: default\n  interfaces: eth0\n  sources: \n  ports: ";

/// Calico with VXLAN on `n1`, which is read, and on `n2`.
struct Case {
    cluster: Cluster,
    facts: Facts,
    local: Local,
}

impl Case {
    fn new(host: HostFacts) -> Self {
        let (cluster, mut facts) = flannel("vxlan", host);
        facts.pods.clear();
        let link = |name: &str, kind: &str, address: &str| Link {
            name: name.to_owned(),
            kind: kind.to_owned(),
            is_up: true,
            addresses: vec![address.to_owned()],
            settings: [("port".to_owned(), "4789".to_owned())].into(),
            ..Link::default()
        };
        let local = Local {
            links: vec![
                link("eth0", "", "10.0.0.1/24"),
                link("vxlan.calico", "vxlan", "10.244.1.0/32"),
            ],
            tables: vec![table("filter", ":ufw-user-input -\n:cali-INPUT -")],
            ..Local::default()
        };
        Self { cluster, facts, local }
    }

    fn ufw(rules: &str) -> Self {
        Self::new(HostFacts {
            ufw: format!("{UFW}{rules}"),
            ..HostFacts::default()
        })
    }

    fn firewalld(rest: &str) -> Self {
        Self::new(HostFacts {
            firewalld: ("public".to_owned(), format!("{PUBLIC}{rest}")),
            ..HostFacts::default()
        })
    }

    /// It listens on another port than by default.
    fn with_typha(mut self, node: &str) -> Self {
        self.facts.pods.push(pod(node, Component::Typha));
        self.facts.services.push(Service {
            name: "kube-system/calico-typha".to_owned(),
            endpoints: vec![Endpoint {
                port_name: "calico-typha".to_owned(),
                address: SocketAddr::from(([10, 0, 0, 1], 5_474)),
                is_ready: true,
                has_hints: false,
            }],
            ..Service::default()
        });
        self
    }

    fn look<T>(&self, look: impl Fn(&Scene<'_>) -> T) -> T {
        with_scene(&self.cluster, &self.facts, &self.local, look)
    }

    /// The symptom is on the other node.
    fn after(&self, symptom: Topic) -> Vec<Problem> {
        self.look(|scene| firewall::closed(scene, &findings(&[Problem::new("C00", symptom, "n2", "")])))
    }
}

#[test]
fn calico_accepts_its_vxlan_before_ufw_in_the_same_table() {
    let mut case = Case::ufw("");
    assert_only(&case.after(Topic::LostPackets), None);
    case.local.tables = vec![table("filter", ":ufw-user-input -")];
    assert_only(
        &case.after(Topic::LostPackets),
        Some("'ufw allow proto udp from 10.0.0.2/32 to any port 4789'"),
    );
}

#[test]
fn a_closed_port_of_typha_explains_an_agent_on_another_node() {
    let closed = |case: Case| case.with_typha("n1").after(Topic::Agent);
    assert_only(
        &closed(Case::ufw("")),
        Some("TCP port 5474 (Typha); on node n1, as root: 'ufw allow proto tcp from 10.0.0.2/32 to any port 5474'"),
    );
    assert_only(&closed(Case::ufw("5474/tcp  ALLOW IN  Anywhere")), None);
    assert_only(
        &closed(Case::firewalld("4789/udp")),
        Some("address=10.0.0.2/32 port port=5474 protocol=tcp accept"),
    );
    assert_only(&closed(Case::firewalld("5474/tcp")), None);
    let mut case = Case::new(HostFacts::default());
    case.local.tables = vec![table(
        "filter",
        ":INPUT ACCEPT\n-A INPUT -p tcp -m tcp --dport 5474 -j DROP",
    )];
    assert_only(&closed(case), Some("a filter rule blocks TCP port 5474 (Typha)"));
}

#[test]
fn the_port_of_typha_is_only_opened_along_with_others_where_it_does_not_run() {
    let closed = |ports: &str| Case::firewalld(ports).with_typha("n2").after(Topic::LostPackets);
    assert_only(&closed("4789/udp"), None);
    assert_only(
        &closed(""),
        Some("address=10.0.0.2/32 port port=5474 protocol=tcp accept"),
    );
}

#[test]
fn ufw_can_allow_the_nodes_in_several_ways() {
    for (rule, wanted) in [
        ("Anywhere on eth0  ALLOW IN  Anywhere", None),
        ("10.0.0.1  ALLOW IN  10.0.0.0/24", None),
        ("Anywhere  ALLOW IN  10.0.0.0/24/tcp", None),
        ("5474/tcp  LIMIT IN  Anywhere", None),
        ("Anywhere on cni0  ALLOW IN  Anywhere", Some("5474")),
        ("22/tcp (OpenSSH)  ALLOW IN  Anywhere", Some("5474")),
        ("Anywhere  ALLOW IN  10.9.0.0/24", Some("5474")),
    ] {
        assert_only(&Case::ufw(rule).with_typha("n1").after(Topic::LostPackets), wanted);
    }
}

#[test]
fn firewalld_can_allow_the_nodes_by_a_source_or_by_a_rich_rule() {
    let by_source =
        Case::firewalld("\n\ninternal (active)\n  target: default\n  sources: 10.0.0.0/24\n  ports: 4789/udp");
    assert_only(&by_source.after(Topic::LostPackets), None);
    let rich = Case::firewalld("\n  rich rules: \n\trule family=\"ipv4\" source ipset=\"nodes\" accept");
    assert_only(&rich.after(Topic::LostPackets), None);
    assert!(
        rich.look(|scene| skipped(scene, |id| id == "C42"))[0]
            .evidence
            .contains("rich rules")
    );
}
