use super::*;
use crate::facts::{AddressRange, Agent, Cluster, Link, RangeSource};

/// A fit cluster, after changes that are named by words.
fn with_facts<T>(words: &str, ask: impl FnOnce(Facts<'_>) -> T) -> T {
    let (mut cluster, mut local, mut agent): (Cluster, Local, Agent) = Default::default();
    let (mut method, mut announcers): (&str, Vec<String>) = ("interface=eth0", Vec::new());
    local.tools.insert("conntrack".to_owned());
    for (kind, value) in words.split_whitespace().filter_map(|word| word.split_once(':')) {
        match kind {
            "pool" => cluster.ranges.push(AddressRange {
                range: value.to_owned(),
                source: RangeSource::IpPool("own".to_owned()),
            }),
            "link" => local.links.push(Link {
                name: value.to_owned(),
                ..Link::default()
            }),
            "tool" => local.tools = [value.to_owned()].into(),
            "rp_filter" => local.sysctls = [("net.ipv4.conf.tunl0.rp_filter".to_owned(), value.to_owned())].into(),
            "method" => method = value,
            "peer" => announcers.push(value.to_owned()),
            _ => unreachable!("{kind}"),
        }
    }
    agent
        .env
        .insert("IP_AUTODETECTION_METHOD".to_owned(), method.to_owned());
    ask(Facts {
        cluster: &cluster,
        nodes: vec![("cp1", &local), ("w1", &local), ("w2", &local)],
        calico: Some(&agent),
        cilium: None,
        calico_api: "",
        announcers,
        control_plane: ["cp1".to_owned()].into(),
        service: String::new(),
    })
}

#[test]
fn each_obstacle_is_named_and_few_can_be_ignored() {
    for (words, ignored, wanted) in [
        ("pool:10.0.0.0/16 tool:nf_conntrack rp_filter:2", "", ""),
        ("pool:fd00::/64", "encryption", "IPv6"),
        ("link:bpfin.cali", "encryption", "eBPF"),
        ("link:wireguard.cali", "BGP", "WireGuard"),
        ("link:wireguard.cali", "encryption", ""),
        ("peer:router", "", "by BGP"),
        ("peer:router", "bgp", ""),
        ("tool:nft", "", "source addresses"),
        ("rp_filter:1", "", "rp_filter"),
        ("method:first-found", "", "first link"),
        ("method:skip-interface=tun.*", "", "first link"),
        ("method:skip-interface=cilium.*", "", ""),
    ] {
        let found: Vec<Refusal> = with_facts(words, |facts| facts.refusals(&[ignored.to_owned()]));
        assert_eq!(found.len(), usize::from(!wanted.is_empty()), "{words}: {found:?}");
        assert!(
            found.iter().all(|refusal| refusal.reason.contains(wanted)),
            "{words}: {found:?}"
        );
    }
}

#[test]
fn a_begun_node_comes_first_and_the_control_plane_last() {
    for (cordoned, wanted) in [("", "w1 w2 cp1"), ("w2", "w2 w1 cp1"), ("cp1", "cp1 w1 w2")] {
        assert_eq!(
            with_facts("", |facts| facts.remaining(&[], &[cordoned.to_owned()])).join(" "),
            wanted
        );
    }
}
