//! Runs functions of the scripts with programs that stand in for those of a node.

use std::{
    fs,
    io::Write as _,
    process::{Command, Stdio},
};

use super::{HostFacts, SCRIPT};

/// Each of `programs` is a name and the body of a shell script. They come first in the `PATH`.
pub fn run_with(programs: &[(&str, &str)], script: &str, input: &str) -> Vec<u8> {
    let folder = tempfile::tempdir().unwrap();
    for (name, body) in programs {
        fs::write(
            folder.path().join(format!("{name}.txt")),
            format!("#!/bin/sh\n{body}\n"),
        )
        .unwrap();
    }
    // Linux refuses to run a file that a child of another test still has open for writing, so the shell copies them.
    let install: &str = r#"for file in *.txt; do install "$file" "${file%.txt}"; done; PATH=$PWD:$PATH"#;
    let mut shell = Command::new("sh")
        .args(["-c", &format!("{install}\n{script}")])
        .current_dir(folder.path())
        .env("LC_ALL", "C")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()
        .unwrap();
    shell.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
    shell.wait_with_output().unwrap().stdout
}

fn host_facts(programs: &[(&str, &str)], function: &str) -> HostFacts {
    let text: String = SCRIPT.text();
    let (functions, _) = text.rsplit_once("\n{\n").unwrap();
    HostFacts::parse(&run_with(programs, &format!("{functions}\n{function}"), ""))
}

#[test]
fn a_failed_program_is_named_and_its_output_is_not_used() {
    let programs = [
        ("systemctl", "true"),
        ("firewall-cmd", "echo public; exit 124"),
        ("ufw", "true"),
    ];
    let host: HostFacts = host_facts(&programs, "firewalls");
    assert!(host.has_failed("firewall-cmd --list-all-zones"), "{host:?}");
    assert_eq!(host.firewalld.1, "");
}

#[test]
fn a_connection_in_an_unknown_format_is_not_a_missing_one() {
    let connections = |ends: &str| {
        let ss: String = format!(r#"echo 'ESTAB 0 0 {ends} users:(("kube-proxy",pid=1,fd=3))'"#);
        let host: HostFacts = host_facts(&[("ss", &ss), ("nft", "false")], "services");
        host.connections.map(|all| all.of_proxy.len())
    };
    assert_eq!(connections("127.0.0.1:40000 127.0.0.1:6443"), Some(1));
    assert_eq!(connections("[::1]:40000 [::1]:6443"), Some(1));
    assert_eq!(connections("::1:40000 ::1:6443"), None);
}
