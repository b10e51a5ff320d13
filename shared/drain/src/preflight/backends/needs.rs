//! What new pods or the drain need, and loses all its Ready backends in this run.

use std::collections::BTreeMap;

use upkeep::{finding::Finding, webhooks::Match};

use crate::facts::{Facts, Pod, Review, Service, Uid, Webhook};

/// The pods behind webhooks, APIs or cluster DNS. The same pods can serve several of them.
#[derive(Default)]
pub struct Need<'a> {
    /// `webhook guard.example.com`.
    pub titles: Vec<String>,
    pub webhooks: Vec<&'a Webhook>,
    /// In the order in which their nodes are drained. Never empty.
    pub pods: Vec<&'a Pod>,
}

impl Need<'_> {
    /// Whether these pods have to admit their own replacements.
    pub fn admits_itself(&self, facts: &Facts) -> Match {
        let each = self
            .webhooks
            .iter()
            .flat_map(|hook| self.pods.iter().map(|pod| hook.admits(pod, facts)));
        each.max().unwrap_or(Match::No)
    }

    pub fn reviews(&self, review: Review) -> bool {
        self.webhooks.iter().any(|hook| hook.reviews(review))
    }
}

/// In the order in which their first nodes are drained.
pub fn needs<'a>(facts: &'a Facts, leaving: &[&'a Pod]) -> Vec<Need<'a>> {
    let leaving: BTreeMap<&Uid, &Pod> = leaving.iter().map(|pod| (&pod.uid, *pod)).collect();
    let turn = |pod: &Pod| facts.targets.iter().position(|node| node.name == pod.node);
    let mut found: Vec<Need<'a>> = Vec::new();
    let mut add = |title: String, backends: Vec<&Uid>, hook: Option<&'a Webhook>| {
        let pods: Option<Vec<&Pod>> = backends.iter().map(|uid| leaving.get(uid).copied()).collect();
        let Some(mut pods) = pods.filter(|pods| !pods.is_empty()) else {
            return;
        };
        pods.sort_by_key(|pod| (turn(pod), &pod.name));
        let is_same = |need: &Need<'_>| need.pods.iter().map(|pod| &pod.uid).eq(pods.iter().map(|pod| &pod.uid));
        let at: usize = found.iter().position(is_same).unwrap_or_else(|| {
            found.push(Need {
                pods,
                ..Need::default()
            });
            found.len() - 1
        });
        found[at].titles.push(title);
        found[at].webhooks.extend(hook);
    };
    let behind = |service: &Service| -> Vec<&Uid> {
        let ready = facts.services.endpoints.known().and_then(|all| all.get(service));
        ready.into_iter().flatten().map(|endpoint| &endpoint.pod).collect()
    };
    if facts.elsewhere.known().is_some() {
        // In other namespaces, tenants can set its labels.
        let is_serving = |pod: &&Pod| pod.namespace == "kube-system" && pod.is_dns() && pod.ready && pod.is_living();
        add(
            "cluster DNS".into(),
            facts.pods.iter().filter(is_serving).map(|pod| &pod.uid).collect(),
            None,
        );
    }
    for (hook, service) in required(facts) {
        add(format!("webhook {}", hook.name), behind(service), Some(hook));
    }
    for api in facts
        .services
        .apis
        .items()
        .iter()
        .chain(facts.services.conversions.items())
    {
        add(api.title.clone(), behind(&api.service), None);
    }
    found.sort_by_key(|need| turn(need.pods[0]));
    found
}

/// Webhooks in the cluster that fail closed.
fn required(facts: &Facts) -> impl Iterator<Item = (&Webhook, &Service)> {
    let closed = facts.webhooks.items().iter().filter(|hook| hook.fails_closed);
    closed.filter_map(|hook| Some((hook, hook.service.as_ref()?)))
}

/// Webhooks that the replacements need, and that are down already: for example after an interrupted run.
pub fn down(facts: &Facts, leaving: &[&Pod]) -> Vec<Finding> {
    let is_needed = |hook: &Webhook| {
        leaving
            .iter()
            .any(|pod| !pod.finished() && hook.admits(pod, facts) != Match::No)
    };
    let down = required(facts).filter(|(hook, _)| hook.backends.known().is_some_and(Vec::is_empty) && is_needed(hook));
    down.map(|(hook, (namespace, service))| {
        let name: &str = &hook.name;
        let evidence =
            format!("webhook {name} reviews new pods, but service {namespace}/{service} has no Ready backend");
        Finding::warning("webhook-dead", evidence)
            .about([hook.configuration.clone()])
            .hint("replacements cannot start until it responds; fix the service first")
    })
    .collect()
}
