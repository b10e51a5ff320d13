//! Hides the values in the settings of a node, unless their key or their form is known to be harmless.
//!
//! A list of secret keys could not work: a typo in a key, or a key of a later release, would reveal its value. This reads
//! lines and not documents, because a broken file matters most. It keeps line numbers, keys, quotes and brackets.

mod harmless;
#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests;

use std::sync::LazyLock;

use regex_lite::Regex;

use self::harmless::Key;

/// What stands in place of a value that may be a secret.
pub const HIDDEN: &str = "HIDDEN";

/// What separates words in YAML, JSON, TOML, units and files of variables.
const PUNCTUATION: [char; 10] = [' ', '\t', '"', '\'', ',', '[', ']', '{', '}', '\\'];
const QUOTES: [char; 2] = ['"', '\''];

/// A key with its `=` or `:`, or a flag.
static KEY: LazyLock<Option<Regex>> = LazyLock::new(|| {
    Regex::new(r#"^(?:(-*\w[\w./-]*)(?:["']? *=|["']? *:(?:\s|$)|":)|(--?[A-Za-z][\w.-]*)(?:[\s"']|$))"#).ok()
});

/// Settings without their secrets.
#[derive(Default)]
pub struct Concealed {
    /// The settings, with [`HIDDEN`] in place of each value that may be a secret.
    pub text: String,
    /// Those values.
    pub secrets: Vec<String>,
    /// The key to which the next word belongs.
    key: Key,
    /// Whether that key is a flag that has no value yet.
    is_open_flag: bool,
}

/// Hides what may be a secret in a file of settings, or in a command line.
pub fn conceal(settings: &str) -> Concealed {
    let mut concealed = Concealed::default();
    for line in settings.split_inclusive('\n') {
        let content: &str = line.trim_end_matches(['\r', '\n']);
        concealed.line(content);
        concealed.text.push_str(&line[content.len()..]);
    }
    concealed
}

impl Concealed {
    fn line(&mut self, line: &str) {
        let trimmed: &str = line.trim();
        if harmless::is_section(trimmed) && !line.starts_with(' ') || harmless::is_toml_table(trimmed) {
            return self.text.push_str(line);
        }
        let (mut rest, mut is_continued): (&str, bool) = (line, true);
        let is_item: bool = trimmed.starts_with("- ") || trimmed.starts_with(QUOTES);
        loop {
            rest = self.copy_punctuation(rest);
            if rest.is_empty() {
                break;
            }
            // Old passwords are often kept in comments.
            if rest.starts_with('#') || (rest.starts_with(';') && rest == line.trim_start()) {
                self.text.push_str(&rest[..1]);
                break;
            }
            (rest, is_continued) = match self.key_of(rest) {
                Some(after) => (after, true),
                None => (self.value(line, rest), false),
            };
        }
        if !(is_continued || is_item || trimmed.ends_with(['\\', ','])) {
            self.key = Key::Unknown;
        }
    }

    /// Returns the rest, which begins with a word.
    fn copy_punctuation<'a>(&mut self, text: &'a str) -> &'a str {
        let mut rest: &str = text.trim_start_matches(PUNCTUATION);
        while let Some(item) = rest.strip_prefix("- ") {
            rest = item.trim_start_matches(PUNCTUATION);
        }
        self.text.push_str(&text[..text.len() - rest.len()]);
        rest
    }

    /// Copies the key at the beginning of the text, and returns the rest. `None`: the text begins with a value.
    fn key_of<'a>(&mut self, text: &'a str) -> Option<&'a str> {
        let found = KEY.as_ref()?.captures(text)?;
        let (name, end): (&str, usize) = match found.get(1) {
            Some(name) => (name.as_str(), found.get(0)?.end()),
            None => (found.get(2)?.as_str(), found.get(2)?.end()),
        };
        // A password can look like a key, and Base64 ends with equals signs.
        let follows_key: bool = self.text.trim_end_matches(PUNCTUATION).ends_with(['=', ':']) && !self.begins_entry();
        let is_value: bool =
            self.key != Key::Container && !name.starts_with("--") && (follows_key || self.is_open_flag);
        if is_value || !harmless::is_name(name) || text[end..].starts_with('=') {
            return None;
        }
        (self.key, self.is_open_flag) = (Key::of(name), found.get(2).is_some());
        self.text.push_str(&text[..end]);
        Some(&text[end..])
    }

    /// Whether the text so far ends where a key of YAML or JSON can begin: in a new line, or after a brace.
    fn begins_entry(&self) -> bool {
        let content: usize = self.text.trim_end_matches(PUNCTUATION).len();
        self.text[content..].contains('{') || self.text[..content].ends_with('\n')
    }

    /// Copies or hides the value at the beginning of `text`, which is the end of `line`. Returns the rest.
    fn value<'a>(&mut self, line: &str, text: &'a str) -> &'a str {
        let before: &str = &line[..line.len() - text.len()];
        let word: &str = text.split([' ', '\t']).next().unwrap_or(text);
        let is_first: bool = before.trim_matches(PUNCTUATION).is_empty() && !before.contains(QUOTES);
        // A key that has lost its colon or its equals sign.
        if is_first
            && self.key == Key::Unknown
            && !self.is_open_flag
            && Key::of(word) != Key::Unknown
            && harmless::is_name(word)
        {
            self.key = Key::of(word);
            self.text.push_str(word);
            return &text[word.len()..];
        }
        let value: &str = extent(before, text, self.key == Key::Container || self.is_open_flag);
        match harmless::shown(self.key, value) {
            Some(shown) => self.text.push_str(&shown),
            None => {
                self.text.push_str(HIDDEN);
                self.secrets.push(value.to_owned());
            }
        }
        self.is_open_flag = false;
        &text[value.len()..]
    }
}

/// The value at the beginning of `text`: up to its closing quote, up to the next flag, or up to the end of the line.
fn extent<'a>(before: &str, text: &'a str, is_one_word: bool) -> &'a str {
    let open: Option<char> = QUOTES.into_iter().find(|quote| before.matches(*quote).count() % 2 == 1);
    let closing = open.and_then(|quote| {
        let mut places = text.match_indices(quote).map(|(at, _)| at);
        places.find(|at| !text[..*at].ends_with('\\'))
    });
    let is_own_quote: bool = before.ends_with(QUOTES);
    let in_json: bool = open.is_none() && before.trim_end().ends_with("\":");
    let ends = [
        closing,
        text.find(" --"),
        text.find(" #").filter(|_| open.is_none()),
        text.find([' ', '\t'])
            .filter(|_| is_one_word && !(is_own_quote && open.is_some())),
        text.find([',', '}']).filter(|_| in_json),
    ];
    let value: &str = &text[..ends.into_iter().flatten().min().unwrap_or(text.len())];
    // The text begins with a word, so this leaves at least one character.
    value.trim_end_matches(PUNCTUATION)
}
