//! The descriptions of the checks of `doctor`, for `explain`, completion, `--only` and `--skip`.

use upkeep::checks::Checks;

pub const CHECKS: Checks = Checks(include_str!("../knowledge/checks.yaml"));
/// The checks of `--probe`: pods, Services, DNS, the way out.
pub const PROBED: [&str; 4] = ["C30", "C31", "C32", "C45"];

/// The ID that a user has typed: also `c05` and `c5`.
pub fn find(typed: &str) -> Option<&'static str> {
    let number = |id: &str| -> Option<u8> { id.trim().strip_prefix(['C', 'c'])?.parse().ok() };
    let wanted = number(typed)?;
    CHECKS.ids().find(|id| number(id) == Some(wanted))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::{collections::BTreeSet, fs};

    use super::*;

    /// `C05`, also as a part of a longer text.
    fn ids_in(text: &str) -> BTreeSet<String> {
        let words = text.split(|c: char| !c.is_ascii_alphanumeric());
        let is_id = |word: &&str| {
            let number = word.strip_prefix('C').unwrap_or_default();
            number.len() == 2 && number.bytes().all(|byte| byte.is_ascii_digit())
        };
        words.filter(is_id).map(str::to_owned).collect()
    }

    #[test]
    fn the_checks_can_be_read() {
        let all = CHECKS.all().unwrap();
        assert!(all.iter().map(|check| check.id.as_str()).eq(CHECKS.ids()));
        for check in &all {
            let mut levels = check.levels.split(", ");
            assert!(
                levels.all(|severity| ["INFO", "WARN", "CRIT"].contains(&severity)),
                "{}",
                check.id
            );
            let mut sources = check.sources.iter();
            assert!(!check.sources.is_empty(), "{}", check.id);
            assert!(sources.all(|source| source.starts_with("https://")), "{}", check.id);
        }
    }

    #[test]
    fn an_id_can_be_short() {
        for typed in ["C05", "c05", "c5", " C5 "] {
            assert_eq!(find(typed), Some("C05"), "{typed}");
        }
        for typed in ["C99", "5", "C", "calico", ""] {
            assert_eq!(find(typed), None, "{typed}");
        }
    }

    #[test]
    fn the_page_lists_exactly_these_checks() {
        let page = include_str!("../../../docs/reference/cni-purge.md");
        let rows = page
            .lines()
            .skip_while(|line| *line != "## Checks")
            .filter(|line| line.starts_with("| C"));
        let checks = CHECKS.all().unwrap();
        let expected = checks
            .iter()
            .map(|upkeep::checks::Check { id, title, levels, .. }| format!("| {id} | {title} | {levels} |"));
        assert!(rows.eq(expected));
    }

    /// Each check that can report a finding is described, and no other.
    #[test]
    fn every_check_is_described() {
        let files = fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/src/checks")).unwrap();
        let files = files
            .map(|file| file.unwrap().path())
            .filter(|file| file.is_file() && !file.ends_with("comparisons.rs") && !file.ends_with("tests.rs"));
        let mut used = BTreeSet::from(PROBED.map(str::to_owned));
        for file in files {
            let text = fs::read_to_string(file).unwrap();
            let code = text.split("#[cfg(test)]").next().unwrap_or_default();
            let lines = code.lines().filter(|line| !line.trim_start().starts_with("//"));
            used.extend(lines.flat_map(ids_in));
        }
        let described: BTreeSet<String> = CHECKS.ids().map(str::to_owned).collect();
        assert_eq!(used, described);
        assert_eq!(ids_in(CHECKS.0), described);
    }
}
