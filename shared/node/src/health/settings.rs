//! The settings in units, files of variables, YAML, JSON and TOML, with their lines.
//!
//! It reads lines, not documents, because a broken file matters most.

use std::{fmt, sync::LazyLock};

use regex_lite::Regex;

pub(super) use upkeep::conceal::HIDDEN;

/// The key of an entry of a list.
pub(super) const ITEM: &str = "-";
/// For each file.
const MOST: usize = 600;

static FLAG: LazyLock<Option<Regex>> = LazyLock::new(|| {
    Regex::new(r#"(?:^|[\s"'=])((--[\w.-]+)(?:=\\?["']?([^\s"'\\]*)| +([^\s"'$\\#-][^\s"']*))?)"#).ok()
});
static PAIR: LazyLock<Option<Regex>> =
    LazyLock::new(|| Regex::new(r#"^(?:- +)?["']?(\w[\w./-]*)["']?(?: *= *| *: +| *:$)(.*)"#).ok());
static JSON: LazyLock<Option<Regex>> =
    LazyLock::new(|| Regex::new(r#""([^"]+)" *: *(\[[^\]]*\]|"[^"]*"|[\w.]*)"#).ok());

/// A flag, a key or an entry of a list, and its place.
#[derive(Debug, Clone, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Setting {
    /// The path or the name of its file.
    pub file: String,
    /// From 1.
    pub line: usize,
    /// `--node-ip`, `cgroupDriver`, or `-` for an entry of a list.
    pub key: String,
    /// Without quotes. For a command of a unit, the program.
    pub value: String,
    /// As the file has it.
    pub text: String,
}

impl Setting {
    pub(super) fn is_flag(&self) -> bool {
        self.key.starts_with("--")
    }

    /// The file, folder or socket that it names.
    pub(super) fn path(&self) -> Option<&str> {
        Some(self.value.trim_start_matches("unix://"))
            .filter(|path| path.starts_with('/') && !path.contains(['$', '%', ',', '*']))
    }
}

impl fmt::Display for Setting {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}:{}: {:.120}", self.file, self.line, self.text)
    }
}

/// All settings of a file.
pub fn parse(file: &str, content: &str) -> Vec<Setting> {
    let is_json: bool = content.trim_start().starts_with('{');
    let lines = content.lines().zip(1..).flat_map(|(text, line)| {
        let text: &str = text.split(" #").next().unwrap_or_default().trim();
        let found: Vec<[&str; 3]> = if text.starts_with(['#', ';']) {
            Vec::new()
        } else {
            of_line(text, is_json)
        };
        found.into_iter().map(move |[key, value, text]| Setting {
            file: file.to_owned(),
            line,
            key: key.to_owned(),
            value: value.trim_matches(['"', '\'', '[', ']', ',', ' ']).to_owned(),
            text: text.to_owned(),
        })
    });
    lines.take(MOST).collect()
}

/// The key, the value and the text of each.
fn of_line(line: &str, is_json: bool) -> Vec<[&str; 3]> {
    let flags: Vec<[&str; 3]> = groups(&FLAG, line)
        .map(|[_, text, key, joined, apart]| [key, joined.max(apart), text])
        .collect();
    let pairs = groups(if is_json { &JSON } else { &PAIR }, line).map(|[text, key, value, ..]| match key {
        "ExecStart" => [
            key,
            value.split(' ').next().unwrap_or_default(),
            text.split(' ').next().unwrap_or_default(),
        ],
        // The flags in a variable are settings of their own.
        _ if !flags.is_empty() => [key, value.split("--").next().unwrap_or_default(), text],
        _ => [key, value, text],
    });
    let mut all: Vec<[&str; 3]> = pairs.chain(flags.iter().copied()).collect();
    if all.is_empty() && line.contains(char::is_alphanumeric) {
        all.push([ITEM, line.trim_start_matches("- "), line]);
    }
    all
}

fn groups<'a>(pattern: &'static Option<Regex>, line: &'a str) -> impl Iterator<Item = [&'a str; 5]> {
    let matches = pattern.iter().flat_map(move |pattern| pattern.captures_iter(line));
    matches.map(|found| std::array::from_fn(|at| found.get(at).map_or("", |group| group.as_str())))
}

/// The last one counts.
pub(super) fn last(settings: Vec<Setting>, key: &str) -> Option<Setting> {
    settings.into_iter().rfind(|setting| setting.key == key)
}

/// Whether one can be a typo of the other.
pub fn is_typo(one: &str, other: &str) -> bool {
    let (short, long) = (one.len().min(other.len()), one.len().max(other.len()));
    let allowed: usize = if short < 7 { 1 } else { 2 };
    short >= 2 && long <= 200 && long - short <= allowed && (1..=allowed).contains(&strsim::osa_distance(one, other))
}
