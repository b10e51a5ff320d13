//! Prints all output: results to stdout, everything else to stderr.
//!
//! Text from a cluster is escaped with [`escape`] when it becomes part of a sentence. All output is filtered again
//! here: only line breaks, tabs and the colours of [`Styles`] pass. So a missing `escape` cannot move the cursor,
//! change the window title or hide a line.

mod findings;
mod invocation;
mod live;
mod secret;
mod shell;
mod sink;
mod style;
mod tables;
mod terminal;
mod text;
mod waiting;
mod words;

pub(crate) use invocation::Invocation;
pub use invocation::{foreign_flags, given_flags, rerun, target_flags};
pub use live::Live;
pub use shell::{command, command_on, quoted};
pub use style::Styles;
pub(crate) use text::is_hidden;
pub use text::{Escaped, broken, escape};
pub use waiting::Waiting;
pub use words::{human_bytes, human_duration, list, plural};

use std::{
    io::{BufRead, IsTerminal},
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
};

use sink::{Out, Sinks, WriteFault};

use crate::{
    error::{Error, Result},
    finding::Severity,
    hint::Hints,
};

/// The printer. Clones share everything.
#[derive(Clone)]
pub struct Ui {
    inner: Arc<Inner>,
    /// See [`Ui::aside`].
    is_aside: bool,
}

struct Inner {
    sinks: Sinks,
    out_styles: Styles,
    err_styles: Styles,
    env: Environment,
    has_printed_data: AtomicBool,
}

/// The properties of the terminal, read once at the start.
#[derive(Debug, Clone)]
struct Environment {
    stdin_tty: bool,
    stdout_tty: bool,
    stderr_tty: bool,
    color: bool,
    /// Redrawing needs a terminal that can move its cursor.
    dumb: bool,
    width: usize,
    /// `COLUMNS`.
    given_width: Option<usize>,
}

/// Columns and lines of the terminal on stderr.
fn size() -> Option<(usize, usize)> {
    let (columns, lines) = terminal_size::terminal_size_of(std::io::stderr())?;
    Some((usize::from(columns.0), usize::from(lines.0))).filter(|(columns, lines)| *columns > 0 && *lines > 0)
}

impl Ui {
    /// Reads the terminal and `NO_COLOR` (its presence, even empty), `TERM` and `COLUMNS`.
    pub fn from_env() -> Self {
        let var = |name: &str| std::env::var_os(name).map(|value| value.to_string_lossy().into_owned());
        let ttys = [
            std::io::stdin().is_terminal(),
            std::io::stdout().is_terminal(),
            std::io::stderr().is_terminal(),
        ];
        let columns = size().map(|(columns, _)| columns);
        let env = Environment::decide(ttys, columns, cfg!(windows), var);
        Self::with(env, Sinks::real())
    }

    /// A printer without a terminal that stores its output, for tests.
    pub fn captured() -> (Self, Captured) {
        let env = Environment::decide([false; 3], None, false, |_| None);
        let sinks = Sinks::memory();
        let captured = Captured(sinks.clone());
        (Self::with(env, sinks), captured)
    }

    fn with(env: Environment, sinks: Sinks) -> Self {
        let styles = |tty: bool| Styles {
            colored: tty && env.color,
        };
        let (out_styles, err_styles) = (styles(env.stdout_tty), styles(env.stderr_tty));
        Self {
            is_aside: false,
            inner: Arc::new(Inner {
                has_printed_data: AtomicBool::new(false),
                sinks,
                out_styles,
                err_styles,
                env,
            }),
        }
    }

    /// A printer whose results go to stderr: for a part of a command that prints one document itself.
    #[must_use]
    pub fn aside(&self) -> Self {
        Self {
            is_aside: true,
            ..self.clone()
        }
    }

    /// Prints a result to stdout and ends the line. Does nothing after the reader of stdout has ended.
    pub fn data(&self, line: &str) {
        self.print(Out::Data, line, self.out_styles());
    }

    /// Prints one document to stdout. [`crate::output::document`] has already escaped hidden characters.
    pub fn document(&self, text: &str) {
        self.print(Out::Data, text.trim_end_matches('\n'), &Styles::default());
    }

    /// Prints progress, a preview or any other message to stderr and ends the line.
    pub fn status(&self, line: &str) {
        self.print(Out::Talk, line, self.styles());
    }

    fn print(&self, out: Out, text: &str, styles: &Styles) {
        let out = if self.is_aside { Out::Talk } else { out };
        if matches!(out, Out::Data) {
            self.inner.has_printed_data.store(true, Ordering::Relaxed);
        }
        self.inner.sinks.print(out, &text::net(text, styles.is_colored()));
    }

    pub(crate) fn has_printed_data(&self) -> bool {
        self.inner.has_printed_data.load(Ordering::Relaxed)
    }

