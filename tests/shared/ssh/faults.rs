//! Connections and hosts that fail while commands run. Nothing may be left on the host.

use std::process::Command;
use std::time::{Duration, Instant};
use std::{env, fs, thread};

use testsupport::{DEFAULT_TIMEOUT, Hosts as TestHosts, Ran, TestHost, stretched, wait_for};
use upkeep::ssh::{HostError, Script};

use super::{
    LIMIT, NOTHING, connect, parse, traces, wait, wait_for_command, wait_for_last_process, wait_for_traces, write_file,
};

/// The steps are the login, the start of a command, an upload and a download.
#[test]
fn a_connection_can_close_at_every_step() {
    if !TestHosts::can_run() {
        return;
    }
    let bed = TestHosts::start(1);
    let host = bed.host(1);
    let content = vec![b'x'; 200_000];
    for bytes in (0..10_000).step_by(1_000).chain([100_000, 350_000]) {
        let mut args = parse(bed.flags());
        args.ssh_port = Some(host.port_that_closes_after(bytes));
        let here = ["HostName=127.0.0.1".to_owned(), format!("HostKeyAlias={}", host.ip)];
        args.ssh_options.extend(here);
        let remote = connect(&args, host);
        let result = wait(async {
            write_file(&remote, "/opt/file", &content, LIMIT).await?;
            remote.read_file("/opt/file", LIMIT).await.map(drop)
        });
        // A login needs 3,000 to 9,000 bytes. Only at its beginning, ssh says at which step the connection ended.
        let is_right = match result {
            Err(HostError::Unreachable(_)) => bytes < 10_000,
            Err(HostError::Lost(_)) => bytes > 0,
            _ => false,
        };
        assert!(is_right, "after {bytes} bytes: {result:?}");
        wait_for_last_process(host);
        let written: &[&str] = if bytes > 200_000 { &["/opt/file 200000"] } else { &[] };
        assert_eq!(traces(host), written, "after {bytes} bytes");
    }
}

/// Replaces a file and reads endless output, until the time limit. Meanwhile, the host fails.
fn fail(flags: Vec<String>, host: &TestHost, fault: fn(&TestHost)) {
    let mut args = parse(flags);
    // Otherwise, ssh could notice the fault first.
    args.ssh_options.push("ServerAliveInterval=0".to_owned());
    let remote = connect(&args, host);
    wait(write_file(&remote, "/opt/file", b"old", LIMIT)).unwrap();
    host.slow_link(200_000);
    let limit = stretched(Duration::from_secs(5));
    let content = vec![b'x'; 20_000_000];
    let (upload, download) = thread::scope(|scope| {
        scope.spawn(|| {
            wait_for("a part of the file", DEFAULT_TIMEOUT, || {
                let is_part = |line: &String| line.starts_with("/opt/.upkeep.") && !line.ends_with(" 0");
                traces(host).iter().any(is_part).then_some(())
            });
            wait_for_command(host, "cat /dev/zero", true);
            fault(host);
        });
        wait(async {
            let upload = write_file(&remote, "/opt/file", &content, limit);
            tokio::join!(upload, remote.run(Script::new("cat /dev/zero"), b"", limit))
        })
    });
    assert!(matches!(upload, Err(HostError::TimedOut(_))), "{upload:?}");
    assert!(matches!(download, Err(HostError::TimedOut(_))), "{download:?}");
}

/// Its sshd does not notice that packets get lost.
#[test]
fn a_host_without_network_ends_commands() {
    if !TestHosts::can_run() {
        return;
    }
    let bed = TestHosts::start(1);
    fail(bed.sudo_flags(), bed.host(1), TestHost::cut);
    wait_for_traces(bed.host(1), &["/opt/file 3"]);
}

#[test]
fn a_frozen_host_ends_commands_when_it_continues() {
    if !TestHosts::can_run() {
        return;
    }
    let bed = TestHosts::start(1);
    fail(bed.flags(), bed.host(1), TestHost::freeze);
    bed.host(1).thaw();
    wait_for_traces(bed.host(1), &["/opt/file 3"]);
}

