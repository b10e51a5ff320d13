//! Which step comes next.
#![allow(clippy::unwrap_used)]

use k8s_openapi::jiff::{SignedDuration, Timestamp};
use upkeep::report::ObjRef;

use super::{Attempt, Limits, Next, Outcome, Step, first, next};
use crate::{
    diagnose::{Actor, Cause, CauseKey, DENIED, Diagnosis, Liveness, State},
    facts::Key,
    remedy::{Fix, Force, Remedy},
};

fn remove(name: &str, finalizer: &str) -> Remedy {
    let fix = Fix::RemoveFinalizer {
        key: Key::namespaced("", "configmaps", "ns", name),
        uid: name.into(),
        finalizer: finalizer.into(),
        via_status: false,
    };
    Remedy::fix(Force::Strip, "remove", fix)
}

fn bypass(namespace: &str) -> Remedy {
    let fix = Fix::BypassWebhook {
        key: Key::cluster("admissionregistration.k8s.io", "validatingwebhookconfigurations", "w"),
        uid: "w".into(),
        webhook: "e".into(),
        namespace: Some(namespace.into()),
        object: None,
        users: None,
    };
    Remedy::fix(Force::Neutralise, "bypass", fix)
}

fn scale_up() -> Remedy {
    let fix = Fix::ScaleUp {
        key: workload(),
        replicas: 1,
    };
    Remedy::fix(Force::Repair, "scale", fix)
}

fn workload() -> Key {
    Key::namespaced("apps", "deployments", "ops", "keeper")
}

fn cause(name: &str, liveness: Liveness, remedies: Vec<Remedy>) -> Cause {
    let subject = ObjRef::namespaced("configmap", "ns", name, name);
    let actor = Actor {
        workload: (liveness == Liveness::Dead).then(workload),
        ..Actor::new("keeper", liveness, "")
    };
    Cause::new(CauseKey::new("finalizer", subject), Vec::new(), format!("{name} waits"))
        .actor(actor)
        .remedies(remedies)
}

fn diagnosis(seconds: i64, causes: Vec<Cause>) -> Diagnosis {
    Diagnosis {
        state: State::Terminating(seconds),
        causes,
        ..Diagnosis::gone()
    }
}

fn limits(force: Force) -> Limits {
    Limits {
        force,
        even_if_alive: false,
        powered_off: Vec::new(),
        consents: Vec::new(),
        leave_behind: Vec::new(),
        planned: None,
    }
}

fn done(remedy: &Remedy, seconds_ago: i64) -> Attempt {
    Attempt {
        step: Step::of(&cause("x", Liveness::Unknown, Vec::new()), remedy).unwrap(),
        outcome: Outcome::Done,
        at: Timestamp::UNIX_EPOCH - SignedDuration::from_secs(seconds_ago),
    }
}

/// The names of the objects that are changed next, or why none is.
fn choice(diagnosis: &Diagnosis, attempts: &[Attempt], limits: &Limits) -> String {
    match next(diagnosis, attempts, limits, Timestamp::UNIX_EPOCH) {
        Next::Gone => "gone".into(),
        Next::NotDeleted => "not deleted".into(),
        Next::Wait => "wait".into(),
        Next::Stuck => "stuck".into(),
        Next::Apply(steps) => {
            let names = steps.iter().map(|step| step.fix.key().name);
            names.collect::<Vec<_>>().join(" ")
        }
    }
}

