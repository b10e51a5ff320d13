//! From readings to a diagnosis. Pure.

use serde::{Deserialize, Serialize};
use serde_json::Value;
use upkeep::{
    hint::{Hints, Remark, run},
    installer::KUBEADM,
};

use super::{
    Changes, Fault, Inventory, Lead, Link, Outlook, Reading, Repair, Swap, Vitals,
    case::Case,
    causes::{self, Cause},
    chain::{self, State, Symptom},
    changes::SHOWN,
    components::{API_SERVER, ETCD, KUBELET, NodeComponent},
    leads::{self, Difference},
    logs, notes,
    objects::{condition, node_object},
    proofs::{self, Serving},
    steps::{align, log_hint, plugin},
};

/// In seconds: for so long after a start or a change, a failure can end by itself.
const SETTLING: i64 = 45;
/// In seconds: systemd and a new kubelet try again within this time.
const NEXT_TRY: i64 = 15;

/// How much of the chain is examined.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Depth {
    /// Whether the runtime and the kubelet run. It is much quicker.
    Units,
    /// All links.
    #[default]
    Whole,
    /// The same, and on a control plane node the requests that prove its work. Without a quorum of etcd, they only hang.
    Proofs,
}

/// What the caller knows about a node.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct View {
    /// How much is examined.
    pub depth: Depth,
    /// Its Node. Without it, the node asks the API server itself.
    pub node: Option<Value>,
    /// Whether the caller starts a pod there if no link is broken.
    pub tests_pod: bool,
    /// Why a new pod has not started there.
    pub pod_failure: Option<String>,
    /// The server in the kubeconfig of the user, if it does not answer.
    pub unreached: Option<String>,
    /// Which images a repair may remove from a full disk.
    pub pruning: crate::images::Pruning,
    /// For [`Depth::Proofs`]: the URL that the clients of the cluster use, often that of a load balancer.
    pub endpoint: Option<String>,
    /// For the same: the addresses of the control plane nodes that the caller cannot examine.
    pub other_servers: Vec<String>,
    /// For the same: whether `admin.conf` has to show its rights, because it is new.
    pub tests_admin: bool,
    /// Whether [`NodeDiagnosis::vitals`] are read.
    #[serde(default)]
    pub reads_vitals: bool,
    /// Whether [`NodeDiagnosis::inventory`] is read.
    #[serde(default)]
    pub takes_inventory: bool,
    /// Whether [`NodeDiagnosis::changes`] are read.
    #[serde(default)]
    pub lists_changes: bool,
}

/// The state of a node.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct NodeDiagnosis {
    /// Its first broken link.
    pub fault: Option<Fault>,
    /// The units of the runtime and the kubelet that do not run, in the order of their start.
    pub stopped: Vec<String>,
    /// Those that the next boot does not start.
    pub disabled: Vec<String>,
    /// What swap means for the next start of the kubelet.
    pub swap: Swap,
    /// Whether it has the manifest of etcd, or a service of etcd that its API server uses.
    pub has_etcd: bool,
    /// Whether a process of etcd runs.
    pub runs_etcd: bool,
    /// Why the absence of a fault proves nothing.
    pub unread: Option<&'static str>,
    /// What is no fault: components that are unread, and a kubelet without its serving certificate. They are not escaped.
    pub notes: Vec<Remark>,
    /// By how much time limits have to grow for this node, because it answers slowly. At most 1 for an idle one.
    pub pace: u32,
    /// The state of its API server. Only [`Depth::Proofs`] reads it.
    pub serving: Serving,
    /// Empty unless [`View::reads_vitals`].
    pub vitals: Vitals,
    /// `None` unless [`View::takes_inventory`], and all was read without a fault.
    pub inventory: Option<Inventory>,
    /// All differences from its record. `None` unless [`View::lists_changes`].
    pub changes: Option<Changes>,
}

