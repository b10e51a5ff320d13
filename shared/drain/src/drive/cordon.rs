//! The patch that cordons a node, and shorter forms of it if the server refuses some content.
//!
//! Only the cordon is required; annotations and the label are not. If a policy, a webhook or a size limit refuses them,
//! they are left out, with a warning.

use k8s_openapi::jiff::Timestamp;
use kube::{Error, api::PatchParams};
use serde_json::{Value, json};
use upkeep::{
    hint::{Remark, remark, run},
    lock::{Claim, Identity, LOCK, lease},
};

use super::patch::first_accepted;
use crate::{
    facts::{
        CORDONED, Node,
        evacuation::{Announcement, EVACUATION, EXCLUDE_LB, Evacuation},
    },
    gather::Nodes,
    rules::commands,
};

/// How much of the patch is sent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Form {
    /// All of it.
    Whole,
    /// Without the label that excludes the node from load balancers.
    WithoutLabel,
    /// Only `spec.unschedulable`. Without annotations, nothing would undo the rest.
    Plain,
}

/// What the patch contains.
pub struct Cordon<'a> {
    pub node: &'a Node,
    /// resourceVersion of the node, as a precondition; a dry run has none, because its node may be outdated.
    pub version: Option<&'a str>,
    pub me: &'a Identity,
    pub wish: &'a Announcement,
    /// The lock, if it is an annotation.
    pub lock: Option<&'a Claim>,
    pub now: Timestamp,
}

/// A cordon that the server has accepted.
pub struct Cordoned {
    pub form: Form,
    /// Why the server refused the whole patch.
    pub refused: Option<String>,
}

impl Cordon<'_> {
    /// Sends the whole patch, then shorter forms if the server refuses it.
    ///
    /// # Errors
    /// The server's, for the last form.
    pub async fn send(&self, nodes: &Nodes, params: &PatchParams) -> Result<Cordoned, Error> {
        let forms: &[Form] = match self.sets_label() {
            true => &[Form::Whole, Form::WithoutLabel, Form::Plain],
            false => &[Form::Whole, Form::Plain],
        };
        let patches = forms.iter().map(|form| self.patch(*form)).collect();
        let (index, refused) = first_accepted(nodes, &self.node.name, params, patches).await?;
        let form = forms.get(index).copied().unwrap_or(Form::Plain);
        Ok(Cordoned { form, refused })
    }

    /// The annotation of this run.
    pub fn evacuation(&self) -> Evacuation {
        Evacuation::new(self.node, self.me, self.wish, self.now)
    }

    /// Whether this run sets the label: it is requested, and others have not set it.
    pub fn sets_label(&self) -> bool {
        self.wish.exclude_lb && !self.node.labels.contains_key(EXCLUDE_LB)
    }

    fn patch(&self, form: Form) -> Value {
        let mut patch = json!({"metadata": {"uid": self.node.uid}, "spec": {"unschedulable": true}});
        if let Some(version) = self.version {
            patch["metadata"]["resourceVersion"] = json!(version);
        }
        if form == Form::Plain {
            return patch;
        }
        let mut evacuation = self.evacuation();
        if self.sets_label() {
            evacuation.excluded_lb = form == Form::Whole;
        }
        let mut annotations = json!({ EVACUATION: evacuation.to_value() });
        match self.lock {
            Some(claim) => annotations[LOCK] = json!(claim.to_value()),
            // Removes the lock of an earlier run.
            None if self.node.annotations.contains_key(LOCK) => annotations[LOCK] = Value::Null,
            None => {}
        }
        if !self.node.unschedulable {
            annotations[CORDONED] = json!(self.me.run);
        }
        patch["metadata"]["annotations"] = annotations;
        if evacuation.excluded_lb {
            patch["metadata"]["labels"] = json!({ EXCLUDE_LB: "" });
        }
        patch
    }

    /// Warnings about what the server refused. `unwritable` is why no Lease can be written.
    pub fn losses(&self, cordoned: &Cordoned, unwritable: Option<&str>) -> Vec<Remark> {
        let name = &self.node.name;
        let why = cordoned.refused.as_deref().unwrap_or_default();
        let label = (self.sets_label() && cordoned.form != Form::Whole)
            .then(|| format!("node/{name}: label {EXCLUDE_LB} is not set, because the server refuses it: {why}"));
        let surge = if self.wish.surges.is_empty() {
            ""
        } else {
            ", and --uncordon cannot undo an interrupted surge"
        };
        let plain = (cordoned.form == Form::Plain).then(|| {
            let text: String = format!(
                "evacuate can cordon node/{name} only without annotations, because the server refuses them: {why}. So \
                 the node does not show who cordoned it and why{surge}"
            );
            let undo = run("to undo the cordon later", commands::uncordon(name));
            remark(text, undo.then(run("remove the conditions", commands::restore(name))))
        });
        let unlocked = unwritable.map(|why| unlocked(why, cordoned.form));
        let others = label.into_iter().chain(unlocked).map(Remark::from);
        plain.into_iter().chain(others).collect()
    }
}

