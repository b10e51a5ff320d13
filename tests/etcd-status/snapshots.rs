//! `snapshot save` and `snapshot verify`.

use std::{fs, os::unix::fs::MetadataExt as _};

use serde_json::json;
use sha2::{Digest as _, Sha256};
use testsupport::{DEFAULT_TIMEOUT, Etcd, wait_for};
use upkeep_etcd::snapshot::Contents;

use crate::kit::*;

on_each_release!(a_snapshot_with_and_without_a_quorum);

/// What a member sends whose file has wrong numbers in its large pages: the checksum is right.
fn with_damaged_page(snapshot: &[u8]) -> Vec<u8> {
    let mut database: Vec<u8> = snapshot[..snapshot.len() - 32].to_vec();
    let is_large_leaf = |page: &&mut [u8]| page[8..10] == [2, 0] && page[12..16] != [0; 4];
    let pages = database.chunks_mut(4_096).filter(is_large_leaf);
    pages.for_each(|page| page[..8].fill(0));
    let checksum = Sha256::digest(&database);
    [database, checksum.to_vec()].concat()
}

fn a_snapshot_with_and_without_a_quorum(release: &str) {
    let etcd = Etcd::start(&[release; 3]);
    etcd.wait_healthy();
    fill(&etcd, 3);
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("etcd.db");
    let file = path.to_str().unwrap();
    look(&etcd, &["snapshot", "save", file, "--dry-run=client"]).expect(0);
    assert!(!path.exists());
    fs::write(format!("{file}.part"), "of a killed run").unwrap();
    let saved = look(&etcd, &["snapshot", "save", file, "-o", "json"]).expect(0).json();
    assert_eq!(
        (&saved["revision"], &saved["members"]),
        (&json!(4), &json!(["cp1", "cp2", "cp3"]))
    );
    assert_eq!(
        (
            path.metadata().unwrap().mode() & 0o777,
            folder.path().read_dir().unwrap().count()
        ),
        (0o600, 1)
    );
    let mut verified = run(plain(&["snapshot", "verify", file, "-o", "json"])).expect(0).json();
    verified["time"] = saved["time"].clone();
    assert_eq!(verified, saved);
    paste(&format!("etcdutl snapshot restore {file} --data-dir={file}.data")).expect(0);
    look(&etcd, &["snapshot", "save", file]).expect(3).says("--yes");
    look(&etcd, &["snapshot", "save", folder.path().to_str().unwrap()]).expect(2);

    let whole = fs::read(&path).unwrap();
    let mut changed = whole.clone();
    *changed
        .iter_mut()
        .skip(whole.len() / 2)
        .find(|byte| **byte == b'x')
        .unwrap() = b'y';
    for (bytes, why) in [
        (&with_damaged_page(&whole)[..], "of its database is damaged"),
        (&changed[..], "its checksum is wrong"),
        (&whole[..whole.len() - 32], "it has no checksum"),
        (&whole[..9_000], "incomplete"),
        (b"", "not a database of etcd"),
    ] {
        fs::write(&path, bytes).unwrap();
        run(plain(&["snapshot", "verify", file])).expect(1).says(why);
    }

    etcd.member(1).server.kill();
    etcd.member(3).server.kill();
    etcd.wait_no_leader();
    look(&etcd, &["snapshot", "save", file, "--yes", "--from=cp1"])
        .expect(1)
        .says("cp1 does not answer");
    look(&etcd, &["snapshot", "save", file, "--yes"])
        .expect(0)
        .says("cp2 has no quorum")
        .says("revision 4");
}

/// A restore ranks the databases of voters. This release writes the entry of a member only once, when it is added.
#[test]
fn a_promoted_learner_is_a_voter_in_its_database() {
    const RELEASE: &str = "etcd-3.5.5";
    let mut etcd = Etcd::start(&[RELEASE]);
    etcd.wait_healthy();
    let url: String = etcd.peer_url(2);
    let stored = |etcd: &Etcd| {
        let path = etcd.dir().join("etcd.db");
        let saved = etcd.etcdctl_at(1, &["snapshot", "save", path.to_str().unwrap()]);
        assert!(saved.status.success(), "{saved:?}");
        let members = Contents::read(fs::File::open(path).unwrap()).unwrap().members;
        members.into_iter().find(|member| member.peer_urls == [url.clone()])
    };
    etcd.ctl(&["member", "add", "cp2", "--learner", &format!("--peer-urls={url}")]);
    etcd.join(RELEASE);
    let learner = stored(&etcd).unwrap();
    assert!(learner.is_learner);

    wait_for("the promotion", DEFAULT_TIMEOUT, || {
        let promoted = etcd.etcdctl_at(1, &["member", "promote", &learner.id.to_string()]);
        promoted.status.success().then_some(())
    });
    etcd.wait_healthy();
    let voter = stored(&etcd).unwrap();
    assert_eq!((voter.is_learner, voter.name.as_str()), (false, ""));
}
