//! The descriptions of the checks of a plugin, for `explain`, completion, `--only` and `--skip`.

use serde::{Deserialize, Serialize};

use crate::{
    Error, Exit, Result,
    output::{Format, document},
    ui::Ui,
};

/// One check.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Check {
    /// `Q1`.
    pub id: String,
    /// The problem in a few words.
    pub title: String,
    /// The verdicts and the states of members that come from it: `AT RISK`, `Down`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub shown_as: Vec<String>,
    /// The levels of its findings: `INFO, WARN`.
    pub levels: String,
    /// When it reports a finding, and why that matters.
    pub meaning: String,
    /// How to fix the problem.
    pub fix: String,
    /// The documentation or the issue behind it.
    pub sources: Vec<String>,
}

/// A list of [`Check`] in YAML.
#[derive(Debug, Clone, Copy)]
pub struct Checks(pub &'static str);

impl Checks {
    /// # Errors
    /// Never: the tests read the same data.
    pub fn all(self) -> Result<Vec<Check>> {
        serde_yaml::from_str(self.0)
            .map_err(|error| Error::failed("cannot read the descriptions of the checks").caused_by(error))
    }

    /// The IDs, without parsing the rest: every command line needs them.
    pub fn ids(self) -> impl Iterator<Item = &'static str> {
        self.0.lines().filter_map(|line| line.strip_prefix("- id: "))
    }
}

/// Prints a line for each check.
///
/// # Errors
/// A document that cannot be written.
pub fn list(ui: &Ui, format: Format, checks: &[Check]) -> Result<Exit> {
    let cells = |check: &Check| vec![check.id.clone(), check.levels.clone(), check.title.clone()];
    match format.is_document() {
        true => ui.document(&document(format, &checks)?),
        false => ui.data(&ui.table(&["CHECK", "LEVELS", "PROBLEM"], checks.iter().map(cells).collect())),
    }
    Ok(Exit::Done)
}

/// Prints the description of a check.
///
/// # Errors
/// A document that cannot be written.
pub fn explain(ui: &Ui, format: Format, check: &Check) -> Result<Exit> {
    if format.is_document() {
        ui.document(&document(format, check)?);
        return Ok(Exit::Done);
    }
    let styles = ui.out_styles();
    ui.data(&format!(
        "{}  {} ({})",
        styles.accent(&check.id),
        check.title,
        check.levels
    ));
    ui.data("");
    ui.prose(&check.meaning);
    ui.data("");
    ui.prose(&format!("{} {}", styles.accent("fix:"), check.fix));
    ui.data("");
    check.sources.iter().for_each(|source| ui.data(&styles.dim(source)));
    Ok(Exit::Done)
}
