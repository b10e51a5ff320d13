//! The real Cilium, from its chart: the move from Calico, and its own removal.
use std::fs::File;

use testsupport::{DEFAULT_TIMEOUT, Live, program, wait_for};

use crate::site::Site;

/// Turns the stock manifest into one without BGP.
const VXLAN: &str = r#"/- -bird-/d; s/"bird"/vxlan/; /IPV4POOL_VXLAN/{n;s/Never/Always/}"#;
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

fn state(site: &Site, node: &str) -> String {
    site.cluster
        .host(node)
        .read(&["sh", "-c", include_str!("../../cni-purge/state.sh")])
}

/// Puts the image on the hosts, and the chart where `helm` finds it as `cilium/cilium`. It needs `-f testbed.yaml`.
fn offer(site: &Site) {
    for node in &site.nodes {
        let mut import = site
            .cluster
            .host(node)
            .command(&["ctr", "-n", "k8s.io", "images", "import", "-"]);
        import.stdin(File::open(program("cilium.tar").unwrap()).unwrap());
        Live::start(import).finish().expect(0);
    }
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

fn run_shop(site: &Site) {
    site.cluster.apply(include_str!("shop.yaml"));
    site.admin("kubectl rollout status --timeout=2m deployment/web daemonset/client");
    wait_requests(site);
}

fn wait_requests(site: &Site) {
    for node in &site.nodes {
        site.sh(node, ": >/var/log/requests");
        wait_for("the client", DEFAULT_TIMEOUT, || {
            site.sh(node, "cat /var/log/requests")
                .ends_with(&"ok\n".repeat(10))
                .then_some(())
        });
        site.sh(node, ": >/var/log/requests");
    }
}

/// Follows the hints of the plugin until Cilium runs beside Calico.
pub fn prepare(site: &Site) {
    let cluster = &site.cluster;
    offer(site);
    cluster.apply("{\"apiVersion\": \"crd.projectcalico.org/v1\", \"kind\": \"BGPPeer\", \"metadata\": {\"name\": \"router\"}, \"spec\": {\"peerIP\": \"10.77.0.1\"}}");
    site.sh("w1", "ip route add 10.245.7.0/24 dev eth0");
    let refused = site.purge(REPLACE).expect(3);
    site.admin(&refused.says("bgppeer/router").hint("kubectl set env"));

    site.admin("kubectl delete bgppeer/router");
    site.wait_rollout("daemonset/calico-node");
    site.admin("kubectl delete deployment/web pdb/web --ignore-not-found --cascade=foreground");
    cluster.apply(POLICIES);
    run_shop(site);

    let values = site.purge(REPLACE).expect(3);
    std::fs::write(cluster.dir().join("cilium.yaml"), &values.says("10.248.0.0/16").stdout).unwrap();
    site.admin(&format!("{} -f testbed.yaml", values.hint("helm")));
    site.wait_rollout("daemonset/cilium");
}

fn assert_moved(site: &Site) {
    for node in &site.nodes {
        let state = state(site, node);
        assert_eq!(
            Vec::from_iter(state.lines().filter(|line| {
                ["cali", "10.88.", "failed"].iter().any(|part| line.contains(part))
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
    assert!(
        !["calico", "kubectl-upkeep", "SchedulingDisabled"]
            .iter()
            .any(|part| objects.contains(part)),
        "{objects}"
    );
    wait_requests(site);
    site.try_admin("kubectl -n kube-system exec deployment/coredns -- timeout 3 wget -qO- 10.96.0.80")
        .expect(143);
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
    site.purge("calico --replace-with=cilium")
        .expect(3)
        .says("default/only-clients")
        .says("default.unused")
        .says("--yes");

    let ran = site
        .incident("cni-purge calico --replace-with=cilium --sudo", "--yes -o json")
        .expect(0);
    let mut order: Vec<String> = site.nodes.clone();
    order.sort_by_key(|node| node.starts_with("cp"));
    assert_eq!(ran.json()["nodes"], serde_json::json!(order));
    let requests: String = site
        .nodes
        .iter()
        .map(|node| site.sh(node, "cat /var/log/requests"))
        .collect();
    let failed: Vec<&str> = requests.lines().filter(|line| *line != "ok").collect();
    eprintln!(
        "{} of {} requests failed: {failed:?}",
        failed.len(),
        requests.lines().count()
    );
    assert!(failed.len() * 100 < requests.lines().count());
    assert_moved(site);
    site.admin(&ran.hint("helm").replace("VERSION", "1.20.5"));
    assert_eq!(
        site.cluster.get("-n kube-system configmap/cilium-config")["data"]["enable-policy"],
        "default"
    );
}

/// With VXLAN. A failed probe switches back, and a killed move continues.
pub fn interrupted(site: &Site) {
    site.spend("");
    for node in &site.nodes {
        site.sh(node, "rm /etc/cni/net.d/*.conflist; ip route flush root 10.88.0.0/16");
    }
    site.admin(&format!("sed '{VXLAN}' network.yaml | kubectl create -f -"));
    site.wait_rollout("daemonset/calico-node");
    site.run_dns();
    site.sh("w1", "sysctl -w net/ipv4/conf/vxlan.calico/rp_filter=1");
    site.sh("w1", &site.purge(REPLACE).expect(3).hint("sysctl"));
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
    site.purge(REPLACE).expect(0);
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
    site.purge("doctor --probe").expect(0);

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
    site.purge("doctor --probe").expect(0);
    site.run_dns();
}
