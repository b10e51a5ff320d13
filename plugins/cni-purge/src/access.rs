//! Reads the cluster and its nodes at the same time.

mod pending;

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Instant,
};

use futures::future::join_all;
use k8s_openapi::api::core::v1::Node;
use kube::{Api, ResourceExt as _, api::ListParams};
use upkeep::{
    Error, Result,
    client::{Agent, Connection, Limits, Options, connect_with, pages},
    ssh::{Host, Hosts, address},
    ui::{Ui, command, escape, human_duration, list, quoted, rerun},
};

pub use self::pending::Pending;
use crate::{
    catalogue::Catalogue,
    cli::Cli,
    decide::{address::other_machine, claim::blocks},
    facts::{Cluster, Machine},
    gather::{self, cluster::is_without_linux, identity::Logins, node::Seen},
};

/// Objects in one page of a list.
const PAGE: u32 = 500;
/// How many nodes a hint names.
const NAMED: usize = 10;

const WITHOUT_SSH: &str = "or re-run with --no-ssh, which uses only the API server";

const AGENT: Agent = Agent {
    name: "kubectl-cni-purge",
    version: env!("CARGO_PKG_VERSION"),
};

/// What was read, and the connections for more.
pub struct Access {
    /// The connection to the API server. Nothing with `--no-cluster`.
    pub connection: Option<Connection>,
    /// Nothing with `--no-ssh`.
    pub hosts: Option<Hosts>,
    /// What the API server knows.
    pub cluster: Cluster,
    /// The state of each node. Empty with `--no-ssh`.
    pub machines: Vec<Machine>,
    /// The output of each node, for a removal.
    pub seen: BTreeMap<String, Seen>,
}

impl Access {
    /// The connection to a node.
    pub fn host(&self, node: &str) -> Option<Host> {
        let machine = self.machines.iter().find(|machine| machine.node == node)?;
        let hosts = self.hosts.as_ref()?;
        Some(hosts.host(&machine.node, &machine.address))
    }

    /// Also reads how the CNI plugins of the nodes run, and how they log in to the API server.
    pub async fn read_plugins(&mut self, cli: &Cli, ui: &Ui, catalogue: &Catalogue) {
        let (Some(hosts), Some(connection)) = (&self.hosts, &self.connection) else {
            return;
        };
        let (machines, cluster) = (&mut self.machines, &mut self.cluster);
        let logins = Logins::new(connection, &cli.kube, ui, cli.timeout);
        let pending = Pending::default();
        let work = gather::plugins::read(machines, cluster, hosts, logins, catalogue, cli.timeout);
        let work = pending.until("the CNI plugins of the nodes", work);
        pending.show(ui, Some(hosts), |names| waiting(cli, names), work).await;
    }
}

/// Reads what the API server knows, and the state of each node.
///
/// # Errors
/// An invalid kubeconfig, no `ssh`, or no list of nodes.
pub async fn read(cli: &Cli, ui: &Ui, catalogue: &Catalogue) -> Result<Access> {
    let connection = match cli.removal.no_cluster {
        true => None,
        false => Some(
            connect(cli, ui)
                .await
                .map_err(|error| error.hint(without_cluster(cli)))?,
        ),
    };
    let hosts = match cli.no_ssh {
        true => {
            ui.note("without SSH, only the API server is read: no links, routes, iptables rules, files or sandboxes");
            None
        }
        false => Some(Hosts::new(&cli.ssh, ui).map_err(|error| match cli.is_removal() {
            true => error,
            false => error.hint(WITHOUT_SSH),
        })?),
    };
    let (mut cluster, read) = read_all(cli, ui, connection.as_ref(), hosts.as_ref(), catalogue).await?;
    let (mut machines, seen): (Vec<Machine>, Vec<Seen>) = read.into_iter().unzip();
    let seen = machines.iter().map(|machine| machine.node.clone()).zip(seen).collect();
    for machine in &mut machines {
        let mut given = cli.ssh.ssh_hosts.iter();
        if !given.any(|(node, _)| *node == machine.node)
            && let Some(error) = other_machine(machine, &cluster)
        {
            machine.local = Err(error);
        }
    }
    if cli.no_ssh && !cluster.unread.contains_key("nodes") {
        check_names(cli, &cluster.nodes.iter().map(|node| node.name.clone()).collect())?;
    }
    let blocks = blocks(&machines, &cluster, catalogue);
    cluster.ranges.extend(blocks);
    Ok(Access {
        connection,
        hosts,
        cluster,
        machines,
        seen,
    })
}

