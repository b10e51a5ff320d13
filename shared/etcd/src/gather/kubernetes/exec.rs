//! etcdctl in an etcd pod, which has the certificates. The status needs it only if members or their names are unknown:
//! metrics contain no names, and a failed member returns none.

use std::{collections::BTreeSet, time::Duration};

use k8s_openapi::api::core::v1::Pod as KubePod;
use kube::{Api, api::AttachParams};
use serde::Deserialize;
use tokio::io::{AsyncRead, AsyncReadExt as _};

use crate::{
    Id, Member, Members, StoredMember,
    client::Fault,
    facts::{AccessError, Facts, Kubernetes, Pod, Sample},
};

/// The maximum size of the output, in bytes.
const MAX_OUTPUT: u64 = 32 << 20;

/// Adds the member list from one healthy pod if names are missing, or `always`. Only then it reports an error: RBAC may deny `pods/exec`.
pub async fn fill(pods: &Api<KubePod>, kubernetes: &Kubernetes, facts: &mut Facts, left: Duration, always: bool) {
    let answered = facts.samples.iter().filter_map(Sample::id).collect::<BTreeSet<Id>>();
    let has_list = |sample: &Sample| sample.local_list().is_some();
    let metrics = facts.samples.iter().filter_map(Sample::metrics);
    let is_nameless = metrics
        .flat_map(|metrics| metrics.known())
        .any(|id| !answered.contains(&id));
    if !(is_nameless || always || facts.lacks_member_list()) || facts.samples.iter().any(has_list) {
        return;
    }
    // A healthy member has the latest list.
    let best = facts
        .samples
        .iter_mut()
        .filter(|sample| sample.metrics().is_some() && !kubernetes.is_doubtful(sample))
        .max_by_key(|sample| (sample.is_healthy(), sample.claims_to_lead()));
    let Some(sample) = best else { return };
    let mut known = kubernetes.pods.iter();
    let Some(pod) = known.find(|pod| sample.pod.as_ref() == Some(&pod.name)) else {
        return;
    };
    let has_consistency = sample
        .metrics()
        .and_then(|metrics| metrics.version)
        .is_some_and(|version| version.minor() >= (3, 6));
    let fault: Fault = match tokio::time::timeout(left, list(pods, pod, has_consistency, left)).await {
        Ok(Ok(list)) => return sample.local_list = Some(Ok(list)),
        Ok(Err(fault)) => fault,
        Err(_) => Fault::Timeout,
    };
    let hint: &str = match fault {
        Fault::Forbidden(_) => {
            "operations need the permission to create pods/exec in kube-system (Role etcd-status-exec), or --ssh --sudo, or --cacert, --cert and --key"
        }
        _ => "raise --timeout, or re-run with --ssh --sudo",
    };
    facts.access_errors.extend(always.then(|| AccessError {
        reason: format!("cannot run etcdctl in pod {}: {fault}", pod.name),
        hint: hint.into(),
    }));
}

async fn list(pods: &Api<KubePod>, pod: &Pod, has_consistency: bool, limit: Duration) -> Result<Members, Fault> {
    let mut arguments = ["--write-out=json", "member", "list"].map(str::to_owned).to_vec();
    if has_consistency {
        // The local list, which needs no quorum.
        arguments.push("--consistency=s".to_owned());
    }
    let output = etcdctl(pods, pod, arguments, limit.max(Duration::from_secs(2))).await?;
    read(&String::from_utf8_lossy(&output)).ok_or_else(|| Fault::Other("it prints no member list".to_owned()))
}

/// Runs etcdctl against the member of the pod, and returns its stdout.
pub async fn etcdctl(
    pods: &Api<KubePod>,
    pod: &Pod,
    arguments: Vec<String>,
    limit: Duration,
) -> Result<Vec<u8>, Fault> {
    let file = |flag: &str| {
        pod.flag(flag)
            .ok_or_else(|| Fault::Other(format!("pod {} has no flag --{flag}", pod.name)))
    };
    let url = pod
        .flag("advertise-client-urls")
        .and_then(|urls| urls.split(',').next());
    let mut command = vec![
        "etcdctl".to_owned(),
        format!("--endpoints={}", url.unwrap_or("https://127.0.0.1:2379")),
        format!("--cacert={}", file("trusted-ca-file")?),
        format!("--cert={}", file("cert-file")?),
        format!("--key={}", file("key-file")?),
        format!("--command-timeout={}s", limit.as_secs()),
    ];
    command.extend(arguments);
    let params = AttachParams::default()
        .stdin(false)
        .stderr(true)
        .stdout(true)
        .max_stdout_buf_size(64 << 10);
    let process = pods.exec(&pod.name, command, &params).await;
    let mut process = process.map_err(|error| match upkeep::error::status(&error).map(|status| status.code) {
        Some(403) => Fault::Forbidden(upkeep::error::describe(&error)),
        _ => Fault::Other(upkeep::error::describe(&error)),
    })?;
    let status = process.take_status().ok_or(Fault::Closed)?;
    let (stdout, stderr) = futures::try_join!(output(process.stdout()), output(process.stderr()))?;
    let status = status.await.ok_or(Fault::Closed)?;
    if status.status.as_deref() == Some("Success") {
        return Ok(stdout);
    }
    let stderr = String::from_utf8_lossy(&stderr);
    let said = stderr
        .lines()
        .rfind(|line| !line.is_empty())
        .or(status.message.as_deref());
    Err(Fault::Other(
        said.unwrap_or("etcdctl failed")
            .trim_start_matches("Error: ")
            .to_owned(),
    ))
}

async fn output(pipe: Option<impl AsyncRead + Unpin>) -> Result<Vec<u8>, Fault> {
    let (mut pipe, mut bytes) = (pipe.ok_or(Fault::Closed)?.take(MAX_OUTPUT), Vec::new());
    pipe.read_to_end(&mut bytes)
        .await
        .map_err(|error| Fault::from(&error))?;
    match pipe.limit() {
        0 => Err(Fault::Other("the answer is too large".to_owned())),
        _ => Ok(bytes),
    }
}

#[derive(Deserialize)]
struct Answer {
    members: Vec<StoredMember>,
}

fn read(text: &str) -> Option<Members> {
    let answer: Answer = serde_json::from_str(text).ok()?;
    Some(answer.members.into_iter().map(Member::from).collect())
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn a_list_of_etcdctl() {
        let text = r#"{"header":{"cluster_id":17237436991929493444,"member_id":9372538179322589801,"raft_term":2},
            "members":[{"ID":10501334649042878790,"name":"cp1","peerURLs":["https://10.0.0.1:2380"],"clientURLs":["https://10.0.0.1:2379"]},
            {"ID":18249187646912138824,"peerURLs":["https://10.0.0.4:2380"],"isLearner":true}]}"#;
        let list = read(text).unwrap();
        let last = list.get(Id(18_249_187_646_912_138_824)).unwrap();
        assert!(last.is_learner && !last.is_started());
        assert_eq!(list.len(), 2);
        assert_eq!(read("Error: context deadline exceeded"), None);
    }
}
