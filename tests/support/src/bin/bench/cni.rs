//! Compares `kubectl cni-purge CNI --nodes-only` with a shell loop.

use std::{
    fs,
    path::{Path, PathBuf},
    process::{Command, Stdio},
    time::Duration,
};

use testsupport::{CNI_TOOLS, Cluster, Hosts, Live, Options, TestHost};

use super::{
    etcd::number,
    residue::residue,
    round::{Usage, measured, with_few_files},
};

const HOSTS: usize = 20;
/// The number of measurements of each tool, alternately. With many hosts, the serial loop runs only once: it mostly waits.
const TIMES: usize = 3;
/// The pods for which Calico has created rules on each host: 2,000 rules.
const PODS: usize = 100;
/// The same for a host with 50,000 rules.
const MANY_PODS: usize = 2_500;
/// The Services for which kube-proxy has created rules on each host: 400 rules.
const SERVICES: usize = 100;

/// The CPU time that a host can use in each tenth of a second, in microseconds. 20 hosts together use at most one core.
const CPU_TIME: &str = "5000";

/// Creates what the removed Calico has left. The rules replace all that exist.
const RESTORE: &str = "
    for set in all masq; do ipset -exist create cali40$set-ipam-pools hash:net || exit; done
    test -e /sys/class/net/vxlan.calico || ip link add vxlan.calico type vxlan id 4096 dstport 4789 || exit
    iptables-restore </root/rules";
/// Counts what is left of Calico, and of the rules of kube-proxy.
const COUNT: &str =
    "{ iptables-save; ipset list -n; ls /sys/class/net; } | grep -c cali; iptables-save | grep -c KUBE-";
/// The loop that people write. `$0` is the ssh_config, and the arguments are the hosts.
const LOOP: &str = r#"for host do ssh -F "$0" "$host" '
    iptables-save | grep -v cali | iptables-restore
    ip link delete vxlan.calico
    ipset list -n | grep cali | xargs -n 1 ipset destroy' & [ "$AT_ONCE" ] || wait; done; wait"#;

/// Prints a table row for each tool, or why this machine cannot start hosts.
pub fn cni(plugin: &Path, before: Option<&Path>, with_many_hosts: bool) {
    super::start(&[plugin]);
    if !Hosts::can_run_with(&CNI_TOOLS) {
        return;
    }

    let cluster = Cluster::start(Options {
        controller_manager: false,
        scheduler: false,
        kwok: false,
        ..Options::default()
    });
    println!("| hosts | rules of Calico on each | what | seconds | x one host | peak MiB |");
    println!("|---|---|---|---|---|---|");
    if with_many_hosts {
        many_hosts(&cluster, plugin, before);
    }
    many_rules(&cluster, plugin, before);
}

fn many_hosts(cluster: &Cluster, plugin: &Path, before: Option<&Path>) {
    let mut bed = Bed::start(cluster, HOSTS, PODS);
    bed.limit_cpu();
    let (mut alone, mut ours, mut theirs) = (Vec::new(), Vec::new(), Vec::new());
    let (mut one_loop, mut all_loops) = (Vec::<Measured>::new(), Vec::<Measured>::new());
    for _ in 0..TIMES {
        alone.push(bed.purge(plugin, 1));
        one_loop.push(bed.shell_loop(1, false));
        all_loops.push(bed.shell_loop(HOSTS, true));
        theirs.extend(before.map(|before| bed.purge(before, HOSTS)));
        ours.push(bed.purge(plugin, HOSTS));
    }
    let alone = median(alone);
    let row = |hosts: &str, title: &str, (took, peak): Measured| {
        let ratio = took.as_secs_f64() / alone.0.as_secs_f64();
        row(hosts, "2,000", title, (took, peak), Some(ratio));
    };
    let twenty = HOSTS.to_string();
    row("1", "kubectl cni-purge", alone);
    row("1", "ssh in a shell loop", median(one_loop));
    row(&twenty, "kubectl cni-purge", median(ours));
    if before.is_some() {
        row(&twenty, "the same, before", median(theirs));
    }
    row(&twenty, "ssh in a shell loop, all at once", median(all_loops));
    row(&twenty, "ssh in a shell loop", bed.shell_loop(HOSTS, false));
}

fn many_rules(cluster: &Cluster, plugin: &Path, before: Option<&Path>) {
    let bed = Bed::start(cluster, 1, MANY_PODS);
    let (mut ours, mut theirs, mut loops) = (Vec::new(), Vec::new(), Vec::new());
    for _ in 0..TIMES {
        theirs.extend(before.map(|before| bed.purge(before, 1)));
        ours.push(bed.purge(plugin, 1));
        loops.push(bed.shell_loop(1, false));
    }
    let row = |title: &str, measured: Measured| row("1, with a full core", "50,000", title, measured, None);
    row("kubectl cni-purge", median(ours));
    if before.is_some() {
        row("the same, before", median(theirs));
    }
    row("ssh in a shell loop", median(loops));
}

