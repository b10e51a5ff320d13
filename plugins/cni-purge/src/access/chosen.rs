//! Which nodes a command reads.

use std::collections::BTreeSet;

use k8s_openapi::api::core::v1::Node;
use kube::{Api, ResourceExt as _, api::ListParams};
use upkeep::{
    Error, Result,
    client::{Connection, pages},
    ui::{Ui, command, escape, list, quoted},
};

use crate::{cli::Cli, gather::cluster::is_without_linux};

/// Objects in one page of a list.
const PAGE: u32 = 500;
/// How many nodes a hint names.
const NAMED: usize = 10;

/// The nodes of the cluster, and those that only the command line names: a machine can have left the cluster, and the
/// API server can be down. With `--node`, only these.
pub async fn nodes(cli: &Cli, ui: &Ui, connection: &Connection) -> Result<Vec<Node>> {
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
pub fn named(cli: &Cli) -> Vec<&str> {
    match cli.nodes.is_empty() {
        true => cli.ssh.ssh_hosts.iter().map(|(node, _)| node.as_str()).collect(),
        false => cli.chosen_nodes(),
    }
}

/// A machine without a Node object.
pub fn outside(name: &str) -> Node {
    let mut node = Node::default();
    node.metadata.name = Some(name.to_owned());
    node
}

/// Fails if `--node` names a node that is neither in the cluster nor in `--ssh-host`.
pub fn check_names(cli: &Cli, known: &BTreeSet<String>) -> Result<()> {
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
