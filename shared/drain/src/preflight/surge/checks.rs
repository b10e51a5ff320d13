//! Why a surge of a Deployment is not possible: an ordered list of small rules.

use std::collections::BTreeMap;

use upkeep::{
    hint::{Hints, run},
    report::Seen,
    ui::command,
};

use crate::{
    facts::{
        Budget, Deployment, Facts, Pod, Scaler, Scaling, Uid,
        surge::{Recorded, SURGE},
    },
    preflight::{capacity::Fit, pinned::pinned},
    rules::pdb,
};

/// One Deployment with its planned pods.
pub struct DeploymentPods<'a> {
    pub facts: &'a Facts,
    pub scaling: &'a Scaling,
    pub deployment: &'a Deployment,
    pub pods: Vec<&'a Pod>,
    pub budgets: Vec<&'a Budget>,
    pub fits: &'a BTreeMap<Uid, Fit>,
    pub force: bool,
    /// Whether the Deployment would be down without the surge.
    pub avoids_outage: bool,
}

impl<'a> DeploymentPods<'a> {
    /// The run that left its surge unfinished.
    pub fn unfinished(&self) -> Option<String> {
        self.deployment.record.this().map(|record| record.run.clone())
    }

    pub fn scalers(&self) -> impl Iterator<Item = &'a Scaler> {
        let deployment = self.deployment;
        let all = self.scaling.scalers.items().iter();
        all.filter(move |scaler| scaler.scales(deployment))
    }

    /// Budgets that allow no eviction even with more pods.
    pub fn shut_budgets(&self) -> impl Iterator<Item = &'a Budget> {
        let opens = move |budget: &Budget| pdb::opens_with(budget, self.facts.pods.iter(), self.pods.len());
        self.budgets.iter().copied().filter(move |budget| !opens(budget))
    }
}

