//! C14: packets that are too large for the network between the nodes. Small ones arrive, so connections start and hang.

use upkeep::{
    finding::Severity,
    hint::{Hints, say},
};

use super::{Node, Scene, steps::restart_agent};
use crate::{
    facts::{Link, Local},
    problem::Problem,
    topic::Topic,
};

/// The beginnings of the names of tunnels, and how many bytes each adds to a packet. Cilium and Open vSwitch limit the size
/// of packets in another way, so their tunnels are not listed.
static TUNNELS: [(&str, u64); 8] = [
    ("flannel-v6.", 70),
    ("flannel.ipip", 20),
    ("flannel.", 50),
    ("vxlan.calico", 50),
    ("vxlan-v6.calico", 70),
    ("tunl0", 20),
    ("wireguard.cali", 60),
    ("wg-v6.cali", 80),
];

/// How many bytes a tunnel adds to a packet. Nothing for other links.
pub fn overhead(link: &Link) -> Option<u64> {
    let tunnel = TUNNELS.iter().find(|(name, _)| link.name.starts_with(name));
    tunnel.filter(|_| link.is_up).map(|(_, bytes)| *bytes)
}

/// C14: see above.
pub fn tunnels(scene: &Scene<'_>, node: &Node<'_>) -> Option<Vec<Problem>> {
    let local = node.local;
    let tunnels = local.links.iter().filter_map(|link| Some((link, overhead(link)?)));
    let problems = tunnels.filter_map(|(tunnel, overhead)| {
        let card = below(local, tunnel)?;
        let largest = card.mtu.checked_sub(overhead)?;
        (tunnel.mtu > largest).then(|| {
            let text = format!(
                "large packets get lost: {} has MTU {}, but {} allows only {largest}",
                tunnel.name, tunnel.mtu, card.name
            );
            Problem::new("C14", Topic::Mtu, node.name, text)
                .severity(Severity::Warning)
                .hint(hint(scene, node, tunnel, largest))
        })
    });
    Some(problems.collect())
}

/// The link that carries the packets of a tunnel.
fn below<'a>(local: &'a Local, tunnel: &Link) -> Option<&'a Link> {
    let by_name = |name: &str| local.links.iter().find(|link| link.name == name);
    if let Some(name) = tunnel.settings.get("link").or_else(|| tunnel.settings.get("dev")) {
        return by_name(name);
    }
    let mut routes = local.routes.iter();
    let default = routes.find(|route| route.destination == "default" && route.table == "main" && !route.is_v6)?;
    by_name(default.device.as_deref()?)
}

fn hint(scene: &Scene<'_>, node: &Node<'_>, tunnel: &Link, largest: u64) -> Hints {
    match tunnel.name.starts_with("flannel") {
        true => restart_agent(scene, node.name, "Flannel", "measures the MTU again"),
        false => say(format!(
            "set the MTU to {largest} or less: veth_mtu in the ConfigMap calico-config, or spec.calicoNetwork.mtu of the \
             Installation"
        )),
    }
}

#[cfg(test)]
mod tests {
    use super::super::testing::{Case, link, with_calico, with_flannel};
    use crate::facts::Route;
    use upkeep::finding::Finding;

    fn flannel(mtu: u64) -> Vec<Finding> {
        let mut local = with_flannel();
        for link in local.links.iter_mut().filter(|link| link.name == "flannel.1") {
            link.mtu = mtu;
        }
        Case::of(local).found("C14")
    }

    #[test]
    fn c14_the_tunnel_adds_a_header() {
        assert_eq!(
            flannel(1500)[0].evidence,
            "node node1: large packets get lost: flannel.1 has MTU 1500, but eth0 allows only 1450"
        );
        assert!(flannel(1450).is_empty());
    }

    #[test]
    fn c14_ipip_uses_the_default_route() {
        let mut local = with_calico();
        local.links.push(link("tunl0", "ipip", &["10.244.1.0/32"]));
        assert!(Case::of(local.clone()).found("C14").is_empty(), "unknown route");
        local.routes = vec![Route {
            destination: "default".to_owned(),
            device: Some("eth0".to_owned()),
            table: "main".to_owned(),
            ..Route::default()
        }];
        assert!(
            Case::of(local.clone()).found("C14")[0]
                .evidence
                .ends_with("eth0 allows only 1480")
        );
        for link in local.links.iter_mut().filter(|link| link.name == "tunl0") {
            link.is_up = false;
        }
        assert!(Case::of(local).found("C14").is_empty());
    }
}
