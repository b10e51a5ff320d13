//! The answers of a node, and the questions that are still open.

use std::{
    cell::RefCell,
    collections::{BTreeMap, BTreeSet},
};

use secrecy::{ExposeSecret as _, SecretString};
use serde::{Deserialize, Serialize};
use upkeep::{
    conceal::{HIDDEN, conceal},
    ssh::{Host, sections},
};

use super::{changes::records::Records, parsed::Parsed, settings::Setting};

/// Files that list hosts or mounts. They have no keys.
const TABLES: [&str; 2] = ["/etc/hosts", "/etc/fstab"];
/// The functions of `read.sh` that answer with the messages of programs, which can repeat a setting.
const MESSAGES: [&str; 5] = ["journal ", "log ", "tail ", "container ", "flags "];
/// A shorter value can as well be an ordinary word of a message.
const SHORTEST_SECRET: usize = 8;

/// A function of `read.sh`, and its argument.
pub(super) type Question = (&'static str, String);

/// What a node has answered. It contains no key. Its methods return nothing for what is unread.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct Reading {
    /// The name of the node.
    #[serde(rename = "node")]
    pub(super) name: String,
    /// Where SSH has reached it.
    pub(super) address: String,
    /// What the user types before a command for root there.
    #[serde(skip)]
    pub(super) login: String,
    /// Its clock minus that of this machine, in seconds.
    pub(super) skew: i64,
    /// By `FUNCTION ARGUMENT`.
    pub(super) answers: BTreeMap<String, String>,
    /// The exit codes of the questions whose tool is missing or has failed, by the same keys.
    #[serde(default)]
    pub(super) failed: BTreeMap<String, String>,
    /// By how much the time limits of its questions grow, from 1.
    #[serde(skip)]
    pub(super) pace: u32,
    /// Those of its machine. They are loaded when it has answered with its ID.
    #[serde(default)]
    pub(super) records: Records,
    /// The values that were hidden in its settings.
    #[serde(skip)]
    secrets: Vec<SecretString>,
    #[serde(skip)]
    open: RefCell<BTreeSet<Question>>,
    /// The functions whose failure a decision has met.
    #[serde(skip)]
    missed: RefCell<BTreeSet<&'static str>>,
    #[serde(skip)]
    pub(super) settings: Parsed<Vec<Setting>>,
    #[serde(skip)]
    pub(super) documents: Parsed<serde_json::Value>,
}

/// What a path leads to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Entry {
    Missing,
    Empty,
    File,
    Program,
    Folder,
    Other,
}

/// The result of a command on the node.
#[derive(Debug, Clone, Copy)]
pub(super) struct Outcome<'a> {
    pub code: i32,
    pub text: &'a str,
}

impl Outcome<'_> {
    /// Whether `timeout` has ended the command, or a client has reached its own limit.
    pub fn is_timeout(&self) -> bool {
        matches!(self.code, 124 | 143)
            || ["Client.Timeout", " timeout", "deadline exceeded", "curl: (28)"]
                .iter()
                .any(|words| self.text.contains(words))
    }
}

impl Reading {
    pub(super) fn new(host: &Host) -> Self {
        Self {
            name: host.node().to_owned(),
            address: host.address().to_owned(),
            login: host.by_hand(""),
            pace: 1,
            ..Self::default()
        }
    }

    pub(super) fn add(&mut self, output: &[u8]) {
        for section in sections(output) {
            let text: String = String::from_utf8_lossy(section.content).into_owned();
            match section.kind.as_str() {
                "failed" => drop(self.failed.insert(section.name, text)),
                kind => self.answer(format!("{kind} {}", section.name), text),
            }
        }
    }

    /// Keeps an answer without the values that may be secrets.
    pub(super) fn answer(&mut self, question: String, mut text: String) {
        // The first line of the answer about a file is its status.
        let settings: Option<usize> = match question.split_once(' ') {
            Some(("file", path)) if !TABLES.contains(&path) => text.find('\n'),
            Some(("arguments", _)) => text.find('\n'),
            _ => None,
        };
        let known: usize = self.secrets.len();
        if let Some(at) = settings {
            let concealed = conceal(&text[at..]);
            text.replace_range(at.., &concealed.text);
            let long = concealed.secrets.into_iter().filter(|one| one.len() >= SHORTEST_SECRET);
            self.secrets.extend(long.map(SecretString::from));
        }
        let has_new_secrets: bool = self.secrets.len() > known;
        self.answers.insert(question.clone(), text);
        for (asked, answer) in &mut self.answers {
            if (has_new_secrets || *asked == question) && MESSAGES.iter().any(|kind| asked.starts_with(kind)) {
                for secret in &self.secrets {
                    *answer = answer.replace(secret.expose_secret(), HIDDEN);
                }
            }
        }
    }

