//! The real Cilium, from its chart: the moves to it, and its own removal.
use std::fs::File;

use testsupport::{DEFAULT_TIMEOUT, Live, program, wait_for};

use super::shop::{assert_served, run_shop, wait_requests};
use crate::site::Site;

/// Turns the stock manifest into one without BGP.
const VXLAN: &str = r#"/- -bird-/d; s/"bird"/vxlan/; /IPV4POOL_VXLAN/{n;s/Never/Always/}"#;
pub const REPLACE: &str = "calico --replace-with=cilium --yes --ignore-preflight-errors=Isolation,CalicoPolicies";
const ACCEPTED: &str = "--ignore-preflight-errors=Isolation,CalicoPolicies";
/// How a migration ends that has done all of its own work.
pub const HELM_IS_LEFT: &str = "all pods use Cilium, but Helm still has the values";
const POLICIES: &str = "apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: only-clients}
spec: {podSelector: {matchLabels: {app: web}}, ingress: [{from: [{podSelector: {matchLabels: {app: client}}}]}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: only-api}
spec: {podSelector: {matchLabels: {app: web}}, policyTypes: [Egress], egress: [{to: [{ipBlock: {cidr: 10.77.0.0/24}}]}]}
---
apiVersion: crd.projectcalico.org/v1
kind: NetworkPolicy
metadata: {name: default.unused}
spec: {selector: has(unused), types: [Ingress]}";

fn state(site: &Site, node: &str) -> String {
    site.cluster
        .host(node)
        .read(&["sh", "-c", include_str!("../../cni-purge/state.sh")])
}

fn import(site: &Site, image: &str) {
    for node in &site.nodes {
        let mut import = site
            .cluster
            .host(node)
            .command(&["ctr", "-n", "k8s.io", "images", "import", "-"]);
        import.stdin(File::open(program(image).unwrap()).unwrap());
        Live::start(import).finish().expect(0);
    }
}

/// A command of the manual, by a part of it.
fn manual(part: &str) -> &'static str {
    include_str!("../../../docs/cni-purge.md")
        .lines()
        .filter_map(|line| line.strip_prefix("    "))
        .find(|line| line.contains(part))
        .unwrap()
}

fn install(site: &Site) {
    site.admin(&format!(
        "{} -f testbed.yaml; {}",
        manual("helm upgrade --install"),
        manual("rollout status")
    ));
}

/// Puts the image on the hosts, and the chart where `helm` finds it as `cilium/cilium`. It needs `-f testbed.yaml`.
fn offer(site: &Site) {
    import(site, "cilium.tar");
    let chart = program("cilium-agent")
        .unwrap()
        .canonicalize()
        .unwrap()
        .with_file_name("cilium");
    site.admin(&format!("mkdir cilium; cp -r {} cilium", chart.display()));
    std::fs::write(
        site.cluster.dir().join("testbed.yaml"),
        include_str!("../../testbed/kubeadm/networks/cilium.yaml"),
    )
    .unwrap();
}

/// Follows the hints of the plugin until Cilium runs beside Calico.
pub fn prepare(site: &Site) {
    let cluster = &site.cluster;
    offer(site);
    cluster.apply("{\"apiVersion\": \"crd.projectcalico.org/v1\", \"kind\": \"BGPPeer\", \"metadata\": {\"name\": \"router\"}, \"spec\": {\"peerIP\": \"10.77.0.1\"}}");
    site.sh("w1", "ip route add 10.245.7.0/24 dev eth0");
    site.sh(
        "w1",
        "for link in /proc/sys/net/ipv4/conf/[ev]*; do echo 1 >$link/rp_filter; done",
    );
    let refused = site.purge(REPLACE).expect(3);
    refused
        .says("bgppeer/router")
        .says("first link")
        .says("rp_filter")
        .says("10.248.0.0/16");
    site.admin(&format!(
        "{} --dry-run=server; kubectl delete bgppeer/router",
        refused.hint("kubectl set env")
    ));
    site.sh("cp1", &refused.hint("sysctl"));
    site.paste(&format!("{} --yes {ACCEPTED}", manual(">cilium.yaml")))
        .expect(4)
        .says("daemonset/calico-node configured")
        .says("node/w1 has rp_filter=2")
        .says("--version 1.20.5");
    cluster.apply(POLICIES);
    run_shop(site);
    install(site);
}

