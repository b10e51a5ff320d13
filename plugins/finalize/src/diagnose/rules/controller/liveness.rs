//! Whether a controller is alive: by its Lease, or by the pods of its workload.

use k8s_openapi::api::coordination::v1::Lease;
use upkeep::ui::{command, command_on};

use upkeep::hint::run;

use upkeep::hint::Hints;

use crate::{
    diagnose::{Actor, Answered, Liveness, Lookup, UNKNOWN_CONTROLLER, lookup::Candidate},
    facts::{ApiFailure, Key, Workload, singular},
    remedy::{Fix, Force, Remedy},
    words::age,
};

/// A controller is dead if its Lease is older than so many times its duration.
const GIVEN_UP: i64 = 3;
/// Seconds, if a Lease does not say.
const DURATION: i64 = 15;
/// How many candidates are named.
const SHOWN: usize = 3;

/// The controller that removes a finalizer.
pub struct Owner {
    pub actor: Actor,
    /// Remedies that start it again.
    pub remedies: Vec<Remedy>,
    /// Others can write these, too. They are shown, and decide nothing.
    pub hints: Vec<String>,
    /// Why it does not act.
    pub reasons: Vec<Reason>,
    /// See [`crate::diagnose::Cause::details`].
    pub details: Vec<String>,
    /// Whether an Event or the status of the object reports a failure.
    pub has_error: bool,
}

/// Why a controller does not remove its finalizer, and the steps that change that.
pub struct Reason {
    pub why: String,
    pub steps: Vec<Remedy>,
}

impl Reason {
    pub fn new(force: Force, (why, step): (String, impl Into<Hints>)) -> Self {
        Self {
            why,
            steps: vec![Remedy::by_hand(force, step)],
        }
    }
}

impl Owner {
    /// Waiting does not help against this reason.
    pub fn stall(&mut self, reason: Reason) {
        if self.actor.liveness == Liveness::Alive {
            self.actor.liveness = Liveness::Stalled;
        }
        self.reasons.push(reason);
    }
}

impl From<Actor> for Owner {
    fn from(actor: Actor) -> Self {
        Self {
            actor,
            remedies: Vec::new(),
            hints: Vec::new(),
            reasons: Vec::new(),
            details: Vec::new(),
            has_error: false,
        }
    }
}

/// Whether a controller renews its Lease.
pub fn by_lease(lookup: &Lookup<'_>, namespace: &str, name: &str) -> Answered<(Liveness, String)> {
    let lease = match lookup.typed::<Lease>(&Key::of_lease(namespace, name))? {
        Ok(lease) => lease,
        // It may run without leader election.
        Err(failure) if failure.is_not_found() => {
            return Ok((Liveness::Unknown, format!("Lease {namespace}/{name} does not exist")));
        }
        Err(failure) => return Ok((Liveness::Unreadable, failure.message.clone())),
    };
    let spec = lease.spec.unwrap_or_default();
    let Some(renewed) = spec.renew_time else {
        return Ok((Liveness::Dead, format!("no process holds Lease {namespace}/{name}")));
    };
    let seconds = lookup.seconds_since(renewed.0);
    let duration = i64::from(spec.lease_duration_seconds.unwrap_or(0)).max(DURATION);
    let is_held = spec.holder_identity.is_some_and(|holder| !holder.is_empty());
    let liveness = match is_held && seconds <= duration * GIVEN_UP {
        true => Liveness::Alive,
        false => Liveness::Dead,
    };
    let ago = age(seconds);
    Ok((liveness, format!("Lease {namespace}/{name} was last renewed {ago} ago")))
}

/// `deployment ops/keeper (1 of 1 pods Ready)`
pub fn pods_of(workload: &Workload) -> String {
    let title = workload.title();
    match (workload.desired, workload.ready) {
        (0, _) => format!("{title} (scaled to 0)"),
        (desired, ready) => format!("{title} ({ready} of {desired} pods Ready)"),
    }
}

/// By the pods of its workload.
fn by_pods(name: &str, workload: &Workload) -> Owner {
    let title = workload.title();
    let evidence = match (workload.desired, workload.ready) {
        (0, _) => format!("{title} is scaled to 0"),
        (desired, ready) => format!("{ready} of {desired} pods of {title} are Ready"),
    };
    let key = workload.key();
    let mut remedies = Vec::new();
    if is_scaled_to_0(workload) {
        let fix = Fix::ScaleUp {
            key: key.clone(),
            replicas: 1,
        };
        remedies.push(Remedy::fix(Force::Repair, format!("scale {title} to 1"), fix));
    } else if workload.ready == 0 {
        let describe = command_on(
            "kubectl describe",
            &key.singular(),
            &key.name,
            key.namespace.as_deref(),
            &[],
        );
        let text = run(format!("find out why the pods of {title} are not Ready"), describe);
        remedies.push(Remedy::by_hand(Force::Repair, text));
    }
    let liveness = if workload.ready > 0 {
        Liveness::Alive
    } else {
        Liveness::Dead
    };
    let actor = Actor {
        workload: Some(key),
        ..Actor::new(name, liveness, evidence)
    };
    Owner {
        remedies,
        ..actor.into()
    }
}

