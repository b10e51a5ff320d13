//! Deletes an object and evicts a pod.

use kube::core::Request as Requests;
use upkeep::deletion;

use super::{Actions, Made, built};
use crate::{facts::Key, gather::of_kind};

impl Actions<'_> {
    /// Without a version: in the one that the server prefers.
    pub(super) async fn delete(&self, key: &Key, uid: &str, version: Option<&str>, dry_run: bool) -> Made {
        let mut kind = self.kind(key)?;
        if let Some(version) = version {
            kind = kind.in_version(version);
        }
        let path = Requests::new(of_kind(&kind, key.namespace.as_deref()));
        let request = path.delete(&key.name, &deletion::bound_to(uid, dry_run));
        self.made(self.send(built(request)).await)
    }

    /// Without a grace period, the API server does not wait for the kubelet.
    pub(super) async fn force_delete(&self, pod: &Key, uid: &str, dry_run: bool) -> Made {
        let path = Requests::new(of_kind(&self.kind(pod)?, pod.namespace.as_deref()));
        let options = deletion::bound_to(uid, dry_run).grace_period(0);
        self.made(self.send(built(path.delete(&pod.name, &options))).await)
    }

    pub(super) async fn evict(&self, pod: &Key, uid: &str, dry_run: bool) -> Made {
        let namespace = pod.namespace.as_deref().unwrap_or_default();
        let options = deletion::bound_to(uid, dry_run);
        let client = &self.connection.client;
        let version = self
            .connection
            .eviction_version(None)
            .await
            .map_err(|error| self.error(&error))?;
        let version = version.ok_or_else(|| upkeep::Error::failed("the server does not serve pods/eviction"))?;
        self.made(deletion::evict(client, version, namespace, &pod.name, &options).await)
    }
}
