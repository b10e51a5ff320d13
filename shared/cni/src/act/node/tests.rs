mod calico;

use std::{
    fs,
    io::Write as _,
    os::unix::process::CommandExt as _,
    path::Path,
    process::{Child, Command, Output, Stdio},
    thread,
};

use tempfile::TempDir;

use super::*;
use crate::gather::node::tests::shells;

/// Starts a script as a node does, in a process group of its own.
fn start(shell: &str, script: &str, input: &[u8]) -> Child {
    let mut words = shell.split(' ');
    let mut command = Command::new(words.next().unwrap());
    command
        .args(words)
        .args(["-c", script])
        .env("LC_ALL", "C")
        .process_group(0);
    command
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());
    let mut child = command.spawn().unwrap();
    child.stdin.take().unwrap().write_all(input).unwrap();
    child
}

/// Runs a script to its end.
pub fn sh(shell: &str, script: &str, input: &[u8]) -> Output {
    start(shell, script, input).wait_with_output().unwrap()
}

/// A node that has its files in a folder.
struct Node {
    folder: TempDir,
    shell: String,
}

impl Node {
    fn new(shell: &str) -> Self {
        let folder = tempfile::tempdir().unwrap();
        fs::create_dir(folder.path().join("run")).unwrap();
        Self {
            folder,
            shell: shell.to_owned(),
        }
    }

    fn path(&self, name: &str) -> String {
        self.folder.path().join(name).display().to_string()
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path(name)).unwrap()
    }

    /// Whether only the lock is left.
    fn is_clean(&self) -> bool {
        let files = fs::read_dir(self.path("run")).unwrap();
        files.flatten().all(|file| file.file_name() == "kubectl-upkeep.lock")
    }

    fn script(&self, text: &str) -> String {
        text.replace("/run/kubectl-upkeep", &self.path("run/kubectl-upkeep"))
    }

    fn apply(&self, token: &str, batches: &[Batch]) -> Output {
        sh(&self.shell, &self.script(&APPLY.text()), &input(token, batches))
    }

    fn settle(&self, request: &str) -> String {
        let script = self.script(include_str!("settle.sh"));
        String::from_utf8(sh(&self.shell, &script, request.as_bytes()).stdout).unwrap()
    }

    /// A batch that waits for [`Self::release`].
    fn held(&self) -> Batch {
        let made = Command::new("mkfifo").arg(self.path("pipe")).status();
        assert!(made.unwrap().success());
        Batch::new(Tool::Write, self.path("pipe") + "\nx")
    }

    /// Starts a batch that waits for [`Self::release`], and one that writes `file`.
    fn hold(&self, token: &str) -> Child {
        let batches = [self.held(), self.write("file", "new", "")];
        let mut child = start(&self.shell, &self.script(&APPLY.text()), &input(token, &batches));
        let has_begun = || {
            let mut folders = fs::read_dir(self.path("run")).unwrap().flatten();
            folders.any(|folder| folder.path().join("said").exists())
        };
        while !has_begun() && child.try_wait().unwrap().is_none() {
            thread::sleep(Duration::from_millis(1));
        }
        child
    }

    fn release(&self) {
        let read = Command::new("timeout").args(["60", "cat", &self.path("pipe")]).output();
        assert_eq!(read.unwrap().stdout, b"x");
    }

    /// Writes `new`. The undo writes `old`.
    fn write(&self, name: &str, new: &str, old: &str) -> Batch {
        let path = self.path(name);
        Batch {
            tool: Tool::Write,
            input: format!("{path}\n{new}").into(),
            undo: format!("{path}\n{old}").into(),
        }
    }
}

#[test]
fn files_are_written_and_deleted() {
    for shell in shells() {
        let node = Node::new(shell);
        fs::create_dir(node.path("a 'b'")).unwrap();
        fs::write(node.path("a 'b'/file"), "").unwrap();
        fs::write(node.path("-rf\n$(id)"), "").unwrap();
        let content = "no line break\n\n at the end".repeat(1000);
        let paths = ["a 'b'", "-rf\n$(id)", "missing"].map(|name| node.path(name) + "\0");
        let batches = [
            node.write("no/folder", "x", ""),
            node.write("new $(id)", &content, ""),
            Batch::new(Tool::Delete, paths.concat()),
        ];
        let output = node.apply("-", &batches);
        assert!(output.status.success(), "{output:?}");
        let failures = failures(&output.stdout);
        assert!(failures.len() == 1 && failures[0].tool == "write", "{failures:?}");
        assert!(failures[0].said.contains("no/folder"), "{failures:?}");
        assert_eq!(node.read("new $(id)"), content);
        assert!(!Path::new(&node.path("a 'b'")).exists() && !Path::new(&node.path("-rf\n$(id)")).exists());
        assert!(node.is_clean());
    }
}

