//! The programs of CNI plugins, and their versions.

use serde::{Deserialize, Serialize};

use super::{File, Local, Plugin};

/// What a CNI plugin answers to `CNI_COMMAND=VERSION`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PluginVersion {
    /// Why it cannot run.
    pub error: Option<String>,
    /// The versions of the CNI specification that it supports. Empty if they are unknown.
    pub supported: Vec<String>,
    /// Its own version, if it prints one: `v3.28.0`.
    pub own: Option<String>,
}

impl Plugin {
    /// The names of the programs that it needs.
    pub fn programs(&self) -> impl Iterator<Item = &str> {
        let ipam = self.ipam.as_deref().filter(|ipam| !ipam.is_empty());
        std::iter::once(self.kind.as_str()).chain(ipam)
    }
}

impl Local {
    /// The file of a CNI plugin. Runtimes take the first one, whatever it is.
    pub fn plugin_file(&self, program: &str) -> Option<(String, &File)> {
        let files = self.plugin_files.as_ref()?;
        self.runtime.plugin_folders.iter().find_map(|folder| {
            let path = format!("{}/{program}", folder.trim_end_matches('/'));
            files.get(&path).map(|file| (path, file))
        })
    }
}
