//! CNI configurations, programs, other files, and saved results of CNI calls.

use std::path::Path;

use super::{Batch, Plan, Tool};
use crate::decide::{
    Claim, Item,
    claim::{Context, has_foreign, old_results},
};

/// Deletes files and folders, and the results of sandboxes that do not exist any more.
///
/// Folders in which something is mounted are only unmounted. The next round deletes them: where an unmount fails, a deletion
/// would reach into the other file system.
pub fn plan(context: &Context<'_>, claims: &[&Claim], plan: &mut Plan) {
    let claimed = claims.iter().filter_map(|claim| match &claim.item {
        Item::Config(path) | Item::File(path) if !is_shared(context, path) => Some(path.as_str()),
        _ => None,
    });
    let claimed: Vec<&str> = claimed.collect();
    let real_paths = &context.local.real_paths;
    let contains = |path: &str, mount: &str| is_in(real_paths.get(path).map_or(path, String::as_str), mount);
    let mounts = context.local.mount_points.iter().map(String::as_str);
    let mut mounts: Vec<&str> = mounts
        .filter(|mount| claimed.iter().any(|path| contains(path, mount)))
        .collect();
    // A folder comes after what it contains.
    mounts.sort_unstable_by(|a, b| b.cmp(a));
    let is_mounted = |path: &str| mounts.iter().any(|mount| contains(path, mount));
    let files = claimed.iter().copied().filter(|path| !is_mounted(path));

    let results = old_results(context).into_iter();
    let results = results.filter(|(cni, _)| claims.iter().any(|claim| claim.cni == *cni));
    let results = results.map(|(_, result)| result.path.as_str());

    plan.remove.extend(paths(Tool::Unmount, mounts.iter().copied()));
    plan.remove.extend(paths(Tool::Delete, files.chain(results)));
    let renamed = claims.iter().filter_map(|claim| match &claim.item {
        Item::Renamed(path, original) => Some([path.as_str(), original.as_str()]),
        _ => None,
    });
    plan.remove.extend(paths(Tool::Rename, renamed.flatten()));
}

/// Whether a path is the folder, or in it.
fn is_in(folder: &str, path: &str) -> bool {
    Path::new(path).starts_with(folder)
}

/// Whether others use a folder, or one in it. The catalogue refuses the usual folders of all CNIs, but runtimes can have
/// others.
pub fn is_shared(context: &Context<'_>, path: &str) -> bool {
    let runtime = &context.local.runtime;
    let mut plugin_folders = runtime.plugin_folders.iter();
    is_in(path, &runtime.config_folder)
        || plugin_folders.any(|folder| is_in(path, folder))
        || has_foreign(context, path)
}