/// A hint if the user may mean machines whose cluster does not exist any more. Otherwise empty.
pub fn without_cluster(cli: &Cli) -> String {
    match cli.removal.nodes_only && !cli.ssh.ssh_hosts.is_empty() {
        true => format!(
            "if these machines were reset, and belong to no cluster: '{}'",
            rerun(["--no-cluster"])
        ),
        false => String::new(),
    }
}

/// Reads the API server and all nodes at the same time.
async fn read_all(
    cli: &Cli,
    ui: &Ui,
    connection: Option<&Connection>,
    hosts: Option<&Hosts>,
    catalogue: &Catalogue,
) -> Result<(Cluster, Vec<(Machine, Seen)>)> {
    let pending = Pending::default();
    let cluster = async {
        match connection {
            Some(connection) => {
                pending
                    .until("the API server", gather::cluster::read(connection, catalogue))
                    .await
            }
            None => Cluster {
                is_absent: true,
                ..Cluster::default()
            },
        }
    };
    let machines = async {
        match hosts {
            Some(hosts) => machines(cli, ui, connection, hosts, catalogue, &pending).await,
            None => Ok(Vec::new()),
        }
    };
    let both = async { futures::join!(cluster, machines) };
    let (cluster, machines) = pending.show(ui, hosts, |names| waiting(cli, names), both).await;
    Ok((cluster, machines?))
}

fn waiting(cli: &Cli, names: &str) -> String {
    format!("waiting for {names}, for up to {} each", human_duration(cli.timeout))
}

/// Reads all nodes at the same time. [`Hosts`] limits how many.
async fn machines(
    cli: &Cli,
    ui: &Ui,
    connection: Option<&Connection>,
    hosts: &Hosts,
    catalogue: &Catalogue,
    pending: &Pending,
) -> Result<Vec<(Machine, Seen)>> {
    let nodes = match connection {
        Some(connection) => nodes(cli, ui, connection).await?,
        None => {
            check_names(cli, &BTreeSet::new())?;
            BTreeSet::from_iter(named(cli)).into_iter().map(outside).collect()
        }
    };
    let patterns = catalogue.files();
    let reads = nodes.iter().map(async |node| {
        let name = node.name_any();
        // Without a valid address, the connection fails with the reason.
        let (address, _) = address(node, &cli.ssh.ssh_hosts).unwrap_or_default();
        let host = hosts.host(&name, &address);
        let work = async {
            match cli.is_removal() {
                true => gather::node::read_with_output(&host, &patterns, cli.timeout).await,
                false => (gather::node::read(&host, &patterns, cli.timeout).await, Vec::new()),
            }
        };
        let (machine, output) = pending.until(&escape(&name), work).await;
        (
            machine,
            Seen {
                output,
                at: Instant::now(),
            },
        )
    });
    Ok(join_all(reads).await)
}

