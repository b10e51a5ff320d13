//! The inventories of a node from times when it worked, in private files on the machine of the user.
//!
//! `$XDG_STATE_HOME/kubectl-upkeep/records/NODE-MACHINE/v1.json` has them all. A folder beside it for each record has copies of
//! the files that contain no secret, so that a printed command can restore one.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::{Path, PathBuf},
    time::Duration,
};

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use upkeep::{Error, Result, backup};

use super::{
    Since,
    inventory::{Inventory, SettingsFile},
};
use crate::health::{Reading, components::ETCD, settings::HIDDEN};

/// The version of the format is in its name, so a later one replaces no file that this one reads.
const FILE: &str = "v1.json";
/// How many different states of a node are kept.
const KEPT: usize = 3;
/// In bytes, for all records of a node. An ordinary one has about 30 kB.
const LARGEST: usize = 1 << 20;
/// In bytes: `read.sh` returns only so much of a file, so a text that is nearly as long can lack its end.
const LONGEST_COPY: usize = 32_768;
/// The records of a machine are deleted when no run has seen it for so long.
const FORGOTTEN: Duration = Duration::from_secs(400 * 86_400);

/// Those of one machine.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct Records {
    /// The latest first.
    #[serde(rename = "records")]
    pub all: Vec<Record>,
    #[serde(skip)]
    folder: PathBuf,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Record {
    /// When a run has first seen the node in this state.
    first: Timestamp,
    /// When one has last seen it so.
    last: Timestamp,
    pub inventory: Inventory,
}

impl Record {
    /// In seconds.
    pub fn age(&self, node: &Reading) -> u64 {
        let now: i64 = node.now().saturating_sub(node.skew);
        u64::try_from(now.saturating_sub(self.last.as_second())).unwrap_or_default()
    }

    /// `None`: the record lacks the file.
    pub fn content(&self, path: &str) -> Option<&str> {
        Some(&self.inventory.files.get(path)?.content)
    }

    fn folder_name(&self) -> String {
        self.first.strftime("%Y-%m-%dT%H-%M-%SZ").to_string()
    }
}

/// An old manifest of etcd can start a member that has since been removed, or even a new cluster.
fn can_be_restored(path: &str, file: &SettingsFile) -> bool {
    !file.content.contains(HIDDEN) && file.content.len() < LONGEST_COPY && path != ETCD.manifest()
}

impl Records {
    /// Empty if there are none, or if another user can write to them.
    pub(in crate::health) fn load(node: &str, machine: &str) -> Self {
        let Ok(folder) = folder_of(node, machine) else {
            return Self::default();
        };
        let text: Result<String> = backup::check_folder(&folder).and_then(|()| backup::read_file(&folder.join(FILE)));
        let stored: Option<Self> = text.ok().and_then(|text| serde_json::from_str(&text).ok());
        Self {
            folder,
            ..stored.unwrap_or_default()
        }
    }

    /// The copy of a file of the node on this machine, and its mode. `None`: the record has no whole copy.
    pub fn copy<'a>(&self, record: &'a Record, path: &str) -> Option<(PathBuf, &'a str)> {
        let file: &SettingsFile = record.inventory.files.get(path)?;
        let name: String = backup::file_name(path.trim_start_matches('/'));
        can_be_restored(path, file).then(|| (self.folder.join(record.folder_name()).join(name), file.mode.as_str()))
    }

    /// Returns whether the inventory differs from the latest record.
    pub(in crate::health) fn add(&mut self, mut inventory: Inventory, now: Timestamp) -> bool {
        if let Some(latest) = self.all.first_mut() {
            inventory.keep_tested_files(&latest.inventory);
            if inventory == latest.inventory {
                latest.last = now;
                return false;
            }
        }
        let (first, last) = (now, now);
        self.all.insert(0, Record { first, last, inventory });
        self.all.truncate(KEPT);
        true
    }

    fn write_copies(&self, record: &Record) -> Result<()> {
        for (path, file) in &record.inventory.files {
            if let Some((copy, _)) = self.copy(record, path) {
                backup::replace_file(&copy, format!("{}\n", file.content).as_bytes())?;
            }
        }
        Ok(())
    }

    fn remove_old_copies(&self) {
        let kept: Vec<PathBuf> = self.all.iter().map(|one| self.folder.join(one.folder_name())).collect();
        for folder in folders_in(&self.folder).filter(|folder| !kept.contains(folder)) {
            drop(fs::remove_dir_all(folder));
        }
    }
}

/// The settings of an object of the cluster, as they were when the cluster worked.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct EarlierSettings {
    /// When that was.
    pub since: Since,
    /// The contents by their names, without secrets.
    pub files: BTreeMap<String, String>,
    /// Where this machine has a whole copy of a file.
    pub copies: BTreeMap<String, PathBuf>,
}

impl Inventory {
    /// That of an object of the cluster, such as a ConfigMap. Its files must not contain secrets.
    pub fn of_object(name: &str, uid: &str, files: BTreeMap<String, String>) -> Self {
        let file = |content: String| SettingsFile {
            owner: None,
            mode: String::new(),
            content: content.trim_end().to_owned(),
        };
        Self {
            node: name.to_owned(),
            machine: uid.to_owned(),
            files: files.into_iter().map(|(name, content)| (name, file(content))).collect(),
            ..Self::default()
        }
    }

    /// The names of the files in the latest record of that object.
    pub fn recorded_files(&self) -> BTreeSet<String> {
        let latest = Records::load(&self.node, &self.machine).all.into_iter().take(1);
        latest.flat_map(|record| record.inventory.files.into_keys()).collect()
    }

