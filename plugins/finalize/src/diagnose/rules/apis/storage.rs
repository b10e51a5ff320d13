//! Objects that the API server cannot read from etcd: their version was removed from the definition, they are damaged,
//! or their encryption key is missing.

use upkeep::{
    discovery::Kind,
    hint::{Hints, run},
    report::ObjRef,
    ui::command,
};

use crate::{
    diagnose::{Answered, Cause, CauseKey, Draft, Lookup},
    facts::{ApiFailure, Key, Query, is_built_in},
    remedy::{Fix, Force, Remedy},
};

/// The API server's words before the version that it does not find (apiextensions-apiserver, conversion).
const VERSION_GONE: &str = "request to convert CR from an invalid group/version: ";
/// Errors for an object that was encrypted with another key, or not at all (apiserver/pkg/storage/value).
const ENCRYPTED: [&str; 3] = [
    "unable to transform key",
    "no matching key was found",
    "no matching prefix found",
];
/// Words of errors that can pass although the object stays as it is: of etcd, the network or a webhook.
const TEMPORARY: [&str; 8] = [
    "etcdserver:",
    "context deadline exceeded",
    "context canceled",
    "rpc error",
    "connection refused",
    "failed calling webhook",
    "conversion webhook for ",
    "timeout",
];

/// `id` of objects that cannot be read.
pub const UNREADABLE: &str = "unreadable";

/// The version in which an object is stored, and which its definition no longer has.
pub fn version_gone(message: &str) -> Option<&str> {
    let (_, rest) = message.split_once(VERSION_GONE)?;
    let named = rest.split_whitespace().next()?.trim_end_matches([',', ';', '"']);
    named.rsplit('/').next()
}

/// Whether the API server cannot read an object from etcd, and a retry does not help.
pub fn is_unreadable(failure: &ApiFailure) -> bool {
    let is_temporary = TEMPORARY.iter().any(|words| failure.message.contains(words));
    failure.code == 500 && !failure.is_denial() && !is_temporary
}

/// The namespace controller reports that it cannot list a kind, although this namespace can be listed: an object in
/// another namespace is stored in a version that was removed. The condition may be old, so the kind is listed again.
/// True if that is the reason, or the reason is not known yet.
pub fn elsewhere(lookup: &Lookup<'_>, draft: &mut Draft, message: &str) -> bool {
    let Some((_, rest)) = message
        .split_once(VERSION_GONE)
        .filter(|_| version_gone(message).is_some())
    else {
        return false;
    };
    let group = rest.split('/').next().unwrap_or_default();
    let kinds = lookup.discovery().preferred();
    let mut is_known = true;
    for kind in kinds.filter(|kind| kind.group == group && kind.can("list")) {
        match lookup.metadata(&Query::metadata(kind, None)) {
            Err(_) => is_known = false,
            Ok(Err(failure)) if version_gone(&failure.message).is_some() => {
                version_missing(lookup, draft, kind, &failure.message).ok();
            }
            Ok(_) => {}
        }
    }
    !is_known || draft.causes.keys().any(|key| key.id == "version-gone")
}

/// Objects of a kind are stored in a version that its definition no longer has.
pub fn version_missing(lookup: &Lookup<'_>, draft: &mut Draft, kind: &Kind, message: &str) -> Answered<()> {
    let definition = format!("{}.{}", kind.plural, kind.group);
    // The cause is the same if this user may not read the definition.
    let uid = match lookup.raw(&Key::of_definition(&definition))? {
        Ok(raw) => raw["metadata"]["uid"].as_str().unwrap_or_default(),
        Err(_) => "",
    };
    let subject = ObjRef::cluster("customresourcedefinition.apiextensions.k8s.io", &definition, uid);
    let version = version_gone(message).unwrap_or_default();
    let summary = format!(
        "objects of {} are stored in version {version}, which its definition lacks: no namespace can be deleted",
        kind.resource()
    );
    let text = format!("add version {version} to {definition} again, with storage: false");
    let fix = Fix::ServeVersion {
        definition,
        version: version.to_owned(),
    };
    let holds = vec![ObjRef::cluster("namespace", &lookup.target().name, "")];
    draft.add(
        Cause::new(CauseKey::new("version-gone", subject), holds, summary)
            .evidence([message.to_owned()])
            .remedies([Remedy::fix(Force::Repair, text, fix)]),
    );
    Ok(())
}

