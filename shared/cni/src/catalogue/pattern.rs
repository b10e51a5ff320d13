//! The names that a program gives to what it creates.

use std::fmt;

use regex_lite::{Regex, RegexBuilder};
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// The memory of one compiled pattern, in bytes. `.{1,253}` fits, `(a{400}){400}` does not.
const MAX_SIZE: usize = 64 << 10;

/// A regular expression that matches a whole name, never a part of it.
#[derive(Debug, Clone, Deserialize, Serialize)]
#[serde(try_from = "String", into = "String")]
pub struct Pattern {
    text: String,
    /// Nothing for a plain name. Most are, and nodes can have 50,000 rules.
    regex: Option<Regex>,
}

impl Pattern {
    /// How many texts of a document would be compiled if they were patterns.
    pub(crate) fn count_in(document: &Value) -> usize {
        match document {
            Value::String(text) => usize::from(!is_plain(text)),
            Value::Array(all) => all.iter().map(Self::count_in).sum(),
            Value::Object(fields) => fields.values().map(Self::count_in).sum(),
            _ => 0,
        }
    }

    /// Whether it matches the whole name.
    pub fn matches(&self, name: &str) -> bool {
        match &self.regex {
            Some(regex) => regex.is_match(name),
            None => self.text == name,
        }
    }
}

impl TryFrom<String> for Pattern {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        if is_plain(&text) {
            return Ok(Self { text, regex: None });
        }
        // Alone first: `a)|(b` would be valid between the parentheses, and match parts of names.
        let regex = compile(&text).and_then(|_| compile(&format!("^(?:{text})$")));
        match regex {
            Ok(regex) => Ok(Self {
                text,
                regex: Some(regex),
            }),
            Err(error) if error.to_string().contains("size limit") => Err(format!(
                "the pattern {text:?} is too large: use + or * instead of long repetitions"
            )),
            Err(error) => Err(format!("{text:?} is not a regular expression: {error}")),
        }
    }
}

impl From<Pattern> for String {
    fn from(pattern: Pattern) -> Self {
        pattern.text
    }
}

impl fmt::Display for Pattern {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

fn is_plain(text: &str) -> bool {
    text.bytes()
        .all(|byte| byte.is_ascii_alphanumeric() || b"-_:/ ".contains(&byte))
}

fn compile(text: &str) -> Result<Regex, regex_lite::Error> {
    RegexBuilder::new(text).size_limit(MAX_SIZE).build()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    fn pattern(text: &str) -> Pattern {
        Pattern::try_from(text.to_owned()).unwrap()
    }

    #[test]
    fn it_matches_whole_names() {
        let links = pattern("cali[0-9a-f]{11}");
        assert!(links.matches("cali0123456789a"));
        for other in ["cali0123456789ab", "xcali0123456789a", "calibre0", "cali", ""] {
            assert!(!links.matches(other), "{other}");
        }
        let either = pattern("a|b");
        assert!(either.matches("a") && either.matches("b"));
        assert!(!either.matches("ax") && !either.matches("xb"));
        // A comment of a rule can have several lines.
        let comments = pattern("Antrea: .+");
        assert!(comments.matches("Antrea: x"));
        assert!(!comments.matches("Antrea: x\n-A FORWARD") && !comments.matches("Antrea: x\n"));
    }

    #[test]
    fn a_plain_name_is_no_expression() {
        let comment = pattern("flanneld masq");
        assert!(comment.regex.is_none());
        assert!(comment.matches("flanneld masq"));
        assert!(!comment.matches("flanneld masquerade"));
    }

    #[test]
    fn a_wrong_expression_is_an_error_with_its_text() {
        for text in ["cali[", "a)|(b", "cali(?#"] {
            let error = Pattern::try_from(text.to_owned()).unwrap_err();
            let start = format!("{text:?} is not a regular expression: ");
            assert!(error.starts_with(&start) && error.len() > start.len(), "{error}");
        }
    }
}
