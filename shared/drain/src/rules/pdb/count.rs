//! Compares the pods of a budget with the replicas that their controllers want.

use std::collections::BTreeMap;

use upkeep::ui::list;

use crate::facts::{Budget, Pod, Workload, Workloads};

/// A controller that has fewer pods than it wants.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Short {
    /// `StatefulSet db`.
    pub who: String,
    /// Pods that are neither Terminating nor finished.
    pub has: usize,
    pub wants: usize,
    /// What is known about missing pods: `db-2 is Terminating on node-3`.
    pub lacks: Vec<String>,
    /// Message of its condition `ReplicaFailure`.
    pub failure: Option<String>,
}

/// So many missing pods are named.
const NAMED: usize = 3;
/// So many missing pods of a controller are counted: it can want two billion.
const MOST: usize = 1_000;

impl Short {
    /// `StatefulSet db has 2 of 3 pods (db-2 is Terminating on node-3)`.
    pub fn text(&self) -> String {
        let Self { who, has, wants, .. } = self;
        let mut text = format!("{who} has {has} of {wants} pods");
        if !self.lacks.is_empty() {
            text += &format!(" ({})", list(&self.lacks, NAMED));
        }
        match &self.failure {
            Some(failure) => format!("{text}; it cannot create more: {failure}"),
            None => text,
        }
    }
}

#[derive(Debug)]
pub struct Count<'a> {
    /// Pods that the budget selects, Terminating and finished ones included.
    pub selected: Vec<&'a Pod>,
    /// Selected pods that are neither Terminating nor finished.
    pub living: Vec<&'a Pod>,
    /// Controllers that have fewer pods than they want.
    pub short: Vec<Short>,
    /// Whether the replica count of every controller of these pods is known. Pods without a controller are not re-created, so
    /// they do not matter.
    pub is_complete: bool,
    /// The sum of these replica counts.
    replicas: usize,
}

impl<'a> Count<'a> {
    /// `pods` are all pods of the budget's namespace.
    pub fn of(budget: &Budget, pods: &[&'a Pod], workloads: Option<&Workloads>) -> Self {
        let selected: Vec<&Pod> = pods.iter().copied().filter(|p| budget.matches(p)).collect();
        let living: Vec<&Pod> = selected.iter().copied().filter(|p| p.is_living()).collect();
        let owners = |p: &&'a Pod| p.owner.as_ref();
        let counting = |owner| workloads.and_then(|all| all.counting(owner));
        let mut controllers = BTreeMap::<&str, &Workload>::new();
        for controller in selected.iter().filter_map(owners).filter_map(counting) {
            controllers.insert(&controller.uid, controller);
        }
        let replicas = controllers.values().filter_map(|c| c.replicas).sum();
        // Controllers without any pods now. A ReplicaSet of a Deployment counts with the Deployment.
        for created in workloads.into_iter().flat_map(Workloads::all) {
            let under = created.owner.as_ref().and_then(counting);
            if created.replicas.is_some() && budget.covers(created) && under.is_none() {
                controllers.insert(&created.uid, created);
            }
        }
        let mut short: Vec<Short> = controllers
            .values()
            .filter_map(|controller| shortfall(controller, pods, workloads?))
            .collect();
        short.extend(unread_sets(&selected, pods, workloads));
        let is_complete = living.iter().filter_map(owners).all(|owner| counting(owner).is_some());
        Self {
            selected,
            living,
            short,
            is_complete,
            replicas,
        }
    }

    /// The number of pods that the disruption controller expects (`getExpectedPodCount`).
    pub fn expected(&self, budget: &Budget) -> usize {
        let total = self.living.len();
        if budget.threshold.is_a_number() {
            return total;
        }
        let stated = usize::try_from(budget.expected).unwrap_or(0);
        match (self.is_complete && self.replicas > 0, stated) {
            (true, _) => self.replicas,
            (false, 0) => total,
            (false, stated) => stated,
        }
    }
}

fn shortfall(controller: &Workload, pods: &[&Pod], workloads: &Workloads) -> Option<Short> {
    let wants = controller.replicas?;
    let own = pods.iter().filter(|p| workloads.counts_for(p, controller));
    let own: Vec<&&Pod> = own.collect();
    let has = own.iter().filter(|p| p.is_living()).count();
    if has >= wants {
        return None;
    }
    let stopping = own.iter().filter(|p| p.deletion.is_some()).map(|p| terminating(p));
    let absent = controller
        .wanted_names()
        .filter(|name| own.iter().all(|p| p.name != *name));
    let absent = absent.map(|name| format!("{name} is missing"));
    Some(Short {
        who: controller.title(),
        has,
        wants,
        lacks: stopping.chain(absent.take(MOST)).collect(),
        failure: controller.failure.clone(),
    })
}

fn terminating(pod: &Pod) -> String {
    format!("{} is Terminating on {}", pod.name, pod.node)
}

/// If a StatefulSet could not be read, each of its Terminating pods counts as missing: the StatefulSet re-creates it under
/// the same name.
fn unread_sets(selected: &[&Pod], pods: &[&Pod], workloads: Option<&Workloads>) -> Vec<Short> {
    let mut sets = BTreeMap::<&str, Short>::new();
    for pod in selected.iter().filter(|p| p.deletion.is_some()) {
        let Some(owner) = pod.owner.as_ref() else { continue };
        let is_set = owner.kind == "StatefulSet" && owner.api_version == "apps/v1";
        let read = workloads.is_some_and(|all| all.get(owner).is_some() || all.is_missing(owner));
        if !is_set || read {
            continue;
        }
        let living = pods.iter().filter(|p| p.is_living() && p.owner.as_ref() == Some(owner));
        let has = living.count();
        let short = sets.entry(&owner.uid).or_insert_with(|| Short {
            who: format!("StatefulSet {}", owner.name),
            has,
            wants: has,
            lacks: Vec::new(),
            failure: None,
        });
        short.wants += 1;
        short.lacks.push(terminating(pod));
    }
    sets.into_values().collect()
}