/// Paths for a tool that reads a zero byte after each. Nothing without paths. Only complete ones: `..` could lead to files of
/// others.
pub fn paths<'a>(tool: Tool, paths: impl Iterator<Item = &'a str>) -> Option<Batch> {
    let is_complete = |path: &&str| path.starts_with('/') && !path.split('/').any(|part| part == "..");
    let input: String = paths.filter(is_complete).flat_map(|path| [path, "\0"]).collect();
    (!input.is_empty()).then(|| Batch::new(tool, input))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;
    use crate::{
        catalogue::Catalogue,
        decide::claim,
        facts::{CachedResult, Cluster, File, Local, Runtime, Sandbox},
    };

    const CONFIG: &str = "/etc/cni/net.d/10-calico.conflist";

    /// A node on which Calico has these files.
    fn node(files: &[&str]) -> Local {
        let files = files.iter().map(|path| ((*path).to_owned(), File::default()));
        Local {
            files: files.collect(),
            runtime: Runtime {
                version: "containerd 1.7.27".to_owned(),
                config_folder: "/etc/cni/net.d".to_owned(),
                plugin_folders: vec!["/opt/cni/bin".to_owned()],
                ..Runtime::default()
            },
            ..Local::default()
        }
    }

    /// What the removal of Calico unmounts and deletes.
    fn without_calico(local: &Local) -> (Vec<String>, Vec<String>) {
        without("calico", local)
    }

    fn without(cni: &str, local: &Local) -> (Vec<String>, Vec<String>) {
        let (cluster, catalogue) = (Cluster::default(), Catalogue::built_in().unwrap());
        let (mut claims, _) = claim::claims(local, &cluster, &catalogue);
        claims.retain(|claim| claim.cni == cni);
        let claims: Vec<&Claim> = claims.iter().collect();
        let mut found = Plan::default();
        plan(&Context::new(local, &cluster, &catalogue), &claims, &mut found);
        assert!(found.switch_off.is_empty());
        let of = |tool: Tool| {
            let batches = found.remove.iter().filter(|batch| batch.tool == tool);
            let paths = batches.flat_map(|batch| batch.input.split_inclusive(|byte| *byte == 0));
            let paths = paths.map(|path| String::from_utf8(path.strip_suffix(b"\0").unwrap().to_vec()).unwrap());
            paths.collect::<Vec<_>>()
        };
        (of(Tool::Unmount), of(Tool::Delete))
    }

    #[test]
    fn only_complete_paths_are_deleted() {
        let batch = paths(Tool::Delete, ["a", "-f", "/a/../b", "/a..b"].into_iter());
        assert_eq!(batch.unwrap().input, b"/a..b\0");
    }

    #[test]
    fn folders_of_all_cnis_stay() {
        let files = [
            "/etc/cni/net.d",
            CONFIG,
            "/opt/cni/bin",
            "/opt/cni/bin/calico",
            "/opt/cni/bin/portmap",
            "/var/lib/calico",
        ];
        let mut local = node(&files);
        let wanted = [CONFIG, "/opt/cni/bin/calico", "/var/lib/calico"];
        assert_eq!(without_calico(&local).1, wanted);
        // A runtime that reads its configurations from a folder of Calico.
        local.runtime.config_folder = "/var/lib/calico/net.d".to_owned();
        assert!(!without_calico(&local).1.contains(&"/var/lib/calico".to_owned()));
    }

    #[test]
    fn a_folder_with_files_of_another_program_stays() {
        let files = ["/run/cilium", "/run/cilium/tetragon", "/var/lib/cilium"];
        assert_eq!(without("cilium", &node(&files)).1, ["/var/lib/cilium"]);
        let files = ["/run/cilium", "/var/lib/cilium"];
        assert_eq!(without("cilium", &node(&files)).1, files);
    }

    #[test]
    fn a_folder_is_unmounted_before_it_is_deleted() {
        let mut local = node(&["/run/calico", "/var/lib/calico"]);
        let mounts = [
            "/",
            "/run",
            "/run/calico/cgroup",
            "/run/calico/cgroup/a",
            "/run/calico2",
        ];
        local.mount_points = mounts.map(str::to_owned).to_vec();
        let (unmounted, deleted) = without_calico(&local);
        assert_eq!(unmounted, ["/run/calico/cgroup/a", "/run/calico/cgroup"]);
        assert_eq!(deleted, ["/var/lib/calico"]);

        local.mount_points.truncate(2);
        let (unmounted, deleted) = without_calico(&local);
        assert!(unmounted.is_empty());
        assert_eq!(deleted, ["/run/calico", "/var/lib/calico"]);
    }

    #[test]
    fn results_of_removed_sandboxes_are_deleted() {
        let result = |plugin: &str, file: &str, sandbox: &str| CachedResult {
            path: format!("/var/lib/cni/results/{file}"),
            sandbox: sandbox.to_owned(),
            plugins: vec![plugin.to_owned()],
            ..CachedResult::default()
        };
        let mut local = node(&["/var/lib/calico"]);
        local.runtime.sandboxes = vec![Sandbox {
            id: "0123".to_owned(),
            ..Sandbox::default()
        }];
        local.cache = vec![
            result("calico", "net-4567-eth0", "4567"),
            result("calico", "net-0123-eth0", "0123"),
            // The link is `my-link`.
            result("calico", "net-0123-my-link", "my"),
            result("flannel", "net-89ab-eth0", "89ab"),
            // This would be the folder.
            result("calico", "", ""),
        ];
        let old = "/var/lib/cni/results/net-4567-eth0";
        assert_eq!(without_calico(&local).1, ["/var/lib/calico", old]);
        let why = "no response in 5 seconds".to_owned();
        local.unread.insert("crictl pods -o json".to_owned(), why);
        assert_eq!(without_calico(&local).1, ["/var/lib/calico"]);
    }
}
