//! Files of a node, and CNI configurations.

use serde::{Deserialize, Serialize};

/// A file or folder.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct File {
    /// Whether it is a folder.
    pub is_folder: bool,
    /// In bytes.
    pub size: u64,
    /// When it was changed, in seconds since 1970.
    pub modified: i64,
    /// Whether any user can execute it.
    pub is_executable: bool,
}

/// A file in the folder of CNI configurations.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Config {
    /// `/etc/cni/net.d/10-calico.conflist`.
    pub path: String,
    /// `name`: the network.
    pub network: String,
    /// `cniVersion`. Empty if it is missing.
    pub version: String,
    /// The plugins, in the order in which they run.
    pub plugins: Vec<Plugin>,
    /// Why the runtime cannot use the file.
    pub error: Option<String>,
}

/// A CNI plugin in a configuration.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Plugin {
    /// `type`, which is also the name of its program.
    pub kind: String,
    /// `ipam.type`.
    pub ipam: Option<String>,
    /// `bridge`: the name of its bridge.
    pub bridge: Option<String>,
    /// The plugin as JSON, without secrets.
    pub raw: String,
}
