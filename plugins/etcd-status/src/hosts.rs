//! `hosts`: connects to the control plane nodes by SSH, and shows what checks can use there.

use std::time::Duration;

use futures::{StreamExt as _, stream::FuturesUnordered};
use k8s_openapi::api::core::v1::Node;
use kube::ResourceExt as _;
use upkeep::{
    Error, Exit, Result,
    args::{NODE, without_kind},
    client::Connection,
    ssh::{Hosts, SshArgs},
    ui::{Ui, escape, human_duration, list, quoted},
};

use crate::{
    access::connect,
    cli::Cli,
    decide::{
        hosts::{HostState, tools},
        own_command,
    },
    facts::HostAnswer,
    gather::{hosts::look, kubernetes},
    render,
};

/// The time limit of a login, as a multiple of `--timeout`. With the default, `ssh` gives up first and says why.
const LOGIN: u32 = 3;
/// After so much time without an answer, a line shows what the command waits for.
const PATIENCE: Duration = Duration::from_secs(1);

/// Connects to these nodes. Without names, to the control plane nodes and to those of `--ssh-host`.
///
/// # Errors
/// There is no `ssh`, or no node to connect to.
pub async fn run(cli: &Cli, ui: &Ui, names: &[String]) -> Result<Exit> {
    // Whether sudo works is part of the result.
    let args = SshArgs {
        sudo: false,
        ..cli.ssh.clone()
    };
    let hosts = Hosts::new(&args, ui)?;
    let names: Vec<&str> = { names.iter() }.map(|name| without_kind(NODE, name)).collect();
    let nodes = nodes(cli, ui, &names).await?;
    let (tools, limit) = (tools(), cli.timeout * LOGIN);
    let mut asked: FuturesUnordered<_> = { nodes.iter() }
        .map(|node| look(&hosts, node, &args.ssh_hosts, &tools, limit))
        .collect();
    let mut answers: Vec<HostAnswer> = Vec::new();
    let mut is_told = false;
    loop {
        tokio::select! {
            answer = asked.next() => match answer {
                Some(answer) => answers.push(answer),
                None => break,
            },
            () = tokio::time::sleep(PATIENCE), if !is_told => {
                // A question of ssh stays the last line.
                if !hosts.is_asking() {
                    ui.status(&waiting(&nodes, &answers, limit));
                    is_told = true;
                }
            }
        }
    }
    answers.sort_by(|a, b| a.node.cmp(&b.node));
    let states: Vec<HostState> = answers.into_iter().map(HostState::of).collect();
    render::hosts::show(ui, cli.output, &states)
}

fn waiting(nodes: &[Node], answers: &[HostAnswer], limit: Duration) -> String {
    let names = nodes.iter().map(|node| node.name_any());
    let left: Vec<String> = names
        .filter(|name| !answers.iter().any(|answer| answer.node == *name))
        .map(|name| escape(&name))
        .collect();
    format!("waiting for {}, for up to {}", list(&left, 5), human_duration(limit))
}

/// Fails if a name has neither a node nor an address in `--ssh-host`.
async fn check_names(cli: &Cli, connection: &Connection, names: &[&str], nodes: &[Node]) -> Result<()> {
    let is_known = |name: &str| {
        nodes.iter().any(|node| node.name_any() == name) || cli.ssh.ssh_hosts.iter().any(|(node, _)| node == name)
    };
    let Some(unknown) = names.iter().find(|name| !is_known(name)) else {
        return Ok(());
    };
    let error = Error::usage(format!("node {:?} not found", escape(unknown)));
    let known = kubernetes::nodes(connection, &[]).await.unwrap_or_default();
    let known: Vec<String> = known.iter().map(|node| escape(&node.name_any())).collect();
    let error = match known.is_empty() {
        true => error,
        false => error.hint(format!("control plane nodes are: {}", list(&known, 10))),
    };
    let flag = quoted(&format!("{unknown}=ADDRESS"));
    Err(error.hint(format!("for a machine outside the cluster, add --ssh-host {flag}")))
}

/// The nodes in the cluster, and those that only the command line names: the API server can be down.
async fn nodes(cli: &Cli, ui: &Ui, names: &[&str]) -> Result<Vec<Node>> {
    let listed = match connect(&cli.options(ui)?, ui).await {
        Ok(connection) => {
            let listed = kubernetes::nodes(&connection, names).await;
            if let Ok(nodes) = &listed {
                check_names(cli, &connection, names, nodes).await?;
            }
            listed.map_err(|error| connection.explain(&error))
        }
        Err(error) => Err(error),
    };
    let named: Vec<&str> = match names {
        [] => cli.ssh.ssh_hosts.iter().map(|(node, _)| node.as_str()).collect(),
        names => names.to_vec(),
    };
    let mut nodes = match listed {
        Ok(nodes) => nodes,
        Err(error) if named.is_empty() => {
            return Err(error.hint("if the API server is down, name the nodes with --ssh-host=NODE=ADDRESS"));
        }
        Err(error) => {
            let reason = escape(&error.to_string());
            ui.warning(&format!("connecting only to the nodes that you name: {reason}"));
            Vec::new()
        }
    };
    for name in named {
        if !nodes.iter().any(|node| node.name_any() == name) {
            let mut node = Node::default();
            node.metadata.name = Some(name.to_owned());
            nodes.push(node);
        }
    }
    match nodes.is_empty() {
        true => Err(Error::failed("the API server lists no control plane nodes")
            .hint(format!("name the nodes: '{}'", own_command(&["hosts", "NODE..."])))),
        false => Ok(nodes),
    }
}
