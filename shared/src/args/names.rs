//! Names of objects as users type them.

use crate::{Error, Result};

/// The words of kubectl for the kind Node.
pub const NODE: [&str; 3] = ["node", "nodes", "no"];
/// The words of kubectl for the kind Namespace.
pub const NAMESPACE: [&str; 3] = ["namespace", "namespaces", "ns"];

/// Whether a word names this kind, in upper or lower case.
pub fn is_kind(kind: [&str; 3], typed: &str) -> bool {
    kind.iter().any(|word| word.eq_ignore_ascii_case(typed))
}

/// `a` for `a`, `node/a` and `Node/a`.
pub fn without_kind<'a>(kind: [&str; 3], typed: &'a str) -> &'a str {
    match typed.split_once('/') {
        Some((word, name)) if is_kind(kind, word) => name,
        _ => typed,
    }
}

/// Whether it is a DNS subdomain (RFC 1123), as the names of most kinds are.
pub fn is_subdomain(name: &str) -> bool {
    let edge = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit();
    let is_part =
        |part: &str| part.starts_with(edge) && part.ends_with(edge) && part.chars().all(|c| edge(c) || c == '-');
    name.len() <= 253 && name.split('.').all(is_part)
}

/// Whether it is a DNS label (RFC 1123), as the names of namespaces and Services are.
pub fn is_label(name: &str) -> bool {
    name.len() <= 63 && !name.contains('.') && is_subdomain(name)
}

/// The name in `NAME` or `node/NAME`, as a parser for flags.
///
/// # Errors
/// No node can have this name.
pub fn node_name(typed: &str) -> std::result::Result<String, String> {
    let name = without_kind(NODE, typed);
    match is_subdomain(name) {
        true => Ok(name.to_owned()),
        false => Err(format!("{typed:?} is not the name of a node")),
    }
}

/// The name in `NAME` or `ns/NAME`.
///
/// # Errors
/// No namespace can have this name.
pub fn namespace_name(typed: &str) -> Result<&str> {
    let name = without_kind(NAMESPACE, typed);
    match is_label(name) {
        true => Ok(name),
        false => Err(Error::usage(format!("{typed:?} is not the name of a namespace"))
            .hint("name one namespace: up to 63 lower-case letters, digits and hyphens")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_that_cannot_exist_is_refused() {
        for bad in ["H3", "h3,s", "h3\r", " h3", "-h3", "a..b", "pod/a", ""] {
            assert!(namespace_name(bad).is_err() && node_name(bad).is_err(), "{bad:?}");
        }
        assert!(namespace_name("a.b").is_err());
        assert_eq!(namespace_name("Namespace/h3"), Ok("h3"));
        assert_eq!(node_name("Node/a.b").as_deref(), Ok("a.b"));
    }
}
