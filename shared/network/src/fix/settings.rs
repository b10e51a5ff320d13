//! Where a setting of Calico or Flannel is owned, and how it is changed there. Pure.

use ipnet::IpNet;
use serde_json::{Value, json};
use upkeep::access::Right;

use crate::{
    change::{Edit, Object, right},
    decide::{
        Claim, Item,
        claim::{Context, owned},
        plan::{self, Plan},
    },
    facts::{Agent, Backend, FLANNEL_FILE},
    remedy::Setting,
};

/// A setting in the object that owns it.
pub struct Place {
    /// That of the kind of the object.
    pub path: String,
    pub name: String,
    pub right: Right,
    /// A variable, or a JSON pointer.
    field: &'static str,
    value: Value,
}

impl Place {
    /// The operator would overwrite its DaemonSet.
    pub fn of(agent: &Agent, setting: Setting) -> Self {
        let word = |backend: Backend| json!(if backend == Backend::Nft { "NFT" } else { "Legacy" });
        let (group, resource, field, value) = match (agent.has_operator(), setting) {
            (false, Setting::InternalAddress) if agent.name.contains("flannel") => (
                "apps",
                "daemonsets",
                "FLANNELD_IFACE",
                json!({"fieldRef": {"apiVersion": "v1", "fieldPath": "status.hostIP"}}),
            ),
            (false, Setting::InternalAddress) => (
                "apps",
                "daemonsets",
                "IP_AUTODETECTION_METHOD",
                json!("kubernetes-internal-ip"),
            ),
            (false, Setting::Backend(backend)) => ("apps", "daemonsets", "FELIX_IPTABLESBACKEND", word(backend)),
            (true, Setting::InternalAddress) => (
                "operator.tigera.io",
                "installations",
                "/spec/calicoNetwork/nodeAddressAutodetectionV4",
                json!({"kubernetes": "NodeInternalIP"}),
            ),
            (true, Setting::Backend(backend)) => (
                "crd.projectcalico.org",
                "felixconfigurations",
                "/spec/iptablesBackend",
                word(backend),
            ),
        };
        let namespace = (!agent.has_operator()).then_some(agent.namespace.as_str());
        let scope = namespace.map(|name| format!("namespaces/{name}/")).unwrap_or_default();
        Self {
            path: format!("/apis/{group}/v1/{scope}{resource}"),
            name: namespace.map_or("default", |_| &agent.name).to_owned(),
            right: right("patch", group, resource, namespace),
            field,
            value,
        }
    }

    /// `spec.iptablesBackend=NFT`.
    pub fn assignment(&self) -> String {
        let value = self
            .value
            .as_str()
            .or(self.value["fieldRef"]["fieldPath"].as_str())
            .map_or_else(|| self.value.to_string(), str::to_owned);
        format!("{}={value}", self.field.trim_start_matches('/').replace('/', "."))
    }

    pub fn edit(&self, object: Object) -> Edit {
        if self.field.starts_with('/') {
            return object.edit(self.field, |value| *value = self.value.clone());
        }
        let mut containers = object.value["spec"]["template"]["spec"]["containers"]
            .as_array()
            .into_iter()
            .flatten();
        let at = containers
            .position(|container| container["name"] == "calico-node")
            .unwrap_or_default();
        object.edit(&format!("/spec/template/spec/containers/{at}/env"), |env| {
            let (mut all, wanted) = (
                env.as_array().cloned().unwrap_or_default(),
                json!({"name": self.field, (if self.value.is_object() { "valueFrom" } else { "value" }): self.value}),
            );
            match all.iter_mut().rfind(|variable| variable["name"] == self.field) {
                Some(variable) => *variable = wanted,
                None => all.push(wanted),
            }
            *env = Value::Array(all);
        })
    }
}

/// All else in the ConfigMap stays as it is written.
pub fn flannel_network(map: Object, old: IpNet, new: IpNet) -> Edit {
    map.edit(&format!("/data/{FLANNEL_FILE}"), |file| {
        *file = json!(
            file.as_str()
                .map(|text| text.replace(&format!("\"{old}\""), &format!("\"{new}\"")))
        );
    })
}

/// Why the user has to make a change.
pub fn obstacle(edit: &Edit) -> Option<String> {
    let managed = edit
        .object
        .owner()
        .map(|owner| format!("{} ({}) manages it, so set the value there", owner.tool, owner.name));
    let is_manual = edit.object.value["spec"]["updateStrategy"]["type"] == "OnDelete";
    managed
        .or(is_manual.then(|| "its update strategy is OnDelete, so set the value and delete its pods".to_owned()))
        .filter(|_| edit.is_needed())
}

/// Removes the rules of Calico from the other back end. Nothing until it has rules in this one.
pub fn old_rules(context: &Context<'_>, backend: Backend) -> Option<Plan> {
    let claims = owned(context).claims;
    let side = |claim: &Claim| match &claim.item {
        Item::Chain(table, _) | Item::Rule(table, _) if ["calico", "canal"].contains(&claim.cni.as_str()) => {
            Some(table.backend)
        }
        _ => None,
    };
    let (new, old): (Vec<&Claim>, Vec<&Claim>) = claims
        .iter()
        .filter(|claim| side(claim).is_some())
        .partition(|claim| side(claim) == Some(backend));
    (!new.is_empty()).then(|| plan::rules(context, &old))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_needed_change_has_obstacles() {
        let place = Place::of(&Agent::default(), Setting::Backend(Backend::Nft));
        for (values, annotation, strategy, wanted) in [
            ("", "", "", "edit"),
            ("Legacy", "", "", "edit"),
            ("NFT Legacy", "", "", "edit"),
            ("Legacy NFT", "", "", "nothing"),
            ("Legacy", "", "OnDelete", "its update strategy"),
            ("Legacy", "meta.helm.sh/release-name", "", "Helm (network)"),
            ("NFT", "meta.helm.sh/release-name", "OnDelete", "nothing"),
        ] {
            let env: Value = values
                .split_whitespace()
                .map(|value| json!({"name": "FELIX_IPTABLESBACKEND", "value": value}))
                .collect();
            let pod = json!({"containers": [{"name": "sidecar"}, {"name": "calico-node", "env": env}]});
            let value = json!({"metadata": {"name": "calico-node", "annotations": {annotation: "network"}},
                "spec": {"updateStrategy": {"type": strategy}, "template": {"spec": pod}}});
            let edit: Edit = place.edit(Object {
                path: String::new(),
                value,
            });
            let seen: String = obstacle(&edit).unwrap_or(if edit.is_needed() { "edit" } else { "nothing" }.to_owned());
            assert!(seen.starts_with(wanted), "{values} {annotation} {strategy}: {seen}");
        }
    }
}