#[test]
fn the_gentlest_step_comes_first_with_no_more_force_than_is_allowed() {
    let held = diagnosis(
        60,
        vec![
            cause("a", Liveness::Dead, vec![scale_up(), remove("a", "x")]),
            cause("b", Liveness::Unknown, vec![bypass("ns"), remove("b", "x")]),
        ],
    );
    let none = [];
    assert_eq!(choice(&held, &none, &limits(Force::Wait)), "stuck");
    assert_eq!(choice(&held, &none, &limits(Force::Finalize)), "keeper");
    // A change gets the time to help before more force is used, for any cause.
    assert_eq!(choice(&held, &[done(&scale_up(), 1)], &limits(Force::Finalize)), "wait");
    let scaled = vec![done(&scale_up(), 20)];
    assert_eq!(choice(&held, &scaled, &limits(Force::Finalize)), "w");
    // The workload has a minute to start.
    let opened = vec![done(&scale_up(), 1), done(&bypass("ns"), 1)];
    assert_eq!(choice(&held, &opened, &limits(Force::Repair)), "wait");
    assert_eq!(choice(&held, &opened, &limits(Force::Finalize)), "wait");
    let settled = vec![done(&scale_up(), 30), done(&bypass("ns"), 30)];
    assert_eq!(choice(&held, &settled, &limits(Force::Finalize)), "b");
    // The webhook still refuses changes: another run may have restored it.
    let mut later = vec![done(&scale_up(), 90), done(&bypass("ns"), 90)];
    assert_eq!(choice(&held, &later, &limits(Force::Finalize)), "w");
    later.push(done(&bypass("ns"), 70));
    assert_eq!(choice(&held, &later, &limits(Force::Finalize)), "a b");
    assert_eq!(choice(&held, &later, &limits(Force::Repair)), "stuck");
}

#[test]
fn one_change_at_a_time_to_each_object() {
    let held = diagnosis(
        60,
        vec![
            cause("a", Liveness::Dead, vec![remove("a", "x")]),
            cause("a", Liveness::Dead, vec![remove("a", "y")]),
            cause("b", Liveness::Dead, vec![remove("b", "x")]),
        ],
    );
    assert_eq!(choice(&held, &[], &limits(Force::Strip)), "a b");
}

#[test]
fn finalizers_of_controllers_that_are_alive_stay() {
    let held = diagnosis(60, vec![cause("a", Liveness::Alive, vec![remove("a", "x")])]);
    assert_eq!(choice(&held, &[], &limits(Force::Finalize)), "wait");
    let even = Limits {
        even_if_alive: true,
        ..limits(Force::Finalize)
    };
    assert_eq!(choice(&held, &[], &even), "a");
}

#[test]
fn a_deletion_that_was_just_requested_is_not_stuck() {
    let held = |age| diagnosis(age, vec![cause("a", Liveness::Unknown, Vec::new())]);
    assert_eq!(choice(&held(3), &[], &limits(Force::Wait)), "wait");
    assert_eq!(choice(&held(30), &[], &limits(Force::Wait)), "stuck");
    // The controller has to try again after the bypass.
    let opened = vec![done(&bypass("ns"), 5)];
    assert_eq!(choice(&held(30), &opened, &limits(Force::Neutralise)), "wait");
    assert_eq!(
        choice(&held(90), &[done(&bypass("ns"), 20)], &limits(Force::Neutralise)),
        "stuck"
    );
}

/// Controllers get the time to remove their finalizers: after the deletion of the target, and after that of the object.
/// A planned change has waited.
#[test]
fn no_finalizer_is_removed_right_after_a_deletion() {
    let held = |age, overdue| {
        let overdue = Some(overdue);
        let stripped = Remedy {
            overdue,
            ..remove("a", "x")
        };
        diagnosis(age, vec![cause("a", Liveness::Unknown, vec![stripped])])
    };
    let none = [];
    assert_eq!(choice(&held(3, 60), &none, &limits(Force::Finalize)), "wait");
    assert_eq!(choice(&held(60, 3), &none, &limits(Force::Finalize)), "wait");
    assert_eq!(choice(&held(60, 15), &none, &limits(Force::Finalize)), "a");
    let planned = Limits {
        planned: remove("a", "x").fix.map(|fix| [fix].into()),
        ..limits(Force::Finalize)
    };
    assert_eq!(choice(&held(3, 3), &none, &planned), "a");
    let young = held(3, 3);
    let steps = first(&young, &none, &limits(Force::Finalize), Timestamp::UNIX_EPOCH);
    assert_eq!(steps.len(), 1, "the first steps are shown at once");
}

