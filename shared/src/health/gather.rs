//! Asks nodes the open questions of a diagnosis.

use std::{
    collections::BTreeSet,
    time::{Duration, Instant},
};

use futures::{StreamExt as _, TryStreamExt as _, future::join_all, stream};
use jiff::Timestamp;

use super::{Diagnosis, Reading, View, parts::RUNTIMES, reading::Question};
use crate::ssh::{Evidence, Host, HostError, Script};

pub(super) const READ: Script = Script::clean_on_node(include_str!("read.sh")).reading();
const LIMIT: Duration = Duration::from_secs(20);
/// Another node is only for a comparison.
const OTHER_LIMIT: Duration = Duration::from_secs(6);
/// Each round follows one more reference: a unit names a file, which names a kubeconfig, which names a server.
const ROUNDS: usize = 60;
/// The largest factor of the time limits on a slow node.
const SLOWEST: u32 = 10;
/// sshd allows ten sessions in one connection.
const AT_ONCE: usize = 5;
/// The questions that can wait for a time limit. Each gets its own call.
const SLOW: [&str; 8] = [
    "url", "api", "pods", "images", "runtime", "docker", "default", "largest",
];

/// Diagnoses a node as root. `others` are read only after a symptom, and the best one for a comparison comes first.
///
/// # Errors
/// The node cannot be read.
pub async fn examine(host: &Host, others: &[Host], view: &View) -> Result<Diagnosis, HostError> {
    read(host, others, |own, others| Diagnosis::of(own, others, view)).await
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
    let mut own: Reading = Reading::new(host);
    let mut others: Vec<&Host> = others.iter().collect();
    let mut readings: Vec<Reading> = others.iter().copied().map(Reading::new).collect();
    for _ in 0..ROUNDS {
        let decision: T = decide(&own, &readings);
        let mut open: Vec<BTreeSet<Question>> = [&own].into_iter().chain(&readings).map(Reading::take_open).collect();
        // A quick answer often makes a slow question needless, and the others then wait at the same time.
        if !open.iter().flatten().all(is_slow) {
            open.iter_mut()
                .for_each(|questions| questions.retain(|question| !is_slow(question)));
        }
        let of_own: BTreeSet<Question> = open.remove(0);
        let each = others.iter().zip(&mut readings).zip(open);
        let (asked, results) = futures::join!(
            ask(host, &mut own, of_own, LIMIT),
            join_all(each.map(|((other, reading), open)| ask(other, reading, open, OTHER_LIMIT)))
        );
        if asked? == 0 && results.iter().all(|result| *result == Ok(0)) {
            tracing::trace!("readings: {}", serde_json::json!([own, readings]));
            return Ok(decision);
        }
        let all = others.into_iter().zip(readings).zip(results);
        (others, readings) = all.filter_map(|(pair, result)| result.is_ok().then_some(pair)).unzip();
    }
    Err(HostError::Script(Evidence {
        node: host.node().to_owned(),
        said: "its output is not complete".to_owned(),
        next: String::new(),
    }))
}

fn is_slow((function, _): &Question) -> bool {
    SLOW.contains(function)
}

/// Returns the number of questions.
async fn ask(
    host: &Host,
    reading: &mut Reading,
    mut open: BTreeSet<Question>,
    limit: Duration,
) -> Result<usize, HostError> {
    let is_first: bool = reading.answers.is_empty() && !open.is_empty();
    if is_first {
        open.extend(usual());
    }
    let count: usize = open.len();
    let (slow, quick): (Vec<Question>, Vec<Question>) = open.into_iter().partition(is_slow);
    let calls = slow.chunks(1).chain((!quick.is_empty()).then_some(quick.as_slice()));
    let calls = Vec::from_iter(calls.map(|questions| call(host, questions, reading.pace, limit)));
    let began = Instant::now();
    let outputs: Vec<Vec<u8>> = stream::iter(calls).buffer_unordered(AT_ONCE).try_collect().await?;
    outputs.iter().for_each(|output| reading.add(output));
    if is_first {
        reading.skew = reading.now() - Timestamp::now().as_second();
        reading.pace = pace(began.elapsed());
    }
    Ok(count)
}

/// An idle node answers the first questions within a second. On a busy one, a usual limit would look like a hang.
fn pace(first_round: Duration) -> u32 {
    u32::try_from(first_round.as_secs() + 1).map_or(SLOWEST, |pace| pace.min(SLOWEST))
}

async fn call(host: &Host, questions: &[Question], pace: u32, limit: Duration) -> Result<Vec<u8>, HostError> {
    let asked = questions.iter().map(|(name, argument)| format!("{name} {argument}"));
    let lines: Vec<String> = [pace.to_string()].into_iter().chain(asked).collect();
    let words: Vec<&str> = lines.iter().map(String::as_str).collect();
    host.call(READ, &words, b"", limit * pace).await
}

/// These save rounds, and show the state of one moment.
fn usual() -> impl Iterator<Item = Question> {
    let plain = ["clock", "socket", "processes", "addresses", "listeners"].map(|name| (name, ""));
    plain
        .into_iter()
        .chain([("kernel", "uptime"), ("unit", "kubelet"), ("program", "curl")])
        .chain(RUNTIMES.map(|unit| ("unit", unit)))
        .map(|(name, argument)| (name, argument.to_owned()))
}
