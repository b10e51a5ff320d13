//! What only nodes with Docker can have.

use super::reset::assert_reset;
use crate::site::Site;

/// Docker's containerd then answers, without pods. An old file of crictl names it.
const SECOND_RUNTIME: &str =
    "cd /etc; cp containerd/config.toml /root; echo 'version = 2' >containerd/config.toml; systemctl restart containerd
echo 'runtime-endpoint: unix:///run/containerd/containerd.sock' >crictl.yaml; crictl version";

pub fn two_runtimes(site: &Site) {
    let sh = |lines: &str| site.sh("w1", lines);
    sh(SECOND_RUNTIME);
    site.evacuate("w1 --prune-images --dry-run=client")
        .expect(0)
        .says(" in-use");

    sh(
        "systemctl stop kubelet; echo 'ARGS=--container-runtime=remote --container-runtime-endpoint=/run/containerd/containerd.sock' >/etc/default/kubelet",
    );
    let conflict: &str = "the Node reports the runtime docker, but its machine is set up for containerd";
    site.refuses("w1 --reset", conflict);
    site.refuses("w1 --prune-images", conflict);
    site.run("cni-purge flannel --sudo --yes").expect(3).says(conflict);
    sh("rm /etc/default/kubelet; systemctl start kubelet; docker create --name my_k8s_backup localhost/coredns:1");
    site.follow_hint(
        "w1",
        &site.refuses("w1 --reset", "would remove the container my_k8s_backup"),
    );

    site.evacuate("w1 --reset --yes").expect(0);
    assert_reset(site, "w1");
    site.rejoin("w1");
    assert!(
        site.node("w1")["status"]["nodeInfo"]["containerRuntimeVersion"]
            .to_string()
            .contains("docker://")
    );
    sh(
        "docker rm my_k8s-backup; rm /etc/crictl.yaml; mv /root/config.toml /etc/containerd; systemctl restart containerd",
    );
}

/// With a wrong socket, kubeadm deletes the files and leaves all containers.
pub fn half_reset(site: &Site) {
    site.admin("kubectl cordon cp1 w2; kubectl delete pods -l app=web");
    site.cluster.wait_web();
    site.admin("kubectl uncordon cp1 w2");
    site.sh(
        "w1",
        "kubeadm reset --force --cri-socket=unix:///run/containerd/containerd.sock; docker ps | grep k8s_kube-proxy",
    );
    site.broken("nodes");
    // Its pods are not Ready, so their budget allows no eviction.
    site.evacuate("w1 --reset --yes --timeout=15s").expect(5).says("budget");
    site.evacuate("w1 --reset --yes --disable-eviction").expect(0);
    assert_reset(site, "w1");
    site.rejoin("w1");
}
