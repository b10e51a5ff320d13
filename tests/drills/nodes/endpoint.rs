//! The endpoint of the cluster is a second address of a control plane node.

use super::history::with_server_of_worker;
use crate::site::{Site, until};

/// It stands for kube-vip, but has no election: it holds the address for as long as it runs.
pub const POD: &str = r#"echo 'apiVersion: v1
kind: Pod
metadata: {name: vip, namespace: kube-system}
spec: {hostNetwork: true, volumes: [{name: login, hostPath: {path: /etc/kubernetes/admin.conf}}], containers: [{
  name: vip, image: "localhost/coredns:1", securityContext: {capabilities: {add: [NET_ADMIN]}}, volumeMounts: [{name: login, mountPath: /login}],
  command: [sh, -ec, "ip addr replace 10.77.0.99/32 dev eth0; trap \"ip addr del 10.77.0.99/32 dev eth0\" EXIT TERM; sleep 1d & wait"]}]}' >/etc/kubernetes/manifests/vip.yaml"#;

/// Without a check of the API server. The node with the highest number has the address.
const KEEPALIVED: &str = r#"echo "vrrp_instance api {
    interface eth0
    virtual_router_id 7
    priority 10$(hostname | tr -d cp)
    virtual_ipaddress {
        10.77.0.99
    }
}" >/etc/keepalived/keepalived.conf; systemctl start keepalived"#;

pub fn await_address(site: &Site, node: &str, is_there: bool) {
    until("the virtual IP", || {
        site.sh(node, "ip addr").contains("10.77.0.99") == is_there
    });
}

pub fn second_address(site: &Site) {
    const HOLDS: &str = "it holds 10.77.0.99";
    with_server_of_worker(site, "10.77.0.99", || {
        site.sh("cp3", "ip addr add 10.77.0.99/24 dev eth0");
        let refused = site.refuses("cp3 --reset --dry-run=client", HOLDS);
        site.refuses("cp3 --shutdown", HOLDS);
        site.follow_hint("cp3", &refused);

        site.on_each(&["cp3", "cp2"], KEEPALIVED);
        await_address(site, "cp3", true);
        site.etcd("remove cp3 --dry-run=client --server=https://10.77.0.99:6443 --tls-server-name=kubernetes")
            .expect(3)
            .says(HOLDS);
        site.follow_hint("cp3", &site.refuses("cp3 --reset", HOLDS));
        await_address(site, "cp2", true);
        site.evacuate("cp3 --reset --dry-run=client").expect(0);
        site.sh("cp2", "systemctl stop keepalived");

        // No other node has the pod.
        site.sh("cp3", POD);
        await_address(site, "cp3", true);
        site.evacuate("cp3 --reset --yes")
            .expect(4)
            .says("no other node answers")
            .says_nothing_of("member/cp3 removed");
        await_address(site, "cp3", true);
    });
    site.sh("cp3", "rm /etc/kubernetes/manifests/vip.yaml");
    site.run("evacuate cp3 --uncordon").expect(0);
}
