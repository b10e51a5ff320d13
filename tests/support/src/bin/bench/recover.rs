//! Compares `recover` with a script that knows the cause, and counts the programs that one diagnosis starts.

use std::process::Command;

use testsupport::Live;

use super::known::{Incident, Operator, Versions};

const COPIED_CERTIFICATES: Incident = Incident {
    title: "copied certificates on one of three nodes",
    fault: COPY,
    command: "recover --yes",
    script: SCRIPT,
};

/// cp3 gets all certificates of cp1, and its servers start with them.
const COPY: &str = "on 11 tar -cC /etc/kubernetes/pki . | on 13 tar -xC /etc/kubernetes/pki
on 13 'systemctl stop kubelet; pkill -KILL -x \"etcd|kube-apiserver\"; systemctl start kubelet; until pgrep -x etcd; do sleep 0.5; done'";

/// The steps of `recover` and its proof that each API server and each member works, without a diagnosis or a backup.
const SCRIPT: &str = r#"on 13 'cd /etc/kubernetes/pki; rm apiserver.crt apiserver.key etcd/peer.* etcd/server.*
    version=--kubernetes-version=$(kubeadm version -o short)
    kubeadm init phase certs apiserver --control-plane-endpoint=10.77.0.1:6443 --service-cidr=10.96.0.0/16 $version
    for name in etcd-peer etcd-server; do kubeadm init phase certs $name $version; done
    until curl -fsm 3 --noproxy 127.0.0.1 http://127.0.0.1:2381/readyz; do sleep 0.5; done
    systemctl stop kubelet; pkill -KILL -x kube-apiserver || :; systemctl start kubelet'
until "$KUBECTL" --server=https://10.77.0.13:6443 --request-timeout=4s get --raw /readyz; do sleep 0.5; done
for number in 11 12 13; do
    "$KUBECTL" --server=https://10.77.0.$number:6443 get --raw /readyz
    on $number 'curl -fsm 3 --noproxy 127.0.0.1 http://127.0.0.1:2381/readyz'
done
"$KUBECTL" label --overwrite namespace default written=$$"#;

/// `$1` is the plugin, and the other arguments are its flags.
const COUNT: &str = r#"plugin=$1; shift; log=$HOME/programs
strace -f -qq -z -e trace=execve -e signal=none -o $log $(pgrep -f '^sshd.*listener' | sed 's/^/-p /') & sleep 1
"$plugin" cp1 --repair --dry-run=client "$@" >&2; kill $!; wait; grep -c 'execve(' $log"#;

pub fn recover(etcd_status: Versions, evacuate: Versions) {
    let Some(operator) = Operator::of("three") else {
        return;
    };
    println!("| one diagnosis of a control plane node | programs |\n|---|---|");
    for (name, plugin) in [("now", Some(evacuate.0)), ("before", evacuate.1)] {
        if let Some(plugin) = plugin.filter(|_| Command::new("strace").arg("-V").output().is_ok()) {
            let mut command: Command = operator.shell(COUNT);
            command.arg(plugin).args(operator.cluster.ssh_flags());
            println!("| {name} | {} |", Live::start(command).finish().expect(0).stdout.trim());
        }
    }
    operator.compare(&COPIED_CERTIFICATES, etcd_status);
}
