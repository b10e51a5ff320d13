//! The commands of `docs/incidents.md`, for the tests that play each incident.

use std::sync::LazyLock;

/// Not included, so that a change of the page compiles nothing.
static PAGE: LazyLock<String> =
    LazyLock::new(|| std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/incidents.md")).unwrap());

/// Without `kubectl`, and without `--sudo`: each test bed has its own flags for the login.
pub fn incident_commands() -> impl Iterator<Item = &'static str> {
    PAGE.lines()
        .filter_map(|line| Some(line.strip_prefix("    kubectl ")?.trim_end_matches(" --sudo")))
}

/// The arguments of one of these commands. The first `values` replace the words with capitals, and the others follow.
#[track_caller]
pub fn incident<'a>(line: &'a str, values: &[&'a str]) -> Vec<&'a str> {
    assert!(
        incident_commands().any(|known| known == line),
        "docs/incidents.md does not have {line:?}"
    );
    let mut values = values.iter().copied();
    let fill = |word: &'a str| match word.find(char::is_uppercase) {
        Some(at) => values
            .next()
            .filter(|value| value.starts_with(&word[..at]))
            .expect(word),
        None => word,
    };
    let mut words: Vec<&str> = line.split(' ').skip(1).map(fill).collect();
    words.extend(values);
    words
}

/// The same as one line, with the plugin, and with `--sudo` if the page has it there.
#[track_caller]
pub fn documented(line: &str, values: &str) -> String {
    assert!(
        PAGE.contains(&format!("    kubectl {line}\n")),
        "docs/incidents.md does not have {line:?}"
    );
    let (start, values) = (
        line.trim_end_matches(" --sudo"),
        Vec::from_iter(values.split_whitespace()),
    );
    format!(
        "{} {}{}",
        line.split(' ').next().unwrap(),
        incident(start, &values).join(" "),
        &line[start.len()..]
    )
}
