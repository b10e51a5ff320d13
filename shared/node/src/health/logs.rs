//! The errors of the last start. A line is no evidence once a setting has changed, or what the program needs has started.

use jiff::Timestamp;
use serde_json::Value;
use upkeep::installer::Bundle;

use super::{
    Reading,
    causes::names::inputs,
    chain::is_in_loop,
    components::{KUBELET, NodeComponent},
    reading::seconds,
    system::Unit,
};

/// In seconds: a program that runs repeats an error that lasts.
pub(super) const RECENT: i64 = 60;
/// In seconds: the longest pause of the kubelet between two tries.
const BACK_OFF: i64 = 320;
/// Parts of lines about a failure, in lower case.
const FAILURES: [&str; 10] = [
    "error",
    "fail",
    "fatal",
    "panic",
    "invalid",
    "unable",
    "unknown",
    "cannot",
    "not defined",
    "no such",
];

/// The line of systemd about a refused start. Older releases begin it in lower case.
const START_LIMIT: &str = "request repeated too quickly";

/// Parts of the lines with which a bundle ends.
const ENDINGS: [&str; 3] = ["level=fatal", "Shutdown request received", "panic: "];

/// Parts of its lines about pods, about answers to clients, and about modules that its unit only tries to load.
const BESIDE_THE_POINT: [&str; 3] = [" pod=", "Sending HTTP/", "modprobe: "];

/// When a file of a component has last changed, or a unit before it has started.
pub(super) fn last_change(node: &Reading, component: NodeComponent) -> i64 {
    let named = inputs(node, component).into_iter().map(|input| input.path);
    let files = node
        .files(component)
        .into_iter()
        .chain(named)
        .filter_map(|file| node.changed(&file));
    let earlier = node.runtimes().into_iter().take_while(|runtime| *runtime != component);
    let starts = earlier.filter_map(|runtime| node.unit(runtime.name())?.started());
    files
        .chain(starts)
        .filter(|time| *time <= node.now() + RECENT)
        .max()
        .unwrap_or_default()
}

pub(super) fn last_start(node: &Reading, component: NodeComponent) -> Option<i64> {
    match component {
        NodeComponent::Unit(name) if is_at_start_limit(node, name) => node.unit(name)?.executed(),
        NodeComponent::Unit(name) => node.unit(name)?.started(),
        NodeComponent::Pod(name) => Some(
            entry(node.ask("log", name)?.lines().nth(1)?)
                .0
                .parse::<Timestamp>()
                .ok()?
                .as_second(),
        ),
    }
}

/// systemd has refused the last try, because too many have failed. So the error is that of the try before it.
fn is_at_start_limit(node: &Reading, name: &str) -> bool {
    let tried: Option<i64> = node.unit(name).filter(|unit| unit.has_failed()).and_then(Unit::started);
    let text: Option<&str> = tried.and_then(|since| node.ask("journal", &format!("{name} {since}")));
    text.and_then(|text| text.rsplit_once(START_LIMIT))
        .is_some_and(|(_, rest)| !rest.contains("\nStart"))
}

/// When the log of a static pod has ended.
pub(super) fn last_output(node: &Reading, component: NodeComponent) -> Option<i64> {
    seconds(node.ask("log", component.name())?.lines().next()?)
}

/// The oldest first.
pub(super) fn errors(node: &Reading, component: NodeComponent) -> Vec<String> {
    let changed: i64 = last_change(node, component);
    if node.is_bundle(component) {
        return of_bundle(node, component, changed);
    }
    let runs: bool = node.process(component).is_some();
    let started: Option<i64> = last_start(node, component).filter(|started| runs || *started >= changed);
    let since: Option<i64> = started.map(|started| {
        if runs {
            started.max(node.now() - RECENT)
        } else {
            started
        }
    });
    let mut lines: Vec<String> = match (component, since) {
        (_, None) => Vec::new(),
        // Tenants choose the text of errors about their pods.
        (NodeComponent::Unit(name), Some(since)) => journal(node, name, since)
            .filter(|line| !line.contains(" pod="))
            .collect(),
        (NodeComponent::Pod(name), Some(since)) => of_container(node.ask("log", name).unwrap_or_default(), since),
    };
    if component.is_pod() && !runs {
        lines.extend(of_kubelet(node, component, changed.max(started.unwrap_or_default())));
    }
    lines.dedup();
    lines
}

/// All components share one journal, and fail when the first one ends the process. So the error that has ended it comes last.
fn of_bundle(node: &Reading, component: NodeComponent, changed: i64) -> Vec<String> {
    let Some(started) = last_start(node, component) else {
        return Vec::new();
    };
    let mut lines: Vec<String> = match node.process(component) {
        // This try has not yet come to its error.
        Some(_) if is_in_loop(node, component) => {
            let question: String = format!("{} {}", component.name(), changed.max(started - RECENT));
            errors_in(node.ask("journal", &question).unwrap_or_default()).collect()
        }
        Some(_) => journal(node, component.name(), started.max(node.now() - RECENT)).collect(),
        None if started < changed => return Vec::new(),
        None => journal(node, component.name(), started).collect(),
    };
    lines.retain(|line| !BESIDE_THE_POINT.iter().any(|words| line.contains(words)));
    lines.sort_by_key(|line| ENDINGS.iter().any(|words| line.contains(words)) && !line.contains("context canceled"));
    if lines.last().is_some_and(|line| line.contains("containerd exited")) {
        let log: Option<&str> = node
            .in_data(Bundle::RUNTIME_LOG)
            .and_then(|file| node.ask("tail", &file));
        lines.extend(log.unwrap_or_default().lines().filter_map(error).next_back());
    }
    let mut texts: Vec<String> = lines.iter().map(|line| message(line).to_owned()).collect();
    texts.dedup();
    texts
}

