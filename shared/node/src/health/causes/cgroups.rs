//! The cgroup driver of containerd 1.x. Since 1.31, the kubelet asks containerd 2 for its driver.

use upkeep::{
    hint::{Hints, say},
    ui::quoted,
};

use super::Cause;
use crate::health::{
    Reading,
    case::Case,
    chain::State,
    components::NodeComponent,
    settings::Setting,
    steps::{editor, replace, then_restart, with_copy},
};

pub const CONTAINERD: NodeComponent = NodeComponent::Unit("containerd");
/// The tables of the runtimes, in version 2 of the file.
const RUNTIMES: &str = r#"plugins."io.containerd.grpc.v1.cri".containerd.runtimes"#;
const RUNC_V2: &str = "io.containerd.runc.v2";
const DEFAULTS: &str = r#"containerd config default | sed "s/SystemdCgroup = false/SystemdCgroup = true/" >"#;

/// The name of the default runtime, if `containerd config dump` shows that it uses cgroupfs.
fn with_cgroupfs(dump: &str) -> Option<&str> {
    let mut table: &str = "";
    let mut all: Vec<(&str, &str, &str)> = Vec::new();
    for line in dump.lines().map(str::trim) {
        match line.split_once(" = ") {
            Some((key, value)) => all.push((table, key, value.trim_matches(['"', '\'']))),
            None => table = line.trim_matches(['[', ']']),
        }
    }
    let (.., name) = *all.iter().find(|(_, key, _)| *key == "default_runtime_name")?;
    let value = |end: &str, wanted: &str| {
        let table: String = format!("{RUNTIMES}.{name}{end}");
        all.iter()
            .find(|(own, key, _)| *own == table && *key == wanted)
            .map(|(.., value)| *value)
    };
    // Other shims have other options. Without the line, the value is false.
    let is_runc: bool = value("", "runtime_type") == Some(RUNC_V2);
    (is_runc && value(".options", "SystemdCgroup") != Some("true")).then_some(name)
}

fn kubelet_uses_systemd(node: &Reading) -> bool {
    node.kubelet_setting("--cgroup-driver", "cgroupDriver")
        .is_some_and(|driver| driver.value == "systemd")
}

/// With cgroup v1, pods survive the difference.
fn runtime_in_conflict(node: &Reading) -> Option<&str> {
    let has_v2 = || {
        node.entry("/sys/fs/cgroup/cgroup.controllers")
            .is_some_and(|entry| entry.exists())
    };
    if node.runtimes() != [CONTAINERD] || !has_v2() || !kubelet_uses_systemd(node) {
        return None;
    }
    if node.containerd_major()? != 1 {
        return None;
    }
    with_cgroupfs(node.ask("containerd", &node.configuration(CONTAINERD)?)?)
}

impl Reading {
    /// The major version of containerd. `None`: the node has not reported one.
    pub(super) fn containerd_major(&self) -> Option<u32> {
        let mut words = self.ask("version", "containerd")?.split(' ');
        words.find_map(|word| word.trim_start_matches('v').split_once('.')?.0.parse().ok())
    }
}

pub(crate) fn drivers_differ(node: &Reading) -> bool {
    runtime_in_conflict(node).is_some()
}

/// The edit of a file that only disables the CRI, as that of Docker's package. Without that line, the driver is cgroupfs.
pub(crate) fn instead_of_stub(case: &Case<'_>, file: &str) -> Option<Hints> {
    let is_stub: bool = own_settings(case, file).all(|setting| setting.key == "disabled_plugins");
    (is_stub && kubelet_uses_systemd(case.node)).then(|| with_copy(case, file, DEFAULTS))
}

fn own_settings<'a>(case: &'a Case<'_>, file: &'a str) -> impl Iterator<Item = &'a Setting> {
    case.settings.iter().filter(move |setting| setting.file == file)
}

/// Nothing else can explain that symptom.
pub(crate) fn without_other_symptom(case: &Case<'_>) -> Option<Cause> {
    (case.symptom.state == State::OtherCgroups).then(|| cause(case))?
}

/// A static pod can be down for many other reasons, so this comes last.
pub(crate) fn behind_static_pod(case: &Case<'_>) -> Option<Cause> {
    (case.component.is_pod() && case.is_down()).then(|| cause(case))?
}

fn cause(case: &Case<'_>) -> Option<Cause> {
    let name: &str = runtime_in_conflict(case.node)?;
    let (runtime, file): (Case<'_>, String) = (case.about(CONTAINERD), case.node.configuration(CONTAINERD)?);
    let text: &str = "the cgroup driver of the kubelet is systemd, and that of containerd is cgroupfs";
    let cause = |hint: Hints| Cause::new("cgroup-driver", text, hint);
    let lines: Vec<&Setting> = own_settings(&runtime, &file)
        .filter(|setting| setting.key == "SystemdCgroup")
        .collect();
    Some(match lines[..] {
        [only] if only.value == "false" => cause(replace(&runtime, only, "false", "true")).at(only),
        _ => cause(add_setting(&runtime, &file, name))
            .showing(&format!("{file} lacks SystemdCgroup = true for the runtime {name}"))
            .about(&file),
    })
}

fn add_setting(case: &Case<'_>, file: &str, runtime: &str) -> Hints {
    if !case.node.has(file) {
        let folder: &str = file.rsplit_once('/').unwrap_or_default().0;
        return then_restart(
            case,
            &format!("mkdir -p {} && {DEFAULTS}{}", quoted(folder), quoted(file)),
        );
    }
    let has_no_table: bool = case.with_value("version", "2").is_some()
        && own_settings(case, file).all(|setting| !setting.text.contains("runtimes") && setting.key != "imports");
    // A table of a runtime replaces its defaults, so it needs the type too.
    let append: String = format!(
        r#"printf "\n[%s]\nruntime_type = \"{RUNC_V2}\"\noptions = {{SystemdCgroup = true}}\n" "{}.runc" >>"#,
        RUNTIMES.replace('"', "\\\"")
    );
    match instead_of_stub(case, file) {
        Some(hint) => hint,
        None if has_no_table && runtime == "runc" => with_copy(case, file, &append),
        None => say(format!("set SystemdCgroup = true in [{RUNTIMES}.{runtime}.options]")).and(editor(case, file, 1)),
    }
}