/// The warning that no Lease can be written.
fn unlocked(why: &str, form: Form) -> String {
    let namespace = lease::NAMESPACE;
    match form {
        Form::Plain => format!(
            "another run can work on the node at the same time, because this run cannot lock it: it cannot write a Lease \
             in namespace {namespace} ({why}), nor an annotation on the node"
        ),
        _ => format!(
            "this run cannot write a Lease in namespace {namespace} ({why}), so it locks the node with an annotation; \
             the Role kubectl-evacuate-lock gives this permission"
        ),
    }
}

#[cfg(test)]
mod tests {
    use k8s_openapi::api::core::v1 as core;

    use super::*;

    fn node(value: Value) -> Node {
        let node: core::Node = serde_json::from_value(value).unwrap_or_default();
        Node::from(node)
    }

    /// Only what has to change is in the patch, bound to the node that was looked at.
    #[test]
    fn u03_the_patch_that_cordons() {
        let me = Identity::current();
        let wish = Announcement {
            reason: Some("disk swap".into()),
            exclude_lb: true,
            ..Announcement::default()
        };
        let patch = |node: &Node, lock: Option<&Claim>, wish: &Announcement, form: Form| {
            let cordon = Cordon {
                node,
                version: Some("7"),
                me: &me,
                wish,
                lock,
                now: Timestamp::UNIX_EPOCH,
            };
            cordon.patch(form)
        };
        let bare = node(json!({"metadata": {"name": "n", "uid": "u1"}}));
        let whole = patch(&bare, None, &wish, Form::Whole);
        assert_eq!(
            (&whole["metadata"]["uid"], &whole["metadata"]["resourceVersion"]),
            (&json!("u1"), &json!("7"))
        );
        assert_eq!(whole["spec"], json!({ "unschedulable": true }));
        let annotations = &whole["metadata"]["annotations"];
        assert_eq!(annotations[CORDONED], json!(me.run));
        assert!(annotations.get(LOCK).is_none(), "{annotations}");
        let said = annotations[EVACUATION].as_str().and_then(Evacuation::read);
        assert_eq!(
            said.map(|e| (e.reason, e.excluded_lb)),
            Some((Some("disk swap".into()), true))
        );
        assert_eq!(whole["metadata"]["labels"], json!({ EXCLUDE_LB: "" }));

        // r05: less, where the server refuses more.
        let less = patch(&bare, None, &wish, Form::WithoutLabel);
        assert!(less["metadata"].get("labels").is_none());
        let said = less["metadata"]["annotations"][EVACUATION]
            .as_str()
            .and_then(Evacuation::read);
        assert!(said.is_some_and(|e| !e.excluded_lb), "what is not set is not undone");
        assert_eq!(
            patch(&bare, None, &wish, Form::Plain),
            json!({"metadata": {"uid": "u1", "resourceVersion": "7"}, "spec": {"unschedulable": true}})
        );

        // An existing label or cordon belongs to another user or controller.
        let labelled = node(json!({"metadata": {"labels": {EXCLUDE_LB: "x"}}}));
        assert!(
            patch(&labelled, None, &wish, Form::Whole)["metadata"]
                .get("labels")
                .is_none()
        );
        let cordoned = node(json!({"metadata": {"annotations": {LOCK: "{}"}}, "spec": {"unschedulable": true}}));
        let foreign = patch(&cordoned, None, &Announcement::default(), Form::Whole);
        let annotations = &foreign["metadata"]["annotations"];
        assert!(annotations.get(CORDONED).is_none(), "a cordon of others is not ours");
        assert_eq!(annotations.get(LOCK), Some(&Value::Null));
        let claim = Claim::new(&me, Timestamp::UNIX_EPOCH);
        let locked = patch(&cordoned, Some(&claim), &Announcement::default(), Form::Whole);
        assert_eq!(locked["metadata"]["annotations"][LOCK], claim.to_value());
    }
}
