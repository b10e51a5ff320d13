//! `--repair`. It neither cordons nor evicts, and it also works while the API server is down.

use std::time::{Duration, Instant};

use k8s_openapi::api::core::v1 as core;
use kube::Api;
use serde_json::json;
use upkeep::{
    Error, Exit, Result,
    args::DryRun,
    finding::Severity,
    hint::{Hints, remark},
    maintenance::{Permit, Question, Wait},
    ssh::Host,
    ui::rerun,
};
use upkeep_node::{
    health::{Bootstrap, Fault, Inventory, Link, NodeDiagnosis, Outlook, Repair, View, Watch},
    images::Pruning,
};

use super::{
    Permitted, Work,
    decide::{
        proofs::CHECK,
        repair::{Move, next},
    },
    facts::{Node, Saved, Scene},
    health::diagnose,
    report::{Examined, FaultFinding, Repaired},
};

/// For a request to an API server that can be the broken part.
const ASKING: Duration = Duration::from_secs(5);
const STARTING: Duration = Duration::from_secs(45);
/// A poll sees neither causes nor other failures, so a whole diagnosis follows after this time.
const POLLING: Duration = Duration::from_secs(3);

/// The work on one node.
struct Target<'a> {
    work: &'a Work<'a>,
    scene: Scene,
    /// Empty if the API server does not list them.
    nodes: Vec<Node>,
    done: Vec<Repair>,
    pruning: Pruning,
}

pub async fn run(work: &Work<'_>) -> Result<()> {
    let names: Vec<String> = work.names().await?;
    if names.is_empty() {
        work.ui.status("No resources found");
    }
    let mut last: Result<()> = Ok(());
    for name in names {
        work.report.borrow_mut().diagnoses.push(Examined {
            name: name.clone(),
            ..Examined::default()
        });
        // Each node gets its diagnosis, also after the failure of another one.
        if let Err(error) = async { Target::find(work, name).await?.repair().await }.await {
            std::mem::replace(&mut last, Err(error)).unwrap_or_else(|earlier| work.ui.error(&earlier));
        }
    }
    last
}

/// Nothing if it does not exist.
async fn get_node(work: &Work<'_>, name: &str) -> Result<Option<core::Node>> {
    let api: Api<core::Node> = Api::all(work.lists.client());
    let answer = tokio::time::timeout(ASKING, api.get_opt(name)).await;
    work.explained(answer.map_err(|_| Error::failed("the API server does not answer"))?)
}

/// All that is known without SSH.
fn from_api(name: &str, node: &core::Node, unread: &Error) -> Error {
    let conditions = node.status.iter().flat_map(|status| status.conditions.iter().flatten());
    let telling = conditions.filter(|condition| condition.type_ == "Ready" || condition.status == "True");
    let lines = telling.map(|one| {
        format!(
            "{} is {}: {}",
            one.type_,
            one.status,
            one.message.as_deref().unwrap_or("no message")
        )
    });
    let error = Error::new(
        Exit::Incomplete,
        format!("cannot examine the machine of node/{name}, only its Node"),
    );
    let error: Error = lines
        .chain([unread.to_string()])
        .chain(unread.causes().to_vec())
        .fold(error, Error::caused_by);
    unread.hints().iter().fold(error, Error::hint)
}

impl<'a> Target<'a> {
    async fn find(work: &'a Work<'a>, name: String) -> Result<Self> {
        let mut scene = Scene {
            name: name.clone(),
            ..Scene::default()
        };
        let here: Option<Host> = work.hosts.this_node().filter(|host| host.node() == name);
        let has_address: bool = here.is_some() || work.options.ssh.ssh_hosts.iter().any(|(node, _)| *node == name);
        let object: Option<core::Node> = match get_node(work, &name).await {
            Ok(None) => {
                let rejoin: String = work.case(&scene, &[]).command("kubectl evacuate", &[&name, "--rejoin"]);
                return Err(Error::failed(format!("the cluster has no node/{name}"))
                    .hint(upkeep::hint::run("check the name; for a deleted Node", rejoin)));
            }
            Ok(found) => found,
            Err(_) if has_address => None,
            Err(error) => {
                return Err(error
                    .hint(format!("without the API server, add --ssh-host={name}=ADDRESS"))
                    .hint(upkeep::hint::run("to repair the control plane", recover(work, &scene))));
            }
        };
        scene.node = object.clone().map(Node::from);
        scene.saved = here.map(|host| Saved {
            address: host.address().to_owned(),
            ..Saved::default()
        });
        work.case(&scene, &[]).check_distribution()?;
        let nodes: Vec<Node> = match object {
            Some(_) => work.nodes().await.unwrap_or_default(),
            None => Vec::new(),
        };
        scene.others = nodes.iter().filter(|node| node.name != name).cloned().collect();
        scene.machine = Some(work.idle_machine(&scene).await);
        let mut pruning: Pruning = work.options.pruning.clone();
        if pruning.is_allowed && object.is_some() {
            pruning.of_workloads = work.images_of_workloads().await?;
        }
        let is_read: bool = scene.read_machine().is_some_and(|machine| machine.is_root);
        match (work.pinned(&scene), object) {
            (Err(error), Some(node)) if !is_read => Err(from_api(&name, &node, &error)),
            (Err(error), _) => Err(error),
            (Ok(_), _) => Ok(Self {
                work,
                scene,
                nodes,
                done: Vec::new(),
                pruning,
            }),
        }
    }