#[test]
fn incomplete_input_changes_nothing() {
    for shell in shells() {
        let node = Node::new(shell);
        fs::write(node.path("file"), "old").unwrap();
        let all = input(
            "-",
            &[node.write("file", "new", "old"), node.write("file", "newer", "")],
        );
        // Without its last line break, the input is still complete.
        for length in (0..all.len() - 1).step_by(11).chain([all.len() - 2]) {
            let output = sh(shell, &node.script(&APPLY.text()), &all[..length]);
            assert!(!output.status.success(), "{length}: {output:?}");
            assert_eq!(node.read("file"), "old", "{length}");
            assert!(node.is_clean(), "{length}");
        }
    }
}

#[test]
fn what_nobody_confirms_is_undone_in_reverse_order() {
    for shell in shells() {
        let node = Node::new(shell);
        let batches = [
            node.write("file", "1", "0"),
            node.write("file", "2", "1"),
            Batch::new(Tool::Write, node.path("other") + "\nstays"),
        ];
        let script = node.script(&APPLY.text()).replace("await 20 ", "await 1 ");
        let output = sh(shell, &script, &input("t1", &batches));
        assert!(output.status.success(), "{output:?}");
        assert_eq!(node.settle("t2\n"), "");
        assert_eq!(node.settle("t1\n"), "undone\n");
        assert_eq!(
            (node.read("file"), node.read("other")),
            ("0".to_owned(), "stays".to_owned())
        );
        assert!(node.is_clean());
        assert_eq!(node.settle("t1 confirm\n"), "undone\n");
    }
}

#[test]
fn what_is_confirmed_stays() {
    for shell in shells() {
        let node = Node::new(shell);
        let output = node.apply("t1", &[node.write("file", "new", "old")]);
        assert!(output.status.success(), "{output:?}");
        // Until then, no other run changes the node.
        let script = node.script(&APPLY.text()).replace("await 10 ", "await 0 ");
        let other = sh(shell, &script, &input("-", &[node.write("file", "other", "")]));
        assert!(
            String::from_utf8_lossy(&other.stderr).contains("another run"),
            "{other:?}"
        );
        assert_eq!(node.settle("t1 confirm\n"), "confirmed\n");
        assert_eq!(node.read("file"), "new");
        assert!(node.is_clean());
    }
}

/// Only a login after the last batch can confirm them.
#[test]
fn a_look_shows_whether_batches_still_run() {
    for shell in shells() {
        let node = Node::new(shell);
        let child = node.hold("t1");
        assert_eq!(node.settle("t2 look\n"), "");
        assert_eq!(node.settle("t1 look\n"), "running\n");
        node.release();
        let output = child.wait_with_output().unwrap();
        assert!(output.status.success(), "{output:?}");
        assert_eq!(node.settle("t1 look\n"), "");
        assert_eq!(node.settle("t1 confirm\n"), "confirmed\n");
        assert_eq!(node.read("file"), "new");
    }
}

/// What has run can have cut off the node.
#[test]
fn a_killed_script_leaves_nothing_switched_off() {
    for shell in shells() {
        let node = Node::new(shell);
        let batches = [node.write("file", "new", "old"), node.held()];
        let mut child = start(shell, &node.script(&APPLY.text()), &input("t1", &batches));
        while !Path::new(&node.path("file")).exists() {
            thread::sleep(Duration::from_millis(1));
        }
        child.kill().unwrap();
        child.wait().unwrap();
        // The second batch may not have begun.
        let read = Command::new("timeout").args(["1", "cat", &node.path("pipe")]).output();
        read.unwrap();
        assert_eq!(node.settle("t1 confirm\n"), "undone\n");
        assert_eq!(node.read("file"), "old");
        assert!(node.is_clean());
    }
}

/// When the connection is lost, the node sends SIGTERM to the process group.
#[test]
fn a_lost_connection_leaves_nothing_half_done() {
    for shell in shells() {
        let node = Node::new(shell);
        let mut child = node.hold("-");
        drop((child.stdout.take(), child.stderr.take()));
        let group = format!("-{}", child.id());
        // Without `--`, some releases take `-123` for `-1`, and end all processes of the machine.
        let mut kill = Command::new("kill");
        assert!(kill.args(["-TERM", "--", &group]).status().unwrap().success());
        node.release();
        child.wait().unwrap();
        assert_eq!(node.read("file"), "new");
        assert!(node.is_clean());
    }
}

#[test]
fn the_undo_of_a_link_keeps_a_plugin_that_has_replaced_it() {
    for shell in shells() {
        let node = Node::new(shell);
        let pairs = format!("/old/a\0{}\0/old/b\0{}\0", node.path("bin/a"), node.path("bin/b"));
        node.apply("-", &[Batch::new(Tool::Link, pairs.clone())]);
        fs::remove_file(node.path("bin/b")).unwrap();
        fs::write(node.path("bin/b"), "installed").unwrap();
        node.apply("-", &[Batch::new(Tool::Unlink, pairs)]);
        assert_eq!(node.read("bin/b"), "installed");
        assert_eq!(fs::read_dir(node.path("bin")).unwrap().count(), 1);
    }
}
