//! Checks by dry run whether the server accepts the patches that cordon and lock nodes.

use futures::{
    StreamExt as _,
    future::{OptionFuture, join},
};
use k8s_openapi::jiff::Timestamp;
use kube::Error as KubeError;
use upkeep::{Error, finding::Finding, lock::Claim};

use super::{
    cordon::{Cordon, Cordoned},
    patch::params,
    reply,
};
use crate::{
    engine::event::Reply,
    facts::{Node, evacuation::Announcement},
    gather::{in_short, locks::Locks},
};

/// The server's responses for one node.
pub struct Probe {
    pub cordon: Result<Cordoned, KubeError>,
    /// Warnings about writes that the server refuses and the run would do without.
    pub degraded: Vec<upkeep::hint::Remark>,
}

/// Sends the same patch as the run, as a dry run.
pub async fn probe(locks: &Locks, node: &Node, wish: &Announcement, with_lock: bool) -> Probe {
    let now = Timestamp::now();
    let claim = Claim::new(locks.me(), now);
    let lease = OptionFuture::from(with_lock.then(|| locks.probe(&node.name, &node.uid)));
    let cordon = |lock| Cordon {
        node,
        version: None,
        me: locks.me(),
        wish,
        lock,
        now,
    };
    let dry = params().dry_run();
    let whole = cordon(None);
    let (mut answer, lease) = join(whole.send(&locks.nodes, &dry), lease).await;
    let refused = lease.and_then(Result::err);
    let unwritable = refused.map(|error| in_short(&reply::of(&error).text()));
    if unwritable.is_some() {
        // Then the lock is an annotation in the same patch.
        answer = cordon(Some(&claim)).send(&locks.nodes, &dry).await;
    }
    let losses = |cordoned| whole.losses(cordoned, unwritable.as_deref());
    Probe {
        degraded: answer.iter().flat_map(losses).collect(),
        cordon: answer,
    }
}

/// The server's message, if it refuses the cordon permanently. A webhook that does not support dry runs proves nothing.
fn denial(reply: Reply) -> Option<String> {
    match reply {
        Reply::Denied(text) | Reply::Rejected(text) if !text.contains("does not support dry run") => Some(text),
        _ => None,
    }
}

/// Number of dry runs at the same time.
const AT_ONCE: usize = 32;

/// What the server says about the cordons of all nodes.
#[derive(Debug, Default)]
pub struct Cordons {
    /// The nodes whose cordon it refuses in every form, with its message.
    pub denied: Vec<(String, String)>,
    /// The user may not patch all of the nodes.
    pub forbidden: bool,
}

/// Sends the patches that will cordon the nodes, as dry runs.
pub async fn cordons(locks: &Locks, nodes: &[Node], wish: &Announcement) -> Cordons {
    let asked = nodes.iter().map(async |node| {
        let probe = probe(locks, node, wish, false).await;
        (node.name.clone(), reply::read(probe.cordon))
    });
    let replies: Vec<(String, Reply)> = futures::stream::iter(asked).buffered(AT_ONCE).collect().await;
    Cordons {
        forbidden: replies.iter().any(|(_, reply)| matches!(reply, Reply::Forbidden(_))),
        denied: replies
            .into_iter()
            .filter_map(|(node, reply)| Some((node, denial(reply)?)))
            .collect(),
    }
}

pub fn findings(denied: &[(String, String)]) -> impl Iterator<Item = Finding> {
    denied.iter().map(|(node, why)| {
        let evidence = format!("cannot cordon node/{node}: {why}");
        Finding::refusal("cordon-denied", evidence)
    })
}

/// The error about nodes that cannot be cordoned, if any.
pub fn uncordonable(denied: &[(String, String)]) -> Option<Error> {
    let mut texts = denied
        .iter()
        .map(|(node, why)| format!("unable to drain node {node:?}: cannot cordon it: {why}"));
    let error = Error::failed(texts.next()?);
    let error = texts.fold(error, Error::caused_by);
    Some(error.hint("nothing was changed"))
}
