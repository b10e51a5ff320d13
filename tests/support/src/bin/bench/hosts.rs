//! Compares `kubectl etcd-status hosts` with a shell loop, which connects to one host after the other.

use std::{
    fs,
    path::{Path, PathBuf},
    process::{Command, Stdio},
    time::Duration,
};

use serde_json::json;
use testsupport::{DEFAULT_TIMEOUT, Hosts, Ran};

use super::{
    etcd::{median, number},
    round::usage,
};

const HOSTS: usize = 20;
/// The number of measurements of each tool, alternately.
const TIMES: usize = 9;
/// The same for those that take many seconds.
const FEW_TIMES: usize = 3;
/// The bytes per second of the first host. Host `n` has the `n`th part of it.
const FASTEST: usize = 40_000;
/// With a frozen host, and the time limit of its login: three times as long.
const TIMEOUT: &str = "--timeout=2s";
const LIMIT: Duration = Duration::from_secs(6);
/// The loop that people write. `$0` is the ssh_config, and the arguments are the hosts.
const LOOP: &str = r#"for host do ssh -F "$0" "$host" 'id -u; command -v crictl journalctl etcdctl'; done"#;
/// The same for all hosts at once: the time that this machine needs for 20 logins.
const FLOOR: &str = r#"for host do ssh -F "$0" "$host" 'id -u; command -v crictl journalctl etcdctl' & done; wait"#;

/// Prints a table row for each tool, or why this machine cannot start hosts.
pub fn hosts(plugin: &Path, before: Option<&Path>) {
    if !Hosts::can_run() {
        return;
    }
    let bed = Bed::start();
    let all = bed.hosts.addresses();
    let slowest = &all[HOSTS - 1..];
    let (mut all_alone, mut all_before, mut all_ours) = (Vec::new(), Vec::new(), Vec::new());
    let (mut all_floors, mut all_loops) = (Vec::new(), Vec::new());
    for turn in 0..TIMES {
        all_alone.push(bed.took(plugin, slowest, 1));
        all_before.extend(before.map(|before| bed.took(before, &all, HOSTS)));
        all_ours.push(bed.took(plugin, &all, HOSTS));
        all_floors.push(bed.shell_loop(FLOOR));
        all_loops.extend((turn < FEW_TIMES).then(|| bed.shell_loop(LOOP)));
    }
    println!("| hosts | what | seconds | x slowest | peak MiB | peak MiB of all ssh |");
    println!("|---|---|---|---|---|---|");
    let (title, twenty) = ("kubectl etcd-status hosts", HOSTS.to_string());
    let alone = median(all_alone.into_iter());
    let ratio = |took: Duration| Some(took.as_secs_f64() / alone.as_secs_f64());
    let peaks = Some(bed.peaks(plugin, slowest));
    row("1, the slowest", title, alone, Some(1.0), peaks);
    let ours = median(all_ours.into_iter());
    row(&twenty, title, ours, ratio(ours), Some(bed.peaks(plugin, &all)));
    if let Some(before) = before {
        let took = median(all_before.into_iter());
        let peaks = Some(bed.peaks(before, &all));
        row(&twenty, "the same, before", took, ratio(took), peaks);
    }
    for (title, all) in [
        ("ssh in a shell loop, all at once", all_floors),
        ("ssh in a shell loop", all_loops),
    ] {
        let took = median(all.into_iter());
        row(&twenty, title, took, ratio(took), None);
    }

    bed.hosts.host(1).freeze();
    let limited = [&all[..], &[TIMEOUT.to_owned()]].concat();
    let beyond = (0..FEW_TIMES).map(|_| {
        let took = bed.took(plugin, &limited, HOSTS - 1);
        took.checked_sub(LIMIT).expect("it waits for the frozen host")
    });
    let title = format!(
        "{title} {TIMEOUT}, without the {} s for the frozen host",
        LIMIT.as_secs()
    );
    row(&format!("{HOSTS}, one frozen"), &title, median(beyond), None, None);
}

fn row(hosts: &str, title: &str, took: Duration, ratio: Option<f64>, peaks: Option<(f64, f64)>) {
    println!(
        "| {hosts} | {title} | {:.2} | {} | {} | {} |",
        took.as_secs_f64(),
        number(ratio, 2),
        number(peaks.map(|(plugin, _)| plugin), 1),
        number(peaks.map(|(_, ssh)| ssh), 1)
    );
}

struct Bed {
    hosts: Hosts,
    /// The plugin runs there, which tells its `ssh` from others.
    folder: PathBuf,
}