    /// The latest record of that object that differs from it. `None`: it has none.
    pub fn earlier_settings(&self) -> Option<EarlierSettings> {
        let records = Records::load(&self.node, &self.machine);
        let place: usize = records.all.iter().position(|one| one.inventory.files != self.files)?;
        let record: &Record = &records.all[place];
        let files = record.inventory.files.iter();
        let copy = |name: &String| Some((name.clone(), records.copy(record, name)?.0));
        Some(EarlierSettings {
            since: Since {
                seconds: Timestamp::now().as_second().abs_diff(record.last.as_second()),
                is_latest: place == 0,
            },
            copies: files.clone().filter_map(|(name, _)| copy(name)).collect(),
            files: files.map(|(name, file)| (name.clone(), file.content.clone())).collect(),
        })
    }

    /// Saves it as the latest record of its node, which has to work now. No run depends on that, so an error is only logged.
    pub fn save(&self) {
        if let Err(error) = self.try_to_save() {
            tracing::debug!("cannot save the record of node {}: {error}", self.node);
        }
    }

    fn try_to_save(&self) -> Result<()> {
        let folder: PathBuf = folder_of(&self.node, &self.machine)?;
        let mut records = Records::load(&self.node, &self.machine);
        let is_new: bool = records.add(self.clone(), Timestamp::now());
        let json: Vec<u8> = serde_json::to_vec(&records).map_err(|error| Error::failed(error.to_string()))?;
        if json.len() > LARGEST {
            return Err(Error::failed("it is too large"));
        }
        if is_new {
            records.write_copies(&records.all[0])?;
        }
        backup::replace_file(&folder.join(FILE), &json)?;
        records.remove_old_copies();
        if is_new && records.all.len() == 1 {
            folder.parent().into_iter().for_each(forget_old_machines);
        }
        Ok(())
    }
}

impl Reading {
    /// `None`: the ID of its machine has not been asked for yet.
    pub(in crate::health) fn records(&self) -> Option<&Records> {
        (self.ask("machine", "").is_some() || self.has_missed("machine")).then_some(&self.records)
    }

    /// All its records, the latest first.
    pub(in crate::health) fn each_record(&self) -> impl Iterator<Item = &Record> {
        self.records().into_iter().flat_map(|records| &records.all)
    }
}

/// Two clusters can have nodes with the same name, and clones of a machine have the same ID.
fn folder_of(node: &str, machine: &str) -> Result<PathBuf> {
    if machine.is_empty() {
        return Err(Error::failed("its machine has no ID"));
    }
    let name: String = format!("{}-{:.12}", backup::file_name(node), backup::file_name(machine));
    Ok(backup::root()?.join("records").join(name))
}

fn folders_in(parent: &Path) -> impl Iterator<Item = PathBuf> + use<> {
    let entries = fs::read_dir(parent).into_iter().flatten().flatten();
    entries.map(|entry| entry.path()).filter(|path| path.is_dir())
}

fn forget_old_machines(parent: &Path) {
    let age = |folder: &PathBuf| fs::metadata(folder.join(FILE)).ok()?.modified().ok()?.elapsed().ok();
    for folder in folders_in(parent).filter(|folder| age(folder) > Some(FORGOTTEN)) {
        drop(fs::remove_dir_all(folder));
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    const PATH: &str = "/var/lib/kubelet/config.yaml";

    fn with_file(content: &str) -> Inventory {
        let mut inventory = Inventory::of_object("w1", "1", BTreeMap::from([(PATH.to_owned(), content.to_owned())]));
        let paths = BTreeMap::from([(PATH.to_owned(), String::new())]);
        inventory.facts.insert(super::super::FactKind::File, paths);
        inventory
    }

    fn contents(records: &Records) -> Vec<&str> {
        records.all.iter().filter_map(|record| record.content(PATH)).collect()
    }

    #[test]
    fn the_last_three_states_are_kept() {
        let mut records = Records::default();
        for (second, content) in (0..).zip(["a", "b", "b", "c", "d", "d"]) {
            records.add(with_file(content), Timestamp::from_second(second).unwrap());
        }
        assert_eq!(contents(&records), ["d", "c", "b"]);
        assert_eq!(
            (records.all[0].first.as_second(), records.all[0].last.as_second()),
            (4, 5)
        );
    }

    #[test]
    fn an_edit_that_no_program_has_read_yet_is_not_recorded() {
        let mut records = Records::default();
        records.add(with_file("maxPods: 110"), Timestamp::UNIX_EPOCH);
        let mut edited: Inventory = with_file("maxPods: 2");
        edited.untested.insert(PATH.to_owned());
        assert!(!records.add(edited, Timestamp::UNIX_EPOCH));
        assert_eq!(contents(&records), ["maxPods: 110"]);
    }

    #[test]
    fn a_file_with_a_secret_is_never_restored() {
        let mut records = Records::default();
        for (content, has_copy) in [("maxPods: 110".to_owned(), true), (format!("token: {HIDDEN}"), false)] {
            records.add(with_file(&content), Timestamp::UNIX_EPOCH);
            assert_eq!(records.copy(&records.all[0], PATH).is_some(), has_copy);
        }
    }

    #[test]
    fn the_record_of_format_7_opens_whole() {
        let text: String = fs::read_to_string("../../tests/stored/format-7/record.json").unwrap();
        let records: Records = serde_json::from_str(&text).unwrap();
        assert!(records.all[0].content(PATH).is_some());
        let stored: serde_json::Value = serde_json::from_str(&text).unwrap();
        assert_eq!(serde_json::json!(records), stored);
    }
}
