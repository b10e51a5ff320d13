//! Names that only look like those of a CNI.

use crate::catalogue::Pattern;

/// A shorter beginning is in the names of many programs.
const MIN: usize = 4;

/// Whether a name begins like those of a pattern: `calibre0` and `cali[0-9a-f]{11}`. `_` and `-` do not count.
pub(crate) fn is_similar(pattern: &Pattern, name: &str) -> bool {
    let start = start(&pattern.to_string());
    let start = start.trim_end_matches(|c: char| !c.is_alphanumeric());
    start.len() >= MIN && name.starts_with(start)
}

/// Whether a comment begins like those of a pattern: `cali:see-wiki` and `cali:[A-Za-z0-9_-]{16}`.
pub(crate) fn is_similar_comment(pattern: &Pattern, comment: &str) -> bool {
    let start = start(&pattern.to_string());
    start.len() >= MIN && comment.starts_with(&start)
}

/// The characters with which all names of a regular expression begin. Nothing if it has only one name.
fn start(expression: &str) -> String {
    let mut start = String::new();
    let mut rest = expression.chars().peekable();
    while let Some(next) = rest.next() {
        let literal = match next {
            // An escaped letter is a class.
            '\\' => rest.next().filter(|escaped| !escaped.is_alphanumeric()),
            '[' | '(' | '.' | '|' | '^' | '$' => None,
            other => Some(other),
        };
        // A repeated character can be missing.
        let is_repeated = matches!(rest.peek(), Some('?' | '*' | '+' | '{'));
        match literal {
            Some(literal) if !is_repeated => start.push(literal),
            _ => return start,
        }
    }
    String::new()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pattern_has_a_beginning() {
        let cases = [
            ("cali[0-9a-f]{11}", "cali"),
            (r"flannel(-v6)?\.[0-9]+", "flannel"),
            (r"10-calico\.conf(list)?", "10-calico.conf"),
            ("lxcs?_health", "lxc"),
            (r"ovn\d", "ovn"),
            ("(OLD_)?CILIUM_.+", ""),
            // Single names.
            (r"vxlan\.calico", ""),
            ("FLANNEL-FWD", ""),
        ];
        for (expression, wanted) in cases {
            assert_eq!(start(expression), wanted, "{expression}");
        }
    }
}
