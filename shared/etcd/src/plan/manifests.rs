//! Manifests that were moved aside. Among several copies, the one that was moved last returns.

use std::{collections::BTreeSet, path::Path};

use upkeep::ui::list;

use super::{Node, Planner, Task};
use crate::facts::{MANIFESTS, Manifest, STATIC_PODS};

/// One `mv` moves its files within so many seconds.
const ONE_MOVE: u64 = 2;

impl Planner<'_> {
    pub fn put_back(&mut self, node: &Node) {
        // etcd is last: while it is missing, a second run looks for the others.
        let own = node
            .manifest()
            .filter(|manifest| manifest.folder() != MANIFESTS && !node.has_file(MANIFESTS, STATIC_PODS[0]));
        let files: Vec<String> = node
            .moved_with_it()
            .into_iter()
            .chain(own.map(|manifest| manifest.path.clone()))
            .collect();
        for copies in node
            .local
            .control_plane
            .manifests
            .values()
            .chain([&node.local.manifests])
        {
            let Some(chosen) = copies.iter().find(|copy| files.contains(&copy.path)) else {
                continue;
            };
            for other in copies
                .iter()
                .filter(|other| !other.is_outdated() && other.settings() != chosen.settings())
            {
                let differences = [("has", chosen, other), ("lacks", other, chosen)]
                    .map(|(verb, one, two)| (verb, &one.settings() - &two.settings()))
                    .into_iter()
                    .filter(|(_, settings)| !settings.is_empty())
                    .map(|(verb, settings)| format!("{verb} {}", list(settings, 5)));
                self.plan.warnings.push(format!(
                    "on node {}, {} was moved last and returns; unlike {}, it {}",
                    node.name,
                    chosen.path,
                    other.path,
                    Vec::from_iter(differences).join(", and ")
                ));
            }
        }
        for pod in node.local.control_plane.pods_aside() {
            let is_beside: bool = files
                .iter()
                .any(|file| Path::new(file).parent() == Some(Path::new(pod.folder())));
            if pod.is_system && is_beside && !files.contains(&pod.path) {
                self.plan.warnings.push(format!(
                    "on node {}, {} stays: it was not moved together with the others",
                    node.name, pod.path
                ));
            }
        }
        if !files.is_empty() {
            self.on(node, Task::PutBack(files));
        }
    }
}

impl Node {
    /// The manifests of the other static pods that the kubelet lacks.
    pub fn moved_with_it(&self) -> Vec<String> {
        let (plane, folder) = (
            &self.local.control_plane,
            self.manifest().map_or(MANIFESTS, Manifest::folder),
        );
        let missing = plane
            .manifests
            .iter()
            .filter(|(name, _)| !plane.has(name) && !self.has_file(MANIFESTS, &format!("{name}.yaml")));
        let best = missing.filter_map(|(_, copies)| {
            copies
                .iter()
                .filter(|copy| !copy.is_outdated())
                .min_by_key(|copy| copy.folder() != folder)
        });
        // A backup beside a folder in use can have pods that were removed on purpose.
        let was_the_folder: bool = folder.contains("manifests")
            || (folder.starts_with("/etc/kubernetes/") && STATIC_PODS.iter().all(|name| self.has_file(folder, name)));
        let is_whole: bool = was_the_folder && !STATIC_PODS.iter().any(|name| self.has_file(MANIFESTS, name));
        let names = self
            .local
            .folders
            .get(folder)
            .filter(|_| is_whole)
            .into_iter()
            .flat_map(|folder| folder.entries.keys());
        let extra = names.filter(|name| {
            name.ends_with(".yaml")
                && !name.starts_with("etcd")
                && !STATIC_PODS.contains(&name.as_str())
                && !self.has_file(MANIFESTS, name)
        });
        let mut others: BTreeSet<String> = extra.map(|name| format!("{folder}/{name}")).collect();
        others.extend(best.clone().flat_map(|copy| self.moved_together(copy)));
        others.into_iter().chain(best.map(|copy| copy.path.clone())).collect()
    }

    /// The pods that the same command has moved. Their folder can have other files, as after `mv manifests/* /root`.
    fn moved_together(&self, copy: &Manifest) -> Vec<String> {
        let plane = &self.local.control_plane;
        let is_together = |folder: &str, time: i64| folder == copy.folder() && time.abs_diff(copy.modified) <= ONE_MOVE;
        let is_backup: bool = plane
            .manifests
            .iter()
            .any(|(name, all)| plane.has(name) && all.iter().any(|other| is_together(other.folder(), other.modified)));
        let pods = plane
            .pods_aside()
            .filter(|pod| !is_backup && is_together(pod.folder(), pod.moved));
        pods.map(|pod| pod.path.clone()).collect()
    }
}
