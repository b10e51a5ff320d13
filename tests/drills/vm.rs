//! What needs a kernel, a clock and a boot of its own. w1 is a virtual machine.

use testsupport::Ran;

use crate::{
    healthy,
    nodes::{errors::first_hint, reboot::rebooting, reset},
    site::{Site, until},
};

/// It takes memory until little is left. The kubelet can evict no part of a service.
const LEAK: &str = r#"systemd-run -u leak -p OOMScoreAdjust=-1000 perl -e '
    sub left { open my $file, "/proc/meminfo"; /MemAvailable: +(\d+)/ and return $1 while <$file> }
    push @kept, "x" x 4e6 while left() > 190000; sleep'"#;
/// SSH is not tracked, or nothing could read the node.
const FLOOD: &str = r#"iptables -t raw -I PREROUTING -p tcp --dport 22 -j NOTRACK; iptables -t raw -I OUTPUT -p tcp --sport 22 -j NOTRACK
sysctl -w net.netfilter.nf_conntrack_max=300
systemd-run -u flood perl -MIO::Socket::INET -e 'my $server = IO::Socket::INET->new(LocalAddr => "127.0.0.1:7000", Listen => 9);
    while (1) { $client = IO::Socket::INET->new(PeerAddr => "127.0.0.1:7000", Timeout => 1) and push @kept, $client, scalar $server->accept }'
until dmesg | grep 'table full'; do sleep 1; done"#;

impl Site {
    /// On another host, these commands would change this machine.
    #[track_caller]
    fn in_vm(&self, lines: &str) -> String {
        self.sh("w1", &format!("grep -q testbed.vm /proc/cmdline\n{lines}"))
    }

    fn boot_vm(&self) {
        self.in_vm("sync");
        self.cluster.host("w1").power_off();
        self.power_on("w1");
    }
}

/// Without a watch of the budget: after the drill's own boot, pods stay Ready until the kubelet reports again.
fn repair(site: &Site) -> Ran {
    site.run("evacuate w1 --repair --sudo --yes")
}

/// The first line has the cause, and its step is pasted.
#[track_caller]
fn follow_cause(site: &Site, cause: &str, evidence: &str) {
    let ran: Ran = repair(site).expect(4);
    let first: Option<&str> = ran.stderr.lines().find(|line| !line.starts_with("waiting"));
    assert!(first.is_some_and(|line| line.contains(cause)), "{cause:?} is not first");
    // A reboot can end the connection before the command returns.
    let hint: &str = first_hint(ran.says(evidence));
    assert!(
        site.try_follow(hint) || hint.contains("systemctl reboot"),
        "cannot follow {hint}"
    );
}

pub fn healthy(site: &Site) {
    site.in_vm("test -e /sys/fs/cgroup/cgroup.controllers; ipvsadm -Sn | grep 10.96.0.10:53");
    healthy::as_installed(site);
}

pub fn ipvs(site: &Site) {
    // It hangs. Otherwise it would add the Service again within 30 seconds.
    site.in_vm("pkill -STOP -x kube-proxy; ipvsadm -D -u 10.96.0.10:53");
    site.purge("doctor --probe --only=C32")
        .expect(1)
        .says("node w1: IPVS has no real server for the Service 10.96.0.10:53");
    site.follow(&site.cause("--only=C40", "the Service kube-system/kube-dns"));
    site.holds("nodes pods traffic");
}

pub fn swap(site: &Site) {
    site.in_vm("mkswap /dev/vdb; echo '/dev/vdb none swap sw 0 0' >>/etc/fstab");
    site.refuses("w1 --reboot", "/dev/vdb in /etc/fstab");
    site.boot_vm();
    site.in_vm("grep vdb /proc/swaps");
    let repaired: Ran = repair(site).expect(0);
    site.in_vm(&repaired.says("swap is on").printed("sed "));
    site.holds("pods workloads");
    rebooting(site, "w1", || {
        drop(site.incident("evacuate NODE --reboot --sudo", "w1 --yes").expect(0))
    });
    site.in_vm("! grep vdb /proc/swaps");
}

pub fn module(site: &Site) {
    let fix = || site.incident("cni-purge doctor --probe --fix --sudo", "--yes");
    // As a rule of hardening does it.
    site.in_vm(
        "rm /etc/modules-load.d/k8s.conf; rmmod br_netfilter; echo 'install br_netfilter /bin/true' >/etc/modprobe.d/site.conf",
    );
    fix().expect(1).says_nothing_of("Repairs:");
    site.follow(&site.cause("", "/etc/modprobe.d/site.conf:1 keeps it from loading"));
    site.in_vm("rmmod br_netfilter; rm /etc/modules-load.d/pod-network.conf");

    // The last step of each repair fails. Without this pod, the probe would start one, which turns forwarding on.
    site.run_pod("w1");
    site.in_vm(
        "rm /etc/modprobe.d/site.conf /etc/sysctl.d/zz-pod-network.conf; mv /etc/sysctl.d/k8s.conf /root
        chattr +i /etc/sysctl.d; sysctl -w net.ipv4.ip_forward=0",
    );
    assert_eq!(fix().stdout.matches("C16 undone").count(), 2);
    site.in_vm(
        "! grep -r br_netfilter /etc/modules-load.d || exit 1; grep 0 /proc/sys/net/ipv4/ip_forward
        chattr -i /etc/sysctl.d; mv /root/k8s.conf /etc/sysctl.d; sysctl -w net.ipv4.ip_forward=1; rmmod br_netfilter",
    );

    fix().expect(0).says("C16 fixed");
    site.admin("kubectl delete pod/lone");
    site.boot_vm();
    site.in_vm("grep 1 /proc/sys/net/bridge/bridge-nf-call-iptables");
    // Flannel needs more of the time after a boot than the judge has.
    site.holds("nodes pods");
}

