//! What a command waits for.

use std::time::Instant;

use super::{Live, Ui, escape, human_duration};

/// A line that is redrawn. Without a terminal, it is printed when it changes.
pub struct Waiting<'a> {
    ui: &'a Ui,
    live: Live,
    subject: &'a str,
    shown: String,
    /// When the wait began.
    pub began: Instant,
}

impl<'a> Waiting<'a> {
    /// `subject` follows "waiting for".
    pub fn new(ui: &'a Ui, subject: &'a str) -> Self {
        Self {
            ui,
            live: ui.live(),
            subject,
            shown: String::new(),
            began: Instant::now(),
        }
    }

    /// Says what is still missing.
    pub fn show(&mut self, why: &str) {
        let (subject, why) = (self.subject, escape(why));
        self.live.set(&format!(
            "waiting for {subject} ({}): {why}",
            human_duration(self.began.elapsed())
        ));
        if !self.live.is_shown() && why != self.shown {
            self.ui.status(&format!("waiting for {subject}: {why}"));
            self.shown = why;
        }
    }
}