#[test]
fn a_frozen_host_delays_no_other() {
    if !TestHosts::can_run() {
        return;
    }
    let bed = TestHosts::start(2);
    let args = parse(bed.flags());
    let [frozen, other] = [1, 2].map(|n| connect(&args, bed.host(n)));
    for host in [&frozen, &other] {
        wait(host.run(NOTHING, b"", LIMIT)).unwrap();
    }
    bed.host(1).freeze();
    let limit = stretched(Duration::from_secs(2));
    let began = Instant::now();
    let (late, fine) = wait(async {
        let fine = async {
            let output = other.run(NOTHING, b"", LIMIT).await;
            (output, began.elapsed())
        };
        tokio::join!(frozen.run(NOTHING, b"", limit), fine)
    });
    assert!(began.elapsed() < limit + stretched(Duration::from_secs(1)));
    bed.host(1).thaw();
    // On a busy machine, the limit is longer, and ssh notices the fault first.
    assert!(
        matches!(late, Err(HostError::TimedOut(_) | HostError::Lost(_))),
        "{late:?}"
    );
    assert!(fine.0.is_ok() && fine.1 < limit, "{fine:?}");
    wait(frozen.run(NOTHING, b"", LIMIT)).unwrap();
}

#[test]
fn a_connection_that_is_cut_ends_the_command_on_both_sides() {
    if !TestHosts::can_run() {
        return;
    }
    let bed = TestHosts::start(1);
    let mut args = parse(bed.flags());
    let alive = ["ServerAliveInterval=1", "ServerAliveCountMax=1"];
    args.ssh_options.extend(alive.map(str::to_owned));
    let host = connect(&args, bed.host(1));
    let error = thread::scope(|scope| {
        scope.spawn(|| {
            wait_for_command(bed.host(1), "sleep 601", true);
            bed.host(1).cut();
        });
        wait(host.run(Script::new("sleep 601"), b"", LIMIT)).unwrap_err()
    });
    assert!(matches!(error, HostError::Lost(_)), "{error:?}");
    bed.host(1).reconnect();
    wait_for_command(bed.host(1), "sleep 601", false);
}

/// The largest amount of memory that this process has used, in MiB.
fn peak() -> u64 {
    let status = fs::read_to_string("/proc/self/status").unwrap();
    let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:")).unwrap();
    line.trim().trim_end_matches(" kB").parse::<u64>().unwrap() / 1024
}

#[test]
fn a_gibibyte_of_output_needs_little_memory() {
    const ALONE: &str = "UPKEEP_TEST_ALONE";
    if !TestHosts::can_run() {
        return;
    }
    if env::var_os(ALONE).is_none() {
        // The other tests of this process need memory, too.
        let mut alone = Command::new(env::current_exe().unwrap());
        alone.args(["--exact", "ssh::faults::a_gibibyte_of_output_needs_little_memory"]);
        alone.env(ALONE, "1");
        Ran::to_the_end(alone, DEFAULT_TIMEOUT).expect(0).says("1 passed");
        return;
    }
    let bed = TestHosts::start(1);
    let host = connect(&parse(bed.flags()), bed.host(1));
    let read = |script| {
        let error = wait(host.run(script, b"", LIMIT)).unwrap_err();
        assert!(matches!(error, HostError::TooLarge(_)), "{error:?}");
    };
    read(Script::new("head -c 1073741824 /dev/zero"));
    read(Script::new("head -c 1073741824 /dev/zero >&2"));
    // sshd runs this file before the command.
    let early = bed.host(1).root().join("root/.ssh/rc");
    fs::write(early, "head -c 1073741824 /dev/zero").unwrap();
    read(NOTHING);
    assert!(peak() < 100, "{} MiB", peak());
    wait_for_traces(bed.host(1), &[]);
}
