//! The last result of each drill on each cluster. It is in a file, so that a run can be continued.

use std::{
    collections::BTreeMap,
    fs,
    path::{Path, PathBuf},
    time::Duration,
};

use anyhow::{Context as _, Result};
use serde::{Deserialize, Serialize};

use crate::list::{CLUSTERS, DRILLS, Drill};

/// The exit code of a drill for [`Outcome::FalseOk`].
pub const FALSE_OK: i32 = 3;

#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    Passed,
    Failed,
    /// The commands have succeeded, and the judge disagrees.
    FalseOk,
}

impl Outcome {
    pub fn of(code: Option<i32>) -> Self {
        match code {
            Some(0) => Self::Passed,
            Some(FALSE_OK) => Self::FalseOk,
            _ => Self::Failed,
        }
    }
}

pub struct Results {
    file: PathBuf,
    /// With the seconds.
    all: BTreeMap<String, (Outcome, u64)>,
}

fn key(cluster: &str, drill: &Drill) -> String {
    format!("{cluster} {}", drill.name)
}

impl Results {
    pub fn open(folder: &Path) -> Result<Self> {
        let file: PathBuf = folder.join("results.json");
        let text: String = fs::read_to_string(&file).unwrap_or_else(|_| "{}".to_owned());
        Ok(Self {
            all: serde_json::from_str(&text).with_context(|| format!("delete {}", file.display()))?,
            file,
        })
    }

    fn save(&self) -> Result<()> {
        Ok(fs::write(&self.file, serde_json::to_vec(&self.all)?)?)
    }

    pub fn forget(&mut self, chosen: &[(&str, &Drill)]) -> Result<()> {
        self.all
            .retain(|known, _| chosen.iter().all(|(cluster, drill)| key(cluster, drill) != *known));
        self.save()
    }

    /// Returns its cell in the table.
    pub fn add(&mut self, cluster: &str, drill: &Drill, outcome: Outcome, took: Duration) -> Result<String> {
        self.all.insert(key(cluster, drill), (outcome, took.as_secs()));
        self.save().map(|()| self.cell(cluster, drill))
    }

    pub fn is_settled(&self, cluster: &str, drill: &Drill) -> bool {
        self.all
            .get(&key(cluster, drill))
            .is_some_and(|(outcome, _)| *outcome == Outcome::Passed)
    }

    fn cell(&self, cluster: &str, drill: &Drill) -> String {
        match self.all.get(&key(cluster, drill)) {
            Some((Outcome::Passed, seconds)) => format!("{seconds} s"),
            Some((Outcome::Failed, _)) => "FAILS".to_owned(),
            Some((Outcome::FalseOk, _)) => "FALSE OK".to_owned(),
            None => String::new(),
        }
    }

    /// As Markdown.
    pub fn table(&self, chosen: &[(&str, &Drill)]) -> String {
        let columns = Vec::from_iter(
            CLUSTERS
                .into_iter()
                .filter(|column| chosen.iter().any(|(cluster, _)| cluster == column)),
        );
        let row = |name: &str, cell: &dyn Fn(&str) -> String| {
            columns.iter().fold(format!("| {name:18} |"), |row, cluster| {
                format!("{row} {:1$} |", cell(cluster), cluster.len())
            })
        };
        let mut rows = vec![
            row("drill", &str::to_owned),
            row(&"-".repeat(18), &|cluster| "-".repeat(cluster.len())),
        ];
        for drill in DRILLS
            .iter()
            .filter(|drill| chosen.iter().any(|(_, other)| other.name == drill.name))
        {
            rows.push(row(drill.name, &|cluster| self.cell(cluster, drill)));
        }
        rows.join("\n")
    }
}
