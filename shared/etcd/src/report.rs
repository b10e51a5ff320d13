//! The preview, the result lines and the document of an operation.

use serde::Serialize;
use upkeep::{
    Error,
    hint::Remark,
    ui::{Ui, escape, human_bytes},
};

use crate::{
    decide::{EtcdDiagnosis, Finding, Severity, Verdict},
    facts::MANIFESTS,
    plan::{Action, Issued, Plan, Step, Task},
};

/// What a step does, and its result line.
fn words(step: &Step) -> (String, String) {
    let name = &step.member;
    let member = |plan: String, done: &str| (plan, format!("member/{name} {done}"));
    let cluster = |plan: &str, done: &str| (plan.to_owned(), done.to_owned());
    match &step.action {
        Action::MoveLeader { .. } => member(format!("make {name} the leader"), "made the leader"),
        Action::Remove(id) if *name == id.to_string() => member(format!("remove member {id}"), "removed"),
        Action::Remove(id) => member(format!("remove {name} ({id})"), "removed"),
        Action::AddLearner(url) => member(
            format!("add {name} as a learner, with the peer URL {url}"),
            "added as a learner",
        ),
        Action::Promote(_) => member(format!("promote {name} to a voter"), "promoted"),
        Action::Update(_, url) => member(format!("set the peer URL of {name} to {url}"), "updated"),
        Action::Defragment { size, in_use, .. } => member(
            format!(
                "defragment {name} ({}, {} in use); it does not answer meanwhile",
                human_bytes(*size),
                human_bytes(*in_use)
            ),
            "defragmented",
        ),
        Action::Compact(revision) => cluster(
            &format!("compact: delete the history before revision {revision}"),
            "history compacted",
        ),
        Action::SaveSnapshot => cluster("save a snapshot on this machine", "snapshot saved"),
        Action::Disarm => cluster("disarm the alarm NOSPACE", "alarm/NOSPACE disarmed"),
        Action::TestWrite => cluster("write and delete a test key", "test key written and deleted"),
        Action::NameResource => cluster("find the resource that fills the database", ""),
        Action::Wait { until, .. } => (format!("wait until {name} {until}"), String::new()),
        Action::OnNode(task) => {
            let (plan, done) = task_words(task);
            let also: &str = if step.restarts_api_server {
                "; this restarts the API server"
            } else {
                ""
            };
            (
                format!("on node {name}, {plan}{also}"),
                Vec::from_iter(done.lines().map(|line| format!("node/{name} {line}"))).join("\n"),
            )
        }
    }
}

fn task_words(task: &Task) -> (String, String) {
    let both = |plan: &str, done: &str| (plan.to_owned(), done.to_owned());
    match task {
        Task::PutBack(files) => {
            let (folders, names): (Vec<&str>, Vec<&str>) =
                files.iter().filter_map(|file| file.rsplit_once('/')).unzip();
            both(
                &format!(
                    "move {} from {} to {MANIFESTS}",
                    names.join(", "),
                    folders.first().unwrap_or(&"")
                ),
                "manifests moved back",
            )
        }
        Task::StartKubelet => both("start the kubelet", "kubelet started"),
        Task::StartService => both("start the unit etcd", "etcd started"),
        Task::Repair(repair) => (repair.planned(), repair.result()),
        Task::Issue(all) => {
            let group = |alike: &[Issued]| {
                format!(
                    "{} ({})",
                    Vec::from_iter(alike.iter().map(|one| one.leaf.name)).join(", "),
                    alike[0].why
                )
            };
            (
                format!(
                    "back up and issue again: {}",
                    Vec::from_iter(all.chunk_by(|a, b| a.why == b.why).map(group)).join("; ")
                ),
                all.iter()
                    .flat_map(|one| ["certificate ", one.leaf.name, " issued\n"])
                    .collect(),
            )
        }
        Task::Restart(names) => {
            let names: String = [&["kubelet".to_owned()], &names[..]].concat().join(", ");
            (format!("restart {names}"), format!("{names} restarted"))
        }
        Task::RestartWatchers => both(
            "restart kube-proxy and DNS; by SSH, restart the kubelets of all other nodes",
            "watchers restarted",
        ),
        Task::UploadTool(file) => both(&format!("store a copy of {file}"), "etcdutl uploaded"),
        Task::Stop => both("stop etcd; this restarts the kubelet", "etcd stopped"),
        Task::Start {
            aside: Some(folder), ..
        } => both(
            "move the data of etcd aside, and start it",
            &format!("etcd started; any old data are in {folder}"),
        ),
        Task::Start { .. } => both("start etcd", "etcd started"),
        Task::Record(_) => both(
            "record the restore, so that a second run can continue",
            "restore recorded",
        ),
        Task::Upload(record) => both(&format!("store a copy of {}", record.from), "snapshot uploaded"),
        Task::Restore(record) => (
            format!(
                "move the data of etcd aside, and restore {}{}",
                record.from,
                if record.bump == 0 {
                    String::new()
                } else {
                    format!("; the revision rises by {}", record.bump)
                }
            ),
            format!(
                "data restored; any old data are in member-before-{} in the data directory",
                record.token
            ),
        ),
        Task::Finish => both("delete the record of the restore", "restore finished"),
    }
}

