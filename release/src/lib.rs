//! Builds releases: reproducible archives, checksums, lists of packages, and manifests for Krew.
//!
//! The steps of `dist`: [`workspace`] lists the plugins, [`commit`] reads the commit, [`compile`] builds the programs
//! for a [`platform`], [`papers`] collects the other files, [`archive`] packs them. [`manifest`] renders the manifests.

pub mod archive;
pub mod bump;
pub mod commit;
pub mod compile;
pub mod dist;
pub mod folder;
pub mod krew;
pub mod manifest;
pub mod papers;
pub mod platform;
pub mod sums;
pub mod tools;
pub mod workspace;

use std::process::{Command, Stdio};

use anyhow::{Context as _, Result, bail};

/// Runs a program. Its output is printed to stderr.
///
/// # Errors
/// It does not start, or it fails.
pub fn run(command: &mut Command) -> Result<()> {
    let program = command.get_program().to_string_lossy().into_owned();
    let status = command.stdin(Stdio::null()).stdout(std::io::stderr()).status();
    let status = status.with_context(|| format!("cannot run {program}"))?;
    if !status.success() {
        let words: Vec<_> = command.get_args().map(|arg| arg.to_string_lossy()).collect();
        bail!("{program} {} failed ({status})", words.join(" "));
    }
    Ok(())
}

/// Runs a program and returns its output.
///
/// # Errors
/// It does not start, or it fails. Then the error contains its stderr.
pub fn output(command: &mut Command) -> Result<String> {
    let program = command.get_program().to_string_lossy().into_owned();
    let output = command.stdin(Stdio::null()).output();
    let output = output.with_context(|| format!("cannot run {program}"))?;
    if !output.status.success() {
        let words: Vec<_> = command.get_args().map(|arg| arg.to_string_lossy()).collect();
        let said = String::from_utf8_lossy(&output.stderr);
        bail!(
            "{program} {} failed ({}): {}",
            words.join(" "),
            output.status,
            said.trim()
        );
    }
    String::from_utf8(output.stdout).with_context(|| format!("{program} did not print UTF-8 text"))
}
