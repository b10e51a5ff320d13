//! What this API server serves. Discovery shows the versions of kinds; only the release shows a [`Feature`].
//!
//! The plugins request the stable version of a kind. If the server has only its beta version, the request goes there.
//! Discovery is asked only after a 404, so current servers get no additional request.

use std::{
    collections::BTreeSet,
    sync::{Mutex, MutexGuard, PoisonError},
};

use http::{Request, Response, StatusCode};
use k8s_openapi::apimachinery::pkg::apis::meta::v1::APIResource;
use kube::client::Body;
use tower::BoxError;

use super::Connection;
use crate::about::Minor;

/// Stable versions, each with the beta version that has the same fields, as far as the plugins use them.
const BETAS: [(&str, &str); 3] = [
    ("policy/v1", "policy/v1beta1"),
    ("discovery.k8s.io/v1", "discovery.k8s.io/v1beta1"),
    ("autoscaling/v2", "autoscaling/v2beta2"),
];

/// A behaviour of Kubernetes that discovery does not show.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Feature {
    /// Each namespace has the label `kubernetes.io/metadata.name`.
    NamespaceNameLabel,
    /// A scale-down deletes the pods with the lowest deletion cost.
    DeletionCost,
    /// `unhealthyPodEvictionPolicy` of budgets.
    UnhealthyPodEviction,
    /// The taint `node.kubernetes.io/out-of-service`. In 1.26 and 1.27 it can be switched off.
    OutOfServiceTaint,
    /// `matchConditions` of webhooks. In 1.28 and 1.29 they can be switched off.
    MatchConditions,
}

impl Feature {
    /// The first release in which the plugins rely on it.
    pub fn since(self) -> Minor {
        let minor: u32 = match self {
            Self::NamespaceNameLabel => 21,
            Self::DeletionCost => 22,
            Self::UnhealthyPodEviction => 27,
            Self::OutOfServiceTaint => 28,
            Self::MatchConditions => 30,
        };
        Minor::of(1, minor)
    }

    /// Whether the release is known, and has it.
    pub fn is_in(self, release: Option<Minor>) -> bool {
        release.is_some_and(|release| release >= self.since())
    }

    /// Whether the release is known, and too old.
    pub fn is_missing(self, release: Option<Minor>) -> bool {
        release.is_some() && !self.is_in(release)
    }
}

impl Connection {
    /// Whether requests for this stable version, such as `policy/v1`, have gone to its beta version.
    pub fn uses_beta_of(&self, stable: &str) -> bool {
        self.versions.missing().contains(stable)
    }

    /// The `apiVersion` of an Eviction. Nothing if pods cannot be evicted. A known `release` can save the request.
    ///
    /// # Errors
    /// The server's.
    pub async fn eviction_version(&self, release: Option<Minor>) -> kube::Result<Option<&'static str>> {
        if release >= Some(Minor::of(1, 22)) {
            return Ok(Some("policy/v1"));
        }
        Ok(eviction_in(&self.client.list_core_api_resources("v1").await?.resources))
    }
}

fn eviction_in(core: &[APIResource]) -> Option<&'static str> {
    let found: &APIResource = core.iter().find(|found| found.name == "pods/eviction")?;
    Some(match found.version.as_deref() {
        Some("v1beta1") => "policy/v1beta1",
        _ => "policy/v1",
    })
}

/// Whether objects of this `apiVersion` are read as those of the stable version.
pub(super) fn is_beta(api_version: &str) -> bool {
    BETAS.iter().any(|(_, beta)| *beta == api_version)
}

/// The stable versions that the server lacks, as far as they were requested.
#[derive(Default)]
pub(super) struct Versions(Mutex<BTreeSet<&'static str>>);

impl Versions {
    fn missing(&self) -> MutexGuard<'_, BTreeSet<&'static str>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Has `send` send the request to the version that the server serves.
    pub(super) async fn route<B, F: Future<Output = Result<Response<B>, BoxError>>>(
        &self,
        request: Request<Body>,
        send: impl Fn(Request<Body>) -> F,
    ) -> Result<Response<B>, BoxError> {
        let path: &str = request.uri().path().strip_prefix("/apis/").unwrap_or_default();
        let is_below = |stable: &str| path.strip_prefix(stable).is_some_and(|rest| rest.starts_with('/'));
        let Some((stable, beta)) = BETAS.into_iter().find(|(stable, _)| is_below(stable)) else {
            return send(request).await;
        };
        let (mut parts, body) = request.into_parts();
        if !self.missing().contains(stable) {
            let Some(copy) = body.try_clone() else {
                return send(Request::from_parts(parts, body)).await;
            };
            let response: Response<B> = send(Request::from_parts(parts.clone(), copy)).await?;
            if response.status() != StatusCode::NOT_FOUND {
                return Ok(response);
            }
            let discovery: Request<Body> = Request::get(format!("/apis/{stable}")).body(Body::empty())?;
            if send(discovery).await?.status() != StatusCode::NOT_FOUND {
                return Ok(response);
            }
            self.missing().insert(stable);
        }
        parts.uri = parts.uri.to_string().replacen(stable, beta, 1).parse()?;
        send(Request::from_parts(parts, body)).await
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn v1_v2_v3_the_eviction_version_is_discovered() {
        for (name, version, wanted) in [
            ("pods", "v1", None),
            ("pods/eviction", "v1", Some("policy/v1")),
            ("pods/eviction", "v1beta1", Some("policy/v1beta1")),
        ] {
            let found = APIResource {
                name: name.into(),
                version: Some(version.into()),
                ..APIResource::default()
            };
            assert_eq!(eviction_in(&[found]), wanted);
        }
    }
}
