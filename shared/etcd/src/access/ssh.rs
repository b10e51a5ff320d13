//! The way by SSH: also while the API server is down, and for checks that need files of nodes.

use std::{
    cell::{Cell, RefCell},
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
    time::Duration,
};

use futures::future::join_all;
use jiff::Timestamp;
use kube::Api;
use upkeep::{
    client::Connection,
    ssh::{Evidence, HostError, Hosts, Script, SshArgs},
    ui::Ui,
};
use upkeep_node::health::{Depth, View};

use super::{FORWARDED_REQUEST, MAX_PODS, api_server, connect, last_look};
use crate::{
    facts::{AccessError, Facts, Kubernetes, LastLook, MAX_NODES, Machine, Pod, Sample},
    gather::{
        Clients, Collector, NO_CERTIFICATE, Target, kubernetes,
        machines::{Reached, health, observe},
        parse,
    },
    options::Options,
};

/// The second login of an operation gets so many times the limit.
const SECOND_LOGIN: u32 = 4;

/// The control plane nodes.
pub struct Nodes {
    pub hosts: Hosts,
    /// The nodes that this run has seen. An operation can stop the API server.
    seen: RefCell<BTreeMap<String, String>>,
    /// Their machine IDs.
    machine_ids: RefCell<BTreeMap<String, String>>,
    /// `--ssh-host`: names and addresses.
    named: BTreeMap<String, String>,
    /// The API server, or why the kubeconfig does not lead to it.
    pub connection: Result<Connection, String>,
    /// For the login to one node, and for each pause of its script.
    limit: Duration,
    /// Whether a late login is tried again. A status would only take longer for each machine that is off.
    pub is_patient: Cell<bool>,
    /// The nodes whose second login has failed too.
    silent: RefCell<BTreeSet<String>>,
    pub pruning: RefCell<upkeep_node::images::Pruning>,
    /// Nodes with a member, but without the label of the control plane.
    unlabelled: RefCell<BTreeMap<String, String>>,
}

impl Nodes {
    /// Prepares the connections. Does not connect yet.
    ///
    /// # Errors
    /// There is no `ssh`, or no kubeconfig and no `--ssh-host`.
    pub async fn open(options: &Options, ssh: &SshArgs, ui: &Ui) -> upkeep::Result<Self> {
        let connection = match connect(options, ui).await {
            Err(error) if ssh.ssh_hosts.is_empty() => return Err(error),
            connection => connection.map_err(|error| error.to_string()),
        };
        Ok(Self::over(Hosts::new(ssh, ui)?, connection, ssh, options.timeout))
    }

    pub fn over(hosts: Hosts, connection: Result<Connection, String>, ssh: &SshArgs, limit: Duration) -> Self {
        connection
            .iter()
            .for_each(|connection| hosts.use_server(&connection.server));
        Self {
            hosts,
            named: ssh.ssh_hosts.iter().cloned().collect(),
            connection,
            limit,
            is_patient: Cell::new(false),
            silent: RefCell::default(),
            pruning: RefCell::default(),
            unlabelled: RefCell::default(),
            seen: RefCell::default(),
            machine_ids: RefCell::default(),
        }
    }

    /// Reads the nodes, and queries all members through them.
    pub async fn facts(&self, collector: Collector) -> (Facts, Clients) {
        let first = self.read(collector.clone()).await;
        if self.add_peers(&first.0) || self.add_unlabelled(&first.0) {
            self.read(collector).await
        } else {
            first
        }
    }

    /// Adds the diagnosis of each kubeadm node.
    pub async fn examine(&self, facts: &mut Facts, mut view: View) {
        view.pruning = self.pruning.borrow().clone();
        if let (None, Some(server)) = (&facts.kubernetes, self.server())
            && view.depth != Depth::Units
            && server.starts_with("https://")
            && health::is_unreached(server).await
        {
            view.unreached = Some(server.to_owned());
        }
        Box::pin(health::add(&mut facts.machines, &self.hosts, &view)).await;
    }

    /// A worker can forge a pod of etcd, but not the member list of the others. Returns whether a node is new.
    fn add_unlabelled(&self, facts: &Facts) -> bool {
        let Some(kubernetes) = &facts.kubernetes else {
            return false;
        };
        let trusted = facts.samples.iter().filter(|sample| !kubernetes.is_doubtful(sample));
        let members = trusted.filter_map(Sample::local_list).flat_map(|list| list.iter());
        let is_unread =
            |name: &str| kubernetes.is_worker(name) && facts.machines.iter().all(|machine| machine.node != name);
        let found = members
            .filter(|member| is_unread(&member.name) && !facts.machines.is_empty())
            .filter_map(|member| Some((member.name.clone(), parse(member.peer_urls.first()?, true).ok()?.host)));
        let mut unlabelled = self.unlabelled.borrow_mut();
        let before: usize = unlabelled.len();
        unlabelled.extend(found);
        unlabelled.len() > before
    }

