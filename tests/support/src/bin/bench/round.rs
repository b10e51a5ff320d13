//! One round: creates a namespace full of pods, runs one tool, and measures it.

use std::{
    path::Path,
    process::{Command, Stdio},
    time::{Duration, Instant},
};

use k8s_openapi::jiff::Timestamp;
use serde_json::json;
use testsupport::{Cluster, Node, Ns, Shape, wait_for};

use super::floor;

/// The tool that empties the nodes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Tool<'a> {
    /// `kubectl drain`.
    Drain,
    /// `kubectl evacuate`, and its program.
    Evacuate(&'a Path),
    /// The same of another version.
    Before(&'a Path),
    /// The raw loop: all evictions at once.
    Floor,
}

impl Tool<'_> {
    pub fn title(self) -> &'static str {
        match self {
            Self::Drain => "kubectl drain",
            Self::Evacuate(_) => "kubectl evacuate",
            Self::Before(_) => "kubectl evacuate, before",
            Self::Floor => "raw parallel loop",
        }
    }
}

/// The pods on the nodes.
pub struct Load {
    pub title: &'static str,
    pub nodes: u32,
    pub pods: u32,
    /// The Deployments on each node, which share its pods.
    pub workloads: u32,
    pub budget: Option<&'static str>,
    /// The parallel requests of the loop on each node. With a budget, the number of evictions that it allows.
    pub in_flight: usize,
}

/// The measurements of a round.
pub struct Taken {
    pub took: Duration,
    /// When the server got the first and the last eviction, in seconds after the start of the tool.
    pub evictions: [f64; 2],
    pub requests: Option<usize>,
    pub usage: Usage,
}

/// The time limit for the creation and the deletion of the pods.
const PATIENCE: Duration = Duration::from_secs(900);

/// The resources that a program used.
#[derive(Debug, Clone, Copy, Default)]
pub struct Usage {
    /// The peak of resident memory, in MiB.
    pub peak_mib: f64,
    /// CPU time in seconds, in steps of 0.01.
    pub cpu: f64,
}

/// The nodes that a tool empties.
pub struct Drain<'a> {
    pub cluster: &'a Cluster,
    pub kubeconfig: &'a Path,
    pub nodes: Vec<String>,
    /// See [`Load::in_flight`].
    pub in_flight: usize,
}

pub struct Round<'a> {
    namespace: Ns<'a>,
    drain: Drain<'a>,
}

impl<'a> Round<'a> {
    /// Creates the pods, and waits until all run and the disruption controller has counted them.
    pub fn new(cluster: &'a Cluster, name: &str, load: &Load) -> Self {
        let namespace = cluster.namespace(&format!("bench-{name}"));
        let size = |suffix: String, pods: u32| {
            namespace.node(Node::new(format!("{}-{suffix}", namespace.name())).size("1000", "4000Gi", pods))
        };
        let nodes: Vec<String> = (0..load.nodes).map(|i| size(i.to_string(), load.pods + 10)).collect();
        for (i, node) in nodes.iter().enumerate() {
            let shape = Shape::new().stops_in("2s").grace(30).prefers(node);
            for part in 0..load.workloads {
                namespace.deployment(&format!("web-{i}-{part}"), load.pods / load.workloads, &shape);
            }
        }
        let total = u64::from(load.nodes * load.pods);
        wait_for(format!("{total} pods"), PATIENCE, || {
            (replicas(&namespace, "readyReplicas") >= total).then_some(())
        });
        if let Some(budget) = load.budget {
            let selector = json!({"matchLabels": {"app": "web-0-0"}});
            namespace.pdb("web", json!({"maxUnavailable": budget, "selector": selector}));
        }
        // Created last, so that no pod starts there.
        size("spare".into(), load.nodes * load.pods * 2);
        let drain = Drain {
            cluster,
            kubeconfig: cluster.kubeconfig(),
            nodes,
            in_flight: load.in_flight,
        };
        Self { namespace, drain }
    }

    /// Runs the tool, and deletes everything.
    pub fn run(self, tool: Tool<'_>) -> Taken {
        let taken: Taken = self.drain.run(tool);
        for object in self.namespace.list("apps/v1/Deployment") {
            let name: &str = object["metadata"]["name"].as_str().unwrap_or_default();
            self.namespace.scale("apps/v1/Deployment", name, 0);
        }
        // Lists of thousands of pods would slow down their deletion.
        wait_for("no replicas", PATIENCE, || {
            (replicas(&self.namespace, "replicas") == 0).then_some(())
        });
        wait_for("an empty namespace", PATIENCE, || {
            self.namespace.pods().is_empty().then_some(())
        });
        let cluster: &Cluster = self.drain.cluster;
        for node in cluster.list("v1/Node", "", "") {
            cluster.delete("v1/Node", "", node["metadata"]["name"].as_str().unwrap_or_default());
        }
        taken
    }
}

