//! The command line of `ssh`.

use std::ffi::{OsStr, OsString};
use std::path::Path;
use std::process::Stdio;

use tokio::process::Command;

use super::address::is_address;
use super::error::HostError;
use super::meaning::Place;
use super::sockets::Sockets;
use super::{Host, SshArgs, frame, local};
use crate::ui;

/// Options that the user cannot change, because the pipes and the framing depend on them. `ssh` uses the first value of
/// each option, so they precede those of the user.
const FIXED: [&str; 2] = ["RemoteCommand=none", "ClearAllForwardings=yes"];

/// Releases before 7.6 do not know `RemoteCommand`. Others must not get this option: it would replace that of the user.
const FOR_OLD: [&str; 2] = ["-o", "IgnoreUnknown=RemoteCommand"];

/// Options that the user can change. A dead connection ends after 15 s.
const DEFAULTS: [&str; 3] = ["ConnectTimeout=10", "ServerAliveInterval=5", "ServerAliveCountMax=3"];

/// For how long a connection without commands stays open, if this program is killed and cannot close it.
const SHARED: [&str; 2] = ["ControlMaster=auto", "ControlPersist=60"];

/// What a connection is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Purpose<'a> {
    /// To run a script.
    Script,
    /// To run a script. `ssh` can ask the user for passwords, and whether to accept a host key.
    Ask,
    /// To run a script through a connection of its own.
    NewConnection,
    /// To reach this address (`host:port`) from the node.
    Forward(&'a str),
}

impl Host {
    /// A command with three pipes. When it is dropped, `ssh` ends. `has_password`: stdin begins with that for sudo.
    ///
    /// # Errors
    /// The address is not valid.
    pub(super) fn command(&self, purpose: Purpose<'_>, has_password: bool) -> Result<Command, HostError> {
        // A new exec would prove no new login.
        if self.shared.pods.is_some() {
            return Err(self.pod_error(&crate::Error::failed("this step needs SSH")));
        }
        if !is_address(&self.address) {
            return Err(self.place(purpose).bad_address());
        }
        let mut command = match (self.is_local, has_password) {
            (true, true) => local::shell(&frame::start_with_password()),
            (true, false) => local::shell(&frame::start(self.shared.args.sudo)),
            (false, _) => self.ssh(purpose, has_password),
        };
        command
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .kill_on_drop(true);
        Ok(command)
    }

    fn ssh(&self, purpose: Purpose<'_>, has_password: bool) -> Command {
        let socket = self.shared.sockets.as_ref().map(|all| all.path(&self.address));
        let mut command = Command::new(&self.shared.ssh);
        if self.shared.is_old {
            command.args(FOR_OLD);
        }
        let mut line = arguments(&self.shared.args, &self.address, socket.as_deref(), purpose);
        if has_password {
            line.pop();
            line.push(frame::start_with_password().into());
        }
        command.args(line);
        if let Some(program) = self
            .shared
            .sockets
            .as_ref()
            .and_then(Sockets::no_questions)
            .filter(|_| purpose != Purpose::Ask)
        {
            command.env("SSH_ASKPASS", program).env("SSH_ASKPASS_REQUIRE", "force");
        }

        // Ctrl-C must reach only this program, which can then end or undo its work. To ask the user, ssh has to stay in
        // the group that owns the terminal.
        if purpose != Purpose::Ask {
            #[cfg(unix)]
            command.process_group(0);
            // CREATE_NEW_PROCESS_GROUP
            #[cfg(windows)]
            command.creation_flags(0x200);
        }
        command
    }

    /// For messages.
    pub(super) fn place(&self, purpose: Purpose<'_>) -> Place {
        let args = &self.shared.args;
        Place {
            node: self.node.clone(),
            address: self.address.clone(),
            port: args.ssh_port,
            by_hand: by_hand(args, &self.address),
            sudo: args.sudo,
            forward: match purpose {
                Purpose::Forward(to) => Some(to.to_owned()),
                Purpose::Script | Purpose::Ask | Purpose::NewConnection => None,
            },
        }
    }
}

/// Whether `ssh` needs [`FOR_OLD`].
pub(super) fn is_old(ssh: &Path) -> bool {
    let tried = std::process::Command::new(ssh).args(["-o", FIXED[0], "-V"]).output();
    tried.is_ok_and(|output| !output.status.success())
}

/// The arguments of `ssh`. `socket` is where commands share a connection.
fn arguments(args: &SshArgs, address: &str, socket: Option<&Path>, purpose: Purpose<'_>) -> Vec<OsString> {
    let socket = socket.filter(|_| purpose != Purpose::NewConnection);
    // Without a terminal on the node, without X11, and without the user's agent, which a hostile node could use.
    let mut line: Vec<OsString> = vec!["-T".into(), "-x".into(), "-a".into()];
    for option in options(args, socket.is_some(), purpose) {
        line.extend(pair("-o", option));
    }
    line.extend(pair("-S", socket.map_or(OsStr::new("none"), Path::as_os_str)));
    if let Some(user) = &args.ssh_user {
        line.extend(pair("-l", user));
    }
    if let Some(port) = args.ssh_port {
        line.extend(pair("-p", port.to_string()));
    }
    if let Some(file) = &args.ssh_identity {
        line.extend(pair("-i", file));
    }
    if let Purpose::Forward(to) = purpose {
        line.extend(pair("-W", to));
    }
    line.extend(pair("--", address));
    if !matches!(purpose, Purpose::Forward(_)) {
        line.push(frame::start(args.sudo).into());
    }
    line
}