pub fn clock(site: &Site) {
    site.in_vm("timedatectl set-ntp false; date -s '-1 day'");
    follow_cause(site, "behind yours", "is not valid there");
    until("the time", || {
        site.in_vm("timedatectl show -p NTPSynchronized").contains("yes")
    });
    repair(site).expect(0).says_nothing_of("clock");
}

pub fn read_only(site: &Site) {
    let before: Option<String> = site.cluster.host("w1").boot_id();
    site.in_vm("sync; echo drill >/sys/fs/ext4/vda/trigger_fs_error");
    follow_cause(site, "the file system at / is read-only", "EXT4-fs error (device vda)");
    until("the next boot", || {
        site.cluster.host("w1").boot_id().is_some_and(|id| Some(id) != before)
    });
    site.holds("nodes");
    repair(site).expect(0);
}

pub fn memory(site: &Site) {
    site.in_vm(LEAK);
    site.admin("kubectl wait --for=condition=MemoryPressure --timeout=170s node/w1");
    follow_cause(site, "of memory are available", "perl in leak.service");
    // The kernel ends this one itself. systemd then stops its unit, so that must not be the unit of SSH.
    site.in_vm(r#"! systemd-run --wait --collect -p OOMScoreAdjust=1000 perl -e 'push @kept, "x" x 4e6 while 1'"#);
    let ran: Ran = repair(site).expect(4);
    ran.says("its memory had run out").says("Out of memory: Killed process");
    let wait: String = ran.hint("kubectl wait");
    site.admin(&format!(
        "{wait}; kubectl delete pods -A --field-selector=status.phase=Failed"
    ));
    site.holds("nodes");
    // The line of the kernel is still there.
    repair(site).expect(0).says_nothing_of("memory");
}

pub fn conntrack(site: &Site) {
    site.in_vm(FLOOD);
    site.cause("", "its table of conntrack is full");
    follow_cause(site, "its table of conntrack is full", "table full, dropping packet");
    site.in_vm("systemctl stop flood; iptables -t raw -F");
    repair(site).expect(0).says_nothing_of("conntrack");
}

pub fn rejoin_after_power_cut(site: &Site) {
    // Files that were written just before the cut come back empty.
    site.in_vm("cd /var/lib/kubelet; : >pki/kubelet-client-current.pem; : >cpu_manager_state; sync");
    site.cluster.host("w1").power_off();
    site.wait_silent("w1");
    site.power_on("w1");
    reset::restoring(site, || {
        site.rejoin("w1").says("node/w1 reset").says("node/w1 uncordoned");
    });
}

/// The pods of a node with these settings end after some minutes.
pub fn cgroup_driver(site: &Site) {
    site.spend("");
    // The change of containerd copies each image, which takes a minute for each 100 MB.
    site.in_vm("ctr -n k8s.io images list -q | grep -E 'calico|etcd|api|controller|scheduler' | xargs -r ctr -n k8s.io images rm");
    site.differ(&["containerd-1"]);
    site.in_vm("sed -i /SystemdCgroup/s/true/false/ /etc/containerd/config.toml");
    site.boot_vm();
    follow_cause(site, "that of containerd is cgroupfs", "SystemdCgroup");
    repair(site).expect(0);
}

pub fn reset(site: &Site) {
    let left = || site.in_vm("ipvsadm -Sn; ipset list -n; ls /sys/class/net | grep ipvs || :");
    site.spend("w1");
    site.incident("evacuate NODE --reset --sudo", "w1 --yes --ssh-host=w1=10.77.0.21")
        .expect(0);
    reset::assert_reset(site, "w1");
    assert_eq!(left(), "");

    // A running kube-proxy deletes the services of other programs itself.
    site.in_vm(
        "ip link add kube-ipvs0 type dummy; ip addr add 10.96.0.1/32 dev kube-ipvs0
        ipvsadm -A -t 10.96.0.1:443 -s rr; ipvsadm -A -t 192.0.2.7:80",
    );
    site.evacuate("w1 --reset --yes --ssh-host=w1=10.77.0.21").expect(0);
    assert_eq!(left(), "-A -t 192.0.2.7:80 -s wlc\n");
}
