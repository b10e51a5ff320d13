//! The record of a restore that has begun. Each of its nodes keeps it until the end.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::snapshot::{Contents, Position};

/// The path on a node.
pub const RESTORE: &str = "/etc/kubernetes/kubectl-upkeep/restore.json";

/// A restore that has begun.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Restore {
    /// [`Restore::VERSION`]. It is 0 if the file cannot be read.
    pub version: u8,
    /// The value of `--from`.
    pub from: String,
    /// The SHA-256 of the snapshot. Nothing if the data come from a member.
    pub checksum: Option<String>,
    /// When it began. It makes the cluster ID new, and is part of the names of old data folders.
    pub token: String,
    /// By how much the revision rises.
    pub bump: i64,
    /// The peer URLs of the new cluster. The first member gets the data, and the others join it.
    pub peer_urls: Vec<String>,
}

impl Restore {
    /// The format.
    pub const VERSION: u8 = 1;
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    #[test]
    fn released_restores_open_whole() {
        for format in ["format-3", "format-4", "format-5", "format-6"] {
            let stored: String = std::fs::read_to_string(format!("../../tests/stored/{format}/restore.json")).unwrap();
            let restore: Restore = serde_json::from_str(&stored).unwrap();
            assert_eq!(restore.version, Restore::VERSION);
            assert_eq!(json!(restore), stored.parse::<Value>().unwrap());
        }
    }
}

/// The file `member/snap/db` of a node.
#[derive(Debug, Clone, Default)]
pub struct Database {
    pub contents: Contents,
    pub position: Position,
    /// Why only a few of its pages are read, although etcd has crashed with it.
    pub unchecked: Option<String>,
}

/// A snapshot or a copy of a database that lies on a node.
#[derive(Debug, Clone)]
pub struct Spare {
    pub node: String,
    /// What the user types before a command for root there.
    pub login: String,
    pub path: String,
    /// In bytes.
    pub size: u64,
    pub database: Database,
}

/// By the names of the nodes that were searched, or why the search has failed there.
pub type Spares = BTreeMap<String, Result<Vec<Spare>, String>>;

/// By the names of their nodes, or why one cannot be read.
pub type Databases = BTreeMap<String, Result<Database, String>>;