fn pair(flag: &str, value: impl Into<OsString>) -> [OsString; 2] {
    [flag.into(), value.into()]
}

/// The options for `-o`, the strongest first.
fn options<'a>(args: &'a SshArgs, is_shared: bool, purpose: Purpose<'_>) -> Vec<&'a str> {
    let mut options = vec![match purpose {
        Purpose::Ask => "BatchMode=no",
        Purpose::Script | Purpose::NewConnection | Purpose::Forward(_) => "BatchMode=yes",
    }];
    options.extend(FIXED);
    options.extend(args.ssh_options.iter().map(String::as_str));
    options.extend(DEFAULTS);
    // ERROR hides banners. Why a node does not forward is only said at INFO.
    options.push(match purpose {
        Purpose::Forward(_) => "LogLevel=INFO",
        Purpose::Script | Purpose::Ask | Purpose::NewConnection => "LogLevel=ERROR",
    });
    if args.ssh_identity.is_some() {
        // Otherwise ssh first tries all keys of the agent, and servers end the connection after a few.
        options.push("IdentitiesOnly=yes");
    }
    if is_shared {
        options.extend(SHARED);
    }
    options
}

/// The command with which users can try the same connection.
pub(super) fn by_hand(args: &SshArgs, address: &str) -> String {
    let port = args.ssh_port.map(|port| port.to_string());
    let file = args.ssh_identity.as_ref().map(|file| file.to_string_lossy());
    let mut line: Vec<&str> = Vec::new();
    for option in &args.ssh_options {
        line.extend(["-o", option.as_str()]);
    }
    let flags = [
        ("-l", args.ssh_user.as_deref()),
        ("-p", port.as_deref()),
        ("-i", file.as_deref()),
    ];
    for (flag, value) in flags {
        if let Some(value) = value {
            line.extend([flag, value]);
        }
    }
    line.push(address);
    ui::command("ssh", line)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn args() -> SshArgs {
        SshArgs {
            ssh_user: Some("admin".to_owned()),
            ssh_port: Some(2222),
            ssh_identity: Some("my key".into()),
            ssh_options: vec!["ConnectTimeout=3".to_owned()],
            ..SshArgs::default()
        }
    }

    fn line(args: &SshArgs, socket: Option<&Path>, purpose: Purpose<'_>) -> Vec<String> {
        let line = arguments(args, "10.0.0.1", socket, purpose);
        line.into_iter()
            .map(|word| word.to_string_lossy().into_owned())
            .collect()
    }

    #[test]
    fn options_of_the_user_precede_the_defaults_only() {
        let line = line(&args(), Some(Path::new("/tmp/socket")), Purpose::Script).join(" ");
        let wanted = "-T -x -a -o BatchMode=yes -o RemoteCommand=none \
            -o ClearAllForwardings=yes -o ConnectTimeout=3 -o ConnectTimeout=10 -o ServerAliveInterval=5 \
            -o ServerAliveCountMax=3 -o LogLevel=ERROR -o IdentitiesOnly=yes -o ControlMaster=auto \
            -o ControlPersist=60 -S /tmp/socket -l admin -p 2222 -i my key -- 10.0.0.1 sh -c ";
        assert!(line.starts_with(wanted), "{line}");
    }

    #[test]
    fn host_keys_are_verified_as_the_user_configured_it() {
        for purpose in [Purpose::Script, Purpose::Ask, Purpose::Forward("127.0.0.1:2379")] {
            let line = line(&SshArgs::default(), None, purpose).join(" ");
            assert!(
                !line.contains("StrictHostKeyChecking") && !line.contains("KnownHosts"),
                "{line}"
            );
            assert!(line.contains(" -S none "), "{line}");
            assert_eq!(line.contains("BatchMode=no"), purpose == Purpose::Ask);
        }
    }

    #[test]
    fn a_new_connection_is_not_shared() {
        let line = line(&args(), Some(Path::new("/tmp/socket")), Purpose::NewConnection).join(" ");
        assert!(line.contains("BatchMode=yes") && line.contains(" -S none "), "{line}");
        assert!(
            !line.contains("ControlMaster") && !line.contains("/tmp/socket"),
            "{line}"
        );
    }

    #[test]
    fn a_stream_has_no_command() {
        let line = line(&args(), None, Purpose::Forward("127.0.0.1:2379"));
        assert!(
            line.ends_with(&["-W", "127.0.0.1:2379", "--", "10.0.0.1"].map(str::to_owned)),
            "{line:?}"
        );
    }

    #[test]
    fn users_can_copy_the_command() {
        assert_eq!(by_hand(&SshArgs::default(), "cp1"), "ssh cp1");
        let wanted = "ssh -o ConnectTimeout=3 -l admin -p 2222 -i 'my key' cp1";
        assert_eq!(by_hand(&args(), "cp1"), wanted);
    }
}
