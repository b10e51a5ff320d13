//! Asks nodes the open questions of a diagnosis, with one call for each round.

use std::{
    collections::BTreeSet,
    time::{Duration, Instant},
};

use futures::future::join_all;
use jiff::Timestamp;
use serde_json::{Value, json};
use upkeep::{
    record,
    ssh::{Evidence, Host, HostError, Script},
};

use super::{NodeDiagnosis, Reading, View, changes::records::Records, components::RUNTIMES, reading::Question};

pub(super) const READ: Script = Script::on_node(include_str!("read.sh")).reading();
const LIMIT: Duration = Duration::from_secs(20);
/// Another node is only for a comparison.
const OTHER_LIMIT: Duration = Duration::from_secs(6);
/// Each round follows one more reference: a unit names a file, which names a kubeconfig, which names a server.
const ROUNDS: usize = 60;
/// The largest factor of the time limits on a slow node.
const SLOWEST: u32 = 10;
/// The questions that can wait for a time limit. They run side by side.
const SLOW: [&str; 10] = [
    "url", "api", "server", "pods", "images", "runtime", "docker", "default", "largest", "metrics",
];

/// A node, and what it has answered.
pub(super) struct Source<'a> {
    host: &'a Host,
    pub reading: Reading,
    limit: Duration,
    /// The questions that join the first call. They save rounds, and show the state of one moment.
    expected: BTreeSet<Question>,
    pub asked: BTreeSet<Question>,
}

/// Diagnoses a node as root. `others` are read only after a symptom, and the best one for a comparison comes first.
///
/// # Errors
/// The node cannot be read.
pub async fn examine(host: &Host, others: &[Host], view: &View) -> Result<NodeDiagnosis, HostError> {
    let decide = |node: &Reading, others: &[Reading]| {
        let readings: Option<Value> = record::is_on().then(|| json!([node, others, view]));
        (NodeDiagnosis::of(node, others, view), readings)
    };
    let (diagnosis, readings) = read(host, others, decide).await?;
    if let Some((fault, readings)) = diagnosis.fault.as_ref().zip(readings) {
        let file: &str = fault
            .file
            .iter()
            .flat_map(|path| path.rsplit('/'))
            .next()
            .unwrap_or_default();
        record::save(&format!("node-{}-{}-{file}", fault.component, fault.id), &readings);
    }
    Ok(diagnosis)
}

/// Saves the record of a node if it works. Nothing depends on that, so it reports no error.
pub async fn keep_record(host: &Host) {
    let view = View {
        takes_inventory: true,
        ..View::default()
    };
    if let Ok(NodeDiagnosis {
        inventory: Some(inventory),
        ..
    }) = examine(host, &[], &view).await
    {
        inventory.save();
    }
}

/// Whether the kubelet of a node starts while swap is on.
///
/// # Errors
/// The node cannot be read.
pub async fn allows_swap(host: &Host) -> Result<bool, HostError> {
    read(host, &[], |own, _| own.allows_swap()).await
}

/// Repeats a decision until it has no open question.
///
/// # Errors
/// The node cannot be read.
pub async fn read<T>(host: &Host, others: &[Host], decide: impl Fn(&Reading, &[Reading]) -> T) -> Result<T, HostError> {
    let others = others.iter().map(|other| Source {
        limit: OTHER_LIMIT,
        ..Source::new(other, usual())
    });
    settle(&mut Source::new(host, usual()), others.collect(), decide).await
}

/// The same. Another node that fails is left out.
pub(super) async fn settle<T>(
    own: &mut Source<'_>,
    mut others: Vec<Source<'_>>,
    decide: impl Fn(&Reading, &[Reading]) -> T,
) -> Result<T, HostError> {
    for _ in 0..ROUNDS {
        let readings: Vec<Reading> = others.iter().map(|other| other.reading.clone()).collect();
        let decision: T = decide(&own.reading, &readings);
        let mut open: Vec<BTreeSet<Question>> = [&own.reading]
            .into_iter()
            .chain(&readings)
            .map(Reading::take_open)
            .collect();
        if open.iter().all(BTreeSet::is_empty) {
            tracing::trace!("readings: {}", json!([own.reading, readings]));
            return Ok(decision);
        }
        // A quick answer often makes a slow question needless, and the others then wait at the same time.
        if !open.iter().flatten().all(is_slow) {
            open.iter_mut()
                .for_each(|questions| questions.retain(|question| !is_slow(question)));
        }
        let of_own: BTreeSet<Question> = open.remove(0);
        let of_others = others
            .into_iter()
            .zip(open)
            .map(async |(mut other, open)| other.ask(open).await.is_ok().then_some(other));
        let (asked, answering) = futures::join!(own.ask(of_own), join_all(of_others));
        asked?;
        others = answering.into_iter().flatten().collect();
    }
    Err(HostError::Script(Evidence {
        node: own.host.node().to_owned(),
        said: "its output is not complete".to_owned(),
        next: upkeep::hint::Hints::default(),
    }))
}

fn is_slow((function, _): &Question) -> bool {
    SLOW.contains(function)
}

impl<'a> Source<'a> {
    pub fn new(host: &'a Host, expected: BTreeSet<Question>) -> Self {
        Self {
            host,
            reading: Reading::new(host),
            limit: LIMIT,
            expected,
            asked: BTreeSet::new(),
        }
    }

    async fn ask(&mut self, mut open: BTreeSet<Question>) -> Result<(), HostError> {
        if open.is_empty() {
            return Ok(());
        }
        let is_first: bool = self.asked.is_empty();
        open.append(&mut self.expected);
        let line = |(function, argument): &Question| format!("{function} {argument}");
        let (slow, quick): (Vec<&Question>, Vec<&Question>) = open.iter().partition(|question| is_slow(question));
        let pace: u32 = self.reading.pace;
        let mut lines: Vec<String> = vec![pace.to_string()];
        lines.extend(quick.into_iter().map(line));
        lines.push("&".to_owned());
        lines.extend(slow.iter().copied().map(line));
        let words: Vec<&str> = lines.iter().map(String::as_str).collect();
        tracing::debug!("node {}: one call with {} questions", self.host.node(), open.len());
        let began = Instant::now();
        let output: Vec<u8> = self.host.call(READ, &words, b"", self.limit * pace).await?;
        self.reading.add(&output);
        if open.contains(&("machine", String::new())) {
            let machine: &str = self.reading.ask("machine", "").unwrap_or_default();
            self.reading.records = Records::load(self.host.node(), machine);
        }
        if is_first && slow.is_empty() {
            self.reading.skew = self.reading.now() - Timestamp::now().as_second();
            self.reading.pace = pace_after(began.elapsed());
        }
        self.asked.append(&mut open);
        Ok(())
    }
}

/// An idle node answers the first questions within a second. On a busy one, a usual limit would look like a hang.
fn pace_after(first_round: Duration) -> u32 {
    u32::try_from(first_round.as_secs() + 1).map_or(SLOWEST, |pace| pace.min(SLOWEST))
}

fn usual() -> BTreeSet<Question> {
    let plain = ["clock", "socket", "processes", "addresses", "listeners"].map(|name| (name, ""));
    plain
        .into_iter()
        .chain([("kernel", "uptime"), ("unit", "kubelet"), ("program", "curl")])
        .chain(RUNTIMES.map(|unit| ("unit", unit)))
        .map(|(name, argument)| (name, argument.to_owned()))
        .collect()
}