/// `remove cp3`.
pub fn planned(step: &Step) -> String {
    words(step).0
}

/// `member/cp3 removed`.
pub fn results(step: &Step) -> Vec<String> {
    words(step).1.lines().map(escape).collect()
}

/// `etcd: OK 3/3 (need 2), can lose 1`.
pub fn verdict(diagnosis: &EtcdDiagnosis) -> String {
    format!("etcd: {} {}", diagnosis.verdict, diagnosis.summary())
}

pub fn preview(ui: &Ui, diagnosis: &EtcdDiagnosis, plan: &Plan) {
    ui.paragraph(&verdict(diagnosis));
    ui.status("Steps:");
    ui.steps(plan.steps.iter().map(|step| {
        let after = step.after.map(|after| {
            format!(
                "; then {}/{} (need {}), can lose {}",
                after.healthy,
                after.voters,
                after.need,
                after.can_lose()
            )
        });
        planned(step) + &after.unwrap_or_default()
    }));
    let risks = plan.steps.iter().filter_map(|step| step.risk.as_ref());
    plan.warnings
        .iter()
        .chain(&plan.left)
        .chain(risks)
        .for_each(|warning| ui.warning(&escape(warning)));
}

/// The result of an operation.
#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Report {
    pub(crate) operation: &'static str,
    pub(crate) dry_run: &'static str,
    steps: Vec<Line>,
    /// Those of the preview.
    pub warnings: Vec<String>,
    pub(crate) notes: Vec<Remark>,
    /// That of etcd at the end. `None`: the run has not read it again.
    #[serde(skip)]
    pub verdict: Option<Verdict>,
    findings: Vec<Finding>,
    /// Why the operation did not finish.
    #[serde(skip)]
    pub error: Option<Error>,
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct Line {
    action: &'static str,
    #[serde(skip_serializing_if = "String::is_empty")]
    member: String,
    description: String,
    done: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    can_lose: Option<usize>,
    #[serde(skip_serializing_if = "Option::is_none")]
    risk: Option<String>,
}

impl Report {
    pub(crate) fn add_steps(&mut self, steps: &[Step], done: bool) {
        self.steps.extend(steps.iter().map(|step| Line {
            action: step.kind(),
            member: step.member.clone(),
            description: planned(step),
            done,
            can_lose: step.after.map(|after| after.can_lose()),
            risk: step.risk.clone(),
        }));
    }

    pub(crate) fn set_status(&mut self, diagnosis: &EtcdDiagnosis) {
        self.verdict = Some(diagnosis.verdict);
        self.findings = diagnosis
            .findings
            .iter()
            .filter(|finding| finding.severity > Severity::Info)
            .cloned()
            .collect();
    }
}
