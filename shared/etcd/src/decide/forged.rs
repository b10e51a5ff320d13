//! Answers that somebody else than a member can have given.

use std::collections::BTreeSet;

use crate::{
    Id,
    facts::{Facts, Sample},
};

/// Removes answers that pods on workers could forge. Those of members stay, because a control plane node can lack its
/// label: other members know their IDs, and do not answer with them. Nodes that SSH has read are certain.
pub fn remove_forged(facts: &mut Facts) {
    let Some(kubernetes) = &facts.kubernetes else { return };
    let is_read = |sample: &Sample| {
        let mut pods = facts
            .machines
            .iter()
            .filter_map(|machine| machine.local.as_ref().ok()?.pod.as_ref());
        pods.any(|pod| sample.pod.as_ref() == Some(&pod.name))
    };
    let is_doubtful = |sample: &Sample| kubernetes.is_doubtful(sample) && !is_read(sample);
    let (doubtful, certain): (Vec<Sample>, Vec<Sample>) =
        std::mem::take(&mut facts.samples).into_iter().partition(is_doubtful);
    let answered: BTreeSet<Id> = certain.iter().filter_map(Sample::id).collect();
    let by_metrics = certain
        .iter()
        .filter_map(Sample::metrics)
        .flat_map(|metrics| metrics.known());
    let lists = certain.iter().filter_map(Sample::local_list);
    let by_lists = lists.flat_map(|list| list.iter().map(|member| member.id));
    let known: BTreeSet<Id> = by_metrics.chain(by_lists).collect();
    let is_member = |id: Id| known.contains(&id) && !answered.contains(&id);
    let members = doubtful.into_iter().filter(|sample| sample.id().is_none_or(is_member));
    facts.samples = certain.into_iter().chain(members).collect();
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::collections::BTreeMap;

    use crate::metrics::Metrics;

    use super::*;
    use crate::facts::{Kubernetes, Node, Pod, Via};

    #[test]
    fn answers_that_a_worker_could_forge() {
        let pod = |(name, node): (&str, &str)| Pod {
            name: name.to_owned(),
            node: node.to_owned(),
            ..Pod::default()
        };
        // cp3 lacks its label.
        let pods = [
            ("etcd-cp1", "cp1"),
            ("etcd-cp3", "cp3"),
            ("etcd-0", "worker"),
            ("etcd-1", "worker"),
        ];
        let sample = |(name, id): (&str, u64)| {
            let text = format!(
                "etcd_server_has_leader 1\netcd_server_id{{server_id=\"{id}\"}} 1\n\
                 etcd_network_known_peers{{Local=\"{id}\",Remote=\"3\"}} 1\n"
            );
            let mut sample = Sample::new(name.to_owned(), Via::MetricsPort);
            sample.pod = Some(name.to_owned());
            sample.metrics = Some(Ok(Box::new(Metrics::read(&text).unwrap())));
            sample
        };
        let mut facts = Facts {
            samples: [("etcd-0", 1), ("etcd-1", 9), ("etcd-cp1", 1), ("etcd-cp3", 3)]
                .map(sample)
                .into(),
            kubernetes: Some(Kubernetes {
                version: None,
                pods: pods.map(pod).into(),
                etcd_servers: BTreeMap::new(),
                etcd_overrides: BTreeSet::new(),
                control_planes: Ok(vec![Node {
                    name: "cp1".to_owned(),
                    ..Node::default()
                }]),
                node_names: Ok(["cp1", "cp3", "worker"].map(str::to_owned).into()),
            }),
            ..Facts::default()
        };
        remove_forged(&mut facts);
        let left: Vec<&str> = facts.samples.iter().map(|sample| sample.address.as_str()).collect();
        assert_eq!(left, ["etcd-cp1", "etcd-cp3"]);
    }
}
