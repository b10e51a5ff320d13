//! Whether SSH has reached the machine of the node, and which role it has. A kubelet writes its own address, and an
//! address can have moved.

use std::collections::BTreeSet;

use upkeep::{
    Error, Result,
    hint::{as_root, on_node, say},
    ssh::HostError,
    ui::command,
};
use upkeep_drain::Ready;

use super::Case;
use crate::{
    host::facts::{Kubeadm, Machine, Member, Scene},
    options::{HostOptions, Operation},
};

impl Case<'_> {
    pub fn identified(&self) -> Result<&Machine> {
        let Scene {
            name,
            node,
            saved,
            others,
            ..
        } = self.scene;
        let machine = match &self.scene.machine {
            Some(Ok(machine)) => machine,
            Some(Err(error)) => return Err(self.unread(error)),
            None => return Err(self.refusal("its machine was not read")),
        };
        if !machine.is_root {
            return Err(self
                .refusal("it needs root on the machine")
                .hint("add --sudo, or --ssh-user=root"));
        }
        let wrong = |why: String| {
            self.refusal(format!("its address leads to {why}"))
                .hint(format!("name the right one with --ssh-host={name}=ADDRESS"))
        };
        // Copies of a virtual machine can have the same ID.
        let mut twins = others.iter().filter(|other| other.machine_id == machine.id);
        if let Some(other) = twins.find(|other| {
            other
                .addresses
                .iter()
                .any(|address| machine.addresses.contains(address))
        }) {
            return Err(wrong(format!("the machine of node/{}", other.name)));
        }
        let is_saved = saved
            .as_ref()
            .is_some_and(|saved| !machine.id.is_empty() && saved.machine_id == machine.id);
        let has_name = machine
            .kubelet_flags
            .get("hostname-override")
            .unwrap_or(&machine.hostname)
            == name;
        match node.as_ref().filter(|node| !node.machine_id.is_empty()) {
            Some(node) if node.machine_id != machine.id => Err(wrong(format!(
                "{}, which has another machine ID than the Node",
                machine.hostname
            ))
            .hint("if its system was installed again, first delete the Node")),
            None if !is_saved && !has_name => Err(wrong(format!("a machine with the name {}", machine.hostname))),
            _ => Ok(machine),
        }
    }

    /// Only the stopped control plane of a `kubeadm init` gets a command, and that deletes nothing.
    pub(super) fn other_cluster(&self, machine: &Machine) -> Error {
        let error: Error = self
            .refusal("its machine has the CA of another cluster")
            .hint("check the context");
        if !machine.files.contains("pki/ca.key") {
            return error.hint("to take the machine from that cluster, run --reset with its context first");
        }
        if machine.holder.may_serve_control_plane() || machine.has_unclear_etcd {
            return error.hint(
                say("that cluster can be in use")
                    .and(
                        on_node(
                            &self.scene.name,
                            "kubectl --kubeconfig=/etc/kubernetes/admin.conf get nodes,pods -A",
                        )
                        .prefixed("for its content"),
                    )
                    .and("only if it is a mistake, run kubeadm reset there"),
            );
        }
        let data: Option<String> = machine.has_etcd_data.then(|| format!("{}/member", machine.etcd_folder));
        let entries: BTreeSet<&str> = machine.files.iter().filter_map(|file| file.split('/').next()).collect();
        let moved: String = command("mv --", entries.into_iter().chain(data.as_deref()));
        error.hint(as_root(
            "that cluster does not run here; if it is from a mistaken kubeadm init, move it aside; on the node",
            format!("systemctl stop kubelet && cd /etc/kubernetes && {moved} $(mktemp -d /root/other-cluster.XXXXXX)"),
        ))
    }

    fn unread(&self, error: &HostError) -> Error {
        let error = Error::from(error.clone());
        match &self.scene.node {
            None => error.hint(format!(
                "the cluster has no node/{0}: check the name, or add --ssh-host={0}=ADDRESS",
                self.scene.name
            )),
            Some(node) if node.ready == Ready::Unknown && self.options.operation == Operation::Reset => {
                error.next_run("if its machine is definitely powered off, re-run with --powered-off")
            }
            Some(_) => error,
        }
    }
}

impl Scene {
    /// Never by the files of the machine: a control plane node gets the keys of the cluster.
    pub fn is_control_plane(&self, options: &HostOptions) -> bool {
        let by_labels = self
            .node
            .as_ref()
            .map(|node| node.is_control_plane || node.has_etcd_role);
        let has_member = self
            .etcd
            .iter()
            .flat_map(|etcd| &etcd.members)
            .any(|member| member.name == self.name);
        options.control_plane
            || has_member
            || by_labels.unwrap_or_else(|| self.saved.as_ref().is_some_and(|saved| saved.is_control_plane))
    }

    pub fn affects_control_plane(&self, options: &HostOptions) -> bool {
        self.is_control_plane(options) || self.member(options).is_some()
    }

    pub fn may_have_member(&self, options: &HostOptions, kubeadm: &Kubeadm) -> bool {
        let runs_etcd = self
            .read_machine()
            .is_some_and(|machine| machine.has_etcd_pod() || machine.has_etcd_service);
        if !options.operation.resets() {
            return options.operation.cuts_power()
                && (runs_etcd || self.node.as_ref().is_some_and(|node| node.has_etcd_role));
        }
        // A reset after the deletion of the Node leaves the member, and no sign of it.
        let has_no_signs =
            self.node.is_none() && self.saved.is_none() && !self.read_machine().is_some_and(Machine::is_joined);
        kubeadm.has_own_etcd
            && (runs_etcd
                || has_no_signs
                || self.is_control_plane(options)
                || self.read_machine().is_some_and(|machine| machine.has_etcd_data))
    }

    /// A worker could report the address of a member to have it removed.
    pub fn member(&self, options: &HostOptions) -> Option<&Member> {
        let mut members = self.etcd.as_ref()?.members.iter();
        let is_trusted = self.is_control_plane(options) || !options.operation.resets();
        let addresses = self
            .read_machine()
            .map(|machine| &machine.addresses)
            .or(self.node.as_ref().map(|node| &node.addresses));
        // The address of a dead node can belong to its successor by now.
        let is_here = |member: &&Member| {
            is_trusted
                && member.is_on(&self.name, addresses.map_or(&[], Vec::as_slice))
                && self.others.iter().all(|other| other.name != member.name)
        };
        members
            .clone()
            .find(|member| member.name == self.name)
            .or_else(|| members.find(is_here))
    }
}
