//! Reads and writes files on a node.

use std::time::Duration;

use super::command::Purpose;
use super::error::HostError;
use super::{Host, Script};

/// The path is the first line of the input.
const READ: Script = Script::clean(
    r#"IFS= read -r path
exec cat -- "$path""#,
);

/// The path is the first line of the input, and the content is the rest. A signal removes the new file as well. Shells
/// then report the signal, and SIGPIPE would end them if the connection is closed. No signal ends `mktemp`, because the
/// shell needs the name of the file.
const WRITE: Script = Script::clean(
    r#"set -e
umask 077
IFS= read -r path
if test -d "$path"; then echo "$path: Is a directory" >&2; exit 1; fi
new=
trap '' PIPE
trap 'rm -f -- "$new"' EXIT
trap 'exit 1' HUP INT TERM
new=$(trap '' HUP INT TERM; mktemp "${path%/*}/.upkeep.XXXXXX")
cat >"$new"
sync "$new"
mv -f -- "$new" "$path""#,
);

impl Host {
    /// Reads a file. Returns nothing if it does not exist.
    ///
    /// # Errors
    /// As [`Host::succeed`]. [`HostError::Script`] if the file cannot be read.
    pub async fn read_file(&self, path: &str, limit: Duration) -> Result<Option<Vec<u8>>, HostError> {
        let output = self.run(READ, &self.input(path, b"")?, limit).await?;
        match output.code {
            0 => Ok(Some(output.stdout)),
            _ if output.stderr.trim_end().ends_with(": No such file or directory") => Ok(None),
            code => Err(self.place(Purpose::Script).script_failed(code, &output.stderr)),
        }
    }

    /// Writes a file that only its owner can read. An old file is replaced at once, or not at all; links are replaced
    /// as well.
    ///
    /// # Errors
    /// As [`Host::succeed`]. [`HostError::Script`] if the file cannot be written.
    pub async fn write_file(&self, path: &str, content: &[u8], limit: Duration) -> Result<(), HostError> {
        let input = self.input(path, content)?;
        self.succeed(WRITE, &input, limit).await.map(drop)
    }

    fn input(&self, path: &str, content: &[u8]) -> Result<Vec<u8>, HostError> {
        if !is_path(path) {
            let why = format!("{path:?} is not an absolute path");
            return Err(self.place(Purpose::Script).script_failed(1, &why));
        }
        Ok([path.as_bytes(), b"\n", content].concat())
    }
}

/// Whether the scripts can read the path from one line.
fn is_path(path: &str) -> bool {
    path.starts_with('/') && !path.ends_with('/') && !path.contains(['\n', '\0'])
}

#[cfg(all(test, unix))]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::io::Write as _;
    use std::os::unix::fs::PermissionsExt as _;
    use std::os::unix::process::CommandExt as _;
    use std::path::Path;
    use std::process::{Child, Command, Output, Stdio};

    use rustix::process::{Pid, Signal, kill_process_group};

    use super::*;

    #[test]
    fn only_absolute_paths_in_one_line() {
        assert!(is_path("/etc/kubernetes/a b"));
        for bad in ["", "/", "etc", "-x", "/a\nb", "/a/", "~/x"] {
            assert!(!is_path(bad), "{bad:?}");
        }
    }

    /// In a process group of its own.
    fn start(script: Script) -> Child {
        let mut sh = Command::new("sh");
        sh.env("LC_ALL", "C").args(["-c", script.body]).process_group(0);
        sh.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        sh.spawn().unwrap()
    }

    fn run(script: Script, path: &Path, content: &[u8]) -> Output {
        let mut child = start(script);
        let mut stdin = child.stdin.take().unwrap();
        let input = [path.as_os_str().as_encoded_bytes(), b"\n", content].concat();
        // A script that fails does not read all.
        let _ = stdin.write_all(&input);
        drop(stdin);
        child.wait_with_output().unwrap()
    }

    #[test]
    fn a_file_is_written_and_read_back() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("a 'b' $(id)");
        std::fs::write(&path, "old").unwrap();
        let content = b"\0\xff new\n\n";
        assert!(run(WRITE, &path, content).status.success());
        assert_eq!(std::fs::read(&path).unwrap(), content);
        assert_eq!(path.metadata().unwrap().permissions().mode() & 0o777, 0o600);
        assert_eq!(run(READ, &path, b"").stdout, content);
        assert_eq!(std::fs::read_dir(folder.path()).unwrap().count(), 1);
    }

    #[test]
    fn what_fails_leaves_nothing() {
        let folder = tempfile::tempdir().unwrap();
        for path in [folder.path().to_owned(), folder.path().join("no/folder")] {
            assert!(!run(WRITE, &path, b"x").status.success());
        }
        assert_eq!(std::fs::read_dir(folder.path()).unwrap().count(), 0);
        let missing = run(READ, &folder.path().join("missing"), b"");
        let stderr = String::from_utf8(missing.stderr).unwrap();
        assert!(stderr.trim_end().ends_with(": No such file or directory"), "{stderr}");
    }

    /// The node sends the signal when the connection is closed, so nothing reads stderr.
    #[test]
    fn a_signal_removes_the_new_file() {
        let folder = tempfile::tempdir().unwrap();
        let files = || std::fs::read_dir(folder.path()).unwrap().count();
        let mut child = start(WRITE);
        drop(child.stderr.take());
        let mut stdin = child.stdin.take().unwrap();
        write!(stdin, "{}/file\nhalf of the", folder.path().display()).unwrap();
        while files() == 0 && child.try_wait().unwrap().is_none() {
            std::thread::sleep(Duration::from_millis(1));
        }
        kill_process_group(Pid::from_child(&child), Signal::TERM).unwrap();
        // The shell may start `cat` just after the signal. On a node, its input ends as well.
        drop(stdin);
        assert!(!child.wait().unwrap().success());
        assert_eq!(files(), 0);
    }
}
