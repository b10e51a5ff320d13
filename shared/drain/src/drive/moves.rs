//! Evicts and deletes pods, as the options of the run say.

use k8s_openapi::api::core::v1::Pod;
use kube::{Api, Client, Error, api::DeleteParams};
use upkeep::{deletion, report::ObjRef};

/// How to evict and delete pods.
#[derive(Debug, Clone, Copy)]
pub struct Moves {
    /// `--grace-period` in seconds, if given.
    pub grace: Option<i64>,
    /// The version of the eviction API that the server supports.
    pub support: Option<&'static str>,
}

impl Moves {
    /// Evicts the pod.
    ///
    /// # Errors
    /// The server's.
    pub async fn evict(&self, client: &Client, pod: &ObjRef, dry_run: bool) -> Result<(), Error> {
        let version = self.support.unwrap_or("policy/v1");
        let options = self.options(pod, None, dry_run);
        deletion::evict(client, version, namespace(pod), &pod.name, &options).await
    }

    /// Deletes the pod, bypassing its budget.
    ///
    /// # Errors
    /// The server's.
    pub async fn delete(&self, client: &Client, pod: &ObjRef, grace: Option<i64>, dry_run: bool) -> Result<(), Error> {
        let api: Api<Pod> = Api::namespaced(client.clone(), namespace(pod));
        api.delete(&pod.name, &self.options(pod, grace, dry_run))
            .await
            .map(drop)
    }

    fn options(&self, pod: &ObjRef, grace: Option<i64>, dry_run: bool) -> DeleteParams {
        DeleteParams {
            grace_period_seconds: grace.or(self.grace).and_then(|s| u32::try_from(s).ok()),
            ..deletion::bound_to(&pod.uid, dry_run)
        }
    }
}

fn namespace(pod: &ObjRef) -> &str {
    pod.namespace.as_deref().unwrap_or("default")
}
