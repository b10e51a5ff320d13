//! Reads what the API server knows about CNIs. All of it is a hint: other users can write it, so it never decides a change.

mod agents;
mod errors;
pub(super) mod nodes;
pub(super) mod owners;
mod ranges;
pub(super) mod reader;

use std::collections::{BTreeMap, BTreeSet};

use upkeep::{
    client::Connection,
    discovery::{Discovery, Kind},
};

pub use self::{
    nodes::is_without_linux,
    owners::owner,
    reader::{Meta, OwnerReference, Reader},
};
use crate::{
    catalogue::Catalogue,
    facts::{AddressRange, Cluster, ClusterNode, RangeSource, given_ranges},
};

/// Sends all requests at the same time. What cannot be read is in `unread`.
pub async fn read(connection: &Connection, catalogue: &Catalogue) -> Cluster {
    let reader = Reader::new(connection);
    let (nodes, mut agents, mut ranges, pod_errors, apis) = futures::join!(
        nodes::read(&reader),
        agents::read(&reader, catalogue),
        ranges::configured(&reader),
        errors::read(&reader),
        Apis::read(&reader),
    );
    for owner in agents.iter_mut().filter_map(|agent| agent.owner.as_mut()) {
        owners::correct(owner, &apis.charts);
    }
    ranges.extend(apis.pools);
    Cluster {
        is_absent: false,
        pools: pools(&ranges, &nodes),
        nodes,
        agents,
        groups: apis.groups,
        ranges,
        unavailable: apis.unavailable,
        pod_errors,
        unread: reader.unread(),
    }
}

/// The API groups, and objects in groups that not every cluster has.
#[derive(Default)]
struct Apis {
    groups: BTreeMap<String, BTreeSet<String>>,
    unavailable: BTreeMap<String, String>,
    pools: Vec<AddressRange>,
    charts: BTreeSet<String>,
}

impl Apis {
    async fn read(reader: &Reader<'_>) -> Self {
        let found = match Discovery::ask(reader.connection).await {
            Ok(found) => found,
            Err(error) => {
                reader.note("API groups", error.to_string());
                return Self::default();
            }
        };
        let (pools, charts) = futures::join!(ranges::pools(reader, &found), owners::charts(reader, &found));
        let mut groups: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
        for kind in found.preferred().filter(|kind| !kind.group.is_empty()) {
            groups
                .entry(kind.group.clone())
                .or_default()
                .insert(kind.plural.clone());
        }
        let dark = found.dark.into_iter();
        Self {
            groups,
            unavailable: dark.map(|dark| (dark.api_service(), dark.reason)).collect(),
            pools,
            charts,
        }
    }
}

/// The path of all objects of a kind.
fn path(kind: &Kind) -> String {
    format!("/apis/{}/{}", kind.api_version(), kind.plural)
}

/// The ranges of pods, each once.
fn pools(ranges: &[AddressRange], nodes: &[ClusterNode]) -> Vec<String> {
    let of_pods = ranges.iter().filter(|range| range.source != RangeSource::ServiceSubnet);
    let all = of_pods
        .map(|range| &range.range)
        .chain(given_ranges(nodes).map(|(_, range)| range));
    all.collect::<BTreeSet<_>>().into_iter().cloned().collect()
}

#[cfg(test)]
mod tests {
    use std::slice;

    use super::*;

    #[test]
    fn pools_are_the_ranges_of_pods() {
        let range = |range: &str, source| AddressRange {
            range: range.to_owned(),
            source,
        };
        let ranges = [
            range("10.244.0.0/16", RangeSource::PodSubnet),
            range("10.96.0.0/12", RangeSource::ServiceSubnet),
            range("10.244.0.0/16", RangeSource::Flannel),
        ];
        let node = ClusterNode {
            pod_ranges: vec!["10.244.1.0/24".to_owned()],
            ..ClusterNode::default()
        };
        assert_eq!(
            pools(&ranges, slice::from_ref(&node)),
            ["10.244.0.0/16", "10.244.1.0/24"]
        );
        // Its kubelet can have written that.
        assert_eq!(pools(&ranges, &[node, ClusterNode::default()]), ["10.244.0.0/16"]);
    }
}