#[test]
fn no_webhook_is_bypassed_for_system_namespaces() {
    let held = diagnosis(60, vec![cause("a", Liveness::Dead, vec![bypass("kube-system")])]);
    assert_eq!(choice(&held, &[], &limits(Force::Finalize)), "stuck");
}

/// Neither a change that is never allowed, nor one against a controller that is alive by now.
#[test]
fn a_plan_allows_nothing_by_itself() {
    let planned = |remedy: &Remedy| Limits {
        planned: Some([remedy.fix.clone().unwrap()].into()),
        ..limits(Force::Finalize)
    };
    let (system, stripped) = (bypass("kube-system"), remove("a", "x"));
    let held = |liveness, remedy: &Remedy| diagnosis(60, vec![cause("a", liveness, vec![remedy.clone()])]);
    let none = [];
    assert_eq!(
        choice(&held(Liveness::Dead, &system), &none, &planned(&system)),
        "stuck"
    );
    assert_eq!(
        choice(&held(Liveness::Dead, &stripped), &none, &planned(&stripped)),
        "a"
    );
    assert_eq!(
        choice(&held(Liveness::Alive, &stripped), &none, &planned(&stripped)),
        "wait"
    );
    assert_eq!(
        choice(&held(Liveness::Dead, &stripped), &none, &planned(&system)),
        "stuck"
    );
}

fn fence(node: &str, renewed: i64) -> Remedy {
    let fix = Fix::TaintOutOfService {
        node: node.into(),
        uid: node.into(),
        renewed: Some(Timestamp::UNIX_EPOCH + SignedDuration::from_secs(renewed)),
    };
    Remedy::fix(Force::Repair, "taint", fix)
}

/// A plan only ever narrows what the flags allow.
#[test]
fn a_plan_confirms_nothing_and_brings_no_force() {
    let fence = fence("off", 1);
    let abandon = Fix::AbandonContent {
        namespace: "ns".into(),
        uid: "u".into(),
        unlisted: vec!["orders.shop.example.com".into()],
    };
    let abandon = Remedy::fix(Force::Finalize, "abandon", abandon);
    let none = [];
    for remedy in [fence, abandon, remove("a", "x")] {
        let held = diagnosis(60, vec![cause("a", Liveness::Dead, vec![remedy.clone()])]);
        let planned = |force| Limits {
            planned: Some([remedy.fix.clone().unwrap()].into()),
            ..limits(force)
        };
        assert_eq!(choice(&held, &none, &planned(Force::Wait)), "stuck");
        let confirmed = Limits {
            powered_off: vec!["off".into()],
            leave_behind: vec!["shop.example.com".into()],
            ..planned(Force::Finalize)
        };
        assert_ne!(choice(&held, &none, &confirmed), "stuck");
        let unconfirmed = choice(&held, &none, &planned(Force::Finalize));
        assert_eq!(unconfirmed == "stuck", remedy.force != Force::Strip, "{unconfirmed}");
    }
}

/// The user confirms single nodes, and only as long as their kubelets do not report again.
#[test]
fn only_confirmed_nodes_are_tainted() {
    let held = |node, renewed| diagnosis(60, vec![cause("a", Liveness::Dead, vec![fence(node, renewed)])]);
    let confirmed = Limits {
        powered_off: vec!["off".into()],
        ..limits(Force::Repair)
    };
    let none = [];
    assert_eq!(choice(&held("off", 1), &none, &confirmed), "off");
    assert_eq!(choice(&held("other", 1), &none, &confirmed), "stuck");
    let tainted = vec![done(&fence("off", 1), 90)];
    assert_eq!(choice(&held("off", 1), &tainted, &confirmed), "off");
    assert_eq!(choice(&held("off", 2), &tainted, &confirmed), "stuck");
}

