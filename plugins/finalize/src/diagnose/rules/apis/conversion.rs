//! Conversion webhooks that fail: the objects of their kind cannot be listed, in any namespace.

use serde_json::Value;
use upkeep::{discovery::Kind, report::ObjRef, webhooks::Backend};

use crate::{
    diagnose::{
        Answered, Cause, CauseKey, DENIED, Draft, Lookup,
        rules::admission::{Call, backend_state},
    },
    facts::{Item, Key, Object, Query},
    knowledge::Risk,
    remedy::{Fix, Force, Remedy},
};

/// Adds the cause, and lists the objects in the version in which they are stored: that needs no conversion.
pub fn failed<'a>(
    lookup: &Lookup<'a>,
    draft: &mut Draft,
    kind: &Kind,
    namespace: Option<&str>,
    message: &str,
) -> Answered<&'a [Object]> {
    let resource = kind.resource();
    let Ok(definition) = lookup.raw(&Key::of_definition(&resource))? else {
        draft.unlisted.insert(resource);
        return Ok(&[]);
    };
    let answers = answers(message);
    let (id, summary) = match answers {
        true => (DENIED, format!("the conversion webhook of {resource} returns an error")),
        false => (
            "conversion-down",
            format!("the conversion webhook of {resource} does not respond"),
        ),
    };
    let stored = stored(lookup, kind, definition, namespace)?;
    if stored.is_none() {
        draft.unlisted.insert(resource.clone());
    }
    let (version, objects) = stored.unwrap_or(("", &[]));
    // A webhook that responds has a reason. If its backend is Ready, a person has to decide.
    let is_down = !answers && is_down(lookup, definition, message)?;
    let bypass = is_down.then(|| bypass(&resource, definition));
    let cause = cause((id, &resource, definition), namespace, summary, message);
    let deletable: &[Object] = if is_storage(definition, version) { objects } else { &[] };
    draft.add(cause.remedies(delete_in(version, kind, deletable)).remedies(bypass));
    Ok(objects)
}

/// The namespace controller reports that it cannot list a kind: a conversion webhook that does not respond for the
/// objects of one namespace holds all others, too. Webhooks and aggregated APIs can write such a report, so the kind is
/// listed again. True if that is the reason, or the reason is not known yet.
pub fn elsewhere(lookup: &Lookup<'_>, draft: &mut Draft, reported: &str) -> bool {
    let named = reported
        .split_once("conversion webhook for ")
        .and_then(|(_, rest)| rest.split_once(" failed"));
    let named = named.and_then(|(named, _)| named.split_once(", Kind="));
    let Some(kind) = named.and_then(|(version, kind)| lookup.discovery().of_kind(version, kind)) else {
        return false;
    };
    let message = match lookup.metadata(&Query::metadata(kind, None)) {
        Err(_) => return true,
        Ok(Err(failure)) if failure.message.contains("conversion webhook for ") => &failure.message,
        Ok(_) => return false,
    };
    if answers(message) {
        return false;
    }
    let resource = kind.resource();
    let Ok(Ok(definition)) = lookup.raw(&Key::of_definition(&resource)) else {
        return true;
    };
    let Ok(is_down) = is_down(lookup, definition, message) else {
        return true;
    };
    let summary = format!("the conversion webhook of {resource} does not respond: no namespace can be deleted");
    let bypass = is_down.then(|| bypass(&resource, definition));
    let subject = ("conversion-down", resource.as_str(), definition);
    draft.add(cause(subject, Some(&lookup.target().name), summary, message).remedies(bypass));
    true
}

