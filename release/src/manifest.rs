//! The manifests for Krew, all from one template (`release/krew.yaml.j2`).

use anyhow::{Context as _, Result};
use minijinja::{Environment, context, syntax::SyntaxConfig, value::Serde};
use serde::Serialize;

use crate::{
    platform::{PLATFORMS, Platform},
    sums::Sums,
    workspace::{Plugin, Workspace},
};

const TEMPLATE: &str = include_str!("../krew.yaml.j2");

/// The addresses of the archives in a manifest.
#[derive(Debug, Clone, Copy)]
pub enum Place<'a> {
    /// Below this address, with these checksums. Platforms without a checksum are omitted.
    Known(&'a str, &'a Sums),
    /// krew-release-bot adds addresses and checksums after the release.
    Bot,
}

#[derive(Serialize)]
struct Entry {
    os: &'static str,
    arch: &'static str,
    /// The lines with address and checksum.
    place: String,
    bin: String,
}

/// The platforms for which a plugin has no archive.
pub fn missing(workspace: &Workspace, sums: &Sums) -> Vec<String> {
    let has = |platform: &Platform, plugin: &Plugin| {
        sums.contains_key(&platform.archive(&plugin.package, &workspace.version))
    };
    let lacks = |platform: &&Platform| !workspace.plugins.iter().all(|plugin| has(platform, plugin));
    PLATFORMS.iter().filter(lacks).map(ToString::to_string).collect()
}

/// The manifest of one plugin.
///
/// # Errors
/// The template is invalid, or the plugin has no archive.
pub fn manifest(workspace: &Workspace, plugin: &Plugin, place: Place) -> Result<String> {
    let entry = |platform: &Platform| {
        let place = match place {
            Place::Known(base, sums) => {
                let archive = platform.archive(&plugin.package, &workspace.version);
                let sum = sums.get(&archive)?;
                format!("uri: {base}/{archive}\n    sha256: {sum}")
            }
            Place::Bot => {
                let archive = platform.archive(&plugin.package, "VERSION");
                let archive = archive.replace("vVERSION", "{{ .TagName }}");
                let address = format!(
                    "{}/releases/download/{{{{ .TagName }}}}/{archive}",
                    workspace.repository
                );
                format!("{{{{addURIAndSha \"{address}\" .TagName }}}}")
            }
        };
        Some(Entry {
            os: platform.os,
            arch: platform.arch,
            place,
            bin: platform.executable(&plugin.program),
        })
    };
    let platforms: Vec<Entry> = PLATFORMS.iter().filter_map(entry).collect();
    anyhow::ensure!(
        !platforms.is_empty(),
        "found no archive of {} v{}",
        plugin.package,
        workspace.version
    );
    let version = match place {
        Place::Known(..) => format!("v{}", workspace.version),
        Place::Bot => "{{ .TagName }}".to_owned(),
    };
    let mut environment = Environment::new();
    environment.set_syntax(
        SyntaxConfig::builder()
            .keep_trailing_newline(true)
            .trim_blocks(true)
            .build()?,
    );
    environment.add_template("krew", TEMPLATE)?;
    let values = context! {
        name => &plugin.krew.name,
        version,
        homepage => &workspace.repository,
        short_description => &plugin.krew.short_description,
        description => plugin.krew.description.trim(),
        caveats => plugin.krew.caveats.trim(),
        platforms => Serde(platforms),
    };
    environment
        .get_template("krew")?
        .render(values)
        .context("cannot render the template for Krew")
}
