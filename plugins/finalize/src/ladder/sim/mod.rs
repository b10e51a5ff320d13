//! Random clusters: 2,000 by default. The seed is printed; `UPKEEP_SEED=n UPKEEP_CASES=n` repeats a run.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, clippy::panic)]

mod graphs;
mod owners;

use std::io::Write as _;

use proptest::{
    prelude::*,
    test_runner::{Config, RngSeed, TestCaseResult, TestRunner},
};

/// Checks random worlds, and returns how many. The seed is printed in any case.
pub fn random<S: Strategy>(what: &str, worlds: &S, check: impl Fn(S::Value) -> TestCaseResult) -> u64 {
    let from_env = |name: &str| std::env::var(name).ok().and_then(|v| v.parse::<u64>().ok());
    let seed = from_env("UPKEEP_SEED").unwrap_or(1);
    let cases = from_env("UPKEEP_CASES").unwrap_or(2_000);
    // `eprintln!` prints nothing if the test succeeds.
    writeln!(std::io::stderr(), "{what}: {cases} random clusters, UPKEEP_SEED={seed}").unwrap();
    let config = Config {
        cases: u32::try_from(cases).unwrap(),
        rng_seed: RngSeed::Fixed(seed),
        failure_persistence: None,
        max_shrink_iters: 5_000,
        ..Config::default()
    };
    if let Err(error) = TestRunner::new(config).run(worlds, check) {
        panic!("UPKEEP_SEED={seed}: {error}");
    }
    cases
}
