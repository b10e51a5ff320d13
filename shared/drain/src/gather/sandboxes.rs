//! Why pods stay Terminating on a node whose kubelet is reporting: the Events about their CNI plugin.

use std::collections::BTreeMap;

use k8s_openapi::api::core::v1::Event;
use kube::api::ListParams;
use upkeep::{finding::Finding, report::ObjRef, sandbox};

use super::Lists;

/// One finding for each node, by its name. `pods` are Terminating, each with its node. Without the permission to list
/// Events there is none.
pub async fn failing(lists: &Lists, pods: Vec<(ObjRef, String)>) -> BTreeMap<String, Finding> {
    let mut findings: BTreeMap<String, Finding> = BTreeMap::new();
    if pods.is_empty() {
        return findings;
    }
    let failures = ListParams::default().fields(&format!("reason={}", sandbox::FAILED_KILL));
    let events = lists.all::<Event, Event>(failures).await.unwrap_or_default();
    for (pod, node) in pods {
        let Some(event) = sandbox::network_failure(&events, &pod.uid) else {
            continue;
        };
        let finding = findings.entry(node).or_insert_with_key(|node| {
            let evidence = format!("the kubelet of node/{node} cannot stop pods ({event})");
            Finding::warning("cni-fails", evidence).hint(sandbox::hint(node))
        });
        finding.subjects.push(pod);
    }
    findings
}
