//! Reads details of unreachable nodes: the last renewal of their Leases, attached volumes, and whether the server supports
//! the out-of-service taint.

use futures::future::{join, join_all};
use k8s_openapi::{
    api::{coordination::v1::Lease, storage::v1::VolumeAttachment},
    apimachinery::pkg::version::Info,
    jiff::Timestamp,
};
use kube::{Api, Client, Error};
use upkeep::{
    Result,
    about::Minor,
    client::Item,
    node::{self, LEASE_NAMESPACE},
};

use super::{Lists, lists::optional};
use crate::facts::{Attachment, Facts, Ready, Silence};

/// Adds details of unreachable nodes among the targets.
///
/// # Errors
/// All but a missing permission.
pub async fn complete(lists: &Lists, facts: &mut Facts) -> Result<()> {
    let silent = facts.targets.iter().filter(|n| n.ready == Ready::Unknown);
    let names: Vec<String> = silent.map(|n| n.name.clone()).collect();
    if names.is_empty() {
        return Ok(());
    }
    let client = lists.client();
    let leases = join_all(names.into_iter().map(async |name| {
        let renewed = optional(last_heard(&client, &name).await, "get", "leases.coordination.k8s.io");
        renewed.map(|renewed| (name, renewed)).map_err(|e| lists.explain(&e))
    }));
    let (leases, version) = join(leases, client.apiserver_version()).await;
    let version = version.map_err(|e| lists.explain(&e))?;
    facts.silence = Some(Silence {
        leases: leases.into_iter().collect::<Result<_>>()?,
        knows_taint: knows_taint(&version),
    });
    Ok(())
}

/// Adds the volumes that are attached to the targets.
///
/// # Errors
/// All but a missing permission.
pub async fn attachments(lists: &Lists, facts: &mut Facts) -> Result<()> {
    let all = lists.seen_all::<VolumeAttachment, _>(Attachment::from).await?;
    let here = |a: &Attachment| facts.is_target(&a.node);
    facts.attachments = all.map(|all| all.into_iter().filter(here).collect());
    Ok(())
}

/// When the kubelet last renewed its Lease; `None` without a Lease.
///
/// # Errors
/// The server's.
pub async fn last_heard(client: &Client, node: &str) -> std::result::Result<Option<Timestamp>, Error> {
    let leases: Api<Item<Lease>> = Api::namespaced(client.clone(), LEASE_NAMESPACE);
    let lease = leases.get_opt(node).await?;
    // An unreadable Lease is not a missing one.
    if let Some(unread) = lease.as_ref().and_then(Item::unread) {
        return Err(Error::SerdeError(serde::de::Error::custom(&unread.why)));
    }
    Ok(lease.and_then(|l| l.into_inner().spec?.renew_time).map(|t| t.0))
}

/// An unknown version counts as an old one.
fn knows_taint(version: &Info) -> bool {
    Minor::parse(&version.major, &version.minor).is_some_and(node::knows_taint)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn versions_that_know_the_taint() {
        let known = |major: &str, minor: &str| {
            knows_taint(&Info {
                major: major.into(),
                minor: minor.into(),
                ..Info::default()
            })
        };
        assert!(known("1", "28") && known("1", "36+") && known("2", "0"));
        assert!(!known("1", "27") && !known("1", "9+") && !known("", "") && !known("v1", "30"));
    }
}
