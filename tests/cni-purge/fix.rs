//! `doctor --fix`, from a broken cluster to a healthy one.

use serde_json::json;
use testsupport::{Cluster, DEFAULT_TIMEOUT, Options, incident, wait_for};

use crate::{
    installed::with_calico,
    kit::{Node, run},
    probe::{PODS, wait_healthy},
    small::{Site, sh},
    state::{assert_state, state},
};

/// The real plugin adds the rules of a pod that does not exist.
const STALE_PORT: &str = r#"echo '{"cniVersion": "1.0.0", "name": "k8s-pod-network", "type": "portmap",
  "runtimeConfig": {"portMappings": [{"hostPort": 8081, "containerPort": 80, "protocol": "tcp"}]},
  "prevResult": {"cniVersion": "1.0.0", "ips": [{"address": "10.244.9.9/32"}]}}' |
  CNI_COMMAND=ADD CNI_CONTAINERID=0123 CNI_NETNS=/none CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin /opt/cni/bin/portmap"#;
const INSTALLATION: &str = "apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: installations.operator.tigera.io}
spec:
  group: operator.tigera.io
  scope: Cluster
  names: {kind: Installation, plural: installations}
  versions:
    - name: v1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}";
/// No token lasts less than ten minutes. So this signs the same one again, with times in the past.
const EXPIRE: &str = r#"file=/etc/cni/net.d/calico-kubeconfig
old=$(grep -oE 'eyJ[A-Za-z0-9_.-]+\.[A-Za-z0-9_-]+' $file)
encode() { basenc --base64url -w 0 | tr -d =; }
claims=$(echo "$old" | cut -d . -f 2 | basenc --base64url -d | sed -E 's/"(exp|iat|nbf)":[0-9]+/"\1":1700000000/g')
new=${old%%.*}.$(printf %s "$claims" | encode)
sed -i "s/$old/$new.$(printf %s "$new" | openssl dgst -sha256 -sign /etc/kubernetes/pki/sa.key | encode)/" $file"#;
const PROXY: &str = "mkdir /dev/net; mknod /dev/net/tun c 10 200; ip tuntap add proxy mode tun
ip addr add 198.18.0.1/30 dev proxy; ip link set proxy up; ip route prepend default dev proxy; ip route add 10.96.0.0/16 dev eth0";

#[test]
fn packets_are_followed_and_nodes_are_repaired() {
    with_calico(|bed| {
        let host = bed.hosts.host(1);
        let sh = |command: &str| host.exec(&["sh", "-ec", command]).expect(0);
        wait_healthy(bed);
        sh("sysctl -w net.ipv4.ip_forward=0");
        bed.doctor(&PODS).expect(1).says("node cp1: forwarding is off");
        sh("sysctl -w net.ipv4.ip_forward=1");

        let (healthy, fix) = (state(host), |more: &[&str]| {
            bed.doctor(&[&["--fix", "--only=C02,C19"], more].concat())
        });
        sh(STALE_PORT);
        fix(&["--dry-run=client"])
            .expect(1)
            .says("for the host ports 8081")
            .says("nothing was changed");
        fix(&[]).expect(3).says("--yes");
        assert_eq!(
            fix(&["--yes", "-o", "json"])
                .expect(0)
                .says("previous state is saved")
                .json()["repairs"][0]["state"],
            json!("fixed")
        );
        assert_state(host, &healthy);

        sh("mv /opt/cni/bin /etc/cni; mv /etc/cni/bin/portmap /root");
        fix(&["--yes"]).expect(1).says("C02 undone");
        assert_eq!(sh("mv /root/portmap /etc/cni/bin; ls /opt/cni/bin").stdout, "");
        fix(&["--yes"]).expect(0).says("C02 fixed");
        bed.cluster.create(json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "new", "namespace": "default"},
            "spec": {"nodeName": "cp1", "containers": [{"name": "app", "image": "pause", "imagePullPolicy": "Never"}]}}));
        bed.wait_pods(7, "10.244.");
    });
}

