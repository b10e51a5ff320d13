use std::{fs, net::TcpListener, os::unix::fs::PermissionsExt as _};

use super::{super::tests::run, *};

/// Prints the command that it gets.
const PLUGIN: &str = r#"#!/bin/sh
if [ "$1" ]; then echo v3.28.0; else echo "{\"cniVersion\": \"1.0.0\", \"supportedVersions\": [\"$CNI_COMMAND\"]}"; fi
"#;

#[test]
fn the_script_runs_only_what_the_kernel_can_run() {
    let folder = tempfile::tempdir().unwrap();
    let path = |name: &str| folder.path().join(name).display().to_string();
    let own = fs::read("/proc/self/exe").unwrap();
    // A program for s390x.
    let mut foreign = own[..10_000].to_vec();
    foreign[18..20].copy_from_slice(&[0, 0x16]);
    // A shell would run it.
    let page = format!("touch {}\n", path("ran"));
    let files: [(&str, &[u8]); 4] = [
        ("a plugin", PLUGIN.as_bytes()),
        ("page", page.as_bytes()),
        ("short", &own[..600]),
        ("foreign", &foreign),
    ];
    let mut input = String::new();
    for (name, content) in files {
        fs::write(path(name), content).unwrap();
        fs::set_permissions(path(name), fs::Permissions::from_mode(0o755)).unwrap();
        input += &format!("plugin {}\n", path(name));
    }
    for shell in ["sh", "bash"] {
        let found = parse(&run(shell, &PLUGINS.text(), &input));
        let version = |name: &str| &found.versions[&path(name)];
        let wanted = PluginVersion {
            error: None,
            supported: vec!["VERSION".to_owned()],
            own: Some("v3.28.0".to_owned()),
        };
        assert_eq!(version("a plugin"), &wanted);
        for damaged in ["page", "short"] {
            assert_eq!(
                version(damaged).error.as_deref(),
                Some("the file is damaged"),
                "{shell}"
            );
        }
        assert_eq!(version("foreign").supported, [""; 0]);
    }
    assert!(!folder.path().join("ran").exists());
}

#[test]
fn the_script_tests_a_connection() {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let server = format!("server 127.0.0.1 {}\n", listener.local_addr().unwrap().port());
    let found = parse(&run("sh", &PLUGINS.text(), &server));
    assert_eq!((found.connects, found.no_connection), (true, None));
    drop(listener);
    let found = parse(&run("sh", &PLUGINS.text(), &server));
    assert_eq!(found.no_connection.as_deref(), Some("Connection refused"));
}

#[test]
fn formats_of_other_machines() {
    let error = |format: &str, kernel: &str| wrong_format(format, kernel).unwrap_or_default();
    assert_eq!(
        error("7f454c460201b700", "x86_64"),
        "it is a program for arm64, but the node has x86_64"
    );
    assert_eq!(error("3c68746d6c3e", "x86_64"), "the file is damaged");
    let usable = [
        ("7f454c4602013e00", "x86_64"),
        ("7f454c4601010300", "x86_64"),
        ("7f454c4601012800", "armv7l"),
        ("7f454c4601012800", "aarch64"),
        ("7f454c4602020016", "s390x"),
        // With an emulator, and a machine that is not in the list.
        ("7f454c460201b700", ""),
        ("7f454c4602010201", "loongarch64"),
        // A script, and a node without od.
        ("23212f62696e", "x86_64"),
        ("", "x86_64"),
    ];
    for (format, kernel) in usable {
        assert_eq!(error(format, kernel), "", "{format} {kernel}");
    }
}

/// As Calico, Multus and the plugin `bridge` print them.
#[test]
fn answers_of_real_plugins() {
    let versions = "{\"cniVersion\":\"1.1.0\",\"supportedVersions\":[\"0.3.1\",\"1.0.0\"]}\n\n0";
    let version = |kind: &str, text: &str| {
        let mut version = PluginVersion::default();
        add(&mut version, kind, text, "x86_64");
        version
    };
    assert_eq!(version("version", versions).supported, ["0.3.1", "1.0.0"]);
    assert_eq!(version("own", versions).own, None);
    assert_eq!(version("own", "v3.28.0\n\n0").own.as_deref(), Some("v3.28.0"));
    let multus = "multus: version:v4.2.0(clean,released), commit:0, date:2025-01-01T00:00:00Z";
    assert_eq!(version("own", &format!("{multus}\n\n0")).own.as_deref(), Some(multus));

    let error = |text: &str| version("version", text).error.unwrap_or_default();
    let missing = "timeout: failed to run command '/opt/cni/bin/x': No such file or directory\n\n127";
    assert_eq!(error(missing), "No such file or directory");
    assert_eq!(error("Segmentation fault\n\n139"), "it crashes with signal 11");
    for other in ["{\"code\": 4}\n\n1", "\n124", "x"] {
        assert_eq!(version("version", other), PluginVersion::default(), "{other}");
    }
}

#[test]
fn a_timeout_counts_only_after_the_connection_has_begun() {
    assert_eq!(no_connection("\n124"), None);
    assert_eq!(
        no_connection("connecting\n\n124").as_deref(),
        Some("no response in 5 seconds")
    );
}
