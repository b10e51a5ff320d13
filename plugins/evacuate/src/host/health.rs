//! The diagnosis of a node, for `--repair` and around a join.

use std::time::Duration;

use upkeep::{Error, Exit, Result, ssh::Host};
use upkeep_node::health::{Fault, Link, NodeDiagnosis, View, examine};

use super::{
    Work,
    decide::repair::{check_rejoin, references},
    facts::{Node, Scene},
};

/// Between two diagnoses of a node that is awaited. Most waits end before the first.
const PAUSE: Duration = Duration::from_secs(20);

/// `nodes` are those of the cluster, of which it chooses some for a comparison.
pub async fn diagnose(work: &Work<'_>, scene: &Scene, nodes: &[Node], view: &View) -> Result<NodeDiagnosis> {
    let host: Host = work.pinned(scene)?;
    // On the node itself, SSH to others would only ask for passwords.
    let chosen = references(scene, nodes).into_iter().filter(|_| !host.is_local());
    let others: Vec<Host> = chosen
        .map(|node| work.host_at(&node.name, &node.ssh).pinned(&node.machine_id))
        .collect();
    Ok(Box::pin(examine(&host, &others, view)).await?)
}

async fn fault(work: &Work<'_>, scene: &Scene) -> Result<Option<Fault>> {
    let nodes: Vec<Node> = work.nodes().await.unwrap_or_default();
    Ok(diagnose(work, scene, &nodes, &View::default()).await?.fault)
}

/// Refuses if the node would be broken in the same way afterwards.
pub async fn before_join(work: &Work<'_>, scene: &Scene) -> Result<()> {
    fault(work, scene)
        .await?
        .map_or(Ok(()), |fault| check_rejoin(&work.case(scene, &[]), &fault))
}

/// Adds the cause to the failure of a step, if the node shows one.
pub async fn explain(work: &Work<'_>, scene: &Scene, error: Error) -> Error {
    match fault(work, scene).await {
        Ok(Some(fault)) if !fault.ends_with_join => fault.explain(error),
        _ => error,
    }
}

/// Ends a wait for a node as soon as a cause is known to last.
pub async fn unless_broken(work: &Work<'_>, scene: &Scene, wait: impl Future<Output = Result<()>>) -> Result<()> {
    let watch = async {
        loop {
            tokio::time::sleep(PAUSE).await;
            // A CNI fails until its pod has started.
            if let Ok(Some(fault)) = fault(work, scene).await
                && fault.needs_user()
                && fault.link != Link::PodNetwork
            {
                return fault.explain(Error::new(
                    Exit::Incomplete,
                    format!("node/{} does not work", scene.name),
                ));
            }
        }
    };
    tokio::select! {
        ended = wait => ended,
        error = Box::pin(watch) => Err(error),
    }
}
