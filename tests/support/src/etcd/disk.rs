//! Slow and hung disks: `strace` delays `fdatasync`. `LD_PRELOAD` cannot do that, because Go programs make system calls
//! without the C library.

use std::ffi::OsStr;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use super::Etcd;
use crate::process::is_root;
use crate::wait::{DEFAULT_TIMEOUT, wait_for};

/// A slow or hung disk. It recovers when this is dropped.
pub struct Disk {
    strace: Child,
}

impl Etcd {
    /// Whether this machine can simulate slow disks. If not, it prints that the test is skipped.
    pub fn can_slow() -> bool {
        let can = is_root()
            && Command::new("strace")
                .arg("-V")
                .output()
                .is_ok_and(|out| out.status.success());
        if !can {
            crate::skipped("slow disks need root and strace");
        }
        can
    }

    /// Delays each write of a member.
    pub fn slow_disk(&self, n: usize, by: Duration) -> Disk {
        Disk::of(self.pid(n), None, "delay_exit", by)
    }

    /// Blocks all writes of a member.
    pub fn hung_disk(&self, n: usize) -> Disk {
        Disk::of(self.pid(n), None, "delay_enter", HANGS)
    }

    /// Blocks the writes to one file in the data folder of a member: its database (`snap/db`), or a file of its log.
    pub fn hung_file(&self, n: usize, file: &str) -> Disk {
        let file = self.member(n).data.join("data/member").join(file);
        assert!(file.exists(), "{} does not exist", file.display());
        Disk::of(self.pid(n), Some(file), "delay_enter", HANGS)
    }

    fn pid(&self, n: usize) -> u32 {
        self.member(n).server.pid().expect("a running member")
    }
}

/// Longer than any test.
const HANGS: Duration = Duration::from_secs(900);

impl Disk {
    fn of(pid: u32, file: Option<PathBuf>, how: &str, by: Duration) -> Self {
        let strace = Command::new("strace")
            .args(["-f", "-qq", "-o", "/dev/null", "-e", "trace=fdatasync"])
            .args(["-e", &format!("inject=fdatasync:{how}={}", by.as_micros())])
            .args(["-p", &pid.to_string()])
            .args(file.iter().flat_map(|file| [OsStr::new("-P"), file.as_os_str()]))
            .stderr(Stdio::null())
            .spawn()
            .expect("strace");
        let status = format!("/proc/{pid}/status");
        wait_for("strace to hold the process", DEFAULT_TIMEOUT, || {
            let text = std::fs::read_to_string(&status).unwrap_or_default();
            let line = text.lines().find(|line| line.starts_with("TracerPid:"))?;
            (!line.ends_with("\t0")).then_some(())
        });
        Self { strace }
    }
}

impl Drop for Disk {
    fn drop(&mut self) {
        let _ = self.strace.kill();
        let _ = self.strace.wait();
    }
}