impl Drain<'_> {
    /// Runs the tool, and checks that the nodes are empty.
    pub fn run(&self, tool: Tool<'_>) -> Taken {
        wait_until_idle();
        let mark = self.cluster.audit().mark();
        let (began, clock) = (Instant::now(), Timestamp::now());
        let usage = self.command(tool);
        let took = began.elapsed();
        for node in &self.nodes {
            let left = self
                .cluster
                .items(&format!("/api/v1/pods?fieldSelector=spec.nodeName={node}"));
            assert_eq!(left.len(), 0, "{} left pods", tool.title());
        }
        let agent = match tool {
            Tool::Drain => "kubectl/",
            Tool::Evacuate(_) | Tool::Before(_) => "kubectl-evacuate/",
            Tool::Floor => "none",
        };
        let requests = self.cluster.audit().count_since(mark, agent);
        let all = self.cluster.audit().since(mark, "");
        let evictions = all.iter().filter(|request| request.subresource == "eviction");
        let times = evictions.filter_map(|request| request.received.parse::<Timestamp>().ok());
        let evictions: [f64; 2] = [times.clone().min(), times.max()]
            .map(|time| time.expect("an eviction").duration_since(clock).as_secs_f64());
        Taken {
            took,
            evictions,
            requests: (tool != Tool::Floor).then_some(requests),
            usage,
        }
    }

    /// Runs a program to its end.
    fn command(&self, tool: Tool<'_>) -> Usage {
        let mut command = match tool {
            Tool::Drain => {
                let mut drain = Command::new(self.cluster.kubectl());
                drain.args(["drain", "--ignore-daemonsets"]);
                drain
            }
            Tool::Evacuate(program) | Tool::Before(program) => {
                let mut evacuate = with_few_files(program);
                evacuate.args(["--parallel", &self.nodes.len().to_string()]);
                evacuate
            }
            Tool::Floor => {
                let mut this = Command::new(std::env::current_exe().expect("this program"));
                this.args([floor::LOOP, &self.in_flight.to_string()]);
                this
            }
        };
        command.env_clear().envs(self.cluster.env()).args(&self.nodes);
        command.env("KUBECONFIG", self.kubeconfig);
        measured(command).1
    }
}

/// The servers still work on the new pods for a while, and would slow down the tool by chance. Gives up after half a
/// minute: other programs may keep the machine busy.
fn wait_until_idle() {
    // Ticks of all cores. The fourth number is the idle time, and those after the eighth are included in the first.
    let ticks = || {
        let stat = std::fs::read_to_string("/proc/stat").expect("/proc can be read");
        let numbers = stat.split_whitespace().skip(1).take(8);
        let numbers: Vec<u64> = numbers.map(|number| number.parse().expect("a number")).collect();
        (numbers[3], numbers.iter().sum::<u64>())
    };
    for _ in 0..60 {
        let (idle, all) = ticks();
        std::thread::sleep(Duration::from_millis(500));
        let (idle_now, all_now) = ticks();
        if (idle_now - idle) * 4 >= (all_now - all) * 3 {
            return;
        }
    }
}

/// The sum of a number in the status of all Deployments.
fn replicas(namespace: &Ns<'_>, field: &str) -> u64 {
    let deployments = namespace.list("apps/v1/Deployment");
    deployments.iter().filter_map(|d| d["status"][field].as_u64()).sum()
}

/// With 256 open files at most, the default of macOS. The plugin cannot raise this limit.
pub fn with_few_files(plugin: &Path) -> Command {
    let mut command = Command::new("/usr/bin/prlimit");
    command.arg("--nofile=256").arg(plugin);
    command
}

/// Runs a program to its end. Returns its duration and its resource usage.
pub fn measured(mut command: Command) -> (Duration, Usage) {
    let (took, used, status) = until_exit(&mut command);
    assert!(status.success(), "{command:?} failed: {status}");
    (took, used)
}

/// The same for a program that may fail.
pub fn until_exit(command: &mut Command) -> (Duration, Usage, std::process::ExitStatus) {
    let began = Instant::now();
    let mut child = command
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .spawn()
        .expect("it starts");
    let mut used = Usage::default();
    let status = loop {
        used = usage(child.id()).unwrap_or(used);
        if let Some(status) = child.try_wait().expect("it can be waited for") {
            break status;
        }
        std::thread::sleep(Duration::from_millis(5));
    };
    (began.elapsed(), used, status)
}

/// The resource usage of a process so far. The kernel deletes it with the process.
pub fn usage(process: u32) -> Option<Usage> {
    let status = std::fs::read_to_string(format!("/proc/{process}/status")).ok()?;
    let peak: f64 = status
        .lines()
        .find_map(|line| line.strip_prefix("VmHWM:")?.trim().strip_suffix(" kB")?.parse().ok())?;
    let stat = std::fs::read_to_string(format!("/proc/{process}/stat")).ok()?;
    // The fields after the name, which can contain spaces: the state is the first, utime and stime are the 12th and
    // 13th, in hundredths of a second.
    let (_, fields) = stat.rsplit_once(')')?;
    let ticks: f64 = { fields.split_whitespace().skip(11).take(2) }
        .filter_map(|field| field.parse::<f64>().ok())
        .sum();
    Some(Usage {
        peak_mib: peak / 1_024.0,
        cpu: ticks / 100.0,
    })
}
