//! Deletes a Node object, after last checks.

use std::time::Duration;

use k8s_openapi::api::{core::v1::Node, storage::v1::VolumeAttachment};
use kube::{Api, Error, ResourceExt as _, api::ListParams};
use upkeep::{
    client::{Write, update},
    installer::Bundle,
};

use super::{patch::unchanged, saving::RunBackup, undo::is_cordoned};
use crate::{
    engine::event::Reply,
    facts::Attachment,
    gather::{Lists, Nodes},
};

/// Saves the Node object with this UID and deletes it, unless volumes are attached: without the Node object, nothing
/// detaches them.
///
/// # Errors
/// The reply for the engine.
pub async fn remove(lists: &Lists, saving: &RunBackup, name: &str, uid: &str) -> Result<(), Reply> {
    let nodes: Nodes = Api::all(lists.client());
    let write = async |(node, raw): (Node, _)| {
        if node.uid().as_deref() != Some(uid) {
            return Err(Reply::Rejected("the Node object was deleted and re-created".into()));
        }
        if !is_cordoned(&node) {
            return Err(Reply::Rejected("another user or controller uncordoned it".into()));
        }
        let volumes = attached(lists, name).await?;
        if !volumes.is_empty() {
            let text = format!("volumes are still attached to it: {}", volumes.join(", "));
            return Err(Reply::Rejected(text));
        }
        saving.node(&node, &raw).await?;
        match nodes.delete(name, &unchanged(&node)).await.map(|answer| answer.left()) {
            Err(Error::Api(status)) if status.code == 409 => Ok(Write::Conflict),
            Ok(Some(node)) if node.finalizers() == [Bundle::FINALIZER] && goes_soon(&nodes, name, uid).await => {
                Ok(Write::Done(()))
            }
            Ok(Some(node)) if !node.finalizers().is_empty() => Err(Reply::Underway(format!(
                "its deletion cannot be undone, and waits for its finalizers: {}",
                node.finalizers().join(", ")
            ))),
            answer => answer.map(|_| Write::Done(())).map_err(Reply::from),
        }
    };
    let done = update(None, async || Ok(saving.look_at_node(name).await?), write).await?;
    done.ok_or_else(|| Reply::Contended("the node changes too often to be deleted".into()))
}

/// Whether the Node is gone within the time that a server of k3s or RKE2 needs for its finalizer.
async fn goes_soon(nodes: &Nodes, name: &str, uid: &str) -> bool {
    let gone = async {
        let mut ticks = tokio::time::interval(Duration::from_millis(100));
        loop {
            ticks.tick().await;
            let answer = nodes.get_metadata_opt(name).await;
            if answer.is_ok_and(|node| node.is_none_or(|node| node.uid().as_deref() != Some(uid))) {
                return;
            }
        }
    };
    tokio::time::timeout(Duration::from_secs(10), gone).await.is_ok()
}

/// Names of the volumes that are attached to a node, or of their VolumeAttachments if they have none.
async fn attached(lists: &Lists, node: &str) -> Result<Vec<String>, Error> {
    let all = lists.all::<VolumeAttachment, Attachment>(ListParams::default()).await?;
    let here = all.into_iter().filter(|a| a.node == node);
    Ok(here.map(|a| a.volume.unwrap_or(a.name)).collect())
}