/// The time, and the peak of the memory in MiB if it matters.
type Measured = (Duration, Option<f64>);

/// The median of the times, and the highest peak.
fn median(mut all: Vec<Measured>) -> Measured {
    all.sort_by_key(|(took, _)| *took);
    let peaks = all.iter().filter_map(|(_, peak)| *peak);
    (all[all.len() / 2].0, peaks.reduce(f64::max))
}

fn row(hosts: &str, rules: &str, title: &str, (took, peak): Measured, ratio: Option<f64>) {
    println!(
        "| {hosts} | {rules} | {title} | {:.2} | {} | {} |",
        took.as_secs_f64(),
        number(ratio, 2),
        number(peak, 1)
    );
}

struct Bed<'a> {
    cluster: &'a Cluster,
    // Dropped in this order: the hosts first, because containerd ends with them, and their cgroups have to be empty.
    hosts: Hosts,
    _runtimes: Vec<Live>,
    cgroups: Cgroups,
    /// How many lines of iptables-save are about kube-proxy.
    kube_proxy: usize,
}

impl<'a> Bed<'a> {
    fn start(cluster: &'a Cluster, count: usize, pods: usize) -> Self {
        let hosts = Hosts::start(count);
        let rules = residue(pods, SERVICES);
        for host in hosts.iter() {
            fs::write(host.root().join("root/rules"), &rules).expect("the host has a disk");
        }
        Self {
            cluster,
            // The plugin refuses nodes whose pods are unknown.
            _runtimes: hosts.iter().map(TestHost::start_containerd).collect(),
            hosts,
            cgroups: Cgroups(Vec::new()),
            kube_proxy: rules.lines().filter(|line| line.contains("KUBE-")).count(),
        }
    }

    /// Gives each host its own small part of a core, so that it does not wait for the others.
    fn limit_cpu(&mut self) {
        let (root, quota) = match testsupport::cgroup_v2() {
            Some(_) => ("/sys/fs/cgroup", "cpu.max"),
            None => ("/sys/fs/cgroup/cpu", "cpu.cfs_quota_us"),
        };
        for host in self.hosts.iter() {
            let cgroup = Path::new(root).join(format!("upkeep-hosts-{}", host.ip));
            // A killed run has left it.
            fs::create_dir_all(&cgroup).expect("root can create cgroups");
            fs::write(cgroup.join(quota), CPU_TIME).expect("the kernel can limit CPU time");
            for process in host.pids() {
                fs::write(cgroup.join("cgroup.procs"), process.to_string()).expect("the process runs");
            }
            self.cgroups.0.push(cgroup);
        }
    }

    /// Runs the plugin for the first hosts.
    fn purge(&self, plugin: &Path, count: usize) -> Measured {
        let mut command = with_few_files(plugin);
        command
            .env_clear()
            .envs(self.cluster.env())
            .args(["calico", "--nodes-only", "--yes"])
            .args(self.hosts.flags())
            .args(&self.hosts.addresses()[..count]);
        let (took, Usage { peak_mib, .. }) = self.run(command, count);
        (took, Some(peak_mib))
    }

    fn shell_loop(&self, count: usize, at_once: bool) -> Measured {
        let mut command = Command::new("sh");
        command.args(["-c", LOOP]).arg(self.hosts.config());
        command
            .args(self.hosts.iter().take(count).map(|host| &host.name))
            .env("AT_ONCE", if at_once { "yes" } else { "" });
        (self.run(command, count).0, None)
    }

    /// Restores what Calico has left, runs a program, and checks that the first hosts are clean.
    fn run(&self, mut command: Command, count: usize) -> (Duration, Usage) {
        let hosts = || self.hosts.iter().take(count);
        for host in hosts() {
            host.exec(&["sh", "-c", RESTORE]).expect(0);
        }
        command.stdin(Stdio::null());
        let measured = measured(command);
        for host in hosts() {
            let left = host.exec(&["sh", "-c", COUNT]).expect(0).stdout;
            assert_eq!(left, format!("0\n{}\n", self.kube_proxy), "{}", host.name);
        }
        measured
    }
}

/// Deletes cgroups when it is dropped. They must be empty.
struct Cgroups(Vec<PathBuf>);

impl Drop for Cgroups {
    fn drop(&mut self) {
        for cgroup in &self.0 {
            if let Err(error) = fs::remove_dir(cgroup) {
                eprintln!("cannot delete {}: {error}", cgroup.display());
            }
        }
    }
}
