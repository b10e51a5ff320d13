//! Conditions of an object, errors in its status, and its Events. Others can write these messages, so they are shown,
//! and decide nothing.

use k8s_openapi::jiff::Timestamp;
use serde_json::Value;

use crate::{
    diagnose::{Answered, Lookup},
    facts::{Item, Object, Query},
    words::age,
};

/// How many conditions and how many Events are shown.
const SHOWN: usize = 3;
/// How many characters of a message are shown.
const LONG: usize = 300;
/// Parts of the types of conditions that name trouble where they are True.
const TROUBLE: [&str; 10] = [
    "delet", "block", "paus", "stall", "error", "fail", "degraded", "dependen", "terminat", "stuck",
];
/// Ends of the types of conditions that name trouble where they are not True.
const HEALTH: [&str; 10] = [
    "ready",
    "available",
    "healthy",
    "synced",
    "reconciled",
    "succeeded",
    "success",
    "established",
    "accepted",
    "programmed",
];
/// The API server's words when it refuses to create an object in a namespace that is being deleted.
const TERMINATING: &str = "because it is being terminated";

pub fn of_status(object: &Value) -> Vec<String> {
    let conditions = object["status"]["conditions"].as_array().into_iter().flatten();
    let mut shown: Vec<&Value> = conditions.filter(|condition| is_trouble(condition)).collect();
    let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    shown.sort_by_key(|condition| std::cmp::Reverse(text(&condition["lastTransitionTime"])));
    let mut lines: Vec<String> = shown.iter().take(SHOWN).map(|c| of_condition(c)).collect();
    let errors = [
        "/status/error/message",
        "/status/errorMessage",
        "/status/failureMessage",
        "/status/message",
    ];
    let errors = errors.iter().filter_map(|at| object.pointer(at)?.as_str());
    let errors = errors.filter(|error| !error.is_empty());
    lines.extend(errors.take(1).map(|error| format!("its status: {}", short(error))));
    lines
}

/// By the conventions of the API: `Ready` is False, `Failed` is True. Of other types, such as `DiskPressure`, only the
/// reason can tell which value is good.
fn is_trouble(condition: &Value) -> bool {
    let [kind, reason] = ["type", "reason"].map(|field| condition[field].as_str().unwrap_or_default().to_lowercase());
    let ends = |text: &str, word: &str| {
        text.strip_suffix(word)
            .is_some_and(|rest| !rest.ends_with("un") && !rest.ends_with("not"))
    };
    let is_true = condition["status"] == "True";
    if ["completed", "succeeded", "success"]
        .iter()
        .any(|word| ends(&reason, word))
    {
        false
    } else if HEALTH.iter().any(|word| ends(&kind, word)) {
        !is_true
    } else if TROUBLE.iter().any(|word| kind.contains(word)) {
        is_true
    } else {
        !reason.starts_with("no") && (reason.contains("fail") || reason.contains("error"))
    }
}

/// Why the CSI driver cannot finish a VolumeAttachment, and what to do. No tenant can write one.
pub fn detach_error(item: Item<'_>, raw: &Value) -> Option<(String, String)> {
    let error = raw["status"]["detachError"]["message"]
        .as_str()
        .filter(|_| item.kind.is("storage.k8s.io", "VolumeAttachment"))?;
    let node = raw["spec"]["nodeName"].as_str()?;
    Some((
        format!(
            "the CSI driver cannot detach the disk from node/{node} (detachError): {}",
            short(error)
        ),
        "fix that error; remove the finalizer only if the disk is detached, or no longer exists".to_owned(),
    ))
}

fn of_condition(condition: &Value) -> String {
    let text = |field: &str| condition[field].as_str().unwrap_or_default();
    let reason = match text("reason") {
        "" => String::new(),
        reason => format!(" ({})", short(reason)),
    };
    let message = match text("message") {
        "" => String::new(),
        message => format!(": {}", short(message)),
    };
    format!(
        "its status: {} is {}{reason}{message}",
        short(text("type")),
        short(text("status"))
    )
}

