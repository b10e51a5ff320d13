//! The light hosts: start, end and all faults that tests can cause.

use std::fs;
use std::io::{BufRead as _, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use testsupport::{Hosts, Ran, wait_for};

use crate::SOON;

/// Logs in and runs a command. Connecting takes at most one second.
fn ssh(hosts: &Hosts, args: &[&str]) -> Ran {
    let args = [&["-o", "ConnectTimeout=1"], args].concat();
    Ran::to_the_end(hosts.ssh(&args), SOON * 3)
}

/// The same for hosts that answer. It waits longer, because the machine can be busy.
fn answer(hosts: &Hosts, args: &[&str]) -> String {
    let args = [&["-o", "ConnectTimeout=20"], args].concat();
    let ran = Ran::to_the_end(hosts.ssh(&args), SOON * 3);
    ran.expect(0).stdout.trim().to_owned()
}

#[test]
fn five_hosts_start_at_once_and_are_separate() {
    if !Hosts::can_run() {
        return;
    }
    let began = Instant::now();
    let hosts = Hosts::start(5);
    let took = began.elapsed();
    eprintln!("5 hosts ready in {took:?}");
    testsupport::timed(took, Duration::from_secs(5));
    assert_eq!(hosts.len(), 5);

    for host in hosts.iter() {
        assert_eq!(answer(&hosts, &[&host.name, "hostname"]), host.name);
    }
    for folder in ["etc", "var", "run", "opt", "tmp", "root", "home", "usr/local/bin"] {
        answer(&hosts, &["cp1", &format!("echo mine > /{folder}/mark")]);
        let file = |root: &Path| root.join(folder).join("mark");
        assert_eq!(fs::read_to_string(file(&hosts.host(1).root())).unwrap(), "mine\n");
        assert!(!file(&hosts.host(2).root()).exists() && !file(Path::new("/")).exists());
    }
    // The programs are those of this machine, so the hosts must not change them.
    ssh(&hosts, &["cp1", "touch /usr/bin/mark"]).expect(1).says("Read-only");
}

#[test]
fn hosts_can_be_frozen_disconnected_and_powered_off() {
    if !Hosts::can_run() {
        return;
    }
    let hosts = Hosts::start(2);
    let host = hosts.host(1);
    host.freeze();
    ssh(&hosts, &["cp1", "true"]).expect(255).says("banner exchange");
    answer(&hosts, &["cp2", "true"]);
    host.thaw();
    answer(&hosts, &["cp1", "true"]);

    host.cut();
    ssh(&hosts, &["cp1", "true"]).expect(255).says("timed out");
    host.reconnect();
    answer(&hosts, &["cp1", "echo kept > /opt/file"]);

    host.kill();
    assert_eq!(host.processes(), [""; 0]);
    ssh(&hosts, &["cp1", "true"]).expect(255).says("timed out");
    host.start_again();
    assert_eq!(answer(&hosts, &["cp1", "cat /opt/file"]), "kept");

    host.slow_link(500_000);
    let began = Instant::now();
    answer(&hosts, &["cp1", "head -c 1000000 /dev/zero | tr '\\0' x"]);
    assert!(began.elapsed() > Duration::from_millis(1500), "{:?}", began.elapsed());
}

#[test]
fn hosts_can_have_a_full_disk_a_new_key_and_a_strict_sudo() {
    if !Hosts::can_run() {
        return;
    }
    let hosts = Hosts::start(1);
    let host = hosts.host(1);
    let root = ["-l", "admin", "cp1", "sudo -n id -u"];
    assert_eq!(answer(&hosts, &root), "0");
    host.sudo_with_password();
    ssh(&hosts, &root).expect(1).says("a password is required");
    let typed = "echo testbed | sudo -S -p '' id -u";
    assert_eq!(answer(&hosts, &["-l", "admin", "cp1", typed]), "0");
    host.sudo_denied();
    ssh(&hosts, &["-l", "admin", "cp1", typed])
        .expect(1)
        .says("not in the sudoers file");

    host.fill_disk();
    ssh(&hosts, &["cp1", "echo text > /tmp/file"])
        .expect(1)
        .says("No space left");
    host.empty_disk();
    answer(&hosts, &["cp1", "echo text > /tmp/file"]);

    host.read_only_etc();
    ssh(&hosts, &["cp1", "touch /etc/file"]).expect(1).says("Read-only");

    host.change_host_key();
    ssh(&hosts, &["cp1", "true"])
        .expect(255)
        .says("IDENTIFICATION HAS CHANGED");
}

#[test]
fn processes_are_those_of_one_host() {
    if !Hosts::can_run() {
        return;
    }
    let hosts = Hosts::start(2);
    let [one, other] = [hosts.host(1), hosts.host(2)];
    let mut client = hosts.ssh(&["cp1", "sleep 1234"]).spawn().unwrap();
    wait_for("the command", SOON, || {
        one.processes().contains(&"sleep 1234".to_owned()).then_some(())
    });
    assert_eq!(other.processes(), [""; 0]);
    one.exec(&["pkill", "sleep"]).expect(0);
    client.wait().unwrap();
    wait_for("the end of the connection", SOON, || {
        one.processes().is_empty().then_some(())
    });
}

#[test]
fn nothing_is_left_of_hosts() {
    if !Hosts::can_run() {
        return;
    }
    let hosts = Hosts::start(1);
    let dir = hosts.config().parent().unwrap().to_owned();
    assert!(is_used(&dir));
    drop(hosts);
    assert!(!is_used(&dir) && !dir.exists());

    let mut parent = Command::new(env!("CARGO_BIN_EXE_testbed"))
        .args(["hosts", "2"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("the testbed program starts");
    let mut lines = BufReader::new(parent.stdout.take().unwrap()).lines();
    let first = lines.next().unwrap().unwrap();
    let config = first.split(' ').nth(2).unwrap();
    let dir = Path::new(config).parent().unwrap();
    assert!(is_used(dir));
    parent.kill().unwrap();
    parent.wait().unwrap();
    wait_for("the end of the hosts", SOON, || {
        (!is_used(dir) && !dir.exists()).then_some(())
    });
}

/// Whether hosts in this folder run: their first process has it in its environment.
fn is_used(dir: &Path) -> bool {
    let wanted = format!("BED={}\0", dir.display());
    let all = fs::read_dir("/proc").unwrap();
    all.filter_map(|entry| fs::read(entry.ok()?.path().join("environ")).ok())
        .any(|text| String::from_utf8_lossy(&text).contains(&wanted))
}
