//! Shows others the state of an evacuation: conditions on the node (KEP-5683) and an Event.

use k8s_openapi::{api::core::v1 as core, jiff::Timestamp};
use kube::{
    Api, Error,
    api::{Patch, PostParams},
};
use serde_json::{Value, json};
use upkeep::client::Item;

use super::{
    Run,
    patch::{manager, params},
};
use crate::{
    engine::{
        event::Stage,
        reply::{Answer, Reply},
    },
    facts::evacuation::{CONDITIONS, EVACUATION, Evacuation},
    gather::Nodes,
};

impl Run {
    /// Sets the conditions of a node and, at the end, creates the Event.
    ///
    /// # Errors
    /// One line for each that the server refuses.
    pub(super) async fn publish(&self, name: &str, uid: &str, stage: &Stage) -> Result<(), Reply> {
        let undone = matches!(stage, Stage::Stopped { undone: true, .. });
        let (nodes, run) = (&self.driver.locks.nodes, &self.driver.locks.me().run);
        let evacuation = self.evacuation(name).await;
        // Another run has taken the node over, and writes its own conditions.
        let theirs = evacuation.as_ref().is_some_and(|e| e.run != *run);
        // Without a new reason, the one in the annotation of an earlier run stays.
        let earlier = evacuation.filter(|_| !theirs).and_then(|e| e.reason);
        let who = match self.driver.wish.reason.clone().or(earlier) {
            Some(reason) => format!("run {run}: {reason}"),
            None => format!("run {run}"),
        };
        let conditions = async {
            if undone || theirs {
                return None;
            }
            let answer = set_conditions(nodes, name, conditions(uid, stage, &who)).await;
            refused(answer, "cannot set the node conditions DrainInProgress and Drained")
        };
        let event = async {
            let api: Api<core::Event> = Api::namespaced(self.client(), "default");
            let event = event(name, uid, stage, &who, run)?;
            refused(api.create(&PostParams::default(), &event).await, "cannot create Events")
        };
        let (conditions, event) = futures::future::join(conditions, event).await;
        let texts: Vec<String> = conditions.into_iter().chain(event).collect();
        if texts.is_empty() {
            return Ok(());
        }
        Err(Reply::Rejected(texts.join("\n")))
    }

    /// The annotation on the node. While the lock is fresh, it is that of this run.
    async fn evacuation(&self, name: &str) -> Option<Evacuation> {
        let held = self.claims.borrow().get(name).cloned();
        let annotation = held
            .filter(|held| held.lock.is_fresh())
            .and_then(|held| held.annotation);
        if annotation.is_some() {
            return annotation;
        }
        let node = self.driver.locks.nodes.get_metadata(name).await.ok()?;
        Evacuation::read(node.metadata.annotations?.get(EVACUATION)?)
    }
}

fn conditions(uid: &str, stage: &Stage, who: &str) -> Value {
    let (in_progress, drained, reason, text) = match stage {
        Stage::Begun => ("True", "False", "AdminRequested", "pods are being evicted"),
        Stage::Drained { text } => ("False", "True", "DrainCompleted", text.as_str()),
        Stage::Partial { text } => ("False", "False", "PodsLeft", text.as_str()),
        Stage::Stopped { text, .. } => ("False", "False", "DrainStopped", text.as_str()),
    };
    let now = Timestamp::now().to_string();
    let condition = |kind: &str, status: &str| {
        json!({"type": kind, "status": status, "reason": reason,
        "message": format!("{text} ({who})"), "lastHeartbeatTime": now, "lastTransitionTime": now})
    };
    json!({
        "metadata": {"uid": uid},
        "status": {"conditions": [condition(CONDITIONS[0], in_progress), condition(CONDITIONS[1], drained)]},
    })
}

/// One Event per node, at the end of its evacuation.
fn event(name: &str, uid: &str, stage: &Stage, who: &str, run: &str) -> Option<core::Event> {
    let (kind, reason, text) = match stage {
        Stage::Begun => return None,
        Stage::Drained { text } | Stage::Partial { text } => ("Normal", "Evacuated", text),
        Stage::Stopped { text, .. } => ("Warning", "EvacuationStopped", text),
    };
    let now = Timestamp::now().to_string();
    let event = json!({
        "metadata": {"generateName": format!("{name}."), "namespace": "default"},
        "involvedObject": {"apiVersion": "v1", "kind": "Node", "name": name, "uid": uid},
        "type": kind,
        "reason": reason,
        "message": format!("{text} ({who})"),
        "source": {"component": manager()},
        "reportingComponent": manager(),
        "reportingInstance": format!("{}-{run}", manager()),
        "action": "Evacuate",
        "firstTimestamp": now,
        "lastTimestamp": now,
        "count": 1,
    });
    // All of these are fields of an Event.
    serde_json::from_str(&event.to_string()).ok()
}

/// Writes conditions. A strategic merge patch merges them by type, so those of the kubelet stay.
pub async fn set_conditions(nodes: &Nodes, name: &str, patch: Value) -> Result<core::Node, Error> {
    let patch = Patch::Strategic(patch);
    nodes.patch_status(name, &params(), &patch).await.map(Item::into_inner)
}

/// The patch that removes the conditions of an evacuation, if there are any.
pub fn without_conditions(node: &core::Node) -> Option<Value> {
    let conditions = node.status.as_ref().and_then(|s| s.conditions.as_ref());
    let present = conditions
        .into_iter()
        .flatten()
        .filter(|c| CONDITIONS.contains(&c.type_.as_str()));
    let removed: Vec<Value> = present.map(|c| json!({"type": c.type_, "$patch": "delete"})).collect();
    (!removed.is_empty()).then(|| json!({"metadata": {"uid": node.metadata.uid}, "status": {"conditions": removed}}))
}

/// The consequence and the server's message, if it refuses. A deleted node and a lost response need no message.
fn refused<T>(answer: Result<T, Error>, consequence: &str) -> Option<String> {
    let reply = Reply::from(answer.err()?);
    let text = crate::gather::in_short(&reply.text());
    (reply.answer() == Answer::Refused).then(|| format!("{consequence}: {text}"))
}
