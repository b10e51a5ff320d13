//! What holds for every command that changes something.

use std::io::Write as _;

use testsupport::Live;

use crate::{
    network::cilium,
    nodes::images,
    site::{Site, until},
};

const MOVE: &str = "cni-purge calico --replace-with=cilium --sudo --ignore-preflight-errors=Isolation,CalicoPolicies";
const FIX: &str = "cni-purge doctor --fix --only=C02 --sudo";

/// What gives a command work to do, the command, and the answer to its question.
type Row = (fn(&Site), &'static str, &'static str);

const COMMANDS: &[Row] = &[
    (|_| (), "evacuate w1 --delete", "y"),
    (|_| (), "evacuate cp3 --reboot --sudo", "y"),
    (|_| (), "evacuate w1 --shutdown --sudo", "y"),
    (|_| (), "evacuate cp3 --reset --sudo", "cp3"),
    (
        |_| (),
        "evacuate w1 --rejoin --control-plane --ignore-preflight-errors=SystemVerification --sudo",
        "w1",
    ),
    (
        |site| images::add(site, &["old"]),
        "evacuate w1 --prune-images --sudo",
        "y",
    ),
    (stuck_object, "finalize configmap stuck --force-up-to=strip", "y"),
    (|_| (), "etcd-status move-leader", "y"),
    (|_| (), "etcd-status remove cp3", "cp3"),
    (|_| (), "etcd-status add cp4 10.77.0.14 --learner", "y"),
    (|_| (), "etcd-status recover --renew-certs", "y"),
    (|_| (), "etcd-status replace cp3 cp4 10.77.0.14", "y"),
    (|_| (), "etcd-status update cp3 10.77.0.14", "cp3"),
    (
        |site| etcd(site, &["snapshot save guard.db"]),
        "etcd-status snapshot save guard.db",
        "y",
    ),
    (|_| (), "etcd-status recover --from=guard.db", "guard.db"),
    (|site| site.fragment(4), "etcd-status defrag", "y"),
    (
        |site| etcd(site, &["add cp4 10.77.0.14 --learner"]),
        "etcd-status recover",
        "y",
    ),
    (learner, "etcd-status promote cp3", "y"),
    (|site| etcd(site, &["promote cp3"]), "cni-purge calico --sudo", "y"),
    (
        |site| drop(site.sh("w1", "iptables -N FLANNEL-FWD")),
        "cni-purge flannel --nodes-only --sudo",
        "y",
    ),
    (|_| (), "cni-purge flannel --rescue --sudo", "y"),
    (cilium::prepare, MOVE, "y"),
    (
        |site| drop(site.sh("cp2", "mkdir /etc/cni/bin; mv /opt/cni/bin/portmap /etc/cni/bin")),
        FIX,
        "y",
    ),
];

