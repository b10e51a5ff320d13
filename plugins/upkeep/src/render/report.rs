//! `--report`: one Markdown file that can be posted in public.
//!
//! It contains only the fields that this file chooses: no logs, no settings, no messages of the cluster and no commands.
//! Each text passes through [`Placeholders`], and stands in a block of code, where Markdown interprets nothing.

use std::{collections::BTreeSet, fs, io::Read as _, path::Path};

use kube::ResourceExt as _;
use upkeep::{Error, Result, finding::Finding};

use super::{placeholders::Placeholders, title, verdict, word};
use crate::{
    decide::{Overview, Problem},
    facts::Facts,
};

const HEADING: &str = "# Report of kubectl upkeep\n";

/// # Errors
/// The report would replace another file, or its folder does not exist.
pub fn check_target(file: &Path) -> Result<()> {
    let refuse = |why: &str| {
        let error = Error::usage(format!("cannot write the report to {}: {why}", file.display()));
        Err(error.hint("choose another file with --report=FILE"))
    };
    let folder: Option<&Path> = file.parent().filter(|folder| !folder.as_os_str().is_empty());
    if file.is_dir() {
        return refuse("it is a folder");
    }
    if folder.is_some_and(|folder| !folder.is_dir()) {
        return refuse("its folder does not exist");
    }
    // Reading a pipe would wait.
    if !file.is_file() {
        return Ok(());
    }
    let mut beginning: Vec<u8> = Vec::new();
    let read = fs::File::open(file).and_then(|old| old.take(HEADING.len() as u64).read_to_end(&mut beginning));
    match read.is_ok() && HEADING.as_bytes().starts_with(&beginning) {
        true => Ok(()),
        false => refuse("it exists, and is not an earlier report"),
    }
}

/// # Errors
/// The file cannot be written.
pub fn write(file: &Path, facts: &Facts, overview: &Overview) -> Result<()> {
    fs::write(file, text(facts, overview)?)
        .map_err(|error| Error::failed(format!("cannot write the report to {}", file.display())).caused_by(error))
}

fn text(facts: &Facts, overview: &Overview) -> Result<String> {
    let placeholders = Placeholders::new(names(facts, overview))?;
    let safe = |text: &str| placeholders.replace(text);
    let finding = |Problem { area, finding, .. }: &Problem| {
        let Finding { id, severity, .. } = finding;
        let cause: String = finding
            .cause
            .map(|cause| format!(", an effect of {cause}"))
            .unwrap_or_default();
        format!(
            "{} {id} ({}{cause})\n     {}",
            severity.word(),
            title(*area),
            safe(&finding.evidence)
        )
    };
    let rows = overview
        .rows
        .iter()
        .map(|row| format!("{:9} {:14} {}", word(row.status), title(row.area), safe(&row.summary)));
    let gaps = overview
        .gaps
        .iter()
        .map(|gap| format!("{}: {}", title(gap.area), safe(&gap.reason)));
    let timings = facts
        .timings
        .iter()
        .map(|(part, took)| format!("{part}: after {:.1}s", took.as_secs_f64()));
    let sections: [(&str, Vec<String>); 5] = [
        ("Areas", rows.collect()),
        (
            "Findings",
            overview.causes.iter().chain(&overview.effects).map(finding).collect(),
        ),
        ("Not checked", gaps.collect()),
        ("Versions", versions(facts).iter().map(|line| safe(line)).collect()),
        ("Timings", timings.collect()),
    ];
    let mut text: String = format!(
        "{HEADING}\n{}, at {:.0}.\n\nWords in angle brackets stand for names, addresses and other text from the cluster.\n",
        verdict(overview, "`<cluster>`"),
        facts.now
    );
    for (heading, lines) in sections.iter().filter(|(_, lines)| !lines.is_empty()) {
        text += &format!("\n## {heading}\n\n```text\n{}\n```\n", lines.join("\n"));
    }
    Ok(text)
}

/// The names that are replaced even if they are ordinary words. The first kind of a name counts.
fn names(facts: &Facts, overview: &Overview) -> Vec<(String, &'static str)> {
    let objects = facts.objects.iter();
    let nodes = objects
        .clone()
        .flat_map(|objects| &objects.nodes)
        .map(|node| node.name_any());
    let nodes = nodes.chain(facts.machines.iter().flatten().map(|machine| machine.node.clone()));
    let findings = overview.causes.iter().chain(&overview.effects);
    let subjects = findings.clone().flat_map(|problem| &problem.finding.subjects);
    // The evidence about a node can also contain `NAMESPACE/NAME` of its pods and Services.
    let pods = objects.flat_map(|objects| &objects.pods);
    let known: BTreeSet<&str> = pods.filter_map(|pod| pod.object.namespace.as_deref()).collect();
    let words = findings.flat_map(|problem| problem.finding.evidence.split([' ', ',', '(', ')', ':']));
    let named = words.filter_map(|word| word.split_once('/').filter(|(namespace, _)| known.contains(namespace)));
    let namespaces = subjects.clone().filter_map(|subject| subject.namespace.clone());
    let namespaces = namespaces.chain(named.clone().map(|(namespace, _)| namespace.to_owned()));
    let others = subjects
        .map(|subject| subject.name.clone())
        .chain(named.map(|(_, name)| name.to_owned()));
    let host: Option<String> = facts
        .server
        .parse::<http::Uri>()
        .ok()
        .and_then(|url| Some(url.host()?.to_owned()));
    let mut names: Vec<(String, &str)> = nodes.map(|name| (name, "node")).collect();
    names.extend(namespaces.map(|name| (name, "namespace")));
    names.extend(others.chain(host).map(|name| (name, "name")));
    names
}

fn versions(facts: &Facts) -> Vec<String> {
    let nodes = facts.objects.iter().flat_map(|objects| &objects.nodes);
    let infos = nodes.filter_map(|node| node.status.as_ref()?.node_info.as_ref());
    let members = facts.etcd.iter().flat_map(|etcd| &etcd.diagnosis.rows);
    let all: [(&str, BTreeSet<String>); 5] = [
        ("kubectl-upkeep", [env!("CARGO_PKG_VERSION").to_owned()].into()),
        ("API server", facts.version.iter().cloned().collect()),
        (
            "etcd",
            members.filter_map(|row| Some(row.version?.to_string())).collect(),
        ),
        (
            "kubelet",
            infos.clone().map(|info| info.kubelet_version.clone()).collect(),
        ),
        (
            "container runtime",
            infos.map(|info| info.container_runtime_version.clone()).collect(),
        ),
    ];
    let known = all.into_iter().filter(|(_, versions)| !versions.is_empty());
    known
        .map(|(name, versions)| format!("{name}: {}", Vec::from_iter(versions).join(", ")))
        .collect()
}
