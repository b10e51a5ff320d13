//! Identifies a run, so that others can tell whether its process is alive.

use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};

/// One run of one plugin.
///
/// It is published in the cluster. So it contains no login, host name or boot ID, but only fingerprints of machine and
/// process, which differ in every run.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Identity {
    /// Random name of the run.
    pub run: String,
    /// Its process.
    pub pid: u32,
    /// Fingerprint of the machine and the start time of the process, because pids are reused.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub process: Option<String>,
    /// Fingerprint of the boot ID and the pid namespace. Other containers on the same machine have their own pids.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub machine: Option<String>,
}

impl Identity {
    /// This process, with a new run ID. If `process` and `machine` are unknown, only the heartbeat counts.
    pub fn current() -> Self {
        let pid = std::process::id();
        let (run, machine) = (format!("{:016x}", crate::random()), machine());
        let process = machine.as_deref().zip(start_time(pid));
        Self {
            process: process.map(|(machine, started)| fingerprint(&run, &format!("{machine}/{started}"))),
            machine: machine.as_deref().map(|machine| fingerprint(&run, machine)),
            run,
            pid,
        }
    }

    /// Whether the process has definitely ended: it ran on this machine, in the same boot and pid namespace, and no
    /// process has its pid and start time.
    pub fn is_gone_here(&self) -> bool {
        let (Some(theirs), Some(started), Some(mine)) = (&self.machine, &self.process, machine()) else {
            return false;
        };
        if !self.is(theirs, &mine) {
            return false;
        }
        let alive = start_time(self.pid).is_some_and(|now| {
            // 0.1.0 published the start time without a hash.
            *started == now || self.is(started, &format!("{mine}/{now}"))
        });
        !alive
    }

    /// Whether the published value is `clear` or its fingerprint. 0.1.0 published it without a hash.
    fn is(&self, published: &str, clear: &str) -> bool {
        published == clear || published == fingerprint(&self.run, clear)
    }
}

/// The boot ID has 122 random bits, so the hash cannot be reversed. The run ID is the salt, so two runs on one machine
/// have different hashes.
fn fingerprint(run: &str, clear: &str) -> String {
    let hash = Sha256::digest(format!("kubectl-upkeep/{run}/{clear}"));
    hash.iter().take(16).map(|byte| format!("{byte:02x}")).collect()
}

/// Whether a text is a valid run ID: letters, digits and dashes, which are safe in a shell.
pub fn is_run_id(text: &str) -> bool {
    let plain = |b: u8| b.is_ascii_alphanumeric() || b == b'-';
    (1..=64).contains(&text.len()) && text.bytes().all(plain) && !text.starts_with('-')
}

/// Copies of a Windows image share the ID.
#[cfg(any(target_os = "macos", windows))]
fn machine() -> Option<String> {
    Some(format!(
        "{}/{:?}",
        machine_uid::get().ok()?,
        std::env::var_os("COMPUTERNAME")
    ))
}

/// Empty for each process that exists, because these systems hide the start of those of other users. So the lock of a reused
/// pid lasts until its heartbeat expires.
#[cfg(any(target_os = "macos", windows))]
fn start_time(pid: u32) -> Option<String> {
    #[cfg(unix)]
    let exists: bool = {
        use rustix::process::{Pid, test_kill_process};
        test_kill_process(Pid::from_raw(pid.try_into().ok()?)?) != Err(rustix::io::Errno::SRCH)
    };
    #[cfg(windows)]
    let exists: bool = {
        use sysinfo::{Pid, ProcessRefreshKind, RefreshKind, System};
        let system = System::new_with_specifics(RefreshKind::nothing().with_processes(ProcessRefreshKind::nothing()));
        system.processes().is_empty() || system.process(Pid::from_u32(pid)).is_some()
    };
    exists.then(String::new)
}

#[cfg(not(any(target_os = "macos", windows)))]
fn machine() -> Option<String> {
    let boot = read("/proc/sys/kernel/random/boot_id")?;
    let namespace = std::fs::read_link("/proc/self/ns/pid").ok()?;
    Some(format!("{boot}/{}", namespace.display()))
}

