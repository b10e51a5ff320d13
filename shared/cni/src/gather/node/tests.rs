use std::{
    fs,
    io::Write as _,
    process::{Command, Stdio},
};

use super::*;
use crate::facts::Local;

/// The shells that nodes have, as far as this machine has them.
pub fn shells() -> Vec<&'static str> {
    let mut shells = vec!["sh", "bash", "busybox sh"];
    shells.retain(|shell| *shell != "busybox sh" || Command::new("busybox").output().is_ok());
    shells
}

/// Runs a script as `ssh` does, with `LC_ALL=C`.
pub(super) fn run(shell: &str, script: &str, input: &str) -> Vec<u8> {
    let mut words = shell.split(' ');
    let mut shell = Command::new(words.next().unwrap());
    let shell = shell
        .args(words)
        .env("LC_ALL", "C")
        .env("SSH_CONNECTION", "10.0.0.9 50000 10.0.0.1 22");
    let mut shell = { shell.args(["-c", script]).stdin(Stdio::piped()).stdout(Stdio::piped()) }
        .spawn()
        .unwrap();
    shell.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
    let output = shell.wait_with_output().unwrap();
    assert!(output.status.success());
    output.stdout
}

/// Reads the network of a shell: `nsenter --target 1 --net sh`.
pub fn local(shell: &str) -> Local {
    parse::local(&run(shell, &GATHER.text(), ""))
}

/// Only the functions of the script.
fn functions() -> String {
    GATHER.text().rsplit_once("\ngather |").unwrap().0.to_owned()
}

#[test]
fn the_script_reads_this_machine() {
    let folder = tempfile::tempdir().unwrap();
    let path = |name: &str| folder.path().join(name).display().to_string();
    fs::create_dir(path("a $(id) 'b'")).unwrap();
    fs::write(path("a $(id) 'b'/file"), "12345").unwrap();
    std::os::unix::fs::symlink("missing", path("link")).unwrap();
    let input = format!("{}\n{}\n{}\n", path("*/file"), path("link"), path("other"));
    // It ends with its input.
    let mut program = Command::new("tee");
    program.arg("copy").current_dir(folder.path()).stdin(Stdio::piped());
    let mut program = program.spawn().unwrap();

    for shell in shells() {
        let local = parse::local(&run(shell, &GATHER.text(), &input));
        assert!(!local.unread.contains_key("everything"), "{shell}");
        assert_eq!(local.ssh_address.as_deref(), Some("10.0.0.1"));
        let kernel = fs::read_to_string("/proc/sys/kernel/osrelease").unwrap();
        assert_eq!(local.kernel, kernel.trim());
        let id = fs::read_to_string("/etc/machine-id").or_else(|_| fs::read_to_string("/var/lib/dbus/machine-id"));
        assert_eq!(local.machine_id, id.unwrap_or_default().trim());
        assert!(local.links.iter().any(|link| link.name == "lo"), "{:?}", local.unread);
        assert!(local.sysctls.contains_key("net.ipv4.ip_forward"));
        let name = fs::read_to_string("/proc/self/comm").unwrap();
        for name in [name.trim(), "tee", "tee copy"] {
            assert!(local.processes.iter().any(|process| process.name == name), "{name}");
        }

        let found = |name: &str| local.files.get(&path(name));
        assert_eq!(found("a $(id) 'b'/file").unwrap().size, 5);
        assert!(!found("link").unwrap().is_executable);
        assert_eq!(found("other"), None);
    }
    drop(program.stdin.take());
    program.wait().unwrap();
}

#[test]
fn the_script_removes_secrets() {
    let json = r#"{
  "Source": "{\n  \"k8s_auth_token\": \"a.b\\nc\", \"type\": \"x\" }",
  "password" : "p\nq", "auth": "", "key_file": "/key", "token":"t",
  "headers": {
    "Authorization": [
      "Basic \"a}",
      "b"
    ]
  },
  "apiSecret": "s", "list": [
    "c"
  ]
}"#;
    let script = format!("{}\nhide", functions());
    let wanted = r#"{
  "Source": "{\n  \"k8s_auth_token\": \"\", \"type\": \"x\" }",
  "password" : "", "auth": "", "key_file": "/key", "token":"",
  "headers": {
    "Authorization": [
      "",
      ""
    ]
  },
  "apiSecret": "", "list": [
    "c"
  ]
}"#;
    assert_eq!(String::from_utf8(run("sh", &script, json)).unwrap().trim(), wanted);
}

/// Any user of the node can choose the arguments of a process.
#[test]
fn a_line_break_in_a_name_forges_no_section() {
    let script = format!(
        "{}\nsection process 'a\nuser 1 \n0' x; section user '' 1000",
        functions()
    );
    assert_eq!(run("sh", &script, ""), b"user 4 \n1000\n");
}

#[test]
fn saved_results_have_no_annotations() {
    let json = r#"{"capabilityArgs":{"io.kubernetes.cri.pod-annotations":{"a":",,\"},{","b":""},"portMappings":[]}}"#;
    let script = format!("{}\nstrip", functions());
    let wanted = r#"{"capabilityArgs":{"io.kubernetes.cri.pod-annotations":{},"portMappings":[]}}"#;
    assert_eq!(String::from_utf8(run("sh", &script, json)).unwrap().trim(), wanted);
}

#[test]
fn the_script_leaves_out_annotations() {
    let json = r#"{
  "id": "1",
  "labels": {},
  "annotations": {
    "note": "},\n: \"x\"",
    "last":  "y"
  },
  "state": "SANDBOX_READY"
}"#;
    let script = format!("{}\nshorten", functions());
    let wanted = r#"{
  "id": "1",
  "labels": {},
  "annotations": {
    "note": "",
    "last": ""
  },
  "state": "SANDBOX_READY"
}"#;
    assert_eq!(String::from_utf8(run("sh", &script, json)).unwrap().trim(), wanted);
}

#[test]
fn the_script_finds_the_ids_of_sandboxes() {
    let json = r#"{
  "items": [
    {
      "id": "0a1",
      "metadata": {
        "uid": "2"
      },
      "labels": {
        "id": "3"
      }
    },
    {
      "id":  "b4"
    }
  ]
}"#;
    let script = format!("{}\nshorten | ids", functions());
    assert_eq!(String::from_utf8(run("sh", &script, json)).unwrap(), "0a1\nb4\n");
}

#[test]
fn the_script_finds_the_folders_of_the_runtime() {
    let info = r#"{
  "cniconfig": {
    "PluginDirs": [
      "/opt/cni/bin",
      "/usr/lib/cni/"
    ],
    "PluginConfDir": "/etc/cni/net.d",
    "PluginMaxConfNum": 1
  }
}"#;
    let script = format!(
        "{}\ninfo=$(cat)\nsetting PluginConfDir\nsetting PluginDirs",
        functions()
    );
    let output = String::from_utf8(run("sh", &script, info)).unwrap();
    assert_eq!(output, "/etc/cni/net.d\n/opt/cni/bin\n/usr/lib/cni\n");
}

#[test]
fn a_folder_is_not_empty_if_stat_fails() {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("calico"), "").unwrap();
    let script = format!(
        "{}\nxargs() {{ return 127; }}\nfolder={} info='\"PluginDirs\": \"'$folder'\"'\nfiles",
        functions(),
        folder.path().display()
    );
    let local = parse::local(&run("sh", &script, ""));
    assert_eq!((local.plugin_files, local.unread.contains_key("stat")), (None, true));
}
