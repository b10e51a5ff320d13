//! The commands of installers other than kubeadm, and of programs that manage the members.

use std::collections::BTreeSet;

use upkeep::{
    hint::{Hints, as_root, on_node, on_nodes, run, say},
    installer::{Job, KUBESPRAY},
    ui::{command, quoted},
};

use super::{Row, host};
use crate::facts::{Facts, Layout};

/// A program that adds and removes members. It would undo or misread a change by others.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Owner {
    /// `k3s`, `rke2`.
    Distribution(&'static str),
    /// The namespaces and names of the Machines, by node.
    ClusterApi(Vec<(String, (String, String))>),
    Talos,
    /// Its name.
    Operator(String),
}

impl Owner {
    pub fn of(facts: &Facts, rows: &[Row]) -> Option<Self> {
        if let Some(bundle) = facts.layout().distribution() {
            return Some(Self::Distribution(bundle.program));
        }
        let nodes = || {
            facts
                .kubernetes
                .iter()
                .flat_map(|kubernetes| kubernetes.control_planes.iter().flatten())
        };
        let machines: Vec<(String, (String, String))> = nodes()
            .filter_map(|node| Some((node.name.clone(), node.machine.clone()?)))
            .collect();
        if !machines.is_empty() {
            return Some(Self::ClusterApi(machines));
        }
        let mut flags = facts
            .samples
            .iter()
            .filter_map(|sample| sample.vars())
            .flat_map(|vars| &vars.cmdline);
        if flags.any(|flag| flag.contains("=/system/secrets/etcd/")) {
            return Some(Self::Talos);
        }
        let pods = || rows.iter().filter_map(|row| row.pod.as_ref());
        let mut hosts = rows
            .iter()
            .flat_map(|row| &row.member.peer_urls)
            .filter_map(|url| host(url));
        let name = match pods().find_map(|pod| pod.owner.as_deref()) {
            Some(owner) => owner,
            None if pods().any(|pod| pod.name.starts_with("etcd-manager-")) => "the etcd-manager of kOps",
            None if hosts.any(|host| host.ends_with(".svc") || host.contains(".svc.")) => "the controller of its pods",
            None => return None,
        };
        Some(Self::Operator(name.to_owned()))
    }

    pub fn name(&self) -> &str {
        match self {
            Self::Distribution(program) => program,
            Self::ClusterApi(_) => "Cluster API",
            Self::Talos => "Talos",
            Self::Operator(name) => name,
        }
    }

    /// How to change the members.
    pub fn hint(&self, node: Option<&str>) -> Hints {
        match self {
            Self::Distribution(program) => run(
                "to remove a member for good",
                command("kubectl delete", [format!("node/{}", node.unwrap_or("NODE")).as_str()]),
            )
            .and(as_root(
                "to add one, on its node",
                format!("{program} server --server=URL --token=TOKEN"),
            )),
            Self::ClusterApi(machines) => {
                let machine = machines.iter().find(|(name, _)| Some(name.as_str()) == node);
                let (namespace, name) =
                    machine.map_or(("NAMESPACE", "MACHINE"), |(_, (namespace, name))| (namespace, name));
                run(
                    "to replace a member, run in the management cluster",
                    format!(
                        "kubectl delete {} -n {}",
                        quoted(&format!("machine/{name}")),
                        quoted(namespace)
                    ),
                )
                .and("to change their number, scale the KubeadmControlPlane")
            }
            Self::Talos => run("to remove a member", "talosctl etcd remove-member ID")
                .and("a new control plane node joins by itself"),
            Self::Operator(name) => say(format!("change the number of replicas in the settings of {name}")),
        }
    }
}

/// How to get new certificates.
pub fn certificates(layout: Layout) -> Hints {
    match layout.distribution() {
        Some(bundle) => as_root("on that node", bundle.renewal(Some("etcd"))),
        None => {
            let hint: &str = "issue a new certificate with the tool that installed etcd";
            by_playbook(layout, Job::RenewEtcd).map_or_else(|| say(hint), |how| say(hint).and(how))
        }
    }
}

/// The same if the nodes are known.
pub fn certificates_on(layout: Layout, nodes: &BTreeSet<&str>) -> Hints {
    let Some(bundle) = layout.distribution() else {
        return certificates(layout);
    };
    let names: Vec<String> = nodes.iter().map(|node| (*node).to_owned()).collect();
    let order: &str = if names.len() > 1 { "one after another" } else { "" };
    on_nodes(&names, bundle.renewal(Some("etcd"))).prefixed(order)
}

/// Most units of etcd come from Kubespray. The hint names it, so that other users can ignore it.
fn by_playbook(layout: Layout, job: Job) -> Option<Hints> {
    KUBESPRAY.hint(&[job], "").filter(|_| layout == Layout::Systemd)
}

/// How to find out why a member does not work. It changes nothing.
pub fn logs(layout: Layout) -> Hints {
    match layout.installer() {
        Some(installer) => say("keep its data")
            .and(as_root(
                "for its log, on that node",
                format!("journalctl -u {} -n 50", installer.unit),
            ))
            .and(format!("{} has the settings", installer.settings)),
        None => say("keep its data, and read the log of etcd on that node"),
    }
}

/// How to start a member.
pub fn start(layout: Layout, node: &str) -> Hints {
    match layout.installer() {
        Some(installer) => on_node(node, format!("systemctl start {}", installer.unit)),
        None => say(format!("start etcd on {node}")),
    }
}

/// The steps of a restore by hand. `name` and `peer_url` are those of the member that gets the data.
pub fn restore(layout: Layout, name: &str, peer_url: &str, data: Option<&str>) -> Vec<Hints> {
    let Some(installer) = layout.installer() else {
        return vec!["to restore, follow the guide of the tool that installed etcd, or https://etcd.io/docs/v3.6/op-guide/recovery/".into()];
    };
    let (unit, name, peer_url) = (installer.unit, quoted(name), quoted(peer_url));
    let data = quoted(data.unwrap_or("/var/lib/etcd"));
    let by_hand: [Hints; 3] = [
        as_root(
            "in step 1, on all members",
            format!("systemctl stop {unit} && mv -T {data} {data}.old"),
        ),
        as_root(
            format!("in step 2, on the node of {name}, with the snapshot in FILE"),
            format!(
                "etcdutl snapshot restore FILE --data-dir={data} --name={name} --initial-cluster={name}={peer_url} --initial-advertise-peer-urls={peer_url} --initial-cluster-token=restored-$(date +%s) --bump-revision=1000000000 --mark-compacted && chown -R --reference={data}.old {data} && systemctl start {unit}"
            ),
        ),
        run(
            "in step 3, for each other member",
            super::own_command(&["add", "NAME", "PEER-URL"]),
        ),
    ];
    let of_installer: Option<Hints> = by_playbook(layout, Job::RestoreEtcd).map(|how| {
        how.and("put the lost members in the group broken_etcd, and add -e etcd_snapshot=FILE for a snapshot; or restore by hand:")
    });
    of_installer.into_iter().chain(by_hand).collect()
}
