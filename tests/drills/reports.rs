//! Faults from public reports, played for a user who has no record, and who only follows what the plugins print.

use std::{
    env,
    time::{Duration, Instant},
};

use serde_json::Value;
use testsupport::Ran;

use crate::{
    mutate::network::follow_doctor,
    nodes::errors::first_hint,
    site::{Site, until},
};

/// A user asks again while the screen has no problem, and says that something is starting. A node may start for two minutes.
const STARTING: Duration = Duration::from_secs(150);

/// A place is a node, `all` for each node, or `admin` for the machine of the user.
type Steps = &'static [(&'static str, &'static str)];

struct Report {
    name: &'static str,
    /// Whether it needs Flannel and Docker, or else Calico and containerd.
    is_old: bool,
    fault: Steps,
    /// It also works after the plugins have repaired the fault.
    undo: Steps,
}

const RESTART_FLANNEL: (&str, &str) = ("admin", "kubectl delete pods -A -l app=flannel --grace-period=2");
const RESTART_DNS: (&str, &str) = ("admin", "kubectl delete pods -A -l k8s-app=kube-dns --grace-period=2");
const RESTART_PROXY: (&str, &str) = (
    "admin",
    "kubectl delete pods -A -l k8s-app=kube-proxy --field-selector=spec.nodeName=w1 --grace-period=2",
);
const KILL_SCHEDULER: (&str, &str) = ("cp1", "pkill -KILL -x kube-scheduler || :; systemctl restart kubelet");

