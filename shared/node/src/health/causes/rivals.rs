//! A second manifest of a static pod. The kubelet reads each file in its folder, also `NAME.yaml.bak`, and runs only one.

use serde_json::Value;
use upkeep::{hint::Hints, ui::quoted};

use super::{Cause, messages::has_word};
use crate::health::{
    Reading,
    case::Case,
    components::{MANIFESTS, NodeComponent},
    leads::{Difference, compare},
    settings::Setting,
    steps::{is_plain, then_restart},
};

/// How many files of that folder are read.
const MOST: usize = 40;

/// The other files that define the same pod with other settings, and those differences.
pub fn rivals(node: &Reading, component: NodeComponent) -> Vec<(String, Vec<Difference>)> {
    let manifest: String = component.manifest();
    let identity = |file: &str| {
        let pod: Value = node.document(file);
        Some((
            pod["metadata"]["name"].as_str()?.to_owned(),
            pod["metadata"]["namespace"].clone(),
        ))
    };
    let files = node
        .folder(MANIFESTS)
        .take(MOST)
        .map(|name| format!("{MANIFESTS}/{name}"));
    let same =
        files.filter(|file| *file != manifest && identity(file).is_some_and(|pod| Some(pod) == identity(&manifest)));
    let each = same.filter_map(|file| {
        let differences: Vec<Difference> = compare(
            &file,
            node.file(&file)?,
            node.file(&manifest)?,
            &format!("{}.yaml", component.name()),
        );
        (!differences.is_empty()).then_some((file, differences))
    });
    each.collect()
}

/// Moves a file to where the kubelet reads none. A hint has it between single quotes, and editors add `~` or a space.
pub fn removal(file: &str) -> String {
    let word: String = match quoted(file) {
        same if same == file => same,
        _ if is_plain(&file.replace(['~', '#', '(', ')'], "")) => format!("\"{file}\""),
        safe => safe,
    };
    format!("mv --backup=numbered {word} /root")
}

pub(crate) fn second_manifest(case: &Case<'_>) -> Option<Cause> {
    if !case.component.is_pod() {
        return None;
    }
    let all: Vec<(String, Vec<Difference>)> = rivals(case.node, case.component);
    let (file, differences) = all.first()?;
    let arguments: Option<&str> = case
        .node
        .process(case.component)
        .and_then(|process| case.node.ask("arguments", &process.id.to_string()));
    let in_use: Vec<&str> = arguments
        .into_iter()
        .chain(case.errors().iter().map(String::as_str))
        .collect();
    let of_rival = differences
        .iter()
        .find(|one| shows(&in_use, one.actual.as_ref(), one.usual.as_ref()));
    let runs_manifest: bool = differences
        .iter()
        .any(|one| shows(&in_use, one.usual.as_ref(), one.actual.as_ref()));
    let text: String = match of_rival {
        Some(_) => format!("the kubelet runs {file} instead of {}.yaml", case.component.name()),
        // The other rules examine that file.
        None if runs_manifest => return None,
        None => format!("the kubelet also reads {file}, which defines the same pod with other settings"),
    };
    let lines: Vec<String> = all.iter().map(|(file, _)| removal(file)).collect();
    let hint: Hints = then_restart(case, &lines.join(" && "));
    let evidence: String = of_rival.or(differences.first())?.text();
    Some(Cause::new("second-manifest", text, hint).showing(&evidence).about(file))
}

/// Whether the arguments or the errors of a program have a word of one setting that the other one lacks.
fn shows(in_use: &[&str], one: Option<&Setting>, other: Option<&Setting>) -> bool {
    let mut words = one.iter().flat_map(|one| [one.key.as_str(), one.value.as_str()]);
    words.any(|word| {
        let is_distinct: bool = word.len() > 5 && other.is_none_or(|other| !has_word(&other.text, word));
        is_distinct && in_use.iter().any(|text| has_word(text, word))
    })
}
