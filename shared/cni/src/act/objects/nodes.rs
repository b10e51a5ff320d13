//! Removes what a CNI has written on nodes.

use k8s_openapi::jiff::Timestamp;
use upkeep::error::{describe, is_transient};

use super::{Done, Removal, api::has_changed};
use crate::{
    decide::{
        objects::{node_patch, status_patch},
        removal::outcome::ObjectLeft,
    },
    facts::NodeResidue,
};

const PATH: &str = "/api/v1/nodes";
/// Kubelets and controllers change nodes at the same time.
const ATTEMPTS: usize = 5;

impl Removal<'_> {
    pub(super) async fn node(&self, residue: &NodeResidue) -> Option<ObjectLeft> {
        let name = format!("node/{}", residue.node);
        self.change(name, "repaired", self.repair(residue)).await
    }

    /// Reads the node again after each change, until nothing of the CNI is left.
    async fn repair(&self, residue: &NodeResidue) -> Done {
        let mut is_saved = false;
        let mut last = "another program writes it again".to_owned();
        for _ in 0..ATTEMPTS {
            let Some(original) = self.api.get(PATH, &residue.node).await? else {
                return Ok(());
            };
            let node = &original.object;
            let (own, status) = (
                node_patch(node, residue),
                status_patch(node, residue, &Timestamp::now().to_string()),
            );
            if own.is_empty() && status.is_empty() {
                return Ok(());
            }
            if !is_saved {
                self.save(&original)?;
                is_saved = true;
            }
            // The annotations show a second run whose condition it is.
            for (subresource, patch) in [(Some("status"), status), (None, own)] {
                if patch.is_empty() {
                    continue;
                }
                match self.api.patch(PATH, node, subresource, patch).await {
                    Err(error) if has_changed(&error) || is_transient(&error) => last = describe(&error),
                    sent => sent.map_err(|error| describe(&error))?,
                }
            }
        }
        Err(last)
    }
}
