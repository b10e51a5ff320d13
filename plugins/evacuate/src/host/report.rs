//! The preview, the result lines and the document.

use std::collections::BTreeMap;

use serde::Serialize;
use upkeep::{
    Error, Exit, Result,
    args::DryRun,
    finding::Finding,
    output::{Format, outcome},
    ui::{Ui, escape, human_bytes, list},
};
use upkeep_node::health::{Fault, Link, Outlook};

use super::{
    decide::{
        Case, Next, Skip, Step,
        ending::{Progress, Reached},
        images::Judged,
        join::extra_files,
    },
    facts::Stage,
    log::Log,
};
use crate::options::Operation;

#[derive(Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Report {
    operation: &'static str,
    dry_run: &'static str,
    nodes: Vec<Row>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub diagnoses: Vec<Examined>,
    /// The faults that `--repair` has shown, in that order: one can hide the next.
    pub findings: Vec<FaultFinding>,
    pub warnings: Vec<String>,
    pub backup: Option<String>,
    pub velero_backup: Option<String>,
    /// `None`: the run has not begun its steps.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub log: Option<Log>,
}

/// A finding, with the keys that only the diagnosis of a node has.
#[derive(Serialize)]
pub struct FaultFinding {
    #[serde(flatten)]
    finding: Finding,
    link: Link,
    component: &'static str,
    file: Option<String>,
    outlook: Outlook,
}

impl FaultFinding {
    pub fn new(fault: &Fault, node: &str) -> Self {
        Self {
            finding: fault.finding(node),
            link: fault.link,
            component: fault.component,
            file: fault.file.clone(),
            outlook: fault.outlook,
        }
    }
}

/// A node of `--repair`.
#[derive(Default, Serialize)]
pub struct Examined {
    pub name: String,
    pub repairs: Vec<Repaired>,
    /// What is no fault, such as a part that is unread.
    pub notes: Vec<upkeep::hint::Remark>,
    /// `None`: the run could not determine it.
    pub works: Option<bool>,
}

#[derive(Serialize)]
pub struct Repaired {
    pub action: &'static str,
    pub description: String,
    pub done: bool,
}

#[derive(Serialize)]
struct Row {
    name: String,
    skipped: Option<Skip>,
    steps: Vec<Line>,
    #[serde(skip_serializing_if = "Option::is_none")]
    images: Option<Vec<Judged>>,
    #[serde(skip)]
    progress: Progress,
}

#[derive(PartialEq, Serialize)]
struct Line {
    action: Step,
    description: String,
    done: bool,
}

impl Report {
    pub fn new(operation: Operation, dry_run: DryRun) -> Self {
        Self {
            operation: operation.name(),
            dry_run: dry_run.name(),
            ..Self::default()
        }
    }

    pub fn add(&mut self, case: &Case<'_>, next: &Next) {
        let steps = next.steps.iter().map(|&action| Line {
            action,
            description: planned(case, action),
            done: false,
        });
        self.nodes.push(Row {
            name: case.scene.name.clone(),
            skipped: next.skip,
            steps: steps.collect(),
            images: None,
            progress: Progress::new(
                case.scene.reboot.is_some()
                    || case
                        .scene
                        .read_machine()
                        .is_some_and(|machine| machine.stage != Stage::Untouched),
            ),
        });
    }

    pub fn reach(&mut self, node: &str, step: Step, reached: Reached) {
        if let Some(row) = self.nodes.iter_mut().find(|row| row.name == node) {
            row.progress.note(step, reached);
        }
    }

    /// `node 2 of 3, step 3 of 4: `, for the next step of this node.
    pub fn position(&self, node: &str) -> String {
        let rows: Vec<&Row> = self.nodes.iter().filter(|row| !row.steps.is_empty()).collect();
        let Some((place, row)) = rows.iter().enumerate().find(|(_, row)| row.name == node) else {
            return String::new();
        };
        let done: usize = row.steps.iter().filter(|line| line.done).count();
        let step: String = format!("step {} of {}: ", row.steps.len().min(done + 1), row.steps.len());
        match rows.len() {
            1 => step,
            all => format!("node {} of {all}, {step}", place + 1),
        }
    }

