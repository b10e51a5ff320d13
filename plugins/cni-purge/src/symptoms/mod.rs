//! What an operator sees: nodes without a network, pods without a sandbox, and system pods that are not Ready.
//!
//! [`read`] gathers them, [`addresses`] counts a full pool, and [`explain()`] gives each symptom its cause.

mod addresses;
mod explain;
mod read;

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use upkeep::{
    Result,
    finding::{Finding, Level},
    ui::list,
};

pub use self::explain::explain;
use crate::{
    access::Access,
    decide::unread::{Unread, unread},
    diagnosis::Diagnosis,
    facts::Cluster,
    gather::cluster::Reader,
};

/// Nodes, sandboxes, agents, and services of the cluster.
pub const SYMPTOMS: [&str; 4] = ["C33", "C34", "C29", "C35"];

/// Adds them, and the causes that are only worth reading after a symptom.
pub async fn add(access: &Access, chosen: &[&str], limit: Duration, diagnosis: &mut Diagnosis) -> Result<()> {
    let reader = Reader::new(access.api()?);
    let (nodes, services, bgp) = futures::join!(
        read::nodes(&reader),
        read::services(&reader),
        read::without_bgp(access, limit)
    );
    let all = nodes
        .into_iter()
        .chain(services)
        .chain(bgp)
        .chain(explain::sandboxes(&access.cluster));
    let mut shared: BTreeMap<(&str, String), (BTreeSet<String>, String)> = BTreeMap::new();
    for Seen { id, node, text, hint } in all.filter(|seen| chosen.is_empty() || chosen.contains(&seen.node.as_str())) {
        shared
            .entry((id, text))
            .or_insert((BTreeSet::new(), hint))
            .0
            .extend((!node.is_empty()).then_some(node));
    }
    diagnosis.findings.extend(
        shared
            .into_iter()
            .map(|((id, text), (nodes, hint))| finding(id, Vec::from_iter(nodes), &text).hint(hint)),
    );
    addresses::count(access, &reader, limit, diagnosis).await;
    let mut gaps: BTreeMap<String, String> = reader.unread();
    gaps.retain(|what, _| !access.cluster.unread.contains_key(what));
    let gaps: Vec<Unread> = unread(
        &[],
        &Cluster {
            unread: gaps,
            ..Cluster::default()
        },
    );
    diagnosis.unread.extend(gaps);
    Ok(())
}

/// Nodes with the same text share a finding, and the first hint.
struct Seen {
    id: &'static str,
    /// Empty for a pod that has none yet.
    node: String,
    text: String,
    hint: String,
}

fn finding(id: &'static str, nodes: Vec<String>, text: &str) -> Finding {
    let evidence: String = match nodes.as_slice() {
        [] => text.to_owned(),
        [node] => format!("node {node}: {text}"),
        _ => format!("nodes {}: {text}", list(&nodes, 5)),
    };
    Finding {
        nodes,
        ..Finding::new(id, Level::Crit, evidence)
    }
}
