//! The objects of a Helm release, from its record in a Secret. `helm uninstall` would delete all at once, also the
//! permissions that pods need to stop.

use std::{collections::BTreeSet, io::Read as _};

use base64::{Engine as _, engine::general_purpose::STANDARD};
use flate2::read::GzDecoder;
use kube::api::ListParams;
use serde_json::Value;
use upkeep::discovery::Discovery;

use crate::{
    catalogue::Entry,
    facts::Object,
    gather::{
        cluster::{
            owners::HELM,
            reader::{Meta, Reader},
        },
        objects::{object, path},
    },
};

/// The largest record after decompression, in bytes.
const LARGEST: u64 = 32 << 20;

/// The releases of these objects: `NAMESPACE/NAME`. Tenants can annotate their own objects, so an object in a namespace
/// counts only for a release in the same one.
pub fn releases<'a>(objects: impl Iterator<Item = &'a Object>) -> BTreeSet<String> {
    let named = objects.filter_map(|object| {
        let owner = object.owner.as_ref().filter(|owner| owner.tool == HELM)?;
        let (namespace, _) = owner.name.split_once('/')?;
        object
            .reference
            .namespace
            .as_ref()
            .is_none_or(|own| own == namespace)
            .then(|| owner.name.clone())
    });
    named.collect()
}

/// The objects and the records of a release. Nothing if its chart is not that of the CNI.
pub async fn objects(
    reader: &Reader<'_>,
    discovery: &Discovery,
    entries: &[&Entry],
    release: &str,
) -> Option<Vec<Object>> {
    let (namespace, name) = release.split_once('/')?;
    let secrets = discovery.find("secrets")?;
    let place = path(secrets, Some(namespace));
    let labels = ListParams::default().labels(&format!("owner=helm,name={name}"));
    let records = reader
        .select_metadata("secrets", &place, labels)
        .await
        .unwrap_or_default();
    let revision = |record: &&Meta| record.labels.get("version")?.parse::<u64>().ok();
    let Some(last) = records.iter().max_by_key(revision) else {
        return Some(Vec::new());
    };
    let secret: Value = reader.get("secrets", &place, &last.name).await?;
    let Some((chart, manifests)) = decode(&secret) else {
        reader.note(
            "Helm",
            format!("Secret {namespace}/{} is not the record of a Helm release", last.name),
        );
        return None;
    };
    if !entries.iter().any(|entry| entry.charts.contains(&chart)) {
        return None;
    }
    let mut found: Vec<Object> = records.into_iter().map(|record| object(secrets, record)).collect();
    for manifest in &manifests {
        found.extend(member(reader, discovery, manifest, (namespace, name)).await);
    }
    Some(found)
}

/// The object of a manifest, if it names the release itself: a forged record cannot claim the objects of others.
/// Namespaces and definitions can contain such objects, so the catalogue alone decides about them.
async fn member(
    reader: &Reader<'_>,
    discovery: &Discovery,
    manifest: &Value,
    (namespace, name): (&str, &str),
) -> Option<Object> {
    let group = manifest["apiVersion"]
        .as_str()?
        .rsplit_once('/')
        .map_or("", |(group, _)| group);
    let named = manifest["kind"]
        .as_str()
        .filter(|kind| !["Namespace", "CustomResourceDefinition"].contains(kind))?;
    let kind = discovery.preferred().find(|kind| kind.is(group, named))?;
    let place = path(
        kind,
        kind.namespaced
            .then(|| manifest["metadata"]["namespace"].as_str().unwrap_or(namespace)),
    );
    let meta = reader
        .metadata(&kind.resource(), &place, manifest["metadata"]["name"].as_str()?)
        .await?;
    let has = |key: &str, value: &str| meta.annotations.get(key).is_some_and(|found| found == value);
    let is_member = has("meta.helm.sh/release-name", name) && has("meta.helm.sh/release-namespace", namespace);
    // Without an owner, it is deleted before the record that names it (`decide::objects::Step`).
    (is_member && !has("helm.sh/resource-policy", "keep")).then(|| Object {
        owner: None,
        ..object(kind, meta)
    })
}

/// The name of the chart, and the manifests. Helm and the API server each encode the compressed record.
fn decode(secret: &Value) -> Option<(String, Vec<Value>)> {
    let record: Value = record(secret)?;
    let manifests = serde_yaml::from_multiple(record["manifest"].as_str()?).ok()?;
    Some((record["chart"]["metadata"]["name"].as_str()?.to_owned(), manifests))
}

/// The values that the user has given for the deployed revision of a release. `None`: there is no readable record.
pub async fn helm_values(reader: &Reader<'_>, namespace: &str, name: &str) -> Option<Value> {
    let labels = ListParams::default().labels(&format!("owner=helm,name={name},status=deployed"));
    let place: String = format!("/api/v1/namespaces/{namespace}/secrets");
    let values = |secret: Value| Some(record(&secret)?["config"].take());
    reader.list("secrets", &place, labels, values).await.pop()
}

fn record(secret: &Value) -> Option<Value> {
    let packed = STANDARD
        .decode(STANDARD.decode(secret["data"]["release"].as_str()?).ok()?)
        .ok()?;
    let mut text = Vec::new();
    GzDecoder::new(packed.as_slice())
        .take(LARGEST)
        .read_to_end(&mut text)
        .ok()?;
    serde_json::from_slice(&text).ok()
}
