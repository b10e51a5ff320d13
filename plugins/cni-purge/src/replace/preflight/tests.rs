use super::*;
use crate::{
    catalogue::Catalogue,
    facts::{AddressRange, Agent, Cluster, Link, RangeSource, Route},
    replace::source::Source,
};

/// A fit cluster, after changes that are named by words.
fn with_facts<T>(words: &str, ask: impl FnOnce(Facts<'_>) -> T) -> T {
    let (mut cluster, mut local, mut agent): (Cluster, Local, Agent) = Default::default();
    let (mut method, mut announcers): (&str, Vec<String>) = ("interface=eth0", Vec::new());
    local.tools.insert("conntrack".to_owned());
    local.kernel = "5.15.0".to_owned();
    local.routes.push(Route {
        destination: "10.0.1.0/26".to_owned(),
        device: Some("eth0.7".to_owned()),
        gateway: Some(String::new()),
        ..Route::default()
    });
    let (mut cni, mut kubernetes, mut policies): (&str, &str, Vec<Value>) = ("calico", "v1.36.0", Vec::new());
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
            "rp_filter" => local.sysctls = [("net.ipv4.conf.eth0/7.rp_filter".to_owned(), value.to_owned())].into(),
            "cni" => cni = value,
            "api" => kubernetes = value,
            "kernel" => value.clone_into(&mut local.kernel),
            "block" => {
                let ranges: Vec<&str> = value.split('-').collect();
                policies.push(serde_json::json!({"spec": {"egress": [{"to": [{"ipBlock": {"cidr": ranges[0], "except": ranges[1..]}}]}]}}));
            }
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
        source: &Source::new(&Catalogue::built_in().unwrap(), cni).unwrap(),
        agent: Some(&agent),
        kubernetes: kubernetes.to_owned(),
        has_dns: true,
        policies,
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
        ("pool:10.0.0.0/16 tool:nft", "", "source addresses"),
        ("cni:flannel tool:nft", "", ""),
        ("cni:flannel link:flannel-wg", "", "Flannel encrypts"),
        ("kernel:5.4.0-150-generic", "", "Linux 5.10"),
        ("kernel:4.18.0-348.el8.x86_64", "", "Linux 5.10"),
        ("kernel:4.18.0-553.el8_10.x86_64", "", ""),
        ("api:v1.23.17", "", "v1.23.17"),
        ("pool:10.0.0.0/16 block:0.0.0.0/0", "", "ipBlock"),
        ("pool:10.0.0.0/16 block:0.0.0.0/0-10.0.0.0/8", "", ""),
        ("pool:10.0.0.0/16 block:192.168.0.1/32", "", ""),
        ("cni:flannel block:192.168.0.1/32", "", "will enforce"),
    ] {
        let flags = RemovalArgs {
            ignore_preflight_errors: vec![ignored.to_owned()],
            ..RemovalArgs::default()
        };
        let found: Vec<Refusal> = with_facts(words, |facts| facts.refusals(&flags));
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

#[test]
fn the_detection_and_strict_links_get_repairs() {
    for (words, wanted) in [
        ("pool:10.0.0.0/16 rp_filter:1", (false, 3)),
        ("pool:10.0.0.0/16 rp_filter:2", (false, 0)),
        ("method:first-found", (true, 0)),
        ("method:skip-interface=tun.*", (true, 0)),
        ("method:skip-interface=cilium.*", (false, 0)),
        ("cni:flannel method:first-found rp_filter:1", (false, 0)),
    ] {
        assert_eq!(
            with_facts(words, |facts| (
                facts.guessing_agent().is_some(),
                facts.strict_links().len()
            )),
            wanted,
            "{words}"
        );
    }
}