#[test]
fn a_step_without_the_right_to_it_is_not_chosen() {
    let mut remedy = remove("a", "x");
    remedy.missing = Some("patch configmaps in namespace ns".into());
    let held = diagnosis(60, vec![cause("a", Liveness::Dead, vec![remedy])]);
    assert_eq!(choice(&held, &[], &limits(Force::Finalize)), "stuck");
}

#[test]
fn content_that_cannot_be_listed_is_only_left_behind_by_name() {
    let abandon = Remedy::fix(
        Force::Finalize,
        "abandon",
        Fix::AbandonContent {
            namespace: "ns".into(),
            uid: "u".into(),
            unlisted: vec!["orders.shop.example.com".into()],
        },
    );
    let held = diagnosis(60, vec![cause("a", Liveness::Dead, vec![abandon])]);
    let named = |name: &str| Limits {
        leave_behind: vec![name.into()],
        ..limits(Force::Finalize)
    };
    assert_eq!(choice(&held, &[], &limits(Force::Finalize)), "stuck");
    assert_eq!(choice(&held, &[], &named("other.example.com")), "stuck");
    assert_eq!(choice(&held, &[], &named("orders.shop.example.com")), "ns");
    assert_eq!(choice(&held, &[], &named("shop.example.com")), "ns");
}

/// If a change is denied, nothing else is changed, whatever is allowed.
#[test]
fn a_denial_is_final() {
    let denial = |detail: &str, held: &str| Cause {
        key: CauseKey {
            id: DENIED,
            subject: ObjRef::cluster("validatingadmissionpolicy", "hold", ""),
            detail: detail.into(),
        },
        holds: vec![ObjRef::namespaced("configmap", "ns", held, held)],
        ..cause(held, Liveness::Alive, Vec::new())
    };
    let all = Limits {
        even_if_alive: true,
        ..limits(Force::Finalize)
    };
    let other = || cause("other", Liveness::Dead, vec![remove("other", "f"), bypass("ns")]);
    let held = diagnosis(600, vec![denial("UPDATE", "a"), other()]);
    assert_eq!(choice(&held, &[], &all), "stuck");
    assert!(first(&held, &[], &all, Timestamp::UNIX_EPOCH).is_empty());
    // The namespace controller tries a denied deletion again: it may only be denied until the other object is deleted.
    let ordered = diagnosis(600, vec![denial("DELETE", "a"), other()]);
    assert_eq!(choice(&ordered, &[], &all), "w");
    // A controller that is alive may be allowed to do what this user is not. With --even-if-alive the run does not wait
    // for it.
    let mut alive = cause("a", Liveness::Alive, Vec::new());
    alive.holds = vec![ObjRef::namespaced("configmap", "ns", "a", "a")];
    let alive = diagnosis(600, vec![denial("UPDATE", "a"), alive]);
    assert_eq!(choice(&alive, &[], &limits(Force::Finalize)), "wait");
    assert_eq!(choice(&alive, &[], &all), "stuck");
}

#[test]
fn objects_that_were_deleted_together_are_changed_together() {
    let choose = |ages: [i64; 2]| {
        let causes = ["a", "b"].into_iter().zip(ages).map(|(name, age)| {
            let remedy = Remedy {
                overdue: Some(age),
                ..remove(name, "x")
            };
            cause(name, Liveness::Unknown, vec![remedy])
        });
        choice(&diagnosis(60, causes.collect()), &[], &limits(Force::Strip))
    };
    assert_eq!(choose([15, 14]), "wait");
    assert_eq!(choose([24, 14]), "wait");
    assert_eq!(choose([16, 15]), "a b");
    // New deletions cannot delay the old one again and again.
    assert_eq!(choose([25, 14]), "a");
    assert_eq!(choose([15, 0]), "a");
}