impl NodeDiagnosis {
    /// `others` are for comparisons.
    pub fn of(node: &Reading, others: &[Reading], view: &View) -> Self {
        let is_kubeadm: bool = node.has(KUBEADM.certificates);
        if !node
            .unit(node.kubelet().name())
            .is_some_and(|unit| unit.exists() || is_kubeadm)
        {
            let why: &str = match node.has_missed("unit") {
                true => "systemctl is missing there, or has failed",
                false => "systemd has no unit kubelet, k3s or k3s-agent there, and other installers are not examined",
            };
            return Self {
                unread: Some(why),
                ..Self::default()
            };
        }
        if node.is_on("disable-agent") && chain::unit(node, node.kubelet()).is_none() {
            return Self {
                unread: Some("it is a server without a kubelet"),
                ..Self::default()
            };
        }
        let units: Vec<NodeComponent> = [node.runtimes(), vec![node.kubelet()]].concat();
        let names = |applies: &dyn Fn(NodeComponent) -> bool| -> Vec<String> {
            units
                .iter()
                .filter(|component| applies(**component))
                .map(|component| component.name().to_owned())
                .collect()
        };
        let fault: Option<Fault> = chain::first(node, view)
            .map(|symptom| explain(&Case::new(node, others, &symptom).with_pruning(&view.pruning), view))
            .filter(is_on_node);
        let (fault, api_server): (Option<Fault>, Serving) = match proofs::applies(node, view) {
            true => (proofs::first(node, view, fault), proofs::serving(node)),
            false => (fault, Serving::Unread),
        };
        let is_whole: bool = view.depth != Depth::Units;
        let fault: Option<Fault> = fault.or_else(|| is_whole.then(|| super::relapse::unproven(node))?);
        let etcd: Option<NodeComponent> = node.etcd_unit();
        let disabled_etcd = etcd
            .filter(|component| is_disabled(node, *component))
            .map(|component| component.name().to_owned());
        let mut remarks: Vec<Remark> = Vec::new();
        if is_whole {
            remarks.extend(notes::serving_certificate(node));
            remarks.extend(notes::clock(node).filter(|_| fault.as_ref().is_none_or(|fault| fault.id != "clock")));
            remarks.extend(notes::second_manifests(node).filter(|_| fault.is_none()));
        }
        let unread: Option<&str> = (fault.is_none() && is_whole).then(|| unread(node, view)).flatten();
        let notes: Vec<Remark> = remarks
            .into_iter()
            .chain(notes::unread_parts(node).map(Remark::from))
            .collect();
        // Its questions join those of the diagnosis, which saves rounds.
        let inventory: Option<Inventory> = view.takes_inventory.then(|| Inventory::of(node));
        Self {
            inventory: inventory.filter(|_| fault.is_none() && unread.is_none()),
            changes: view.lists_changes.then(|| {
                let nothing = Symptom::new(Link::Node, node.kubelet(), State::Unfit, "");
                Changes::all(&Case::new(node, others, &nothing))
            }),
            unread,
            fault,
            stopped: names(&|component| {
                chain::unit(node, component).is_some_and(|symptom| !matches!(symptom.state, State::Frozen(_)))
            }),
            disabled: names(&|component| is_disabled(node, component))
                .into_iter()
                .chain(disabled_etcd)
                .collect(),
            swap: node.swap(),
            pace: node.pace,
            serving: api_server,
            has_etcd: node.has(&ETCD.manifest()) || etcd.is_some() || node.has_embedded_etcd(),
            runs_etcd: node.process(ETCD).is_some(),
            vitals: match view.reads_vitals {
                true => Vitals::of(node),
                false => Vitals::default(),
            },
            notes,
        }
    }
}

/// If only the user does not reach an API server, the cause can be anywhere on the way.
fn is_on_node(fault: &Fault) -> bool {
    fault.link != Link::Access || fault.component != API_SERVER.name() || fault.needs_user()
}

