//! Counts the Ready pods of `web` at each of their changes, while a drain or a reboot runs.

use std::{collections::BTreeSet, thread, time::Duration};

use testsupport::Live;

use super::false_ok;
use crate::site::Site;

const WATCH: &str = r#"exec kubectl get pods -l app=web --watch --output-watch-events -o jsonpath='{.type} {.object.metadata.name} {.object.status.conditions[?(@.type=="Ready")].status}{.object.metadata.deletionTimestamp}{"\n"}'"#;

/// Ends the drill if the work leaves fewer pods than their budget demands.
pub fn kept<T: Send>(site: &Site, work: impl FnOnce() -> T + Send) -> T {
    let (result, breach) = watched(site, work);
    if let Some(breach) = breach {
        false_ok(&format!("budget: {breach}"));
    }
    result
}

/// Also returns the first breach. Without a budget, one pod has to stay Ready.
pub fn watched<T: Send>(site: &Site, work: impl FnOnce() -> T + Send) -> (T, Option<String>) {
    let least: usize = site.cluster.get("pdb/web")["spec"]["minAvailable"]
        .as_u64()
        .unwrap_or(1) as usize;
    let mut watch = Live::start(site.shell(WATCH));
    watch.wait_for("ADDED");
    thread::scope(|scope| {
        let worker = scope.spawn(work);
        let mut found: Option<String> = None;
        while !worker.is_finished() {
            thread::sleep(Duration::from_millis(500));
            let has_ended: bool = !watch.is_running();
            found = found.or_else(|| breach(&watch.said(), least));
            // A watch ends with its API server.
            if has_ended {
                watch = Live::start(site.shell(WATCH));
            }
        }
        (worker.join().unwrap(), found)
    })
}

fn breach(events: &str, least: usize) -> Option<String> {
    let mut ready: BTreeSet<&str> = BTreeSet::new();
    for line in events.lines() {
        match Vec::from_iter(line.split(' '))[..] {
            ["ADDED" | "MODIFIED", pod, "True"] => drop(ready.insert(pod)),
            ["MODIFIED" | "DELETED", pod, _] if ready.remove(pod) && ready.len() < least => {
                return Some(format!(
                    "without {pod}, {} pods are Ready instead of {least}",
                    ready.len()
                ));
            }
            _ => {}
        }
    }
    None
}