pub fn assert_moved(site: &Site) {
    site.may_change("calico|flannel");
    for node in &site.nodes {
        let state = state(site, node);
        assert_eq!(
            Vec::from_iter(state.lines().filter(|line| {
                ["cali", "flannel", "10.88.", "failed"]
                    .iter()
                    .any(|part| line.contains(part))
                    && !line.contains("KUBE-")
                    && !line.contains("/cilium/")
            })),
            [""; 0]
        );
        assert_eq!(
            site.admin(&format!("curl -sm 5 {}:8080", site.cluster.host(node).address())),
            "client\n"
        );
    }
    let objects = site.admin(
        "kubectl get crds,clusterroles,daemonsets,serviceaccounts,jobs,ciliumnodeconfigs,nodes -A --show-labels",
    );
    // The drill itself has applied the roles of the plugins.
    let is_left = |line: &&str| {
        !line.starts_with("clusterrole.rbac.authorization.k8s.io/kubectl-")
            && ["calico", "flannel", "kubectl-", "SchedulingDisabled"]
                .iter()
                .any(|part| line.contains(part))
    };
    assert_eq!(Vec::from_iter(objects.lines().filter(is_left)), [""; 0]);
    wait_requests(site);

    site.purge("doctor --probe").expect(0);
}

/// Clients call a Service meanwhile.
pub fn moves(site: &Site) {
    site.spend("");
    prepare(site);
    let set_mtu = |mtu: u32| {
        site.admin(&format!(
            "kubectl -n kube-system patch configmap/cilium-config -p 'data: {{mtu: \"{mtu}\"}}'"
        ))
    };
    set_mtu(9000);
    site.purge(REPLACE).expect(3).says("MTU has to be 1500");
    set_mtu(1500);
    site.purge("calico --replace-with=cilium --yes")
        .expect(3)
        .says("default/only-clients")
        .says("default.unused")
        .says(ACCEPTED);
    site.purge(&format!("calico --replace-with=cilium {ACCEPTED}"))
        .expect(3)
        .says("--yes");

    let ran = site
        .incident(
            "cni-purge calico --replace-with=cilium --sudo",
            &format!("--yes -o json {ACCEPTED}"),
        )
        .expect(4);
    ran.says(HELM_IS_LEFT);
    let mut order: Vec<String> = site.nodes.clone();
    order.sort_by_key(|node| node.starts_with("cp"));
    assert_eq!(ran.json()["nodes"], serde_json::json!(order));
    assert_served(site);
    ran.says("connections: no difference");
    site.try_admin("kubectl -n kube-system exec deployment/coredns -- timeout 3 wget -qO- 10.96.0.80")
        .expect(143);
    site.admin("kubectl exec deployment/web -- timeout 3 nc 10.96.0.1 443 -e true");
    assert_moved(site);
    site.admin(&ran.hint("helm").replace("VERSION", "1.20.5"));
    assert_eq!(
        site.cluster.get("-n kube-system configmap/cilium-config")["data"]["enable-policy"],
        "default"
    );
}

fn without_bridges(site: &Site) {
    site.spend("");
    for node in &site.nodes {
        site.sh(
            node,
            "rm /etc/cni/net.d/*.conflist; ip route flush root 10.88.0.0/16; ip link del cni0 || :",
        );
    }
}

pub fn from_flannel(site: &Site) {
    without_bridges(site);
    import(site, "flannel.tar");
    offer(site);
    let manifest = program("flanneld")
        .unwrap()
        .canonicalize()
        .unwrap()
        .with_file_name("kube-flannel.yml");
    site.admin(&format!(
        "sed 's|image: docker.io/.*|image: localhost/flannel:1|; s/10.244/10.88/' {} | kubectl create -f -",
        manifest.display()
    ));
    site.run_dns();
    run_shop(site);
    site.paste(&manual(">cilium.yaml").replace("calico", "flannel"))
        .expect(3);
    install(site);
    let ran = site
        .incident("cni-purge flannel --replace-with=cilium --sudo", "--yes")
        .expect(4);
    ran.says(HELM_IS_LEFT);
    assert_served(site);
    site.admin(&ran.hint("kubectl delete namespace"));
    assert_moved(site);
}