    pub(super) fn take_open(&self) -> BTreeSet<Question> {
        self.open.take()
    }

    pub(super) fn ask(&self, function: &'static str, argument: &str) -> Option<&str> {
        let key: String = format!("{function} {argument}");
        if self.failed.contains_key(&key) {
            self.missed.borrow_mut().insert(function);
            return None;
        }
        let answer: Option<&String> = self.answers.get(&key);
        if answer.is_none() && !argument.contains(['\n', '\0']) {
            self.open.borrow_mut().insert((function, argument.to_owned()));
        }
        answer.map(String::as_str)
    }

    /// Whether a decision has needed an answer of this function that the node could not give.
    pub(super) fn has_missed(&self, function: &str) -> bool {
        self.missed.borrow().contains(function)
    }

    /// Also nothing if the node lacks the tool.
    pub(super) fn outcome(&self, function: &'static str, argument: &str) -> Option<Outcome<'_>> {
        let (text, code) = self.ask(function, argument)?.rsplit_once('\n')?;
        Some(Outcome {
            code: code.parse().ok()?,
            text: text.trim(),
        })
    }

    /// In seconds since 1970.
    pub(super) fn now(&self) -> i64 {
        self.ask("clock", "").and_then(seconds).unwrap_or_default()
    }

    /// Whether that was less than so many seconds ago. After the clock was set back, old times lie in the future.
    pub(super) fn is_recent(&self, time: i64, seconds: i64) -> bool {
        /// In seconds: the other answers come after that of the clock.
        const LONGEST_READING: i64 = 600;
        (-LONGEST_READING..seconds).contains(&(self.now() - time))
    }

    /// The time of the last change, the size, the mode and the type.
    fn status(&self, path: &str) -> Option<&str> {
        let of_file: Option<&str> = self.answers.get(&format!("file {path}")).map(String::as_str);
        of_file.or_else(|| self.ask("path", path))?.split('\n').next()
    }

    pub(super) fn entry(&self, path: &str) -> Option<Entry> {
        Some(match Vec::from_iter(self.status(path)?.splitn(4, ' '))[..] {
            [_, _, _, "regular empty file"] => Entry::Empty,
            [_, _, mode, "regular file"] if mode.contains(['1', '3', '5', '7']) => Entry::Program,
            [_, _, _, "regular file"] => Entry::File,
            [_, _, _, "directory"] => Entry::Folder,
            [_, _, _, _] => Entry::Other,
            _ => Entry::Missing,
        })
    }

    /// Whether a file has at most a line break. Its size tells it from one that cannot be read.
    pub(super) fn is_blank(&self, path: &str) -> bool {
        let size: Option<&str> = self.status(path).and_then(|status| status.split(' ').nth(1));
        matches!(size, Some("0" | "1" | "2")) && self.file(path).is_some_and(|text| text.trim().is_empty())
    }

    pub(super) fn has(&self, path: &str) -> bool {
        self.entry(path).is_some_and(|entry| entry.defect().is_none())
    }

    /// In bytes.
    pub(super) fn size(&self, path: &str) -> Option<u64> {
        self.status(path)?.split(' ').nth(1)?.parse().ok()
    }

    /// `644`.
    pub(super) fn mode(&self, path: &str) -> Option<&str> {
        self.status(path)?.split(' ').nth(2)
    }

    /// When it was written or moved.
    pub(super) fn changed(&self, path: &str) -> Option<i64> {
        seconds(self.status(path)?.split(' ').next()?)
    }

    /// The content of a file, without secrets. Empty if it is missing.
    pub fn file(&self, path: &str) -> Option<&str> {
        Some(self.ask("file", path)?.split_once('\n').unwrap_or_default().1)
    }

    pub(super) fn folder(&self, path: &str) -> impl Iterator<Item = &str> + use<'_> {
        self.ask("folder", path).unwrap_or_default().lines()
    }
}

impl Entry {
    pub fn exists(self) -> bool {
        self != Self::Missing
    }

    /// It follows the path.
    pub fn defect(self) -> Option<&'static str> {
        match self {
            Self::Missing => Some("does not exist"),
            Self::Empty => Some("is empty"),
            Self::File | Self::Program | Self::Folder | Self::Other => None,
        }
    }
}

/// A time of a node. The narrow type keeps all differences in range.
pub(super) fn seconds(text: &str) -> Option<i64> {
    text.parse::<u32>().ok().map(i64::from)
}
