use super::{super::blocks, routes::route, *};
use crate::facts::{CachedResult, File, Machine, Sandbox};

/// After `kubectl delete -f calico.yaml`, in a cluster in which nothing else tells the ranges of pods.
fn without_ranges() -> Cluster {
    let mut cluster = cluster(&[]);
    cluster.pools.clear();
    for node in &mut cluster.nodes {
        node.pod_ranges.clear();
    }
    cluster
}

/// A node with a sandbox that a plugin has connected.
fn node(plugin: &str, address: &str, routes: &[&str]) -> Local {
    let mut local = Local {
        routes: routes.iter().map(|text| route(text)).collect(),
        cache: vec![CachedResult {
            sandbox: "a1".to_owned(),
            plugins: vec![plugin.to_owned()],
            addresses: vec![address.parse().unwrap()],
            ..CachedResult::default()
        }],
        ..Local::default()
    };
    "containerd 1.7.27".clone_into(&mut local.runtime.version);
    local.runtime.sandboxes = vec![Sandbox {
        id: "a1".to_owned(),
        ..Sandbox::default()
    }];
    local
}

/// A node with these links and routes, and a folder of Calico.
fn without_sandboxes(links: &[Link], routes: &[&str]) -> Local {
    Local {
        links: links.to_vec(),
        routes: routes.iter().map(|text| route(text)).collect(),
        files: [("/var/lib/calico".to_owned(), File::default())].into(),
        ..Local::default()
    }
}

/// The cluster after these nodes were read: `node1`, `node2`.
fn after(nodes: &[&Local]) -> Cluster {
    let machines = nodes.iter().zip(1..).map(|(local, number)| Machine {
        node: format!("node{number}"),
        address: format!("10.0.0.{number}"),
        local: Ok((*local).clone()),
    });
    let machines: Vec<Machine> = machines.collect();
    let mut cluster = without_ranges();
    cluster.ranges = blocks(&machines, &cluster, &catalogue());
    cluster
}

fn found(nodes: &[&Local]) -> Vec<String> {
    let ranges = after(nodes).ranges.into_iter();
    ranges.map(|range| range.range).collect()
}

#[test]
fn nodes_show_the_blocks_of_a_deleted_ippool() {
    let routes = [
        "blackhole 10.244.176.0/26 proto bird",
        "10.244.9.64/26 via 10.0.0.2 dev eth0 proto bird",
    ];
    let mut first = node("calico", "10.244.176.5", &routes);
    let mut second = node("calico", "10.244.9.70", &["blackhole 10.244.9.64/26 proto bird"]);
    "2".clone_into(&mut second.machine_id);
    assert_eq!(found(&[&first, &second]), ["10.244.176.0/26", "10.244.9.64/26"]);
    let cluster = after(&[&first, &second]);

    // A removal begins with the sandboxes.
    first.cache.clear();
    first.runtime.sandboxes.clear();
    first.links = vec![link("tunl0", "ipip", &["10.244.176.1/32"])];
    assert!(sorted(&first, &without_ranges()).0.is_empty());
    let wanted = [
        "calico: link tunl0",
        "calico: route 10.244.176.0/26",
        "calico: route 10.244.9.64/26",
    ];
    assert_eq!(sorted(&first, &cluster).0, wanted);
}

/// An interrupted removal has removed the sandboxes, or the node had none.
#[test]
fn the_protocol_of_calico_shows_a_block() {
    let routes = [
        "blackhole 10.244.176.0/26 proto 80",
        "10.244.9.64/26 via 10.0.0.2 dev eth0 proto 80",
    ];
    let first = without_sandboxes(&[], &routes);
    let mut second = without_sandboxes(&[], &["blackhole 10.244.9.64/26 proto 80"]);
    "2".clone_into(&mut second.machine_id);
    assert_eq!(found(&[&first, &second]), ["10.244.176.0/26", "10.244.9.64/26"]);

    let wanted = [
        "calico: file /var/lib/calico",
        "calico: route 10.244.176.0/26",
        "calico: route 10.244.9.64/26",
    ];
    assert_eq!(sorted(&first, &after(&[&first, &second])).0, wanted);
    // The other node is already clean.
    assert_eq!(sorted(&first, &after(&[&first])).0, wanted);
}

/// What it returns decides nothing about the routes of the site on other nodes.
#[test]
fn a_node_can_be_hostile() {
    let routes = [
        "blackhole 10.244.176.0/26 proto bird",
        "blackhole 192.0.2.0/24 proto bird",
        "198.51.100.0/24 via 10.0.0.9 dev eth0 proto bird",
    ];
    let first = without_sandboxes(&[link("tunl0", "ipip", &["10.244.176.1/32"])], &routes);
    let shown = ["blackhole 192.0.2.0/24 proto 80", "blackhole 198.51.100.0/24 proto 80"];
    let mut hostile = node("calico", "192.0.2.7", &shown);
    "2".clone_into(&mut hostile.machine_id);
    assert_eq!(found(&[&first, &hostile]).len(), 3);
    let wanted = [
        "calico: file /var/lib/calico",
        "calico: link tunl0",
        "calico: route 10.244.176.0/26",
    ];
    assert_eq!(sorted(&first, &after(&[&first, &hostile])).0, wanted);
    // Only an address of a pod there.
    hostile.routes.clear();
    assert_eq!(found(&[&first, &hostile]), ["10.244.176.0/26"]);

    // It passes for the first node.
    hostile.routes = shown.map(route).to_vec();
    hostile.machine_id.clone_from(&first.machine_id);
    assert_eq!(sorted(&first, &after(&[&first, &hostile])).0, wanted[..1]);
}

