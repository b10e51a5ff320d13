//! Output, for people and for programs.

pub mod data;
mod document;
pub mod hosts;
mod narrow;
mod prom;
pub mod sizes;
mod table;
pub mod whatif;

use upkeep::{
    Result,
    output::{self, Format},
    ui::Ui,
};
use upkeep_etcd::{Change, EtcdDiagnosis, Facts};

/// The output format.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Form {
    /// A table.
    #[default]
    Table,
    /// A table with all columns.
    Wide,
    /// JSON or YAML.
    Document(Format),
    /// Metrics for Prometheus.
    Prom,
}

impl Form {
    /// JSON or YAML, if chosen.
    pub fn document(self) -> Option<Format> {
        match self {
            Self::Document(form) => Some(form),
            _ => None,
        }
    }
}

/// Prints the status.
///
/// # Errors
/// A document that cannot be written.
pub fn show(ui: &Ui, form: Form, facts: &Facts, diagnosis: &EtcdDiagnosis) -> Result<()> {
    match form {
        Form::Table => table::show(ui, false, facts, diagnosis),
        Form::Wide => table::show(ui, true, facts, diagnosis),
        Form::Prom => ui.document(&prom::text(facts, diagnosis)),
        Form::Document(form) => ui.document(&output::document(form, &document::Document::of(facts, diagnosis))?),
    }
    Ok(())
}

/// Prints the changes since the previous status. For programs it prints the whole status.
///
/// # Errors
/// A document that cannot be written.
pub fn changes(ui: &Ui, form: Form, facts: &Facts, diagnosis: &EtcdDiagnosis, changes: &[Change]) -> Result<()> {
    match form {
        Form::Table | Form::Wide => table::changes(ui, changes),
        _ => show(ui, form, facts, diagnosis)?,
    }
    Ok(())
}
