//! Reads the hints of a screen, where each command has a line of its own.

/// The screen with each hint in one line, as the JSON output words it: `hint: to see why: 'kubectl get pods'; then wait`.
pub fn folded(screen: &str) -> String {
    read(screen).0
}

/// The commands of its hints, as a user would copy them.
pub fn commands(screen: &str) -> Vec<String> {
    read(screen).1
}

fn read(screen: &str) -> (String, Vec<String>) {
    let (mut lines, mut commands): (Vec<String>, Vec<String>) = (Vec::new(), Vec::new());
    // The indentation of the open hint, and whether its last line was a command.
    let (mut hint, mut is_after_command): (Option<usize>, bool) = (None, false);
    for line in chains_joined(screen) {
        let (text, indent) = (line.trim_start(), line.len() - line.trim_start().len());
        let depth: Option<usize> = hint.and_then(|hint| indent.checked_sub(hint));
        let was_command: bool = std::mem::take(&mut is_after_command);
        match (lines.last_mut(), depth) {
            (Some(last), Some(4)) if last.ends_with(':') => {
                let is_bare: bool = text.contains('\'') && !last.ends_with("as root:");
                let words: &str = last
                    .strip_suffix(" run:")
                    .filter(|words| words.ends_with([':', ';', ' ', ']', ')']))
                    .unwrap_or(last);
                *last = match (words.len() < last.len(), is_bare) {
                    (_, true) => format!("{words} {text}"),
                    (true, false) => format!("{words} run '{text}'"),
                    (false, false) => format!("{words} '{text}'"),
                };
                commands.push(text.to_owned());
                is_after_command = true;
            }
            (Some(last), Some(2)) if was_command => *last += &format!("; {text}"),
            _ => {
                hint = ["hint: ", "by hand ", "evict-user "]
                    .iter()
                    .any(|label| text.starts_with(label))
                    .then_some(indent);
                lines.push(line);
            }
        }
    }
    (lines.join("\n"), commands)
}

fn chains_joined(screen: &str) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for line in screen.split('\n') {
        match lines.last_mut().filter(|last| last.ends_with(" &&")) {
            Some(last) => *last += &format!(" {}", line.trim_start()),
            None => lines.push(line.to_owned()),
        }
    }
    lines
}
