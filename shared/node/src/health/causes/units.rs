//! The states of units, and what the kubelet and its runtime have to agree on.

use upkeep::hint::{Hints, on_node, run, say};

use super::{Cause, cgroups, lost::restore, spelling};
use crate::health::{
    Link, Repair,
    case::Case,
    chain::State,
    components::{FLAGS, KUBECONFIG, KUBELET, NodeComponent},
    reading::Entry,
    settings::Setting,
    steps::{correct, editor, plugin, replace, sed, then_restart},
};

pub fn frozen(case: &Case<'_>) -> Option<Cause> {
    let State::Frozen(process) = case.symptom.state else {
        return None;
    };
    let hint: Hints = on_node(&case.node.name, format!("kill -CONT {process}"));
    let cause = Cause::new("frozen", format!("a signal has stopped its process {process}"), hint);
    Some(
        cause
            .repaired_by(Some(Repair::Resume(case.component.name(), process)))
            .until_join(),
    )
}

pub fn stopped(case: &Case<'_>) -> Option<Cause> {
    if case.symptom.state != State::Stopped {
        return None;
    }
    let name: &str = case.component.name();
    let cause = Cause::new(
        "stopped",
        "",
        on_node(&case.node.name, format!("systemctl start {name}")),
    );
    Some(cause.repaired_by(Some(Repair::Start(name.to_owned()))).until_join())
}

pub(crate) fn not_installed(case: &Case<'_>) -> Option<Cause> {
    let (NodeComponent::Unit(name), true) = (case.component, case.is_down()) else {
        return None;
    };
    let unit = case.node.unit(name)?;
    let file: &str = unit.get("FragmentPath");
    let install: Hints = say(format!(
        "install the package of {name} again on node {}",
        case.node.name
    ));
    Some(match unit.get("LoadState") {
        "loaded" => return None,
        "not-found" => {
            let of_peer: Option<&str> = case.peer().and_then(|peer| Some(peer.unit(name)?.get("FragmentPath")));
            Cause::new(
                "no-unit",
                format!("the unit {name}.service does not exist"),
                of_peer.map_or(install, |file| restore(case, file)),
            )
        }
        // systemd takes an empty file as a mask.
        "masked" if case.node.entry(file)?.defect().is_some() => {
            Cause::new("no-unit", format!("{file} is empty"), restore(case, file)).about(file)
        }
        "masked" => Cause::new(
            "masked",
            "its unit is masked",
            then_restart(case, &format!("systemctl unmask {name}")),
        ),
        _ => spelling::in_unit(case).unwrap_or_else(|| {
            let cause = |hint: Hints| Cause::new("invalid-unit", "systemd rejects its unit", hint);
            match case.differences().first().and_then(|one| one.actual.as_ref()) {
                Some(setting) => cause(correct(case, setting)).at(setting),
                None => cause(on_node(
                    &case.node.name,
                    format!("systemd-analyze verify {name}.service"),
                )),
            }
        }),
    })
}

/// Such a kubelet runs alone, without an API server. It can still have the flags of a site.
pub(crate) fn without_drop_in(case: &Case<'_>) -> Option<Cause> {
    let files: Vec<String> = case.node.start_files(KUBELET);
    files.iter().try_for_each(|file| case.node.file(file).map(drop))?;
    let is_of_installer = |setting: &Setting| ["--kubeconfig", "--config"].contains(&setting.key.as_str());
    if case.symptom.link < Link::Kubelet || case.node.settings_in(&files).iter().any(is_of_installer) {
        return None;
    }
    // A script of the site can add the flags.
    case.node
        .setting(KUBELET, "ExecStart")
        .filter(|start| start.value.ends_with("/kubelet"))?;
    let flags: &str = case.node.installer().kubelet_flags;
    if flags != FLAGS {
        let text: String = format!("{flags} {}", case.node.entry(flags)?.defect()?);
        return Some(Cause::new("missing-file", text, restore(&case.about(KUBELET), flags)).about(flags));
    }
    let of_peer = case.others.iter().flat_map(|other| other.start_files(KUBELET));
    let known: Option<String> = files
        .into_iter()
        .chain(of_peer)
        .find(|file| file.ends_with("/10-kubeadm.conf"));
    let hint: Hints = known.map_or_else(
        || say(format!("install the package kubeadm again on node {}", case.node.name)),
        |file| restore(&case.about(KUBELET), &file),
    );
    Some(Cause::new(
        "no-drop-in",
        "the unit of the kubelet names no kubeconfig: kubeadm's drop-in 10-kubeadm.conf is missing or empty",
        hint,
    ))
}

