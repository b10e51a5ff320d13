//! The text of findings and hints, the same in all plugins.

use super::{Styles, escape};
use crate::finding::{Finding, Severity};

impl Styles {
    /// `Warning: TEXT`, with the label of this severity. `text` is already escaped, and can have colours.
    pub fn labelled(&self, severity: Severity, text: &str) -> String {
        let label = match severity {
            Severity::Info => self.dim("Note:"),
            Severity::Warning | Severity::Critical => self.warn("Warning:"),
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

    /// `WARN Q2  evidence`. Each detail and the hints follow in a line of their own, after `indent` spaces.
    pub fn finding(&self, finding: &Finding, indent: usize) -> String {
        let word: &str = finding.severity.word();
        let label: String = match finding.severity {
            Severity::Critical | Severity::Refusal => self.bad(word),
            Severity::Warning => self.warn(word),
            Severity::Info => self.dim(word),
        };
        // After two spaces, the lines of a wrapped text start in the same column.
        let mut lines: Vec<String> = vec![format!("{label} {}  {}", finding.id, escape(&finding.evidence))];
        lines.extend(
            finding
                .details
                .iter()
                .map(|line| format!("{:indent$}{}", "", escape(line))),
        );
        if !finding.hints.is_empty() {
            lines.push(self.hint(indent, &finding.hints.to_string()));
        }
        lines.join("\n")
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
        let finding = Finding::warning("Q2", "a\nCRIT").hint("b\nCRIT");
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