/// A whole kind, or one object of it.
pub fn unreadable(draft: &mut Draft, kind: &Kind, namespace: Option<&str>, object: Option<&str>, message: &str) {
    let resource = kind.resource();
    let (subject, what) = match (object, namespace) {
        (Some(name), Some(namespace)) => {
            let subject = ObjRef::namespaced(&kind.one(), namespace, name, "");
            let what = subject.to_string();
            (subject, what)
        }
        (_, Some(namespace)) => (
            ObjRef::cluster("namespace", namespace, ""),
            format!("the {resource} of namespace {namespace}"),
        ),
        (_, None) => (
            ObjRef::cluster(&kind.one(), object.unwrap_or("*"), ""),
            resource.clone(),
        ),
    };
    let key = CauseKey::with(UNREADABLE, subject.clone(), resource);
    let summary = format!("the API server cannot read {what} from etcd");
    let ways = by_hand(kind, namespace, object, message).into_iter();
    draft.add(
        Cause::new(key, vec![subject], summary)
            .evidence([message.to_owned()])
            .remedies(ways.map(|way| Remedy::by_hand(Force::Repair, way))),
    );
}

/// What a person can do, the least force first.
pub fn by_hand(kind: &Kind, namespace: Option<&str>, object: Option<&str>, message: &str) -> Vec<Hints> {
    let at = path(kind, namespace, object, message);
    let mut ways = Vec::new();
    if ENCRYPTED.iter().any(|words| message.contains(words)) {
        ways.push(
            "add the missing encryption key to the --encryption-provider-config file of every kube-apiserver, after the \
             current one"
                .into(),
        );
    }
    ways.push(
        format!(
            "restore only this entry of etcd from a backup: {at} (/registry is the default of --etcd-prefix); do not \
         restore the whole backup, which resets the cluster"
        )
        .into(),
    );
    ways.push(run(
        "or, if you do not need the object, save a snapshot of etcd, then delete only this entry",
        command("etcdctl del", [at.as_str()]),
    ));
    ways.push(
        "or delete the object through the API with the option ignoreStoreReadErrorWithClusterBreakingPotential, which skips \
         its finalizers (Kubernetes 1.32 and later, feature gate AllowUnsafeMalformedObjectDeletion, verb \
         unsafe-delete-ignore-read-errors)"
            .into(),
    );
    ways
}

