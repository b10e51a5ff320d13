//! What was read from the cluster, as plain data. Nothing here decides.

pub mod annotations;
pub mod answer;
mod definition;
mod key;
mod object;
mod pod;
mod query;
mod refusal;
mod workload;
mod writer;

pub use answer::{Answer, ApiFailure, Reply};
pub use definition::Definition;
pub use key::{Key, SYSTEM, is_built_in, is_content, singular};
pub use object::{Item, Object, reference};
pub use pod::{Pod, Read as ReadPod};
pub use query::Query;
pub use refusal::Refusal;
pub use workload::{Read as ReadWorkload, Workload};
pub use writer::last_writer;

use std::collections::{BTreeMap, BTreeSet};

use k8s_openapi::jiff::{SignedDuration, Timestamp};
use upkeep::{about::Minor, discovery::Discovery};

/// Everything that the rules decide from.
#[derive(Debug, Clone, Default)]
pub struct Facts {
    /// When the queries were answered, by the API server's clock.
    pub now: Timestamp,
    /// How far the API server's clock is ahead of this machine's.
    pub skew: SignedDuration,
    pub discovery: Discovery,
    /// The object that should be deleted.
    pub target: Key,
    pub answers: BTreeMap<Query, Answer>,
    /// The target is not being deleted yet: what would hold it?
    pub preflight: bool,
    /// The same for a namespace that is Terminating: judges also the content whose deletion has not begun.
    pub foresees: bool,
    /// `--leave-behind`: resources and groups that the namespace may leave behind.
    pub leave_behind: Vec<String>,
    /// `--powered-off`.
    pub powered_off: Vec<String>,
    /// `--confirm-off`.
    pub confirmed_off: Vec<String>,
    /// Objects that this run has tried to change, and what the server said instead.
    pub refused: BTreeMap<Key, ApiFailure>,
    /// Webhooks that this run bypasses: the configuration, and the name of the webhook.
    pub bypassed: BTreeSet<(Key, String)>,
    /// The Kubernetes release of the server. Nothing if it is unknown.
    pub release: Option<Minor>,
    /// The version of the server as it reports it: `v1.30.3+k3s1`.
    pub version: String,
}

impl Facts {
    /// Nothing is known yet.
    pub fn of(discovery: &Discovery, target: Key, skew: SignedDuration) -> Self {
        Self {
            now: Timestamp::now() + skew,
            skew,
            discovery: discovery.clone(),
            target,
            ..Self::default()
        }
    }

    /// Adds answers that came just now.
    pub fn learn(&mut self, answers: BTreeMap<Query, Answer>) {
        self.answers.extend(answers);
        self.now = Timestamp::now() + self.skew;
    }

    /// Queries that the server did not answer.
    pub fn unanswered(&self) -> BTreeSet<Query> {
        let unanswered = self.answers.iter().filter(|(_, answer)| is_unreachable(answer));
        unanswered.map(|(query, _)| query.clone()).collect()
    }

    /// Why the server as a whole counts as unreachable: it does not answer for the target itself, or for something that it answered
    /// the last time. What was `unanswered` then, too, is a kind whose own server is down.
    pub fn unreachable(&self, unanswered: &BTreeSet<Query>) -> Option<&str> {
        let target = Query::Get(self.target.clone());
        let mut news = self
            .answers
            .iter()
            .filter(|(query, answer)| is_unreachable(answer) && (**query == target || !unanswered.contains(query)));
        news.find_map(|(_, answer)| Some(answer.as_ref().err()?.message.as_str()))
    }
}

fn is_unreachable(answer: &Answer) -> bool {
    answer.as_ref().is_err_and(ApiFailure::is_unreachable)
}
