//! Which resources fill the database.

use serde::Serialize;

/// The database of one member. Sizes are in bytes.
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Usage {
    /// The member that was read.
    pub member: String,
    /// Its file.
    pub db_size: u64,
    /// The same without free space.
    pub db_size_in_use: u64,
    /// The largest first.
    pub resources: Vec<Resource>,
}

/// The current objects of one resource.
#[derive(Debug, Clone, Serialize)]
pub struct Resource {
    pub name: String,
    pub objects: u64,
    pub bytes: u64,
}

impl Resource {
    /// The name for kubectl. For a key outside of Kubernetes: its first folder.
    pub fn name_of(key: &str) -> String {
        match key.splitn(5, '/').collect::<Vec<&str>>().as_slice() {
            ["", "registry", group, plural, ..] if group.contains('.') => format!("{plural}.{group}"),
            ["", "registry", "services", "endpoints", ..] => "endpoints".to_owned(),
            ["", "registry", "minions", ..] => "nodes".to_owned(),
            ["", "registry", "controllers", ..] => "replicationcontrollers".to_owned(),
            ["", "registry", plural, ..] => (*plural).to_owned(),
            ["", folder, _, ..] => format!("/{folder}/"),
            _ => Self::OTHER.to_owned(),
        }
    }

    pub const OTHER: &str = "(other keys)";
}