    async fn repair(&mut self) -> Result<()> {
        let work: &Work<'_> = self.work;
        let mut since = Instant::now();
        let mut wait = work.run.waiting();
        loop {
            let diagnosis: NodeDiagnosis = self.diagnose(None).await?;
            let is_dry: bool = work.drain.dry_run != DryRun::None;
            match next(&diagnosis, &self.done, since.elapsed()) {
                // A unit that exits at once needs a moment to show that.
                Move::Wait(fault) if !is_dry || since.elapsed() < dry_wait(fault) => {
                    self.await_change(&mut wait, fault, diagnosis.pace).await?;
                    continue;
                }
                Move::Apply(repairs) => {
                    drop(wait);
                    self.offer(diagnosis.fault.as_ref(), repairs).await?;
                }
                Move::Stop(fault) | Move::Wait(fault) => {
                    let error: Error = self.left(fault, &fault.hint);
                    // A known cause needs no more evidence.
                    if fault.outlook != Outlook::Lasts {
                        self.show_notes(&diagnosis);
                    }
                    return Err(error);
                }
                Move::Recover(fault) => {
                    let hint: Hints = upkeep::hint::run(
                        "the repair concerns its etcd member, so run",
                        recover(work, &self.scene),
                    );
                    return Err(self.left(fault, &hint));
                }
                Move::Verify => {
                    drop(wait);
                    return self.verify(&diagnosis).await;
                }
            }
            if is_dry {
                return Ok(());
            }
            since = Instant::now();
            wait = work.run.waiting();
        }
    }

    /// Polls only the component that fails, because a whole diagnosis slows a node that is starting.
    async fn await_change(&self, wait: &mut Wait<'_>, fault: &Fault, pace: u32) -> Result<()> {
        let (what, began) = (format!("for {}", self.scene.name), Instant::now());
        let host: Host = self.work.pinned(&self.scene)?;
        let mut watch = Watch::new(host, fault.link..=fault.link, View::default(), pace);
        loop {
            wait.pause(&what, &fault.summary).await?;
            if began.elapsed() >= POLLING || !matches!(watch.poll().await, Ok(Some(_))) {
                return Ok(());
            }
        }
    }

    async fn diagnose(&self, pod_failure: Option<String>) -> Result<NodeDiagnosis> {
        let mut view = View {
            pod_failure,
            pruning: self.pruning.clone(),
            takes_inventory: self.work.drain.dry_run == DryRun::None,
            ..View::default()
        };
        if self.scene.node.is_some() {
            view.tests_pod = self.work.drain.dry_run == DryRun::None
                && self.work.node_pods().check_possible(&self.scene.name).await.is_ok();
            view.node = get_node(self.work, &self.scene.name)
                .await
                .ok()
                .flatten()
                .map(|node| json!(node));
        }
        diagnose(self.work, &self.scene, &self.nodes, &view).await
    }

    fn record(&self, change: impl FnOnce(&mut Examined)) {
        if let Some(node) = self.work.report.borrow_mut().diagnoses.last_mut() {
            change(node);
        }
    }

    fn show(&self, fault: &Fault) {
        self.work
            .report
            .borrow_mut()
            .findings
            .push(FaultFinding::new(fault, &self.scene.name));
        self.record(|node| node.works = Some(false));
        fault.show(&self.work.ui, &self.scene.name);
    }

    fn show_notes(&self, diagnosis: &NodeDiagnosis) {
        self.record(|node| node.notes.clone_from(&diagnosis.notes));
        for note in &diagnosis.notes {
            let text: String = format!("node/{}: {}", self.scene.name, note.text);
            self.work.ui.remark(Severity::Info, &remark(text, &note.hints));
        }
    }

    /// Shows a fault that stays, and returns the end of the run.
    fn left(&self, fault: &Fault, hint: impl Into<Hints>) -> Error {
        self.show(fault);
        Error::new(Exit::Incomplete, format!("node/{} is not repaired", self.scene.name)).hint(hint)
    }