    pub fn is_untouched(&self, node: &str) -> bool {
        self.nodes
            .iter()
            .any(|row| row.name == node && row.progress.is_untouched())
    }

    /// Adds the state of each machine whose steps have begun and not ended.
    pub fn with_states(&self, error: Error) -> Error {
        let state = |row: &Row| Some(format!("node/{} {}", row.name, row.progress.state()?));
        self.nodes.iter().filter_map(state).fold(error, Error::leaving)
    }

    /// The leader can have changed since the preview: then a step is new, or not needed any more.
    pub fn finish(&mut self, case: &Case<'_>, action: Step) {
        let Some(row) = self.nodes.iter_mut().find(|row| row.name == case.scene.name) else {
            return;
        };
        let first = row.steps.iter().take_while(|line| line.done).count();
        let end = row
            .steps
            .iter()
            .position(|line| line.action == action)
            .map_or(first, |at| first.max(at + 1));
        row.steps.splice(
            first..end,
            [Line {
                action,
                description: planned(case, action),
                done: true,
            }],
        );
    }

    pub fn set_images(&mut self, node: &str, images: Vec<Judged>) {
        if let Some(row) = self.nodes.iter_mut().find(|row| row.name == node) {
            row.images = Some(images);
        }
    }

    /// Fails if `--if-needed` has left out a node.
    pub fn check_known(&self) -> Result<()> {
        if self.nodes.iter().all(|row| row.skipped != Some(Skip::Unknown)) {
            return Ok(());
        }
        Err(Error::new(
            Exit::Incomplete,
            "cannot determine for every node whether it needs a reboot",
        )
        .hint("install needs-restarting or unattended-upgrades there, or remove --if-needed"))
    }

    pub fn print(&self, ui: &Ui, format: Format, error: Option<&Error>) -> Result<()> {
        if format == Format::Name && !self.diagnoses.is_empty() {
            let working = self.diagnoses.iter().filter(|node| node.works == Some(true));
            working.for_each(|node| ui.data(&format!("node/{}", node.name)));
        } else if format == Format::Name {
            let finished = self
                .nodes
                .iter()
                .filter(|row| row.steps.last().is_some_and(|line| line.done));
            finished.for_each(|row| ui.data(&format!("node/{}", row.name)));
        }
        if format.is_document() {
            outcome("NodeOperation", Some(self), error).print(ui, format)
        } else {
            Ok(())
        }
    }
}

pub fn planned(case: &Case<'_>, step: Step) -> String {
    let machine = case.scene.read_machine();
    let text = match step {
        Step::Save if machine.is_some_and(|machine| !machine.files.is_empty()) => {
            "save its settings, manifests and keys locally"
        }
        Step::Save => "save its settings locally",
        Step::Snapshot => "save a snapshot of etcd",
        Step::Drain if case.scene.has_silent_kubelet() => "cordon it and evict its pods; no kubelet confirms their end",
        Step::Drain => "cordon it and evict its pods",
        Step::BeforeReboot => "run the command of --before-reboot",
        Step::MoveLeader => "make another etcd member the leader",
        Step::Reboot => "reboot it",
        Step::Shutdown => "power it off",
        Step::AwaitBoot => "wait for a new boot ID, Ready, its DaemonSet and static pods, and traffic",
        Step::AwaitOff => "wait until SSH and its kubelet no longer respond",
        Step::RemoveMember => &format!(
            "remove the etcd member {}",
            case.scene.member(case.options).map_or("", |member| &member.name)
        ),
        Step::Reset => {
            let mut lost: Vec<String> = vec![
                "its containers, /var/lib/kubelet, and the kubeconfigs, manifests and pki in /etc/kubernetes"
                    .to_owned(),
            ];
            lost.extend(
                machine
                    .map(extra_files)
                    .filter(|files| !files.is_empty())
                    .map(|files| list(files, 10)),
            );
            lost.extend(
                machine
                    .filter(|machine| machine.has_etcd_data)
                    .map(|machine| format!("{}/member", machine.etcd_folder)),
            );
            &format!("run kubeadm reset, which destroys {}", lost.join("; also "))
        }
        Step::CleanNetwork => "remove cni0, and the rules, interfaces and state of kube-proxy and the CNI",
        Step::MoveCopies => "move the old keys and etcd data that repairs have left there into the backup",
        Step::Join if case.scene.is_control_plane(case.options) => "run kubeadm join as a control plane node",
        Step::Join => "run kubeadm join as a worker",
        Step::AwaitJoin => "wait until it is Ready",
        Step::Uncordon => "uncordon it, unless others have cordoned it",
        Step::Finish => "delete the progress file on the machine",
        Step::DeleteNode => "delete the Node",
        Step::PruneImages => "remove its unused images",
    };
    text.to_owned()
}

