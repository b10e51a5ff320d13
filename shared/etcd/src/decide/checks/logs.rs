//! L1: why etcd does not run, or does not work, by its log and the state of the kubelet.

use serde::Deserialize;
use upkeep::hint::{Hints, on_node, say};
use upkeep_node::health::{Fault, Link, Outlook};

use super::{
    super::{finding::Finding, rows::State, verdict::Verdict},
    Context,
    disks::{mount, with_disk},
    nodes::COMPARE,
};
use crate::facts::{Local, MANIFESTS, Machine};

/// Longer messages are cut, in characters.
const LONGEST: usize = 300;

/// What helps against a known error.
enum Fix {
    /// The member has to be replaced: its data are useless.
    Replace,
    /// The same, unless the data are on a disk that is not mounted.
    MountOrReplace,
    /// The member was removed: its node has to join again.
    Join,
    /// Anything else. `NODE` stands for the name of the node.
    Other(&'static str),
    /// The same with the manifest of kubeadm.
    Manifest(&'static str),
    /// Another process has its port.
    FindProcess,
}

/// Parts of messages of etcd, and what they mean.
static KNOWN: [(&str, &str, Fix); 10] = [
    (
        "is out of range [lastIndex(",
        "it lost data that it had confirmed, or its disk is not mounted",
        Fix::MountOrReplace,
    ),
    (
        "permanently removed from the cluster",
        "it was removed from the member list",
        Fix::Join,
    ),
    ("crc mismatch", "its write-ahead log is damaged", Fix::Replace),
    (
        "cluster ID mismatch",
        "it belongs to another cluster than the other members",
        Fix::Other("find the cluster with the current data before you change anything"),
    ),
    (
        "has already been bootstrapped",
        "it lost its data directory, or its disk is not mounted",
        Fix::MountOrReplace,
    ),
    (
        "member count is unequal",
        "its --initial-cluster does not match the member list",
        Fix::Manifest(
            "correct the flag in /etc/kubernetes/manifests/etcd.yaml on node NODE; -o wide shows the members",
        ),
    ),
    (
        "flag provided but not defined",
        "its version does not know a flag",
        Fix::Manifest("correct /etc/kubernetes/manifests/etcd.yaml on node NODE"),
    ),
    (
        "no space left on device",
        "its disk is full",
        Fix::Other("free disk space on node NODE"),
    ),
    (
        "cannot assign requested address",
        "its node does not have the address in its flags",
        Fix::Manifest("correct the address in /etc/kubernetes/manifests/etcd.yaml, or that of node NODE"),
    ),
    (
        "address already in use",
        "another process uses its port",
        Fix::FindProcess,
    ),
];

/// What is wrong, after the name of the node, and the hint.
type Reason = (String, Hints);

/// L1: etcd does not run although its manifest exists, or its log explains why it does not work.
pub fn errors(context: &Context<'_>, findings: &mut Vec<Finding>) {
    for (machine, local) in context.read() {
        let member = context.member_on(machine);
        // Whatever the node shows: a hint can be to remove the member.
        if member.is_some_and(|row| row.state.works() || row.state == State::Learner) {
            continue;
        }
        let (verb, reason) = match local.is_stopped() {
            // M12 explains a missing manifest.
            true if local.manifest().is_none() => continue,
            true => {
                let add_disk =
                    |(why, hint): Reason| with_disk(context, machine, local, (why, context.for_kubeadm(hint)));
                let is_certain = |fault: &&Fault| fault.link < Link::Etcd || fault.outlook == Outlook::Lasts;
                let reason = local.control_plane.fault().filter(is_certain).map(reason_of);
                let reason = reason.or_else(|| kubelet(machine, local).map(add_disk));
                let reason = reason.or_else(|| known(context, machine, local));
                // The diagnosis reads the node later, when the kubelet can have started etcd.
                let verb: &str = match local.control_plane.health.runs_etcd {
                    true => "does not work",
                    false => "does not run",
                };
                (verb, reason.or_else(|| Some(add_disk(last(machine, local)))))
            }
            false => ("does not work", known(context, machine, local)),
        };
        if let Some((reason, hint)) = reason {
            let evidence = format!("etcd {verb} on node {}{reason}", machine.node);
            findings.push(
                Finding::new("L1", context.severity_of_stopped(), evidence)
                    .about_nodes([&machine.node])
                    .hint(hint),
            );
        }
    }
}

fn reason_of(fault: &Fault) -> Reason {
    let text: String = fault.text();
    let rest: Option<&str> = text.strip_prefix("etcd does not run");
    (
        rest.map_or_else(|| format!(": {text}"), str::to_owned),
        fault.hint.clone(),
    )
}

/// Without the kubelet, nothing starts etcd.
fn kubelet(machine: &Machine, local: &Local) -> Option<Reason> {
    let (state, command) = match local.kubelet.as_str() {
        "inactive" => ("is stopped", "systemctl start kubelet"),
        "failed" | "activating" => ("does not start", "journalctl -u kubelet -n 50"),
        _ => return None,
    };
    Some((format!(": the kubelet {state}"), on_node(&machine.node, command)))
}

/// The latest known error in the log.
fn known(context: &Context<'_>, machine: &Machine, local: &Local) -> Option<Reason> {
    let mut lines = local.log.iter().rev();
    let (text, (_, meaning, fix)) = lines.find_map(|line| {
        let text = message(line);
        // Quotes contain text that others choose: names of objects, and names in the certificates of all who connect.
        // Errors of certificates also have it without quotes.
        if text.contains('"') || text.contains("x509: ") {
            return None;
        }
        let known = KNOWN.iter().find(|(words, ..)| text.contains(words))?;
        Some((text, known))
    })?;
    let replace = || match context.verdict {
        Verdict::Lost if context.answering().next().is_none() => {
            "keep its data: if too few members have sound ones, recover names the source for a restore".into()
        }
        Verdict::Lost => "start the other members first: to replace this one, etcd needs a quorum".into(),
        Verdict::Split | Verdict::Unknown => "keep its data until the other members are known to be healthy".into(),
        _ => {
            let id: String = context
                .member_on(machine)
                .map_or_else(|| "ID".to_owned(), |row| context.id_to_remove(row));
            context.for_kubeadm(context.change("replace the member", &["replace", &id, &machine.node]))
        }
    };
    let is_uncertain = matches!(context.verdict, Verdict::Split | Verdict::Lost | Verdict::Unknown);
    let hint = match fix {
        // Any member can tell another one that it was removed.
        Fix::Join if is_uncertain || context.is_listed(machine) => context.for_kubeadm(COMPARE.to_owned()),
        Fix::Join => context.for_kubeadm(context.change("add it again", &["add", &machine.node])),
        Fix::Other(hint) => say(hint.replace("NODE", &machine.node)),
        Fix::FindProcess => on_node(&machine.node, "ss -ltnp").prefixed("to find the process"),
        Fix::Manifest(hint) => context.for_kubeadm(hint.replace("NODE", &machine.node)),
        Fix::Replace => replace(),
        Fix::MountOrReplace => mount(machine, local).and(replace().prefixed("otherwise")),
    };
    Some((format!(": {meaning}: {}", short(&text)), hint))
}

/// Without a known error, the end of the log can explain it.
fn last(machine: &Machine, local: &Local) -> Reason {
    match local.fatal_line() {
        Some(line) => (
            format!(": {}", short(&message(line))),
            on_node(&machine.node, "tail /var/log/pods/kube-system_etcd-*/etcd/*.log"),
        ),
        None => local.control_plane.fault().map(reason_of).unwrap_or_else(|| {
            (
                format!(", although its manifest is in {MANIFESTS}"),
                on_node(&machine.node, "journalctl -u kubelet -n 50"),
            )
        }),
    }
}

/// A line of the log of etcd.
#[derive(Deserialize)]
struct Line {
    msg: String,
    #[serde(default)]
    error: String,
}

/// The message and the error of a line. Panics and old versions write plain text.
fn message(line: &str) -> String {
    match serde_json::from_str::<Line>(line) {
        Ok(Line { msg, error }) if error.is_empty() => msg,
        Ok(Line { msg, error }) => format!("{msg}: {error}"),
        Err(_) => line.to_owned(),
    }
}

fn short(text: &str) -> String {
    text.chars().take(LONGEST).collect()
}

#[cfg(test)]
mod tests {
    use crate::Id;

    use super::*;
    use crate::decide::{
        Severity,
        checks::tests::{
            nodes::{folder, local, machine, manifest},
            three::Three,
        },
    };

    fn crashed(log: &[&str]) -> Local {
        Local {
            manifests: vec![manifest("/etc/kubernetes/manifests/etcd.yaml")],
            log: log.iter().map(|line| (*line).to_owned()).collect(),
            ..local(3)
        }
    }

    fn found(local: Local) -> Vec<(Severity, String, Option<String>)> {
        let mut three = Three::default();
        three.stop(3);
        three.facts.machines = vec![machine(3, Ok(local))];
        let found = three.findings("L1").into_iter();
        found
            .map(|one| {
                (
                    one.severity,
                    one.evidence,
                    Some(one.hints.to_string()).filter(|text| !text.is_empty()),
                )
            })
            .collect()
    }

    #[test]
    fn l1_known_errors() {
        let damaged = r#"{"level":"fatal","msg":"discovery failed","error":"walpb: crc mismatch","stacktrace":"x"}"#;
        let wanted = (
            Severity::Warning,
            "etcd does not run on node cp3: its write-ahead log is damaged: discovery failed: walpb: crc mismatch"
                .to_owned(),
            Some("replace the member: 'kubectl etcd-status replace 3 cp3'".to_owned()),
        );
        assert_eq!(found(crashed(&["old", damaged, "goroutine 1"])), [wanted]);
        let panic =
            "panic: tocommit(211) is out of range [lastIndex(1)]. Was the raft log corrupted, truncated, or lost?";
        let (_, evidence, hint) = &found(crashed(&[panic]))[0];
        assert!(
            evidence.contains("it lost data that it had confirmed, or its disk is not mounted: panic: tocommit(211)"),
            "{evidence}"
        );
        assert_eq!(
            hint.as_deref(),
            Some(
                "to see the disk of the data directory, on node cp3, as root: 'findmnt -T /var/lib/etcd'; if it is the wrong one, \
                 on node cp3, as root: 'mount -a'; otherwise, replace the member: 'kubectl etcd-status replace 3 cp3'"
            )
        );
        // A running member that does not work.
        let running = Local {
            is_running: true,
            ..crashed(&["request cluster ID mismatch"])
        };
        assert!(
            found(running)[0]
                .1
                .starts_with("etcd does not work on node cp3: it belongs to another cluster")
        );
    }

    #[test]
    fn l1_a_removed_member_joins_again() {
        let removed = r#"{"msg":"server error","error":"the member has been permanently removed from the cluster"}"#;
        let (_, evidence, hint) = &found(crashed(&[removed]))[0];
        assert!(evidence.contains("it was removed from the member list"), "{evidence}");
        // The others still list it.
        assert_eq!(hint.as_deref(), Some(COMPARE));
        let mut three = Three::default();
        three.stop(3);
        three.list.remove(Id(3));
        three.facts.machines = vec![machine(3, Ok(crashed(&[removed])))];
        let hint = three.findings("L1").pop().map(|found| found.hints.to_string());
        assert!(hint.is_some_and(|hint| hint.starts_with("add it again: 'kubectl etcd-status add cp3'")));
    }

    #[test]
    fn l1_other_reasons() {
        let mut stopped = crashed(&["{\"level\":\"info\",\"msg\":\"closed etcd server\"}"]);
        assert_eq!(
            found(stopped.clone())[0].1,
            "etcd does not run on node cp3, although its manifest is in /etc/kubernetes/manifests"
        );
        stopped.kubelet = "inactive".to_owned();
        let (_, evidence, hint) = &found(stopped)[0];
        assert_eq!(evidence, "etcd does not run on node cp3: the kubelet is stopped");
        assert_eq!(hint.as_deref(), Some("on node cp3, as root: 'systemctl start kubelet'"));
        assert_eq!(
            found(crashed(&["{\"level\":\"fatal\",\"msg\":\"new\"}", "end"]))[0].1,
            "etcd does not run on node cp3: new"
        );
    }

    #[test]
    fn l1_keeps_the_error_if_etcd_has_just_started_again() {
        let mut started: Local = crashed(&[r#"{"level":"fatal","msg":"new"}"#]);
        started.control_plane.health.runs_etcd = true;
        assert_eq!(found(started)[0].1, "etcd does not work on node cp3: new");
    }

    #[test]
    fn l1_the_disk_comes_before_the_kubelet() {
        let mut stopped = crashed(&[]);
        stopped.kubelet = "inactive".to_owned();
        stopped.folders.insert("/var/lib/etcd".to_owned(), folder(&[]));
        let (_, evidence, hint) = &found(stopped.clone())[0];
        assert_eq!(
            evidence,
            "etcd does not run on node cp3: the kubelet is stopped; its data directory is empty: its disk may not be mounted"
        );
        let hint = hint.as_deref().unwrap_or_default();
        assert!(
            hint.contains("on node cp3, as root: 'findmnt -T /var/lib/etcd'"),
            "{hint}"
        );
        assert!(
            hint.ends_with("; then, on node cp3, as root: 'systemctl start kubelet'"),
            "{hint}"
        );
        // A member that never started has no data.
        let mut three = Three::default();
        three.stop(3);
        three.change(3, |member| member.name.clear());
        three.facts.machines = vec![machine(3, Ok(stopped))];
        assert_eq!(
            three.findings("L1")[0].evidence,
            "etcd does not run on node cp3: the kubelet is stopped"
        );
    }

    #[test]
    fn l1_is_quiet() {
        // M12 explains a missing manifest.
        let moved = Local {
            manifests: Vec::new(),
            ..crashed(&["crc mismatch"])
        };
        assert!(found(moved).is_empty());
        let running = Local {
            is_running: true,
            ..crashed(&["closed"])
        };
        assert!(found(running).is_empty());
        // Old errors of a member that works, whatever its node shows.
        for is_running in [true, false] {
            let mut three = Three::default();
            let local = Local {
                is_running,
                ..crashed(&["crc mismatch"])
            };
            three.facts.machines = vec![machine(3, Ok(local))];
            assert_eq!(three.findings("L1"), []);
        }
    }

    #[test]
    fn l1_names_that_others_choose_are_no_errors() {
        let slow = r#"{"msg":"apply request took too long","request":"key:\"/registry/roles/a/crc mismatch\""}"#;
        let old = r#"request "key:\"/registry/roles/a/crc mismatch\"" took too long"#;
        let authority =
            r#"{"msg":"rejected connection","error":"authority certificate \"permanently removed from the cluster\""}"#;
        let name = r#"{"msg":"rejected connection","error":"x509: certificate is valid for crc mismatch, not cp1"}"#;
        for line in [slow, old, authority, name] {
            let evidence = &found(crashed(&[line]))[0].1;
            assert!(evidence.contains("although its manifest is in"), "{evidence}");
        }
    }
}
