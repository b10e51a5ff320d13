//! A unit that has been crashing works only when it has outlived its earlier tries.

use super::{
    Fault, Link, Outlook, Reading,
    chain::{BRIEFLY, LONGEST_TRY},
    components::NodeComponent,
    steps::log_hint,
};

/// The fault of a node on which everything else works at this moment.
pub(super) fn unproven(node: &Reading) -> Option<Fault> {
    let units = node
        .runtimes()
        .into_iter()
        .chain([node.kubelet()])
        .chain(node.etcd_unit());
    units.into_iter().find_map(|component| unproven_unit(node, component))
}

fn unproven_unit(node: &Reading, component: NodeComponent) -> Option<Fault> {
    let age: i64 = node.process(component)?.age;
    if age >= LONGEST_TRY {
        return None;
    }
    let longest: i64 = longest_try(node.ask("tries", component.name())?)?;
    // A bundle starts one component after another, so after a correction it can fail much later than before.
    let needed: i64 = match longest {
        _ if node.is_bundle(component) => LONGEST_TRY,
        ..BRIEFLY => 0,
        _ => longest + BRIEFLY,
    };
    let text: String = format!("{component} has been crashing, and has not yet run for {needed} seconds");
    (age < needed).then(|| Fault {
        outlook: Outlook::Settles,
        hint: log_hint(node, component),
        ..Fault::unexplained(node, Link::Node, component, &text)
    })
}

/// How many seconds the longest of the short tries has lasted that ended by themselves. `None`: there was no such try.
fn longest_try(journal: &str) -> Option<i64> {
    let (mut began, mut longest): (Option<i64>, Option<i64>) = (None, None);
    for line in journal.lines() {
        let time: Option<i64> = line.split('.').next().and_then(|seconds| seconds.parse().ok());
        let message: &str = line.split_once("]: ").unwrap_or_default().1;
        if message.starts_with("Starting ") || message.starts_with("Started ") {
            began = began.or(time);
        } else if message.starts_with("Stopping ") || message.starts_with("Stopped ") {
            began = None;
        } else if message.contains("Main process exited") || message.contains("Deactivated successfully") {
            let lasted: Option<i64> = began.take().zip(time).map(|(began, ended)| ended.saturating_sub(began));
            longest = longest.max(lasted.filter(|seconds| *seconds < LONGEST_TRY));
        }
    }
    longest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_short_tries_that_ended_by_themselves_count() {
        let longest = |events: &[(i64, &str)]| {
            let lines = events
                .iter()
                .map(|(time, text)| format!("{time}.5 cp1 systemd[1]: {text}\n"));
            longest_try(&lines.collect::<String>())
        };
        let (start, ready, stop) = ("Starting k3s...", "Started k3s.", "Stopping k3s...");
        let exit: &str = "k3s.service: Main process exited, code=exited, status=1/FAILURE";
        assert_eq!(
            longest(&[(0, start), (9, ready), (25, exit), (30, start), (32, exit), (37, start)]),
            Some(25)
        );
        assert_eq!(longest(&[(0, start), (9, stop), (10, exit), (10, start)]), None);
        assert_eq!(longest(&[(0, start), (500, exit), (505, start)]), None);
    }
}