fn unread(node: &Reading, view: &View) -> Option<&'static str> {
    let lacks = |tool: &str| node.ask("program", tool) == Some("");
    // A new pod proves all links of a worker.
    let has_other_proof: bool = view.tests_pod && !node.is_control_plane();
    if !has_other_proof && lacks("curl") {
        return Some("it lacks curl, which tests its probes");
    }
    if !has_other_proof && node.has_missed("api") {
        return Some("it lacks kubectl, and curl cannot test its login");
    }
    node_object(node, view)
        .is_none()
        .then_some("its Node is deleted, or cannot be read")
}

/// A socket or another service can start a runtime.
fn is_disabled(node: &Reading, component: NodeComponent) -> bool {
    let Some(unit) = node.unit(component.name()) else {
        return false;
    };
    let starts_otherwise = || {
        unit.is_wanted_by_service()
            || node
                .unit(&format!("{}.socket", component.name()))
                .is_some_and(|socket| socket.is_enabled())
    };
    unit.get("UnitFileState") == "disabled" && (component == node.kubelet() || !starts_otherwise())
}

fn explain(case: &Case<'_>, view: &View) -> Fault {
    let Symptom { link, text, .. } = case.symptom;
    let Some(cause) = causes::first(case) else {
        return unexplained(case, view);
    };
    // A message can be the effect of a misspelt key, which the program ignores.
    let lacks_setting: bool = cause.file.is_none() && cause.repair.is_none() && cause.link.is_none() && case.is_down();
    let differences: &[Difference] = if lacks_setting { case.differences() } else { &[] };
    let Cause {
        id,
        file,
        evidence,
        hint,
        repair,
        ends_with_join,
        ..
    } = cause;
    Fault {
        id,
        summary: match (&case.symptom.state, cause.text.as_str()) {
            (_, "") => text.clone(),
            (State::Stopped | State::Starting, why) => format!("{} does not start, because {why}", case.component),
            (_, why) => format!("{text}, because {why}"),
        },
        file,
        evidence,
        leads: differences
            .iter()
            .filter(|one| one.is_typo())
            .take(1)
            .map(Difference::text)
            .collect(),
        hint,
        outlook: Outlook::Lasts,
        repair,
        ends_with_join,
        ..Fault::unexplained(case.node, cause.link.unwrap_or(*link), case.component, text)
    }
}

fn unexplained(case: &Case<'_>, view: &View) -> Fault {
    let Symptom { link, text, .. } = case.symptom;
    let outlook: Outlook = outlook(case);
    let fault = Fault {
        evidence: case
            .errors()
            .iter()
            .take(2)
            .map(|line| causes::shortened(line))
            .collect(),
        outlook,
        repair: restart(case, view, outlook),
        ends_with_join: *link > Link::Kubelet,
        ..Fault::unexplained(case.node, *link, case.component, text)
    };
    let Changes { since, leads: changes } = Changes::likeliest(case);
    // Each member is unhealthy while etcd has no quorum, so the cause can be on any node.
    let first: Option<&Lead> = changes
        .first()
        .filter(|lead| !lead.is_unlikely && (*link != Link::Etcd || case.is_down()));
    let step: Option<Hints> = first.map(|lead| lead.hints.clone()).filter(|hints| !hints.is_empty());
    let texts = changes.iter().map(|lead| lead.text.clone());
    if since.is_some() && !changes.is_empty() {
        return Fault {
            since,
            leads: texts.collect(),
            hint: step.map_or_else(
                || look_further(case),
                |step| step.prefixed("if the first change is the cause"),
            ),
            ..fault
        };
    }
    let changed: Case<'_> = case.about(leads::changed_last(case));
    let suspect: &Case<'_> = if changed.differences().is_empty() {
        case
    } else {
        &changed
    };
    let differences = suspect.differences().iter().take(2).map(Difference::text);
    let mut guesses: Vec<String> = differences.collect();
    let others: Vec<String> = texts.filter(|text| !guesses.contains(text)).collect();
    guesses.extend(others.into_iter().chain(leads::other_version(case)));
    guesses.truncate(SHOWN);
    Fault {
        leads: guesses,
        hint: next_step(suspect, step),
        ..fault
    }
}

