//! `make krew-install`: installs the programs of this machine with Krew, without an index or a download.

use std::{
    env, fs,
    io::ErrorKind,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Context as _, Result, bail};

use crate::{
    dist::pack,
    manifest::{Place, manifest},
    output, papers,
    platform::PLATFORMS,
    sums,
    workspace::{Plugin, Workspace},
};

/// Replaces an earlier installation, but only after all archives are complete.
///
/// # Errors
/// A program is missing, another plugin has one of the names, or Krew fails.
pub fn install(workspace: &Workspace, programs: &Path, say: &dyn Fn(&str)) -> Result<()> {
    let platform = PLATFORMS.into_iter().find(|platform| platform.runner() == Some(""));
    let platform = platform.context("the manifests do not support this platform; run 'make install'")?;
    let (root, folder) = (root()?, tempfile::tempdir()?);
    let mut packed: Vec<(&Plugin, PathBuf, bool)> = Vec::new();
    for plugin in &workspace.plugins {
        let is_installed = is_installed(workspace, &root, &plugin.krew.name)?;
        let program = programs.join(&plugin.program);
        let pages = papers::pages(&program, plugin)?;
        packed.push((
            plugin,
            pack(workspace, plugin, &platform, &program, pages, folder.path(), 0)?,
            is_installed,
        ));
    }
    let sums = sums::write(folder.path())?;
    for (plugin, archive, is_installed) in packed {
        let name = plugin.krew.name.as_str();
        let path = folder.path().join(format!("{name}.yaml"));
        fs::write(&path, manifest(workspace, plugin, Place::Known("file://", &sums))?)?;
        // Krew skips an installed plugin, and upgrades only from an index.
        if is_installed {
            output(&mut kubectl(&["krew", "uninstall", name]))?;
        }
        output(
            kubectl(&["krew", "install", "--manifest"])
                .arg(path)
                .arg("--archive")
                .arg(archive),
        )?;
        let link = root.join("bin").join(&plugin.program);
        output(Command::new(&link).arg("--version"))?;
        say(&format!("installed kubectl {name} v{}", workspace.version));
        if which::which(&plugin.program).ok() != Some(link) {
            say(&format!(
                "Warning: kubectl finds it only with {}/bin first in PATH",
                root.display()
            ));
        }
    }
    say("docs/install.md shows how to turn on shell completion");
    Ok(())
}

fn kubectl(arguments: &[&str]) -> Command {
    let mut command = Command::new("kubectl");
    command.args(arguments).env("KREW_NO_UPGRADE_CHECK", "1");
    command
}

fn root() -> Result<PathBuf> {
    match env::var_os("KREW_ROOT").filter(|root| !root.is_empty()) {
        Some(root) => Ok(std::path::absolute(root)?),
        None => Ok(env::home_dir().context("cannot find the home directory")?.join(".krew")),
    }
}

fn is_installed(workspace: &Workspace, root: &Path, name: &str) -> Result<bool> {
    let path = root.join(format!("receipts/{name}.yaml"));
    match fs::read_to_string(&path) {
        Ok(receipt) if receipt.contains(&format!("homepage: {}\n", workspace.repository)) => Ok(true),
        Ok(_) => bail!("Krew has a plugin {name} of another project; first run 'kubectl krew uninstall {name}'"),
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(false),
        Err(error) => Err(error).with_context(|| format!("cannot read {}", path.display())),
    }
}
