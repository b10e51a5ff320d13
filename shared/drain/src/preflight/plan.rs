//! Converts the preview that the user has seen into the input of the engine.

use std::collections::{BTreeMap, BTreeSet};

use upkeep::client::Feature;

use super::{
    budgets::{BudgetPlan, When, why_shut},
    preview::{PodPlan, Preview, left_out_of},
};
use crate::{
    engine::{
        Plan, Target,
        replicas::{Guarded, Guards},
    },
    facts::{CORDONED, Facts, Pod, Uid, WorkloadName},
    rules::{options::Settings, pdb::Class},
};

/// UIDs of the pods that are not replacements. An interrupted surge has already started some replacements.
fn existing(facts: &Facts, preview: &Preview) -> BTreeSet<Uid> {
    let unfinished = preview.surges.iter().filter(|s| s.unfinished.is_some());
    let unfinished: BTreeSet<&str> = unfinished.map(|s| s.deployment.uid.as_str()).collect();
    let successor = |pod: &&Pod| {
        let deployment = facts.scaling.as_ref().and_then(|s| s.deployment_of(pod));
        !preview.nodes.contains(&pod.node) && deployment.is_some_and(|uid| unfinished.contains(uid.as_str()))
    };
    let others = facts.pods.iter().filter(|p| !successor(p));
    others.map(|p| p.uid.clone()).collect()
}

/// The workloads whose outage the user has not accepted.
fn guarded(settings: &Settings, preview: &Preview) -> BTreeMap<WorkloadName, Guarded> {
    let mut workloads = preview.workloads.clone();
    workloads.retain(|name, _| !settings.options.accepts_outage(name));
    workloads
}

pub fn plan(facts: &Facts, settings: &Settings, preview: &Preview) -> Plan {
    let volumes_of = |pod: &Pod| -> Vec<String> {
        let volumes = facts.volumes.known();
        let names = pod.claims.iter().filter_map(|claim| volumes?.name(pod, claim));
        names.filter(|name| !name.is_empty()).cloned().collect()
    };
    let targets = facts.targets.iter().map(|node| {
        let on_node = || facts.pods.iter().filter(|p| p.node == node.name);
        let planned = preview.going().filter(|p| p.node == node.name);
        let volumes = on_node().map(|p| (p.uid.clone(), volumes_of(p)));
        let fence = preview.fences.iter().find(|f| f.node == node.name);
        Target {
            name: node.name.clone(),
            uid: node.uid.clone(),
            cordoned: node.unschedulable,
            evacuated: node.annotations.contains_key(CORDONED),
            judged: on_node().map(|p| p.uid.clone()).collect(),
            planned: planned.map(|p| p.pod.clone()).collect(),
            left_out: left_out_of(facts, settings, &node.name).map(Pod::reference).collect(),
            volumes: volumes.filter(|(_, names)| !names.is_empty()).collect(),
            fence: fence.map(|f| f.planned.clone()),
        }
    });
    // The pods of other budgets were not read.
    let budgets = facts.counted_budgets().into_iter().flatten();
    let on_targets: Vec<&Pod> = facts.on_targets().collect();
    let relevant = budgets.filter(|budget| on_targets.iter().any(|pod| budget.matches(pod)));
    let baseline = relevant.map(|budget| {
        let living = facts.pods.iter().filter(|p| p.is_living() && budget.matches(p));
        (budget.uid.clone(), living.count())
    });
    let is_final = |plan: &&BudgetPlan| matches!(plan.class, Class::Never { .. } | Class::Managed { .. });
    let closed = preview.budgets.iter().filter(is_final).map(|b| b.budget.uid.clone());
    let shut = preview
        .budgets
        .iter()
        .filter_map(|BudgetPlan { budget, class, .. }| match class {
            Class::Shut { holders, short } => Some((budget.uid.clone(), why_shut(budget, holders, short, facts))),
            _ => None,
        });
    let overlaps = |plan: &&PodPlan| plan.when == When::Blocked && plan.budget.is_none();
    let overlapping = preview.going().filter(overlaps).map(|p| p.pod.uid.clone());
    let is_lost = |plan: &&PodPlan| plan.fit.as_ref().is_some_and(|fit| fit.impossible().is_some());
    let without_room = preview.going().filter(is_lost).filter_map(|plan| plan.budget.as_ref());
    let namespaces: BTreeSet<String> = preview.going().filter_map(|p| p.pod.namespace.clone()).collect();
    Plan {
        targets: targets.collect(),
        budgets: facts.counted_budgets().map(<[_]>::to_vec),
        needs_budgets: !preview.budgets.is_empty(),
        workloads: facts.workloads.clone(),
        warned: closed.chain(overlapping).collect(),
        shut: shut.collect(),
        without_room: without_room.map(|budget| budget.uid.clone()).collect(),
        baseline: baseline.collect(),
        before: existing(facts, preview),
        surges: preview.surges.clone(),
        lacks_surge: Feature::DeletionCost.is_missing(facts.release),
        guards: Guards::new(
            guarded(settings, preview),
            facts.down_nodes(),
            facts.now.as_millisecond(),
        ),
        order: preview.order.clone(),
        namespaces: namespaces.into_iter().collect(),
    }
}