/// The 22nd field of `/proc/PID/stat`. The second is the name of the program in brackets and can contain any
/// characters, also brackets.
#[cfg(not(any(target_os = "macos", windows)))]
fn start_time(pid: u32) -> Option<String> {
    let stat = read(&format!("/proc/{pid}/stat"))?;
    let (_, after_name) = stat.rsplit_once(')')?;
    let mut fields = after_name.split_whitespace();
    // A zombie has ended.
    if matches!(fields.next()?, "Z" | "X") {
        return None;
    }
    fields.nth(18).map(str::to_owned)
}

#[cfg(not(any(target_os = "macos", windows)))]
fn read(path: &str) -> Option<String> {
    std::fs::read_to_string(path)
        .ok()
        .map(|text| text.trim().to_owned())
        .filter(|text| !text.is_empty())
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    /// What a run of this process id would publish.
    fn of(pid: u32, run: &str) -> Identity {
        let machine = machine().unwrap();
        let started = start_time(pid).unwrap();
        Identity {
            run: run.into(),
            pid,
            process: Some(fingerprint(run, &format!("{machine}/{started}"))),
            machine: Some(fingerprint(run, &machine)),
        }
    }

    #[test]
    fn a_process_that_was_killed_is_gone_at_once() {
        let mut child = std::process::Command::new("sleep").arg("60").spawn().unwrap();
        let other = of(child.id(), "other");
        let old = Identity {
            process: start_time(child.id()),
            machine: machine(),
            ..other.clone()
        };
        assert!(!other.is_gone_here() && !old.is_gone_here());
        child.kill().unwrap();
        // A zombie still has its entry in /proc.
        if !cfg!(target_os = "linux") {
            child.wait().unwrap();
        }
        while start_time(other.pid).is_some() {
            std::thread::yield_now();
        }
        assert!(other.is_gone_here() && old.is_gone_here());
        child.wait().unwrap();
        assert!(other.is_gone_here());
    }

    #[test]
    fn a_pid_that_is_used_again_or_means_something_elsewhere_is_told_apart() {
        let me = Identity::current();
        assert!(!me.is_gone_here());
        let reused = Identity {
            process: Some("1".into()),
            ..me.clone()
        };
        assert!(reused.is_gone_here());
        let elsewhere = Identity {
            machine: Some("other".into()),
            ..reused.clone()
        };
        assert!(!elsewhere.is_gone_here());
        let unknown = Identity {
            machine: None,
            process: None,
            ..reused
        };
        assert!(!unknown.is_gone_here());
    }

    /// The published values identify no person or machine, and differ between two runs on the same machine.
    #[cfg(target_os = "linux")]
    #[test]
    fn r53_only_fingerprints_are_published() {
        let (one, two) = (Identity::current(), Identity::current());
        assert!(one.machine.is_some() && one.machine != two.machine && one.process != two.process);
        let text = serde_json::to_string(&one).unwrap();
        let boot = read("/proc/sys/kernel/random/boot_id").unwrap();
        let host = read("/proc/sys/kernel/hostname").unwrap();
        for secret in [boot, format!("\"{host}\""), start_time(one.pid).unwrap()] {
            assert!(!text.contains(&secret), "{text} has {secret}");
        }
        let fields: std::collections::BTreeMap<String, serde_json::Value> = serde_json::from_str(&text).unwrap();
        assert_eq!(fields.keys().collect::<Vec<_>>(), ["machine", "pid", "process", "run"]);
    }

    #[test]
    fn run_ids_differ() {
        let run = Identity::current().run;
        assert_ne!(Identity::current().run, run);
        assert!(is_run_id(&run));
        for not in ["", "-f", "3f 00", "$(id)", "a;b", "\u{e4}", &"a".repeat(65)] {
            assert!(!is_run_id(not), "{not}");
        }
    }
}
