//! Admission webhooks that intercept evictions. They may deny or change them; without a backend they block all of them.

use upkeep::{
    finding::{Finding, Severity},
    report::Seen,
};

use crate::facts::{Facts, Pod, Review, Webhook};

/// Webhooks that are known to intercept evictions: part of the name of the webhook or its configuration, and what it
/// does.
const KNOWN: [(&str, &str); 5] = [
    (
        "kubevirt.io",
        "KubeVirt denies evictions of virtual machines (429) and migrates them instead",
    ),
    (
        "virt-api",
        "KubeVirt denies evictions of virtual machines (429) and migrates them instead",
    ),
    (
        "drain-cleaner",
        "the Strimzi drain cleaner denies evictions of Kafka pods and lets the operator roll them",
    ),
    (
        "pod-graceful-drain",
        "pod-graceful-drain turns evictions into dry runs and deletes the pods later",
    ),
    (
        "eviction-autoscaler",
        "the eviction autoscaler scales up workloads that a budget blocks",
    ),
];

/// One finding per webhook; none if no pod is to be evicted.
pub fn eviction_webhooks(facts: &Facts, planned: &[&Pod]) -> Vec<Finding> {
    let hooks = facts
        .webhooks
        .items()
        .iter()
        .filter(|hook| !planned.is_empty() && hook.reviews(Review::EVICTION));
    hooks.map(|hook| judge(hook, facts)).collect()
}

fn judge(hook: &Webhook, facts: &Facts) -> Finding {
    let name = &hook.name;
    let finding = |id, severity, evidence: String, hint: &str| {
        Finding::new(id, severity, evidence)
            .about([hook.configuration.clone()])
            .hint(hint)
    };
    if let (true, Some((namespace, service)), Seen::Known(backends)) =
        (hook.fails_closed, &hook.service, &hook.backends)
    {
        if backends.is_empty() {
            return finding(
                "webhook-dead",
                Severity::Warning,
                format!("webhook {name} (failurePolicy Fail) has no ready backend in service {namespace}/{service}"),
                "every eviction that it intercepts is rejected; fix the service, or set failurePolicy to Ignore",
            );
        }
        if backends.iter().all(|node| facts.is_target(node)) {
            let (backends, run) = match backends.len() {
                1 => ("the only ready backend".to_owned(), "runs"),
                n => (format!("all {n} ready backends"), "run"),
            };
            let these = match (run, facts.targets.len()) {
                (_, 1) => "the node",
                ("runs", _) => "one of the nodes",
                _ => "the nodes",
            };
            return finding(
                "webhook-deadlock",
                Severity::Warning,
                format!(
                    "{backends} of webhook {name} (service {namespace}/{service}, failurePolicy Fail) {run} on {these} to be \
                     drained"
                ),
                "without a backend, every eviction that it intercepts is rejected; start one on another node first",
            );
        }
    }
    let is_known = |part: &str| name.contains(part) || hook.configuration.name.contains(part);
    let does = match KNOWN.iter().find(|(part, _)| is_known(part)) {
        Some((_, does)) => *does,
        None if hook.mutating => "it may change them",
        None => "it may deny them",
    };
    let blind = match &hook.backends {
        Seen::Unknown { .. } if hook.service.is_some() => "; cannot read its backends",
        _ => "",
    };
    finding(
        "webhook-hears",
        Severity::Info,
        format!("webhook {name} intercepts evictions: {does}{blind}"),
        "evacuate retries an eviction that a webhook denies, as it does with budgets",
    )
}

#[cfg(test)]
mod tests {
    use serde_json::json;
    use upkeep::report::ObjRef;

    use super::*;
    use crate::rules::testkit::{facts, node, on_targets, pod, unseen};

    fn ask(targets: usize, hook: Webhook) -> (&'static str, Severity, String) {
        let nodes = vec![node("t", json!({})), node("u", json!({})), node("a", json!({}))];
        let mut facts = facts(targets, nodes, vec![pod("p", "t", "web", json!({}))]);
        facts.webhooks = Seen::Known(vec![hook]);
        assert_eq!(eviction_webhooks(&facts, &[]), []);
        let found = eviction_webhooks(&facts, &on_targets(&facts)).remove(0);
        assert_eq!(found.subjects[0].name, "guard");
        (found.id, found.severity, found.evidence)
    }

