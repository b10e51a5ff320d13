//! Which nodes a command reads.

use std::collections::BTreeSet;

use k8s_openapi::api::core::v1::Node;
use kube::{Api, ResourceExt as _, api::ListParams};
use upkeep::{
    Error, Result,
    client::{Connection, pages},
    ssh::{Choice, NAME_THE_NODES, suggest_address},
    ui::{Ui, command, list},
};

use crate::{
    gather::cluster::is_without_linux,
    options::{Options, Purpose},
};

/// Objects in one page of a list.
const PAGE: u32 = 500;
/// How many nodes a hint names.
const NAMED: usize = 10;

/// The nodes of the cluster, and those that only the command line names: a machine can have left the cluster, and the
/// API server can be down. With `--node`, only these.
pub async fn nodes(options: &Options, ui: &Ui, connection: &Connection) -> Result<Vec<Node>> {
    let chosen = options.scope.node_names();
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
        check_names(options, &known)?;
    }
    let hint = match options.purpose != Purpose::Diagnosis {
        // It would be refused.
        true => upkeep::hint::run(
            "a removal needs the API server, so this has to work first",
            command("kubectl get nodes", []),
        ),
        false => NAME_THE_NODES.into(),
    };
    let listed = listed.map_err(|error| connection.explain(&error));
    let nodes = choice(options).nodes(ui, listed).map_err(|error| error.hint(hint))?;
    match nodes.is_empty() {
        true => Err(Error::failed("the cluster has no nodes").hint("name machines with --ssh-host=NODE=ADDRESS")),
        false => Ok(nodes),
    }
}

/// The nodes that the command line names.
pub fn choice(options: &Options) -> Choice<'_> {
    Choice::new(options.scope.node_names(), &options.ssh)
}

/// Fails if `--node` names a node that is neither in the cluster nor in `--ssh-host`.
pub fn check_names(options: &Options, known: &BTreeSet<String>) -> Result<()> {
    let Some(unknown) = choice(options).unknown(|name| known.contains(name)) else {
        return Ok(());
    };
    let mut error = Error::usage(format!("node {unknown:?} not found"));
    if !known.is_empty() {
        error = error.hint(format!("nodes of the cluster are: {}", list(known, NAMED)));
    }
    if !options.no_ssh {
        error = suggest_address(error, unknown);
    }
    Err(error)
}