/// `of_change` is the step for the first guess, unless that is a setting of this component.
fn next_step(case: &Case<'_>, of_change: Option<Hints>) -> Hints {
    let guess: Option<&Difference> = case.differences().first();
    let is_likely: bool = guess.is_some_and(|guess| guess.is_typo() || case.symptom.state == State::IgnoresCni);
    if !is_likely && [Link::PodNetwork, Link::Etcd].contains(&case.symptom.link) {
        return look_further(case);
    }
    let step: Option<Hints> = guess.map(|guess| align(case, guess)).or(of_change);
    step.map_or_else(
        || look_further(case),
        |step| step.prefixed("if the first guess is right"),
    )
}

fn look_further(case: &Case<'_>) -> Hints {
    match case.symptom.link {
        Link::PodNetwork => run("for the pod network", plugin("kubectl cni-purge doctor", &[])),
        Link::Etcd => run("for etcd", plugin("kubectl etcd-status", &[])),
        _ if case.symptom.state == State::CutOff => run(
            "check what serves that address, and firewalls on the way; for the control plane",
            plugin("kubectl etcd-status", &[]),
        ),
        _ => log_hint(case.node, case.component),
    }
}

pub(super) fn has_new_process(node: &Reading) -> bool {
    let mut components = node
        .runtimes()
        .into_iter()
        .chain([node.kubelet()])
        .chain(node.static_pods());
    components.any(|component| is_new_process(node, component))
}

fn is_new_process(node: &Reading, component: NodeComponent) -> bool {
    node.process(component).is_some_and(|process| process.age < SETTLING)
}

/// A component exits while one that it needs is still starting, as the kubelet does at a boot.
fn can_have_started_too_early(node: &Reading, component: NodeComponent) -> bool {
    if component.is_pod() {
        return has_new_process(node);
    }
    let mut earlier = node.runtimes().into_iter().take_while(|runtime| *runtime != component);
    earlier.any(|runtime| is_new_process(node, runtime))
}

fn outlook(case: &Case<'_>) -> Outlook {
    let node: &Reading = case.node;
    let is_new = |time: i64| node.is_recent(time, SETTLING);
    let has_exited: bool = case.symptom.state == State::Down && !case.errors().is_empty();
    if has_exited && !can_have_started_too_early(node, case.component) {
        Outlook::Crashes
    } else if has_new_process(node) || is_new(logs::last_change(node, case.component)) {
        Outlook::Settles
    } else {
        Outlook::Open
    }
}

/// A restart helps against a pause before the next try, and against a program that hangs. No log decides it.
fn restart(case: &Case<'_>, view: &View, outlook: Outlook) -> Option<Repair> {
    let node: &Reading = case.node;
    let is_ready = || {
        node_object(node, view)
            .is_some_and(|object| condition(&object, "Ready").is_some_and(|ready| ready["status"] == "True"))
    };
    let unit: NodeComponent = match (case.component, &case.symptom.state) {
        (NodeComponent::Unit(name), State::Down) => {
            return (node.unit(name)?.get("ActiveState") == "failed").then(|| Repair::Start(name.to_owned()));
        }
        _ if outlook == Outlook::Settles => return None,
        (NodeComponent::Pod(_), State::Down)
            if logs::last_output(node, case.component).is_none_or(|end| node.now() - end > NEXT_TRY) =>
        {
            KUBELET
        }
        // One slow answer is no reason while the kubelet is content.
        // Each member is unhealthy while etcd has no quorum.
        _ if case.symptom.link == Link::Etcd && node.is_bundle(case.component) => return None,
        (NodeComponent::Unit(_), State::Silent) if !is_ready() => case.component,
        (NodeComponent::Unit(_), State::NotReporting) => node.kubelet(),
        _ => return None,
    };
    let stopped = Symptom::new(case.symptom.link, unit, State::Stopped, "");
    let would_start: bool = matches!(
        causes::first(&Case::new(node, &[], &stopped))?.repair,
        Some(Repair::Start(_))
    );
    would_start.then(|| Repair::Restart(unit.name().to_owned()))
}