/// The latest Events about the object; none if they may not be read.
pub fn of_events(lookup: &Lookup<'_>, object: &Object) -> Answered<Vec<String>> {
    let query = Query::Events {
        namespace: object.namespace.clone().unwrap_or_else(|| "default".to_owned()),
        uid: object.uid.clone(),
    };
    let Ok(mut events) = lookup.all::<Value>(&query)? else {
        return Ok(Vec::new());
    };
    let at = |event: &Value| -> Option<Timestamp> {
        let times = [
            "/lastTimestamp",
            "/series/lastObservedTime",
            "/eventTime",
            "/metadata/creationTimestamp",
        ];
        times
            .iter()
            .find_map(|time| event.pointer(time)?.as_str()?.parse().ok())
    };
    events.sort_by_key(|event| std::cmp::Reverse((event["type"] == "Warning", at(event))));
    let mut lines = Vec::new();
    for event in &events {
        let text = |field: &str| event[field].as_str().unwrap_or_default();
        let by = match text("reportingComponent") {
            "" => event["source"]["component"].as_str().unwrap_or("an unknown component"),
            component => component,
        };
        let ago = at(event).map(|at| format!(" {} ago", age(lookup.seconds_since(at))));
        let ago = ago.unwrap_or_default();
        lines.push(format!(
            "Event from {}{ago}: {}: {}",
            short(by),
            short(text("reason")),
            short(text("message"))
        ));
    }
    lines.dedup();
    lines.truncate(SHOWN);
    Ok(lines)
}

/// Whether a controller wants to create something in a namespace that is being deleted.
pub fn must_create(lines: &[String]) -> bool {
    lines.iter().any(|line| line.contains(TERMINATING))
}

fn short(text: &str) -> String {
    match text.char_indices().nth(LONG) {
        Some((end, _)) => format!("{}...", &text[..end]),
        None => text.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::diagnose::testing::Cluster;

    #[test]
    fn conditions_that_are_news() {
        let cases = [
            (json!({"type": "Ready", "status": "True"}), false),
            (json!({"type": "Ready", "status": "False"}), true),
            (json!({"type": "Synced", "status": "Unknown"}), true),
            (json!({"type": "DeletionIsBlocked", "status": "True"}), true),
            (json!({"type": "Paused", "status": "True"}), true),
            (json!({"type": "Paused", "status": "False"}), false),
            (json!({"type": "Failed", "status": "False"}), false),
            (json!({"type": "NamespaceContentRemaining", "status": "False"}), false),
            (json!({"type": "DiskPressure", "status": "False"}), false),
            (json!({"type": "NetworkUnavailable", "status": "False"}), false),
            (json!({"type": "DependenciesReady", "status": "True"}), false),
            (
                json!({"type": "Ready", "status": "False", "reason": "PodCompleted"}),
                false,
            ),
            (
                json!({"type": "Released", "status": "False", "reason": "UninstallFailed"}),
                true,
            ),
        ];
        for (condition, wanted) in cases {
            assert_eq!(is_trouble(&condition), wanted, "{condition}");
        }
    }

    #[test]
    fn what_the_status_says() {
        let long = "x".repeat(5_000);
        let status = json!({"conditions": [
            {"type": "Ready", "status": "True", "message": "all is well"},
            {"type": "DeletionIsBlocked", "status": "True", "reason": "ObjectHasDependents",
                "message": "CephCluster will not be deleted until all dependents are removed: CephBlockPool: [pool]"}],
            "error": {"message": long}});
        let lines = of_status(&json!({"status": status}));
        assert_eq!(lines.len(), 2);
        assert_eq!(
            lines.first().map(String::as_str),
            Some(
                "its status: DeletionIsBlocked is True (ObjectHasDependents): CephCluster will not be deleted until \
                 all dependents are removed: CephBlockPool: [pool]"
            )
        );
        assert!(lines.iter().all(|line| line.len() < 400));
        assert!(of_status(&json!({"status": "odd"})).is_empty());
        assert!(of_status(&json!({})).is_empty());
    }

    #[test]
    fn a_namespace_that_takes_nothing_new() {
        let failure = "Synced is False: configmaps \"a\" is forbidden: unable to create new content in namespace x because it is \
                    being terminated";
        assert!(must_create(&[failure.to_owned()]));
        assert!(!must_create(&["Ready is False".to_owned()]));
    }

    #[test]
    fn events_about_the_object() {
        let event = |uid: &str, message: &str| json!({"metadata": {"name": message}, "involvedObject": {"uid": uid}, "reason": "Failed", "message": message});
        let cluster = || {
            Cluster::of("configmaps", json!({"metadata": {"name": "x"}}))
                .with("events", event("x", "no quota"))
                .with("events", event("y", "of another"))
        };
        let messages = |cluster: Cluster| {
            let object = Object {
                uid: "x".into(),
                ..Object::default()
            };
            cluster.settle(|lookup| of_events(lookup, &object)).unwrap_or_default()
        };
        let found = messages(cluster());
        assert!(
            matches!(found.as_slice(), [one] if one.contains("no quota")),
            "{found:?}"
        );
        assert!(messages(cluster().forbids("list events")).is_empty());
    }
}
