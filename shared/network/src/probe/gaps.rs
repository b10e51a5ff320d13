//! What a probe has not sent, and what it has not read. Pure.

use std::collections::BTreeMap;

use upkeep::{finding::Severity, ui::list};

use super::{
    causes::Network,
    facts::{Kind, Lack, Packet},
    report::{Report, unread},
};
use crate::{decide::unread::Unread, problem::Problem, topic::Topic};

impl<'a> Network<'a> {
    /// The rule that has dropped a packet can be among these.
    pub(super) fn unread_filters(&self) -> Vec<Unread> {
        let mut nodes: BTreeMap<(&str, Lack), Vec<&str>> = BTreeMap::new();
        for node in self.nodes {
            let programs: Vec<(&str, Lack)> = match &node.filters {
                Some(filters) => Vec::from_iter(filters.failed.iter().map(|(name, lack)| (name.as_str(), *lack))),
                None => vec![("the script", Lack::Incomplete)],
            };
            programs
                .into_iter()
                .for_each(|program| nodes.entry(program).or_default().push(&node.name));
        }
        let each = nodes.into_iter().map(|((program, lack), names)| {
            let why: &str = match lack {
                Lack::NotInstalled => "is not installed",
                Lack::Incomplete => "does not show all",
            };
            Unread {
                severity: Severity::Info,
                ..unread(
                    format!("{}: the rules that drop packets; {program} {why}", list(names, 5)),
                    "",
                )
            }
        });
        each.collect()
    }

    /// What was not sent: to a server that a node does not resolve, and to a name server outside of the cluster.
    pub(super) fn add_unsent(&self, packets: &[Packet<'a>], report: &mut Report) {
        if let Some(server) = &self.targets.outside {
            let nodes: Vec<String> = self
                .nodes
                .iter()
                .filter(|node| server.address().or(node.outside).is_none() && !node.is_outside_unread)
                .map(|node| node.name.clone())
                .collect();
            let unknown = self
                .nodes
                .iter()
                .filter(|node| server.address().is_none() && node.is_outside_unread);
            let unknown: Vec<&str> = unknown.map(|node| node.name.as_str()).collect();
            if !unknown.is_empty() {
                report.unread.push(unread(
                    format!(
                        "{}: the address of {}; getent fails, or gives no response in time",
                        list(&unknown, 5),
                        server.host
                    ),
                    "check /etc/resolv.conf there, or give --probe-to an address",
                ));
            }
            if !nodes.is_empty() {
                let text: String = format!("the node itself cannot resolve {}", server.host);
                report.problems.extend(nodes.iter().map(|node| {
                    Problem::new(Kind::Outside.check(), Topic::LostOutside, node, &text)
                        .hint("check the name, and /etc/resolv.conf there")
                }));
            } else if unknown.is_empty() && !packets.iter().any(|packet| packet.kind == Kind::Outside) {
                report.unread.push(unread(
                    format!("no pod has an address from which it can connect to {server}"),
                    "",
                ));
            }
        }
        let mut senders = packets
            .iter()
            .filter(|packet| packet.kind == Kind::Dns && self.name_server(packet.from).is_none());
        if let Some((pod, server)) =
            senders.find_map(|packet| Some((&packet.from.1.pod, packet.from.1.resolver.servers.first()?)))
        {
            let text: String = format!(
                "pod {pod} uses the name server {server}, outside of the cluster; the probe has asked the Service instead"
            );
            report.unread.push(Unread {
                severity: Severity::Info,
                ..unread(
                    text,
                    "if its kubelet has another clusterDNS by now, create the pod again",
                )
            });
        }
    }
}
