//! Reads the cluster and its nodes at the same time.

mod chosen;

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Instant,
};

use futures::future::join_all;
use kube::ResourceExt as _;
use upkeep::{
    Error, Exit, Result,
    args::DryRun,
    client::{Agent, Connection, Limits, Options, connect_with},
    machine::runtime_conflict,
    maintenance::{Maintenance, Permit},
    pods::NodePods,
    ssh::{Evidence, Host, HostError, Hosts, Pending, address},
    ui::{Ui, escape, human_duration, rerun},
};

use self::chosen::{check_names, choice, nodes};
use crate::{
    catalogue::Catalogue,
    cli::Cli,
    decide::{address::other_machine, claim::blocks},
    facts::{Cluster, Local, Machine},
    gather::{self, identity::Logins, node::Seen},
};

const WITHOUT_SSH: &str = "or re-run with --no-ssh, which uses only the API server, or with --via=pod";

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
    /// For `--via=pod` and probes.
    pub pods: Option<NodePods>,
    /// What the API server knows.
    pub cluster: Cluster,
    /// The state of each node. Empty with `--no-ssh`.
    pub machines: Vec<Machine>,
    /// The output of each node, for a removal.
    pub seen: BTreeMap<String, Seen>,
}

impl Access {
    /// Reads nothing yet.
    async fn open(cli: &Cli, ui: &Ui) -> Result<Self> {
        let connection = match cli.removal.no_cluster {
            true => None,
            false => Some(
                connect(cli, ui)
                    .await
                    .map_err(|error| error.hint(without_cluster(cli)))?,
            ),
        };
        let pods = connection
            .as_ref()
            .map(|connection| NodePods::new(connection, &cli.kube, &cli.via));
        let hosts = match cli.no_ssh {
            true => {
                ui.note(
                    "without SSH, only the API server is read: no links, routes, iptables rules, files or sandboxes",
                );
                None
            }
            false if cli.via.is_pod() => pods.as_ref().map(Hosts::in_pods),
            false => Some(Hosts::new(&cli.ssh, ui).map_err(|error| match cli.is_removal() {
                true => error,
                false => error.hint(WITHOUT_SSH),
            })?),
        };
        Ok(Self {
            connection,
            hosts,
            pods,
            cluster: Cluster::default(),
            machines: Vec::new(),
            seen: BTreeMap::new(),
        })
    }

    /// Runs a command, and deletes its temporary pods. It has to read the nodes itself.
    pub async fn with<T>(
        cli: &Cli,
        ui: &Ui,
        work: impl AsyncFnOnce(&mut Self, &Maintenance) -> Result<T>,
    ) -> Result<T> {
        DryRun::warn(cli.removal.dry_run, ui);
        let (mut access, mut run) = (Self::open(cli, ui).await?, Maintenance::new(ui, cli.removal.dry_run()));
        (run.step_timeout, run.take_over) = ((cli.step_timeout, "--step-timeout"), cli.removal.take_over.clone());
        run.failure = if cli.fix { Exit::Failed } else { Exit::Incomplete };
        let result = run
            .run(async {
                if cli.via.is_pod() || cli.probe {
                    run.listen().await;
                }
                work(&mut access, &run).await
            })
            .await;
        if let Some(pods) = &access.pods {
            pods.delete_all(ui).await;
        }
        result
    }

    /// Replaces all that was read before.
    pub async fn read(&mut self, cli: &Cli, ui: &Ui, catalogue: &Catalogue) -> Result<()> {
        let (mut cluster, read) = Box::pin(read_all(
            cli,
            ui,
            self.connection.as_ref(),
            self.hosts.as_ref(),
            catalogue,
        ))
        .await?;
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
        (self.cluster, self.machines, self.seen) = (cluster, machines, seen);
        Ok(())
    }

    pub fn api(&self) -> Result<&Connection> {
        self.connection
            .as_ref()
            .ok_or_else(|| Error::usage("this command needs an API server"))
    }

    /// The nodes that were read as root, by name.
    pub fn locals(&self) -> impl Iterator<Item = (&str, &Local)> {
        self.machines.iter().filter_map(|machine| {
            Some((
                machine.node.as_str(),
                machine.local.as_ref().ok().filter(|local| local.is_root)?,
            ))
        })
    }

    pub fn local(&self, node: &str) -> Option<&Local> {
        self.locals().find_map(|(name, local)| (name == node).then_some(local))
    }

    /// The connection to the machine that was read.
    pub fn host(&self, node: &str) -> Option<Host> {
        let machine = self.machines.iter().find(|machine| machine.node == node)?;
        Some(
            self.hosts
                .as_ref()?
                .host(&machine.node, &machine.address)
                .pinned(&machine.local.as_ref().ok()?.machine_id),
        )
    }

    /// The same for a node that has to be changed.
    pub fn reach(&self, node: &str) -> Result<Host> {
        self.host(node)
            .ok_or_else(|| Error::failed(format!("node {node} was not read")))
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
    let mut access = Access::open(cli, ui).await?;
    access.read(cli, ui, catalogue).await?;
    Ok(access)
}

/// Excludes other removals, repairs and moves.
pub async fn lock_network(permit: Permit<'_>, api: &Connection, ui: &Ui) -> Result<()> {
    permit.lock_or_warn(upkeep_drain::lease(api, "pod-network", ui)).await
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
    format!(
        "waiting for {names}; each may be silent for {}",
        human_duration(cli.timeout)
    )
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
            choice(cli).nodes(ui, Ok(Vec::new()))?
        }
    };
    let patterns = catalogue.files();
    let reads = nodes.iter().map(async |node| {
        let name = node.name_any();
        // Without a valid address, the connection fails with the reason.
        let (address, _) = address(node, &cli.ssh.ssh_hosts).unwrap_or_default();
        let host = hosts.host(&name, &address);
        let work = async {
            match cli.is_removal() && cli.removal.replace_with.is_none() {
                true => gather::node::read_with_output(&host, &patterns, cli.timeout).await,
                false => (gather::node::read(&host, &patterns, cli.timeout).await, Vec::new()),
            }
        };
        let (mut machine, output) = pending.until(&escape(&name), work).await;
        if let Some((info, local)) = node
            .status
            .as_ref()
            .and_then(|status| status.node_info.as_ref())
            .zip(machine.local.as_ref().ok())
            && local.is_root
            && local.joined_by.is_some()
            && let Some(said) = runtime_conflict(&info.container_runtime_version, &local.runtime.socket)
        {
            let next = "correct the settings of its kubelet, and start it".to_owned();
            machine.local = Err(HostError::Script(Evidence { node: name, said, next }));
        }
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

async fn connect(cli: &Cli, ui: &Ui) -> Result<Connection> {
    let options = Options {
        limits: Limits::within(&cli.kube, cli.timeout),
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
