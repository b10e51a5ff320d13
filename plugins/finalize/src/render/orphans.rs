//! Objects whose namespace does not exist.

use std::collections::BTreeMap;

use serde::Serialize;
use upkeep::{
    Exit,
    report::{Finding, ObjRef},
    ui::{Ui, escape, plural},
};

use super::cause::names;
use crate::{facts::Key, scan::orphans::Orphans};

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Document<'a> {
    kind: &'static str,
    version: u8,
    namespaces: BTreeMap<&'a str, Vec<&'a ObjRef>>,
    findings: &'a [Finding],
    exit_code: u8,
}

pub fn document(orphans: &Orphans, exit: Exit) -> Document<'_> {
    let groups = orphans.groups.iter();
    Document {
        kind: "Orphans",
        version: 1,
        namespaces: groups
            .map(|(name, objects)| (name.as_str(), objects.iter().map(|(_, object)| object).collect()))
            .collect(),
        findings: &orphans.unlisted,
        exit_code: exit.code(),
    }
}

/// Those of one namespace.
pub fn line(ui: &Ui, namespace: &str, objects: &[(Key, ObjRef)]) -> String {
    format!(
        "{} in {} {}, which does not exist: {}",
        plural(objects.len(), "object"),
        ui.versioned("namespace", "the namespace"),
        escape(namespace),
        names(objects.iter().map(|(_, object)| object))
    )
}
