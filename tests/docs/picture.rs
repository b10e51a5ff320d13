//! The picture in the README: commands in a terminal of 80 columns, as SVG.

use std::{
    ffi::OsStr,
    process::{Command, Stdio},
    time::Duration,
};

use testsupport::{Cluster, Ran};

const COLUMNS: u16 = 80;
const ROWS: u16 = 50;

/// Each command has to end with its exit code.
pub fn take(cluster: &Cluster, path: &OsStr, commands: &[(&str, i32)]) -> String {
    // It applies the redraws of the progress lines.
    let mut terminal = vt100::Parser::new(ROWS.try_into().unwrap(), COLUMNS.try_into().unwrap(), 0);
    for (line, code) in commands {
        let mut script = Command::new("script");
        script
            .args(["-qec", &format!("stty cols {COLUMNS} rows {ROWS}; {line}"), "/dev/null"])
            .stdin(Stdio::null());
        script
            .env_clear()
            .envs(cluster.env())
            .env_remove("COLUMNS")
            .env("PATH", path)
            .envs([("TERM", "xterm-256color"), ("LANG", "C.UTF-8")]);
        let printed = Ran::to_the_end(script, Duration::from_secs(120)).expect(*code).stdout;
        terminal.process(format!("\x1b[1m$ {line}\x1b[0m\r\n{printed}\r\n").as_bytes());
    }
    let screen = terminal.screen();
    let rows = screen
        .rows_formatted(0, COLUMNS)
        .take(usize::from(screen.cursor_position().0) - 1);
    let rows: Vec<String> = rows.collect();
    anstyle_svg::Term::new().render_svg(&rows.join("\x1b[0m\n"))
}