pub(crate) fn not_joined(case: &Case<'_>) -> Option<Cause> {
    let node = case.node;
    let is_reset: bool = case.component == KUBELET
        && [&node.kubelet_config(), KUBECONFIG]
            .iter()
            .all(|file| node.entry(file) == Some(Entry::Missing));
    case.with_value("--kubeconfig", KUBECONFIG).filter(|_| is_reset)?;
    // A join needs the program too.
    node.setting(KUBELET, "ExecStart")
        .filter(|start| node.has(&start.value))?;
    let hint: Hints = run(
        "to join it",
        plugin("kubectl evacuate", &[&format!("node/{}", node.name), "--rejoin"]),
    );
    Some(
        Cause::new(
            "not-joined",
            "the node lacks config.yaml and kubelet.conf, as after a reset",
            hint,
        )
        .until_join(),
    )
}

/// The unit ignores a missing file.
pub(crate) fn lost_flags(case: &Case<'_>) -> Option<Cause> {
    if case.component != KUBELET || !matches!(case.symptom.state, State::Down | State::IgnoresCni) {
        return None;
    }
    case.with_value("EnvironmentFile", &format!("-{FLAGS}"))?;
    let text: String = format!("{FLAGS} {}", case.node.entry(FLAGS)?.defect()?);
    Some(
        Cause::new("missing-file", text, restore(case, FLAGS))
            .about(FLAGS)
            .until_join(),
    )
}

/// Docker's package of containerd has this setting.
pub(crate) fn disabled_cri(case: &Case<'_>) -> Option<Cause> {
    if case.component.name() != "containerd" || case.symptom.state != State::Silent {
        return None;
    }
    let setting: &Setting = case
        .settings
        .iter()
        .find(|setting| setting.key == "disabled_plugins" && setting.value.contains("cri"))?;
    let hint: Hints = match setting.value.contains(',') {
        true => editor(case, &setting.file, setting.line),
        false => cgroups::instead_of_stub(case, &setting.file)
            .unwrap_or_else(|| sed(case, &setting.file, &format!("{}s/^/#/", setting.line))),
    };
    Some(Cause::new("cri-disabled", "its CRI plugin is disabled", hint).at(setting))
}

/// The hint changes the kubelet, because a restart of Docker ends its containers.
pub fn cgroup_driver(case: &Case<'_>) -> Option<Cause> {
    let docker = NodeComponent::Unit("docker");
    if case.component != KUBELET || !case.is_down() || case.node.runtimes().last() != Some(&docker) {
        return None;
    }
    case.node.process(docker)?;
    let wanted: &str = case
        .node
        .outcome("docker", "")
        .filter(|answer| answer.code == 0)?
        .text
        .lines()
        .last()?;
    let setting: Setting = case.node.kubelet_setting("--cgroup-driver", "cgroupDriver")?;
    if !["systemd", "cgroupfs"].contains(&wanted) || setting.value == wanted {
        return None;
    }
    let text: String = format!("its cgroup driver is {}, and that of Docker is {wanted}", setting.value);
    let cause: Cause = Cause::new("cgroup-driver", text, replace(case, &setting, &setting.value, wanted)).at(&setting);
    let of_docker = case
        .node
        .settings(docker)
        .into_iter()
        .filter(|setting| setting.text.contains("cgroupdriver"));
    Some(of_docker.fold(cause, |cause, setting| cause.showing(&setting.to_string())))
}
