//! A small cluster for tests of the pod network, with the real Calico, Cilium and CoreDNS in pods.

use std::fs::{self, File};

use super::{Host, Kubeadm, scripts};
use crate::{DEFAULT_TIMEOUT, Live, Ran, binaries, program, wait_for};

impl Kubeadm {
    /// `cp1`, `w1` and `w2`, which all accept pods. `localhost/coredns:1` also has busybox.
    pub fn small() -> Self {
        let cluster =
            Self::start(Some("small"), "").unwrap_or_else(|e| panic!("failed to start a kubeadm cluster: {e:#}"));
        cluster
            .shell("kubectl taint node cp1 node-role.kubernetes.io/control-plane-")
            .expect(0);
        cluster.import("coredns");
        cluster
    }

    /// The hosts of [`Kubeadm::small`].
    pub fn small_hosts(&self) -> [Host<'_>; 3] {
        [self.host(1), self.worker(), Host::new(self, "w2".to_owned(), 22)]
    }

    /// Runs a command line as administrator, in the folder of the cluster, with kubectl and helm.
    pub fn shell(&self, line: &str) -> Ran {
        let mut shell = self.command("/bin/sh");
        shell
            .args(["-ec", line])
            .current_dir(self.dir())
            .env_clear()
            .env("HOME", self.dir())
            .env("KUBECONFIG", self.kubeconfig());
        shell.env("PATH", format!("{}:/usr/bin:/bin", binaries::folder().display()));
        Live::start(shell).finish()
    }

    /// Waits for a workload of `kube-system`: `daemonset/cilium`.
    pub fn wait_rollout(&self, workload: &str) {
        self.shell(&format!(
            "kubectl -n kube-system rollout status --timeout=4m {workload} || {{ kubectl get pods -A -o wide; false; }}"
        ))
        .expect(0);
    }

    fn import(&self, image: &str) {
        for host in self.small_hosts() {
            let mut import = host.command(&["ctr", "-n", "k8s.io", "images", "import", "-"]);
            import.stdin(File::open(program(&format!("{image}.tar")).unwrap()).unwrap());
            Ran::to_the_end(import, DEFAULT_TIMEOUT).expect(0);
        }
    }

    /// Replaces the bridges by Calico from its manifest, with VXLAN. It does not wait, and no pod may run yet.
    pub fn install_calico(&self) {
        self.import("calico");
        for host in self.small_hosts() {
            host.read(&["sh", "-c", "rm /etc/cni/net.d/*; ip route flush root 10.88.0.0/16"]);
        }
        let manifest = program("calico")
            .unwrap()
            .canonicalize()
            .unwrap()
            .with_file_name("calico.yaml");
        let edits =
            "s|docker.io/calico/.*|localhost/calico:1|; /- -bird-/d; s/\"bird\"/vxlan/; s/replicas: 1/replicas: 0/
            s/IPV4POOL_IPIP/IPV4POOL_VXLAN/; t; s/IPV4POOL_VXLAN/IPV4POOL_IPIP/";
        self.shell(&format!("sed '{edits}' {} | kubectl create -f -", manifest.display()))
            .expect(0);
    }

    /// Puts the image on the hosts, and the chart where `helm` finds it as `cilium/cilium`. It needs `-f testbed.yaml`.
    pub fn offer_cilium(&self) {
        self.import("cilium");
        let chart = program("cilium-agent")
            .unwrap()
            .canonicalize()
            .unwrap()
            .with_file_name("cilium");
        self.shell(&format!("mkdir cilium; cp -r {} cilium", chart.display()))
            .expect(0);
        fs::copy(scripts().join("networks/cilium.yaml"), self.dir().join("testbed.yaml")).unwrap();
    }

    /// Starts CoreDNS behind the Service `kube-dns`.
    pub fn run_dns(&self) {
        self.apply(include_str!("../../../testbed/kubeadm/networks/dns.yaml"));
        self.wait_rollout("deployment/coredns");
        for host in self.small_hosts() {
            wait_for("the rules for DNS", DEFAULT_TIMEOUT, || {
                host.read(&["iptables-save", "-t", "nat"])
                    .contains("10.96.0.10")
                    .then_some(())
            });
        }
    }
}
