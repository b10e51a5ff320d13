//! Whether a node would lose its connections.

use super::*;

#[test]
fn the_node_stays_reachable() {
    assert_eq!(
        after(|local| local.ssh_address = Some("169.254.1.1".to_owned())),
        [
            "it would be unreachable: its address 169.254.1.1 is on the link cali0123456789a, which Calico uses / \
             connect to another address of the node: --ssh-host=node1=ADDRESS"
        ]
    );
    assert_eq!(
        after(|local| local.ssh_client = Some("10.244.0.5".to_owned())),
        [
            "this SSH connection needs the link cali0123456789a, which Calico uses / run the command on a machine \
             outside of the pod network"
        ]
    );
    // The route to another pod is less specific, and that of another table does not count.
    let found = after(|local| {
        local.ssh_client = Some("10.244.0.6".to_owned());
        let mut other = route("10.244.0.6", "cali0123456789a");
        "250".clone_into(&mut other.table);
        local.routes.push(other);
    });
    assert!(found.is_empty());
    // The kernel prefers the lower metric.
    for (metric, refusals) in [("50", 1), ("200", 0)] {
        let found = after(|local| {
            let mut other = route("default", "cali0123456789a");
            other.rest.insert("metric".to_owned(), metric.to_owned());
            local.routes[0].rest.insert("metric".to_owned(), "100".to_owned());
            local.routes.push(other);
        });
        assert_eq!(found.len(), refusals, "{metric}");
    }
}

#[test]
fn the_uplink_can_belong_to_open_vswitch() {
    let mut local = node();
    local.links = vec![
        link("eth0", "", "192.0.2.1/24"),
        link("br-ex", "openvswitch", "10.0.0.1/24"),
    ];
    let found = said(&local, "ovn-kubernetes", Mode::NodesOnly);
    assert_eq!(
        found,
        [
            "it would be unreachable: its address 10.0.0.1 is on the link br-ex, which OVN-Kubernetes uses / move the \
             address to a network card first"
        ]
    );
    // Calico does not control it.
    assert!(said(&local, "calico", Mode::NodesOnly).is_empty());
}
