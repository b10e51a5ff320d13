//! Changes that were made by hand to the static pods of kubeadm, as patches for a join. So no server ever runs without them.

use std::collections::BTreeSet;

use serde_json::{Value, json};
use upkeep::machine::host_path_in;

use crate::host::facts::Manifests;

/// A node that lacks these flags of the others stores Secrets in plain text, or stops all writes.
const VITAL: [&str; 2] = ["--encryption-provider-config=", "--quota-backend-bytes="];
/// A new member needs its own, and must not find its old log.
const OF_THE_MEMBER: [&str; 6] = [
    "--name=",
    "--initial-cluster",
    "--initial-advertise-",
    "--advertise-",
    "--force-new-cluster",
    "--wal-dir=",
];
const CONTAINER: &str = "/spec/containers/0";

/// What one static pod keeps.
#[derive(Debug)]
pub struct Carried {
    pub name: String,
    /// Whether it comes from another node, because its own is missing or outdated.
    pub is_borrowed: bool,
    /// Flags, and the names of other fields.
    pub differences: Vec<String>,
    /// The files of the node that these flags name.
    pub files: Vec<String>,
    pub patch: Vec<Value>,
}

/// `new` is what kubeadm would write.
pub fn carried(own: &Manifests, other: &Manifests, new: &Manifests) -> Vec<Carried> {
    let one = |(name, written): (&String, &Value)| {
        let is_borrowed: bool = own
            .get(name)
            .is_none_or(|own| other.get(name).is_some_and(|other| is_outdated(own, other, written)));
        let mut old: Value = if is_borrowed { other } else { own }.get(name)?.clone();
        if let Some((from, to)) = address(&old).zip(address(written)) {
            readdress(&mut old["spec"], &from, &to);
        }
        Some(compare(name, &old, written, is_borrowed)).filter(|carried| !carried.patch.is_empty())
    };
    new.iter().filter_map(one).collect()
}

fn is_outdated(own: &Value, other: &Value, new: &Value) -> bool {
    let release = |pod: &Value| {
        pod["spec"]["containers"][0]["image"]
            .as_str()
            .and_then(|image| image.rsplit(':').next())
            .map(str::to_owned)
    };
    (release(own) != release(other) && release(other) == release(new))
        || VITAL
            .iter()
            .any(|flag| value(own, flag).is_none() && value(other, flag).is_some())
}

/// Each as `--name=value`, also if the manifest has two words.
fn flags(pod: &Value) -> Vec<String> {
    let mut all: Vec<String> = Vec::new();
    for word in ["command", "args"]
        .iter()
        .filter_map(|field| pod["spec"]["containers"][0][field].as_array())
        .flatten()
        .skip(1)
    {
        let word: String = word.as_str().map_or_else(|| word.to_string(), str::to_owned);
        match all.last_mut().filter(|_| !word.starts_with('-')) {
            Some(flag) => *flag += &format!("={word}"),
            None => all.push(word),
        }
    }
    all
}

fn value(pod: &Value, flag: &str) -> Option<String> {
    flags(pod)
        .iter()
        .rev()
        .find_map(|word| word.strip_prefix(flag))
        .map(str::to_owned)
}

fn address(pod: &Value) -> Option<String> {
    value(pod, "--advertise-address=")
        .or_else(|| upkeep::endpoint::host_of(value(pod, "--initial-advertise-peer-urls=")?.split(',').next()?))
}

/// Only where a server listens and is probed: other flags name the same machine on each node.
fn readdress(value: &mut Value, from: &str, to: &str) {
    match value {
        Value::String(text)
            if text == from || text.starts_with("--listen-") || text.ends_with(&format!("-address={from}")) =>
        {
            *text = text.replace(from, to)
        }
        Value::Array(all) => all.iter_mut().for_each(|value| readdress(value, from, to)),
        Value::Object(all) => all.values_mut().for_each(|value| readdress(value, from, to)),
        _ => {}
    }
}

