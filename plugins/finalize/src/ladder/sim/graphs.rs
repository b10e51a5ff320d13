//! Objects that own each other in random graphs: every cycle is found and broken, and the run ends.

use std::collections::BTreeSet;

use k8s_openapi::jiff::Timestamp;
use proptest::{prelude::*, test_runner::TestCaseResult};

use super::{
    owners::{Collector, FOREGROUND, Stored, World, worlds},
    random,
};
use crate::{
    diagnose::{Diagnosis, State},
    ladder::{Limits, first},
    remedy::{Fix, Force},
};

/// What must be true of every diagnosis.
fn check(world: &World, diagnosis: &Diagnosis) -> TestCaseResult {
    let mut members = BTreeSet::new();
    for cycle in diagnosis.causes.iter().filter(|cause| cause.key.id == "owner-circle") {
        for held in &cycle.holds {
            prop_assert!(members.insert(held.clone()), "{held} is in two cycles");
        }
        prop_assert!(!cycle.remedies.is_empty() && cycle.behind.is_empty());
    }
    let in_cycles = world.in_cycles();
    for held in &members {
        let index = held.name.trim_start_matches('o').parse::<usize>().unwrap();
        prop_assert!(in_cycles.contains(&index), "{held} is in no cycle");
    }
    // Causes do not wait for each other.
    let mut left: Vec<_> = diagnosis.causes.iter().collect();
    let known: BTreeSet<_> = left.iter().map(|cause| cause.key.clone()).collect();
    let mut done = BTreeSet::new();
    while !left.is_empty() {
        let before = left.len();
        left.retain(|cause| {
            let ready = cause
                .behind
                .iter()
                .all(|key| done.contains(key) || !known.contains(key));
            if ready {
                done.insert(cause.key.clone());
            }
            !ready
        });
        prop_assert!(left.len() < before, "causes wait for each other: {left:?}");
    }
    let seen = |index: &usize| {
        diagnosis
            .causes
            .iter()
            .any(|cause| cause.key.subject.name == format!("o{index}"))
    };
    for index in in_cycles.iter().filter(|index| seen(index)) {
        let named = members.iter().any(|held| held.name == format!("o{index}"));
        prop_assert!(named, "o{index} is in a cycle that is not named");
    }
    Ok(())
}

/// After so many steps the work counts as endless.
const STEPS: usize = 200;

/// Makes every step that is offered, until there is none. That ends, and breaks every cycle.
fn apply_all_steps(mut world: World) -> TestCaseResult {
    let limits = Limits {
        force: Force::Strip,
        even_if_alive: false,
        powered_off: Vec::new(),
        consents: Vec::new(),
        leave_behind: Vec::new(),
        planned: None,
    };
    for _ in 0..STEPS {
        let diagnosis = world.diagnosis();
        check(&world, &diagnosis)?;
        if diagnosis.state == State::Gone {
            return Ok(());
        }
        let steps = first(&diagnosis, &[], &limits, Timestamp::now());
        let fixes: Vec<Fix> = steps.into_iter().map(|step| step.fix).collect();
        if fixes.is_empty() {
            // What is left needs a person or the garbage collector.
            let named = diagnosis.causes.iter().any(|cause| cause.key.id == "owner-circle");
            prop_assert!(!named, "a cycle stays");
            return Ok(());
        }
        for fix in &fixes {
            world.apply(fix);
        }
        if world.collector != Collector::Dead {
            world.collect();
        }
    }
    Err(TestCaseError::fail("it does not end"))
}

#[test]
fn owners_in_every_graph() {
    random("owners", &worlds(), apply_all_steps);
}

/// Neither a stack overflow nor quadratic time.
#[test]
fn a_cycle_and_a_chain_of_ten_thousand() {
    let count = 10_000;
    for is_cycle in [true, false] {
        let objects = (0..count).map(|index| {
            let owner = match index {
                0 if is_cycle => vec![(count - 1, true)],
                0 => Vec::new(),
                _ => vec![(index - 1, true)],
            };
            let object = Stored {
                kind: 0,
                deleting: true,
                finalizers: vec![FOREGROUND],
                owners: owner,
            };
            (index, object)
        });
        let world = World {
            objects: objects.collect(),
            collector: Collector::Alive,
            namespace: true,
            denies: false,
        };
        let diagnosis = world.diagnosis();
        let cycles = diagnosis.causes.iter().filter(|cause| cause.key.id == "owner-circle");
        assert_eq!(cycles.count(), usize::from(is_cycle));
        assert_eq!(diagnosis.roots().count(), 1);
    }
}
