//! The commands in hints. Those in quotes contain only double quotes themselves.

use upkeep::ui::{command, command_on};
use upkeep_node::health::methods::{Setting, is_plain, on_node};

use super::Scene;
use crate::{
    checks::Fix,
    decide::plan::{Batch, Tool},
    diagnosis::Problem,
    facts::{Component, ComponentConfig, Family, Pod},
    remedy::Remedy,
    topic::Found,
};

pub fn on_pod(verb: &str, pod: &Pod, more: &[&str]) -> String {
    command_on(verb, "pod", &pod.id.name, Some(&pod.id.namespace), more)
}

pub fn restart(pod: &Pod) -> String {
    format!(
        "restart {} there: '{}'",
        pod.component.map_or("it", |component| component.name()),
        on_pod("kubectl delete", pod, &[])
    )
}

/// The library knows no pods, so its advice lacks the command. With two CNIs, the pod could be the wrong one.
pub fn add_restart(scene: &Scene<'_>, found: &mut Found) {
    let hint: Option<&String> = found.hint.as_ref().filter(|hint| hint.contains("restart the pod of"));
    let Some((node, hint)) = found.nodes.first().zip(hint) else {
        return;
    };
    let is_agent = |pod: &&Pod| {
        matches!(
            pod.component,
            Some(Component::Flannel | Component::Calico | Component::Agent)
        )
    };
    if let [pod] = Vec::from_iter(scene.pods_on(node).filter(is_agent))[..] {
        found.finding.hint = Some(format!(
            "{hint}; for node {node}: '{}'",
            on_pod("kubectl delete", pod, &[])
        ));
    }
}

/// For the first few. A deletion ignores budgets, and loses what a pod without a controller has.
pub fn recreate(pods: &[&Pod]) -> String {
    let (safe, others): (Vec<&Pod>, Vec<&Pod>) = pods.iter().partition(|pod| pod.is_replaceable);
    let (pods, text) = match safe.is_empty() {
        true => (
            others,
            "save its manifest and the data of its emptyDir, and create the pod again after",
        ),
        false => (safe, "their controllers create the pods again after"),
    };
    let lines: Vec<String> = pods
        .iter()
        .take(3)
        .map(|pod| on_pod("kubectl delete", pod, &[]))
        .collect();
    format!("{text}: '{}'", lines.join(" && "))
}

impl Problem {
    /// For what a program sets up when it starts.
    pub(super) fn by_restart(self, scene: &Scene<'_>, pod: &Pod) -> Self {
        self.hint(restart(pod)).repaired_by(
            scene
                .daemon_set(pod)
                .map(|agent| Remedy::Fix(Fix::Restart(agent.clone()))),
        )
    }

    /// Each change has the arguments of `ip`, and those that undo it. These are empty if another undo includes them.
    pub(super) fn by_ip(self, text: &str, changes: &[(String, String)]) -> Self {
        let lines: Vec<String> = changes.iter().map(|(line, _)| format!("ip {line}")).collect();
        let batch = |input: String| vec![Batch::new(Tool::Ip(Family::V4), input)];
        let fix = Fix::OnNode {
            text: text.to_owned(),
            batches: batch(changes.iter().map(|(line, _)| format!("{line}\n")).collect()),
            undo: batch(
                changes
                    .iter()
                    .rev()
                    .filter(|(_, undo)| !undo.is_empty())
                    .map(|(_, undo)| format!("{undo}\n"))
                    .collect(),
            ),
        };
        let hint: String = on_node(&self.node, &lines.join(" && "));
        match lines.iter().all(|line| is_plain(line)) {
            true => self.hint(hint).repaired_by(Some(Remedy::Fix(fix))),
            false => self.hint(text),
        }
    }
}

pub fn set_up(link: &str) -> (String, String) {
    (format!("link set {link} up"), format!("link set {link} down"))
}

impl ComponentConfig {
    fn command(&self, verb: &str) -> String {
        command(verb, [&self.object, "-n", &self.namespace])
    }

    pub(super) fn rollout(&self) -> String {
        command("kubectl rollout restart", [&self.workload, "-n", &self.namespace])
    }

    fn then_restart(&self, line: &str) -> String {
        if self.object == self.workload {
            format!("'{line}'")
        } else {
            format!("'{line} && {}'", self.rollout())
        }
    }

    pub(super) fn place(&self, what: impl std::fmt::Display) -> String {
        format!("{}, {what}", self.object)
    }

    pub(super) fn editor(&self) -> String {
        format!("to edit it: {}", self.then_restart(&self.command("kubectl edit")))
    }

    pub(super) fn reapply(&self) -> String {
        let line: String = format!(
            "{} | {}",
            self.command("kubectl apply view-last-applied"),
            command("kubectl apply", ["-f", "-"])
        );
        format!("to undo all edits since that apply: {}", self.then_restart(&line))
    }

    /// For the first container of a DaemonSet.
    pub(super) fn add_argument(&self, argument: &str) -> String {
        if !is_plain(argument) {
            return self.editor();
        }
        let patch: String = format!("[{{op: add, path: /spec/template/spec/containers/0/args/-, value: {argument}}}]");
        format!(
            "to add {argument}: '{} --type=json -p \"{patch}\"'",
            self.command("kubectl patch")
        )
    }

    /// In JSON, each file of a ConfigMap is one line.
    pub(super) fn replace(&self, Setting { file, .. }: &Setting, old: &str, new: &str) -> String {
        let is_unique: bool = self.files.get(file).is_some_and(|text| text.matches(old).count() == 1);
        if !is_unique || !is_plain(old) || !is_plain(new) || self.object == self.workload {
            return self.editor();
        }
        let (get, replace) = (
            self.command("kubectl get -o json"),
            command("kubectl replace", ["-f", "-"]),
        );
        format!(
            "to correct it: {}",
            self.then_restart(&format!("{get} | sed \"/^ *.{file}.:/s|{old}|{new}|\" | {replace}"))
        )
    }
}

/// Edits a file of the kubelet, and keeps a copy.
pub fn edit_kubelet(node: &str, file: &str, script: &str) -> String {
    let reload: &str = if file.contains("/systemd/") {
        "systemctl daemon-reload && "
    } else {
        ""
    };
    on_node(
        node,
        &format!(
            "sed -i.bak \"{script}\" {} && {reload}systemctl restart kubelet",
            upkeep::ui::quoted(file)
        ),
    )
}
