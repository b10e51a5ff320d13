//! The terminal that the progress is drawn on.

use std::io::{IsTerminal as _, Result};

use console::Term;
use indicatif::{ProgressDrawTarget, TermLike};

/// How often the drawing changes at most, each second.
const REFRESHES: u8 = 20;

pub(super) fn draw_target() -> ProgressDrawTarget {
    match std::io::stderr().is_terminal() {
        true => ProgressDrawTarget::term_like_with_hz(Box::new(MayClose(Term::buffered_stderr())), REFRESHES),
        false => ProgressDrawTarget::hidden(),
    }
}

/// Ignores failed writes. indicatif panics on them, but after its terminal is closed, a run still has changes to undo.
#[derive(Debug)]
struct MayClose(Term);

fn ignore(_: Result<()>) -> Result<()> {
    Ok(())
}

impl TermLike for MayClose {
    fn width(&self) -> u16 {
        self.0.size().1
    }

    fn height(&self) -> u16 {
        self.0.size().0
    }

    fn move_cursor_up(&self, n: usize) -> Result<()> {
        ignore(self.0.move_cursor_up(n))
    }

    fn move_cursor_down(&self, n: usize) -> Result<()> {
        ignore(self.0.move_cursor_down(n))
    }

    fn move_cursor_right(&self, n: usize) -> Result<()> {
        ignore(self.0.move_cursor_right(n))
    }

    fn move_cursor_left(&self, n: usize) -> Result<()> {
        ignore(self.0.move_cursor_left(n))
    }

    fn write_line(&self, line: &str) -> Result<()> {
        ignore(self.0.write_line(line))
    }

    fn write_str(&self, text: &str) -> Result<()> {
        ignore(self.0.write_str(text))
    }

    fn clear_line(&self) -> Result<()> {
        ignore(self.0.clear_line())
    }

    fn flush(&self) -> Result<()> {
        ignore(self.0.flush())
    }
}