    /// Prints `Warning: TEXT` to stderr.
    pub fn warning(&self, text: &str) {
        self.paragraph(&self.styles().labelled(Severity::Warning, text));
    }

    /// Prints `Note: TEXT` to stderr.
    pub fn note(&self, text: &str) {
        self.paragraph(&self.styles().labelled(Severity::Info, text));
    }

    /// Prints a warning or a note to stderr, with its steps below it.
    pub fn remark(&self, severity: Severity, remark: &crate::hint::Remark) {
        let styles = self.styles();
        self.paragraph(&styles.with_hint(&styles.labelled(severity, &escape(&remark.text)), &remark.hints));
    }

    /// Prints `  hint: TEXT` to stderr, below its message.
    pub fn hint(&self, hints: impl Into<Hints>) {
        self.paragraph(&self.styles().hint(2, &hints.into()));
    }

    /// Prints an error, its causes and its hints.
    pub fn error(&self, error: &Error) {
        let styles = self.styles();
        let headline = error.headline();
        // Only the label has a colour, so that the sentence is easy to read and copy.
        let label = ["error:", "Error from server"]
            .into_iter()
            .find(|label| headline.starts_with(label))
            .unwrap_or("");
        self.paragraph(&format!("{}{}", styles.bad(label), escape(&headline[label.len()..])));
        for cause in error.causes() {
            self.paragraph(&format!("  {} {}", styles.dim("cause:"), escape(cause)));
        }
        for state in error.states() {
            self.paragraph(&format!("  {} {}", styles.dim("state:"), escape(state)));
        }
        error.hints().iter().for_each(|hint| self.hint(hint));
    }

    /// As [`Ui::status`], with lines broken between words on a terminal.
    pub fn paragraph(&self, text: &str) {
        self.status(&self.broken(text));
    }

    /// As [`Ui::data`], with lines broken between words on a terminal.
    pub fn prose(&self, text: &str) {
        match self.is_stdout_tty() {
            true => self.data(&text::broken(text, self.width())),
            false => self.data(text),
        }
    }

    fn broken(&self, text: &str) -> String {
        match self.inner.env.stderr_tty {
            true => text::broken(text, self.width()),
            false => text.to_owned(),
        }
    }

    /// Asks on stderr, `QUESTION (y/N): `, and reads one line from stdin. Only `y` and `yes` mean yes; the end of the
    /// input means no. The caller checks whether there is a terminal, see [`Ui::is_stdin_tty`].
    ///
    /// This blocks the thread.
    pub fn confirm(&self, question: &str) -> Result<bool> {
        let answer = self.ask(&format!("{question} (y/N):"))?;
        Ok(matches!(answer.trim().to_ascii_lowercase().as_str(), "y" | "yes"))
    }

    /// Whether the user has to confirm a change: not if `--yes` did. Without a terminal that is an error. `what` is the
    /// flag or the command that needs the confirmation.
    pub fn must_confirm(&self, yes: bool, what: &str) -> Result<bool> {
        if yes || self.is_stdin_tty() {
            return Ok(!yes);
        }
        let error = Error::refused(format!("{what} needs a confirmation")).unchanged();
        Err(error.next_run("re-run with --yes to confirm without a terminal"))
    }

    /// As [`Ui::confirm`]. A no is the error that ends the run.
    pub fn confirm_or_cancel(&self, question: &str) -> Result<()> {
        match self.confirm(question)? {
            true => Ok(()),
            false => Err(Error::refused("cancelled").unchanged()),
        }
    }

    /// As [`Ui::confirm_or_cancel`], for a run that handles Ctrl-C meanwhile.
    pub async fn confirmed(&self, question: String) -> Result<()> {
        let ui = self.clone();
        let answer = tokio::task::spawn_blocking(move || ui.confirm_or_cancel(&question)).await;
        answer.map_err(|error| Error::failed("cannot read the answer").caused_by(error))?
    }

    /// Asks the user to type a name, because "yes" is typed too easily.
    ///
    /// This blocks the thread.
    pub fn confirm_by_name(&self, question: &str, name: &str) -> Result<bool> {
        Ok(self.ask(&format!("{question}:"))?.trim() == name)
    }

    fn ask(&self, question: &str) -> Result<String> {
        let question = format!("{} ", self.broken(question));
        let question = text::net(&question, self.styles().is_colored());
        self.inner.sinks.ask(&question);
        let mut answer = String::new();
        let read = std::io::stdin().lock().read_line(&mut answer);
        read.map_err(|error| Error::failed("cannot read the answer").caused_by(error))?;
        if !answer.ends_with('\n') {
            self.status("");
        }
        Ok(answer)
    }

    /// A block of lines at the bottom of the terminal that can be redrawn. Prints nothing if stderr does not support
    /// it.
    pub fn live(&self) -> Live {
        Live::new(
            self.can_redraw().then(|| self.inner.sinks.clone()),
            self.inner.env.given_width,
        )
    }

