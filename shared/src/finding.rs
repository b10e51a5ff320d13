//! What a diagnosis or a preview has found. All plugins print it in the same form.

use serde::{Deserialize, Serialize};

use crate::{hint::Hints, report::ObjRef};

const NODE: &str = "node";

/// How much a finding matters.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Severity {
    /// Good to know.
    Info,
    /// Fix it soon, or know it before the run continues.
    Warning,
    /// Something is broken now.
    Critical,
    /// The run must not start, because of a safety rule.
    Refusal,
}

impl Severity {
    /// For a list of findings, and for metrics: `WARN`.
    pub fn word(self) -> &'static str {
        match self {
            Self::Info => "INFO",
            Self::Warning => "WARN",
            Self::Critical | Self::Refusal => "CRIT",
        }
    }
}

/// A problem or a fact for the user. Its texts can come from a cluster, and are not escaped.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Finding {
    /// The documented name of its check or its kind: `Q2`, `C05`, `budget-never`.
    pub id: &'static str,
    /// How much it matters.
    pub severity: Severity,
    /// All objects that have the problem. Empty if it concerns the whole cluster.
    pub subjects: Vec<ObjRef>,
    /// The evidence names what its subjects belong to, so a screen needs no long list of them.
    #[serde(skip)]
    pub names_owners: bool,
    /// What is wrong, as a sentence without a final period.
    pub evidence: String,
    /// Settings, lines of logs, and guesses. A screen gives each a line.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub details: Vec<String>,
    /// The ID of the finding that explains this one. `None`: it is not known to be an effect.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cause: Option<&'static str>,
    /// What the user can do.
    pub hints: Hints,
}

impl Finding {
    /// A finding without subjects and hints.
    pub fn new(id: &'static str, severity: Severity, evidence: impl Into<String>) -> Self {
        Self {
            id,
            severity,
            subjects: Vec::new(),
            names_owners: false,
            evidence: evidence.into(),
            details: Vec::new(),
            cause: None,
            hints: Hints::default(),
        }
    }

    /// With [`Severity::Info`].
    pub fn info(id: &'static str, evidence: impl Into<String>) -> Self {
        Self::new(id, Severity::Info, evidence)
    }

    /// With [`Severity::Warning`].
    pub fn warning(id: &'static str, evidence: impl Into<String>) -> Self {
        Self::new(id, Severity::Warning, evidence)
    }

    /// With [`Severity::Critical`].
    pub fn critical(id: &'static str, evidence: impl Into<String>) -> Self {
        Self::new(id, Severity::Critical, evidence)
    }

    /// With [`Severity::Refusal`].
    pub fn refusal(id: &'static str, evidence: impl Into<String>) -> Self {
        Self::new(id, Severity::Refusal, evidence)
    }

    /// Sets its subjects.
    #[must_use]
    pub fn about(self, subjects: impl IntoIterator<Item = ObjRef>) -> Self {
        Self {
            subjects: subjects.into_iter().collect(),
            ..self
        }
    }

    /// Sets its subjects to the nodes with these names.
    #[must_use]
    pub fn about_nodes(self, names: impl IntoIterator<Item = impl AsRef<str>>) -> Self {
        self.about(names.into_iter().map(|name| ObjRef::cluster(NODE, name.as_ref(), "")))
    }

    /// Sets its hints.
    #[must_use]
    pub fn hint(self, hints: impl Into<Hints>) -> Self {
        Self {
            hints: hints.into(),
            ..self
        }
    }

    /// The evidence and the details in one paragraph.
    pub fn text(&self) -> String {
        [std::slice::from_ref(&self.evidence), &self.details]
            .concat()
            .join("; ")
    }

    /// The names of the nodes among its subjects.
    pub fn nodes(&self) -> impl Iterator<Item = &str> + Clone {
        let nodes = self.subjects.iter().filter(|subject| subject.kind == NODE);
        nodes.map(|node| node.name.as_str())
    }

    /// Whether this node is one of its subjects.
    pub fn is_on(&self, node: &str) -> bool {
        self.nodes().any(|name| name == node)
    }
}
