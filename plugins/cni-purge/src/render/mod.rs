//! Output, for people and for programs.

pub mod doctor;
pub mod explain;
mod items;
pub mod list;
mod matrix;
pub mod purge;

use upkeep::ui::{Ui, escape};

use crate::decide::unread::Unread;

/// Prints what could not be read, below the result.
fn unread(ui: &Ui, unread: &[Unread]) {
    let styles = ui.out_styles();
    if !unread.is_empty() {
        ui.data("");
    }
    for one in unread {
        let message = format!("{} {}", styles.warn("not read:"), escape(&one.evidence));
        ui.prose(&styles.with_hint(&message, &one.hint));
    }
}
