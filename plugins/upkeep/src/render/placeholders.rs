//! Replaces each word that could identify a cluster, or be a secret.
//!
//! A list of secret words could never be complete. So a word stays only if it is known to be harmless: it occurs in our own
//! sources, or it is a short number. The same word always gets the same placeholder.

use std::{
    cell::RefCell,
    collections::{BTreeMap, BTreeSet},
    net::IpAddr,
};

use regex_lite::{Captures, Regex};
use upkeep::{Error, Result, ui::escape};

/// `build.rs` collects them.
const WORDS: &str = include_str!(concat!(env!("OUT_DIR"), "/words.txt"));
/// Every cluster has these, so they stay even as names.
const STANDARD: [&str; 8] = [
    "default",
    "kube-system",
    "kube-public",
    "kubernetes",
    "coredns",
    "kube-dns",
    "kube-proxy",
    "calico-node",
];
/// An IPv6 or MAC address, or else a word. The punctuation between words cannot end a block of code in Markdown.
const WORD: &str = r##"(?:[0-9A-Fa-f]*:){2,}[0-9A-Fa-f.]*[0-9A-Fa-f:]|[^ !"#$%&'()*+,/:;<=>?@\[\\\]^{|}]+"##;
/// Counts, sizes, durations, dates, times and versions.
const NUMBER: &str = r"^(?:(?:\d{1,5}(?:\.\d{1,3})?(?:[smhdy]|ms|[KMGT]i?B?)?)|(?:\d{1,3}[smhdy]){2}|\d{4}-\d\d-\d\d(?:T\d\d)?|(?:\d\d)?:\d\d:\d\d|v?\d{1,2}\.\d{1,3}\.\d{1,3})$";

pub struct Placeholders {
    word: Regex,
    number: Regex,
    harmless: BTreeSet<&'static str>,
    /// The names in the cluster, with the kinds of their placeholders. They can be ordinary words, such as `database`.
    names: BTreeMap<String, &'static str>,
    given: RefCell<BTreeMap<&'static str, Vec<String>>>,
}

impl Placeholders {
    /// # Errors
    /// Never: the tests compile the same patterns.
    pub fn new(names: impl IntoIterator<Item = (String, &'static str)>) -> Result<Self> {
        let compile =
            |pattern: &str| Regex::new(pattern).map_err(|error| Error::failed("invalid pattern").caused_by(error));
        let word: Regex = compile(WORD)?;
        let mut known: BTreeMap<String, &str> = BTreeMap::new();
        for (name, kind) in names {
            // That of a context can have several words: `admin@prod`.
            for part in word
                .find_iter(&name)
                .map(|part| part.as_str())
                .filter(|part| !STANDARD.contains(part))
            {
                known.entry(part.to_owned()).or_insert(kind);
            }
        }
        Ok(Self {
            word,
            number: compile(NUMBER)?,
            harmless: WORDS.lines().collect(),
            names: known,
            given: RefCell::default(),
        })
    }

    pub fn replace(&self, text: &str) -> String {
        let one = |found: &Captures<'_>| {
            let word: &str = found[0].trim_matches(['.', '-']);
            match self.kind(word) {
                Some(kind) => found[0].replacen(word, &self.placeholder(kind, word), 1),
                None => found[0].to_owned(),
            }
        };
        self.word.replace_all(&escape(text), one).into_owned()
    }

    /// `None`: the word is harmless.
    fn kind(&self, word: &str) -> Option<&'static str> {
        if let Ok(address) = word.parse::<IpAddr>() {
            return (!address.is_loopback() && !address.is_unspecified()).then_some("address");
        }
        let is_known: bool = !word.contains(|c: char| c.is_ascii_digit()) || word.contains(char::is_alphabetic);
        let is_harmless: bool = word.is_empty()
            || self.number.is_match(word)
            || (is_known && self.harmless.contains(word.to_ascii_lowercase().as_str()));
        self.names.get(word).copied().or((!is_harmless).then_some("text"))
    }

    fn placeholder(&self, kind: &'static str, word: &str) -> String {
        let mut given = self.given.borrow_mut();
        let words: &mut Vec<String> = given.entry(kind).or_default();
        let place: usize = words.iter().position(|known| known == word).unwrap_or(words.len());
        if place == words.len() {
            words.push(word.to_owned());
        }
        format!("<{kind}-{}>", place + 1)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn replaced(text: &str) -> String {
        let names = [
            ("w1", "node"),
            ("database", "name"),
            ("admin@prod", "cluster"),
            ("kube-system", "namespace"),
        ];
        Placeholders::new(names.map(|(name, kind)| (name.to_owned(), kind)))
            .unwrap()
            .replace(text)
    }

    #[test]
    fn our_own_sentences_and_system_paths_stay() {
        for text in [
            "the kubelet does not start, because /var/lib/kubelet/config.yaml does not exist.",
            "2 of 3 members are healthy; 91% full for 5m20s since 2027-01-06T12:30:45Z, in kube-system",
            "Kubernetes v1.36.3 at 127.0.0.1:6443 needs --sudo",
        ] {
            assert_eq!(replaced(text), text);
        }
    }

    #[test]
    fn a_word_always_gets_the_same_placeholder() {
        assert_eq!(
            replaced("node w1: 10.1.2.3:6443, fd00::7/64 and 10.1.2.3. w1 has database at /home/zaphod"),
            "node <node-1>: <address-1>:6443, <address-2>/64 and <address-1>. <node-1> has <name-1> at /home/<text-1>"
        );
    }

    #[test]
    fn nothing_unknown_stays() {
        let secrets = [
            "hunter2",
            "abcdef.0123456789abcdef",
            "eyJhbGciOi.eyJpc3MiOi.c2lnbmF0dXJl",
            "api.corp.example",
            "4111111111111111",
            "02:42:ac:11:00:02",
            "2001:db8::",
            "prod",
            "\u{6570}\u{636e}\u{5e93}",
            "```",
            "~~~",
        ];
        for secret in secrets {
            let text: String = replaced(&format!("token={secret}, {secret}"));
            assert!(
                text.starts_with("token=<") && text.ends_with("-1>") && !text.contains(secret),
                "{text}"
            );
        }
        assert_eq!(replaced("the\n# node").lines().count(), 1);
    }
}
