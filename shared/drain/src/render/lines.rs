//! kubectl's own lines on stdout, so that scripts can replace `kubectl drain`.

use std::{
    collections::BTreeMap,
    time::{Duration, Instant},
};

use upkeep::{
    finding::Severity,
    hint::run,
    report::ObjRef,
    ui::{Ui, command, escape},
};

use super::short;
use crate::{
    engine::{State, Step, Watcher, event::Note, human, states::NodeState},
    rules::options::Verb,
};

pub struct Lines<'a> {
    ui: &'a Ui,
    /// `--skip-wait-for-delete-timeout`, in seconds.
    skip_after: i64,
    /// No lines on stdout: with `-o json` it has one document.
    quiet: bool,
    /// When the last line was printed.
    said: Instant,
    /// What the last line of progress has shown.
    progress: String,
}

/// After this long without a line, one line shows what the run is waiting for.
const SILENCE: Duration = Duration::from_secs(30);

impl<'a> Lines<'a> {
    pub fn new(ui: &'a Ui, skip_after: i64, quiet: bool) -> Self {
        Self {
            ui,
            skip_after,
            quiet,
            said: Instant::now(),
            progress: String::new(),
        }
    }
}

impl Watcher for Lines<'_> {
    fn note(&mut self, note: &Note) {
        self.said = Instant::now();
        let line = match note {
            Note::Going { pod, verb: Verb::Evict } => format!("evicting pod {}", short(pod)),
            Note::Gone { pod, verb } => {
                let how = match verb {
                    Verb::Evict => "evicted",
                    Verb::Delete => "deleted",
                    Verb::Surge => "replaced",
                };
                format!("pod/{} {how}", pod.name)
            }
            Note::Skipped { pod } => format!(
                "pod {:?} has DeletionTimestamp older than {} seconds, skipping",
                pod.name, self.skip_after
            ),
            other => return talk(self.ui, self.quiet, other),
        };
        if !self.quiet {
            self.ui.prose(&line);
        }
    }

    fn redraw(&mut self, state: &State) {
        if state.outcome().is_some() || self.said.elapsed() < SILENCE {
            return;
        }
        self.said = Instant::now();
        let mut states = BTreeMap::<&str, usize>::new();
        for pod in state.pod_rows() {
            *states.entry(pod.state.word()).or_default() += 1;
        }
        let states: Vec<String> = states.iter().map(|(word, count)| format!("{count} {word}")).collect();
        let left = match states.as_slice() {
            [] => "no pod left".to_owned(),
            states => states.join(", "),
        };
        // The step of a caller says itself what it waits for.
        let at_work = |state: NodeState| {
            !state.is_drained() && !state.has_failed() && !matches!(state, NodeState::Queued | NodeState::RunningStep)
        };
        let nodes = state.node_rows().into_iter().filter(|node| at_work(node.state));
        let nodes: Vec<String> = nodes.map(|n| format!("{} {}", escape(&n.name), n.state)).collect();
        if nodes.is_empty()
            && state
                .node_rows()
                .iter()
                .any(|node| node.state == NodeState::RunningStep)
        {
            return;
        }
        let progress: String = format!("{left} ({})", nodes.join(", "));
        if progress != self.progress {
            let after: String = human(state.now() - state.started());
            self.ui.paragraph(&format!("after {after}: {progress}"));
            self.progress = progress;
        }
    }
}

/// Prints what all views print: kubectl's lines to stdout, unless it has a document, and everything else to stderr.
pub fn talk(ui: &Ui, quiet: bool, note: &Note) {
    let data = |line: String| {
        if !quiet {
            ui.prose(&line);
        }
    };
    let error = |what: String, text: &str| {
        let label = ui.styles().bad("error:");
        ui.paragraph(&format!("{label} {what}: {}", escape(text)));
    };
    let blocked = |budget: &Option<ObjRef>, pod: &ObjRef, blocks: &str, is_blocked: &str| match budget {
        Some(budget) => format!("budget {} {blocks} the eviction of {}", short(budget), short(pod)),
        None => format!("the eviction of {} {is_blocked}", short(pod)),
    };
    match note {
        Note::Cordoned { node, already } => {
            let already = if *already { "already " } else { "" };
            data(format!("node/{node} {already}cordoned"));
        }
        Note::Uncordoned { node } => data(format!("node/{node} uncordoned")),
        Note::Tainted { node } => data(format!("node/{node} tainted")),
        Note::Untainted { node } => data(format!("node/{node} untainted")),
        Note::Deleted { node } => data(format!("node {node:?} deleted")),
        Note::Drained { node } => data(format!("node/{node} drained")),
        Note::Going {
            pod,
            verb: Verb::Delete,
        } => data(format!("deleting pod {}", short(pod))),
        Note::Scaling { deployment, replicas } => {
            data(format!("{}/{} scaled to {replicas}", deployment.kind, deployment.name));
        }
        Note::Blocked { budget, pod, text } => {
            let what = blocked(budget, pod, "blocks", "is blocked");
            ui.warning(&format!("{what}: {}", escape(text)));
        }
        Note::StillBlocked { budget, pod, lasting } => {
            let what = blocked(budget, pod, "has blocked", "has been blocked");
            ui.paragraph(&format!("{what} for {}", human(*lasting)));
        }
        Note::Surge { deployment, text } if !text.is_empty() => {
            ui.paragraph(&format!("{deployment}: waiting for {}", escape(text)));
        }
        Note::Undoing { deployment } => {
            ui.paragraph(&format!("{deployment}: undoing the surge; this takes a few seconds"));
        }
        Note::WaitingForJobs { node, text } | Note::Waiting { node, text } => {
            ui.paragraph(&format!("node/{}: {}", escape(node), escape(text)))
        }
        Note::HeldByFinalizers { pod, text } => {
            ui.warning(&format!(
                "pod {} is still Terminating after its grace period, held by {}",
                escape(&short(pod)),
                escape(text)
            ));
            let namespace = pod.namespace.as_deref().unwrap_or("default");
            ui.hint(run(
                "to see what to do",
                command("kubectl finalize pod", [&pod.name, "-n", namespace]),
            ));
        }
        Note::Trouble { pod, text } => ui.warning(&format!("pod {}: {}", short(pod), escape(text))),
        Note::Warning(remark) => ui.remark(Severity::Warning, remark),
        Note::Failed { pod, text } => error(format!("cannot evict pod {}", short(pod)), text),
        Note::ReplacementsNotReady { node, text } => {
            error(
                format!("node/{node} is drained, but replacement pods are not Ready"),
                text,
            );
        }
        // The caller reports this failure itself.
        Note::StepFailed { text, .. } if text.is_empty() => {}
        Note::StepFailed { node, step, text } => {
            let what = match step {
                Step::Own => "the next step failed",
                Step::Delete => "was not deleted",
            };
            error(format!("node/{node} is drained, but {what}"), text);
        }
        Note::NotDrained { node, text } => error(format!("unable to drain node {node:?}"), text),
        // `Note::Scaling` reports a surge, and tables show the rest.
        Note::Surge { .. } | Note::Going { .. } | Note::Gone { .. } | Note::Skipped { .. } => {}
    }
}