/// The nodes of the cluster, and those that only the command line names: a machine can have left the cluster, and the
/// API server can be down. With `--node`, only these.
async fn nodes(cli: &Cli, ui: &Ui, connection: &Connection) -> Result<Vec<Node>> {
    let chosen = cli.chosen_nodes();
    let is_wanted = |node: &Node| match chosen.is_empty() {
        true => !is_without_linux(node.labels()),
        false => chosen.contains(&node.name_any().as_str()),
    };
    let api: Api<Node> = Api::all(connection.client.clone());
    let mut known = BTreeSet::new();
    let listed = pages(
        async |page| api.list(&page).await,
        ListParams::default(),
        PAGE,
        |_, node| {
            known.insert(node.name_any());
            is_wanted(&node).then_some(node)
        },
    )
    .await;
    if listed.is_ok() {
        check_names(cli, &known)?;
    }
    let named = named(cli);
    let mut nodes = match listed {
        Ok(nodes) => nodes,
        Err(error) if named.is_empty() => {
            let hint = match cli.is_removal() {
                // It would be refused.
                true => format!(
                    "a removal needs the API server: '{}' has to work first",
                    command("kubectl get nodes", [])
                ),
                false => "if the API server is down, name the nodes with --ssh-host=NODE=ADDRESS".to_owned(),
            };
            return Err(connection.explain(&error).hint(hint));
        }
        Err(error) => {
            let reason = escape(&connection.explain(&error).to_string());
            ui.warning(&format!("connecting only to the nodes that you name: {reason}"));
            Vec::new()
        }
    };
    for name in named {
        if !nodes.iter().any(|node| node.name_any() == name) {
            nodes.push(outside(name));
        }
    }
    nodes.sort_by_key(|node| node.name_any());
    match nodes.is_empty() {
        true => Err(Error::failed("the cluster has no nodes").hint("name machines with --ssh-host=NODE=ADDRESS")),
        false => Ok(nodes),
    }
}

/// The nodes that the command line names.
fn named(cli: &Cli) -> Vec<&str> {
    match cli.nodes.is_empty() {
        true => cli.ssh.ssh_hosts.iter().map(|(node, _)| node.as_str()).collect(),
        false => cli.chosen_nodes(),
    }
}

/// A machine without a Node object.
fn outside(name: &str) -> Node {
    let mut node = Node::default();
    node.metadata.name = Some(name.to_owned());
    node
}

/// Fails if `--node` names a node that is neither in the cluster nor in `--ssh-host`.
fn check_names(cli: &Cli, known: &BTreeSet<String>) -> Result<()> {
    let has_address = |name: &str| cli.ssh.ssh_hosts.iter().any(|(node, _)| node == name);
    let mut chosen = cli.chosen_nodes().into_iter();
    let Some(unknown) = chosen.find(|name| !known.contains(*name) && !has_address(name)) else {
        return Ok(());
    };
    let mut error = Error::usage(format!("node {unknown:?} not found"));
    if !known.is_empty() {
        error = error.hint(format!("nodes of the cluster are: {}", list(known, NAMED)));
    }
    if !cli.no_ssh {
        let flag = quoted(&format!("--ssh-host={unknown}=ADDRESS"));
        error = error.hint(format!("for a machine outside the cluster, add {flag}"));
    }
    Err(error)
}

/// Requests to the API server end with `--timeout`, unless `--request-timeout` is set.
async fn connect(cli: &Cli, ui: &Ui) -> Result<Connection> {
    let mut limits = Limits::from_args(&cli.kube);
    if cli.kube.request_timeout.is_none() {
        limits.request = Some(cli.timeout);
    }
    let options = Options {
        limits,
        interactive: true,
    };
    connect_with(&cli.kube, &AGENT, ui, options).await
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use clap::Parser as _;

    use super::*;

    #[test]
    fn a_mistyped_node_is_named() {
        let known = BTreeSet::from(["cp1", "cp2"].map(str::to_owned));
        let check = |line: &str| check_names(&Cli::parse_from(line.split_whitespace()), &known);
        for line in [
            "x list",
            "x list --node=cp1,node/cp2",
            "x list --node=old --ssh-host=old=10.0.0.9",
        ] {
            assert_eq!(check(line), Ok(()), "{line}");
        }
        let error = check("x list --node=cp1,cp9").unwrap_err();
        assert_eq!(error.headline(), "error: node \"cp9\" not found");
        let hints = [
            "nodes of the cluster are: cp1, cp2",
            "for a machine outside the cluster, add --ssh-host=cp9=ADDRESS",
        ];
        assert_eq!(error.hints(), hints);
        let error = check("x list --node=cp9 --no-ssh").unwrap_err();
        assert_eq!(error.hints(), &hints[..1]);
    }
}
