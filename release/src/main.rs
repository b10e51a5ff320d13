//! Builds releases. The Makefile calls it, see `docs/contributing/release.md`.

use std::{fs, path::PathBuf, process::ExitCode};

use anyhow::{Context as _, Result};
use clap::{Parser, Subcommand};
use release::{
    bump,
    dist::dist,
    manifest::{Place, manifest, missing},
    platform::Platform,
    sums,
    workspace::Workspace,
};

/// Build release archives and manifests for Krew.
#[derive(Parser)]
struct Cli {
    #[command(subcommand)]
    command: Step,
}

#[derive(Subcommand)]
enum Step {
    /// Build the archives for all platforms that this machine supports
    Dist {
        /// Build only this platform, such as linux/amd64, and fail if that is impossible; can be repeated
        #[arg(long, value_name = "OS/ARCH")]
        platform: Vec<Platform>,
        /// Write to this folder, and delete the files of an earlier release there
        #[arg(long, default_value = "dist")]
        out: PathBuf,
    },
    /// Write the checksums of all archives in a folder, for example after you added those of other machines
    Sums {
        /// The folder with the archives
        #[arg(long, default_value = "dist")]
        out: PathBuf,
    },
    /// Write the manifests for Krew
    Manifests {
        /// The folder with the checksums of the archives
        #[arg(long, default_value = "dist")]
        dist: PathBuf,
        /// Write to this folder
        #[arg(long, default_value = "krew-manifests")]
        out: PathBuf,
        /// Fail if a platform has no archive
        #[arg(long)]
        complete: bool,
        /// Write templates for krew-release-bot, which adds addresses and checksums
        #[arg(long)]
        bot: bool,
    },
    /// Install the plugins on this machine, with Krew
    Install {
        /// The folder with the built programs
        programs: PathBuf,
    },
    /// Set a new version in Cargo.toml, Cargo.lock and CHANGELOG.md
    Bump {
        /// The version, such as 1.2.3
        version: String,
    },
}

fn main() -> ExitCode {
    match work(Cli::parse().command) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            say(&format!("error: {error:#}"));
            ExitCode::FAILURE
        }
    }
}

fn work(step: Step) -> Result<()> {
    let workspace = Workspace::here()?;
    match step {
        Step::Dist { platform, out } => dist(&workspace, &platform, &out, &say),
        Step::Sums { out } => sums::write(&out).map(drop),
        Step::Manifests {
            dist,
            out,
            complete,
            bot,
        } => {
            let sums = if bot { sums::Sums::new() } else { sums::read(&dist)? };
            let missing: Vec<String> = if bot { Vec::new() } else { missing(&workspace, &sums) };
            if !missing.is_empty() {
                let missing = missing.join(", ");
                anyhow::ensure!(!complete, "{} has no archives for {missing}", dist.display());
                say(&format!("skipping {missing}: there are no archives"));
            }
            let base = workspace.downloads();
            let place = if bot { Place::Bot } else { Place::Known(&base, &sums) };
            fs::create_dir_all(&out).with_context(|| format!("cannot create {}", out.display()))?;
            let made = workspace
                .plugins
                .iter()
                .map(|p| Ok((p, manifest(&workspace, p, place)?)));
            for (plugin, text) in made.collect::<Result<Vec<_>>>()? {
                let path = out.join(format!("{}.yaml", plugin.krew.name));
                fs::write(&path, text).with_context(|| format!("cannot write {}", path.display()))?;
                say(&path.display().to_string());
            }
            Ok(())
        }
        Step::Install { programs } => release::krew::install(&workspace, &programs, &say),
        Step::Bump { version } => bump::bump(&workspace, &version, &bump::today()?),
    }
}

// Only this function prints.
#[allow(clippy::print_stderr)]
fn say(text: &str) {
    eprintln!("release: {text}");
}
