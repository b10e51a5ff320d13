//! Surges that an earlier run left unfinished.

use upkeep::report::ObjRef;

use super::*;
use crate::engine::surge::{Planned, Surge};

/// How many surges run after the first list has shown these pods. Preflight planned to move `old`.
fn continued(pods: Vec<Pod>) -> usize {
    let target = Target {
        name: NODE.into(),
        uid: NODE.into(),
        judged: ["old".to_owned()].into(),
        ..Target::default()
    };
    let (mut script, _) = Script::new(settings(), None, target);
    script.state.surges.push(Surge::new(Planned {
        deployment: ObjRef::namespaced("deployment.apps", "ns", "web", "web"),
        pods: ["old".to_owned()].into(),
        force: false,
        autoscaled: false,
        unfinished: Some("earlier".into()),
    }));
    script.reply("cordon n0", Reply::Accepted);
    script.cordon_seen();
    assert_eq!(script.state.surging().count(), 0, "the pods are not listed yet");
    let what = EventKind::Pods {
        node: NODE.into(),
        change: Change::Listed(pods),
        call: None,
    };
    script.state.step([Event { at: START, what }]);
    script.state.surging().count()
}

#[test]
fn a_surge_is_continued_if_its_pod_was_deleted_after_preflight() {
    let mut terminating = pod("old", NODE);
    terminating.deletion = Some(Timestamp::from_millisecond(START + 30_000).unwrap());
    assert_eq!(continued(vec![pod("old", NODE)]), 1, "it still runs");
    assert_eq!(continued(vec![terminating]), 1, "it is Terminating");
    assert_eq!(continued(Vec::new()), 1, "it is gone");
}