/// Returns why a surge is not possible.
type Check = fn(&DeploymentPods<'_>) -> Option<String>;

/// In the order in which the reasons are reported.
pub const CHECKS: [Check; 10] = [
    another_run,
    deleting,
    strategy,
    rollout,
    volumes,
    host_ports,
    tolerations,
    autoscaler,
    quota,
    room,
];

fn another_run(case: &DeploymentPods) -> Option<String> {
    match &case.deployment.record {
        Recorded::Absent => None,
        Recorded::Invalid => Some(format!("its annotation {SURGE} is invalid; check it, and remove it")),
        Recorded::Valid(record) => {
            let mut others = record.nodes.iter().filter(|node| !case.facts.is_target(node));
            let busy = others.find(|node| case.scaling.busy.contains(*node));
            busy.map(|node| format!("another run, on node/{node}, is moving its pods now"))
        }
    }
}

fn deleting(case: &DeploymentPods) -> Option<String> {
    case.deployment.deleting.then(|| "it is being deleted".into())
}

fn strategy(case: &DeploymentPods) -> Option<String> {
    case.deployment.never_more.map(Into::into)
}

/// An unfinished surge looks like an unfinished rollout, but does not count as one.
fn rollout(case: &DeploymentPods) -> Option<String> {
    let unsettled = case.deployment.unsettled.clone();
    unsettled.filter(|_| case.unfinished().is_none())
}

/// The command after which a surge may be possible.
pub fn way(case: &DeploymentPods) -> Option<Hints> {
    rollout(case)?;
    let Deployment { namespace, name, .. } = case.deployment;
    let (before, verb) = match case.deployment.paused {
        true => ("resume the rollout", "resume"),
        false => ("wait for the rollout", "status"),
    };
    let command = command(
        "kubectl -n",
        [namespace, "rollout", verb, &format!("deployment/{name}")],
    );
    Some(run(before, command))
}

pub fn volumes(case: &DeploymentPods) -> Option<String> {
    let claims = case.pods.iter().flat_map(|pod| &pod.claims);
    let mut claims = claims.filter(|claim| !claim.ephemeral);
    let Seen::Known(shared) = &case.scaling.shared_claims else {
        let why = "cannot determine whether two nodes can use its volume claims";
        return claims.next().map(|_| why.into());
    };
    let key = |name: &str| (case.deployment.namespace.clone(), name.to_owned());
    let claim = claims.find(|claim| !shared.contains(&key(&claim.name)))?;
    Some(format!("its volume claim {} can be used on one node only", claim.name))
}

fn host_ports(case: &DeploymentPods) -> Option<String> {
    let mut ports = case.pods.iter().flat_map(|p| &p.scheduling.host_ports);
    let (protocol, _, port) = ports.next()?;
    Some(format!("its pods use host port {port}/{protocol}"))
}

fn tolerations(case: &DeploymentPods) -> Option<String> {
    let tolerates = case.pods.iter().any(|p| p.tolerates_cordon());
    tolerates.then(|| "its pods tolerate the cordon, so replacements may start on the same node".into())
}

fn autoscaler(case: &DeploymentPods) -> Option<String> {
    if let Seen::Unknown { reason, .. } = &case.scaling.scalers {
        return Some(format!("cannot read autoscalers, which could undo the surge: {reason}"));
    }
    let Deployment { namespace, name, .. } = case.deployment;
    let scaled = (namespace.clone(), "Deployment".to_owned(), name.clone());
    let keda = case.scaling.scaled_objects.contains(&scaled);
    let scalers: Vec<&Scaler> = case.scalers().collect();
    let owned = scalers.iter().find_map(|s| s.owner.as_ref());
    match (keda, owned, scalers.as_slice()) {
        (true, ..) => Some("KEDA scales it and would undo the surge".into()),
        (_, Some(owner), _) => Some(format!(
            "{} {} manages the limits of its autoscaler and would undo the surge",
            owner.kind, owner.name
        )),
        (.., [_, _, ..]) => Some("several autoscalers scale it".into()),
        (.., [one]) if one.autoscaler.raised == Recorded::Invalid => Some(format!(
            "the annotation {SURGE} of its autoscaler is invalid; check it, and remove it"
        )),
        _ => None,
    }
}

/// Scoped quotas, which count only some of the pods, are not checked here: if the server denies the pods, the surge is
/// undone.
fn quota(case: &DeploymentPods) -> Option<String> {
    let (Seen::Known(quotas), None) = (&case.scaling.quotas, case.unfinished()) else {
        return None;
    };
    let needed = |name: &str| match name {
        "pods" | "count/pods" => i128::try_from(case.pods.len()).unwrap_or(0) * 1_000,
        _ => {
            let resource = name.strip_prefix("requests.").unwrap_or(name);
            case.pods.iter().map(|p| p.scheduling.requests.get(resource)).sum()
        }
    };
    let here = quotas
        .iter()
        .filter(|q| q.namespace == case.deployment.namespace && !q.scoped);
    let mut short = here.flat_map(|quota| {
        let over = quota.hard.0.iter().filter(|(name, hard)| {
            let wanted = needed(name);
            wanted > 0 && quota.used.get(name) + wanted > **hard
        });
        over.map(|(name, _)| format!("quota {} has no room for more {name}", quota.name))
    });
    short.next()
}

/// An autoscaler adds a node only for a Pending pod. A surge creates that pod without the outage.
fn room(case: &DeploymentPods) -> Option<String> {
    let is_pinned = |pod: &&Pod| pinned(pod, &case.facts.volumes).is_some();
    let may_get_node: bool = case.avoids_outage && !case.pods.iter().any(is_pinned);
    if case.unfinished().is_some() || may_get_node {
        return None;
    }
    let mut fits = case.pods.iter().filter_map(|p| case.fits.get(&p.uid));
    let why = &fits.find_map(Fit::impossible)?.text;
    Some(format!(
        "no other node can run a replacement while the old pod runs: {why}"
    ))
}

pub fn budget(case: &DeploymentPods) -> Option<String> {
    let shut = case
        .shut_budgets()
        .next()
        .filter(|_| !case.force && case.unfinished().is_none())?;
    Some(format!(
        "budget {} ({}) allows no eviction even with more pods; re-run with --surge=force to bypass it",
        shut.name,
        shut.stated()
    ))
}
