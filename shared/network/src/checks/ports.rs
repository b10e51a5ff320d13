//! C17 and C22: ports of tunnels and BGP that something else uses.

use upkeep::{hint::on_node, ui::command};

use super::{Node, Scene};
use crate::{
    decide::configs::current,
    facts::{Link, Listener, Local},
    problem::Problem,
    topic::Topic,
};

/// The programs of CNIs that speak BGP.
const BGP: [&str; 4] = ["bird", "bird6", "gobgpd", "kube-router"];

fn port(link: &Link) -> Option<u16> {
    let port = link.settings.get("port").filter(|_| link.kind == "vxlan");
    port?.parse().ok()
}

/// Whether the kernel refuses to start both: tunnels on one port need different IDs, and the same way to choose the ID.
fn conflict(one: &Link, other: &Link) -> bool {
    let is_external = |link: &Link| link.settings.get("external").is_some_and(|value| value == "true");
    let id = |link: &Link| link.settings.get("id").cloned();
    one.name != other.name
        && port(one) == port(other)
        && (is_external(one) != is_external(other) || id(one) == id(other))
}

/// C22: two tunnels on one UDP port. The second one stays down.
pub fn tunnels(_: &Scene<'_>, node: &Node<'_>) -> Option<Problem> {
    let links = &node.local.links;
    let mut down = links.iter().filter(|link| port(link).is_some() && !link.is_up);
    let (tunnel, other) = down.find_map(|link| {
        let other = links.iter().find(|other| other.is_up && conflict(link, other))?;
        Some((link, other))
    })?;
    let text = format!(
        "the tunnel {} cannot start: {} uses the same UDP port {}",
        tunnel.name,
        other.name,
        port(tunnel)?
    );
    let hint = on_node(node.name, command("ip link del", [other.name.as_str()]))
        .prefixed(format!("if the CNI of {} was removed", other.name))
        .and("else change the port of one of them");
    Some(Problem::new("C22", Topic::Conflict, node.name, text).hint(hint))
}

/// C17: another program uses the port of a tunnel or of BGP.
pub fn other_process(scene: &Scene<'_>, node: &Node<'_>) -> Option<Vec<Problem>> {
    let local = node.local;
    let down = local.links.iter().filter(|link| !link.is_up);
    let tunnels = down.filter_map(|link| {
        let port = port(link)?;
        let process = process(local, "udp", port)?;
        Some((format!("the tunnel {}", link.name), port, process))
    });
    let bgp = uses_bgp(scene, local).then(|| process(local, "tcp", 179)).flatten();
    let bgp = bgp.filter(|process| !BGP.contains(process));
    let bgp = bgp.map(|process| ("BGP".to_owned(), 179, process));
    let problems = tunnels.chain(bgp).map(|(what, port, process)| {
        let text = format!("{what} cannot start: the process {process} uses port {port}");
        let hint = "stop the process, or change its port";
        Problem::new("C17", Topic::Conflict, node.name, text).hint(hint)
    });
    Some(problems.collect())
}

fn process<'a>(local: &'a Local, protocol: &str, port: u16) -> Option<&'a str> {
    let is_it = |listener: &&Listener| listener.protocol == protocol && listener.port == port;
    let mut found = local.listeners.iter().filter(is_it);
    found.find_map(|listener| listener.process.as_deref())
}

/// Calico connects its nodes by BGP unless it uses only VXLAN.
fn uses_bgp(scene: &Scene<'_>, local: &Local) -> bool {
    let is_calico = current(local).is_some_and(|config| config.plugins.iter().any(|plugin| plugin.kind == "calico"));
    let agents = scene.catalogue.entry("calico").map(|entry| scene.agents(entry));
    let mut backends = agents
        .into_iter()
        .flatten()
        .map(|agent| agent.env.get("CALICO_NETWORKING_BACKEND"));
    is_calico && backends.any(|backend| backend.is_some_and(|backend| backend == "bird"))
}

#[cfg(test)]
mod tests {
    use super::{
        super::testing::{Case, agent, link, with_calico, with_flannel},
        *,
    };

    fn vxlan(name: &str, settings: &[(&str, &str)], is_up: bool) -> Link {
        let settings = settings
            .iter()
            .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
        Link {
            settings: settings.collect(),
            is_up,
            ..link(name, "vxlan", &[])
        }
    }

    #[test]
    fn c22_two_tunnels_on_one_port() {
        let found = |settings: &[(&str, &str)], is_up: bool| {
            let mut local = with_flannel();
            local.links.push(vxlan("cilium_vxlan", settings, is_up));
            Case::of(local).found("C22")
        };
        let external = [("port", "8472"), ("external", "true"), ("id", "0")];
        assert_eq!(
            found(&external, false)[0].evidence,
            "node node1: the tunnel cilium_vxlan cannot start: flannel.1 uses the same UDP port 8472"
        );
        assert!(found(&external, true).is_empty());
        assert!(found(&[("port", "8472"), ("id", "2")], false).is_empty(), "another ID");
        assert!(found(&[("port", "4789"), ("external", "true")], false).is_empty());
    }

    #[test]
    fn c17_another_program_uses_the_port() {
        let listener = |protocol: &str, port: u16, process: &str| Listener {
            protocol: protocol.to_owned(),
            port,
            process: Some(process.to_owned()),
        };
        let mut local = with_calico();
        local.links.push(vxlan("vxlan.calico", &[("port", "4789")], false));
        assert!(Case::of(local.clone()).found("C17").is_empty());
        local.listeners = vec![listener("udp", 4789, "openvpn"), listener("tcp", 179, "bgpd")];
        let mut case = Case::of(local);
        let found = case.found("C17");
        assert_eq!(found.len(), 1);
        assert!(
            found[0]
                .evidence
                .ends_with("vxlan.calico cannot start: the process openvpn uses port 4789")
        );
        let mut calico = agent("calico-node");
        calico
            .env
            .insert("CALICO_NETWORKING_BACKEND".to_owned(), "bird".to_owned());
        case.cluster.agents = vec![calico];
        assert!(
            case.found("C17")
                .iter()
                .any(|finding| finding.evidence.contains("BGP cannot start"))
        );
    }
}
