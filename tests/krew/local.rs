//! `make krew-install`, with the real Krew.

use std::{env, fs, os::unix::fs::PermissionsExt as _, path::Path};

use release::workspace::Workspace;

use crate::{archives::built, place::Place};

#[test]
fn it_replaces_only_its_own_plugins() {
    let (place, workspace) = (Place::new(), Workspace::here().unwrap());
    let programs = place.home.path();
    // Scripts that start the programs, because debug builds take long to pack.
    let build = |mark: &str| {
        for plugin in &workspace.plugins {
            let path = programs.join(&plugin.program);
            fs::write(
                &path,
                format!(
                    "#!/bin/sh\necho {mark} >&2\nexec '{}' \"$@\"\n",
                    built(plugin).display()
                ),
            )
            .unwrap();
            fs::set_permissions(path, fs::Permissions::from_mode(0o755)).unwrap();
        }
    };
    let rust: Vec<(String, String)> = env::vars()
        .filter(|(name, _)| name.starts_with("CARGO") || name.starts_with("RUSTUP"))
        .collect();
    let rust: Vec<(&str, &str)> = rust
        .iter()
        .map(|(name, value)| (name.as_str(), value.as_str()))
        .collect();
    let install = || {
        place.run(
            Path::new(env!("CARGO_BIN_EXE_release")),
            &["install", programs.to_str().unwrap()],
            &rust,
        )
    };
    let assert_installed = |mark: &str| {
        for plugin in &workspace.plugins {
            place
                .kubectl(&[&plugin.krew.name, "-h"])
                .expect(0)
                .says(mark)
                .says("Examples:");
        }
    };
    for mark in ["build-1", "build-2"] {
        build(mark);
        install().expect(0).says_nothing_of("Warning");
        assert_installed(mark);
    }

    build("build-3");
    fs::remove_file(programs.join("kubectl-finalize")).unwrap();
    install().expect(1).says("cannot run");
    build("build-3");
    let receipt = programs.join("krew/receipts/finalize.yaml");
    fs::write(
        &receipt,
        fs::read_to_string(&receipt)
            .unwrap()
            .replace(&workspace.repository, "https://example.com"),
    )
    .unwrap();
    install().expect(1).says("'kubectl krew uninstall finalize'");
    assert_installed("build-2");
    place.kubectl(&["krew", "uninstall", "finalize"]).expect(0);
    install().expect(0);
    assert_installed("build-3");
}