const REPORTS: [Report; 15] = [
    // https://github.com/flannel-io/flannel/issues/2039
    Report {
        name: "unwatched-cni-folder",
        is_old: false,
        fault: &[("w1", "cp -a /etc/cni/net.d /root; rm -r /etc/cni/net.d; sleep 5; cp -a /root/net.d /etc/cni")],
        undo: &[("w1", "rm -r /root/net.d; systemctl restart containerd")],
    },
    // https://github.com/supergiant/control/issues/949
    Report {
        name: "disabled-kubelet",
        is_old: true,
        fault: &[("w1", "systemctl disable --now kubelet")],
        undo: &[("w1", "systemctl enable --now kubelet")],
    },
    // https://github.com/kubernetes/kubernetes/issues/9580
    Report {
        name: "lost-overlay-route",
        is_old: true,
        fault: &[("w1", "ip route flush dev flannel.1")],
        undo: &[RESTART_FLANNEL],
    },
    // https://github.com/kubernetes/kubernetes/issues/51885
    Report {
        name: "unapproved-certificate",
        is_old: false,
        fault: &[("w1", "echo 'serverTLSBootstrap: true' >>/var/lib/kubelet/config.yaml; systemctl restart kubelet")],
        undo: &[("w1", "sed -i /^serverTLSBootstrap/d /var/lib/kubelet/config.yaml; systemctl restart kubelet")],
    },
    // https://github.com/projectcalico/calico/issues/808
    Report {
        name: "no-outgoing-nat",
        is_old: false,
        fault: &[("admin", "kubectl patch ippools.crd.projectcalico.org default-ipv4-ippool --type=merge -p 'spec: {natOutgoing: false}'")],
        undo: &[("admin", "kubectl patch ippools.crd.projectcalico.org default-ipv4-ippool --type=merge -p 'spec: {natOutgoing: true}'")],
    },
    // https://zhangguanzhang.github.io/2021/08/24/cni-plugins-bridge-err/
    Report {
        name: "detached-pods",
        is_old: true,
        fault: &[("all", "for link in $(ls /sys/class/net/cni0/brif); do ip link set $link nomaster; done")],
        undo: &[("all", "for link in $(ls /sys/class/net | grep ^veth); do [ -e /sys/class/net/$link/master ] || ip link set $link master cni0; done")],
    },
    // https://zhangguanzhang.github.io/2021/08/25/flannel-a-host-net-tmout/
    Report {
        name: "closed-vxlan",
        is_old: true,
        fault: &[("w1", "iptables -I INPUT -p udp --dport 8472 -j DROP")],
        undo: &[("w1", "iptables -S INPUT | grep 8472 | sed 's/^-A/-D/' | xargs -rL 1 iptables")],
    },
    // https://zhangguanzhang.github.io/2021/08/27/k8s-runxtables.lock/
    Report {
        name: "lock-is-folder",
        is_old: false,
        fault: &[("w1", "rm -f /run/xtables.lock; mkdir /run/xtables.lock"), RESTART_PROXY],
        undo: &[("w1", "rmdir /run/xtables.lock || :"), RESTART_PROXY],
    },
    // https://zhangguanzhang.github.io/2022/06/03/container-not-forward/
    Report {
        name: "bridge-forwards-nothing",
        is_old: true,
        fault: &[("w1", "sysctl -w net.ipv4.conf.default.forwarding=0 net.ipv4.conf.cni0.forwarding=0")],
        undo: &[("w1", "sysctl -w net.ipv4.conf.default.forwarding=1 net.ipv4.conf.cni0.forwarding=1")],
    },
    // https://github.com/kubernetes/kubernetes/issues/65863
    Report {
        name: "no-kubelet-config",
        is_old: true,
        fault: &[("w1", "mv /var/lib/kubelet/config.yaml /opt/drill; systemctl restart kubelet")],
        undo: &[("w1", "mv /opt/drill/config.yaml /var/lib/kubelet; systemctl reset-failed; systemctl restart kubelet")],
    },
    // https://github.com/kubernetes/kubernetes/issues/57280
    Report {
        name: "leaked-addresses",
        is_old: true,
        fault: &[(
            "w1",
            r#"sleep 10; cd /var/lib/cni/networks/cbr0; . /run/flannel/subnet.env
            for n in $(seq 2 254); do f=${FLANNEL_SUBNET%.*}.$n; [ -e $f ] || printf '%064x\r\neth0' $n >$f; done; touch -d yesterday *"#,
        )],
        undo: &[("w1", "grep -rl ^00000000 /var/lib/cni/networks/cbr0 | xargs -r rm")],
    },
    // https://github.com/kelseyhightower/kubernetes-the-hard-way/issues/462
    Report {
        name: "scheduler-without-user",
        is_old: false,
        fault: &[
            ("cp1", "cd /etc/kubernetes; cp -p scheduler.conf /opt/drill; kubectl --kubeconfig=scheduler.conf config unset users"),
            KILL_SCHEDULER,
        ],
        undo: &[("cp1", "mv /opt/drill/scheduler.conf /etc/kubernetes"), KILL_SCHEDULER],
    },
    // https://github.com/coredns/coredns/issues/5764
    Report {
        name: "no-name-server",
        is_old: false,
        fault: &[("all", "cp /etc/resolv.conf /opt/drill; : >/etc/resolv.conf"), RESTART_DNS],
        undo: &[("all", "cat /opt/drill/resolv.conf >/etc/resolv.conf"), RESTART_DNS],
    },
    // https://zhangguanzhang.github.io/2020/07/23/fs-error-fix-k8s-master/
    Report {
        name: "damaged-database",
        is_old: false,
        fault: &[(
            "w1",
            "systemctl stop containerd; cd /var/lib/containerd; rm -rf damaged.*; cp -p io.*.bolt/meta.db /opt/drill
            dd if=/dev/urandom of=$(ls io.*.bolt/meta.db) bs=4096 seek=2 count=64 conv=notrunc; systemctl start --no-block containerd",
        )],
        undo: &[(
            "w1",
            "cd /var/lib/containerd; ls -d damaged.* || { systemctl stop containerd; cp -p /opt/drill/meta.db io.*.bolt; systemctl start containerd; }",
        )],
    },
    // https://github.com/flannel-io/flannel/issues/728
    Report {
        name: "no-pod-cidr",
        is_old: true,
        fault: &[
            (
                "cp1",
                "cd /etc/kubernetes/manifests; cp -p kube-controller-manager.yaml /opt/drill
                sed -i '/--allocate-node-cidrs/d; /--cluster-cidr/d' kube-controller-manager.yaml
                while pgrep -f allocate-node-cidr[s]= -a | grep -v 'sh -ec'; do sleep 1; done",
            ),
            ("admin", "kubectl delete node w2"),
            ("w2", "systemctl restart kubelet"),
            RESTART_FLANNEL,
        ],
        undo: &[("cp1", "cp /opt/drill/kube-controller-manager.yaml /etc/kubernetes/manifests"), RESTART_FLANNEL],
    },
];

