//! The build script of each plugin: finds the commit for `--version`.
//!
//! It is the last commit that changed the sources of the programs. Documents, tests and Krew manifests do not count. So
//! after you commit the checksums of a build, a build of the new commit still has them.
#![allow(clippy::print_stdout)]

use std::{path::Path, process::Command};

/// The files of the workspace that programs are built from.
const SOURCES: [&str; 4] = ["Cargo.toml", "Cargo.lock", "shared", "plugins"];

/// Sets `UPKEEP_COMMIT` for the compiler.
pub fn main() {
    println!("cargo::rerun-if-env-changed=UPKEEP_COMMIT");
    let given = std::env::var("UPKEEP_COMMIT").ok().filter(|commit| !commit.is_empty());
    let commit = given.or_else(from_git).unwrap_or_else(|| "unknown".to_owned());
    println!("cargo::rustc-env=UPKEEP_COMMIT={commit}");
}

fn from_git() -> Option<String> {
    // The workspace is two folders above the plugin.
    let plugin = std::env::var_os("CARGO_MANIFEST_DIR")?;
    let root = Path::new(&plugin).ancestors().nth(2)?.canonicalize().ok()?;
    // An unpacked archive has no repository, but it can be inside another one.
    let top = git(&root, &["rev-parse", "--show-toplevel"])?;
    if Path::new(&top).canonicalize().ok()? != root {
        return None;
    }
    for source in SOURCES {
        println!("cargo::rerun-if-changed={}", root.join(source).display());
    }
    // This file changes with each commit and each checkout.
    let log = git(
        &root,
        &["rev-parse", "--path-format=absolute", "--git-path", "logs/HEAD"],
    )?;
    println!("cargo::rerun-if-changed={log}");
    let of_sources = |args: &[&str]| git(&root, &[args, &["--"], &SOURCES[..]].concat());
    let commit = of_sources(&["-c", "log.showSignature=false", "log", "-1", "--format=%H"])?;
    let commit = commit.get(..12)?.to_owned();
    let is_changed = !of_sources(&["status", "--porcelain"])?.is_empty();
    Some(if is_changed { format!("{commit}-dirty") } else { commit })
}

fn git(root: &Path, args: &[&str]) -> Option<String> {
    let output = Command::new("git").current_dir(root).args(args).output().ok()?;
    let text = String::from_utf8(output.stdout).ok()?;
    output.status.success().then(|| text.trim().to_owned())
}
