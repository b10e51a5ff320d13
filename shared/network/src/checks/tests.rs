//! What all checks have in common: an unread fact gives no finding, and neither does an ordinary difference.

use std::collections::BTreeMap;

use super::testing::{Case, agent, config, table, with_calico};
use crate::facts::{Backend, Local, Route};
use upkeep::finding::Severity;

fn with_agent(local: Local) -> Case {
    let mut case = Case::of(local);
    case.cluster.agents = vec![agent("calico-node")];
    case.cluster.pools = vec!["10.244.0.0/16".to_owned()];
    let annotations = &mut case.cluster.nodes[0].annotations;
    annotations.insert("projectcalico.org/IPv4Address".to_owned(), "192.168.7.1/24".to_owned());
    case
}

fn alarms(id: &str, local: Local) -> usize {
    let found = with_agent(local).found(id);
    found
        .iter()
        .filter(|finding| finding.severity >= Severity::Warning)
        .count()
}

/// `local` has the finding, unless it looks like that because the command has failed.
#[track_caller]
fn assert_needs(id: &str, command: &str, mut local: Local) {
    assert_eq!(alarms(id, local.clone()), 1, "{id}");
    local
        .unread
        .insert(command.to_owned(), "no response in 5 seconds".to_owned());
    assert_eq!(alarms(id, local), 0, "{id} without {command}");
}

#[test]
fn an_address_is_not_gone_if_ip_fails() {
    assert_needs("C04", "ip -o addr", with_calico());
    assert_needs("C04", "ip -o link", with_calico());
}

#[test]
fn a_runtime_without_a_status_has_not_missed_its_configuration() {
    let mut local: Local = with_calico();
    local.runtime.loaded.clear();
    assert_needs("C11", "crictl info", local.clone());
    local.configs.clear();
    local.runtime.config_folder = "/var/lib/rancher/k3s/agent/etc/cni/net.d".to_owned();
    assert_needs("C02", "crictl info", local);
}

#[test]
fn unread_bpf_programs_can_replace_kube_proxy() {
    let mut local: Local = with_calico();
    local.tables = vec![table(Backend::Nft, "nat", &[":cali-PREROUTING -"])];
    assert_needs("C15", "find /sys/fs/bpf -type f", local);
}

#[test]
fn unread_settings_of_networkd_are_not_its_defaults() {
    let mut local: Local = with_calico();
    local.networkd = Some(BTreeMap::new());
    local.routes = vec![Route {
        destination: "10.244.1.0/26".to_owned(),
        kind: "blackhole".to_owned(),
        protocol: "80".to_owned(),
        table: "main".to_owned(),
        ..Route::default()
    }];
    assert_eq!(with_agent(local.clone()).found("C20").len(), 1);
    let command: &str = "systemd-analyze cat-config systemd/networkd.conf";
    local.unread.insert(command.to_owned(), "it has failed".to_owned());
    assert_eq!(with_agent(local).found("C20"), []);
}

fn with_forward(rule: &str) -> Local {
    Local {
        tables: vec![table(Backend::Nft, "filter", &[":FORWARD DROP", rule])],
        ..with_calico()
    }
}

#[test]
fn a_table_that_iptables_shows_in_part_can_accept_pods() {
    let mut local: Local = with_forward("");
    assert_eq!(alarms("C16", local.clone()), 1);
    local.tables[0].is_incompatible = true;
    assert_eq!(alarms("C16", local), 0);
}

#[test]
fn ufw_can_route_a_wider_cidr_than_that_of_the_pods() {
    let with_source = |cidr: &str| alarms("C16", with_forward(&format!("-A ufw-user-forward -s {cidr} -j ACCEPT")));
    assert_eq!((with_source("10.0.0.0/8"), with_source("172.16.0.0/12")), (0, 1));
}

/// Kubespray installs nerdctl.
#[test]
fn the_network_of_nerdctl_is_no_second_cni() {
    let mut local: Local = with_calico();
    local
        .configs
        .push(config("nerdctl-bridge.conflist", "bridge", "bridge"));
    assert_eq!(alarms("C01", local), 0);
}
