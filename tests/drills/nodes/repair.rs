//! A worker is NotReady while its machine is on.

use testsupport::Ran;

use super::JOIN;
use crate::{
    etcd::faults::{RUNTIME, SWAP},
    site::{Site, plugins},
};

const FLAGS: &str = "/var/lib/kubelet/kubeadm-flags.env";
const CERTIFICATE: &str = "/var/lib/kubelet/pki/kubelet-client-current.pem";
const REMOVED_FLAG: &str = r#"sed -i 's/"$/ --allow-privileged=true"/' /var/lib/kubelet/kubeadm-flags.env"#;

/// Without its drop-in, a kubelet has the default thresholds. If the disk of this machine is nearly full, it would delete
/// images, and none can be pulled again.
const KEEP_IMAGES: &str = "unit=$(systemctl show -P FragmentPath kubelet); cp -p $unit /run/unit
    sed -i '/^ExecStart=/s/$/ --eviction-hard=memory.available<1Mi --image-gc-high-threshold=100/' $unit";
const RESTORE_UNIT: &str = "cp -p /run/unit $(systemctl show -P FragmentPath kubelet); systemctl daemon-reload";

/// The hosts share the disk of this machine, but each has its own `/run`.
pub const FILL_DISK: &str = "mount -o remount,size=64m /run; cat /dev/zero >/run/filler || :";
pub const FREE_DISK: &str = "rm /run/filler; mount -o remount,size=50% /run";

/// The container of the site ends with Docker.
pub const START_SITE: &str = "docker start site && pgrep -fx '/busybox sleep 99d' >/run/site.pid";

fn repair(site: &Site) -> Ran {
    site.incident("evacuate NODE --repair --sudo", "w1 --yes")
}

pub fn with_restart(site: &Site, fault: &str) {
    site.sh(
        "w1",
        &format!("{fault}\nsystemctl daemon-reload; systemctl restart kubelet"),
    );
}

/// The first line that is not one of a wait has the cause.
#[track_caller]
pub fn explains(site: &Site, cause: &str) -> Ran {
    let repair = || site.evacuate("w1 --repair --yes");
    let ran: Ran = site.upkeep_first(cause, "evacuate node/w1 --repair", repair).expect(4);
    let first: Option<&str> = ran.stderr.lines().find(|line| !line.starts_with("waiting"));
    assert!(first.unwrap().contains(cause), "{cause}");
    assert_eq!(ran.stdout, "");
    ran
}

pub fn by_itself(site: &Site) {
    let pods = || site.admin("kubectl get pods -o jsonpath='{.items[*].metadata.uid}'");
    let before: String = pods();
    assert_eq!(
        repair(site).expect(0).says("has started a new pod").stdout,
        "node/w1 ready\n"
    );
    let preview: Ran = site.evacuate("w1 --repair --dry-run=client -o json").expect(0);
    assert_eq!(preview.json()["diagnoses"][0]["works"], true);
    site.evacuate("w1 --repair --ssh-port=1")
        .expect(4)
        .says("Ready is True");
    site.evacuate("w9 --repair").expect(1).says("no node/w9");

    site.sh("w1", &format!("systemctl disable --now kubelet; {RUNTIME}"));
    site.evacuate("w1 --repair --dry-run=client")
        .expect(0)
        .says("is stopped");
    site.evacuate("w1 --repair").expect(3).says("--yes");
    site.broken("services");
    site.upkeep_first("is stopped", "evacuate node/w1 --repair", || repair(site))
        .expect(0)
        .says("kubelet enabled")
        .says("kubelet started");

    with_restart(site, SWAP);
    repair(site)
        .expect(0)
        .says("because swap is on")
        .says("swap turned off");
    site.sh(
        "w1",
        "sed -i 's/failSwapOn: true/failSwapOn: false/' /var/lib/kubelet/config.yaml",
    );

    let expired: String = site.sh(
        "cp1",
        "cd /etc/kubernetes/pki; openssl req -newkey rsa:2048 -nodes -keyout /run/key -subj /O=system:nodes/CN=system:node:w1 |
            openssl x509 -req -CA ca.crt -CAkey ca.key -days -1; cat /run/key",
    );
    with_restart(site, &format!("echo '{expired}' >{CERTIFICATE}"));
    site.show("repair", "evacuate w1 --repair --sudo --yes")
        .expect(0)
        .says("its client certificate has expired");
    site.sh(
        "w1",
        &format!(
            "openssl x509 -noout -checkend 86400 <{CERTIFICATE}; test ! -e /etc/kubernetes/bootstrap-kubelet.conf"
        ),
    );

    with_restart(site, "rm /etc/kubernetes/kubelet.conf");
    repair(site).expect(0).says("kubelet.conf does not exist");

    // On the node itself, without a kubeconfig.
    site.install("w1", plugins().join("kubectl-evacuate"), "kubectl-evacuate");
    site.sh("w1", "pkill -STOP -x kubelet");
    site.try_sh("w1", "kubectl evacuate w1 --repair --yes")
        .expect(4)
        .says("kubelet resumed")
        .says("no new pod could test it");
    site.try_sh(
        "w1",
        "kubectl evacuate w1 --yes --repair --ignore-preflight-errors=Traffic",
    )
    .expect(0);
    assert_eq!(pods(), before);
}