fn compare(name: &str, old: &Value, new: &Value, is_borrowed: bool) -> Carried {
    let (is_etcd, before, after) = (name == "etcd", flags(old), flags(new));
    // The folder of another node's data can have old ones here.
    let is_kept = |word: &str| {
        !is_etcd
            || !(OF_THE_MEMBER.iter().any(|flag| word.starts_with(flag))
                || ["command", "args"].contains(&word)
                || (is_borrowed && (word.starts_with("--data-dir=") || word.starts_with("volume"))))
    };
    let added: Vec<&String> = before
        .iter()
        .filter(|flag| !after.contains(flag) && is_kept(flag))
        .collect();
    let mut differences: Vec<String> = added.iter().map(|flag| upkeep::conceal::conceal(flag).text).collect();
    // The command of etcd depends on the member list. Its last value of a flag counts.
    let mut patch: Vec<Value> = added
        .iter()
        .filter(|_| is_etcd)
        .map(|flag| json!({"op": "add", "path": format!("{CONTAINER}/command/-"), "value": flag}))
        .collect();
    for place in ["/spec", CONTAINER] {
        let [old, new] = [old, new].map(|pod| pod.pointer(place).unwrap_or(&Value::Null));
        let fields: BTreeSet<&String> = [old, new]
            .into_iter()
            .filter_map(Value::as_object)
            .flat_map(|object| object.keys())
            .collect();
        for field in fields
            .into_iter()
            .filter(|field| *field != "containers" && old[field] != new[field] && is_kept(field))
        {
            patch.push(json!({"op": if old[field].is_null() { "remove" } else { "add" }, "path": format!("{place}/{field}"), "value": old[field]}));
            differences.extend((field != "command" || added.is_empty()).then(|| field.clone()));
        }
    }
    for sidecar in old["spec"]["containers"].as_array().into_iter().flatten().skip(1) {
        patch.push(json!({"op": "add", "path": "/spec/containers/-", "value": sidecar}));
        differences.push(format!("the container {}", sidecar["name"]));
    }
    let files = added
        .iter()
        .filter_map(|flag| flag.split_once('='))
        .filter(|(flag, _)| flag.ends_with("config") || flag.ends_with("file"));
    Carried {
        name: name.to_owned(),
        is_borrowed,
        differences,
        files: files.filter_map(|(_, path)| host_path_in(old, path)).collect(),
        patch,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_join_keeps_what_was_made_by_hand() {
        for (name, own, other, wanted) in [
            ("api", "v2", "v2", ""),
            ("api", "v2 --audit-log-maxage 7", "v2", "--audit-log-maxage=7"),
            (
                "api",
                "v2 --v=4",
                "v2 --encryption-provider-config=/e",
                "--encryption-provider-config=/e",
            ),
            ("api", "v1 --removed-flag", "v2", ""),
            ("api", "mirror:v2", "v2", "image"),
            (
                "api",
                "",
                "v2 --bind-address=10.0.0.1 --etcd-servers=10.0.0.1",
                "--bind-address=10.0.0.3 --etcd-servers=10.0.0.1",
            ),
            (
                "etcd",
                "v2 --force-new-cluster --initial-cluster=a --data-dir=/a",
                "v2",
                "--data-dir=/a",
            ),
            (
                "etcd",
                "",
                "v2 --name=cp1 --data-dir=/a --quota-backend-bytes=9",
                "--quota-backend-bytes=9",
            ),
        ] {
            let pods = |words: &str, number: u8| -> Manifests {
                let (address, mut words) = (format!("--advertise-address=10.0.0.{number}"), words.split_whitespace());
                let (image, command): (Option<&str>, Vec<&str>) =
                    (words.next(), [name, &address].into_iter().chain(words).collect());
                image
                    .map(|image| {
                        (
                            name.to_owned(),
                            json!({"spec": {"containers": [{"image": image, "command": command}]}}),
                        )
                    })
                    .into_iter()
                    .collect()
            };
            let kept: Vec<Carried> = carried(&pods(own, 3), &pods(other, 1), &pods("v2", 3));
            assert_eq!(
                kept.first().map(|one| one.differences.join(" ")).unwrap_or_default(),
                wanted,
                "{own} / {other}"
            );
        }
    }
}