    async fn offer(&mut self, fault: Option<&Fault>, repairs: Vec<Repair>) -> Result<()> {
        let (work, name) = (self.work, self.scene.name.clone());
        fault.into_iter().for_each(|fault| self.show(fault));
        work.ui.paragraph(&format!("Steps for {name}:"));
        work.ui.steps(repairs.iter().map(Repair::planned));
        let line = |repair: &Repair| Repaired {
            action: repair.name(),
            description: repair.planned(),
            done: false,
        };
        self.record(|node| node.repairs.extend(repairs.iter().map(line)));
        let question = Question::new("--repair", format!("Repair node/{name}?"), work.drain.yes);
        let Some(permit) = work.run.begin([question]).await? else {
            work.ui.status("nothing was changed (dry run)");
            return Ok(());
        };
        for repair in repairs {
            self.apply(permit, &repair).await?;
            work.ui.data(&format!("node/{name} {}", repair.result()));
            self.record(|node| node.repairs[self.done.len()].done = true);
            self.done.push(repair);
        }
        Ok(())
    }

    async fn apply(&self, permit: Permit<'a>, repair: &Repair) -> Result<()> {
        let (name, host) = (&self.scene.name, self.work.pinned(&self.scene)?);
        if !matches!(repair, Repair::Bootstrap(_)) {
            permit.step().await?;
            return repair.apply(permit, &host, None).await;
        }
        let needs =
            |error: Error| error.hint("a new certificate needs a kubeconfig with the roles of --rejoin (docs/rbac)");
        let (work, kubeadm) = (
            Permitted {
                work: self.work,
                permit,
            },
            self.work.read_kubeadm().await.map_err(needs)?,
        );
        if kubeadm.ca.is_empty() {
            return Err(Error::failed("the ConfigMap kube-public/cluster-info lacks the CA")
                .hint("create it with the phase bootstrap-token of kubeadm init"));
        }
        let token: String = work.create_token(name).await.map_err(needs)?;
        let bootstrap = Bootstrap::new(&kubeadm.server, &kubeadm.ca, &token);
        permit.mark_begun();
        let applied: Result<()> = repair.apply(permit, &host, Some(&bootstrap)).await;
        applied.and(work.delete_token(name).await)
    }

    async fn verify(&self, diagnosis: &NodeDiagnosis) -> Result<()> {
        let (work, name) = (self.work, &self.scene.name);
        self.show_notes(diagnosis);
        self.record(|node| node.works = None);
        if let Some(why) = diagnosis.unread {
            return Err(
                Error::new(Exit::Incomplete, format!("cannot determine whether node/{name} works")).caused_by(why),
            );
        }
        if work.run.begin(None).await?.is_none() {
            let limit: &str = if diagnosis.notes.is_empty() {
                ""
            } else {
                " in the parts that were read"
            };
            work.ui.paragraph(&format!(
                "node/{name} is Ready, and shows no fault{limit}; a dry run tests no new pod"
            ));
            self.record(|node| node.works = Some(true));
            return Ok(());
        }
        if !work.options.ignores(CHECK) {
            self.start_pod(diagnosis).await?;
            diagnosis.inventory.iter().for_each(Inventory::save);
        }
        if self.scene.node.as_ref().is_some_and(|node| node.is_cordoned) {
            work.ui.note(&format!("node/{name} stays cordoned, as it was before"));
        }
        self.record(|node| node.works = Some(true));
        work.ui.data(&format!("node/{name} ready"));
        Ok(())
    }

    /// A Ready node can still be unable to run pods.
    async fn start_pod(&self, diagnosis: &NodeDiagnosis) -> Result<()> {
        let (work, name, pods) = (self.work, &self.scene.name, self.work.node_pods());
        if let Err(why) = pods.check_possible(name).await {
            let text: String = format!("node/{name} is Ready, but no new pod could test it");
            let error = Error::new(Exit::Incomplete, text).caused_by(&why);
            let flag: String = format!("--ignore-preflight-errors={CHECK}");
            let hint: Hints = upkeep::hint::run("to go without that test", rerun([flag.as_str()]));
            return Err(why.hints().iter().fold(error, Error::hint).hint(hint).finally());
        }
        let started: Result<Option<String>> = tokio::select! {
            started = pods.prove_start(name, STARTING * diagnosis.pace.max(1)) => started,
            // After a repair, sandboxes can fail until the pod of the CNI has started again.
            error = pods.repeated_error(name), if self.done.is_empty() => Err(error),
        };
        pods.delete_all(&work.ui).await;
        if let Err(error) = started {
            let fault: Option<Fault> = self.diagnose(Some(error.to_string())).await?.fault;
            return Err(fault.map_or(error, |fault| self.left(&fault, &fault.hint)));
        }
        work.ui.status(&format!("node/{name} has started a new pod"));
        Ok(())
    }
}

/// A kubelet that has just started reports NotReady for some seconds.
fn dry_wait(fault: &Fault) -> Duration {
    if fault.link == Link::Node && fault.outlook == Outlook::Settles {
        ASKING * 4
    } else {
        ASKING
    }
}

fn recover(work: &Work<'_>, scene: &Scene) -> String {
    let words: Vec<String> = [vec!["recover".to_owned()], work.options.pruning.flags()].concat();
    work.case(scene, &[])
        .command("kubectl etcd-status", &Vec::from_iter(words.iter().map(String::as_str)))
}
