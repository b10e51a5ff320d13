//! Tests that this machine cannot run. For cargo they have passed, so `tests/run.sh` counts them.

use std::{fs::File, io::Write as _};

/// Reports that the current test, or a part of it, is skipped.
pub fn skipped(reason: &str) {
    let thread = std::thread::current();
    let test = thread.name().unwrap_or("a test");
    // `eprintln!` prints nothing if the test passes.
    let line = format!("skipped {test}: {reason}\n");
    std::io::stderr().write_all(line.as_bytes()).unwrap();
    if let Some(path) = std::env::var_os("UPKEEP_SKIPPED") {
        // One write, so that the lines of parallel tests do not mix.
        let mut file = File::options().append(true).open(path).unwrap();
        file.write_all(format!("{test}\t{reason}\n").as_bytes()).unwrap();
    }
}
