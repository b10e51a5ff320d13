//! Sends real packets through the pod network, and names where they stop.
//!
//! [`targets`] and [`parse`] read [`facts`], [`plan`] chooses the packets, and [`causes`] and [`report`] explain the lost ones.

mod causes;
mod facts;
mod parse;
mod plan;
mod report;
mod targets;
#[cfg(test)]
mod tests;

use std::time::Duration;

use futures::{StreamExt as _, future::join_all, stream};
use upkeep::{
    Error, Result,
    finding::Level,
    pods::Role,
    ssh::{Script, sections},
    ui::Ui,
};

use self::{
    causes::Network,
    facts::{Answer, Filters, Node, Packet, Targets},
    report::unread,
};
pub use self::{
    facts::Kind,
    report::{Report, Sent},
};
use crate::{access::Access, decide::unread::Unread, gather::cluster::Reader};

const SCRIPT: Script = Script::on_node(include_str!("probe.sh"));
/// How many temporary pods start at the same time.
const AT_ONCE: usize = 32;

/// The caller deletes the temporary pods of `access` afterwards.
pub struct Probe<'a> {
    pub access: &'a Access,
    pub ui: &'a Ui,
    /// For each script, and for the start of a pod.
    pub limit: Duration,
    pub kinds: &'a [Kind],
    pub nodes: &'a [&'a str],
    /// A node that has to start a new pod, even if it runs a suitable one.
    pub fresh: Option<&'a str>,
}

