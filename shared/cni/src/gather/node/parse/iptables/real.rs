//! Random rules that the real iptables has read and printed.
#![allow(clippy::unwrap_used, clippy::panic)]

use std::{
    io::Write as _,
    process::{Command, Stdio},
};

use proptest::{
    collection::vec,
    prelude::*,
    test_runner::{Config, TestRunner},
};

use super::*;

/// Prints a table after iptables has read it, in a new network.
fn saved(backend: &str, table: &[u8]) -> Vec<u8> {
    let script = format!("iptables-{backend}-restore -w && iptables-{backend}-save");
    let mut child = Command::new("unshare")
        .args(["--net", "sh", "-c", &script])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    child.stdin.take().unwrap().write_all(table).unwrap();
    let output = child.wait_with_output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(table));
    output.stdout
}

/// The rules of a table after iptables has read it.
fn rules(backend: &str, specs: impl Iterator<Item = Vec<u8>>) -> Vec<Rule> {
    let mut table = b"*filter\n:X - [0:0]\n".to_vec();
    for spec in specs {
        table.extend(b"-A X ");
        table.extend(spec);
        table.push(b'\n');
    }
    table.extend(b"COMMIT\n");
    let tables = tables(Backend::Nft, Family::V4, &saved(backend, &table)).unwrap();
    tables.into_iter().flat_map(|table| table.rules).collect()
}

/// Up to 255 bytes, as in the kernel. Old releases of iptables-restore take `-t` for the option, even in quotes.
fn comments() -> impl Strategy<Value = String> {
    let comments = prop_oneof![
        "\\PC{0,60}",
        "[-a:#*!\\[\\]\"'`\\\\ \t]{0,60}",
        "cali:[a-zA-Z0-9_-]{15,17}",
        " -A FORWARD -j cali-[a-zA-Z0-9_\" -]{0,20}",
    ];
    comments.prop_filter("an option", |comment| !comment.starts_with('-'))
}

#[test]
fn random_comments_come_back() {
    for backend in ["legacy", "nft"] {
        let program = format!("iptables-{backend}-save");
        let can_run = Command::new("unshare").args(["--net", &program]).output();
        if !can_run.is_ok_and(|output| output.status.success()) {
            testsupport::skipped(&format!("it needs root and {program}"));
            continue;
        }
        // Each case starts programs.
        let config = Config {
            cases: 4,
            max_shrink_iters: 100,
            failure_persistence: None,
            ..Config::default()
        };
        let result = TestRunner::new(config).run(&vec(comments(), 1..100), |comments| {
            let quoted = comments
                .iter()
                .map(|comment| comment.replace('\\', r"\\").replace('"', "\\\""));
            let specs = quoted.map(|comment| format!("-m comment --comment \"{comment}\" -j ACCEPT").into_bytes());
            let found = rules(backend, specs);
            let args = found
                .iter()
                .map(|rule| rule.args().collect::<Vec<_>>())
                .collect::<Vec<_>>();
            let expected = comments
                .iter()
                .map(|comment| ["-m", "comment", "--comment", comment, "-j", "ACCEPT"]);
            prop_assert_eq!(args, expected.collect::<Vec<_>>());
            // iptables reads what this module has kept.
            let again = rules(backend, found.iter().map(|rule| rule.spec.clone()));
            prop_assert_eq!(again, found);
            Ok(())
        });
        if let Err(error) = result {
            panic!("{program}: {error}");
        }
    }
}
