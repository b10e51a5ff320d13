//! Tables that fit the terminal, which would otherwise break their lines inside words. Programs get one line per row.

use textwrap::core::display_width;

use super::{Ui, broken};
use crate::output::table;

/// The blanks between two columns.
const GAP: usize = 3;
/// A narrower column of prose is hard to read.
const NARROWEST: usize = 20;

impl Ui {
    /// Prints a numbered list to stderr, escaped.
    pub fn steps(&self, steps: impl Iterator<Item = String>) {
        for (number, step) in steps.enumerate() {
            let text = super::escape(&step);
            let text = if self.can_redraw() {
                super::broken(&text, self.width().saturating_sub(5))
            } else {
                text
            };
            self.status(&format!(
                "{:>3}. {}",
                number + 1,
                text.lines().map(str::trim).collect::<Vec<&str>>().join("\n     ")
            ));
        }
    }

    /// The text of a table for stdout.
    pub fn table(&self, headers: &[&str], rows: Vec<Vec<String>>) -> String {
        fitted(headers, rows, self.is_stdout_tty().then(|| self.width()))
    }

    /// The text of a table for stderr.
    pub fn status_table(&self, headers: &[&str], rows: Vec<Vec<String>>) -> String {
        fitted(headers, rows, self.inner.env.stderr_tty.then(|| self.width()))
    }
}

/// The last column continues in the next lines. If that is not enough, columns move below their row.
fn fitted(headers: &[&str], rows: Vec<Vec<String>>, width: Option<usize>) -> String {
    let Some(width) = width else {
        return table(headers, rows);
    };
    let (mut kept, mut used) = (0, 0);
    for (column, header) in headers.iter().enumerate() {
        let cells = rows.iter().filter_map(|row| row.get(column));
        let widest = cells.map(|cell| display_width(cell)).fold(header.len(), usize::max);
        if column > 0 && used + widest > width {
            break;
        }
        (kept, used) = (column + 1, used + widest + GAP);
    }
    if kept == headers.len() {
        return table(headers, rows);
    }
    let room = width.saturating_sub(used);
    let wrapped = (kept + 1 == headers.len()).then(|| wrap_last(&rows, room)).flatten();
    match wrapped {
        Some(lines) => table(headers, lines),
        None => move_below(headers, &rows, kept, width),
    }
}

/// Nothing if the last column needs more than `room`.
fn wrap_last(rows: &[Vec<String>], room: usize) -> Option<Vec<Vec<String>>> {
    let mut lines: Vec<Vec<String>> = Vec::new();
    for row in rows {
        let (last, others) = row.split_last()?;
        let mut others = others.to_vec();
        for part in broken(last, room + 1).split('\n') {
            if room < display_width(part).max(NARROWEST) {
                return None;
            }
            lines.push(others.iter_mut().map(std::mem::take).chain([part.to_owned()]).collect());
        }
    }
    Some(lines)
}

fn move_below(headers: &[&str], rows: &[Vec<String>], kept: usize, width: usize) -> String {
    let left = rows.iter().map(|row| row.iter().take(kept).cloned().collect());
    let left = table(&headers[..kept], left.collect());
    let mut left = left.split('\n').map(str::to_owned);
    let mut lines: Vec<String> = left.next().into_iter().collect();
    for (line, row) in left.zip(rows) {
        lines.push(line);
        let moved = headers.iter().zip(row).skip(kept).filter(|(_, cell)| !cell.is_empty());
        lines.extend(moved.map(|(header, cell)| broken(&format!("  {}: {cell}", header.to_lowercase()), width)));
    }
    lines.join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_word_is_broken() {
        let row = ["web-0", "proven impossible: no other node"].map(str::to_owned);
        let at = |width: Option<usize>| fitted(&["POD", "ROOM"], vec![row.to_vec()], width);
        assert_eq!(at(None), "POD     ROOM\nweb-0   proven impossible: no other node");
        assert_eq!(at(Some(40)), at(None));
        assert_eq!(
            at(Some(39)),
            "POD     ROOM\nweb-0   proven impossible: no other\n        node"
        );
        assert_eq!(at(Some(27)), "POD\nweb-0\n  room: proven impossible:\n  no other node");
    }
}
