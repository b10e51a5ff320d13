//! The rules of `modprobe.d` that keep a module from loading.

use std::collections::BTreeMap;

use upkeep::ui::quoted;

use crate::facts::HostFacts;

const OWN_FOLDER: &str = "/etc/modprobe.d";

/// The lines of one file that forbid a module.
pub struct Ban<'a> {
    file: &'a str,
    lines: Vec<usize>,
}

pub fn bans<'a>(host: &'a HostFacts, module: &str) -> Vec<Ban<'a>> {
    let mut files: BTreeMap<&str, &(String, String)> = BTreeMap::new();
    for entry in &host.modprobe_files {
        files.entry(name(&entry.0)).or_insert(entry);
    }
    let each = files.into_values().map(|(file, text)| {
        let lines = text.lines().zip(1..).filter(|(text, _)| forbids(text, module));
        Ban {
            file,
            lines: lines.map(|(_, line)| line).collect(),
        }
    });
    each.filter(|ban| !ban.lines.is_empty()).collect()
}

fn name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

/// modprobe itself loads a blacklisted module, but no boot does. Another command of `install` can load it.
fn forbids(rule: &str, module: &str) -> bool {
    let is_meant = |named: &str| named.replace('-', "_") == module;
    match Vec::from_iter(rule.split_whitespace())[..] {
        ["blacklist", named, ..] => is_meant(named),
        ["install", named, program, ..] => is_meant(named) && ["true", "false"].contains(&name(program)),
        _ => false,
    }
}

impl Ban<'_> {
    pub fn text(&self) -> String {
        format!("{}:{} keeps it from loading", self.file, self.lines[0])
    }

    /// A file of a package is hidden by a copy, because an update would undo an edit.
    pub fn command(&self) -> String {
        let edits: String = Vec::from_iter(self.lines.iter().map(|line| format!("{line}s/^/#/"))).join(";");
        let own: String = format!("{OWN_FOLDER}/{}", name(self.file));
        match self.file == own {
            true => format!("sed -i.bak \"{edits}\" {}", quoted(self.file)),
            false => format!("sed \"{edits}\" {} >{}", quoted(self.file), quoted(&own)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_rules_that_modprobe_obeys_are_blamed() {
        let (own, packaged) = ("/etc/modprobe.d/a.conf", "/lib/modprobe.d/a.conf");
        for (files, wanted) in [
            (
                vec![(own, "install br_netfilter /bin/true\n#\n blacklist\tbr-netfilter")],
                vec![r#"sed -i.bak "1s/^/#/;3s/^/#/" /etc/modprobe.d/a.conf"#],
            ),
            (
                vec![(packaged, "blacklist br_netfilter")],
                vec![r#"sed "1s/^/#/" /lib/modprobe.d/a.conf >/etc/modprobe.d/a.conf"#],
            ),
            (vec![(own, ""), (packaged, "blacklist br_netfilter")], vec![]),
            (vec![(own, "#blacklist br_netfilter\nblacklist br_netfilter2")], vec![]),
            (
                vec![(own, "install br_netfilter /sbin/modprobe -i br_netfilter")],
                vec![],
            ),
        ] {
            let host = HostFacts {
                modprobe_files: Vec::from_iter(files.iter().map(|&(file, text)| (file.to_owned(), text.to_owned()))),
                ..HostFacts::default()
            };
            let commands: Vec<String> = bans(&host, "br_netfilter").iter().map(Ban::command).collect();
            assert_eq!(commands, wanted, "{files:?}");
        }
    }
}
