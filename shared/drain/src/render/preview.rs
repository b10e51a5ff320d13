//! The preview: what will happen to each pod, then budgets and findings.

use upkeep::ui::{Styles, Ui, escape, human_duration, plural};

use super::{findings, short};
use crate::{
    engine::backends::Order,
    preflight::{
        budgets::{BudgetPlan, When},
        preview::{PodPlan, Preview},
    },
    rules::{options::Verb, pdb::Class},
};

/// Prints the whole preview to stderr.
pub fn show(ui: &Ui, preview: &Preview) {
    let styles = ui.styles();
    for node in &preview.nodes {
        let here: Vec<&PodPlan> = preview.pods.iter().filter(|p| &p.node == node).collect();
        let going = here.iter().filter(|p| p.is_removed()).count();
        let staying = here.len() - going;
        let stuck = |p: &&&PodPlan| p.verdict.goes && (p.verdict.refused().is_some() || p.when == When::Blocked);
        let stuck = here.iter().filter(stuck).count();
        let left_out = match preview.left_out.get(node) {
            Some(count) => format!(", {count} not selected by --pod-selector"),
            None => String::new(),
        };
        let others = match staying {
            0 => String::new(),
            1 => ", 1 other stays".to_owned(),
            n => format!(", {n} others stay"),
        };
        ui.paragraph(&format!(
            "{}: {}{others}{left_out}",
            styles.bold(&escape(&format!("node/{node}"))),
            leaving(going, stuck),
        ));
        if !here.is_empty() {
            let rows = here.into_iter().map(|pod| row(pod, &preview.order, styles)).collect();
            ui.status(&ui.status_table(&["NAMESPACE", "POD", "ACTION", "BUDGET", "GRACE", "ROOM"], rows));
        }
    }
    // Each other budget has a finding, which says more.
    let open = preview.budgets.iter().filter(|plan| plan.class == Class::Open);
    for BudgetPlan { budget, needed, .. } in open {
        ui.paragraph(&format!(
            "{} ({}) {}: it allows {} now, and this run needs {needed}",
            styles.bold(&escape(&format!("budget/{}", short(&budget.reference())))),
            escape(&budget.stated()),
            budget.needs_has(),
            plural(usize::try_from(budget.allowed).unwrap_or(0), "disruption"),
        ));
    }
    findings::show(ui, preview.shown());
}

fn leaving(going: usize, stuck: usize) -> String {
    let free = going.saturating_sub(stuck);
    let leave = if free == 1 { "leaves" } else { "leave" };
    match (free, stuck) {
        (_, 0) => format!("{} {leave}", plural(free, "pod")),
        (0, _) => format!("{} cannot leave now", plural(stuck, "pod")),
        _ => format!("{} {leave}, {stuck} cannot leave now", plural(free, "pod")),
    }
}

fn row(plan: &PodPlan, order: &Order, styles: &Styles) -> Vec<String> {
    let goes = plan.verdict.goes;
    let turn = if order.first.iter().any(|first| first.uid() == plan.pod.uid) {
        " first"
    } else if order.last.contains(&plan.pod.uid) {
        " last"
    } else {
        ""
    };
    let action = match (plan.when, plan.verb) {
        _ if plan.verdict.refused().is_some() => styles.bad("refused"),
        (When::Forced, _) => if goes { "force" } else { "removed" }.to_owned(),
        _ if !goes => styles.dim("stays"),
        (When::Blocked, _) => styles.warn("blocked"),
        (When::Surge, _) | (_, Verb::Surge) => "surge".to_owned(),
        (When::Later, _) => "evict later".to_owned(),
        (When::AfterJob, _) => "wait for Job".to_owned(),
        (When::Now, Verb::Evict) => format!("evict{turn}"),
        (When::Now, Verb::Delete) => format!("delete{turn}"),
    };
    vec![
        escape(plan.pod.namespace.as_deref().unwrap_or_default()),
        escape(&plan.pod.name),
        action,
        plan.budget.as_ref().map_or_else(String::new, |b| escape(&b.name)),
        if goes {
            human_duration(std::time::Duration::from_secs(u64::try_from(plan.grace).unwrap_or(0)))
        } else {
            String::new()
        },
        plan.fit
            .as_ref()
            .filter(|_| goes)
            .map(|f| f.in_short())
            .unwrap_or_default(),
    ]
}
