//! The scripts in a folder, with shell functions in place of the programs of a node.

use std::{fs, os::unix::fs::symlink, path::PathBuf, process::Output};

use crate::health::{Reading, gather::READ, repair::REPAIR};

fn run(script: &str, words: &[&str]) -> Output {
    let mut sh = assert_cmd::Command::new("sh");
    sh.env("LC_ALL", "C")
        .args(["-c", script])
        .write_stdin(format!("{}\n{}\n", words.len(), words.join("\n")));
    sh.output().unwrap()
}

#[test]
fn a_tool_that_fails_gives_no_empty_answer() {
    let stubs: &str = "ss() { return 127; }; ip() { return 127; }; journalctl() { return 1; }; nft() { return 1; }\n";
    let failing: [&str; 4] = ["listeners ", "route 192.0.2.1", "journal kubelet 0", "nftables "];
    let absent: [&str; 4] = ["path /missing", "file /missing", "folder /missing", "program missing"];
    let mut reading = Reading::default();
    reading.add(
        &run(
            &format!("{stubs}{}", READ.text()),
            &[&["1"][..], &failing, &absent].concat(),
        )
        .stdout,
    );
    for (questions, wanted) in [(failing, None), (absent, Some(""))] {
        for question in questions {
            assert_eq!(reading.answers.get(question).map(String::as_str), wanted, "{question}");
        }
    }
    assert_eq!(reading.failed.len(), failing.len());
}

#[test]
fn a_failed_bootstrap_leaves_a_link_that_the_kubelet_can_replace() {
    let root = tempfile::tempdir().unwrap();
    let folders: [&str; 3] = ["etc/kubernetes", "var/lib/kubelet/pki", "run/"];
    let [kubernetes, pki, _]: [PathBuf; 3] = folders.map(|folder| root.path().join(folder));
    let mut script: String = format!(
        "systemctl() {{ :; }}; timeout() {{ :; }}; sleep() {{ :; }}\n{}",
        REPAIR.text()
    );
    for folder in folders {
        fs::create_dir_all(root.path().join(folder)).unwrap();
        script = script.replace(&format!("/{folder}"), &format!("{}/{folder}", root.path().display()));
    }
    let current: PathBuf = pki.join("kubelet-client-current.pem");
    fs::write(pki.join("old.pem"), "certificate").unwrap();
    symlink(pki.join("old.pem"), &current).unwrap();
    fs::write(kubernetes.join("kubelet.conf"), "kubeconfig").unwrap();

    let output: Output = run(&script, &["bootstrap", "{}"]);
    assert!(
        String::from_utf8_lossy(&output.stderr).contains("got no certificate"),
        "{output:?}"
    );
    assert!(current.is_symlink());
    assert_eq!(fs::read_to_string(current).unwrap(), "certificate");
    assert_eq!(
        fs::read_to_string(kubernetes.join("kubelet.conf")).unwrap(),
        "kubeconfig"
    );
}