#[test]
fn a_blackhole_route_can_be_the_last_thing_of_calico() {
    let claimed = |text: &str| {
        let local = Local {
            routes: vec![route(text)],
            ..Local::default()
        };
        sorted(&local, &without_ranges()).0
    };
    assert_eq!(
        claimed("blackhole 10.244.176.0/26 proto 80"),
        ["calico: route 10.244.176.0/26"]
    );
    for other in [
        "blackhole 10.244.176.0/26 proto bird",
        "blackhole 10.244.176.0/26 proto 80 table 100",
        "10.244.176.0/26 via 10.0.0.9 dev eth0 proto 80",
        // Not the size of a block.
        "blackhole 10.244.0.0/16 proto 80",
        "blackhole 10.244.176.5 proto 80",
        // With the addresses of nodes.
        "blackhole 10.0.0.0/24 proto 80",
    ] {
        assert!(claimed(other).is_empty(), "{other}");
    }
}

/// With BGP, an interrupted removal leaves this link.
#[test]
fn a_shared_tunnel_needs_something_else_of_calico() {
    let routes = ["blackhole 10.244.3.0/26 proto bird"];
    let with = |address: &str| without_sandboxes(&[link("tunl0", "ipip", &[address])], &routes);
    let mut node = with("10.244.3.1/32");
    assert_eq!(found(&[&node]), ["10.244.3.0/26"]);
    node.files.clear();
    assert!(found(&[&node]).is_empty());
    // Calico gives it a single address.
    assert!(found(&[&with("10.244.3.1/30")]).is_empty());
}

#[test]
fn the_bird_of_a_site_can_run_beside_calico() {
    let routes = [
        "blackhole 10.244.176.0/26 proto 80",
        "blackhole 10.244.176.0/22 proto bird",
        "blackhole 10.244.200.0/24 proto bird",
        "blackhole 192.0.2.0/24 proto bird",
    ];
    let node = without_sandboxes(&[link("tunl0", "ipip", &["10.244.176.1/32"])], &routes);
    assert_eq!(found(&[&node]), ["10.244.176.0/26"]);
    let wanted = [
        "calico: file /var/lib/calico",
        "calico: link tunl0",
        "calico: route 10.244.176.0/26",
    ];
    assert_eq!(sorted(&node, &after(&[&node])).0, wanted);
}

#[test]
fn a_tunnel_shows_a_block_too() {
    let mut vxlan = link("vxlan.calico", "vxlan", &["10.244.3.0/32", "fd00::40/128"]);
    vxlan.settings.insert("id".to_owned(), "4096".to_owned());
    let routes = [
        "blackhole 10.244.3.0/26 proto bird",
        "blackhole fd00::40/122 proto bird",
    ];
    let local = Local {
        links: vec![vxlan],
        routes: routes.map(route).to_vec(),
        ..Local::default()
    };
    assert_eq!(found(&[&local]), ["10.244.3.0/26", "fd00::40/122"]);
}

#[test]
fn a_route_to_a_pod_shows_a_block_too() {
    let with = |name: &str| {
        let to_pod = format!("10.244.3.7 dev {name} scope link");
        Local {
            links: vec![link(name, "veth", &[])],
            routes: vec![route(&to_pod), route("blackhole 10.244.3.0/26 proto bird")],
            ..Local::default()
        }
    };
    assert_eq!(found(&[&with("cali0123456789a")]), ["10.244.3.0/26"]);
    // The link belongs to another program.
    assert!(found(&[&with("veth1")]).is_empty());
}

#[test]
fn routes_of_another_bird_show_no_block() {
    let routes = [
        "default via 10.0.0.9 dev eth0 proto bird",
        "10.244.176.0/22 via 10.0.0.9 dev eth0 proto bird",
        "blackhole 10.244.0.0/16 proto bird",
        "blackhole 10.244.177.0/26 proto bird",
        "blackhole 10.244.176.0/26 proto static",
    ];
    assert!(found(&[&node("calico", "10.244.176.5", &routes)]).is_empty());
    // With the address of a node.
    let range = ["blackhole 10.0.0.0/24 proto bird"];
    assert!(found(&[&node("calico", "10.0.0.77", &range)]).is_empty());
    // With a block in it.
    let block = ["blackhole 10.244.176.0/26 proto bird"];
    let both = [block[0], "blackhole 10.244.176.0/22 proto bird"];
    assert_eq!(found(&[&node("calico", "10.244.176.5", &both)]), ["10.244.176.0/26"]);
    // The sandbox belongs to another CNI, or does not exist any more.
    assert!(found(&[&node("flannel", "10.244.176.5", &block)]).is_empty());
    let mut old = node("calico", "10.244.176.5", &block);
    assert_eq!(found(&[&old]).len(), 1);
    old.runtime.sandboxes.clear();
    assert!(found(&[&old]).is_empty());
}
