//! `doctor --fix`, from a broken cluster to a healthy one.

use serde_json::json;
use testsupport::{Cluster, DEFAULT_TIMEOUT, Options, wait_for};

use crate::{
    installed::with_calico,
    kit::{Node, run},
    probe::{PODS, wait_healthy},
    state::{assert_same, state},
};

/// The real plugin adds the rules of a pod that does not exist.
pub const STALE_PORT: &str = r#"echo '{"cniVersion": "1.0.0", "name": "k8s-pod-network", "type": "portmap",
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

#[test]
fn packets_are_followed_and_nodes_are_repaired() {
    with_calico(|bed| {
        let host = bed.hosts.host(1);
        let sh = |command: &str| host.exec(&["sh", "-ec", command]).expect(0);
        wait_healthy(bed);
        sh("sysctl -w net.ipv4.ip_forward=0");
        bed.doctor(&PODS).expect(1).says("node cp1: forwarding is off");
        sh("sysctl -w net.ipv4.ip_forward=1");

        // The kubelet takes down the network of a probe after its pod is deleted. The result file goes last.
        let without_probe = || -> Vec<String> {
            wait_for("the end of the probe", DEFAULT_TIMEOUT, || {
                let found = host.exec(&["grep", "-rq", "kubectl-upkeep-", "/var/lib/cni/results"]);
                (found.code == Some(1)).then(|| state(host))
            })
        };
        let (healthy, fix) = (without_probe(), |more: &[&str]| {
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
        assert_same(&host.name, &without_probe(), &healthy);

        sh("mv /opt/cni/bin /etc/cni; mv /etc/cni/bin/portmap /root");
        fix(&["--yes"]).expect(1).says("C02 undone");
        assert_eq!(sh("mv /root/portmap /etc/cni/bin; ls /opt/cni/bin").stdout, "");
        fix(&["--yes"]).expect(0).says("C02 fixed");
        bed.cluster.create(json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "new", "namespace": "default"},
            "spec": {"nodeName": "cp1", "containers": [{"name": "app", "image": "pause", "imagePullPolicy": "Never"}]}}));
        bed.wait_pods(7, "10.244.");
    });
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
