//! The commands that several checks propose. `NODE` becomes the name of the node if a finding has only one.

use upkeep::ui::{command, quoted, target_flags};

use crate::facts::Agent;

pub fn evacuate() -> String {
    command("kubectl evacuate NODE", [])
}

pub(crate) fn pods_on_node() -> String {
    command("kubectl get pods -A -o wide --field-selector spec.nodeName=NODE", [])
}

pub(crate) fn set_env(agent: &Agent, setting: &str) -> String {
    command(
        "kubectl set env",
        ["-n", &agent.namespace, &format!("daemonset/{}", agent.name), setting],
    )
}

pub fn restart(namespace: &str, name: &str) -> String {
    command(
        "kubectl rollout restart",
        ["-n", namespace, &format!("daemonset/{name}")],
    )
}

pub(crate) fn patch_felix(field: &str, value: &str) -> String {
    let patch = serde_json::json!({"spec": {field: value}}).to_string();
    command(
        "kubectl patch felixconfiguration default --type=merge -p",
        [patch.as_str()],
    )
}

/// A hint about one node. The flags for the cluster stay as they are, even if a context has `NODE` in its name.
pub(crate) fn for_node(hint: &str, node: &str) -> String {
    let target: Vec<String> = target_flags().iter().map(|flag| quoted(flag)).collect();
    let named = |text: &str| text.replace("NODE", &quoted(node));
    match target.join(" ").as_str() {
        "" => named(hint),
        flags => hint.split(flags).map(named).collect::<Vec<String>>().join(flags),
    }
}
