//! The document of a removal, or of its dry run.

use std::collections::BTreeMap;

use serde::Serialize;
use upkeep::{
    Exit, Result,
    args::DryRun,
    output::{self, Format},
    ui::Ui,
};

use super::commands::{command, input};
use crate::{
    decide::{
        removal::{
            NodePlan,
            outcome::{ObjectLeft, Outcome, Reason, Report},
            preview::{Preview, Uninstall},
        },
        unread::Unread,
    },
    facts::{NodeResidue, Policies},
};

/// Prints the document.
///
/// # Errors
/// It cannot be written.
pub fn show(ui: &Ui, format: Format, dry_run: DryRun, preview: &Preview, report: &Report, exit: Exit) -> Result<Exit> {
    // All of them, if nothing was changed.
    let is_planned = |plan: &&NodePlan| !report.nodes.iter().any(|ended| ended.node == plan.node);
    let planned = preview.nodes.iter().filter(is_planned);
    let ended = preview.refused.iter().chain(&report.nodes);
    let content = Document {
        cni: &preview.cni,
        mode: preview.mode.name(),
        dry_run: dry_run.name(),
        nodes: planned.map(Node::planned).chain(ended.map(Node::ended)).collect(),
        objects: &preview.objects,
        policies: &preview.policies,
        node_objects: &preview.node_objects,
        objects_left: &report.objects,
        unread: &preview.unread,
        uninstall: preview.uninstall.as_ref(),
        backup: report.backup.as_deref(),
    };
    let document = output::framed("CniRemoval", 1, exit, content);
    ui.document(&output::document(format, &document)?);
    Ok(exit)
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Document<'a> {
    cni: &'a str,
    mode: &'static str,
    dry_run: &'static str,
    nodes: Vec<Node<'a>>,
    /// The API objects of the CNI before the removal.
    objects: &'a [String],
    /// The policies of users, which are deleted with these objects.
    policies: &'a Policies,
    /// What the CNI had written on Node objects.
    node_objects: &'a [NodeResidue],
    /// What was not deleted or repaired.
    objects_left: &'a [ObjectLeft],
    unread: &'a [Unread],
    #[serde(skip_serializing_if = "Option::is_none")]
    uninstall: Option<&'a Uninstall>,
    #[serde(skip_serializing_if = "Option::is_none")]
    backup: Option<&'a str>,
}

#[derive(Serialize)]
struct Node<'a> {
    node: &'a str,
    removed: BTreeMap<&'static str, usize>,
    left: &'a BTreeMap<&'static str, usize>,
    #[serde(skip_serializing_if = "<[Reason]>::is_empty")]
    reasons: &'a [Reason],
    /// What would run on the node.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    commands: Vec<Command>,
}

#[derive(Serialize)]
struct Command {
    command: &'static str,
    input: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    undo: String,
}

impl<'a> Node<'a> {
    fn planned(plan: &'a NodePlan) -> Self {
        let commands = plan.batches().map(|batch| Command {
            command: command(batch.tool),
            input: input(&batch.input),
            undo: input(&batch.undo),
        });
        Self {
            node: &plan.node,
            removed: BTreeMap::new(),
            left: &plan.counts,
            reasons: &[],
            commands: commands.collect(),
        }
    }

    fn ended(outcome: &'a Outcome) -> Self {
        Self {
            node: &outcome.node,
            removed: outcome.removed.clone(),
            left: &outcome.left,
            reasons: &outcome.reasons,
            commands: Vec::new(),
        }
    }
}
