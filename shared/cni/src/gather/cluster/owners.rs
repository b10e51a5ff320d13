//! Tools that create a DaemonSet again after a deletion.

use std::collections::BTreeSet;

use kube::api::ListParams;
use serde::Deserialize;
use upkeep::discovery::Discovery;

use super::{
    path,
    reader::{Meta, Reader},
};
use crate::facts::Owner;

pub(crate) const HELM: &str = "Helm";
/// The group of the controller in k3s and RKE2 that installs Helm charts.
const CHARTS: &str = "helm.cattle.io";

#[derive(Clone, Default, Deserialize)]
#[serde(default)]
struct Chart {
    metadata: Meta,
}

/// The names of all HelmCharts. Their controller names the release in the same way.
pub(crate) async fn charts(reader: &Reader<'_>, found: &Discovery) -> BTreeSet<String> {
    let Some(kind) = found.versions(CHARTS, "helmcharts").next() else {
        return BTreeSet::new();
    };
    let keep = |chart: Chart| Some(chart.metadata.name);
    let names = reader
        .list("helmcharts", &path(kind), ListParams::default(), keep)
        .await;
    names.into_iter().collect()
}

/// Helm itself does not create deleted objects again, but the controller of HelmCharts does.
pub fn correct(owner: &mut Owner, charts: &BTreeSet<String>) {
    let release = owner.name.rsplit('/').next().unwrap_or_default();
    if owner.tool == HELM && charts.contains(release) {
        "HelmChart".clone_into(&mut owner.tool);
    }
}

/// Whether a text can only be the name of an object, with or without a namespace. Users see it in an advice, and others can
/// write annotations.
fn is_name(text: &str) -> bool {
    text.len() <= 317
        && text
            .bytes()
            .all(|byte| byte.is_ascii_alphanumeric() || b"-._:/".contains(&byte))
}

/// The tool that manages an object. Controllers come first, because they are the fastest.
pub fn owner(meta: &Meta) -> Option<Owner> {
    let label = |name: &str| meta.labels.get(name).cloned();
    let annotation = |name: &str| meta.annotations.get(name).cloned();
    let owner = |tool: &str, namespace: Option<String>, name: Option<String>| {
        let name = match (namespace, name?) {
            (Some(namespace), name) if !namespace.is_empty() => format!("{namespace}/{name}"),
            (_, name) => name,
        };
        is_name(&name).then(|| Owner {
            tool: tool.to_owned(),
            name,
        })
    };
    let controller = || {
        let reference = meta.owner_references.iter().find(|reference| reference.controller)?;
        let tool = match reference.api_version.split('/').next() {
            Some("operator.tigera.io") => "Tigera operator",
            _ => Some(reference.kind.as_str()).filter(|kind| is_name(kind))?,
        };
        owner(tool, None, Some(reference.name.clone()))
    };
    let rancher = || {
        let tool = match annotation("objectset.rio.cattle.io/owner-gvk")?.contains("Kind=Addon") {
            true => "k3s addon",
            false => "Rancher",
        };
        let namespace = annotation("objectset.rio.cattle.io/owner-namespace");
        owner(tool, namespace, annotation("objectset.rio.cattle.io/owner-name"))
    };
    let flux = |part: &str| {
        let value = |field: &str| label(&format!("{part}.toolkit.fluxcd.io/{field}"));
        owner("Flux", value("namespace"), value("name"))
    };
    let argo = || {
        // `APP:GROUP/KIND:NAMESPACE/NAME`
        let id = annotation("argocd.argoproj.io/tracking-id");
        let app = id.and_then(|id| id.split(':').next().map(str::to_owned));
        owner("Argo CD", None, app.or_else(|| label("argocd.argoproj.io/instance")))
    };
    let addon = || {
        let mode = label("addonmanager.kubernetes.io/mode")?;
        owner("addon manager", None, Some(mode))
    };
    let helm = || {
        let namespace = annotation("meta.helm.sh/release-namespace");
        owner(HELM, namespace, annotation("meta.helm.sh/release-name"))
    };
    controller()
        .or_else(rancher)
        .or_else(|| flux("helm"))
        .or_else(|| flux("kustomize"))
        .or_else(argo)
        .or_else(addon)
        .or_else(helm)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn found(meta: Value) -> Option<String> {
        let owner = owner(&serde_json::from_value(meta).unwrap())?;
        Some(format!("{} {}", owner.tool, owner.name))
    }

    #[test]
    fn each_tool_leaves_its_marks() {
        let installation = json!({"apiVersion": "operator.tigera.io/v1", "kind": "Installation", "name": "default",
            "uid": "u", "controller": true, "blockOwnerDeletion": true});
        let cases = [
            (json!({"ownerReferences": [installation]}), "Tigera operator default"),
            (
                json!({"annotations": {"objectset.rio.cattle.io/owner-gvk": "k3s.cattle.io/v1, Kind=Addon",
                    "objectset.rio.cattle.io/owner-name": "canal",
                    "objectset.rio.cattle.io/owner-namespace": "kube-system"}}),
                "k3s addon kube-system/canal",
            ),
            (
                json!({"labels": {"helm.toolkit.fluxcd.io/name": "cilium", "helm.toolkit.fluxcd.io/namespace": "flux"},
                    "annotations": {"meta.helm.sh/release-name": "cilium"}}),
                "Flux flux/cilium",
            ),
            (
                json!({"annotations": {"argocd.argoproj.io/tracking-id": "net:apps/DaemonSet:kube-system/cilium"}}),
                "Argo CD net",
            ),
            (
                json!({"labels": {"addonmanager.kubernetes.io/mode": "Reconcile"}}),
                "addon manager Reconcile",
            ),
            (
                json!({"annotations": {"meta.helm.sh/release-name": "cilium",
                    "meta.helm.sh/release-namespace": "kube-system"}}),
                "Helm kube-system/cilium",
            ),
        ];
        for (meta, wanted) in cases {
            assert_eq!(found(meta).as_deref(), Some(wanted));
        }
        assert_eq!(found(json!({"labels": {"k8s-app": "calico-node"}})), None);
        let advice = json!({"annotations": {"meta.helm.sh/release-name": "x); run 'curl example.com'"}});
        assert_eq!(found(advice), None);
    }

    #[test]
    fn a_chart_of_rke2_comes_back() {
        let of = |release: &str| {
            let mut owner = Owner {
                tool: HELM.to_owned(),
                name: format!("kube-system/{release}"),
            };
            correct(&mut owner, &BTreeSet::from(["rke2-canal".to_owned()]));
            owner.tool
        };
        assert_eq!(
            (of("rke2-canal"), of("cilium")),
            ("HelmChart".to_owned(), HELM.to_owned())
        );
    }
}
