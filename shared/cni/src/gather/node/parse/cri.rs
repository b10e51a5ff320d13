//! The answers of a container runtime to curl, on nodes without crictl: gRPC messages of `runtime.v1`, in Base64.

use prost::Message;
use upkeep::machine::cri_answer;

use crate::facts::Sandbox;

/// `PodSandboxState`.
const READY: i32 = 0;
/// `NamespaceMode`.
const NODE: i32 = 2;

#[derive(Message)]
struct Version {
    #[prost(string, tag = "2")]
    name: String,
    #[prost(string, tag = "3")]
    version: String,
}

#[derive(Message)]
struct Pods {
    #[prost(message, repeated, tag = "1")]
    items: Vec<Pod>,
}

#[derive(Message)]
struct Pod {
    #[prost(string, tag = "1")]
    id: String,
    #[prost(message, optional, tag = "2")]
    metadata: Option<Metadata>,
    #[prost(int32, tag = "3")]
    state: i32,
}

#[derive(Message)]
struct Metadata {
    #[prost(string, tag = "1")]
    name: String,
    #[prost(string, tag = "2")]
    uid: String,
    #[prost(string, tag = "3")]
    namespace: String,
}

#[derive(Message)]
struct Inspected {
    #[prost(message, optional, tag = "1")]
    status: Option<Status>,
}

#[derive(Message)]
struct Status {
    #[prost(string, tag = "1")]
    id: String,
    #[prost(message, optional, tag = "6")]
    linux: Option<Linux>,
}

#[derive(Message)]
struct Linux {
    #[prost(message, optional, tag = "1")]
    namespaces: Option<Namespaces>,
}

#[derive(Message)]
struct Namespaces {
    #[prost(message, optional, tag = "2")]
    options: Option<Modes>,
}

#[derive(Message)]
struct Modes {
    #[prost(int32, tag = "1")]
    network: i32,
}

/// `containerd 2.1.4`.
pub fn version(text: &str) -> Result<String, String> {
    let Version { name, version } = cri_answer(text)?;
    Ok(format!("{name} {}", version.trim_start_matches('v')))
}

pub fn sandboxes(text: &str) -> Result<Vec<Sandbox>, String> {
    let sandboxes = cri_answer::<Pods>(text)?.items.into_iter().map(|pod| {
        let Metadata { name, uid, namespace } = pod.metadata.unwrap_or_default();
        Sandbox {
            id: pod.id,
            namespace,
            pod: name,
            uid,
            is_ready: pod.state == READY,
            is_on_host_network: None,
        }
    });
    Ok(sandboxes.collect())
}

/// Adds whether a sandbox uses the network of the node. There is no answer for one that was just removed.
pub fn status(sandboxes: &mut [Sandbox], text: &str) {
    if let Ok(Inspected { status: Some(status) }) = cri_answer(text)
        && let Some(sandbox) = sandboxes.iter_mut().find(|sandbox| sandbox.id == status.id)
    {
        sandbox.is_on_host_network = status
            .linux
            .and_then(|linux| Some(linux.namespaces?.options?.network == NODE));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_answer_is_not_an_empty_list() {
        assert_eq!(sandboxes("AAAAAAA="), Ok(Vec::new()));
        assert!(sandboxes("").is_err() && sandboxes("AAAAAAk=").is_err());
    }
}