#[test]
#[ignore = "takes minutes: run make test-kubeadm"]
fn the_settings_and_the_token_of_calico_are_repaired() {
    let Some(site) = Site::start(&["cni-purge-fix"]) else {
        return;
    };
    let (cluster, agent) = (&site.cluster, |words: &str| {
        site.admin(&format!(
            "kubectl -n kube-system {}",
            words.replace('@', "daemonset/calico-node")
        ))
    });
    cluster.small_hosts().iter().for_each(|host| drop(sh(host, PROXY)));
    cluster.install_calico();
    site.until("doctor --only=C04", "198.18.0.1 of proxy (tun)");

    agent("annotate @ meta.helm.sh/release-name=network");
    site.run("doctor --fix --yes --only=C04")
        .expect(1)
        .says("IP_AUTODETECTION_METHOD=kubernetes-internal-ip")
        .says("Helm (network) manages it");
    agent("annotate @ meta.helm.sh/release-name-");
    agent("set env @ -c calico-node IP=198.18.0.1");
    site.run("doctor --fix --yes --only=C04 --step-timeout=10s")
        .expect(1)
        .says("C04 undone");
    assert!(!agent("set env @ --list").contains("IP_AUTODETECTION_METHOD"));
    agent("set env @ -c calico-node IP=autodetect");
    site.run("doctor --fix --yes --only=C04").expect(0).says("C04 fixed");
    cluster.wait_rollout("daemonset/calico-node");
    cluster.run_dns();
    site.run(&incident("cni-purge doctor --probe", &[]).join(" "))
        .expect(0)
        .says("no problem found");

    sh(&cluster.host(1), EXPIRE);
    site.run("doctor --only=C05").expect(1).says("it expired").says("--fix");
    site.run("doctor --fix --yes --probe --via=pod")
        .expect(0)
        .says("C05 fixed");

    agent("set env @ -c calico-node FELIX_IPTABLESBACKEND=Legacy");
    cluster.wait_rollout("daemonset/calico-node");
    site.run("doctor --probe --only=C30").expect(1).says("FAIL");
    site.run("doctor --fix --yes --via=pod")
        .expect(1)
        .says("connect by SSH");
    site.run(&incident("cni-purge doctor --fix", &["--yes --probe"]).join(" "))
        .expect(0)
        .says("C03 fixed");
    assert!(!sh(&cluster.worker(), "iptables-legacy-save").contains("cali"));
}

/// No operator runs, so the change cannot help.
#[test]
fn the_operator_gets_its_setting_in_the_installation() {
    let Some(node) = Node::start() else { return };
    let cluster = Cluster::start(Options::default());
    cluster.node(&testsupport::Node::new("cp1"));
    cluster.install_calico();
    cluster.apply(INSTALLATION);
    let spec = json!({"calicoNetwork": {"nodeAddressAutodetectionV4": {"firstFound": true}}});
    let installation = cluster.create(json!({"apiVersion": "operator.tigera.io/v1", "kind": "Installation", "metadata": {"name": "default"}, "spec": spec}));
    let owner = json!({"apiVersion": "operator.tigera.io/v1", "kind": "Installation", "name": "default", "uid": installation["metadata"]["uid"], "controller": true});
    cluster.patch(
        "apps/v1/DaemonSet",
        "kube-system",
        "calico-node",
        json!({"metadata": {"ownerReferences": [owner]}}),
    );
    cluster.patch(
        "v1/Node",
        "",
        "cp1",
        json!({"metadata": {"annotations": {"projectcalico.org/IPv4Address": "198.18.0.1/30"}}}),
    );
    wait_for("the agent", DEFAULT_TIMEOUT, || {
        (cluster.get("apps/v1/DaemonSet", "kube-system", "calico-node")?["status"]["numberReady"] == 1).then_some(())
    });

    run(
        &cluster,
        &node.login(),
        &["doctor", "--fix", "--yes", "--only=C04", "--step-timeout=1s"],
    )
    .expect(1)
    .says("NodeInternalIP")
    .says("installation/default configured")
    .says("C04 undone");
    let now = cluster
        .get("operator.tigera.io/v1/Installation", "", "default")
        .unwrap();
    assert_eq!((&now["spec"], &now["metadata"]["generation"]), (&spec, &json!(3)));
}

pub fn old_bridge(site: &Site) {
    sh(
        &site.cluster.worker(),
        "ip link add cni0 type bridge; ip addr add 10.244.9.1/24 dev cni0",
    );
    site.run("doctor --probe --node=w1 --timeout=5s")
        .expect(1)
        .says("its temporary pod did not start");
    site.run("doctor --fix --yes --probe").expect(0).says("C07 fixed");
}
