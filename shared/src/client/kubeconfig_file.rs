//! One kubeconfig file, as client-go reads it. In Go a missing field, `null` and `""` are the same, but the types of
//! kube-rs tell them apart.

use std::{collections::BTreeSet, path::Path};

use kube::config::Kubeconfig;
use serde_json::{Value, json};

use crate::input;

/// The fields of clusters and users that are paths, relative to the kubeconfig.
const PATHS: [&str; 4] = ["certificate-authority", "client-certificate", "client-key", "tokenFile"];

/// `folder` contains the file.
pub(super) fn parse(text: &str, folder: &Path) -> Result<Kubeconfig, String> {
    let mut document = input::first_document(text)?;
    if document.is_null() {
        return Ok(Kubeconfig::default());
    }
    as_in_go(&mut document, &[]);
    for (field, expected) in [("kind", "Config"), ("apiVersion", "v1")] {
        if document.get(field).is_some_and(|found| found != expected) {
            return Err(format!("it is not a kubeconfig: its {field} is not {expected}"));
        }
    }
    for (list, field) in [("clusters", "cluster"), ("users", "user"), ("contexts", "context")] {
        let mut names: BTreeSet<String> = BTreeSet::new();
        for entry in elements(&mut document, list) {
            as_in_go(entry, &["name"]);
            if let Some(name) = entry["name"].as_str()
                && !names.insert(name.to_owned())
            {
                return Err(format!(
                    "duplicate name {name:?} in the list of {list}: rename or remove one entry"
                ));
            }
            if let Some(settings) = entry.get_mut(field) {
                as_in_go(settings, if field == "context" { &["cluster"] } else { &[] });
                resolve_paths(settings, folder);
            }
        }
    }
    input::typed(document)
}

fn elements<'a>(object: &'a mut Value, list: &str) -> impl Iterator<Item = &'a mut Value> + use<'a> {
    object.get_mut(list).and_then(Value::as_array_mut).into_iter().flatten()
}

/// Removes empty fields. Those that kube-rs requires become `""`.
fn as_in_go(object: &mut Value, required: &[&str]) {
    if object.is_null() {
        *object = json!({});
    }
    let Some(fields) = object.as_object_mut() else { return };
    fields.retain(|_, value| !value.is_null() && *value != "");
    for field in required {
        fields.entry(*field).or_insert(json!(""));
    }
    for (field, required) in [("preferences", &[][..]), ("exec", &[]), ("auth-provider", &["name"])] {
        if let Some(inner) = fields.get_mut(field) {
            as_in_go(inner, required);
        }
    }
    for (list, required) in [("extensions", ["name", "extension"]), ("env", ["name", "value"])] {
        elements(object, list).for_each(|element| as_in_go(element, &required));
    }
}

fn resolve_paths(settings: &mut Value, folder: &Path) {
    let resolve = |path: &mut String| *path = folder.join(&path).to_string_lossy().into_owned();
    for field in PATHS {
        if let Some(Value::String(path)) = settings.get_mut(field) {
            resolve(path);
        }
    }
    // A bare name is looked up in PATH.
    if let Some(Value::String(command)) = settings.pointer_mut("/exec/command")
        && command.contains(std::path::MAIN_SEPARATOR)
    {
        resolve(command);
    }
}
