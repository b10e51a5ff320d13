//! `--reset` and `--rejoin` of control plane nodes.

use super::{evacuate, reset::assert_reset};
use crate::site::Site;

pub fn deleted(site: &Site) {
    site.admin("kubectl delete node/cp3");
    site.broken("nodes");
    site.rejoin("cp3")
        .says("etcd still has the member cp3")
        .says("member/cp3 removed");
}

pub fn refused(site: &Site) {
    site.refuses("cp1 cp2 cp3 --reset", "it is the last control plane node");
    site.refuses(
        "cp1 --reset --server=https://10.77.0.11:6443",
        "the endpoint of the cluster in your kubeconfig",
    );
    site.sh(
        "w1",
        "sed -i.old s/10.77.0.1:/10.77.0.11:/ /etc/kubernetes/kubelet.conf",
    );
    site.refuses("cp1 --reset", "in the kubelet of w1");
    site.sh("w1", "rm /etc/kubernetes/kubelet.conf");
    site.refuses("cp1 --reset", "whether these kubelets use its API server: w1");
    site.evacuate("cp1 --reset --dry-run=client --ignore-preflight-errors=Kubelets")
        .expect(0);
    site.sh("w1", "cd /etc/kubernetes; mv kubelet.conf.old kubelet.conf");

    let on_all = |lines: &str| ["cp1", "cp2", "cp3"].map(|node| site.sh(node, lines));
    on_all("echo 'AllowTcpForwarding no' >/etc/ssh/sshd_config.d/0.conf; systemctl reload ssh");
    site.refuses("cp1 --reset", "cannot prove that etcd has a quorum");
    on_all("rm /etc/ssh/sshd_config.d/0.conf; systemctl reload ssh");
}

pub fn interrupted(site: &Site) {
    // Its API server is the one that the load balancer prefers.
    site.sh("cp1", "echo secret >/etc/kubernetes/pki/encryption.yaml");
    assert!(
        site.with_kills(&evacuate("cp1 --reset --yes"), "node \"cp1\" deleted")
            .contains(&"node/cp1 etcd snapshot saved".to_owned())
    );
    assert_reset(site, "cp1");
    site.judge("cp1");
    site.with_kills(&site.rejoin_line("cp1"), "node/cp1 ready");
    assert_eq!(
        site.sh("cp1", "cd /etc/kubernetes/pki; cat encryption.yaml; rm encryption.yaml"),
        "secret\n"
    );
    assert!(site.node("cp1")["spec"]["taints"].to_string().contains("control-plane"));

    site.with_cuts(&evacuate("cp3 --reset --yes"), "cp3");
    assert_reset(site, "cp3");
    site.with_cuts(&site.rejoin_line("cp3"), "cp3");
}

pub fn dead(site: &Site) {
    site.cluster.host("cp3").power_off();
    site.broken("etcd");
    site.refuses("cp1 --reset", "cp3 does not work");
    site.wait_silent("cp3");
    site.run("evacuate cp3 --powered-off --reset --yes")
        .expect(0)
        .says("member/cp3 removed");
    assert!(site.node("cp3").is_null());
    site.refuses("cp2 --reboot", "no quorum until this node returns");
    site.evacuate("cp2 --reboot --yes --ignore-preflight-errors=Quorum")
        .expect(0);
    site.judge("cp3");
    site.power_on("cp3");
    site.rejoin("cp3");
}
