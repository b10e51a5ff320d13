//! Reads the nodes to be drained, and all other nodes.

use std::collections::HashMap;

use futures::{
    StreamExt as _,
    future::{OptionFuture, join},
    stream,
};
use k8s_openapi::api::core::v1 as core;
use kube::{
    api::{Api, ListParams},
    core::Status,
};
use upkeep::{Error, Result, report::Seen};

use super::{AT_ONCE, Lists, Nodes, not_a_selector};
use crate::{facts::Node, rules::options::Options};

/// So many errors about single nodes are shown. No further node is read after them.
const SHOWN: usize = 5;

/// The nodes that the selector matches; `None` without a selector.
///
/// # Errors
/// The selector is invalid, or the server's.
pub async fn selected(lists: &Lists, options: &Options) -> Result<Option<Vec<Node>>> {
    let Some(selector) = &options.selector else {
        return Ok(None);
    };
    let found = lists
        .all::<core::Node, Node>(ListParams::default().labels(selector))
        .await;
    let found = found.map_err(|error| not_a_selector(lists, &error, "--selector=<selector>"))?;
    Ok(Some(found))
}

/// The named nodes in their order, and all nodes. Reading the first one by name shows whether the user may do so, which
/// the run needs.
///
/// # Errors
/// A node does not exist, or the server's.
pub async fn named(lists: &Lists, names: &[String]) -> Result<(Vec<Node>, Seen<Vec<Node>>)> {
    let first = OptionFuture::from(names.first().map(|name| get(lists, name)));
    let (first, all) = join(first, lists.seen_all::<core::Node, _>(Node::from)).await;
    let listed = all.as_ref().ok().and_then(Seen::known);
    let targets: Vec<Node> = find(lists, first, names, listed.map(Vec::as_slice)).await?;
    Ok((targets, all?))
}

async fn get(lists: &Lists, name: &str) -> kube::Result<Node> {
    let api: Nodes = Api::all(lists.client());
    api.get(name).await.map(|node| Node::from(node.into_inner()))
}

/// The nodes after the first need a request only if nodes cannot be listed.
async fn find(
    lists: &Lists,
    first: Option<kube::Result<Node>>,
    names: &[String],
    listed: Option<&[Node]>,
) -> Result<Vec<Node>> {
    let listed: Option<HashMap<&String, &Node>> = listed.map(|all| all.iter().map(|node| (&node.name, node)).collect());
    let others = names.iter().skip(1).map(async |name| match &listed {
        Some(listed) => listed.get(name).copied().cloned().ok_or_else(|| not_found(name)),
        None => get(lists, name).await,
    });
    let others = stream::iter(others).buffered(AT_ONCE);
    let mut found = std::pin::pin!(stream::iter(first).chain(others));
    let (mut targets, mut errors): (Vec<Node>, Vec<Error>) = Default::default();
    while let Some(node) = found.next().await {
        match node {
            Ok(node) => targets.push(node),
            Err(error) => errors.push(lists.explain(&error)),
        }
        if errors.len() > SHOWN {
            break;
        }
    }
    if let Some((first, more)) = errors.split_first() {
        let shown = more.iter().take(SHOWN - 1).map(Error::headline);
        let rest = (errors.len() > SHOWN).then_some("further nodes cannot be read either");
        return Err(shown.chain(rest).fold(first.clone(), Error::caused_by));
    }
    Ok(targets)
}

/// What the server would answer for a node that is not in its list.
fn not_found(name: &str) -> kube::Error {
    kube::Error::Api(
        Status::failure(&format!("nodes {name:?} not found"), "NotFound")
            .with_code(404)
            .boxed(),
    )
}
