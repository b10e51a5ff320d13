//! The CNI configuration that comes before all others while sandboxes are removed.

use serde_json::{Value, json};

use crate::{
    decide::plan::{Batch, Tool},
    facts::Local,
};

/// Runtimes use the first file, and `+` comes before letters and digits.
const FILE: &str = "+kubectl-upkeep.conflist";

/// Shared plugins that create something outside of the sandbox, and what the runtime has to tell them so that they
/// delete it. They need no agent. `firewall` is missing: it needs the saved result.
const CHAINED: [(&str, &str); 3] = [
    ("portmap", "portMappings"),
    ("bandwidth", "bandwidth"),
    ("tuning", "mac"),
];

/// The path of the file.
pub fn path(local: &Local) -> String {
    format!("{}/{FILE}", local.runtime.config_folder)
}

/// Writes the file for the sandboxes of a network. The names of what shared plugins have created contain the network.
pub fn write(local: &Local, network: &str) -> Batch {
    // The plugin reads this result only when a pod starts, and then fails. Otherwise, CRI-O would start pods with the
    // address 127.0.0.1, which nothing restarts later.
    let mut plugins = vec![json!({"type": "loopback", "prevResult": {"ips": "none"}})];
    plugins.extend(chained(local, network));
    let stand_in = json!({
        // Since 0.4.0, runtimes read the saved result first, and fail if it is damaged.
        "cniVersion": "0.3.1",
        "name": network,
        "kubectl-upkeep": mark(network),
        "plugins": plugins,
    });
    Batch::new(Tool::Write, format!("{}\n{stand_in}\n", path(local)))
}

/// Waits until the runtime uses the file. Only containerd shows its configurations. CRI-O reads them when they change.
pub fn load(local: &Local, network: &str) -> Batch {
    let runtime = &local.runtime;
    let text = match runtime.version.starts_with("containerd") {
        true => mark(network),
        false => String::new(),
    };
    // dockershim and cri-dockerd read the folder every 5 seconds, and show nothing.
    let wait = if runtime.version.starts_with("docker") {
        "6\n"
    } else {
        ""
    };
    Batch::new(Tool::Load, format!("{}\n{text}\n{wait}", runtime.config_folder))
}

/// Tells what the file is for. Spaces end the name of the network, so no other mark contains it.
fn mark(network: &str) -> String {
    format!("removes the sandboxes of {network} and is deleted after that")
}

/// The shared plugins of a network: as its configuration has them, or else by their names in a saved result.
fn chained(local: &Local, network: &str) -> Vec<Value> {
    let configs = local.configs.iter().filter(|config| config.network == network);
    let configured: Vec<_> = configs.flat_map(|config| &config.plugins).collect();
    let results = local.cache.iter().filter(|result| result.network == network);
    let saved: Vec<&String> = results.flat_map(|result| &result.plugins).collect();
    let plugins = CHAINED.into_iter().filter_map(|(kind, capability)| {
        let configured = configured.iter().find(|plugin| plugin.kind == kind);
        let configured = configured.and_then(|plugin| serde_json::from_str(&plugin.raw).ok());
        let is_saved = saved.iter().any(|plugin| *plugin == kind);
        let by_name = || is_saved.then(|| json!({"type": kind, "capabilities": {capability: true}}));
        // A missing program would stop the removal of each sandbox.
        configured.or_else(by_name).filter(|_| has_plugin(local, kind))
    });
    plugins.collect()
}

/// Whether the runtime finds the program of a plugin. CRI-O does not tell where it looks.
pub fn has_plugin(local: &Local, name: &str) -> bool {
    let file = local.plugin_file(name);
    local.plugin_files.is_none() || file.is_some_and(|(_, file)| file.is_executable)
}
