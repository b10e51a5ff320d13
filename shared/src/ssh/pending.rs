//! The nodes that a command waits for.

use std::{cell::RefCell, collections::BTreeMap, pin::pin, time::Duration};

use tokio::sync::Notify;

use super::Hosts;
use crate::ui::{Ui, list, plural};

/// After so much time, a line shows what the command waits for. Then the steps are drawn again as often: a slow terminal skips
/// some changes.
const PATIENCE: Duration = Duration::from_secs(1);
/// How many names that line has.
const NAMED: usize = 5;
/// How many nodes the table below it has.
const ROWS: usize = 12;

/// The names of work that is not done yet, each with its current step or an empty text.
#[derive(Default)]
pub struct Pending {
    work: RefCell<BTreeMap<String, &'static str>>,
    changed: Notify,
}

impl Pending {
    /// Does the work. Until it is done, it has this name.
    pub async fn until<T>(&self, name: &str, work: impl Future<Output = T>) -> T {
        self.step(name, "");
        let result = work.await;
        self.work.borrow_mut().remove(name);
        self.changed.notify_one();
        result
    }

    /// Sets the current step of the work with this name.
    pub fn step(&self, name: &str, step: &'static str) {
        self.work.borrow_mut().insert(name.to_owned(), step);
        self.changed.notify_one();
    }

    /// Waits for the work. If it takes long, a line shows what is not done yet: `line` gets the names. A terminal also shows
    /// the current steps.
    pub async fn show<T>(
        &self,
        ui: &Ui,
        hosts: Option<&Hosts>,
        line: impl Fn(&str) -> String,
        work: impl Future<Output = T>,
    ) -> T {
        let live = ui.live();
        let mut work = pin!(work);
        let mut is_told = false;
        loop {
            tokio::select! {
                result = &mut work => return result,
                () = tokio::time::sleep(PATIENCE) => {}
                () = self.changed.notified(), if is_told => {}
            }
            // A question of ssh stays the last line.
            if hosts.is_some_and(Hosts::is_asking) {
                live.clear();
                continue;
            }
            if !is_told {
                ui.paragraph(&line(&list(self.work.borrow().keys(), NAMED)));
                is_told = true;
            }
            match self.steps() {
                steps if steps.is_empty() => live.clear(),
                steps => live.set(&steps),
            }
        }
    }

    /// A line for each node and its step. Empty if there are no steps.
    fn steps(&self) -> String {
        let work = self.work.borrow();
        let rows: Vec<(&String, &&str)> = work.iter().filter(|(_, step)| !step.is_empty()).collect();
        let width = rows.iter().map(|(name, _)| name.len()).max().unwrap_or_default();
        let mut lines: Vec<String> = rows
            .iter()
            .take(ROWS)
            .map(|(name, step)| format!("  {name:width$}  {step}"))
            .collect();
        if rows.len() > ROWS {
            lines.push(format!("  and {}", plural(rows.len() - ROWS, "more node")));
        }
        lines.join("\n")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_node_has_its_step() {
        let pending = Pending::default();
        assert_eq!(pending.steps(), "");
        pending.step("cp1", "removing");
        pending.step("worker1", "stopping pods");
        pending.step("the API server", "");
        assert_eq!(pending.steps(), "  cp1      removing\n  worker1  stopping pods");
        for node in 0..ROWS {
            pending.step(&format!("a{node}"), "reading");
        }
        assert!(pending.steps().ends_with("\n  and 2 more nodes"), "{}", pending.steps());
    }
}
