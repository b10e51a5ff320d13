//! Which nodes an unfinished command has rebooted or shut down: annotations of one Lease, by the UID of the node.
//!
//! A kubelet cannot forge them there, and one patch removes all. So a run that is killed at its end forgets no node alone.

use std::collections::BTreeMap;

use jiff::{SignedDuration, Timestamp};
use k8s_openapi::api::coordination::v1::Lease;
use kube::{Api, ResourceExt as _, api::Patch};
use serde_json::json;
use upkeep::{Result, error::status, lock::lease::NAMESPACE};
use upkeep_drain::{params, post_params, unchanged};

use super::{Permitted, Work, facts::Reboot};

const PREFIX: &str = "v1.kubectl-upkeep/";
/// After this time, the same command is a new round.
const KEPT: SignedDuration = SignedDuration::from_hours(24);

impl Work<'_> {
    fn lease(&self) -> (Api<Lease>, String) {
        (
            Api::namespaced(self.lists.client(), NAMESPACE),
            format!("kubectl-upkeep-{}s", self.options.operation.name()),
        )
    }

    async fn round(&self) -> Result<Lease> {
        if !self.options.operation.cuts_power() {
            return Ok(Lease::default());
        }
        let (api, name) = self.lease();
        Ok(self.explained(api.get_opt(&name).await)?.unwrap_or_default())
    }

    pub(super) async fn records(&self) -> Result<BTreeMap<String, Reboot>> {
        Ok(current(&self.round().await?, Timestamp::now()).unwrap_or_default())
    }
}

/// Nothing if the round is too old. One through a large pool can itself take longer.
fn current(lease: &Lease, now: Timestamp) -> Option<BTreeMap<String, Reboot>> {
    let read = |(key, text): (&String, &String)| {
        Some((key.strip_prefix(PREFIX)?.to_owned(), serde_json::from_str(text).ok()?))
    };
    let records: BTreeMap<String, Reboot> = lease.annotations().iter().filter_map(read).collect();
    let latest: Option<Timestamp> = records.values().map(|record| record.since).max();
    latest
        .is_none_or(|at| now.duration_since(at) <= KEPT)
        .then_some(records)
}

impl Permitted<'_> {
    pub(super) async fn forget_old_round(&self) -> Result<()> {
        let ((api, name), lease) = (self.lease(), self.round().await?);
        if current(&lease, Timestamp::now()).is_none() {
            self.explained(api.delete(&name, &unchanged(&lease)).await)?;
        }
        Ok(())
    }

    pub(super) async fn record(&self, uid: &str, record: &Reboot) -> Result<()> {
        let (api, name) = self.lease();
        let mut lease = Lease::default();
        lease.metadata.name = Some(name.clone());
        lease
            .annotations_mut()
            .insert(format!("{PREFIX}{uid}"), json!(record).to_string());
        let answer = match api.patch(&name, &params(), &Patch::Merge(&lease)).await {
            Err(error) if is_missing(&error) => api.create(&post_params(), &lease).await,
            answer => answer,
        };
        self.explained(answer).map(drop)
    }

    pub(super) async fn forget(&self, uids: &[&String]) -> Result<()> {
        let (api, name) = self.lease();
        let keys: BTreeMap<String, ()> = uids.iter().map(|uid| (format!("{PREFIX}{uid}"), ())).collect();
        match api
            .patch(
                &name,
                &params(),
                &Patch::Merge(json!({"metadata": {"annotations": keys}})),
            )
            .await
        {
            // If this fails, another run uses it.
            Ok(lease) if lease.annotations().is_empty() => drop(api.delete(&name, &unchanged(&lease)).await),
            Err(error) if !is_missing(&error) => return self.explained(Err(error)),
            _ => {}
        }
        Ok(())
    }
}

pub fn is_missing(error: &kube::Error) -> bool {
    status(error).is_some_and(|status| status.code == 404)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use serde_json::Value;

    use super::*;

    #[test]
    fn released_reboots_open_whole_for_a_day() {
        assert_opens("format-3");
        assert_opens("format-4");
        assert_opens("format-6");
        let open: Reboot = assert_opens("format-5");
        assert!(open.dormant.contains("backup.service"), "v3.dormant");
        assert!(!open.proofs.is_empty(), "v3.proofs");
    }

    /// Returns the record of the node that is not done.
    fn assert_opens(format: &str) -> Reboot {
        let stored: Vec<u8> = std::fs::read(format!("../../tests/stored/{format}/reboots.json")).unwrap();
        let lease: Lease = serde_json::from_slice(&stored).unwrap();
        let began: Timestamp = lease.creation_timestamp().unwrap().0;
        let records: BTreeMap<String, Reboot> = current(&lease, began).unwrap();
        assert_eq!(records.len(), 2);
        assert_eq!(records.values().filter(|record| record.is_done).count(), 1);
        for (uid, record) in &records {
            let mut stored: Value = lease.annotations()[&format!("{PREFIX}{uid}")].parse().unwrap();
            stored
                .as_object_mut()
                .unwrap()
                .entry("v2.settings")
                .or_insert(json!([]));
            assert_eq!(json!(record), stored);
        }
        assert!(current(&lease, began + KEPT * 2).is_none());
        records.into_values().find(|record| !record.is_done).unwrap()
    }
}