fn is_scaled_to_0(workload: &Workload) -> bool {
    workload.desired == 0 && workload.plural != "daemonsets"
}

/// The command for a person to start a workload, if it is the controller.
pub fn start_by_hand(workload: &Workload) -> Remedy {
    let namespace = workload.object.namespace.as_deref().unwrap_or_default();
    let named = format!("{}/{}", singular(workload.plural), workload.object.name);
    let line = |words, more: &[&str]| {
        let arguments = [named.as_str(), "-n", namespace].into_iter();
        command(words, arguments.chain(more.iter().copied()))
    };
    let text = match is_scaled_to_0(workload) {
        true => run(
            format!("if {named} in namespace {namespace} is its controller, start it"),
            line("kubectl scale", &["--replicas=1"]),
        ),
        false => run(
            format!("if {named} is its controller, find out why its pods are not Ready"),
            line("kubectl describe", &[]),
        ),
    };
    Remedy::by_hand(Force::Repair, text)
}

/// A candidate that is Ready is the controller. If none is, a single one can be started; of several none is changed.
pub fn decide(name: &str, candidates: &[Candidate<'_>]) -> Owner {
    if let Some(ready) = candidates.iter().find(|c| c.workload.ready > 0) {
        return by_pods(name, ready.workload);
    }
    if let [one] = candidates
        && one.trusted
    {
        return by_pods(name, one.workload);
    }
    let evidence = match candidates.len() {
        1 => "1 candidate".to_owned(),
        count => format!("{count} candidates"),
    };
    let mut owner: Owner = Actor::new(UNKNOWN_CONTROLLER, Liveness::Unknown, evidence).into();
    for Candidate { workload, .. } in candidates.iter().take(SHOWN) {
        owner.hints.push(format!("candidate: {}", pods_of(workload)));
        owner.remedies.push(start_by_hand(workload));
    }
    owner
}

/// A controller that could not be looked up.
pub fn unreadable(name: &str, failure: &ApiFailure) -> Owner {
    Actor::new(name, Liveness::Unreadable, &failure.message).into()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;
    use crate::{
        diagnose::testing::{Cluster, deployment, lease},
        facts::ReadWorkload,
    };

    #[test]
    fn a_lease_is_renewed_or_given_up() {
        let cluster = || Cluster::of("configmaps", serde_json::json!({"metadata": {"name": "x"}}));
        let renewed = |ago| cluster().with("leases", lease("keeper", ago));
        for (cluster, wanted) in [
            (renewed(45), Liveness::Alive),
            (renewed(46), Liveness::Dead),
            (cluster(), Liveness::Unknown),
            (renewed(46).forbids("get leases"), Liveness::Unreadable),
        ] {
            let found = cluster.settle(|lookup| by_lease(lookup, "kube-system", "keeper").ok());
            assert_eq!(found.unwrap().0, wanted);
        }
    }

    #[test]
    fn one_of_several_candidates() {
        let workload = |name: &str, ready: i32| {
            serde_json::from_value::<ReadWorkload>(deployment(name, ready))
                .unwrap()
                .of("deployments")
        };
        let (up, off, other) = (workload("up", 1), workload("off", 0), workload("other", 0));
        let decide = |workloads: &[&Workload], trusted: bool| {
            let candidates: Vec<Candidate<'_>> = workloads
                .iter()
                .map(|workload| Candidate { workload, trusted })
                .collect();
            let owner = decide("x", &candidates);
            let starts = owner.remedies.iter().filter(|remedy| remedy.fix.is_some()).count();
            (owner.actor.liveness, starts, owner.remedies.len() - starts)
        };
        assert_eq!(decide(&[&off, &up], true), (Liveness::Alive, 0, 0));
        assert_eq!(decide(&[&off], true), (Liveness::Dead, 1, 0));
        // Only shown to a person.
        assert_eq!(decide(&[&off], false), (Liveness::Unknown, 0, 1));
        assert_eq!(decide(&[&off, &other], true), (Liveness::Unknown, 0, 2));
    }
}