/// Each printed step is pasted.
pub fn by_hand(site: &Site) {
    let of_runtime: (&str, &str, &str) = match site.is_old {
        true => (
            "sed -i 's/cgroupDriver: .*/cgroupDriver: systemd/' /var/lib/kubelet/config.yaml",
            "that of Docker is cgroupfs",
            "config.yaml:",
        ),
        false => (
            r#"sed -i '1a disabled_plugins = ["io.containerd.grpc.v1.cri"]' /etc/containerd/config.toml; systemctl restart containerd"#,
            "its CRI plugin is disabled",
            "config.toml:2:",
        ),
    };
    for (fault, cause, place) in [
        (
            REMOVED_FLAG,
            "does not know a flag",
            "kubeadm-flags.env:1: --allow-privileged=true",
        ),
        of_runtime,
        (
            "sed -i s,=/usr/bin/kubelet,=/opt/kubelet, $(systemctl show -P DropInPaths kubelet)",
            "/opt/kubelet does not exist",
            "10-kubeadm.conf:",
        ),
        (
            "sed -i s/:6443/:6553/ /etc/kubernetes/kubelet.conf",
            "port 6443, not 6553",
            "kubelet.conf:5:",
        ),
        (
            "iptables -A OUTPUT -p tcp --dport 6443 -j REJECT",
            "firewall of node w1",
            "-A OUTPUT",
        ),
        (
            "ip route add blackhole 10.77.0.11",
            "no route to 10.77.0.11",
            "blackhole",
        ),
        (
            "sed -i s/10.77.0.11/10.77.0.17/ /etc/kubernetes/kubelet.conf",
            "does not reach the API server",
            "kubelet.conf:5:",
        ),
        (
            "rm /var/lib/kubelet/config.yaml",
            "config.yaml does not exist",
            "--config=",
        ),
    ] {
        with_restart(site, fault);
        site.follow_hint("w1", explains(site, cause).says(place));
        site.evacuate("w1 --repair").expect(0);
    }
    site.sh("w1", KEEP_IMAGES);
    with_restart(site, "rm $(systemctl show -P DropInPaths kubelet)");
    site.admin(&explains(site, "10-kubeadm.conf is missing").printed("ssh "));
    site.sh("w1", RESTORE_UNIT);
    site.sh("cp1", "iptables -I INPUT -s 10.77.0.21 -p tcp --dport 6443 -j DROP");
    site.follow_hint("cp1", &explains(site, "firewall of node cp1"));
    site.sh("w1", FILL_DISK);
    site.follow_hint("w1", explains(site, "the disk at /run is full").says("/run/filler"));
    site.sh("w1", FREE_DISK);
    repair(site).expect(0);
}

pub fn empty_configuration(site: &Site) {
    for write in [":", "echo"] {
        site.sh(
            "w1",
            &format!(
                "{write} >/etc/docker/daemon.json; systemctl restart docker || :
                until journalctl -n 4 -u docker | grep 'too quickly'; do sleep 0.2; done"
            ),
        );
        site.admin(&explains(site, "/etc/docker/daemon.json is empty").printed("ssh "));
        site.evacuate("w1 --repair --yes").expect(0);
    }
    site.sh("w1", START_SITE);
}

/// `--rejoin` refuses first. After a join that was forced and has failed, it keeps the correction of the user.
pub fn rejoin(site: &Site) {
    site.sh("w1", &format!("{REMOVED_FLAG}; systemctl stop kubelet"));
    site.wait_silent("w1");
    let doctor: Ran = site.run("cni-purge doctor --sudo").expect(1);
    assert!(doctor.stdout.starts_with("CRIT C37"));
    site.paste(&doctor.hint("kubectl evacuate"))
        .expect(4)
        .says("--allow-privileged");
    let refused: Ran = site.evacuate(&format!("w1 --rejoin {JOIN}")).expect(3);
    assert_eq!(refused.says("would not help").says("--allow-privileged").stdout, "");

    // Their budget allows no eviction while two of them are not Ready.
    site.admin("kubectl delete pods --field-selector=spec.nodeName=w1 --wait=false");
    let failed: Ran = site.evacuate(&format!("w1 --rejoin {JOIN},Diagnosis")).expect(4);
    assert_eq!(
        failed.stderr.lines().filter(|line| line.starts_with("error:")).count(),
        1
    );
    for noise in ["pods removed", "NotStarted", "--skip-wait", "--uncordon"] {
        failed.says_nothing_of(noise);
    }
    site.follow_hint(
        "w1",
        failed
            .says("state: node/w1 is reset, and has not joined")
            .says("keeps its flags --allow-privileged=true")
            .says("does not know a flag"),
    );
    site.evacuate(&format!("w1 --rejoin {JOIN}")).expect(0);
    assert!(!site.sh("w1", &format!("cat {FLAGS}")).contains("allow-privileged"));
}

/// The new cluster has never started.
pub fn mistaken_init(site: &Site) {
    site.evacuate("w1 --reset --yes").expect(0);
    site.sh(
        "w1",
        "for phase in 'certs all' 'kubeconfig all' 'control-plane all'; do
            kubeadm init phase $phase --kubernetes-version=$(kubeadm version -o short)
        done; mkdir -p /var/lib/etcd/member",
    );
    let refused: Ran = site.run(&site.rejoin_line("w1")).expect(3);
    site.follow_hint("w1", refused.says("the CA of another cluster"));
    site.rejoin("w1");
    site.sh("w1", "cd /root/other-cluster.*; test -s pki/ca.key -a -d member");
}
