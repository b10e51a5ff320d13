use super::{
    super::testing::{Case, agent, config, local, sandbox},
    *,
};
use crate::facts::{CachedResult, Runtime};

fn both() -> Local {
    Local {
        configs: vec![
            config("05-cilium.conflist", "cilium", "cilium-cni"),
            config("10-calico.conflist", "k8s-pod-network", "calico"),
        ],
        ..local()
    }
}

fn with_loaded(local: Local, loaded: &[&str]) -> Local {
    let runtime = Runtime {
        loaded: loaded.iter().map(|network| (*network).to_owned()).collect(),
        ..local.runtime
    };
    Local { runtime, ..local }
}

#[test]
fn c01_the_runtime_uses_the_first_one() {
    let mut case = Case::of(with_loaded(both(), &["cilium"]));
    case.cluster.agents = vec![agent("cilium"), agent("calico-node")];
    let found = case.found("C01");
    assert_eq!(found.len(), 1);
    assert_eq!(
        (found[0].severity, found[0].evidence.as_str()),
        (
            Severity::Warning,
            "node node1: the runtime uses 05-cilium.conflist and ignores 10-calico.conflist"
        )
    );
    assert_eq!(
        found[0].hints.to_string(),
        "on node node1, as root: 'mv /etc/cni/net.d/10-calico.conflist /etc/cni/net.d/10-calico.conflist.bak'"
    );
}

#[test]
fn c01_older_pods_and_a_removed_cni() {
    let mut local = with_loaded(both(), &["cilium"]);
    local.runtime.sandboxes = vec![sandbox("s1")];
    local.cache = vec![CachedResult {
        network: "k8s-pod-network".to_owned(),
        sandbox: "s1".to_owned(),
        ..CachedResult::default()
    }];
    let mut case = Case::of(local);
    case.cluster.agents = vec![agent("cilium"), agent("calico-node")];
    assert!(
        case.found("C01")[0]
            .evidence
            .ends_with("; older pods still use the network k8s-pod-network")
    );
    case.cluster.agents = vec![agent("calico-node")];
    let found = case.found("C01");
    assert_eq!(found[0].severity, Severity::Critical);
    assert!(
        found[0]
            .evidence
            .ends_with("but the CNI of the first one is not installed")
    );
}

/// No plugin of it can start a pod.
#[test]
fn c01_the_stand_in_of_an_interrupted_removal() {
    let stand_in = config("+kubectl-upkeep.conflist", "k8s-pod-network", "loopback");
    let alone = Local {
        configs: vec![stand_in.clone()],
        ..local()
    };
    let mut first = both();
    first.configs.insert(0, stand_in);
    for local in [alone, first] {
        let found = Case::of(local).found("C01");
        assert_eq!(
            (found[0].severity, found[0].evidence.as_str()),
            (
                Severity::Critical,
                "node node1: +kubectl-upkeep.conflist is left from a removal that was interrupted, so no pod can start"
            )
        );
        let hint = found[0].hints.to_string();
        assert!(
            hint.ends_with("on node node1, as root: 'rm /etc/cni/net.d/+kubectl-upkeep.conflist'"),
            "{hint}"
        );
    }
}

#[test]
fn c01_one_or_several_on_purpose() {
    let mut one = both();
    one.configs.truncate(1);
    assert!(Case::of(one).found("C01").is_empty());
    let mut multus = both();
    multus
        .configs
        .insert(0, config("00-multus.conf", "multus-cni-network", "multus-shim"));
    assert!(Case::of(multus).found("C01").is_empty());
    assert!(
        Case::of(with_loaded(both(), &["cilium", "k8s-pod-network"]))
            .found("C01")
            .is_empty()
    );
}

#[test]
fn c11_containerd_has_missed_a_change() {
    let found = Case::of(with_loaded(both(), &[LOOPBACK])).found("C11");
    assert_eq!(
        (found[0].severity, found[0].evidence.as_str()),
        (
            Severity::Critical,
            "node node1: containerd has not loaded 05-cilium.conflist"
        )
    );
    let found = Case::of(with_loaded(both(), &["k8s-pod-network"])).found("C11");
    assert_eq!(found[0].severity, Severity::Warning);
    assert!(
        Case::of(with_loaded(both(), &[LOOPBACK, "cilium"]))
            .found("C11")
            .is_empty()
    );
    // CRI-O does not say what it has loaded.
    let mut crio = both();
    crio.runtime.version = "cri-o 1.33.0".to_owned();
    assert!(Case::of(crio).found("C11").is_empty());
}

#[test]
fn c12_podman_comes_first() {
    let podman = || config("09-podman.conflist", "podman", "bridge");
    let mut with_calico = both();
    with_calico.configs[0] = podman();
    let case = Case::of(with_calico);
    assert_eq!(case.found("C12")[0].severity, Severity::Critical);
    assert!(case.found("C01").is_empty());
    // A single node without another CNI.
    let alone = Local {
        configs: vec![podman()],
        ..local()
    };
    assert!(Case::of(alone).found("C12").is_empty());
    assert!(Case::of(both()).found("C12").is_empty());
}

#[test]
fn c13_an_invalid_file() {
    let mut first = both();
    first.configs[0].error = Some("no plugins".to_owned());
    let found = Case::of(first.clone()).found("C13");
    assert_eq!(
        (found[0].severity, found[0].evidence.as_str()),
        (
            Severity::Critical,
            "node node1: 05-cilium.conflist is invalid, so the runtime loads no configuration: no plugins"
        )
    );
    let hint = |agents: &[&str]| {
        let mut case = Case::of(first.clone());
        case.cluster.agents = agents.iter().map(|name| agent(name)).collect();
        case.found("C13")[0].hints.to_string()
    };
    assert!(hint(&[]).starts_with("on node node1, as root: 'mv "));
    assert_eq!(
        hint(&["cilium"]),
        "restart the pod of Cilium there, so that it writes the file again"
    );
    first.runtime.version = "cri-o 1.33.0".to_owned();
    assert_eq!(Case::of(first).found("C13")[0].severity, Severity::Info);
    assert!(Case::of(both()).found("C13").is_empty());
}

#[test]
fn c13_no_file_and_a_version_that_is_too_new() {
    let mut empty = local();
    empty.runtime.not_ready = Some("cni plugin not initialized".to_owned());
    assert_eq!(
        Case::of(empty).found("C13")[0].evidence,
        "node node1: there is no CNI configuration in /etc/cni/net.d"
    );
    let mut new = both();
    new.configs[0].version = "1.1.0".to_owned();
    assert!(
        Case::of(new.clone()).found("C13")[0]
            .evidence
            .contains("does not support cniVersion 1.1.0")
    );
    new.runtime.version = "containerd 2.1.0".to_owned();
    assert!(Case::of(new).found("C13").is_empty());
}