/// A policy allows the clients by their addresses. The move notices their loss, and the user returns to Calico.
pub fn back(site: &Site) {
    site.spend("");
    prepare(site);
    site.may_change("/only-clients");
    site.admin("kubectl patch networkpolicy.networking.k8s.io/only-clients -p 'spec: {ingress: [{from: [{ipBlock: {cidr: 10.0.0.0/8}}]}]}'");
    let hint: String = site
        .purge(REPLACE)
        .expect(3)
        .says("default/only-clients")
        .hint("kubectl cni-purge");
    site.paste(&hint)
        .expect(4)
        .says("now denied: default/client to default/web")
        .says("cilium-config restored");
    wait_requests(site);
    for node in &site.nodes {
        site.install(node, "/usr/sbin/bpftool".into(), "bpftool");
    }
    site.paste(&manual("--uncordon").replace("NODE", "w1")).expect(0);
    site.admin(&format!(
        "{} --yes; {}; {}",
        manual("cni-purge cilium"),
        manual("kubectl label"),
        manual("kubectl delete")
    ));
    wait_requests(site);
    site.purge("doctor --probe").expect(0);
}

/// With VXLAN. A failed probe switches back, and a killed move continues.
pub fn interrupted(site: &Site) {
    without_bridges(site);
    site.admin(&format!("sed '{VXLAN}' network.yaml | kubectl create -f -"));
    site.wait_rollout("daemonset/calico-node");
    site.run_dns();

    prepare(site);
    site.sh("w1", "iptables -t raw -I PREROUTING -p udp --dport 8473 -j DROP");
    site.purge(REPLACE)
        .expect(4)
        .says("node/w1 switched back to Calico")
        .says("--dport 8473")
        .says_nothing_of("w2 cordoned");
    wait_requests(site);
    site.purge("doctor --probe --only=C30").expect(0);
    site.sh("w1", "iptables -t raw -D PREROUTING -p udp --dport 8473 -j DROP");

    let start = || Live::start(site.command(&format!("cni-purge {REPLACE} --sudo")));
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
        let mut live = start();
        wait_for(line, DEFAULT_TIMEOUT * 4, || {
            assert!(
                live.is_running() || live.said().contains(line),
                "{line}\n{}",
                live.said()
            );
            live.said().contains(line).then_some(())
        });
        // The removal of Calico is next.
        if line == "kubectl-cni-purge deleted" {
            live.signal("INT");
            live.finish()
                .expect(130)
                .says_nothing_of("no longer uses Calico")
                .says_nothing_of("deleting daemonset");
        }
    }
    site.purge(REPLACE).expect(4).says(HELM_IS_LEFT);
    assert_moved(site);
}

/// Nodes are as if they never had it.
pub fn removal(site: &Site) {
    site.spend("");

    // The network of the bed creates its lock when the runtime first calls it, which can be at any time after the removal.
    let is_lasting = |line: &&str| !line.contains("/var/lib/cni/networks/testbed/lock");
    let lines = |node: &String| {
        state(site, node)
            .lines()
            .filter(is_lasting)
            .map(str::to_owned)
            .collect::<Vec<String>>()
    };
    offer(site);
    let before: Vec<Vec<String>> = site.nodes.iter().map(lines).collect();
    site.admin("helm install cilium cilium/cilium -n kube-system -f testbed.yaml --set 'ipam.operator.clusterPoolIPv4PodCIDRList={10.245.0.0/16}'");
    site.wait_rollout("daemonset/cilium");
    site.run_pod("w1");
    site.purge("doctor --probe --skip=C32").expect(0);

    site.purge("cilium --yes --force").expect(3).says("install bpftool");
    for node in &site.nodes {
        site.install(node, "/usr/sbin/bpftool".into(), "bpftool");
    }
    site.purge("cilium --yes --force").expect(0);
    assert_eq!(Vec::from_iter(site.nodes.iter().map(lines)), before);
    assert!(
        !site
            .admin("kubectl get crds,clusterroles,secrets,daemonsets,deployments -A -o name")
            .contains("cilium")
    );
    site.run_dns();
    site.judge("");
    site.purge("doctor --probe").expect(0);
}
