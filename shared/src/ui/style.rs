//! Colours by meaning. The default has no colours, for tests and files.

use owo_colors::{OwoColorize, Style};

/// One style per meaning.
#[derive(Debug, Clone, Default)]
pub struct Styles {
    pub(super) colored: bool,
}

impl Styles {
    /// Whether these styles have colours.
    pub(crate) fn is_colored(&self) -> bool {
        self.colored
    }

    /// For the subject of a line.
    pub fn bold(&self, text: &str) -> String {
        self.paint(text, Style::new().bold())
    }

    /// For less important text.
    pub fn dim(&self, text: &str) -> String {
        self.paint(text, Style::new().dimmed())
    }

    /// For success.
    pub fn good(&self, text: &str) -> String {
        self.paint(text, Style::new().green())
    }

    /// For warnings.
    pub fn warn(&self, text: &str) -> String {
        self.paint(text, Style::new().yellow().bold())
    }

    /// For errors.
    pub fn bad(&self, text: &str) -> String {
        self.paint(text, Style::new().red().bold())
    }

    /// For hints and commands.
    pub fn accent(&self, text: &str) -> String {
        self.paint(text, Style::new().cyan())
    }

    fn paint(&self, text: &str, style: Style) -> String {
        match self.colored && !text.is_empty() {
            true => text.style(style).to_string(),
            false => text.to_owned(),
        }
    }
}
