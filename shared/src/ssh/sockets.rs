//! The sockets through which commands share the connection to a node (`ControlMaster` of ssh_config).

use std::fs::DirBuilder;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use crate::random;

/// For how long connections may take to close.
const CLOSING: Duration = Duration::from_secs(2);

/// The `ssh` for a jump host does not get `BatchMode`, and its question would stop it in the background. So this program
/// gets the question, and ends it: an empty answer would count as a failed login. Notices, as of hardware keys, pass.
const NO_QUESTIONS: (&str, &str) = (
    "no-questions",
    r#"#!/bin/sh
[ "$SSH_ASKPASS_PROMPT" != none ] || exit 0
case $1 in
*authenticity*) echo 'jump host: Host key verification failed.' ;;
*) echo 'jump host: Permission denied (it asks for a password).' ;;
esac >&2
kill -KILL $PPID
"#,
);

/// A folder that only the user can open. When it is dropped, all connections close.
pub(super) struct Sockets {
    ssh: PathBuf,
    folder: PathBuf,
    no_questions: Option<PathBuf>,
}

impl Sockets {
    /// Nothing if the platform does not support it, or if there is no place for the folder. Then each command makes a
    /// connection of its own.
    pub fn new(ssh: &Path) -> Option<Self> {
        if !cfg!(unix) {
            return None;
        }
        // The path of a socket has at most 103 characters, and the temporary folder of macOS is long.
        let parents = [PathBuf::from("/tmp"), std::env::temp_dir()];
        let folder = parents.into_iter().find_map(|parent| {
            let folder = parent.join(format!("upkeep-{:016x}", random()));
            create(&folder).ok().map(|()| folder)
        })?;
        Some(Self {
            ssh: ssh.to_owned(),
            no_questions: write_program(&folder.join(NO_QUESTIONS.0)),
            folder,
        })
    }

    /// The socket of an address. `ssh` adds 17 characters while it creates it.
    pub fn path(&self, address: &str) -> PathBuf {
        let mut hasher = DefaultHasher::new();
        address.hash(&mut hasher);
        self.folder.join(format!("{:016x}", hasher.finish()))
    }

    /// The path of [`NO_QUESTIONS`], if it can be used.
    pub(crate) fn no_questions(&self) -> Option<&Path> {
        self.no_questions.as_deref()
    }

    /// Tells the process of a connection to end.
    fn close(&self, socket: &Path) -> Option<Child> {
        // The name of the host is not used. Without a configuration file, no `Match exec` runs.
        let mut command = Command::new(&self.ssh);
        command.args(["-F", "none", "-O", "exit", "-S"]).arg(socket).arg("node");
        let command = command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
        command.spawn().ok()
    }
}

/// Nothing if the user has chosen who answers questions, or if the file system runs no programs.
fn write_program(path: &Path) -> Option<PathBuf> {
    if std::env::var_os("SSH_ASKPASS_REQUIRE").is_some() {
        return None;
    }
    std::fs::write(path, NO_QUESTIONS.1).ok()?;
    #[cfg(unix)]
    std::fs::set_permissions(path, std::os::unix::fs::PermissionsExt::from_mode(0o700)).ok()?;
    which::which(path).ok()
}

/// Fails if the folder exists: another user could have created it.
fn create(folder: &Path) -> std::io::Result<()> {
    #[cfg_attr(not(unix), allow(unused_mut))]
    let mut builder = DirBuilder::new();
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
    builder.create(folder)
}

impl Drop for Sockets {
    fn drop(&mut self) {
        let _ = std::fs::remove_file(self.folder.join(NO_QUESTIONS.0));
        let sockets = std::fs::read_dir(&self.folder).into_iter().flatten().flatten();
        let closing: Vec<Child> = sockets.filter_map(|socket| self.close(&socket.path())).collect();
        let start = Instant::now();
        for mut child in closing {
            while matches!(child.try_wait(), Ok(None)) {
                if start.elapsed() > CLOSING {
                    let _ = child.kill();
                }
                std::thread::sleep(Duration::from_millis(2));
            }
        }
        let _ = std::fs::remove_dir_all(&self.folder);
    }
}

#[cfg(all(test, unix))]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::os::unix::fs::PermissionsExt as _;

    use super::*;

    #[test]
    fn the_folder_is_private_and_does_not_stay() {
        let sockets = Sockets::new(Path::new("/does/not/exist")).unwrap();
        let folder = sockets.folder.clone();
        assert_eq!(folder.metadata().unwrap().permissions().mode() & 0o777, 0o700);
        assert!(create(&folder).is_err());
        let path = sockets.path(&"x".repeat(255));
        assert!(path.as_os_str().len() + 17 < 104, "{path:?}");
        assert_ne!(path, sockets.path("x"));
        std::fs::write(path, "").unwrap();
        drop(sockets);
        assert!(!folder.exists());
    }
}