/// The result of a node whose steps have all ended.
pub fn outcome_of(operation: Operation) -> &'static str {
    match operation {
        Operation::Reboot => "rebooted",
        Operation::Shutdown => "shut down",
        Operation::Reset => "reset",
        Operation::Rejoin => "joined",
        Operation::PruneImages | Operation::Repair => "done",
    }
}

/// What follows `node/NAME`. The other steps print their own lines.
pub fn result(step: Step) -> Option<&'static str> {
    Some(match step {
        Step::Save => "saved",
        Step::Snapshot => "etcd snapshot saved",
        Step::BeforeReboot => "prepared",
        Step::Reboot => "rebooting",
        Step::Shutdown => "shutting down",
        Step::AwaitBoot => "rebooted",
        Step::AwaitOff => "shut down",
        Step::Reset => "reset",
        Step::MoveCopies => "copies moved to the backup",
        Step::Join => "joined",
        Step::AwaitJoin => "ready",
        _ => return None,
    })
}

/// Nodes with the same steps share them.
pub fn preview(ui: &Ui, report: &Report) {
    let mut rows: Vec<&Row> = report.nodes.iter().collect();
    rows.sort_by_key(|row| row.skipped.is_none());
    for rows in rows.chunk_by(|a, b| (a.skipped, &a.steps) == (b.skipped, &b.steps)) {
        let names = list(rows.iter().map(|row| &row.name), 20);
        ui.paragraph(&match (rows[0].skipped, report.operation) {
            (None, _) => format!("Steps for {names}:"),
            (Some(Skip::NotNeeded), _) => format!("No reboot is needed: {names}"),
            (Some(Skip::Unknown), _) => {
                format!("Left out, because the system does not say whether it needs a reboot: {names}")
            }
            (Some(Skip::AlreadyDone), "rejoin") => {
                format!("Already Ready in the cluster (to join anyway, first run --reset): {names}")
            }
            (Some(Skip::AlreadyDone), _) => format!("Already done by an earlier run: {names}"),
        });
        ui.steps(rows[0].steps.iter().map(|line| line.description.clone()));
    }
}

/// With `-o wide`, also those that stay.
pub fn images(ui: &Ui, node: &str, images: &[Judged], format: Format) {
    let shown = images
        .iter()
        .filter(|one| format == Format::Wide || one.kept_because.is_none());
    let row = |Judged {
                   image, kept_because, ..
               }: &Judged| {
        let names = if image.tags.is_empty() {
            image
                .digests
                .iter()
                .filter_map(|digest| digest.split('@').next())
                .collect::<Vec<&str>>()
                .join(", ")
        } else {
            image.tags.join(", ")
        };
        let id: String = image.id.trim_start_matches("sha256:").chars().take(12).collect();
        vec![
            escape(&id),
            human_bytes(image.size),
            kept_because.unwrap_or("unused").to_owned(),
            escape(&names),
        ]
    };
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    images
        .iter()
        .filter_map(|one| one.kept_because)
        .for_each(|reason| *counts.entry(reason).or_default() += 1);
    ui.paragraph(&format!(
        "node/{node} keeps these images: {}",
        list(counts.iter().map(|(reason, count)| format!("{count} {reason}")), 5)
    ));
    let rows: Vec<Vec<String>> = shown.map(row).collect();
    if !rows.is_empty() {
        ui.status(&ui.status_table(&["ID", "SIZE", "STATE", "IMAGE"], rows));
    }
}
