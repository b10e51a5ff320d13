//! Whose CNI configurations, programs and other files are on a node.

use std::{collections::BTreeSet, path::Path};

use wildmatch::WildMatch;

use super::{
    context::{Context, any, file_name},
    finds::{Evidence, Finds, describe},
};
use crate::{
    catalogue::{Entry, PLUGIN_FOLDERS, Role},
    decide::Item,
    facts::Config,
};

/// Finds the files of all entries.
pub fn find<'a>(context: &Context<'a>, finds: &mut Finds<'a>) {
    let local = context.local;
    for config in &local.configs {
        let owners = config_owners(context, config);
        finds.add(owners, Evidence::Exact, Item::Config(config.path.clone()));
    }
    let programs = local.plugin_files.iter().flatten();
    // The catalogue can name a program, which then is in both.
    let others: BTreeSet<&String> = local.files.iter().chain(programs).map(|(path, _)| path).collect();
    let others = others.into_iter();
    for path in others.filter(|path| !local.configs.iter().any(|config| config.path == **path)) {
        let item = || Item::File(path.clone());
        let (folder, name) = path.rsplit_once('/').unwrap_or_default();
        let is_folder = |other: &str| other.trim_end_matches('/') == folder;
        let is_in_configs = is_folder(&local.runtime.config_folder);
        if is_in_configs && renamed(context, finds, path).is_some() {
            continue;
        }
        let is_in_plugins = match local.runtime.plugin_folders.as_slice() {
            [] => PLUGIN_FOLDERS.contains(&folder),
            named => named.iter().any(|other| is_folder(other)),
        };
        let owners = context.owners(|entry| {
            let mut files = entry.files.iter();
            files.any(|pattern| covers(pattern, path)) || is_in_configs && any(&entry.configs, name)
        });
        if let Some(owner) = owners.first()
            && let Some(config) = other_user(context, path, owner)
        {
            let why = format!("the CNI configuration {} reserves addresses there", config.path);
            finds.lookalike(owner, Evidence::Common, describe(&item()), why);
        } else if !owners.is_empty() {
            finds.add(owners, Evidence::Exact, item());
        } else if is_in_plugins {
            let owners = context.owners(|entry| entry.plugins.iter().any(|plugin| plugin == name));
            finds.add(owners, Evidence::Common, item());
        }
    }
}

/// Adds a configuration that a CNI has renamed. Nothing if it is another file. It gets its name back only if that cannot
/// take new pods away from a working CNI.
fn renamed<'a>(context: &Context<'a>, finds: &mut Finds<'a>, path: &str) -> Option<()> {
    let (entry, original) = context
        .cnis()
        .find_map(|entry| Some((entry, path.strip_suffix(entry.renames.as_ref()?)?)))?;
    let mut others = context.local.configs.iter().filter(|config| {
        config_owners(context, config)
            .iter()
            .all(|owner| owner.name != entry.name)
    });
    let writer = context.cnis().find(|other| any(&other.configs, file_name(original)));
    let is_removed = |other: &&Entry| context.agents(other).next().is_none() && !context.is_running(other);
    let file = Item::File(path.to_owned());
    if context.local.files.contains_key(original) {
        finds.add(vec![entry], Evidence::Exact, file);
    } else if let Some(other) = context
        .owners(|other| other.role == Role::Foreign && any(&other.configs, file_name(original)))
        .first()
    {
        finds.lookalike(
            entry,
            Evidence::Common,
            describe(&file),
            format!(
                "pods would start in a network of {}, which ends at the node",
                other.title
            ),
        );
    } else if let Some(other) = writer.filter(is_removed) {
        finds.lookalike(
            entry,
            Evidence::Common,
            describe(&file),
            format!("it belongs to {}, which is not installed", other.title),
        );
        finds.add(vec![other], Evidence::Exact, file);
    } else if let Some(first) = others.next().filter(|first| original < first.path.as_str()) {
        finds.lookalike(
            entry,
            Evidence::Common,
            describe(&file),
            format!("with its old name, it would come before {}", first.path),
        );
    } else {
        finds.add(
            vec![entry],
            Evidence::Exact,
            Item::Renamed(path.to_owned(), original.to_owned()),
        );
    }
    Some(())
}

/// The configuration of another CNI than `owner` that uses this folder of the plugin `host-local`. The folder has the name
/// of the network, and the successor of a CNI can keep that name.
fn other_user<'a>(context: &Context<'a>, path: &str, owner: &Entry) -> Option<&'a Config> {
    let network = path.strip_prefix("/var/lib/cni/networks/")?;
    context.local.configs.iter().find(|config| {
        let mut ipams = config.plugins.iter().filter_map(|plugin| plugin.ipam.as_deref());
        config.network == network
            && ipams.any(|ipam| ipam == "host-local")
            && config_owners(context, config)
                .iter()
                .all(|entry| entry.name != owner.name)
    })
}

/// The entries that a CNI configuration can belong to. Its plugins decide; users can choose the name of the file.
pub fn config_owners<'a>(context: &Context<'a>, config: &Config) -> Vec<&'a Entry> {
    let is_named = |entry: &Entry| any(&entry.configs, file_name(&config.path));
    let calls = |entry: &Entry| config.plugins.iter().any(|plugin| entry.plugins.contains(&plugin.kind));
    let callers = context.owners(calls);
    // Cilium can add its plugin to those of another CNI. Then the file has its name.
    let both: Vec<&Entry> = callers.iter().copied().filter(|entry| is_named(entry)).collect();
    match (callers.is_empty(), both.is_empty()) {
        (true, _) => context.owners(is_named),
        (false, true) => callers,
        (false, false) => both,
    }
}

/// Whether a folder contains files of a program that is no CNI: Tetragon can write its log into the folder of Cilium.
pub fn has_foreign(context: &Context<'_>, folder: &str) -> bool {
    let mut files = context
        .local
        .files
        .keys()
        .filter(|path| Path::new(path).starts_with(folder));
    files.any(|path| {
        let owners = context.owners(|entry| entry.files.iter().any(|pattern| covers(pattern, path)));
        owners.iter().any(|entry| entry.role == Role::Foreign)
    })
}

/// Whether a pattern such as `/opt/cni/bin/weave-plugin-*` matches a path. As in a shell, `*` matches no `/`.
fn covers(pattern: &str, path: &str) -> bool {
    if !pattern.contains('*') {
        return pattern.trim_end_matches('/') == path;
    }
    let (patterns, parts) = (pattern.split('/'), path.split('/'));
    patterns.clone().count() == parts.clone().count()
        && patterns
            .zip(parts)
            .all(|(pattern, part)| WildMatch::new(pattern).matches(part))
}

#[cfg(test)]
mod tests {
    use super::covers;

    #[test]
    fn a_star_matches_a_part_of_one_name() {
        assert!(covers("/opt/cni/bin/weave-plugin-*", "/opt/cni/bin/weave-plugin-2.8.1"));
        assert!(!covers("/opt/cni/bin/weave-plugin-*", "/opt/cni/bin/weave-plugin-x/y"));
        assert!(!covers("/opt/cni/bin/weave-plugin-*", "/opt/cni/bin/weave-net"));
        assert!(covers("/run/calico", "/run/calico"));
        assert!(!covers("/run/calico", "/run/calico/bird.ctl"));
    }
}
