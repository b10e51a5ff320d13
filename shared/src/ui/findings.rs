//! The text of findings and hints, the same in all plugins.

use super::{Styles, escape};
use crate::{
    finding::{Finding, Level},
    report::Severity,
};

impl Styles {
    /// `Warning: TEXT`, with the label of this severity. `text` is already escaped, and can have colours.
    pub fn labelled(&self, severity: Severity, text: &str) -> String {
        let label = match severity {
            Severity::Info => self.dim("Note:"),
            Severity::Warning => self.warn("Warning:"),
            Severity::Refusal => self.bad("Refused:"),
        };
        format!("{label} {text}")
    }

    /// `message`, which is already escaped, and its hint in the next line. An empty hint is left out.
    pub fn with_hint(&self, message: &str, hint: &str) -> String {
        match hint {
            "" => message.to_owned(),
            hint => format!("{message}\n{}", self.hint(2, hint)),
        }
    }

    /// `WARN Q2  evidence`, and the hint in the next line, after `indent` spaces.
    pub fn finding(&self, finding: &Finding, indent: usize) -> String {
        let word = finding.level.word();
        let level = match finding.level {
            Level::Crit => self.bad(word),
            Level::Warn => self.warn(word),
            Level::Info => self.dim(word),
        };
        let hint = finding
            .hint
            .as_ref()
            .map(|hint| format!("\n{}", self.hint(indent, hint)));
        // After two spaces, the lines of a wrapped text start in the same column.
        format!(
            "{level} {}  {}{}",
            finding.id,
            escape(&finding.evidence),
            hint.unwrap_or_default()
        )
    }

    pub(super) fn hint(&self, indent: usize, text: &str) -> String {
        format!("{:indent$}{} {}", "", self.accent("hint:"), escape(text))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn evidence_and_hint_cannot_add_a_line() {
        let finding = Finding::new("Q2", Level::Warn, "a\nCRIT").hint("b\nCRIT");
        let text = Styles::default().finding(&finding, 4);
        assert_eq!(text, "WARN Q2  a\\nCRIT\n    hint: b\\nCRIT");
    }

    #[test]
    fn an_empty_hint_has_no_line() {
        let styles = Styles::default();
        let message = styles.labelled(Severity::Refusal, "no");
        assert_eq!(styles.with_hint(&message, ""), "Refused: no");
        assert_eq!(styles.with_hint(&message, "wait"), "Refused: no\n  hint: wait");
    }
}
