//! `make bump`: sets a new version in all files that contain it.

use std::{fs, path::Path, process::Command};

use anyhow::{Context as _, Result, bail, ensure};
use semver::Version;

use crate::{output, run, workspace::Workspace};

/// The heading above the changes of the next release.
const UNRELEASED: &str = "## Unreleased\n";

/// Writes the version into `Cargo.toml`, `Cargo.lock` and `CHANGELOG.md`. `date` as `2026-11-22`.
///
/// # Errors
/// The version is invalid or not newer, the change log has no new entries, or a file cannot be written.
pub fn bump(workspace: &Workspace, version: &str, date: &str) -> Result<()> {
    let (old, new) = (parse(&workspace.version)?, parse(version)?);
    ensure!(new > old, "{version} is not newer than {}", workspace.version);
    let change_log = workspace.root.join("CHANGELOG.md");
    let cargo = workspace.root.join("Cargo.toml");
    let line = format!("[workspace.package]\nversion = \"{}\"\n", workspace.version);
    // Both texts are complete before the first file changes.
    let released = released(&read(&change_log)?, version, date)?;
    let text = read(&cargo)?;
    ensure!(text.contains(&line), "Cargo.toml has no version in [workspace.package]");
    let text = text.replace(&line, &format!("[workspace.package]\nversion = \"{version}\"\n"));
    let before = (read(&change_log)?, read(&cargo)?);
    write(&change_log, &released)?;
    write(&cargo, &text)?;
    let args = ["update", "--quiet", "--offline", "--workspace"];
    let updated = run(Command::new("cargo").current_dir(&workspace.root).args(args));
    if updated.is_err() {
        write(&change_log, &before.0)?;
        write(&cargo, &before.1)?;
    }
    updated
}

fn parse(version: &str) -> Result<Version> {
    match Version::parse(version) {
        Ok(parsed) if parsed.pre.is_empty() && parsed.build.is_empty() => Ok(parsed),
        _ => bail!("{version:?} is not a version; use the form VERSION=1.2.3"),
    }
}

fn released(text: &str, version: &str, date: &str) -> Result<String> {
    let (before, after) = text
        .split_once(UNRELEASED)
        .context("CHANGELOG.md has no heading \"Unreleased\"")?;
    let new = after.lines().take_while(|line| !line.starts_with("## "));
    ensure!(
        new.into_iter()
            .any(|line| !line.trim().is_empty() && !line.starts_with('#')),
        "CHANGELOG.md has no changes below \"Unreleased\""
    );
    Ok(format!("{before}{UNRELEASED}\n## {version} - {date}\n{after}"))
}

fn read(path: &Path) -> Result<String> {
    fs::read_to_string(path).with_context(|| format!("cannot read {}", path.display()))
}

fn write(path: &Path, text: &str) -> Result<()> {
    fs::write(path, text).with_context(|| format!("cannot write {}", path.display()))
}

/// The current date, in UTC.
///
/// # Errors
/// The program `date` fails.
pub fn today() -> Result<String> {
    Ok(output(Command::new("date").args(["-u", "+%Y-%m-%d"]))?
        .trim()
        .to_owned())
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn what_is_new_gets_a_heading() {
        let text = "# Changes\n\n## Unreleased\n\n* more\n\n## 0.1.0 - 2026-01-01\n\n* first\n";
        let expected =
            "# Changes\n\n## Unreleased\n\n## 0.2.0 - 2026-02-02\n\n* more\n\n## 0.1.0 - 2026-01-01\n\n* first\n";
        assert_eq!(released(text, "0.2.0", "2026-02-02").unwrap(), expected);
        for nothing in [
            expected,
            "## Unreleased\n## 0.1.0\n\n* first\n",
            "## Unreleased\n\n### All\n",
        ] {
            let again = released(nothing, "0.3.0", "2026-03-03");
            assert!(again.is_err_and(|e| e.to_string().contains("no changes")), "{nothing}");
        }
    }

    #[test]
    fn versions_are_three_numbers() {
        assert!(parse("1.2.3").unwrap() < parse("1.10.0").unwrap());
        for text in ["", "1.2", "v1.2.3", "1.2.3-rc1", "1.2.3.4", "+1.2.3", "01.2.3"] {
            assert!(parse(text).is_err(), "{text}");
        }
    }
}
