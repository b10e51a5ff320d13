//! Replays the facts that the drills of `doctor` have recorded.

use std::{collections::BTreeMap, fs};

use flate2::read::GzDecoder;
use serde_json::{Value, json};

use super::*;
use crate::topic::{Ranked, rank};

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/recorded/network");

fn replay((facts, scope, lost): &(Facts, Scope, Vec<Problem>), catalogue: &Catalogue) -> Value {
    let diagnosis = NetworkDiagnosis::of(facts, catalogue, scope, lost);
    let Ranked { causes, effects } = rank(&diagnosis.findings);
    let repairs = diagnosis.repairs.iter().map(|repair| json!([repair.id, repair.nodes]));
    json!({
        "findings": Vec::from_iter(causes.iter().chain(&effects).map(|found| &found.finding)),
        "repairs": Vec::from_iter(repairs),
        "unread": diagnosis.unread,
    })
}

#[test]
fn recorded_facts_give_the_same_findings() {
    let catalogue = Catalogue::built_in().unwrap();
    let files = fs::read_dir(FOLDER).unwrap().map(|entry| entry.unwrap());
    let mut drills: usize = 0;
    for file in files {
        let name: String = file.file_name().into_string().unwrap();
        let Some(drill) = name.strip_suffix(".json.gz") else {
            continue;
        };
        let text: String = std::io::read_to_string(GzDecoder::new(fs::File::open(file.path()).unwrap())).unwrap();
        let runs: BTreeMap<String, (Facts, Scope, Vec<Problem>)> = serde_json::from_str(&text).unwrap();
        let results: Vec<Value> = runs.values().map(|run| replay(run, &catalogue)).collect();
        insta::with_settings!({snapshot_path => FOLDER, prepend_module_to_snapshot => false, omit_expression => true}, {
            insta::assert_snapshot!(drill, serde_json::to_string_pretty(&results).unwrap());
        });
        drills += 1;
    }
    assert!(drills > 0, "{FOLDER} has no recording");
}
