//! Tests that this machine cannot run. For cargo they have passed, so `tests/run.sh` counts them.

use std::{fs::File, io::Write as _, process::Command, sync::OnceLock};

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

/// The minor release of the Kubernetes servers: 34, or that of `make test KUBE=1.20`.
pub fn kube_minor() -> u32 {
    static MINOR: OnceLock<u32> = OnceLock::new();
    *MINOR.get_or_init(|| {
        let printed = Command::new(crate::program("kube-apiserver").unwrap())
            .arg("--version")
            .output()
            .unwrap();
        String::from_utf8_lossy(&printed.stdout)
            .split('.')
            .nth(1)
            .unwrap()
            .parse()
            .unwrap()
    })
}

/// Whether the servers are older than the minor release that has this feature. Then it reports the skip.
pub fn lacks(since: u32, feature: &str) -> bool {
    let is_older: bool = kube_minor() < since;
    if is_older {
        skipped(&format!("Kubernetes before 1.{since} lacks {feature}"));
    }
    is_older
}

/// Skips the rest of a test if the servers lack a feature: `needs!(30, "admission policies")`.
#[macro_export]
macro_rules! needs {
    ($since:expr, $feature:expr) => {
        if $crate::lacks($since, $feature) {
            return;
        }
    };
}