impl Probe<'_> {
    pub async fn run(&self) -> Result<Report> {
        let (live, reader) = (self.ui.live(), Reader::new(self.access.api()?));
        live.set("sending packets");
        let mut targets = targets::read(&reader).await;
        let mut gaps: Vec<Unread> = reader
            .unread()
            .into_iter()
            .map(|(what, why)| {
                unread(
                    format!("no packet was sent: cannot read {what}: {why}"),
                    "the ClusterRole kubectl-cni-purge allows that",
                )
            })
            .collect();
        if !gaps.is_empty() {
            return Ok(Report {
                unread: gaps,
                ..Report::default()
            });
        }
        for (kind, address, name) in [
            (Kind::Service, targets.service, "kubernetes"),
            (Kind::Dns, targets.dns, "with the label k8s-app=kube-dns"),
        ] {
            if self.kinds.contains(&kind) && address.is_none() {
                gaps.push(Unread {
                    level: Level::Info,
                    ..unread(format!("there is no IPv4 Service {name} to probe"), "")
                });
            }
        }
        let mut nodes = self.look(&targets, &mut gaps).await;
        if self.add_pods(&nodes, &mut targets, &mut gaps).await {
            nodes = self.look(&targets, &mut gaps).await;
        }
        let mut answers = self.send(&nodes, &targets).await;
        // A pod can have ended meanwhile. The second round also shows which rules count the packets.
        if answers.iter().any(|answer| *answer != Answer::Works) {
            live.set("following the lost packets");
            nodes = self.look(&targets, &mut gaps).await;
            answers = self.send_counted(&mut nodes, &targets).await;
        }
        let network = Network::new(&nodes, &targets);
        let mut report = network.report(&network.packets(self.kinds), &answers);
        let is_named = |node: &Node, gaps: &[Unread]| {
            gaps.iter()
                .any(|gap| gap.evidence.starts_with(&format!("{}: ", node.name)))
        };
        for node in nodes
            .iter()
            .filter(|node| self.lacks_pod(node, &targets) && !is_named(node, &gaps))
        {
            report.unread.push(unread(
                format!("{}: found no pod with an IPv4 address to send from", node.name),
                "",
            ));
        }
        report.unread.extend(gaps);
        Ok(report)
    }

    async fn call(&self, node: &str, function: &str, input: &str) -> Result<Vec<u8>> {
        let host = self.access.host(node).ok_or_else(|| Error::failed("it was not read"))?;
        let output = host
            .succeed(SCRIPT, format!("{function}\n{input}").as_bytes(), self.limit)
            .await;
        output.map_err(|error| Error::failed(error.to_string()).hint(&error.evidence().next))
    }

    async fn look(&self, targets: &Targets, gaps: &mut Vec<Unread>) -> Vec<Node> {
        let each = self.nodes.iter().map(async |name| {
            self.call(name, "look", "")
                .await
                .map(|output| parse::node(name, &output, targets))
        });
        let mut nodes: Vec<Node> = Vec::new();
        for node in join_all(each).await {
            match node.map_err(|error| unread(error.to_string(), error.hints().join("; "))) {
                Ok(node) => nodes.push(node),
                Err(gap) if gaps.contains(&gap) => {}
                Err(gap) => gaps.push(gap),
            }
        }
        nodes
    }

    fn lacks_pod(&self, node: &Node, targets: &Targets) -> bool {
        !node
            .sandboxes
            .iter()
            .any(|one| one.pod.is_own || (self.fresh != Some(&node.name) && targets.is_open(one)))
    }

    /// Returns whether it has started any.
    async fn add_pods(&self, nodes: &[Node], targets: &mut Targets, gaps: &mut Vec<Unread>) -> bool {
        let Some(pods) = &self.access.pods else { return false };
        let (before, empty) = (
            targets.pods.len(),
            nodes.iter().filter(|node| self.lacks_pod(node, targets)),
        );
        let started = stream::iter(empty).map(async |node| {
            (
                &node.name,
                pods.start(&node.name, Role::Network, self.limit, self.limit * 6).await,
            )
        });
        let started: Vec<(&String, Result<_>)> = started.buffered(AT_ONCE).collect().await;
        for (node, pod) in started {
            match pod {
                Ok(pod) => targets.pods.extend(targets::pod(pod, true)),
                Err(error) => gaps.push(unread(
                    format!("{node}: no pod to send from: {error}"),
                    error.hints().join("; "),
                )),
            }
        }
        targets.pods.len() > before
    }

    /// The answers to [`Network::packets`], in their order.
    async fn send(&self, nodes: &[Node], targets: &Targets) -> Vec<Answer> {
        let packets = Network::new(nodes, targets).packets(self.kinds);
        let each = packets
            .chunk_by(|a, b| a.from.0.name == b.from.0.name)
            .map(|own| self.send_from(own));
        join_all(each).await.concat()
    }

    async fn send_from(&self, packets: &[Packet<'_>]) -> Vec<Answer> {
        let input: String = packets
            .iter()
            .enumerate()
            .map(|(number, packet)| packet.line(number))
            .collect();
        let output = match self.call(&packets[0].from.0.name, "send", &input).await {
            Ok(output) => output,
            Err(error) => return vec![Answer::Unknown(error.to_string()); packets.len()],
        };
        let results = sections(&output);
        let answer = |(number, packet): (usize, &Packet<'_>)| match results
            .iter()
            .find(|result| result.name == number.to_string())
        {
            Some(result) => parse::answer(packet, &result.kind, &String::from_utf8_lossy(result.content)),
            None => Answer::Unknown("its pod has ended".to_owned()),
        };
        packets.iter().enumerate().map(answer).collect()
    }

    async fn send_counted(&self, nodes: &mut [Node], targets: &Targets) -> Vec<Answer> {
        let addresses: String = [targets.service, targets.dns]
            .iter()
            .flatten()
            .map(|address| format!("{}\n", address.ip()))
            .collect();
        let read = async |nodes: &[Node]| -> Vec<Option<Filters>> {
            join_all(nodes.iter().map(async |node| {
                Some(parse::filters(
                    &self.call(&node.name, "filters", &addresses).await.ok()?,
                ))
            }))
            .await
        };
        let (before, answers, after) = (read(nodes).await, self.send(nodes, targets).await, read(nodes).await);
        for (node, (before, after)) in nodes.iter_mut().zip(before.into_iter().zip(after)) {
            node.filters = before.zip(after).map(|(before, mut after)| {
                after
                    .drops
                    .iter_mut()
                    .for_each(|(rule, count)| *count = count.saturating_sub(*before.drops.get(rule).unwrap_or(&0)));
                after
            });
        }
        answers
    }
}
