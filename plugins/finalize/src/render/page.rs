//! `docs/finalizers.md`: an index of the built-in entries. `make finalizers` writes it.
#![allow(clippy::unwrap_used)]

use std::{collections::BTreeSet, fs, path::Path};

use clap::ValueEnum;

use crate::knowledge::{Entry, Knowledge, Risk};

const INTRO: &str = "\
`kubectl finalize` knows who removes the finalizers of these projects, and what force would lose. Each
entry links to the code that was read. You can [add entries](../plugins/finalize/knowledge/README.md).

    kubectl finalize explain kubernetes.io/pvc-protection
    kubectl finalize explain --list --risk=external

| risk | what is lost if you remove the finalizer by force |
|---|---|
";

fn title(file: &str) -> &str {
    match file {
        "core.yaml" => "Kubernetes and CSI",
        "cloud.yaml" => "Cloud resources",
        "machines.yaml" => "Machines and Cluster API",
        "gitops.yaml" => "GitOps, applications and infrastructure as code",
        "multicluster.yaml" => "Clusters and tenants",
        "storage.yaml" => "Storage, backups and virtual machines",
        "databases.yaml" => "Databases, search and messaging",
        "networking.yaml" => "Networks, gateways and service meshes",
        "platforms.yaml" => "Pipelines, serverless, machine learning and operator catalogs",
        "operators.yaml" => "Secrets, policies and monitoring",
        other => panic!("{other} needs a title"),
    }
}

fn page() -> String {
    let files = Knowledge::files().unwrap();
    let mut page = format!("# Known finalizers\n\n<!-- Written by `make finalizers`. -->\n\n{INTRO}");
    for risk in Risk::value_variants() {
        page += &format!("| {} | {} |\n", risk.name(), risk.meaning());
    }
    page += "\n| area | entries | projects |\n|---|---|---|\n";
    for (file, entries) in &files {
        let projects: BTreeSet<&str> = entries.iter().map(project).collect();
        page += &format!(
            "| {} | {} | {} |\n",
            title(file),
            entries.len(),
            Vec::from_iter(projects).join(", ")
        );
    }
    page
}

/// `kubernetes-csi/external-attacher`, or the host of another address.
fn project(entry: &Entry) -> &str {
    let source = entry.source.as_deref().unwrap_or_default();
    let address = source.trim_start_matches("https://");
    let Some(path) = address.strip_prefix("github.com/") else {
        return address.split('/').next().unwrap_or_default();
    };
    let end = path.match_indices('/').nth(1).map_or(path.len(), |(at, _)| at);
    &path[..end]
}

#[test]
fn docs_finalizers_md_has_all_entries() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/finalizers.md");
    let page = page();
    if std::env::var_os("UPKEEP_RECORD").is_some() {
        fs::write(&path, page).unwrap();
        return;
    }
    let is_current = fs::read_to_string(&path).is_ok_and(|text| text == page);
    assert!(
        is_current,
        "docs/finalizers.md differs from plugins/finalize/knowledge: make finalizers"
    );
}
