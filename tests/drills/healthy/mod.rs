//! Healthy clusters that differ from ours. No command may give a false alarm there, or change anything.

pub mod kubespray;

use std::env;

use testsupport::{Live, Ran};

use crate::{overview::longer_run, site::Site};

/// The checks of the judge which show that a difference is harmless. After a boot, pods without a sandbox stay Ready until
/// the kubelet reports again, so `workloads` comes after the start of new pods.
const WORKS: &str = "etcd api nodes pods workloads traffic outside";

const STATUS: &str = "etcd-status";
const REBOOT: &str = "evacuate w1 --reboot --sudo --dry-run=client";
const DOCTOR: &str = "cni-purge doctor --sudo --probe --fix --yes";

/// The processes and files that a repair would change.
const STATE: &str = "systemctl show -p MainPID -p UnitFileState kubelet containerd etcd k3s k3s-agent
pgrep -x 'etcd|kube-apiserver|kube-controller|kube-scheduler|kube-proxy' || :
find /etc/kubernetes /etc/rancher /etc/containerd /etc/sysctl.d /etc/cni/net.d/*list /var/lib/kubelet/*.* 2>/dev/null -type f -printf '%p %T@\\n' | sort";
const PODS: &str = "kubectl get pods,daemonsets -A -l '!judge,!kubectl-upkeep/run' \
    -o jsonpath='{range .items[*]}{.metadata.uid} {.metadata.generation}{\"\\n\"}{end}'";

/// A function of `differences.sh`.
struct Difference {
    name: &'static str,
    /// The nodes that `--repair` examines.
    nodes: &'static str,
    /// The checks of the judge.
    works: &'static str,
    hides: Hidden,
}

/// What a command rightly calls unread, or refuses.
#[derive(Clone, Copy)]
enum Hidden {
    Nothing,
    /// The API server does not lead to it, so the status without SSH is `UNKNOWN`.
    Etcd,
    /// The same, and upkeep rightly warns that `kubectl logs` fails.
    Kubelets,
    /// Policies deny the packets of the probe.
    Traffic,
    /// The API server denies the pods that would replace those of w1, and the pod that tests a node.
    NewPods,
}

impl Hidden {
    fn explains(self, line: &str, ran: &Ran) -> bool {
        match self {
            Self::Nothing => false,
            Self::Etcd => line == STATUS && ran.stdout.starts_with("UNKNOWN") && !ran.stdout.contains("CRIT"),
            Self::Kubelets => {
                let is_only_problem: bool = ran.stdout.contains(" 1 problem") && ran.stdout.contains("not approved");
                Self::Etcd.explains(line, ran) || is_only_problem
            }
            Self::Traffic => line == DOCTOR && ran.code == Some(4) && finding(ran).is_none(),
            Self::NewPods => {
                let code: i32 = if line == REBOOT { 3 } else { 4 };
                let reasons: [&str; 2] = ["Pod Security forbids", "denies a replacement"];
                ran.code == Some(code) && reasons.iter().any(|reason| ran.stderr.contains(reason))
            }
        }
    }
}

const fn on(nodes: &'static str, name: &'static str) -> Difference {
    Difference {
        name,
        nodes,
        works: WORKS,
        hides: Hidden::Nothing,
    }
}

const OTHERS: [Difference; 15] = [
    on("w1", "old-iptables"),
    on("w1", "resolved"),
    on("w1", "networkd"),
    on("w1", "network-manager"),
    on("w1", "ufw"),
    on("w1", "firewalld"),
    on("cp1 w1", "no-ss"),
    on("w2", "containerd-1"),
    Difference {
        // A new pod, or a command in one, takes longer than the judge waits.
        works: "etcd api nodes",
        ..on("w1", "slow-worker")
    },
    on("cp1", "slow-logins"),
    Difference {
        works: "etcd api nodes workloads pods",
        hides: Hidden::Kubelets,
        ..on("cp1 w1", "pending-certificates")
    },
    on("cp1 w1", "strict-tls"),
    on("cp1 w1", "no-anonymous"),
    Difference {
        hides: Hidden::Traffic,
        ..on("w1", "default-deny")
    },
    Difference {
        hides: Hidden::NewPods,
        ..on("w1", "restricted-pods")
    },
];

const KUBESPRAY: [Difference; 6] = [
    on("cp1 w1", "kubespray-folders"),
    on("cp1 w1", "kubespray-kubelet"),
    on("w1", "kubespray-no-kubectl"),
    on("cp1 w1", "kubespray-proxy"),
    on("w1", "kubespray-dns-cache"),
    Difference {
        hides: Hidden::Etcd,
        ..on("cp1", "kubespray-etcd")
    },
];

impl Site {
    pub fn differ(&self, args: &[&str]) {
        let script = self.cluster.script("../../drills/healthy/differences.sh", args);
        let ran: Ran = Live::start(script).finish();
        eprintln!("\n== {}, after {:.1?}", args.join(" "), ran.took);
        ran.expect(0);
    }

    fn state(&self) -> Vec<String> {
        let nodes = self.nodes.iter().map(|node| self.sh(node, STATE));
        nodes.chain([self.admin(PODS)]).collect()
    }
}

/// `DIFFERENCE` can name some of them. All run before the drill fails, so that one run shows each false alarm.
pub fn each_difference(site: &Site) {
    site.spend("");
    let chosen: String = env::var("DIFFERENCE").unwrap_or_default();
    let is_chosen = |one: &&Difference| chosen.is_empty() || chosen.split(' ').any(|name| name == one.name);
    let all: Vec<&Difference> = OTHERS.iter().chain(&KUBESPRAY).filter(is_chosen).collect();
    assert!(!all.is_empty(), "there is no difference {chosen}");
    let mut alarms: Vec<String> = Vec::new();
    // Each difference then meets the records that the commands have saved before it.
    site.keep_records();
    site.save_records();
    for difference in all {
        site.differ(&[difference.name]);
        site.holds(difference.works);
        let found: Vec<String> = false_alarms(site, difference);
        eprintln!("\n== {}: {} false alarms", difference.name, found.len());
        alarms.extend(found.iter().map(|alarm| format!("{}: {alarm}", difference.name)));
        site.differ(&[difference.name, "undo"]);
    }
    site.accept_setup();
    assert!(alarms.is_empty(), "{}", alarms.join("\n"));
}

/// The cluster without a difference.
pub fn as_installed(site: &Site) {
    let has_etcd: bool = site.control_plane().len() > 1;
    let plain = Difference {
        hides: if has_etcd { Hidden::Etcd } else { Hidden::Nothing },
        ..on("cp1 w1", "none")
    };
    site.keep_records();
    assert_eq!(false_alarms(site, &plain), Vec::<String>::new());
}

fn false_alarms(site: &Site, difference: &Difference) -> Vec<String> {
    let before: Vec<String> = site.state();
    let nodes: &str = difference.nodes;
    let lines: [&str; 10] = [
        "upkeep",
        "upkeep --sudo",
        STATUS,
        "etcd-status --sudo",
        "etcd-status recover --sudo --yes",
        &format!("evacuate {nodes} --repair --sudo --dry-run=client"),
        &format!("evacuate {nodes} --repair --sudo --yes"),
        REBOOT,
        "cni-purge list --sudo",
        DOCTOR,
    ];
    let mut alarms: Vec<String> = Vec::new();
    for line in lines {
        let mut ran: Ran = site.run(line);
        if let Some(longer) = longer_run(&ran) {
            ran = site.paste(longer);
        }
        let alarm: Option<String> =
            finding(&ran).or((ran.code != Some(0)).then(|| format!("exit code {:?}", ran.code)));
        if let Some(alarm) = alarm.filter(|_| !difference.hides.explains(line, &ran)) {
            alarms.push(format!("{line}: {alarm}"));
        }
    }
    if site.state() != before {
        alarms.push("a command has changed a process, a file or a pod".to_owned());
    }
    alarms
}

/// The first one above the level of a note.
fn finding(ran: &Ran) -> Option<String> {
    let is_alarm = |line: &&str| line.starts_with("WARN ") || line.starts_with("CRIT ");
    ran.text().lines().find(is_alarm).map(str::to_owned)
}
