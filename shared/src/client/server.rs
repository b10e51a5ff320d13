//! The version and the clock of the API server, and whether it is ready.

use std::time::Duration;

use http::Request;
use http::header::{CONNECTION, DATE};
use http_body_util::{BodyExt as _, Limited};
use jiff::{SignedDuration, Timestamp, fmt::rfc2822::DateTimeParser};
use k8s_openapi::api::core::v1::Namespace;
use kube::{Api, client::Body};
use serde::Deserialize;

use super::{Agent, Connection};
use crate::about::{self, Minor};

/// Smaller differences are ignored: the server returns whole seconds, and a response takes time.
const EQUAL: SignedDuration = SignedDuration::from_secs(2);

/// Time limit for the version, which no run requires, after the clock arrived.
const PATIENCE: Duration = Duration::from_secs(3);
/// Time limit for the question whether the server is ready. It includes a new connection.
const READY: Duration = Duration::from_secs(4);
/// Maximum size of the response, in bytes. A real one has some hundred.
const LONGEST: usize = 64 << 10;
/// Maximum length of a version in messages. `v1.31.7-eks-bcf3d70` is a long one.
const SHOWN: usize = 40;

/// The version and the clock of the API server.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Server {
    /// Its version, `v1.36.3`, and the minor release. Nothing if the server does not return them.
    pub version: Option<(String, Minor)>,
    /// How far its clock is ahead of this machine's, to correct its timestamps. Zero if the difference is small or
    /// unknown.
    pub skew: SignedDuration,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Version {
    major: String,
    minor: String,
    git_version: String,
}

impl Connection {
    /// The UID of the namespace `kube-system`, which identifies the cluster. Without permission to read it, the server
    /// address.
    pub async fn cluster_uid(&self) -> String {
        let namespaces: Api<Namespace> = Api::all(self.client.clone());
        let found = namespaces.get_metadata("kube-system").await;
        let uid = found.ok().and_then(|namespace| namespace.metadata.uid);
        let host = || {
            self.server
                .split_once("://")
                .map_or(self.server.as_str(), |(_, host)| host)
        };
        uid.unwrap_or_else(|| host().to_owned())
    }

    /// Requests `/version`. Its headers contain the clock, which all ages need, and have the time limit of every
    /// request. Its body contains the version, and has a short time limit. A failure is no error, because the next
    /// request reports it.
    pub async fn ask_server(&self) -> Server {
        let mut server = Server::default();
        let Ok(request) = Request::get("/version").body(Body::empty()) else {
            return server;
        };
        let sent = Timestamp::now();
        let Ok(answer) = self.client.send(request).await else {
            return server;
        };
        let date = answer.headers().get(DATE).and_then(|date| date.to_str().ok());
        let date = date.and_then(|date| DateTimeParser::new().parse_timestamp(date).ok());
        // The server wrote the date at some time between the two.
        let skew = date.map(|date| date.duration_since(date.clamp(sent, Timestamp::now().max(sent))));
        server.skew = skew.filter(|skew| skew.abs() > EQUAL).unwrap_or_default();
        let body = Limited::new(answer.into_body(), LONGEST).collect();
        if let Ok(Ok(body)) = tokio::time::timeout(PATIENCE, body).await {
            let version = serde_json::from_slice::<Version>(&body.to_bytes()).ok();
            server.version = version.and_then(|v| Some((plain(&v.git_version), Minor::parse(&v.major, &v.minor)?)));
        }
        server
    }

    /// Whether the server accepts a new connection and is ready, also to use etcd. A firewall can accept the packets of old
    /// connections, so this never uses one.
    pub async fn is_ready(&self) -> bool {
        let request = Request::get("/readyz").header(CONNECTION, "close");
        let Ok(request) = request.body(Body::empty()) else {
            return false;
        };
        let answer = tokio::time::timeout(READY, self.client.send(request)).await;
        // A server that does not allow this request works as well.
        matches!(answer, Ok(Ok(answer)) if !answer.status().is_server_error())
    }
}

/// Keeps only the characters that a version can have.
fn plain(version: &str) -> String {
    let plain = |c: &char| c.is_ascii_alphanumeric() || matches!(c, '.' | '-' | '+');
    version.chars().filter(plain).take(SHOWN).collect()
}

impl Server {
    /// Its minor release, if it is known.
    pub fn release(&self) -> Option<Minor> {
        self.version.as_ref().map(|(_, minor)| *minor)
    }

    /// A warning, if the plugin is not tested with this release.
    pub fn untested(&self, agent: &Agent) -> Option<String> {
        let (text, minor) = self.version.as_ref()?;
        let outside = !about::KUBERNETES.contains(minor);
        outside.then(|| {
            let (first, last) = about::KUBERNETES.into_inner();
            let name = agent.name;
            format!("the server runs Kubernetes {text}, but {name} is only tested with {first} to {last}")
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn said(major: &str, minor: &str) -> Option<String> {
        let version = Minor::parse(major, minor).map(|m| (format!("v{major}.{minor}.0"), m));
        let server = Server {
            version,
            ..Server::default()
        };
        let agent = Agent {
            name: "kubectl-x",
            version: "0.1.0",
        };
        server.untested(&agent)
    }

    #[test]
    fn a_server_outside_of_the_range_is_named() {
        let (first, last) = about::KUBERNETES.into_inner();
        let warning =
            format!("the server runs Kubernetes v1.19.0, but kubectl-x is only tested with {first} to {last}");
        assert_eq!(said("1", "19"), Some(warning));
        assert!(said("2", "0").is_some());
    }

    #[test]
    fn a_version_is_shown_without_what_is_none() {
        assert_eq!(plain("v1.31.7-eks-bcf3d70"), "v1.31.7-eks-bcf3d70");
        assert_eq!(plain("v1.2\nerror: \u{1b}[31mred\u{200b}"), "v1.2error31mred");
        assert_eq!(plain(&"1".repeat(1_000_000)).len(), SHOWN);
    }

    #[test]
    fn one_inside_is_not_and_neither_is_one_that_does_not_tell() {
        assert_eq!(said("1", "36"), None);
        // As in hosted clusters.
        assert_eq!(said("1", "36+"), None);
        assert_eq!(said("1", "36-gke.1"), None);
        assert!(said("1", "19-gke.1").is_some());
        assert_eq!(said("", ""), None);
    }
}
