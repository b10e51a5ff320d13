//! `-o json` and `-o yaml`: one stable document. docs/reference/evacuate.md describes its fields.

use serde::Serialize;
use serde_json::{Value, json};
use upkeep::{
    Exit, Result,
    finding::Finding,
    output::{self, Format},
    report::ObjRef,
    ui::Ui,
};

use super::moves::{Move, Successor};
use crate::{
    engine::{OwnCordon, State, event::Outcome, view::PodRow},
    preflight::{budgets::When, preview::Preview},
    rules::options::Verb,
};

/// Version of all documents. Within a version, fields are only added.
pub const VERSION: u8 = 2;

/// The result of a run or a preview.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Document<'a> {
    dry_run: &'static str,
    /// How it ended; `preview` for a dry run.
    outcome: Value,
    #[serde(skip)]
    exit: Exit,
    #[serde(skip_serializing_if = "Option::is_none")]
    seconds: Option<f64>,
    nodes: Vec<NodeDoc>,
    moved: Vec<MoveDoc>,
    remaining: Vec<PodRow>,
    plan: PlanDoc<'a>,
    findings: Vec<&'a Finding>,
}

#[derive(Default, Serialize)]
#[serde(rename_all = "camelCase")]
struct NodeDoc {
    name: String,
    state: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    reason: Option<String>,
    cordoned: bool,
    cordoned_by_this_run: bool,
    gone: usize,
    left: usize,
    #[serde(skip_serializing_if = "Option::is_none")]
    seconds: Option<f64>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct MoveDoc {
    #[serde(flatten)]
    pod: ObjRef,
    from: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    by: Option<Verb>,
    /// Seconds after the run began.
    gone_after: f64,
    #[serde(skip_serializing_if = "Option::is_none")]
    owner: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    successor: Option<Successor>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct PlanDoc<'a> {
    pods: Vec<PodDoc<'a>>,
    budgets: Vec<BudgetDoc>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct PodDoc<'a> {
    #[serde(flatten)]
    pod: &'a ObjRef,
    node: &'a str,
    goes: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    when: Option<When>,
    #[serde(skip_serializing_if = "Option::is_none")]
    budget: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    room: Option<String>,
    reasons: Vec<&'static str>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct BudgetDoc {
    #[serde(flatten)]
    budget: ObjRef,
    stated: String,
    allowed: i32,
    healthy: i32,
    needed_healthy: i32,
    pods_in_plan: usize,
    class: &'static str,
}

impl<'a> Document<'a> {
    /// Adds findings since the preview.
    pub fn with_findings(mut self, later: &'a [Finding]) -> Self {
        self.findings.extend(later);
        self
    }

    /// Prints it, if the format is JSON or YAML.
    ///
    /// # Errors
    /// A document that cannot be written.
    pub fn print(&self, ui: &Ui, format: Format) -> Result<()> {
        if format.is_document() {
            let framed = output::framed("Evacuation", VERSION, self.exit, self);
            ui.document(&output::document(format, &framed)?);
        }
        Ok(())
    }
}

fn plan_doc(preview: &Preview) -> PlanDoc<'_> {
    let pods = preview.pods.iter().map(|plan| PodDoc {
        pod: &plan.pod,
        node: &plan.node,
        goes: plan.is_removed(),
        when: plan.is_removed().then_some(plan.when),
        budget: plan.budget.as_ref().map(|b| b.name.as_str()),
        room: plan.fit.as_ref().filter(|_| plan.verdict.goes).map(|f| f.text()),
        reasons: plan.verdict.reasons.iter().map(|r| r.id).collect(),
    });
    let budgets = preview.budgets.iter().map(|b| BudgetDoc {
        budget: b.budget.reference(),
        stated: b.budget.stated(),
        allowed: b.budget.allowed,
        healthy: b.budget.current,
        needed_healthy: b.budget.desired,
        pods_in_plan: b.needed,
        class: b.class.word(),
    });
    PlanDoc {
        pods: pods.collect(),
        budgets: budgets.collect(),
    }
}

fn document(preview: &Preview, outcome: Value, exit: Exit, nodes: Vec<NodeDoc>) -> Document<'_> {
    Document {
        dry_run: "none",
        outcome,
        exit,
        seconds: None,
        nodes,
        moved: Vec::new(),
        remaining: Vec::new(),
        plan: plan_doc(preview),
        findings: preview.findings.iter().collect(),
    }
}

/// The document of a preview: a dry run, or a refusal.
pub fn of_preview<'a>(preview: &'a Preview, dry_run: &'static str, outcome: &str, exit: Exit) -> Document<'a> {
    let nodes = preview.nodes.iter().map(|name| {
        let leaving = preview.pods.iter().filter(|p| p.is_removed() && p.node == *name);
        NodeDoc {
            name: name.clone(),
            state: "Planned",
            left: leaving.count(),
            ..NodeDoc::default()
        }
    });
    Document {
        dry_run,
        ..document(preview, json!(outcome), exit, nodes.collect())
    }
}

/// The document of a run.
pub fn of_run<'a>(
    preview: &'a Preview,
    state: &State,
    outcome: Outcome,
    exit: Exit,
    moves: &[Move<'_>],
) -> Document<'a> {
    #[allow(clippy::cast_precision_loss)]
    let seconds = |milliseconds: i64| (milliseconds as f64) / 1_000.0;
    let nodes = state.node_rows().into_iter().map(|node| NodeDoc {
        seconds: node
            .began
            .map(|began| seconds(node.ended.unwrap_or(state.now()) - began)),
        name: node.name,
        state: node.state.word(),
        reason: node.why,
        cordoned: node.cordoned,
        cordoned_by_this_run: node.own_cordon == OwnCordon::Yes,
        gone: node.gone,
        left: node.left + node.staying,
    });
    let moved = moves.iter().map(|one| MoveDoc {
        pod: one.departed.pod.clone(),
        from: one.departed.node.clone(),
        by: one.departed.verb,
        gone_after: seconds(one.departed.at - state.started()),
        owner: one.departed.owner.as_ref().map(|o| format!("{}/{}", o.kind, o.name)),
        successor: one.successor.clone(),
    });
    Document {
        seconds: Some(seconds(state.now() - state.started())),
        moved: moved.collect(),
        remaining: [state.pod_rows(), state.untouched_rows(), state.staying_rows()].concat(),
        ..document(preview, json!(outcome), exit, nodes.collect())
    }
}
