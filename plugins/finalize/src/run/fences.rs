//! Watches the nodes that the run taints as out of service.

use std::convert::Infallible;

use upkeep::{
    node::{LOOK_EVERY, WATCHED},
    ui::{escape, human_duration},
};

use super::Run;
use crate::{act::Actions, exit::End, ladder::Step, remedy::Fix};

impl Run<'_> {
    /// Before a node is tainted, its kubelet gets the time to renew its Lease.
    pub async fn watch_leases(&self, steps: &[Step], actions: &Actions<'_>) -> Result<(), End> {
        for step in steps {
            if let Fix::TaintOutOfService {
                node,
                renewed: Some(renewed),
                ..
            } = &step.fix
            {
                let seconds = human_duration(WATCHED);
                let text = format!("waiting {seconds} to see whether the kubelet of node/{node} renews its Lease");
                self.context.ui.paragraph(&escape(&text));
                let watched = tokio::time::timeout(self.context.time_left(), actions.watch_lease(node, *renewed));
                watched.await.map_err(|_| End::TimedOut)?;
            }
        }
        Ok(())
    }

    /// Runs beside everything else, and never ends by itself.
    pub async fn watch_fences(&self, actions: &Actions<'_>) -> Infallible {
        loop {
            tokio::time::sleep(LOOK_EVERY).await;
            for removed in actions.check_fences().await {
                match removed {
                    Ok(text) => self.context.ui.warning(&escape(&text)),
                    Err(error) => self.context.ui.error(&error),
                }
            }
        }
    }
}
