//! An error names a path, a name, an image, a permission, a certificate or stored state. Each printed step is pasted.

use std::time::Duration;

use testsupport::Ran;

use super::repair::{explains, with_restart};
use crate::{
    etcd::faults::RESTART,
    site::{Site, until},
};

/// As after `systemctl disable systemd-resolved`.
pub const LOST_RESOLVER: &str =
    "sed -i '/^resolvConf:/d; /^kind:/a resolvConf: /run/systemd/resolve/resolv.conf' /var/lib/kubelet/config.yaml";
/// The certificate of the API server has this name.
pub const BY_NAME: &str = "sed -i s/10.77.0.11/kubernetes.default/ /etc/kubernetes/kubelet.conf";
pub const BY_ADDRESS: &str = "sed -i s/kubernetes.default/10.77.0.11/ /etc/kubernetes/kubelet.conf
grep -v kubernetes.default /etc/hosts >/run/hosts; cat /run/hosts >/etc/hosts";

/// The first one, without its prefix.
pub fn first_hint(ran: &Ran) -> &str {
    let mut lines = ran.stderr.lines();
    lines
        .find_map(|line| line.trim().strip_prefix("hint: "))
        .unwrap_or_default()
}

impl Site {
    /// After a step that has stopped containerd, and ends with a reboot.
    pub fn await_boot(&self, node: &str) {
        let runtime: &str = if self.cluster.is_k3s() {
            crate::k3s::unit(node)
        } else {
            "containerd"
        };
        let lines: String = format!("for unit in {runtime} ssh site; do systemctl is-active $unit; done");
        until("the boot", || self.try_sh(node, &lines).code == Some(0));
    }

    /// The hosts have no registry, so the other worker stands for it.
    pub fn pull_images(&self, node: &str) {
        let [from, to] = [if node == "w1" { "w2" } else { "w1" }, node].map(|name| self.cluster.host(name).address());
        self.admin(&format!(
            "ssh {from} 'sudo ctr -n k8s.io images export - $(sudo ctr -n k8s.io images ls -q | grep -vE \"sha256:|etcd|kube-[acs]\")' |
                ssh {to} sudo ctr -n k8s.io images import - >/dev/null"
        ));
    }
}

#[track_caller]
fn follow(site: &Site, ran: &Ran) {
    site.follow(first_hint(ran));
    site.evacuate("w1 --repair").expect(0);
}

pub fn lost_resolver(site: &Site) {
    const CAUSE: &str = "resolv.conf, the resolver file for pods, does not exist";
    with_restart(site, LOST_RESOLVER);
    site.admin(r#"kubectl run new --image=localhost/coredns:1 --overrides='{"spec": {"nodeName": "w1"}}' --command -- sleep 1d"#);
    site.wait_finding("C47");
    let hint: String = site.cause("", CAUSE);
    let ran: Ran = explains(site, CAUSE);
    assert!(ran.took < Duration::from_secs(40) && first_hint(&ran) == hint);
    follow(site, &ran);
    site.admin("kubectl delete pod/new --grace-period=1");

    // By a flag, and on the control plane, where no static pod starts.
    site.sh(
        "cp1",
        &format!(r#"sed -i 's|"$| --resolv-conf=/etc/pods/resolv.conf"|' /var/lib/kubelet/kubeadm-flags.env; pkill -KILL -x pause; {RESTART}"#),
    );
    let ran: Ran = site.etcd("recover --yes").expect(4);
    site.follow(first_hint(ran.says(CAUSE)));
    site.etcd("recover --yes").expect(0);
}

pub fn lost_name_and_image(site: &Site) {
    const CAUSE: &str = "cannot resolve the name kubernetes.default";
    with_restart(site, BY_NAME);
    follow(site, explains(site, CAUSE).says("has a certificate for it"));
    with_restart(site, &format!("{BY_ADDRESS}; {BY_NAME}"));
    site.on_each(&["cp1", "w2"], "echo 10.77.0.11 kubernetes.default >>/etc/hosts");
    follow(site, explains(site, CAUSE).says("/etc/hosts of node"));
    site.on_each(
        &["cp1", "w1", "w2"],
        &format!("{BY_ADDRESS}; systemctl restart kubelet"),
    );

    site.sh(
        "w1",
        "ctr -n k8s.io images rm $(ctr -n k8s.io images ls -q | grep pause)",
    );
    follow(site, &explains(site, "the node lacks the image"));
}

pub fn unusable_files(site: &Site) {
    site.sh("w1", "chmod 644 /opt/cni/bin/calico");
    // upkeep has the words of doctor for it.
    let repair = || explains(site, "/opt/cni/bin/calico has the mode 644");
    follow(
        site,
        &site.upkeep_first("/opt/cni/bin/calico is not executable", "evacuate", repair),
    );

    with_restart(site, "truncate -s 300 /etc/kubernetes/pki/ca.crt");
    site.follow(first_hint(&explains(site, "ca.crt has no valid certificate")));
    site.evacuate("w1 --repair --yes").expect(0).says("pki/ca.crt restored");
    site.sh("w1", "rm /etc/kubernetes/pki/ca.crt.damaged");
}

pub fn damaged_state(site: &Site) {
    with_restart(
        site,
        "systemctl stop kubelet; echo '{\"da' >/var/lib/kubelet/allocated_pods_state",
    );
    follow(
        site,
        &explains(site, "cannot read its state in /var/lib/kubelet/allocated_pods_state"),
    );

    for (file, change) in [
        // All pages but the first two, so that containerd panics.
        (
            "metadata.v1.bolt/meta.db",
            "dd if=/dev/zero of=$f bs=4096 seek=2 count=$(($(stat -c %s $f) / 4096 - 2)) conv=notrunc",
        ),
        (
            "snapshotter.v1.overlayfs/metadata.db",
            "dd if=/dev/zero of=$f bs=4096 count=2 conv=notrunc",
        ),
    ] {
        site.sh(
            "w1",
            &format!("systemctl stop containerd; f=/var/lib/containerd/io.containerd.{file}; {change}; systemctl start --no-block containerd"),
        );
        let ran: Ran = explains(site, &format!("its database /var/lib/containerd/io.containerd.{file}"));
        site.try_follow(first_hint(ran.says("has to pull each image again")));
        site.await_boot("w1");
        site.pull_images("w1");
        site.holds("nodes");
        site.evacuate("w1 --repair").expect(0);
    }
}
