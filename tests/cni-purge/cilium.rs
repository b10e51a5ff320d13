//! The real Cilium, from its chart: the move from Calico, and its own removal.
#![allow(clippy::print_stderr)]

use testsupport::{DEFAULT_TIMEOUT, Host, Live, incident, wait_for};

use crate::{
    small::{Site, hint, sh},
    state::assert_same,
};

const ROLES: [&str; 5] = [
    "cni-purge-rescue",
    "cni-purge-fix",
    "evacuate-look",
    "evacuate-empty",
    "evacuate-lock",
];
const REPLACE: &str = "calico --replace-with=cilium --yes";
const POLICIES: &str = "apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: only-clients}
spec: {podSelector: {matchLabels: {app: web}}, ingress: [{from: [{podSelector: {matchLabels: {app: client}}}]}]}
---
apiVersion: crd.projectcalico.org/v1
kind: NetworkPolicy
metadata: {name: default.unused}
spec: {selector: has(unused), types: [Ingress]}";

fn state(host: &Host<'_>) -> String {
    host.read(&["sh", "-c", include_str!("state.sh")])
}

fn run_shop(site: &Site) {
    site.cluster.apply(include_str!("shop.yaml"));
    site.admin("kubectl rollout status --timeout=2m deployment/web daemonset/client");
    wait_requests(site);
}

fn wait_requests(site: &Site) {
    for host in site.cluster.small_hosts() {
        sh(&host, ": >/var/log/requests");
        wait_for("the client", DEFAULT_TIMEOUT, || {
            sh(&host, "cat /var/log/requests")
                .ends_with(&"ok\n".repeat(10))
                .then_some(())
        });
        sh(&host, ": >/var/log/requests");
    }
}

/// Follows the hints of the plugin until Cilium runs beside Calico.
fn prepare(site: &Site) {
    let cluster = &site.cluster;
    cluster.install_calico();
    cluster.offer_cilium();
    cluster.wait_rollout("daemonset/calico-node");
    cluster.apply("{\"apiVersion\": \"crd.projectcalico.org/v1\", \"kind\": \"BGPPeer\", \"metadata\": {\"name\": \"router\"}, \"spec\": {\"peerIP\": \"10.77.0.1\"}}");
    sh(
        &cluster.worker(),
        "sysctl -w net/ipv4/conf/vxlan.calico/rp_filter=1; ip route add 10.245.7.0/24 dev eth0",
    );
    let refused = site.run(REPLACE).expect(3);
    site.admin(&hint(refused.says("bgppeer/router"), "kubectl set env"));
    sh(&cluster.worker(), &hint(&refused, "sysctl"));
    site.admin("kubectl delete bgppeer/router");
    cluster.wait_rollout("daemonset/calico-node");
    cluster.run_dns();
    cluster.apply(POLICIES);
    run_shop(site);

    let values = site.run(REPLACE).expect(3);
    std::fs::write(cluster.dir().join("cilium.yaml"), &values.says("10.248.0.0/16").stdout).unwrap();
    site.admin(&format!("{} -f testbed.yaml", hint(&values, "helm")));
    cluster.wait_rollout("daemonset/cilium");
}

fn assert_moved(site: &Site) {
    for host in site.cluster.small_hosts() {
        let state = state(&host);
        assert_eq!(
            Vec::from_iter(state.lines().filter(|line| {
                ["cali", "10.88.", "failed"].iter().any(|part| line.contains(part))
                    && !line.contains("KUBE-")
                    && !line.contains("/cilium/")
            })),
            [""; 0]
        );
        assert_eq!(site.admin(&format!("curl -sm 5 {}:8080", host.address())), "client\n");
    }
    let objects = site.admin(
        "kubectl get crds,clusterroles,daemonsets,serviceaccounts,jobs,ciliumnodeconfigs,nodes -A --show-labels",
    );
    assert!(
        !["calico", "kubectl-upkeep", "SchedulingDisabled"]
            .iter()
            .any(|part| objects.contains(part)),
        "{objects}"
    );
    wait_requests(site);
    site.cluster
        .shell("kubectl -n kube-system exec deployment/coredns -- timeout 3 wget -qO- 10.96.0.80")
        .expect(143);
    site.run("doctor --probe").expect(0);
}

