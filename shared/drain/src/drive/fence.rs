//! The requests that set and remove the out-of-service taint. Each change has the UID and resourceVersion of the node
//! as preconditions.

use k8s_openapi::{api::core::v1 as core, jiff::Timestamp};
use kube::{Error, ResourceExt as _, api::ListParams};
use serde_json::json;
use upkeep::{hint, node::unexplained};

use super::{
    Driver, Run,
    patch::{first_accepted, params},
    runs,
};
use crate::{
    engine::{
        event::{EventKind, Reply},
        fence::machine::Snapshot,
    },
    facts::{Node, OUT_OF_SERVICE, OUT_OF_SERVICE_TAINT, OutOfService, Ready},
    gather::unreachable::last_heard,
    rules::commands,
};

/// The value of the taint in the Kubernetes documentation; nothing reads it.
const VALUE: &str = "nodeshutdown";
const EFFECT: &str = "NoExecute";

impl Run {
    /// Reads a node whose machine is powered off, and its Lease. With `count` also counts the unreachable nodes.
    ///
    /// # Errors
    /// The server's.
    pub(super) async fn look_at_fence(&self, name: &str, count: bool) -> Result<Option<Snapshot>, Error> {
        let (client, lists) = (self.client(), self.lists());
        let all = async {
            if !count {
                return Ok(None);
            }
            let all = lists.all::<core::Node, Heard>(ListParams::default()).await?;
            let silent: Vec<&str> = all
                .iter()
                .filter(|n| n.0 == Ready::Unknown)
                .map(|n| n.1.as_str())
                .collect();
            Ok(Some((unexplained(&silent, &self.driver.confirmed_off), all.len())))
        };
        let lease = async { Ok(last_heard(&client, name).await) };
        let (node, renewed, silent) = futures::try_join!(self.driver.locks.nodes.get_opt(name), lease, all)?;
        let (renewed, unheard) = match renewed {
            Err(Error::Api(status)) if status.code == 403 => (None, Some(status.message.clone())),
            renewed => (renewed?, None),
        };
        Ok(node.map(|node| {
            let node = Node::from(node.into_inner());
            let bare = self.bare.borrow().contains(name);
            Snapshot {
                taint: node
                    .out_of_service()
                    .map(|whose| if bare { OutOfService::Ours } else { whose }),
                record: node.annotations.contains_key(OUT_OF_SERVICE),
                uid: node.uid,
                version: node.version,
                ready: node.ready,
                renewed: renewed.map(Timestamp::as_millisecond),
                unheard,
                silent,
            }
        }))
    }

    /// Adds the out-of-service taint to a node, or removes it.
    ///
    /// # Errors
    /// The reply for the engine; a conflict if the node has changed since it was read.
    pub(super) async fn set_taint(&self, name: &str, uid: &str, version: &str, on: bool) -> Result<(), Reply> {
        if on {
            // The taint also removes pods that others have evicted or deleted.
            let Driver { saving, rules, .. } = &self.driver;
            saving.pods_of(name, &self.lists(), rules).await?;
        }
        let nodes = &self.driver.locks.nodes;
        // A merge patch replaces the whole list of taints, so it must be read first.
        let node = nodes.get(name).await?;
        if node.uid().as_deref() != Some(uid) || node.resource_version().as_deref() != Some(version) {
            return Err(Reply::Conflict("the node has changed since it was read".into()));
        }
        let mut taints = without_taint(&node);
        if on {
            taints.push(core::Taint {
                key: OUT_OF_SERVICE_TAINT.into(),
                value: Some(VALUE.into()),
                effect: EFFECT.into(),
                time_added: None,
            });
        }
        let plain = json!({
            "metadata": { "uid": uid, "resourceVersion": version },
            "spec": { "taints": taints },
        });
        let run = &self.driver.locks.me().run;
        let mut whole = plain.clone();
        whole["metadata"]["annotations"] = json!({ OUT_OF_SERVICE: on.then_some(run) });
        let (_, refused) = first_accepted(nodes, name, &params(), vec![whole, plain]).await?;
        if !on {
            self.bare.borrow_mut().remove(name);
            return Ok(());
        }
        runs::remember(run, uid, runs::NodeChange::OutOfService);
        if let Some(why) = refused {
            self.bare.borrow_mut().insert(name.to_owned());
            let text = format!(
                "node/{name} is tainted without an annotation, because the server refuses it: {why}. If this run is \
                 interrupted, the taint stays"
            );
            let step = hint::run("to remove it then", commands::untaint(name));
            self.tell(EventKind::Warning(hint::remark(text, step)));
        }
        Ok(())
    }
}

/// The taints of a node, without the out-of-service taint.
pub fn without_taint(node: &core::Node) -> Vec<core::Taint> {
    let taints = node.spec.iter().flat_map(|s| s.taints.iter().flatten());
    let others = taints.filter(|t| t.key != OUT_OF_SERVICE_TAINT || t.effect != EFFECT);
    others.cloned().collect()
}

/// Only readiness and name of a node, because all nodes are counted.
struct Heard(Ready, String);

impl From<core::Node> for Heard {
    fn from(node: core::Node) -> Self {
        Self(Ready::of_node(&node).0, node.name_any())
    }
}
