use super::*;
use crate::facts::{CachedResult, Runtime, Sandbox};

fn of(links: Vec<Link>) -> (Vec<String>, Vec<String>) {
    let local = Local {
        links,
        ..Local::default()
    };
    sorted(&local, &cluster(&[]))
}

#[test]
fn the_name_and_the_kind_decide() {
    let (claims, lookalikes) = of(vec![
        link("eth0", "", &["10.0.0.1/24"]),
        link("cali0123456789a", "veth", &[]),
        link("calibre0", "bridge", &["192.168.7.1/24"]),
        link("calibre1", "veth", &[]),
        link("cali0123456789b", "bridge", &[]),
        // Another program of the catalogue.
        link("cali00000000000", "veth", &[]),
        link("vxlan100", "vxlan", &[]),
    ]);
    assert_eq!(claims, ["calico: link cali0123456789a"]);
    let wanted = [
        "calico: link calibre0: Calico creates no links of the kind bridge",
        "calico: link calibre1: Calico does not use such names",
        "calico: link cali0123456789b: its kind is bridge, not veth",
    ];
    assert_eq!(lookalikes, wanted);
}

#[test]
fn the_bridge_of_a_former_cluster_needs_evidence_on_the_node() {
    let bridge = || link("cni0", "bridge", &["172.30.1.1/24"]);
    let is_claimed = |links: Vec<Link>| of(links).0.contains(&"flannel: link cni0".to_owned());
    let mut named: Link = bridge();
    named
        .settings
        .insert(Link::ADDRESS_FILE.to_owned(), "/run/flannel/subnet.env".to_owned());
    assert!(is_claimed(vec![named]));
    assert!(is_claimed(vec![
        bridge(),
        link("flannel.1", "vxlan", &["172.30.1.0/32"])
    ]));
    assert!(!is_claimed(vec![
        bridge(),
        link("flannel.1", "vxlan", &["172.30.2.0/32"])
    ]));
}

#[test]
fn settings_decide_too() {
    let vxlan = |id: &str| {
        let mut vxlan = link("vxlan.calico", "vxlan", &[]);
        vxlan.settings.insert("id".to_owned(), id.to_owned());
        of(vec![vxlan])
    };
    assert_eq!(vxlan("4096").0, ["calico: link vxlan.calico"]);
    assert_eq!(
        vxlan("7"),
        (vec![], vec!["calico: link vxlan.calico: its id is not 4096".to_owned()])
    );
}

#[test]
fn a_common_link_needs_the_address_of_a_pod() {
    // The kernel creates it with its module.
    let mut unused = link("tunl0", "ipip", &[]);
    unused.is_up = false;
    assert_eq!(of(vec![unused]), (vec![], vec![]));
    assert_eq!(
        of(vec![link("tunl0", "ipip", &["10.244.1.1/32"])]).0,
        ["calico: link tunl0"]
    );
    assert_eq!(
        of(vec![link("cni0", "bridge", &["10.244.1.1/24"])]).0,
        ["flannel: link cni0"]
    );
    let (claims, lookalikes) = of(vec![link("cni0", "bridge", &["10.85.0.1/16"])]);
    assert!(claims.is_empty());
    assert_eq!(
        lookalikes,
        ["flannel: link cni0: none of its addresses is in a known range of pods"]
    );
}

#[test]
fn the_bridge_of_another_network_stays() {
    let mut local = Local {
        links: vec![link("cni0", "bridge", &["10.244.1.1/24"])],
        configs: vec![config("10-bridge.conflist", "own", &["bridge"])],
        ..Local::default()
    };
    // containerd does not use the configuration.
    assert_eq!(sorted(&local, &cluster(&[])).0, ["flannel: link cni0"]);
    local.runtime.loaded = vec!["own".to_owned()];
    let (claims, lookalikes) = sorted(&local, &cluster(&[]));
    assert!(claims.is_empty());
    let wanted = "flannel: link cni0: the CNI configuration /etc/cni/net.d/10-bridge.conflist uses it";
    assert_eq!(lookalikes, [wanted]);
}

/// CRI-O does not tell which configuration it uses.
#[test]
fn a_bridge_with_pods_of_another_network_stays() {
    let with_pod = |plugins: &[&str]| {
        let result = CachedResult {
            sandbox: "a1".to_owned(),
            plugins: plugins.iter().map(|plugin| (*plugin).to_owned()).collect(),
            addresses: vec!["10.244.1.5".parse().unwrap()],
            ..CachedResult::default()
        };
        let sandbox = Sandbox {
            id: "a1".to_owned(),
            ..Sandbox::default()
        };
        let local = Local {
            links: vec![link("cni0", "bridge", &["10.244.1.1/24"])],
            cache: vec![result],
            runtime: Runtime {
                version: "cri-o 1.33.0".to_owned(),
                sandboxes: vec![sandbox],
                ..Runtime::default()
            },
            ..Local::default()
        };
        sorted(&local, &cluster(&[]))
    };
    assert_eq!(with_pod(&["flannel", "portmap"]).0, ["flannel: link cni0"]);
    let (claims, lookalikes) = with_pod(&["bridge"]);
    assert!(claims.is_empty());
    assert_eq!(lookalikes, ["flannel: link cni0: pods of another CNI use it"]);
}

#[test]
fn a_link_of_a_bridge_needs_the_bridge() {
    let veth = |master: &str| Link {
        master: Some(master.to_owned()),
        ..link("veth01234567", "veth", &[])
    };
    let own = link("cni0", "bridge", &["10.244.1.1/24"]);
    assert_eq!(
        of(vec![own, veth("cni0")]).0,
        ["flannel: link cni0", "flannel: link veth01234567"]
    );
    let other = link("cni0", "bridge", &["10.85.0.1/16"]);
    assert!(of(vec![other, veth("cni0")]).0.is_empty());
    assert_eq!(of(vec![link("br0", "bridge", &[]), veth("br0")]), (vec![], vec![]));
}
