//! Sends packets, and reads the counters that show where they have arrived or were dropped.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Instant,
};

use futures::future::join_all;
use upkeep::ssh::sections;

use super::{
    Probe,
    causes::dropping,
    facts::{Answer, BURST, Filters, KNOCKS, Kind, Node, Packet, Targets},
    parse,
};

/// How many of its lost packets a node repeats in a burst.
const FOLLOWED: usize = 3;

/// In seconds: the wait for an answer in the first try, and in the second one.
pub const QUICK: u8 = 1;
pub const PATIENT: u8 = 2;

/// A packet, and its place in the list of all.
type Numbered<'a> = (usize, &'a Packet<'a>);
/// The exit code and the output for each number.
type Results = BTreeMap<usize, (String, String)>;

impl Packet<'_> {
    /// The same in each try, while its pods stay.
    pub fn key(&self) -> (String, String) {
        (self.from.0.name.clone(), self.line(0))
    }
}

impl Probe<'_> {
    /// Gives each node its lines.
    async fn each<'n>(&self, function: &str, lines: impl Iterator<Item = (&'n Node, String)>) -> Results {
        let mut inputs: BTreeMap<&str, String> = BTreeMap::new();
        lines.for_each(|(node, line)| inputs.entry(&node.name).or_default().push_str(&line));
        let outputs = join_all(inputs.iter().map(|(node, input)| self.call(node, function, input))).await;
        let all = outputs.iter().flatten().flat_map(|output| sections(output));
        all.filter_map(|one| {
            Some((
                one.name.parse().ok()?,
                (one.kind, String::from_utf8_lossy(one.content).into_owned()),
            ))
        })
        .collect()
    }

    /// What the senders see.
    pub(super) async fn answers(&self, packets: &[Numbered<'_>], seconds: u8) -> Vec<Answer> {
        let results: Results = self
            .each(
                &format!("send {KNOCKS} {seconds}"),
                packets
                    .iter()
                    .map(|(number, packet)| (packet.from.0, packet.line(*number))),
            )
            .await;
        packets
            .iter()
            .map(|(number, packet)| match results.get(number) {
                Some((code, text)) => parse::answer(packet, code, text),
                None => Answer::Unknown("its pod has ended, or its node did not answer".to_owned()),
            })
            .collect()
    }

    /// In one round, each counter of a pod has only one sender. `worked` has the lines that need no second try.
    pub(super) async fn send(
        &self,
        packets: &[Packet<'_>],
        worked: &BTreeSet<(String, String)>,
        seconds: u8,
    ) -> Vec<Answer> {
        let mut answers: Vec<Answer> = packets
            .iter()
            .map(|packet| {
                if worked.contains(&packet.key()) {
                    Answer::Works
                } else {
                    Answer::Lost
                }
            })
            .collect();
        let mut left: Vec<Numbered<'_>> = packets
            .iter()
            .enumerate()
            .filter(|(number, _)| answers[*number] == Answer::Lost)
            .collect();
        while !left.is_empty() {
            let (mut counters, mut receivers) = (BTreeSet::new(), Vec::<(&Node, String)>::new());
            let round: Vec<Numbered<'_>> = left
                .extract_if(.., |(number, packet)| {
                    let (Kind::Tcp | Kind::Udp, Some((node, pod))) = (packet.kind, packet.to) else {
                        return true;
                    };
                    let is_free: bool = counters.insert((&pod.process, packet.kind == Kind::Tcp));
                    receivers.extend(is_free.then(|| (node, format!("{number} {}\n", pod.process))));
                    is_free
                })
                .collect();
            let count = async || self.each("arrivals", receivers.iter().cloned()).await;
            let (before, seen, after) = (count().await, self.answers(&round, seconds).await, count().await);
            for ((number, packet), answer) in round.into_iter().zip(seen) {
                let counts = [&before, &after].map(|all| parse::arrivals(packet, &all.get(&number)?.1));
                answers[number] = match (answer, counts) {
                    (Answer::Sent, [Some(before), Some(after)]) if after.saturating_sub(before) >= KNOCKS => {
                        Answer::Works
                    }
                    (Answer::Sent, [Some(_), Some(_)]) => Answer::Lost,
                    (Answer::Sent, _) => Answer::Unknown("cannot read the counters of its receiver".to_owned()),
                    (answer, _) => answer,
                };
            }
            // Where a ping gets lost, the report leaves out the others.
            let lost = packets
                .iter()
                .zip(&answers)
                .filter(|(packet, answer)| packet.kind == Kind::PodToPod && **answer == Answer::Lost);
            let cut: BTreeSet<_> = lost
                .map(|(packet, _)| (packet.from.1.address, packet.address))
                .collect();
            left.retain(|(_, packet)| !cut.contains(&(packet.from.1.address, packet.address)));
        }
        answers
    }

    /// For each node, the rules that drop these packets.
    pub(super) async fn follow(&self, nodes: &[Node], targets: &Targets, lost: &[&Packet<'_>]) -> Vec<Option<Filters>> {
        let addresses: String = targets
            .service
            .iter()
            .chain(&targets.dns)
            .map(|address| format!("{}\n", address.ip()))
            .collect();
        let read = async || -> Vec<Option<Filters>> {
            join_all(nodes.iter().map(async |node| {
                Some(parse::filters(
                    &self.call(&node.name, "filters", &addresses).await.ok()?,
                ))
            }))
            .await
        };
        let lines = nodes.iter().flat_map(|node| {
            let own = lost.iter().filter(|packet| packet.from.0.name == node.name);
            own.take(FOLLOWED).map(move |packet| (node, packet.line(0)))
        });
        let (before, began) = (read().await, Instant::now());
        self.each(&format!("burst {BURST} {QUICK}"), lines).await;
        let (took, after) = (began.elapsed(), read().await);
        // The pause shows whether other traffic raises the same counter.
        let has_risen = |(before, after): (&Filters, &Filters)| {
            after.drops.iter().any(|(rule, count)| {
                before
                    .drops
                    .get(rule)
                    .is_some_and(|old| count.saturating_sub(*old) >= BURST / 2)
            })
        };
        if before
            .iter()
            .zip(&after)
            .filter_map(|(before, after)| before.as_ref().zip(after.as_ref()))
            .any(has_risen)
        {
            tokio::time::sleep(took).await;
        }
        before
            .into_iter()
            .zip(after)
            .zip(read().await)
            .map(|((before, after), last)| Some(dropping([before?, after?, last?])))
            .collect()
    }
}