/// The text in a line of logrus: `time="..." level=fatal msg="TEXT"`.
fn message(line: &str) -> &str {
    let text: Option<&str> = line
        .strip_prefix("time=")
        .and_then(|rest| Some(rest.split_once(" msg=\"")?.1));
    text.map_or(line, |text| text.strip_suffix('"').unwrap_or(text))
}

/// The latest error about the sandbox of a pod.
pub(super) fn failed_sandbox(node: &Reading, since: i64) -> Option<String> {
    let lines = journal(node, node.kubelet().name(), since.max(node.now() - RECENT));
    lines
        .filter(|line| line.contains("CreatePodSandbox for pod failed"))
        .last()
}

/// The errors of the last start. The one before it can have ended within the same second.
fn journal<'a>(node: &'a Reading, unit: &str, since: i64) -> impl Iterator<Item = String> + use<'a> {
    let text: &str = node.ask("journal", &format!("{unit} {since}")).unwrap_or_default();
    let is_refused = |rest: &&str| rest.lines().nth(1).is_some_and(|line| line.contains(START_LIMIT));
    let mut after_stops = text.rmatch_indices("\nStopped ").map(|(at, _)| &text[at + 1..]);
    let last: Option<&str> = after_stops.find(|rest| !is_refused(rest));
    errors_in(last.unwrap_or(text))
}

fn errors_in(journal: &str) -> impl Iterator<Item = String> {
    let is_summary = |line: &&str| {
        ["Failed with result", "Main process exited", "Scheduled restart"]
            .iter()
            .any(|component| line.contains(component))
    };
    journal
        .lines()
        .filter(move |line| !is_summary(line) && !line.starts_with("Failed to start "))
        .filter_map(error)
}

pub(super) fn of_container(log: &str, since: i64) -> Vec<String> {
    let entries = log.lines().skip(2).map(entry);
    let recent = entries.filter(|(time, _)| time.parse::<Timestamp>().is_ok_and(|time| time.as_second() >= since));
    recent.filter_map(|(_, text)| error(&text)).collect()
}

/// The kubelet knows why a container does not even start.
fn of_kubelet(node: &Reading, component: NodeComponent, since: i64) -> Vec<String> {
    let since: i64 = since
        .max(node.now() - BACK_OFF)
        .max(last_start(node, KUBELET).unwrap_or_default());
    let names: [String; 2] = [format!("pod=\"kube-system/{}-", component.name()), component.manifest()];
    let is_effect = |line: &str| {
        ["CrashLoopBackOff", "mirror pod", "status for pod", "dial tcp"]
            .iter()
            .any(|component| line.contains(component))
    };
    // A pull fails with the same words as a request to the API server.
    let is_of_image = |line: &str| line.contains("Image") || line.contains(" image ");
    journal(node, "kubelet", since)
        .filter(|line| names.iter().any(|name| line.contains(name)) && (is_of_image(line) || !is_effect(line)))
        .collect()
}

/// The time and the text of a line of a container. Docker writes JSON; others write `TIME STREAM P|F TEXT`.
pub(super) fn entry(line: &str) -> (String, String) {
    if let Ok(entry) = serde_json::from_str::<Value>(line) {
        let field = |name: &str| entry[name].as_str().unwrap_or_default().trim_end().to_owned();
        return (field("time"), field("log"));
    }
    let mut words = line.splitn(4, ' ').map(str::to_owned);
    (words.next().unwrap_or_default(), words.nth(2).unwrap_or_default())
}

/// The text of a line about a failure, without the prefix of its logger.
pub(super) fn error(line: &str) -> Option<String> {
    if let Ok(entry) = serde_json::from_str::<Value>(line) {
        let parts: Vec<&str> = ["msg", "error", "err"]
            .iter()
            .filter_map(|key| entry[key].as_str())
            .collect();
        return (parts.len() > 1 || entry["level"] == "fatal").then(|| parts.join(": "));
    }
    // The API server logs this about an option that is not set.
    if line.ends_with("The manifest file is empty, ignoring.") {
        return None;
    }
    let is_usage: bool = line.starts_with([' ', '\t']) || line.starts_with("Flag --") || line.contains("=true|false");
    let text: &str = match line.split_once("] ").filter(|(prefix, _)| prefix.contains(".go:")) {
        Some((prefix, text)) => prefix.starts_with(['E', 'F']).then_some(text)?,
        None if line.contains("msg=\"Waiting to retrieve") => line,
        None if is_usage || line.contains("level=warn") => return None,
        None => FAILURES
            .iter()
            .any(|word| line.to_ascii_lowercase().contains(word))
            .then_some(line)?,
    };
    Some(
        text.trim_start_matches("\"command failed\" err=")
            .replace("\\n", " ")
            .replace('\\', ""),
    )
}
