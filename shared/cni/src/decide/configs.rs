//! Which CNI configuration the container runtime of a node uses.

use crate::facts::{Config, Local, Plugin};

/// The networks of Podman, CRI-O and containerd itself. They connect only pods of the same node.
const LOCAL_ONLY: [&str; 3] = ["podman", "crio", "containerd-net"];

/// Whether the runtime is CRI-O.
pub fn is_crio(local: &Local) -> bool {
    local.runtime.version.to_ascii_lowercase().starts_with("cri-o")
}

/// The configuration that new pods get: the first one. CRI-O skips invalid files; other runtimes then load nothing.
pub fn current(local: &Local) -> Option<&Config> {
    let mut configs = local.configs.iter();
    match is_crio(local) {
        true => configs.find(|config| config.error.is_none()),
        false => configs.next().filter(|config| config.error.is_none()),
    }
}

/// The plugins that connect new pods. Multus also calls those of other configurations.
pub fn used(local: &Local) -> impl Iterator<Item = &Plugin> {
    let current = current(local);
    let mut plugins = current.into_iter().flat_map(|config| &config.plugins);
    let is_multus = plugins.any(|plugin| plugin.kind.starts_with("multus"));
    let configs = local.configs.iter();
    let used = configs.filter(move |config| is_multus || current.is_some_and(|current| current.path == config.path));
    used.flat_map(|config| &config.plugins)
}

/// The name of the file, without its folder.
pub fn file(config: &Config) -> &str {
    config.path.rsplit('/').next().unwrap_or_default()
}

/// Whether its network connects only the pods of one node.
pub fn is_local_only(config: &Config) -> bool {
    LOCAL_ONLY.contains(&config.network.as_str())
}
