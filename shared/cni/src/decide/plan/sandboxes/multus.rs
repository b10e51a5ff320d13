//! The default network of Multus. Multus itself connects no pod: it calls the plugin of another CNI.

use std::slice;

use serde_json::Value;

use crate::{decide::target::Target, facts::Config};

/// Whether a configuration is that of Multus, and names a CNI as the default network.
pub fn calls(config: &Config, target: &Target<'_>) -> bool {
    let plugins = config.plugins.iter();
    let mut plugins = plugins.filter_map(|plugin| serde_json::from_str::<Value>(&plugin.raw).ok());
    plugins.any(|plugin| match plugin["clusterNetwork"].as_str() {
        // The name of a network, or the path of its configuration. Then Multus ignores `delegates`.
        Some(network) if !network.is_empty() => {
            let file = network.rsplit('/').next().unwrap_or_default();
            target.entries().any(|entry| {
                let mut networks = entry.networks.iter();
                networks.any(|own| own == network) || entry.configs.iter().any(|pattern| pattern.matches(file))
            })
        }
        _ => {
            let delegates = plugin["delegates"].as_array().into_iter().flatten();
            // Each is a plugin or a list of plugins.
            let mut called = delegates.flat_map(|delegate| match delegate["plugins"].as_array() {
                Some(list) => list.as_slice(),
                None => slice::from_ref(delegate),
            });
            called.any(|plugin| {
                let mut plugins = target.entries().flat_map(|entry| &entry.plugins);
                plugins.any(|own| plugin["type"] == own.as_str())
            })
        }
    })
}
