//! Measures how busy the machine is.
//!
//! Some tests let a run time out, or limit its duration. Their times are for an idle machine: on a busy one, the same
//! run needs longer.

use std::{
    collections::VecDeque,
    hint::black_box,
    sync::{Mutex, Once, PoisonError},
    time::{Duration, Instant},
};

/// The duration of [`work`] on an idle core of 3 GHz.
const USUAL: Duration = Duration::from_millis(10);

const EVERY: Duration = Duration::from_millis(500);

/// Two samples each second, for ten seconds.
const SAMPLES: usize = 20;

/// After 15 s a run does and prints more, which tests with a timeout do not expect.
const LONGEST: Duration = Duration::from_secs(14);

static SEEN: Mutex<VecDeque<f64>> = Mutex::new(VecDeque::new());

/// The time that the work of `time` on an idle machine takes now. Never less than `time`.
pub fn stretched(time: Duration) -> Duration {
    time.mul_f64(pace())
}

/// The same for the flag `--timeout=Ns`. Other arguments, and times from ten seconds on, do not change.
pub fn stretched_flag(arg: &str) -> String {
    let seconds = arg.strip_prefix("--timeout=").and_then(|time| time.strip_suffix('s'));
    match seconds.and_then(|seconds| seconds.parse().ok()) {
        Some(seconds @ 1..10) => {
            let time = stretched(Duration::from_secs(seconds)).min(LONGEST);
            format!("--timeout={}s", time.as_secs())
        }
        _ => arg.to_owned(),
    }
}

/// The result of a shell completion that has not given up. After 2.5 s, completion silently offers no names. Only a run
/// that took so long is repeated, so a quick wrong answer still fails its test.
#[track_caller]
pub fn completed<T>(mut complete: impl FnMut() -> T) -> T {
    const PATIENCE: Duration = Duration::from_millis(2500);
    let in_time: Option<T> = (0..5).find_map(|_| {
        let began: Instant = Instant::now();
        let result: T = complete();
        (began.elapsed() < PATIENCE).then_some(result)
    });
    in_time.expect("completion has reached its time limit five times")
}

/// Starts the measurement, if it does not run yet.
pub(crate) fn watch() {
    static BEGUN: Once = Once::new();
    BEGUN.call_once(|| {
        sample();
        std::thread::spawn(|| {
            loop {
                std::thread::sleep(EVERY);
                sample();
            }
        });
    });
}

fn pace() -> f64 {
    watch();
    let seen = SEEN.lock().unwrap_or_else(PoisonError::into_inner);
    let mean = seen.iter().sum::<f64>() / seen.len() as f64;
    mean.clamp(1.0, 20.0)
}

fn sample() {
    let began = Instant::now();
    work();
    let took = began.elapsed().as_secs_f64() / USUAL.as_secs_f64();
    let mut seen = SEEN.lock().unwrap_or_else(PoisonError::into_inner);
    seen.truncate(SAMPLES - 1);
    seen.push_front(took);
}

fn work() {
    let (mut left, mut value) = (4_000_000_u32, 1_u32);
    while left > 0 {
        value = black_box(value ^ left);
        left -= 1;
    }
}

/// A limit that measures speed. Only `make bench` checks it, which runs the tests of `tests/timed.txt` one at a time.
#[track_caller]
pub fn timed(took: Duration, limit: Duration) {
    let thread = std::thread::current();
    let test = thread.name().unwrap_or_default();
    let is_listed = include_str!("../../timed.txt").lines().any(|line| test.contains(line));
    assert!(is_listed, "add {test} to tests/timed.txt");
    if std::env::var_os("UPKEEP_TIMED").is_some() {
        eprintln!("took {took:.2?}, limit {limit:?}");
        assert!(took < limit);
    }
}
