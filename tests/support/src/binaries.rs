//! Finds the programs of the servers, and the plugins.

use std::path::{Path, PathBuf};

use anyhow::{Result, bail};

/// The folder that `make testbed` fills, or `TESTBED_BIN`.
pub fn folder() -> PathBuf {
    match std::env::var_os("TESTBED_BIN") {
        Some(dir) => dir.into(),
        None => {
            let here = Path::new(env!("CARGO_MANIFEST_DIR"));
            here.ancestors().nth(2).unwrap_or(here).join("target/testbed/bin")
        }
    }
}

/// The folder with the plugins of this build, for a test of any package. Cargo puts tests below its folder `build`.
pub fn built() -> PathBuf {
    let test: PathBuf = std::env::current_exe().expect("the path of this test");
    let build: Option<&Path> = test.ancestors().find(|folder| folder.ends_with("build"));
    build
        .and_then(Path::parent)
        .expect("a test that Cargo has built")
        .to_owned()
}

/// The path of one program of the test bed.
pub fn find(name: &str) -> Result<PathBuf> {
    let path = folder().join(name);
    match path.canonicalize() {
        // Do not resolve the link: kubectl reads the name by which it was started.
        Ok(_) => Ok(std::path::absolute(path)?),
        Err(error) => bail!("{} is missing ({error}): run 'make testbed' first", path.display()),
    }
}

/// The path of an installed program.
pub fn on_path(tool: &str) -> Option<PathBuf> {
    let path = std::env::var_os("PATH")?;
    std::env::split_paths(&path)
        .map(|folder| folder.join(tool))
        .find(|file| file.is_file())
}
