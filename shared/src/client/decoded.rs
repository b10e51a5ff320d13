//! Decodes the objects of a list or a watch one by one, so that an invalid object does not end the list.
//!
//! Other users can write values that a parser rejects: dates beyond its calendar (kubelets write the status of pods and
//! nodes), deeply nested values (kinds with free fields), or fields whose form changed in a later release. As much as
//! possible is kept: all but the status, then only metadata and `spec.nodeName`, then only the name.

use std::{borrow::Cow, collections::BTreeMap};

use k8s_openapi::jiff::Timestamp;
use serde::{Deserialize, Deserializer, de::DeserializeOwned};
use serde_json::{Value, json, value::RawValue};

/// How much of an object could not be decoded.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Lost {
    /// Its status.
    Status,
    /// Everything but its metadata and `spec.nodeName`.
    SpecAndStatus,
    /// Everything but its name, namespace, UID and resourceVersion, as far as it has them.
    AllButName,
}

impl Lost {
    /// The missing part, for a sentence.
    pub const fn text(self) -> &'static str {
        match self {
            Self::Status => "the status",
            Self::SpecAndStatus => "the spec and the status",
            Self::AllButName => "anything but the name",
        }
    }
}

/// Why an object is incomplete.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Unread {
    /// What is missing.
    pub lost: Lost,
    /// The error of the parser. It can quote the object.
    pub why: String,
}

/// Maximum length of the parser's error, which can quote a long text of the object.
const WORDS: usize = 200;

impl Unread {
    fn new(lost: Lost, error: &serde_json::Error) -> Self {
        let text = error.to_string();
        // Line and column are useless without the text.
        let words = text.rsplit_once(" at line ").map_or(text.as_str(), |(words, _)| words);
        Self {
            lost,
            why: words.chars().take(WORDS).collect(),
        }
    }
}

/// What identifies an object.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Name {
    /// `metadata.namespace`.
    pub namespace: String,
    /// `metadata.name`.
    pub name: String,
    /// `metadata.uid`.
    pub uid: String,
    /// `metadata.resourceVersion`.
    pub version: String,
}

/// An object, as far as it can be decoded.
#[derive(Clone)]
pub struct Decoded<K> {
    /// The object. Nothing if not even its metadata can be decoded.
    pub object: Option<K>,
    /// Why it is incomplete.
    pub unread: Option<Unread>,
    /// What identifies it. Only set if it is incomplete.
    pub name: Name,
}

impl<K: DeserializeOwned> Decoded<K> {
    /// Decodes the text of one object.
    pub fn read(text: &str) -> Self {
        let error = match serde_json::from_str(text) {
            Ok(object) => return Self::whole(object),
            Err(error) => error,
        };
        if let Some(object) = with_nearer_dates(text) {
            return Self::whole(object);
        }
        let parts: BTreeMap<Cow<'_, str>, &RawValue> = serde_json::from_str(text).unwrap_or_default();
        if let Some(text) = without_beta_version(&parts) {
            return Self::read(&text);
        }
        let name = name(&parts);
        let salvaged = [
            (Lost::Status, without_status(&parts)),
            (Lost::SpecAndStatus, bare(&parts)),
        ];
        let salvaged = salvaged.into_iter().find_map(|(lost, text)| {
            let text = text?;
            let object = serde_json::from_str(&text).ok().or_else(|| with_nearer_dates(&text));
            Some((lost, object?))
        });
        let (lost, object) = match salvaged {
            Some((lost, object)) => (lost, Some(object)),
            None => (Lost::AllButName, None),
        };
        Self {
            object,
            unread: Some(Unread::new(lost, &error)),
            name,
        }
    }

    fn whole(object: K) -> Self {
        Self {
            object: Some(object),
            unread: None,
            name: Name::default(),
        }
    }
}

impl<'de, K: DeserializeOwned> Deserialize<'de> for Decoded<K> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        // A `RawValue` needs no recursion.
        Ok(Self::read(<&RawValue>::deserialize(deserializer)?.get()))
    }
}

/// The last time that the calendar supports. Later dates in the year 9999 mean the same: "never".
const LATEST: &str = "9999-12-30T22:00:00Z";

/// The object with its dates replaced by [`LATEST`], if that is its only problem.
fn with_nearer_dates<K: DeserializeOwned>(text: &str) -> Option<K> {
    fn nearer(value: &mut Value) {
        match value {
            Value::String(text) if text.starts_with("9999-12-3") && text.parse::<Timestamp>().is_err() => {
                LATEST.clone_into(text);
            }
            Value::Array(items) => items.iter_mut().for_each(nearer),
            Value::Object(map) => map.values_mut().for_each(nearer),
            _ => {}
        }
    }
    if !text.contains("9999-12-3") {
        return None;
    }
    // The parser limits the depth.
    let mut value: Value = serde_json::from_str(text).ok()?;
    nearer(&mut value);
    // From text, as everywhere: code that reads these kinds from a `Value` would add 0.3 MB to a plugin.
    serde_json::from_str(&value.to_string()).ok()
}

type Parts<'a> = BTreeMap<Cow<'a, str>, &'a RawValue>;

/// The type of a stable version rejects any other `apiVersion`, but accepts none.
fn without_beta_version(parts: &Parts<'_>) -> Option<String> {
    let mut parts = parts.clone();
    parts
        .remove("apiVersion")
        .filter(|version| super::served::is_beta(version.get().trim_matches('"')))?;
    serde_json::to_string(&parts).ok()
}

fn without_status(parts: &Parts<'_>) -> Option<String> {
    let mut parts = parts.clone();
    parts.remove("status")?;
    serde_json::to_string(&parts).ok()
}

fn bare(parts: &Parts<'_>) -> Option<String> {
    #[derive(Deserialize)]
    #[serde(rename_all = "camelCase")]
    struct Spec {
        node_name: Option<String>,
    }
    let metadata = parts.get("metadata")?.get();
    let spec = parts.get("spec").and_then(|spec| serde_json::from_str(spec.get()).ok());
    let spec = match spec {
        Some(Spec {
            node_name: Some(node), ..
        }) => json!({ "nodeName": node }),
        _ => json!({}),
    };
    Some(format!(r#"{{"metadata":{metadata},"spec":{spec}}}"#))
}

fn name(parts: &Parts<'_>) -> Name {
    let metadata = parts.get("metadata").map_or("{}", |metadata| metadata.get());
    let metadata: Parts<'_> = serde_json::from_str(metadata).unwrap_or_default();
    let text = |key: &str| {
        metadata
            .get(key)
            .and_then(|value| serde_json::from_str(value.get()).ok())
    };
    Name {
        namespace: text("namespace").unwrap_or_default(),
        name: text("name").unwrap_or_default(),
        uid: text("uid").unwrap_or_default(),
        version: text("resourceVersion").unwrap_or_default(),
    }
}