    /// Without any list of nodes, the member on this machine knows the others. Returns whether one is new.
    fn add_peers(&self, facts: &Facts) -> bool {
        let mut seen = self.seen.borrow_mut();
        let before: usize = seen.len();
        let has_list: bool = facts.kubernetes.is_some() || facts.last_look.is_some() || !self.named.is_empty();
        if has_list
            || !self
                .hosts
                .this_node()
                .is_some_and(|host| seen.contains_key(host.node()))
        {
            return false;
        }
        for member in facts
            .samples
            .iter()
            .filter_map(Sample::local_list)
            .flat_map(|list| list.iter())
            .filter(|member| member.is_started())
        {
            if let Some(peer) = member.peer_urls.first().and_then(|url| parse(url, true).ok())
                && !seen.values().any(|address| *address == peer.host)
            {
                seen.entry(member.name.clone()).or_insert(peer.host);
            }
        }
        seen.len() > before
    }

    /// Adds this machine if it is a control plane node of the cluster in the kubeconfig, or if there is no kubeconfig.
    async fn add_this_node(&self) {
        const BELONGS: Script = Script::new(
            r#"server="server: $(cat)"; ! grep -qsF "$server" /etc/rancher/k3s/k3s.yaml || exit 0
cd /etc/kubernetes && { [ -d pki/etcd ] || [ -f scheduler.conf ]; } && grep -qF "$server" ./*.conf"#,
        )
        .reading();
        let server: &str = self
            .server()
            .unwrap_or_default()
            .trim_end_matches('/')
            .trim_start_matches(api_server::NO_KUBECONFIG);
        if let Some(host) = self.hosts.this_node()
            && host.succeed(BELONGS, server.as_bytes(), self.limit).await.is_ok()
        {
            self.seen
                .borrow_mut()
                .entry(host.node().to_owned())
                .or_insert(host.address().to_owned());
        }
    }

    async fn read(&self, mut collector: Collector) -> (Facts, Clients) {
        let began = Timestamp::now();
        let (kubernetes, mut nodes) = futures::join!(self.kubernetes(began), self.observe(&self.named));
        let mut facts = Facts::default();
        let mut others = match kubernetes {
            Ok(kubernetes) => {
                let mut nodes = self.unlabelled.borrow().clone();
                nodes.extend(kubernetes.nodes_of_members());
                self.seen.replace(nodes.clone());
                facts.kubernetes = Some(kubernetes);
                nodes
            }
            Err(reason) => {
                facts.last_look = self.server().and_then(last_look::load);
                if facts.last_look.is_none() && self.connection.is_ok() {
                    self.add_this_node().await;
                }
                let (nodes, hint) = self.without_api_server(facts.last_look.as_ref(), began);
                facts.access_errors.push(AccessError {
                    reason,
                    hint: hint.into(),
                });
                nodes
            }
        };
        // If several nodes have the same address, SSH reaches only one of them.
        let mut known: BTreeSet<String> = self.named.values().cloned().collect();
        others.retain(|node, address| !self.named.contains_key(node) && known.insert(address.clone()));
        let unread = split_rest(&mut others);
        nodes.extend(self.observe(&others).await);
        let nodes: Vec<Arc<Reached>> = nodes
            .into_iter()
            .map(|node| Arc::new(self.identified(node, &facts)))
            .collect();

        collector.limits.request = collector.limits.total * FORWARDED_REQUEST / 100;
        collector.through = nodes.iter().find(|node| node.can_forward()).cloned();
        let mut targets: Vec<Target> = nodes.iter().flat_map(|node| node.targets(&collector)).collect();
        targets.extend(self.pods_elsewhere(&collector, facts.kubernetes.as_ref(), &nodes));
        let (mut members, clients) = collector.collect(targets).await;
        // Also a member that has started after its node was read.
        for node in &nodes {
            if members.samples.iter().all(|sample| sample.local_list().is_none()) {
                node.add_list(&mut members.samples, collector.limits.request).await;
            }
        }
        // Root can read the certificates on the nodes.
        let is_user = |node: &Arc<Reached>| node.machine.local.as_ref().is_ok_and(|local| !local.is_root);
        if members.hash_error.as_deref() == Some(NO_CERTIFICATE) && nodes.iter().any(is_user) {
            members.hash_error = Some("it needs --sudo, or --ssh-user=root".to_owned());
        }
        let facts = Facts {
            began,
            kubernetes: facts.kubernetes,
            machines: nodes.iter().map(|node| node.machine.clone()).collect(),
            unread,
            last_look: facts.last_look,
            access_errors: facts.access_errors,
            ..members
        };
        (facts, clients)
    }

    /// A machine counts as unread if it is not that of its Node, of the last look, or of the beginning of this run.
    fn identified(&self, node: Reached, facts: &Facts) -> Reached {
        let Machine {
            node: name,
            address,
            local: Ok(local),
        } = &node.machine
        else {
            return node;
        };
        let listed: Option<String> = facts
            .kubernetes
            .as_ref()
            .and_then(|kubernetes| kubernetes.machine_ids().remove(name));
        let saved: Option<&String> = facts
            .last_look
            .as_ref()
            .filter(|_| !self.named.contains_key(name))
            .and_then(|last| last.machine_ids.get(name));
        let mut known = self.machine_ids.borrow_mut();
        known.extend(listed.map(|id| (name.clone(), id)));
        if *known
            .entry(name.clone())
            .or_insert_with(|| saved.unwrap_or(&local.machine_id).clone())
            == local.machine_id
        {
            return node;
        }
        let error = HostError::OtherMachine(Evidence {
            node: name.clone(),
            said: format!("{address} has another machine ID than the Node"),
            next: format!(
                "name the right one with --ssh-host={name}=ADDRESS; if its ID was changed, restart its kubelet"
            )
            .into(),
        });
        node.unread(error)
    }

    async fn kubernetes(&self, now: Timestamp) -> Result<Kubernetes, String> {
        let connection = self.connection.as_ref().map_err(String::clone)?;
        let kubernetes = kubernetes::read(connection).await;
        let kubernetes = kubernetes.map_err(|error| api_server::reason(connection, &error))?;
        last_look::save(&connection.server, &kubernetes, now);
        Ok(kubernetes)
    }

    /// Reads these nodes at the same time. One that does not respond ends with its own time limit.
    async fn observe(&self, nodes: &BTreeMap<String, String>) -> Vec<Reached> {
        join_all(nodes.iter().map(|(node, address)| self.look_at(node, address))).await
    }

    async fn look_at(&self, node: &str, address: &str) -> Reached {
        let first: Reached = observe(self.hosts.host(node, address), self.limit).await;
        let is_late: bool = matches!(first.machine.local, Err(HostError::TimedOut(_)));
        if !is_late || !self.is_patient.get() || self.silent.borrow().contains(node) {
            return first;
        }
        let second: Reached = observe(self.hosts.host(node, address), self.limit * SECOND_LOGIN).await;
        if second.machine.local.is_err() {
            self.silent.borrow_mut().insert(node.to_owned());
        }
        second
    }

    fn server(&self) -> Option<&str> {
        self.connection
            .as_ref()
            .ok()
            .map(|connection| connection.server.as_str())
    }

    /// The nodes to connect to, and how to name others: those of `--ssh-host` alone, else those of the last look, else
    /// the host of the API server.
    fn without_api_server(&self, last: Option<&LastLook>, now: Timestamp) -> (BTreeMap<String, String>, String) {
        let seen = self.seen.borrow().clone();
        if !self.named.is_empty() || !seen.is_empty() {
            return (seen, String::new());
        }
        if let Some(last) = last {
            let hint = format!(
                "the nodes {} were seen {} ago; if one is missing, name all with --ssh-host=NODE=ADDRESS",
                last.names(),
                last.age(now)
            );
            return (last.nodes.clone(), hint);
        }
        let host = self.server().and_then(|server| parse(server, true).ok());
        let nodes = host.map(|endpoint| (endpoint.host.clone(), endpoint.host));
        let name_all = "name all control plane nodes with --ssh-host=NODE=ADDRESS";
        let hint = if self.server().is_some_and(api_server::is_default) {
            format!("{}, or {name_all}", api_server::NAME_A_KUBECONFIG)
        } else {
            format!("{name_all}; only the host of the API server is known")
        };
        (nodes.into_iter().collect(), hint)
    }

    /// Pods on nodes that SSH does not reach, through the API server.
    fn pods_elsewhere(
        &self,
        collector: &Collector,
        kubernetes: Option<&Kubernetes>,
        nodes: &[Arc<Reached>],
    ) -> Vec<Target> {
        let (Ok(connection), Some(kubernetes)) = (&self.connection, kubernetes) else {
            return Vec::new();
        };
        let pods = Api::namespaced(connection.client.clone(), kubernetes::NAMESPACE);
        let is_reached = |pod: &Pod| {
            let mut nodes = nodes.iter().map(|node| &node.machine);
            nodes.any(|machine| machine.node == pod.node && machine.local.is_ok())
        };
        let others = kubernetes.pods.iter().filter(|pod| !is_reached(pod));
        others
            .take(MAX_PODS)
            .flat_map(|pod| collector.forwarded(&pods, pod))
            .collect()
    }
}

/// Keeps the first [`MAX_NODES`], and returns the names of the others.
fn split_rest(nodes: &mut BTreeMap<String, String>) -> Vec<String> {
    let first = nodes.keys().nth(MAX_NODES).cloned();
    first.map_or_else(Vec::new, |first| nodes.split_off(&first).into_keys().collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nodes_beyond_the_limit_are_named() {
        let nodes = |count: usize| -> BTreeMap<String, String> {
            (1..=count)
                .map(|n| (format!("cp{n:02}"), format!("10.0.0.{n}")))
                .collect()
        };
        let mut many = nodes(MAX_NODES + 2);
        assert_eq!(split_rest(&mut many), ["cp17", "cp18"]);
        assert_eq!(many, nodes(MAX_NODES));
        assert!(split_rest(&mut many).is_empty());
    }
}
