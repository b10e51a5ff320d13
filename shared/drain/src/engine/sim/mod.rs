//! A hundred thousand random orders of events against a small world, with what must never happen.
//!
//! The world answers, delays, loses answers, relists, adds pods late and takes nodes away; after a while it becomes
//! fair, and then the run must come to its end.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::print_stderr)]

mod answers;
mod fate;
mod off;
mod replicated;
mod rules;
mod shape;
mod surged;
mod under;
mod world;

use std::io::Write as _;

use proptest::{
    prelude::*,
    test_runner::{Config, RngSeed, TestCaseResult, TestRunner},
};

use self::{shape::Shape, world::World};

fn shapes() -> impl Strategy<Value = Shape> {
    (
        any::<u64>(),
        1..4_usize,
        0..9_usize,
        0..3_usize,
        (0..4_u8, 0..6_u8, prop_oneof![2 => Just(0_usize), 1 => 1..3_usize]),
        any::<(bool, bool, bool, bool, bool, bool, bool)>(),
        prop_oneof![Just(None), (1_000..60_000_i64).prop_map(Some)],
    )
        .prop_map(
            |(seed, nodes, pods, budgets, (on_blocked, off, surged), flags, deadline)| Shape {
                seed,
                nodes,
                pods,
                budgets,
                on_blocked,
                off,
                surged,
                by_priority: flags.0,
                hostile: flags.1,
                one_by_one: flags.2,
                uncordon: flags.3,
                delete: flags.4,
                together: flags.5,
                replacements_start: flags.6,
                deadline,
            },
        )
}

#[test]
fn keeps_its_invariants_in_every_order() {
    in_every_order("engine", shapes(), |shape| World::new(shape).run());
}

/// `UPKEEP_SEED=n` repeats a run; `UPKEEP_CASES=n` makes it longer or shorter. `UPKEEP_ORDERS=n` does that only for the engine.
pub fn in_every_order<S: Strategy>(what: &str, shapes: S, run: impl Fn(S::Value) -> TestCaseResult) {
    let from_env = |name: &str| std::env::var(name).ok().and_then(|v| v.parse::<u64>().ok());
    let seed = from_env("UPKEEP_SEED").unwrap_or(1);
    let cases = from_env("UPKEEP_CASES").or(from_env("UPKEEP_ORDERS")).unwrap_or(2_000);
    // Past the capture of the test harness: a green run names its seed too.
    writeln!(
        std::io::stderr(),
        "{what}: {cases} random event orders, UPKEEP_SEED={seed}"
    )
    .unwrap();
    let config = Config {
        cases: u32::try_from(cases).unwrap(),
        rng_seed: RngSeed::Fixed(seed),
        failure_persistence: None,
        max_shrink_iters: 20_000,
        ..Config::default()
    };
    if let Err(error) = TestRunner::new(config).run(&shapes, run) {
        panic!("UPKEEP_SEED={seed}: {error}");
    }
}

/// A pod of a machine that is off terminated before its eviction was answered, and was deleted at the same time.
#[test]
fn one_request_at_a_time_for_a_pod() {
    let shape = Shape {
        seed: 10_016_967_897_758_437_012,
        nodes: 1,
        pods: 7,
        budgets: 1,
        on_blocked: 0,
        off: 1,
        surged: 0,
        by_priority: false,
        hostile: false,
        one_by_one: false,
        uncordon: false,
        delete: false,
        together: false,
        replacements_start: true,
        deadline: None,
    };
    World::new(shape).run().unwrap();
}
