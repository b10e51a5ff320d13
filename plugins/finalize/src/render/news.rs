//! Prints a cause once, and then only its lines that change.

use std::collections::BTreeMap;

use super::diagnosis::ageless;

/// The lines of each cause and note, by its first line, without ages.
#[derive(Default)]
pub struct Printed(BTreeMap<String, Vec<String>>);

impl Printed {
    /// The verdict in the first line of a diagnosis, and what is new below it. The details of a cause are indented.
    pub fn news(&mut self, diagnosis: &str) -> String {
        let lines: Vec<&str> = diagnosis.lines().collect();
        let mut blocks = lines.chunk_by(|_, next| next.starts_with("    "));
        let mut news: Vec<&str> = blocks.next().unwrap_or_default().to_vec();
        for (first, details) in blocks.filter_map(<[&str]>::split_first) {
            let before = self
                .0
                .insert(ageless(first), details.iter().map(|line| ageless(line)).collect());
            let is_new = |line: &&str| before.as_ref().is_none_or(|before| !before.contains(&ageless(line)));
            let changed: Vec<&str> = details.iter().copied().filter(is_new).collect();
            if before.is_none() || !changed.is_empty() {
                news.push(first);
                news.extend(changed);
            }
        }
        news.join("\n")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cause_is_printed_once() {
        let mut printed = Printed::default();
        let first = "2 causes\n* a\n    dead for 5s\n    steps\n* b\n    steps";
        assert_eq!(printed.news(first), first);
        assert_eq!(printed.news("1 cause\n* a\n    dead for 9s\n    steps"), "1 cause");
        assert_eq!(
            printed.news("1 cause\n* a\n    alive\n    steps"),
            "1 cause\n* a\n    alive"
        );
    }
}
