//! Replays the readings that the drills of `--repair` and `recover` have recorded.

use std::{collections::BTreeMap, fs};

use flate2::read::GzDecoder;
use serde_json::{Value, json};

use crate::health::{NodeDiagnosis, Reading, View};

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/recorded/node");

fn replay((node, others, view): &(Reading, Vec<Reading>, View)) -> Value {
    let fault = NodeDiagnosis::of(node, others, view).fault.unwrap();
    json!({
        "finding": fault.finding(&node.name),
        "outlook": fault.outlook,
        "repair": fault.repair.map(|repair| repair.name()),
    })
}

#[test]
fn recorded_readings_give_the_same_faults() {
    let mut drills: usize = 0;
    for file in fs::read_dir(FOLDER).unwrap().map(|entry| entry.unwrap()) {
        let name: String = file.file_name().into_string().unwrap();
        let Some(drill) = name.strip_suffix(".json.gz") else {
            continue;
        };
        let text: String = std::io::read_to_string(GzDecoder::new(fs::File::open(file.path()).unwrap())).unwrap();
        let runs: BTreeMap<String, (Reading, Vec<Reading>, View)> = serde_json::from_str(&text).unwrap();
        let results: Vec<Value> = runs.values().map(replay).collect();
        insta::with_settings!({snapshot_path => FOLDER, prepend_module_to_snapshot => false, omit_expression => true}, {
            insta::assert_snapshot!(drill, serde_json::to_string_pretty(&results).unwrap());
        });
        drills += 1;
    }
    assert!(drills > 0, "{FOLDER} has no recording");
}
