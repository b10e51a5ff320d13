//! How the etcdctl commands of the hints can be run.

use upkeep::ui::{command, quoted};

use super::rows::{Row, State, is_plain};
use crate::facts::{Facts, Layout, Machine, Pod};

/// Where etcdctl runs.
#[derive(Clone, Copy)]
enum Place {
    /// In the pod, through the API server.
    Pod,
    /// In the container, from its node.
    Container,
    /// On the node itself.
    Node,
}

/// A line for the shell, after which the commands work: it sets the variables of etcdctl, or defines an alias that runs
/// etcdctl in the pod of a member that answers. Nothing if the environment has the variables.
pub fn etcdctl(facts: &Facts, rows: &[Row]) -> Option<String> {
    let credentials = &facts.credentials;
    if !credentials.exports.is_empty() {
        return Some(command("export", credentials.exports.iter().map(String::as_str)));
    }
    if credentials.certificate.is_some() {
        return None;
    }
    let in_state = |answers: fn(State) -> bool| rows.iter().filter(move |row| answers(row.state));
    let rows = in_state(State::works).chain(in_state(|state| state == State::Unhealthy));
    let mut pods = rows.filter_map(|row| row.pod.as_ref());
    pods.find_map(|pod| alias(pod, place(facts, pod)))
}

fn place(facts: &Facts, pod: &Pod) -> Place {
    if matches!(pod.layout, Layout::K3s | Layout::Systemd) {
        return Place::Node;
    }
    if facts.kubernetes.is_some() {
        return Place::Pod;
    }
    let mut machines = facts.machines.iter().filter(|machine| machine.node == pod.node);
    let has_only_etcdctl = |machine: &Machine| machine.local.as_ref().is_ok_and(|local| local.has_only_etcdctl);
    match machines.any(has_only_etcdctl) {
        true => Place::Node,
        false => Place::Container,
    }
}

/// The flags of a pod are text that its node has written.
fn alias(pod: &Pod, place: Place) -> Option<String> {
    let file = |flag: &str| pod.flag(flag).filter(|file| is_plain(file));
    let (ca, certificate, key) = (file("trusted-ca-file")?, file("cert-file")?, file("key-file")?);
    if !is_plain(&pod.name) || !is_plain(&pod.node) {
        return None;
    }
    let etcdctl = format!("etcdctl --cacert={ca} --cert={certificate} --key={key}");
    let here = format!("# on node {}, as root", pod.node);
    Some(match place {
        Place::Pod => {
            let exec = command("kubectl exec", ["-n", "kube-system", &pod.name, "--"]);
            format!("alias etcdctl={}", quoted(&format!("{exec} {etcdctl}")))
        }
        Place::Container if pod.layout == Layout::Rke2 => {
            let crictl = "/var/lib/rancher/rke2/bin/crictl --config=/var/lib/rancher/rke2/agent/etc/crictl.yaml";
            format!("alias etcdctl='{crictl} exec $({crictl} ps -q --name etcd) {etcdctl}'    {here}")
        }
        Place::Container => format!("alias etcdctl='crictl exec $(crictl ps -q --name etcd) {etcdctl}'    {here}"),
        Place::Node => format!("alias etcdctl='{etcdctl}'    {here}"),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn etcdctl_runs_where_its_certificates_are() {
        let mut pod = Pod {
            name: "etcd-cp1".to_owned(),
            node: "cp1".to_owned(),
            command: [
                "--trusted-ca-file=/ca.crt",
                "--cert-file=/server.crt",
                "--key-file=/server.key",
            ]
            .map(str::to_owned)
            .to_vec(),
            ..Pod::default()
        };
        let etcdctl = "etcdctl --cacert=/ca.crt --cert=/server.crt --key=/server.key'";
        let wanted = format!("alias etcdctl='kubectl exec -n kube-system etcd-cp1 -- {etcdctl}");
        assert_eq!(alias(&pod, Place::Pod), Some(wanted));
        let wanted =
            format!("alias etcdctl='crictl exec $(crictl ps -q --name etcd) {etcdctl}    # on node cp1, as root");
        assert_eq!(alias(&pod, Place::Container), Some(wanted));
        let wanted = format!("alias etcdctl='{etcdctl}    # on node cp1, as root");
        assert_eq!(alias(&pod, Place::Node), Some(wanted));
        pod.node = "$(id)".to_owned();
        assert_eq!(alias(&pod, Place::Container), None);
    }
}
