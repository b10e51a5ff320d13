//! The files in `tests/stored` were written by the released programs: format 1 by 0.1.0, format 2 by 0.2.0.

use std::{
    fs,
    path::{Path, PathBuf},
};

use serde_json::Value;

use crate::{
    kit::{diagnosed, finalize, kubectl},
    scene::alone,
};

/// Into a private folder: the permissions of a checkout depend on its umask.
fn copy(from: &Path, to: &Path) {
    for entry in fs::read_dir(from).unwrap().map(Result::unwrap) {
        let target: PathBuf = to.join(entry.file_name());
        if entry.path().is_dir() {
            fs::create_dir(&target).unwrap();
            copy(&entry.path(), &target);
        } else {
            fs::write(target, fs::read(entry.path()).unwrap()).unwrap();
        }
    }
}

fn opens(format: &str) {
    let folder = tempfile::tempdir().unwrap();
    copy(
        &Path::new(env!("CARGO_MANIFEST_DIR"))
            .join("../../tests/stored")
            .join(format),
        folder.path(),
    );
    let file = |name: &str| folder.path().join(name).display().to_string();
    let cluster = alone();
    let objects = cluster.apply(include_str!("../stored/scene.yaml"));
    kubectl(&cluster, &["delete", "ns", "stored", "--wait=false"]);
    diagnosed(&cluster, &["ns", "stored"], "webhook-down");

    // Only the UIDs differ in this cluster.
    let mut plan: Value = serde_json::from_slice(&fs::read(file("plan.json")).unwrap()).unwrap();
    for (place, object) in [
        ("/uid", 0),
        ("/steps/0/change/exclude/uid", 3),
        ("/steps/1/change/strip/uid", 1),
    ] {
        *plan.pointer_mut(place).unwrap() = objects[object]["metadata"]["uid"].clone();
    }
    fs::write(file("plan.json"), plan.to_string()).unwrap();
    let files = ["--apply", &file("plan.json"), "--knowledge", &file("knowledge.yaml")];
    finalize(&cluster, &[&files[..], &["--force-up-to=strip", "--yes"]].concat()).expect(0);
    assert!(cluster.get("v1/Namespace", "", "stored").is_none());

    finalize(&cluster, &["restore", &file("backup"), "--yes"])
        .expect(0)
        .says_nothing_of("restore ignores");
    assert_eq!(
        cluster.get("v1/ConfigMap", "stored", "a").unwrap()["data"]["switch"],
        "on"
    );
}

#[test]
fn plan_knowledge_and_backup_of_format_1() {
    testsupport::needs!(21, "the label with the name of a namespace");
    opens("format-1");
}

#[test]
fn plan_knowledge_and_backup_of_format_2() {
    testsupport::needs!(30, "match conditions of webhooks");
    opens("format-2");
}
