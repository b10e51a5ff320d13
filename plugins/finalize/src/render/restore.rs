//! One line for each object of `restore`.

use upkeep::ui::escape;

use crate::restore::Change;

/// Before anything is changed.
pub fn planned(name: &str, change: &Change) -> String {
    let name = escape(name);
    match change {
        Change::None => format!("{name} unchanged"),
        Change::NameTaken => format!("{name} is another object now; restore does not change it"),
        Change::Create(_) => format!("{name} does not exist, and will be created"),
        Change::Replace(_) => format!("{name} has changed, and will be restored"),
    }
}

pub fn done(name: &str, change: &Change, dry_run: bool) -> String {
    let what = match change {
        Change::Create(_) => "created",
        _ => "restored",
    };
    let suffix = if dry_run { " (dry run)" } else { "" };
    format!("{} {what}{suffix}", escape(name))
}
