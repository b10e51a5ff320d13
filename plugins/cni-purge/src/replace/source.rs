//! The CNI that a cluster moves away from.

use std::collections::BTreeMap;

use serde::Deserialize;
use upkeep::{Error, Result, ui::list};

use crate::{catalogue::Catalogue, decide::target::Target};

pub struct Source<'a> {
    pub target: Target<'a>,
    pub name: &'a str,
    pub title: &'a str,
    pub traits: Traits,
}

/// `knowledge/moves.yaml` explains them.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Traits {
    pub pools: bool,
    pub detection: Option<String>,
    pub links: BTreeMap<String, Obstacle>,
}

#[derive(Deserialize)]
pub struct Obstacle {
    pub check: Option<String>,
    pub reason: String,
    pub fix: String,
}

impl<'a> Source<'a> {
    pub fn new(catalogue: &'a Catalogue, name: &str) -> Result<Self> {
        let mut all: BTreeMap<String, Traits> = serde_yaml::from_str(include_str!("../../knowledge/moves.yaml"))
            .map_err(|error| Error::failed(error.to_string()))?;
        let name: &str = catalogue.spelling(name);
        let (target, traits) = Target::new(catalogue, name).zip(all.remove(name)).ok_or_else(|| {
            Error::usage(format!(
                "--replace-with works only for {}; otherwise install the next CNI, and remove this flag",
                list(all.keys(), 5)
            ))
        })?;
        Ok(Self {
            name: &target.entry.name,
            title: &target.entry.title,
            target,
            traits,
        })
    }
}
