//! What the user can do next. A hint is data: a screen gives each command a line of its own, and `Display` is for one line of JSON.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::ui::list;

/// How many nodes a hint names.
const MOST_NODES: usize = 20;

/// Where the command of a hint runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Place {
    /// On the machine that runs the plugin.
    Local,
    /// On a node, as root.
    Node,
}

/// One step. Its texts can come from a cluster, and are not escaped.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
struct Hint {
    /// The advice, or what the command is for. It can be empty if there is a command.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    text: String,
    #[serde(flatten)]
    command: Option<Command>,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
struct Command {
    place: Place,
    /// For [`Place::Node`]. If they are unknown, the text describes them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    nodes: Vec<String>,
    #[serde(rename = "command")]
    line: String,
}

/// The steps for one problem, in the order in which the user reads them. A string converts into advice without a command.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Hints(Vec<Hint>);

/// A warning or a note that is not a [`Finding`](crate::finding::Finding), with its steps. In JSON, it is one line of text.
#[derive(Clone, PartialEq, Eq)]
pub struct Remark {
    /// It can come from a cluster, and is not escaped.
    pub text: String,
    /// What the user can do.
    pub hints: Hints,
}

/// A remark with steps. A string converts into one without steps.
pub fn remark(text: impl Into<String>, hints: impl Into<Hints>) -> Remark {
    Remark {
        text: text.into(),
        hints: hints.into(),
    }
}

/// Advice without a command. An empty text gives no hint.
pub fn say(text: impl Into<String>) -> Hints {
    let text: String = text.into();
    match text.is_empty() {
        true => Hints::default(),
        false => Hints(vec![Hint { text, command: None }]),
    }
}

/// A command for the machine of the user. `text` says what it is for, and can be empty.
pub fn run(text: impl Into<String>, command: impl Into<String>) -> Hints {
    with_command(text.into(), Place::Local, Vec::new(), command.into())
}

/// A command for root on a node.
pub fn on_node(node: &str, command: impl Into<String>) -> Hints {
    on_nodes(&[node.to_owned()], command)
}

/// A command for root on each of these nodes.
pub fn on_nodes(nodes: &[String], command: impl Into<String>) -> Hints {
    with_command(String::new(), Place::Node, nodes.to_vec(), command.into())
}

/// A command for root on nodes whose names are unknown. `text` ends with their description, such as `on each server`.
pub fn as_root(text: impl Into<String>, command: impl Into<String>) -> Hints {
    with_command(text.into(), Place::Node, Vec::new(), command.into())
}

fn with_command(text: String, place: Place, nodes: Vec<String>, line: String) -> Hints {
    let command = Some(Command { place, nodes, line });
    Hints(vec![Hint { text, command }])
}

impl Hints {
    /// Whether there is no step.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Adds steps at the end.
    #[must_use]
    pub fn and(mut self, more: impl Into<Self>) -> Self {
        self.0.extend(more.into().0);
        self
    }

    /// Adds steps that have to wait for these.
    #[must_use]
    pub fn then(self, mut later: Self) -> Self {
        if let Some(Hint { text, .. }) = later.0.first_mut() {
            *text = format!("then {text}").trim_end().to_owned();
        }
        self.and(later)
    }

    /// Puts a condition or a purpose before the first step: `if the first guess is right`, `to edit it`.
    #[must_use]
    pub fn prefixed(mut self, words: impl Into<String>) -> Self {
        let words: String = words.into();
        if let Some(Hint { text, .. }) = self.0.first_mut().filter(|_| !words.is_empty()) {
            *text = if text.is_empty() {
                words
            } else {
                format!("{words}, {text}")
            };
        }
        self
    }

    /// For a screen that gives the command a line of its own: the words up to it, the command, and the words after it.
    /// `None`: there is no command, or more than one.
    pub fn only_command(&self) -> Option<(String, &str, String)> {
        let commands = self.0.iter().enumerate();
        let commands = commands.filter_map(|(place, hint)| Some((place, hint.command.as_ref()?)));
        let [(place, command)] = Vec::from_iter(commands)[..] else {
            return None;
        };
        let words = |steps: &[Hint]| {
            let each = steps.iter().map(Hint::words).filter(|words| !words.is_empty());
            Vec::from_iter(each).join("; ")
        };
        let (before, after) = self.0.split_at(place + 1);
        Some((words(before), &command.line, words(after)))
    }

    /// Each command with the words that lead to it. Words after the last command come with `None`.
    pub fn passages(&self) -> Vec<(String, Option<&str>)> {
        let each = self.0.split_inclusive(|hint| hint.command.is_some()).map(|steps| {
            let words = steps.iter().map(Hint::words).filter(|words| !words.is_empty());
            let command: Option<&Command> = steps.last().and_then(|hint| hint.command.as_ref());
            (
                Vec::from_iter(words).join("; "),
                command.map(|command| command.line.as_str()),
            )
        });
        each.collect()
    }