/// `REPORT` can name some of them.
pub fn play(site: &Site) {
    let names: String = env::var("REPORT").unwrap_or_default();
    let is_chosen = |report: &&Report| names.is_empty() || names.split(' ').any(|name| name == report.name);
    let mut unsolved: Vec<&str> = Vec::new();
    site.may_change("Node/|Pod/|IPPool/");
    assert!(site.network_faults(60).is_empty());
    for report in REPORTS.iter().filter(|one| one.is_old == site.is_old).filter(is_chosen) {
        eprintln!("\n== {}", report.name);
        make(site, report.fault);
        let result: &str = match site.network_faults(5).is_empty() {
            true => "harmless",
            // No node knows the address of a name server any more.
            false if report.name == "no-name-server" => {
                until("the cause", || {
                    site.upkeep("upkeep --sudo").stdout.contains("has no name server")
                });
                "named"
            }
            false if follow_upkeep(site) && site.network_faults(60).is_empty() => "solved",
            false => "unsolved",
        };
        eprintln!("\nreport {}: {result}", report.name);
        if !["solved", "named"].contains(&result) {
            unsolved.push(report.name);
        }
        make(site, report.undo);
        assert!(site.network_faults(180).is_empty(), "the cluster does not return");
    }
    assert_eq!(unsolved, [""; 0]);
}

fn make(site: &Site, steps: Steps) {
    for (place, lines) in steps {
        match *place {
            "admin" => drop(site.admin(lines)),
            "all" => drop(site.on_each(&["cp1", "w1", "w2"], lines)),
            node => drop(site.sh(node, lines)),
        }
    }
}

/// Runs its last line, and the first step of a plugin that cannot repair the fault. Returns whether they have succeeded.
fn follow_upkeep(site: &Site) -> bool {
    let began = Instant::now();
    let screen: Ran = loop {
        let ran: Ran = site.upkeep("upkeep --sudo");
        if ran.code == Some(1) || !ran.stdout.contains("\nstarting ") || began.elapsed() > STARTING {
            break ran;
        }
    };
    let mut command = site.command("upkeep --sudo -o json");
    site.use_state_of_upkeep(&mut command);
    let overview: Value = testsupport::Live::start(command).finish().json();
    let line: &str = overview["next"][0]["command"].as_str().unwrap_or_default();
    // It says that traffic is untested.
    if screen.code == Some(0) || line.contains("cni-purge doctor") {
        return follow_doctor(site);
    }
    if !line.contains(" --repair") && !line.contains("etcd-status recover") {
        let has_succeeded: bool = site.try_hints(&overview["next"]);
        // The test hosts have no registry from which to pull their images again.
        if line.ends_with("systemctl reboot") {
            site.await_boot("w1");
            site.pull_images("w1");
            site.admin("kubectl delete pods -A --field-selector=spec.nodeName=w1 --grace-period=1");
            return true;
        }
        return has_succeeded;
    }
    let ran: Ran = site.paste(&format!("{line} --yes"));
    ran.code == Some(0) || site.try_step("w1", first_hint(&ran))
}