    /// Waits until all output so far is printed, without a time limit.
    pub fn flush(&self) {
        self.inner.sinks.flush();
    }

    /// Completes when all output so far is printed. A stopped terminal delays it.
    pub async fn printed(&self) {
        let (done, wait) = tokio::sync::oneshot::channel();
        self.inner.sinks.run(move || {
            let _ = done.send(());
        });
        let _ = wait.await;
    }

    /// Styles for stderr, without colours if it does not support them.
    pub fn styles(&self) -> &Styles {
        &self.inner.err_styles
    }

    /// Styles for stdout, without colours if it does not support them.
    pub fn out_styles(&self) -> &Styles {
        &self.inner.out_styles
    }

    /// Whether the user can be asked.
    pub fn is_stdin_tty(&self) -> bool {
        self.inner.env.stdin_tty
    }

    /// Whether results go to a terminal.
    pub fn is_stdout_tty(&self) -> bool {
        self.inner.env.stdout_tty
    }

    /// Whether the reader of stdout also sees stderr: on a terminal, or after `2>&1`.
    pub fn is_one_stream(&self) -> bool {
        (self.inner.env.stdout_tty && self.inner.env.stderr_tty) || sink::is_one_file()
    }

    /// Whether a block of lines can be redrawn.
    pub fn can_redraw(&self) -> bool {
        self.inner.env.stderr_tty && !self.inner.env.dumb
    }

    /// Columns of the terminal; 80 without one.
    pub fn width(&self) -> usize {
        self.inner.env.width
    }

    /// Whether the reader of stdout has ended.
    pub fn stdout_is_gone(&self) -> bool {
        self.inner.sinks.fault() == Some(&WriteFault::ReaderGone)
    }

    /// Why results could not be written to stdout, such as a full disk. A reader that has ended is not an error.
    pub fn stdout_error(&self) -> Option<Error> {
        match self.inner.sinks.fault() {
            Some(WriteFault::Other(why)) => Some(Error::failed("cannot write to standard output").caused_by(why)),
            _ => None,
        }
    }
}

/// The output of [`Ui::captured`].
#[derive(Clone)]
pub struct Captured(Sinks);

impl Captured {
    /// Everything printed to stdout so far.
    pub fn stdout(&self) -> String {
        self.0.kept(Out::Data)
    }

    /// Everything printed to stderr so far.
    pub fn stderr(&self) -> String {
        self.0.kept(Out::Talk)
    }
}

impl Environment {
    fn decide(
        [stdin_tty, stdout_tty, stderr_tty]: [bool; 3],
        columns: Option<usize>,
        windows: bool,
        var: impl Fn(&str) -> Option<String>,
    ) -> Self {
        let set = |name: &str| var(name).filter(|value| !value.is_empty());
        let dumb = var("TERM").is_some_and(|term| term == "dumb");
        // An unknown terminal may not be able to move its cursor.
        let unknown = !windows && set("TERM").is_none();
        // kubectl's rule: the old Windows console shows escape sequences as text, Windows Terminal announces itself.
        let able = !windows || set("WT_SESSION").is_some();
        let given = set("COLUMNS")
            .and_then(|columns| columns.parse().ok())
            .filter(|columns| *columns > 0);
        Self {
            stdin_tty,
            stdout_tty,
            stderr_tty,
            color: able && !dumb && var("NO_COLOR").is_none(),
            dumb: dumb || unknown || !able,
            width: given.or(columns).unwrap_or(80),
            given_width: given,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn decide(vars: &[(&str, &str)]) -> Environment {
        let var = |name: &str| {
            vars.iter()
                .find(|(key, _)| *key == name)
                .map(|(_, value)| (*value).to_owned())
        };
        Environment::decide([true; 3], Some(100), false, var)
    }

    #[test]
    fn the_environment_decides_about_colour_and_width() {
        assert!(decide(&[]).color);
        assert!(!decide(&[("NO_COLOR", "")]).color);
        assert!(!decide(&[("TERM", "dumb")]).color);
        assert_eq!(decide(&[]).width, 100);
        assert_eq!(decide(&[("COLUMNS", "60")]).width, 60);
    }

    #[test]
    fn an_error_is_shown_with_cause_and_hint() {
        let (ui, captured) = Ui::captured();
        ui.error(&Error::failed("cannot \x1b[2Jread").caused_by("disk").hint("look"));
        assert_eq!(
            captured.stderr(),
            "error: cannot ^[[2Jread\n  cause: disk\n  hint: look\n"
        );
        assert_eq!(captured.stdout(), "");
    }

    #[test]
    fn data_and_talk_are_apart() {
        let (ui, captured) = Ui::captured();
        ui.data("node/a cordoned");
        ui.warning("deprecated");
        ui.live().set("never seen");
        assert_eq!(captured.stdout(), "node/a cordoned\n");
        assert_eq!(captured.stderr(), "Warning: deprecated\n");
    }
}
