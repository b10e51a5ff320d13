//! Runs a command under the conditions of a user's machine: on a terminal, or with a full disk.

use std::{
    path::Path,
    process::{Command, Stdio},
};

/// The command as a line for a shell. No word may contain a single quote.
fn line(command: &Command) -> String {
    let words = std::iter::once(command.get_program()).chain(command.get_args());
    Vec::from_iter(words.map(|word| format!("'{}'", word.display()))).join(" ")
}

fn with_environment_of(command: &Command, program: &str) -> Command {
    let mut outer = Command::new(program);
    let variables = command.get_envs().filter_map(|(key, value)| Some((key, value?)));
    outer.env_clear().envs(variables);
    outer
}

/// The command on a terminal of this type. Its stdin is the keyboard, and killing it closes the terminal.
pub fn on_terminal(command: &Command, term: &str) -> Command {
    terminal(command, term, &format!("exec {}", line(command)))
}

/// As [`on_terminal`], below a shell that passes SIGHUP on, as a login shell does. That shell writes the exit code into a
/// file, because the terminal is closed by then.
pub fn in_login_shell(command: &Command, exit_code: &Path) -> Command {
    let (line, file) = (line(command), exit_code.display());
    let script: String = format!("trap 'kill -HUP $!' HUP; {line} </dev/tty & wait $!; wait $!; echo $? >'{file}'");
    terminal(command, "xterm", &script)
}

fn terminal(command: &Command, term: &str, shell_line: &str) -> Command {
    let mut script: Command = with_environment_of(command, "script");
    script
        .env("TERM", term)
        .args(["--quiet", "--return", "--echo=never", "--command"])
        .args([shell_line, "/dev/null"])
        .stdin(Stdio::piped());
    script
}

/// The command can create folders and files, but every write to a file fails.
pub fn with_full_disk(command: &Command) -> Command {
    let mut shell: Command = with_environment_of(command, "sh");
    let script: String = format!("trap '' XFSZ; ulimit -f 0; exec {}", line(command));
    shell.args(["-c", &script]).stdin(Stdio::null());
    shell
}
