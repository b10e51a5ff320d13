//! The folder in which a run has saved objects.

use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
};

use serde_json::Value;
use upkeep::{
    Error, Result,
    backup::{RAW, check_folder, read_file, restorable},
    client::Shallow,
    input,
};

/// The saved objects, namespaces and definitions first. Objects that nest too deep to be read are named by the file for
/// kubectl.
pub fn read(folder: &Path) -> Result<(Vec<Value>, Vec<String>)> {
    let failed = |what: &str| Error::failed(format!("{what} {}", folder.display()));
    let raw = Some(folder.join(RAW)).filter(|raw| raw.is_dir());
    let place = raw.as_deref().unwrap_or(folder);
    let entries = std::fs::read_dir(place).map_err(|e| failed("cannot read the folder").caused_by(e))?;
    check_folder(&std::path::absolute(place).map_err(|e| failed("cannot find").caused_by(e))?)?;
    let mut files: Vec<PathBuf> = entries.filter_map(|entry| Some(entry.ok()?.path())).collect();
    files.retain(|path| path.is_file() && path.extension().is_some_and(|e| e == "json"));
    files.sort();
    if files.is_empty() {
        return Err(failed("there are no saved objects in")
            .hint("name the folder of one run: it contains files like 001-pod-ns-name.yaml"));
    }
    let mut objects = Vec::<Value>::new();
    let (mut too_deep, mut seen) = (Vec::new(), BTreeSet::new());
    for file in files {
        let text = read_file(&file)?;
        let Shallow { object, left_out } =
            Shallow::read(&text).map_err(|e| Error::failed(format!("{} is not JSON", file.display())).caused_by(e))?;
        // An object that was changed more than once is restored to its first state.
        let uid = object["metadata"]["uid"].as_str().unwrap_or_default();
        if !uid.is_empty() && !seen.insert(uid.to_owned()) {
            continue;
        }
        if left_out.is_empty() {
            objects.push(object);
            continue;
        }
        // The form for kubectl is not in the folder of what is raw.
        let name = file.with_extension("yaml");
        let form = name.file_name().map(|name| folder.join(name));
        let form = form.filter(|form| form.is_file()).unwrap_or(file);
        too_deep.push(form.display().to_string());
    }
    objects.sort_by_key(rank);
    Ok((objects, too_deep))
}

fn rank(object: &Value) -> u8 {
    match object["kind"].as_str() {
        Some("Namespace") => 0,
        Some("CustomResourceDefinition") => 1,
        _ if object["metadata"]["namespace"].is_null() => 2,
        _ => 3,
    }
}

/// The manifests for kubectl that differ from their raw objects. Only the raw objects are restored.
pub fn edited(folder: &Path) -> BTreeSet<String> {
    let files = std::fs::read_dir(folder.join(RAW)).into_iter().flatten().flatten();
    let edited = files.filter(|raw| raw.path().is_file()).filter_map(|raw| {
        let saved = input::json(&input::text(&raw.path()).ok()?).ok()?;
        let manifest = Some(folder.join(raw.file_name()).with_extension("yaml")).filter(|file| file.is_file())?;
        let now = input::json(&input::text(&manifest).ok()?);
        (now != Ok(restorable(&saved))).then(|| manifest.display().to_string())
    });
    edited.collect()
}
