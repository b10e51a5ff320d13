//! How many members a cluster of each size can lose.

use serde::Serialize;
use upkeep::{Exit, Result, output, ui::Ui};
use upkeep_etcd::quorum::{quorum, tolerance};

use super::Form;

/// Prints how many members a cluster of each size can lose.
///
/// # Errors
/// A document that cannot be written.
pub fn print(ui: &Ui, form: Option<Form>) -> Result<Exit> {
    let sizes: Vec<Size> = (1..=9)
        .map(|voters| Size {
            voters,
            quorum: quorum(voters),
            can_lose: tolerance(voters),
        })
        .collect();
    if let Some(form) = form.and_then(Form::document) {
        ui.document(&output::document(form, &sizes)?);
        return Ok(Exit::Done);
    }
    let cells = |size: &Size| {
        let word = match size.voters {
            1 => "no redundancy",
            2 => "worse than one: either failure stops writes",
            3 | 5 | 7 => "",
            9 => "each write waits for five",
            _ => "as safe as one less",
        };
        vec![
            size.voters.to_string(),
            size.quorum.to_string(),
            size.can_lose.to_string(),
            word.to_owned(),
        ]
    };
    ui.data(&ui.table(&["VOTERS", "NEED", "CAN LOSE", ""], sizes.iter().map(cells).collect()));
    Ok(Exit::Done)
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Size {
    voters: usize,
    quorum: usize,
    can_lose: usize,
}