/// `id` of the cause, and name and content of the definition.
fn cause(
    (id, name, definition): (&'static str, &str, &Value),
    namespace: Option<&str>,
    summary: String,
    message: &str,
) -> Cause {
    let uid = definition["metadata"]["uid"].as_str().unwrap_or_default();
    let subject = ObjRef::cluster("customresourcedefinition.apiextensions.k8s.io", name, uid);
    let holds = namespace.map(|namespace| ObjRef::cluster("namespace", namespace, ""));
    Cause::new(CauseKey::new(id, subject), holds.into_iter().collect(), summary)
        .evidence([message.to_owned()])
        .remedies([Remedy::by_hand(Force::Repair, "repair the conversion webhook")])
}

/// Whether the webhook was reached. Then the message contains its response, otherwise the error of the request.
fn answers(message: &str) -> bool {
    let failed = message
        .split_once("conversion webhook for ")
        .and_then(|(_, rest)| rest.split_once(" failed: "));
    failed.is_some_and(|(_, why)| !why.starts_with("Post \""))
}

/// Whether no object can be converted, because the webhook has no backend.
fn is_down(lookup: &Lookup<'_>, definition: &Value, message: &str) -> Answered<bool> {
    let Some(backend) = Backend::of(&definition["spec"]["conversion"]["webhook"]["clientConfig"]) else {
        return Ok(false);
    };
    let why = message.split_once(" failed: ").map_or("", |(_, why)| why);
    let is_service = matches!(backend, Backend::Service { .. });
    Ok(Call::of(why).is_dead(backend_state(lookup, &backend)?.0, is_service))
}

/// The version in which the objects can be listed, because they are stored in it.
fn stored<'a, 'r>(
    lookup: &Lookup<'a>,
    kind: &Kind,
    definition: &'r Value,
    namespace: Option<&str>,
) -> Answered<Option<(&'r str, &'a [Object])>> {
    let versions = definition["spec"]["versions"].as_array().into_iter().flatten();
    let served = versions.filter(|version| version["served"] == true);
    let served = served.filter_map(|version| version["name"].as_str());
    for version in served.filter(|version| *version != kind.version) {
        let query = Query::metadata_in(Some(version), &kind.group, &kind.plural, namespace);
        if let Ok(objects) = lookup.metadata(&query)? {
            return Ok(Some((version, objects)));
        }
    }
    Ok(None)
}

/// A deletion converts the object to the present storage version. Its dry run does not.
fn is_storage(definition: &Value, version: &str) -> bool {
    let mut versions = definition["spec"]["versions"].as_array().into_iter().flatten();
    versions.any(|one| one["name"] == version && one["storage"] == true)
}

/// Objects can be deleted through the version in which they are stored: that needs no conversion.
fn delete_in(version: &str, kind: &Kind, objects: &[Object]) -> Vec<Remedy> {
    let live = objects.iter().filter(|object| !object.is_deleting());
    let each = live.map(|object| {
        let fix = Fix::DeleteInVersion {
            key: Item::new(kind, object).key(),
            uid: object.uid.clone(),
            version: version.to_owned(),
        };
        let what = format!("{} {}", kind.one(), object.name);
        Remedy::fix(
            Force::Narrow,
            format!("delete {what} through version {version}, which needs no conversion"),
            fix,
        )
    });
    each.collect()
}

/// The last resort for objects that are stored in several versions, or in one that is no longer served.
fn bypass(name: &str, definition: &Value) -> Remedy {
    let fix = Fix::BypassConversion {
        definition: name.to_owned(),
        uid: definition["metadata"]["uid"].as_str().unwrap_or_default().to_owned(),
    };
    let text = format!(
        "set the conversion strategy of {name} to None until the run ends; until then, all clients read and write its \
         objects without conversion"
    );
    Remedy::fix(Force::Neutralise, text, fix).risk(Risk::Data)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use crate::diagnose::testing::{Cluster, check, deleting, lease, service, webhook};

    #[test]
    fn a_kind_whose_conversion_webhook_fails() {
        let cluster = |why: &str| {
            let target = deleting("shop", &[], json!({"spec": {"finalizers": ["kubernetes"]}}));
            let version = |name: &str| json!({"name": name, "served": true, "storage": name == "v1beta1"});
            let conversion = json!({"webhook": {"clientConfig": webhook("")["clientConfig"]}});
            let definition = json!({"metadata": {"name": "orders.shop.example.com"}, "spec": {
                "versions": [version("v1"), version("v1beta1")], "conversion": conversion}});
            let message = format!("conversion webhook for shop.example.com/v1, Kind=Order failed: {why}");
            Cluster::of("namespaces", target)
                .with("leases", lease("kube-controller-manager", 1))
                .with("customresourcedefinitions", definition)
                .refuses("list orders v1", 500, &message)
        };
        let down = "Post \"https://w.ops.svc:443/\": service \"w\" not found";
        let order = json!({"metadata": {"name": "o"}});
        check([
            (
                "nothing is behind it",
                cluster(down),
                &["conversion-down: BypassConversion"],
            ),
            ("it is up", cluster(down).with_all(service(true)), &["conversion-down"]),
            ("it does not convert", cluster("no"), &["denied"]),
            (
                "with an object that is stored in another version",
                cluster(down).with("orders", order),
                &["conversion-down: DeleteInVersion, BypassConversion"],
            ),
            (
                "no version can be listed",
                cluster(down).refuses("list orders", 500, "down"),
                &["conversion-down: BypassConversion, AbandonContent"],
            ),
            (
                "unreadable",
                cluster(down).forbids("get customresourcedefinitions"),
                &[],
            ),
        ]);
    }

    /// This namespace can be listed: there is no order in it.
    #[test]
    fn a_conversion_webhook_that_holds_other_namespaces() {
        let message = |why: &str| format!("conversion webhook for shop.example.com/v1, Kind=Order failed: {why}");
        let reported = |why: &str| {
            let message = message(why);
            let condition = json!({"type": "NamespaceDeletionContentFailure", "status": "True", "message": message});
            let fields = json!({"spec": {"finalizers": ["kubernetes"]}, "status": {"conditions": [condition]}});
            let conversion = json!({"webhook": {"clientConfig": webhook("")["clientConfig"]}});
            let definition =
                json!({"metadata": {"name": "orders.shop.example.com"}, "spec": {"conversion": conversion}});
            Cluster::of("namespaces", deleting("shop", &[], fields))
                .with("leases", lease("kube-controller-manager", 1))
                .with("customresourcedefinitions", definition)
        };
        let cluster = |why: &str| reported(why).refuses("list orders v1 everywhere", 500, &message(why));
        let down = "Post \"https://w.ops.svc:443/\": service \"w\" not found";
        check([
            (
                "nothing is behind it",
                cluster(down),
                &["conversion-down: BypassConversion"],
            ),
            ("it is up", cluster(down).with_all(service(true)), &["conversion-down"]),
            ("it does not convert", cluster("no"), &["note controller-says"]),
            ("only a condition says so", reported(down), &["note controller-says"]),
            (
                "unreadable",
                cluster(down).forbids("get customresourcedefinitions"),
                &[],
            ),
        ]);
    }
}