    fn hook(name: &str, closed: bool, backends: &[&str]) -> Webhook {
        Webhook {
            configuration: ObjRef::cluster(
                "validatingwebhookconfiguration.admissionregistration.k8s.io",
                "guard",
                "u",
            ),
            name: name.into(),
            mutating: false,
            fails_closed: closed,
            entry: json!({"rules": [{"operations": ["CREATE"], "apiGroups": [""], "resources": ["pods/eviction"]}]}),
            service: Some(("ops".into(), "guard".into())),
            backends: Seen::Known(backends.iter().map(|b| (*b).to_owned()).collect()),
        }
    }

    #[test]
    fn dead_and_deadlocked() {
        let deadlock = |text: &str| ("webhook-deadlock", Severity::Warning, format!("{text} to be drained"));
        let harmless = || {
            (
                "webhook-hears",
                Severity::Info,
                "webhook w intercepts evictions: it may deny them".to_owned(),
            )
        };
        assert_eq!(
            ask(1, hook("w", true, &[])),
            (
                "webhook-dead",
                Severity::Warning,
                "webhook w (failurePolicy Fail) has no ready backend in service ops/guard".into()
            )
        );
        assert_eq!(ask(1, hook("w", false, &[])), harmless());
        assert_eq!(
            ask(1, hook("w", true, &["t"])),
            deadlock("the only ready backend of webhook w (service ops/guard, failurePolicy Fail) runs on the node")
        );
        assert_eq!(
            ask(1, hook("w", true, &["t", "t"])),
            deadlock("all 2 ready backends of webhook w (service ops/guard, failurePolicy Fail) run on the node")
        );
        assert_eq!(
            ask(2, hook("w", true, &["t", "u"])),
            deadlock("all 2 ready backends of webhook w (service ops/guard, failurePolicy Fail) run on the nodes")
        );
        assert_eq!(
            ask(2, hook("w", true, &["u"])),
            deadlock(
                "the only ready backend of webhook w (service ops/guard, failurePolicy Fail) runs on one of the nodes"
            )
        );
        assert_eq!(ask(1, hook("w", true, &["t", "a"])), harmless());
        assert_eq!(ask(1, hook("w", false, &["t"])), harmless());
        let url = Webhook {
            service: None,
            ..hook("w", true, &[])
        };
        assert_eq!(ask(1, url), harmless());
    }

    #[test]
    fn what_the_known_ones_do() {
        let table = [
            (
                "virt-launcher-eviction-interceptor.kubevirt.io",
                "KubeVirt denies evictions of virtual machines (429) and migrates them instead",
            ),
            (
                "strimzi-drain-cleaner.strimzi.io",
                "the Strimzi drain cleaner denies evictions of Kafka pods and lets the operator roll them",
            ),
            (
                "mpodseviction.pod-graceful-drain.io",
                "pod-graceful-drain turns evictions into dry runs and deletes the pods later",
            ),
            (
                "x.eviction-autoscaler.azure.com",
                "the eviction autoscaler scales up workloads that a budget blocks",
            ),
            ("other", "it may deny them"),
        ];
        for (name, does) in table {
            let expected = format!("webhook {name} intercepts evictions: {does}");
            assert_eq!(
                ask(1, hook(name, false, &["a"])),
                ("webhook-hears", Severity::Info, expected)
            );
        }
        let mutating = Webhook {
            mutating: true,
            ..hook("m", false, &["a"])
        };
        assert_eq!(ask(1, mutating).2, "webhook m intercepts evictions: it may change them");
        let blind = Webhook {
            backends: unseen(),
            ..hook("m", true, &[])
        };
        assert_eq!(
            ask(1, blind),
            (
                "webhook-hears",
                Severity::Info,
                "webhook m intercepts evictions: it may deny them; cannot read its backends".into()
            )
        );
        let mut facts = facts(1, vec![node("t", json!({}))], vec![pod("p", "t", "web", json!({}))]);
        facts.webhooks = unseen();
        assert_eq!(eviction_webhooks(&facts, &on_targets(&facts)), []);
    }
}
