//! Deletes the agent of a CNI that no pod uses any more, while it still has its permissions.

use std::time::{Duration, Instant};

use kube::api::PropagationPolicy;
use upkeep::{
    backup::Backup,
    client::Connection,
    error::{describe, is_transient},
    maintenance::Permit,
    ui::{Ui, command_on, human_duration},
};

use super::{Done, Removal, api::Api, interrupted};
use crate::{
    decide::removal::outcome::ObjectLeft,
    facts::{Installation, Object},
};

/// As long as the Helm chart of the Tigera operator waits.
const LIMIT: Duration = Duration::from_secs(300);

/// Deletes the resources of the operator, and waits until it has removed its finalizers. Then deletes the DaemonSets,
/// and waits for their pods.
///
/// # Errors
/// The first object that stays.
pub async fn uninstall(
    connection: &Connection,
    installation: &Installation,
    backup: &Backup,
    ui: &Ui,
    permit: Permit<'_>,
) -> Result<(), ObjectLeft> {
    let removal = Removal {
        api: Api { connection },
        backup,
        ui,
        finalizers: &[],
        permit,
    };
    let left = |object: &Object, reason: String| ObjectLeft {
        name: object.reference.to_string(),
        reason,
    };
    for object in installation.resources.iter().chain(&installation.agents) {
        removal.saved(object).await.map_err(|reason| left(object, reason))?;
    }
    // In the foreground, the garbage collector would delete the objects of the operator in any order. A DaemonSet stays
    // that way until its pods have ended, so that a second run waits for them too.
    for (objects, policy) in [
        (&installation.resources, PropagationPolicy::Background),
        (&installation.agents, PropagationPolicy::Foreground),
    ] {
        for object in objects {
            if permit.signal().get().is_some() {
                return Err(left(object, interrupted().text));
            }
            ui.status(&format!("deleting {}", object.reference));
            removal
                .api
                .delete_with(object, policy.clone())
                .await
                .map_err(|reason| left(object, reason))?;
        }
        for object in objects {
            removal
                .change(object.reference.to_string(), "deleted", removal.ended(object))
                .await
                .map_or(Ok(()), Err)?;
        }
    }
    Ok(())
}

impl Removal<'_> {
    async fn ended(&self, object: &Object) -> Done {
        let (reference, began) = (&object.reference, Instant::now());
        while began.elapsed() < LIMIT {
            if self.permit.signal().get().is_some() {
                return Err(interrupted().text);
            }
            let version = match self.api.metadata(&object.path, &reference.name).await {
                Ok(None) => return Ok(()),
                Ok(Some(found)) if found["metadata"]["uid"] != reference.uid.as_str() => {
                    return Err("another user or controller has created it again".to_owned());
                }
                Ok(Some(found)) => found["metadata"]["resourceVersion"]
                    .as_str()
                    .unwrap_or_default()
                    .to_owned(),
                Err(error) if is_transient(&error) => String::new(),
                Err(error) => return Err(describe(&error)),
            };
            self.api.change(&object.path, &reference.name, &version).await;
        }
        let explain = command_on(
            "kubectl finalize",
            &reference.kind,
            &reference.name,
            reference.namespace.as_deref(),
            &[],
        );
        Err(format!(
            "it still exists {} after its deletion ('{explain}' shows why)",
            human_duration(LIMIT)
        ))
    }
}