    /// Only the steps that have no command, for a place where a command could not stand alone.
    #[must_use]
    pub fn without_commands(&self) -> Self {
        Self(self.0.iter().filter(|hint| hint.command.is_none()).cloned().collect())
    }

    /// Whether one of the steps is a command.
    pub fn has_command(&self) -> bool {
        self.0.iter().any(|hint| hint.command.is_some())
    }

    /// The same steps, with those for the node `own` on all of `nodes`.
    #[must_use]
    pub fn moved(mut self, own: &str, nodes: &[String]) -> Self {
        let commands = self.0.iter_mut().filter_map(|hint| hint.command.as_mut());
        for command in commands.filter(|command| command.nodes == [own]) {
            command.nodes = nodes.to_vec();
        }
        self
    }
}

impl Hint {
    /// Its text, and the place of its command.
    fn words(&self) -> String {
        let on_node = self.command.as_ref().filter(|command| command.place == Place::Node);
        let place: String = match on_node.map(|command| command.nodes.as_slice()) {
            None => return self.text.clone(),
            Some([]) => "as root".to_owned(),
            Some([node]) => format!("on node {node}, as root"),
            Some(nodes) => format!("on each of the nodes {}, as root", list(nodes, MOST_NODES)),
        };
        match self.text.is_empty() {
            true => place,
            false => format!("{}, {place}", self.text),
        }
    }
}

impl fmt::Display for Hint {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let words: String = self.words();
        let Some(Command { place, line, .. }) = &self.command else {
            return out.write_str(&words);
        };
        // Quotes around a command would be confused with its own.
        let is_bare: bool = *place == Place::Local && line.contains('\'');
        match (words.is_empty(), is_bare) {
            (true, true) => out.write_str(line),
            (false, true) => write!(out, "{words}: {line}"),
            (true, false) => write!(out, "run '{line}'"),
            (false, false) => write!(out, "{words}: '{line}'"),
        }
    }
}

impl fmt::Display for Hints {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&Vec::from_iter(self.0.iter().map(Hint::to_string)).join("; "))
    }
}

impl fmt::Display for Remark {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}", say(&self.text).and(&self.hints))
    }
}

impl fmt::Debug for Remark {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{:?}", self.to_string())
    }
}

impl Serialize for Remark {
    fn serialize<S: serde::Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_str(self)
    }
}

impl<T: Into<String>> From<T> for Remark {
    fn from(text: T) -> Self {
        remark(text, Hints::default())
    }
}

/// For a JSON key whose value is one line of text.
#[allow(
    missing_docs,
    clippy::missing_errors_doc,
    reason = "serde defines these two functions"
)]
pub mod as_line {
    use serde::{Deserialize as _, Deserializer, Serializer};

    use super::{Hints, say};

    pub fn serialize<S: Serializer>(hints: &Hints, to: S) -> Result<S::Ok, S::Error> {
        to.collect_str(hints)
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Hints, D::Error> {
        String::deserialize(from).map(say)
    }
}

impl From<String> for Hints {
    fn from(text: String) -> Self {
        say(text)
    }
}

impl From<&str> for Hints {
    fn from(text: &str) -> Self {
        say(text)
    }
}

impl From<&Self> for Hints {
    fn from(hints: &Self) -> Self {
        hints.clone()
    }
}

impl From<&String> for Hints {
    fn from(text: &String) -> Self {
        say(text)
    }
}

impl FromIterator<Self> for Hints {
    fn from_iter<I: IntoIterator<Item = Self>>(all: I) -> Self {
        all.into_iter().fold(Self::default(), Self::and)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn each_form_has_its_words() {
        let both: [String; 2] = ["a", "b"].map(str::to_owned);
        for (hints, wanted) in [
            (say("wait").and(""), "wait"),
            (run("", "kubectl get nodes"), "run 'kubectl get nodes'"),
            (run("", "kubectl patch -p '{}'"), "kubectl patch -p '{}'"),
            (
                run("to see why", "x").prefixed("if it fails"),
                "if it fails, to see why: 'x'",
            ),
            (say("a").then(say("b")).then(run("", "x")), "a; then b; then: 'x'"),
            (as_root("on each server", "x"), "on each server, as root: 'x'"),
            (
                on_node("a", "x").prefixed("to edit it"),
                "to edit it, on node a, as root: 'x'",
            ),
            (
                on_node("a", "x").and(on_node("c", "y")).moved("a", &both),
                "on each of the nodes a, b, as root: 'x'; on node c, as root: 'y'",
            ),
        ] {
            assert_eq!(hints.to_string(), wanted);
        }
    }

    #[test]
    fn json_has_the_command_apart_from_its_text() {
        let hints: Hints = say("keep its data").and(on_node("a", "x")).and(run("then", "y"));
        let wanted = json!([
            {"text": "keep its data"},
            {"place": "node", "nodes": ["a"], "command": "x"},
            {"text": "then", "place": "local", "command": "y"},
        ]);
        assert_eq!(json!(hints), wanted);
        assert_eq!(serde_json::from_value::<Hints>(wanted).ok(), Some(hints));
    }
}