#[test]
#[ignore = "takes minutes: run make test-kubeadm"]
fn three_nodes_move_while_clients_call_a_service() {
    let Some(site) = Site::start(&ROLES) else { return };
    prepare(&site);
    let set_mtu = |mtu: u32| {
        site.admin(&format!(
            "kubectl -n kube-system patch configmap/cilium-config -p 'data: {{mtu: \"{mtu}\"}}'"
        ))
    };
    set_mtu(9000);
    site.run(REPLACE).expect(3).says("MTU has to be 1500");
    set_mtu(1500);
    site.run("calico --replace-with=cilium")
        .expect(3)
        .says("default/only-clients")
        .says("default.unused")
        .says("--yes");

    let ran = site
        .run(&incident("cni-purge calico --replace-with=cilium", &["--yes -o json"]).join(" "))
        .expect(0);
    assert_eq!(ran.json()["nodes"], serde_json::json!(["w1", "w2", "cp1"]));
    let requests = site
        .cluster
        .small_hosts()
        .map(|host| sh(&host, "cat /var/log/requests"))
        .concat();
    let failed: Vec<&str> = requests.lines().filter(|line| *line != "ok").collect();
    eprintln!(
        "{} of {} requests failed: {failed:?}",
        failed.len(),
        requests.lines().count()
    );
    assert!(failed.len() * 100 < requests.lines().count());
    assert_moved(&site);
    site.admin(&hint(&ran, "helm").replace("VERSION", "1.20.5"));
    assert_eq!(
        site.cluster.get("-n kube-system configmap/cilium-config")["data"]["enable-policy"],
        "default"
    );
}

#[test]
#[ignore = "takes minutes: run make test-kubeadm"]
fn a_failed_probe_switches_back_and_a_killed_move_continues() {
    let Some(site) = Site::start(&ROLES) else { return };
    prepare(&site);
    let worker = site.cluster.worker();
    sh(&worker, "iptables -t raw -I PREROUTING -p udp --dport 8473 -j DROP");
    site.run(REPLACE)
        .expect(4)
        .says("node/w1 switched back to Calico")
        .says("--dport 8473")
        .says_nothing_of("w2 cordoned");
    wait_requests(&site);
    site.run("doctor --probe --only=C30").expect(0);
    sh(&worker, "iptables -t raw -D PREROUTING -p udp --dport 8473 -j DROP");

    for line in [
        "node/w1 labeled",
        "pod/cilium-",
        "the pods of DaemonSets restart",
        "node/w1 switched",
        // A kill comes a moment late, so these can be of the next node.
        " uncordoned",
        " cordoned",
        " drained",
        "cilium-config configured",
        "pod/cilium-",
        "unlabeled",
        "kubectl-cni-purge deleted",
        "no longer uses Calico",
        "deleting daemonset",
        " cleaned",
        "projectcalico.org deleted",
    ] {
        // Dropping it is `kill -9`.
        let mut live = Live::start(site.command(REPLACE));
        wait_for(line, DEFAULT_TIMEOUT * 4, || {
            assert!(
                live.is_running() || live.said().contains(line),
                "{line}\n{}",
                live.said()
            );
            live.said().contains(line).then_some(())
        });
    }
    site.run(REPLACE).expect(0);
    assert_moved(&site);
}

#[test]
#[ignore = "takes minutes: run make test-kubeadm"]
fn nodes_are_as_if_they_never_had_cilium() {
    let Some(site) = Site::start(&ROLES) else { return };
    let (cluster, hosts) = (&site.cluster, site.cluster.small_hosts());
    // The network of the bed creates its lock when the runtime first calls it, which can be at any time after the removal.
    let is_lasting = |line: &&str| !line.contains("/var/lib/cni/networks/testbed/lock");
    let lines = |host: &Host<'_>| {
        state(host)
            .lines()
            .filter(is_lasting)
            .map(str::to_owned)
            .collect::<Vec<String>>()
    };
    cluster.offer_cilium();
    let before = hosts.each_ref().map(lines);
    site.admin("helm install cilium cilium/cilium -n kube-system -f testbed.yaml --set 'ipam.operator.clusterPoolIPv4PodCIDRList={10.245.0.0/16}'");
    cluster.wait_rollout("daemonset/cilium");
    site.admin("kubectl run lone --image=localhost/coredns:1 --command -- sh -c 'trap exit TERM; sleep 1d & wait'; kubectl wait --for=condition=Ready --timeout=2m pod/lone");
    site.run("doctor --probe").expect(0);

    site.run("cilium --yes --force").expect(3).says("install bpftool");
    for host in &hosts {
        let mut copy = host.command(&["install", "/dev/stdin", "/usr/sbin/bpftool"]);
        assert!(
            copy.stdin(std::fs::File::open("/usr/sbin/bpftool").unwrap())
                .status()
                .unwrap()
                .success()
        );
    }
    site.run("cilium --yes --force").expect(0);
    for (host, before) in hosts.iter().zip(&before) {
        assert_same(host.name(), &lines(host), before);
    }
    assert!(
        !site
            .admin("kubectl get crds,clusterroles,secrets,daemonsets,deployments -A -o name")
            .contains("cilium")
    );
    site.run("doctor --probe").expect(0);
}