/// The key in etcd: from the message, or as it is for most kinds. An aggregated API can write the message, so a key of
/// another kind or namespace does not count.
fn path(kind: &Kind, namespace: Option<&str>, object: Option<&str>, message: &str) -> String {
    let plural = match (kind.group.as_str(), kind.plural.as_str()) {
        ("", "services") => "services/specs".to_owned(),
        ("", "endpoints") => "services/endpoints".to_owned(),
        ("", "nodes") => "minions".to_owned(),
        ("", "replicationcontrollers") => "controllers".to_owned(),
        ("networking.k8s.io", "ingresses") => "ingress".to_owned(),
        (group, plural) if is_built_in(group) => plural.to_owned(),
        (group, plural) => format!("{group}/{plural}"),
    };
    let folder = match namespace {
        Some(namespace) => format!("/{plural}/{namespace}/"),
        None => format!("/{plural}/"),
    };
    let named = message
        .split_once("unable to transform key \"")
        .and_then(|(_, rest)| rest.split_once('"'));
    if let Some((key, _)) = named
        && key.starts_with('/')
        && key.contains(&folder)
        && key.chars().all(|c| c.is_ascii_alphanumeric() || "/._:-".contains(c))
    {
        return key.to_owned();
    }
    let unknown = kind.namespaced.then_some("NAMESPACE");
    let namespace = namespace.or(unknown).map(|namespace| format!("{namespace}/"));
    let namespace = namespace.unwrap_or_default();
    format!("/registry/{plural}/{namespace}{}", object.unwrap_or("NAME"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    use crate::diagnose::testing::{Cluster, check, deleting, lease};

    fn failure(code: u16, message: &str) -> ApiFailure {
        ApiFailure::new(code, message)
    }

    /// As the server of Kubernetes 1.36 says it.
    #[test]
    fn the_words_of_the_storage_are_understood() {
        let cached = "storage is (re)initializing: failed to list r26.example.com/v1, Kind=Relic: request to convert CR from an \
                      invalid group/version: r26.example.com/v1alpha1";
        let several = "Failed to delete all resource types, 2 remaining: illegal base64 data at input byte 7, request to convert \
                       CR from an invalid group/version: r26.example.com/v1alpha1, unexpected EOF";
        assert_eq!(version_gone(cached), Some("v1alpha1"));
        assert_eq!(version_gone(several), Some("v1alpha1"));
        assert_eq!(version_gone("relics \"a\" not found"), None);
        for stays in [
            "illegal base64 data at input byte 7",
            "no kind \"ConfigMap\" is registered for version \"v9\" in scheme \"pkg/runtime/scheme.go:111\"",
            "unexpected EOF",
            "Internal error occurred: unable to transform key \"/registry/secrets/enc/s2\": no matching key was found for the \
             provided AES transformer",
        ] {
            assert!(is_unreadable(&failure(500, stays)), "{stays}");
            assert!(!is_unreadable(&failure(429, stays)) && !is_unreadable(&failure(0, stays)));
        }
        for passes in [
            "etcdserver: leader changed",
            "rpc error: code = Unavailable desc = error reading from server: EOF",
            "context deadline exceeded",
            "Internal error occurred: failed calling webhook \"a.example.com\": down",
            "conversion webhook for a.example.com/v1, Kind=A failed: no",
            "conversion webhook for a.example.com/v1, Kind=A failed: Post \"https://a.ops.svc:443/\": EOF",
        ] {
            assert!(!is_unreadable(&failure(500, passes)), "{passes}");
        }
    }

    #[test]
    fn where_an_object_is_stored() {
        let kind = |group: &str, plural: &str| Kind {
            group: group.into(),
            plural: plural.into(),
            namespaced: true,
            ..Kind::default()
        };
        let at = |group: &str, plural: &str| path(&kind(group, plural), Some("ns"), Some("a"), "unexpected EOF");
        assert_eq!(at("", "secrets"), "/registry/secrets/ns/a");
        assert_eq!(at("apps", "deployments"), "/registry/deployments/ns/a");
        assert_eq!(at("networking.k8s.io", "ingresses"), "/registry/ingress/ns/a");
        assert_eq!(
            at("shop.example.com", "orders"),
            "/registry/shop.example.com/orders/ns/a"
        );
        let failure = "unable to transform key \"/prefix/secrets/ns/b\": no matching key was found";
        assert_eq!(
            path(&kind("", "secrets"), Some("ns"), None, failure),
            "/prefix/secrets/ns/b"
        );
        let forged = "unable to transform key \"/a; rm -rf\": no matching key was found";
        assert_eq!(
            path(&kind("", "secrets"), Some("ns"), None, forged),
            "/registry/secrets/ns/NAME"
        );
    }

    /// An aggregated API chooses the message, and the name of its kind.
    #[test]
    fn the_key_of_another_kind_or_namespace_is_not_shown() {
        let of = |group: &str, key: &str| {
            let kind = Kind {
                group: group.into(),
                plural: "secrets".into(),
                namespaced: true,
                ..Kind::default()
            };
            let message = format!("unable to transform key \"{key}\": no matching key was found");
            Hints::from_iter(by_hand(&kind, Some("ns"), None, &message)).to_string()
        };
        let (foreign, own) = ("/registry/secrets/ns/x", "/registry/shop.example.com/secrets/ns/x");
        assert!(!of("shop.example.com", foreign).contains(foreign));
        assert!(of("shop.example.com", own).contains(own));
        let elsewhere = "/registry/secrets/kube-system/x";
        assert!(!of("", elsewhere).contains(elsewhere));
    }

    #[test]
    fn a_version_that_is_gone_holds_other_namespaces() {
        let gone = "request to convert CR from an invalid group/version: shop.example.com/v1alpha1";
        let cluster = || {
            let condition = json!({"type": "NamespaceDeletionContentFailure", "status": "True", "message": gone});
            let fields = json!({"spec": {"finalizers": ["kubernetes"]}, "status": {"conditions": [condition]}});
            let mut cluster = Cluster::of("namespaces", deleting("shop", &[], fields))
                .with("leases", lease("kube-controller-manager", 1));
            // This namespace can be listed.
            cluster.facts.discovery.kinds.retain(|kind| kind.plural != "orders");
            cluster
        };
        let elsewhere = |cluster: Cluster| cluster.refuses("list depots", 500, gone);
        check([
            ("an old condition", cluster(), &["note controller-says"]),
            ("still so", elsewhere(cluster()), &["version-gone: ServeVersion"]),
            (
                "the definition is unreadable",
                elsewhere(cluster().forbids("get customresourcedefinitions")),
                &["version-gone: ServeVersion"],
            ),
        ]);
    }
}