/// While a member is no voter, the kubelet beside it has no API server, and a controller taints its node.
const OBJECTS: &str = r#"kubectl get nodes,daemonsets,ippools -A -o jsonpath='{range .items[*]}{.metadata.uid} {.metadata.labels} {.spec}{"\n"}{end}' >objects
sed -E 's/,\{"effect":"\w+","key":"node.kubernetes.io.(unreachable|not-ready)"[^}]*\}//g' objects
kubectl get pods,configmaps -o jsonpath='{.items[*].metadata.uid}'; kubectl -n kube-public get leases -o name
find . -maxdepth 1 -name 'guard.db*' -printf '%i\n'; find $XDG_STATE_HOME -path '*/machines/*'"#;
const FILES: &str = r"cat /proc/sys/kernel/random/boot_id; ctr -n k8s.io images ls -q; iptables-save | grep -c FLANNEL || :
find /etc/kubernetes /opt/cni/bin /etc/cni/net.d/*.conflist /var/lib/etcd/member/snap/db ! -type d -printf '%i %p\n' || :";
const ETCD: &str = "etcdctl member list; etcdctl role list; etcdctl endpoint status -w fields | grep '^.Leader'";

fn etcd(site: &Site, commands: &[&str]) {
    for command in commands {
        site.etcd(&format!("{command} --confirm=cp3")).expect(0);
    }
}

fn learner(site: &Site) {
    etcd(site, &["recover", "remove cp3", "add cp3 --learner"]);
    until("the learner", || {
        site.etcd("promote cp3 --dry-run=client").code == Some(0)
    });
}

fn stuck_object(site: &Site) {
    site.cluster.apply("{\"apiVersion\": \"v1\", \"kind\": \"ConfigMap\", \"metadata\": {\"name\": \"stuck\", \"finalizers\": [\"example.com/x\"]}}");
    site.admin("kubectl delete configmap stuck --wait=false");
}

fn state(site: &Site) -> Vec<String> {
    let all: String = site
        .nodes
        .iter()
        .map(|node| site.sh(node, FILES))
        .chain([site.admin(OBJECTS), site.sh("cp1", ETCD)])
        .collect();
    all.lines().map(str::to_owned).collect()
}

/// On a terminal of 80 columns. The process is stopped at its question, and wakes with both the answer and SIGINT.
fn agree_and_interrupt(site: &Site, line: &str, answer: &str) {
    let (input, mut keyboard) = std::io::pipe().unwrap();
    let mut terminal = site.shell(r#"exec script -qfc 'stty cols 80 rows 50; sh -c "$LINE"; echo code=$?' guard.out"#);
    // A job in the background ignores SIGINT, and its children inherit that.
    let line: String = format!("echo $$ >guard.pid; exec env --default-signal=INT kubectl {line}");
    terminal.env("LINE", line).stdin(input);
    let screen = site.cluster.dir().join("guard.out");
    std::fs::write(&screen, "").unwrap();
    let mut live = Live::start(terminal);
    until("the question", || {
        assert!(live.is_running(), "{}", live.said());
        let text: String = std::fs::read_to_string(&screen).unwrap();
        text.ends_with(": ") && text.contains(if answer == "y" { "(y/N)" } else { "Type" })
    });
    site.admin("kill -STOP $(cat guard.pid)");
    writeln!(keyboard, "{answer}").unwrap();
    site.admin("kill -INT $(cat guard.pid); kill -CONT $(cat guard.pid)");
    eprintln!("on a terminal:\n{}", live.finish().says("code=130").stdout);
}

pub fn every_command(site: &Site) {
    site.spend("");
    for (prepare, line, answer) in COMMANDS {
        let line: String = line
            .strip_prefix("etcd-status ")
            .map_or_else(|| (*line).to_owned(), |args| site.etcd_line(args));
        prepare(site);
        let before: Vec<String> = state(site);
        // doctor reports the problem that it has not repaired.
        let ran = site.run(&format!("{line} --dry-run=client --yes"));
        assert!(ran.code == Some(i32::from(line == FIX)), "{}", ran.text());
        // With this flag, finalize would not ask.
        agree_and_interrupt(site, &line.replace(" --force-up-to=strip", ""), answer);
        let after: Vec<String> = state(site);
        assert!(
            before == after,
            "{line}: {:?}",
            before.iter().zip(&after).find(|(old, new)| old != new)
        );
    }
    one_run_has_the_network(site);
}

/// The first run is stopped while it has the lock.
fn one_run_has_the_network(site: &Site) {
    let first = Live::start(site.command(&format!("{FIX} --yes")));
    let holder: String = site.admin("until kubectl -n kube-public get lease kubectl-upkeep-pod-network-lock -o jsonpath={.spec.holderIdentity}; do :; done");
    first.signal("STOP");
    for line in [FIX, MOVE, "cni-purge flannel --rescue --sudo"] {
        site.run(&format!("{line} --yes"))
            .expect(3)
            .says("cannot get the lock pod-network")
            .says(&holder);
    }
    drop(first);
    site.run(&format!("{FIX} --yes")).expect(0).says("C02 fixed");
}
