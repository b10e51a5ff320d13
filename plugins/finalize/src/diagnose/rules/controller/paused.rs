//! Annotations and fields that pause the controller of an object.

use serde_json::Value;
use upkeep::{
    discovery::Kind,
    ui::{command, command_on},
};

use crate::{
    diagnose::{Answered, Lookup},
    facts::{Item, Key},
};

/// API group (with everything below it), annotation, and the value that pauses; empty if any does. Each is from the
/// documentation of its project.
const PAUSES: [(&str, &str, &str); 7] = [
    // https://docs.crossplane.io/latest/managed-resources/managed-resources/#paused ; also composites and claims, whose
    // groups are their authors'.
    ("", "crossplane.io/paused", "true"),
    // https://cluster-api.sigs.k8s.io/reference/labels_and_annotations : its presence is enough.
    ("cluster.x-k8s.io", "cluster.x-k8s.io/paused", ""),
    // https://book.metal3.io/bmo/status_annotation
    ("metal3.io", "baremetalhost.metal3.io/paused", ""),
    // https://strimzi.io/docs/operators/latest/deploying#proc-pausing-reconciliation-str
    ("strimzi.io", "strimzi.io/pause-reconciliation", "true"),
    // https://www.elastic.co/docs/deploy-manage/deploy/cloud-on-k8s/k8s-pause-orchestration
    ("k8s.elastic.co", "eck.k8s.elastic.co/managed", "false"),
    // https://cloudnative-pg.io/documentation/current/labels_annotations/
    ("cnpg.io", "cnpg.io/reconciliationLoop", "disabled"),
    // https://stackgres.io/doc/latest/ : sgcluster.
    ("stackgres.io", "stackgres.io/reconciliation-pause", "true"),
];

/// The label with the Cluster of Cluster API that an object belongs to.
const OF_CLUSTER: &str = "cluster.x-k8s.io/cluster-name";
const CLUSTER_API: &str = "cluster.x-k8s.io";

/// What pauses the controller of an object, and the command that resumes it.
pub fn paused(lookup: &Lookup<'_>, item: Item<'_>, raw: &Value) -> Answered<Option<(String, String)>> {
    if let Some(annotation) = by_annotation(item.kind, raw) {
        let (resource, removal) = (item.kind.resource(), format!("{annotation}-"));
        let line = command_on(
            "kubectl annotate",
            &resource,
            &item.name,
            item.namespace.as_deref(),
            &[&removal],
        );
        let why = format!("its annotation {annotation} pauses its controller");
        return Ok(Some((why, line)));
    }
    if !within(&item.kind.group, CLUSTER_API) {
        return Ok(None);
    }
    let itself = (item.kind.plural == "clusters").then_some(item.name.as_str());
    let named = itself.or_else(|| raw["metadata"]["labels"][OF_CLUSTER].as_str());
    let (Some(cluster), Some(namespace)) = (named, item.namespace.as_deref()) else {
        return Ok(None);
    };
    let found = lookup.raw(&Key::namespaced(CLUSTER_API, "clusters", namespace, cluster))?;
    if !found.is_ok_and(|found| found["spec"]["paused"] == true) {
        return Ok(None);
    }
    let patch = r#"{"spec":{"paused":false}}"#;
    let arguments = [
        "clusters.cluster.x-k8s.io",
        cluster,
        "-n",
        namespace,
        "--type=merge",
        "-p",
        patch,
    ];
    // `clusterctl move` leaves what it copied paused, and deletes it afterwards: https://cluster-api.sigs.k8s.io/clusterctl/commands/move
    let why = format!(
        "spec.paused of cluster.{CLUSTER_API} {namespace}/{cluster} pauses its controllers; if another management cluster \
         has taken it over, do not resume it: its machines would be deleted"
    );
    Ok(Some((why, command("kubectl patch", arguments))))
}

fn by_annotation(kind: &Kind, raw: &Value) -> Option<&'static str> {
    let found = PAUSES.iter().find(|(group, annotation, pauses)| {
        let value = raw["metadata"]["annotations"][annotation].as_str();
        within(&kind.group, group) && value.is_some_and(|value| pauses.is_empty() || value == *pauses)
    });
    found.map(|(_, annotation, _)| *annotation)
}

/// `infrastructure.cluster.x-k8s.io` is within `cluster.x-k8s.io`; every group is within the empty one.
fn within(group: &str, of: &str) -> bool {
    of.is_empty() || group == of || group.strip_suffix(of).is_some_and(|rest| rest.ends_with('.'))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use serde_json::json;

    use super::*;
    use crate::diagnose::{
        Unanswered,
        testing::{Cluster, SHOP},
    };

    #[test]
    fn annotations_that_pause() {
        let kind = |group: &str| Kind {
            group: group.into(),
            ..Kind::default()
        };
        let cases = [
            ("s3.aws.upbound.io", "crossplane.io/paused", "true", true),
            ("s3.aws.upbound.io", "crossplane.io/paused", "false", false),
            ("infrastructure.cluster.x-k8s.io", "cluster.x-k8s.io/paused", "", true),
            ("evilcluster.x-k8s.io", "cluster.x-k8s.io/paused", "", false),
            ("", "cluster.x-k8s.io/paused", "", false),
            ("kafka.strimzi.io", "strimzi.io/pause-reconciliation", "true", true),
            ("postgresql.cnpg.io", "cnpg.io/reconciliationLoop", "disabled", true),
            ("postgresql.cnpg.io", "cnpg.io/reconciliationLoop", "enabled", false),
        ];
        for (group, annotation, value, wanted) in cases {
            let raw = json!({"metadata": {"annotations": {annotation: value}}});
            assert_eq!(
                by_annotation(&kind(group), &raw).is_some(),
                wanted,
                "{group} {annotation}={value}"
            );
        }
        assert_eq!(by_annotation(&kind("x"), &json!({})), None);
    }

    #[test]
    fn a_cluster_that_is_paused() {
        let cluster = |paused: bool| {
            let machine = json!({"metadata": {"name": "m", "labels": {OF_CLUSTER: "prod"}}});
            let prod = json!({"metadata": {"name": "prod", "namespace": SHOP}, "spec": {"paused": paused}});
            Cluster::of("configmaps", machine).with("clusters", prod)
        };
        let is_paused = |cluster: Cluster| {
            let paused = cluster.settle(|lookup| {
                let (kind, object) = lookup.target_object().ok_or(Unanswered)?;
                let kind = Kind {
                    group: CLUSTER_API.into(),
                    ..kind.clone()
                };
                let raw = lookup.raw(lookup.target())?.map_err(|_| Unanswered)?;
                paused(lookup, Item::new(&kind, &object), raw)
            });
            paused.unwrap().is_some()
        };
        assert!(is_paused(cluster(true)) && !is_paused(cluster(false)));
        assert!(!is_paused(cluster(true).forbids("get clusters")));
    }
}