impl Bed {
    fn start() -> Self {
        let hosts = Hosts::start(HOSTS);
        for host in hosts.iter() {
            // The plugin looks only whether they exist.
            let script = "cd /usr/local/bin && touch crictl journalctl && chmod 755 crictl journalctl";
            host.exec(&["sh", "-c", script]).expect(0);
        }
        let config = hosts.config();
        let folder = config.parent().expect("a folder").to_owned();
        Self { hosts, folder }
    }

    /// Slows down what the hosts send. So a login waits for the link, and not for this machine, which runs all hosts.
    ///
    /// The first 2 KB pass at full speed, and again after each call: so all runs start the same. With `slow_link` these
    /// are 16 KB, which is more than a login.
    fn slow_down(&self) {
        for (host, n) in self.hosts.iter().zip(1..) {
            let rate = format!("{}bps", FASTEST / n);
            let link = ["tc", "qdisc", "replace", "dev", "eth0", "root"];
            let limit = ["tbf", "rate", &rate, "burst", "2kb", "latency", "10s"];
            host.exec(&[&link[..], &limit].concat()).expect(0);
        }
    }

    fn run(&self, command: Command) -> Ran {
        self.slow_down();
        Ran::to_the_end(command, DEFAULT_TIMEOUT)
    }

    /// No API server is there, so the plugin connects to the hosts in `args`. Its connections close when it ends.
    fn look(&self, plugin: &Path, args: &[String]) -> Command {
        let mut command = Command::new(fs::canonicalize(plugin).expect("it exists"));
        command
            .env_clear()
            // Where ssh is.
            .env("PATH", std::env::var_os("PATH").unwrap_or_default())
            .current_dir(&self.folder)
            .args(["hosts", "-o", "json", "--server=https://127.0.0.1:1"])
            .args(self.hosts.flags())
            .args(args)
            .stdin(Stdio::null());
        command
    }

    /// Runs the plugin, and checks how many hosts have no problems.
    fn took(&self, plugin: &Path, args: &[String], healthy: usize) -> Duration {
        let ran = self.run(self.look(plugin, args));
        let document = ran.json();
        let hosts = document["hosts"].as_array().into_iter().flatten();
        let found = hosts.filter(|host| host["problems"] == json!([])).count();
        assert_eq!(found, healthy, "{}", ran.text());
        ran.took
    }

    /// Runs a loop, and checks that all hosts answer. Its ssh_config shares no connections.
    fn shell_loop(&self, script: &str) -> Duration {
        let mut command = Command::new("sh");
        command.args(["-c", script]).arg(self.hosts.config());
        command.args(self.hosts.iter().map(|host| &host.name));
        command.stdin(Stdio::null());
        let ran = self.run(command);
        let answers = ran.stdout.lines().filter(|line| *line == "0").count();
        assert_eq!(answers, HOSTS, "{}", ran.text());
        ran.took
    }

    /// The peaks of resident memory in MiB: of the plugin, and of all its `ssh` together.
    fn peaks(&self, plugin: &Path, args: &[String]) -> (f64, f64) {
        self.slow_down();
        let mut command = self.look(plugin, args);
        let command = command.stdout(Stdio::null()).stderr(Stdio::null());
        let mut child = command.spawn().expect("it starts");
        let (mut own, mut ssh) = (0.0, 0.0_f64);
        while child.try_wait().expect("it can be waited for").is_none() {
            own = usage(child.id()).map_or(own, |used| used.peak_mib);
            ssh = ssh.max(self.ssh_mib());
            std::thread::sleep(Duration::from_millis(5));
        }
        (own, ssh)
    }

    /// The current memory of all `ssh` of the plugin. Those that hold the connections are no longer its children.
    fn ssh_mib(&self) -> f64 {
        let processes = fs::read_dir("/proc").expect("/proc can be read").flatten();
        let kib = processes.filter_map(|entry| {
            let process = entry.path();
            let read = |file: &str| fs::read_to_string(process.join(file)).ok();
            if fs::read_link(process.join("cwd")).ok()? != self.folder || read("comm")? != "ssh\n" {
                return None;
            }
            // Processes share pages. PSS has the part of each.
            let memory = read("smaps_rollup")?;
            let line = memory.lines().find_map(|line| line.strip_prefix("Pss:"))?;
            line.trim().strip_suffix(" kB")?.parse::<f64>().ok()
        });
        kib.sum::<f64>() / 1_024.0
    }
}
