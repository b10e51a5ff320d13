//! Writes the state of nodes into the folder of a run.

use std::collections::BTreeSet;

use upkeep::{Result, backup::Backup};

use super::node::NodeBackup;

/// File systems allow 255 bytes, and the endings need some of them.
const LONGEST: usize = 200;

/// Writes `NAME.state.gz`, the state of the network, and `NAME.files.tar.gz`, the files of the CNI if there are any.
///
/// # Errors
/// A file cannot be written. Then the node must not be changed.
pub fn write(backup: &Backup, name: &str, saved: &NodeBackup) -> Result<()> {
    backup.prepare()?;
    let files = [("state.gz", &saved.state), ("files.tar.gz", &saved.files)];
    for (ending, content) in files.into_iter().filter(|(_, content)| !content.is_empty()) {
        backup.save_file(&format!("{name}.{ending}"), content)?;
    }
    Ok(())
}

/// A beginning of file names for each node, each a different one. The names of nodes can come from anywhere.
pub fn names<'a>(nodes: impl IntoIterator<Item = &'a str>) -> Vec<String> {
    let mut used = BTreeSet::new();
    let names = nodes.into_iter().map(|node| {
        let is_special = |c: char| !c.is_ascii_alphanumeric() && !matches!(c, '-' | '.' | '_');
        let short: String = node.chars().take(LONGEST).collect();
        let plain = short.replace(is_special, "_");
        // No hidden files.
        let plain = match plain.trim_start_matches('.') {
            "" => "node",
            plain => plain,
        };
        // Some file systems ignore the case.
        let mut candidates = (1..).map(|number| match number {
            1 => plain.to_owned(),
            number => format!("{plain}-{number}"),
        });
        let name = candidates.find(|name| used.insert(name.to_ascii_lowercase()));
        name.unwrap_or_default()
    });
    names.collect()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn each_node_has_its_own_files() {
        let long = "x".repeat(300);
        let nodes = ["cp1", "a/b", "a_b", "CP1", "../../etc", "", ".x", &long];
        let names = names(nodes);
        assert_eq!(names[..7], ["cp1", "a_b", "a_b-2", "CP1-2", "_.._etc", "node", "x"]);
        assert_eq!(names[7].len(), LONGEST);
    }
}
