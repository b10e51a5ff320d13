//! Objects whose namespace does not exist.

use std::collections::BTreeMap;

use serde::Serialize;
use upkeep::{
    Exit,
    finding::Finding,
    output::{Framed, framed},
    report::ObjRef,
    ui::{escape, plural},
};

use super::cause::names;
use crate::{facts::Key, scan::orphans::Orphans};

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Document<'a> {
    namespaces: BTreeMap<&'a str, Vec<&'a ObjRef>>,
    findings: &'a [Finding],
}

pub fn document(orphans: &Orphans, exit: Exit) -> Framed<Document<'_>> {
    let groups = orphans.groups.iter();
    let content = Document {
        namespaces: groups
            .map(|(name, objects)| (name.as_str(), objects.iter().map(|(_, object)| object).collect()))
            .collect(),
        findings: &orphans.unlisted,
    };
    framed("Orphans", 1, exit, content)
}

/// Those of one namespace.
pub fn line(namespace: &str, objects: &[(Key, ObjRef)]) -> String {
    format!(
        "{} in namespace {}, which does not exist: {}",
        plural(objects.len(), "object"),
        escape(namespace),
        names(objects.iter().map(|(_, object)| object))
    )
}
