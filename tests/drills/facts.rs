//! With `UPKEEP_RECORD=1`, a drill keeps the facts of its diagnoses in `tests/recorded`, where unit tests replay them.

use std::{
    collections::BTreeMap,
    env, fs,
    io::Write as _,
    path::{Path, PathBuf},
};

use flate2::{Compression, write::GzEncoder};
use serde_json::Value;

use crate::site::Site;

/// The beginnings of the names under which the plugins save facts.
const KINDS: [&str; 2] = ["network", "node"];

impl Site {
    /// Where the plugins save them. `None`: this run records nothing.
    pub fn facts_folder(&self) -> Option<PathBuf> {
        env::var_os("UPKEEP_RECORD")?;
        let folder: PathBuf = self.state.path().join("facts");
        fs::create_dir_all(&folder).unwrap();
        Some(folder)
    }

    /// Writes one file for each kind of diagnosis that the drill has run.
    pub fn keep_facts(&self, drill: &str) {
        let Some(folder) = self.facts_folder() else { return };
        for kind in KINDS {
            let mut runs: BTreeMap<String, Value> = BTreeMap::new();
            for file in fs::read_dir(&folder).unwrap().map(Result::unwrap) {
                let name: String = file.file_name().into_string().unwrap();
                if name.starts_with(kind) {
                    runs.insert(name, serde_json::from_slice(&fs::read(file.path()).unwrap()).unwrap());
                }
            }
            if runs.is_empty() {
                continue;
            }
            let cluster: &str = if self.is_old { "old" } else { "new" };
            let target: PathBuf = Path::new(env!("CARGO_MANIFEST_DIR")).join("../recorded").join(kind);
            fs::create_dir_all(&target).unwrap();
            let file = fs::File::create(target.join(format!("{drill}-{cluster}.json.gz"))).unwrap();
            let mut packed = GzEncoder::new(file, Compression::best());
            // The mounts of a test host show where the checkout is.
            let checkout: &str = env!("CARGO_MANIFEST_DIR").trim_end_matches("/tests/support");
            let text: String = serde_json::to_string(&runs).unwrap().replace(checkout, "/checkout");
            packed.write_all(text.as_bytes()).unwrap();
            packed.finish().unwrap();
        }
    }
}
