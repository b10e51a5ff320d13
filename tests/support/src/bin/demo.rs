//! Shows the plugins on a temporary control plane: an overview, a dry run, an evacuation with a budget, a budget that blocks, a
//! surge, restored nodes, a machine without power; a namespace that is stuck for two reasons; an etcd that loses its
//! quorum with the next failure; the removal of Calico.
// The output is for people.
#![allow(clippy::print_stdout)]

use std::io::IsTerminal;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context, Result, bail};
use serde_json::json;
use testsupport::{CNI_TOOLS, Cluster, Etcd, Hosts, Kubelet, Node, Ns, Options, Shape, is_root};

/// How long the slow pod takes to stop: long enough to see that evacuate waits for it.
const SLOW: &str = "6s";

const CHANGES: &str = "\
#   It installs missing packages: OpenSSH, sudo, iproute2, procps, nftables,
#     iptables, ipset, gcc, pkg-config and libseccomp-dev.
#   If it installs sshd, it creates /etc/ssh/sshd_not_to_be_run.
#   Until the next boot, it raises fs.inotify.max_user_instances to 2048, and
#     enables all controllers of cgroup v2.";

fn main() -> Result<()> {
    let plugins = plugins()?;
    if std::env::args().nth(1).is_some_and(|part| part == "cni") {
        return cni(&plugins);
    }
    if !["kubectl-upkeep", "kubectl-evacuate"]
        .iter()
        .all(|name| plugins.join(name).exists())
    {
        bail!("the plugins are not built: run 'make demo'");
    }
    println!("Starting etcd, kube-apiserver, kube-controller-manager, kube-scheduler and three simulated nodes ...");
    let cluster = Cluster::try_start(Options::default())?;
    println!("Ready after {:.1} s.", cluster.startup_time().as_secs_f32());
    let stage = Stage {
        path: search_path(&plugins, &cluster)?,
        cluster: &cluster,
        variables: Vec::new(),
    };
    let ns = cluster.namespace("shop");
    furnish(&ns);
    // It is stuck only after some seconds, so this comes first.
    cluster.strand_namespace();

    say("Is the cluster all right? This only reads.");
    stage.kubectl("upkeep")?;
    say("node-1 runs six web pods (their budget keeps 4 available), a slow importer and a DaemonSet pod.");
    stage.kubectl("get pods -n shop -o wide --sort-by=.spec.nodeName")?;
    say("Show what an evacuation would do. This changes nothing.");
    stage.kubectl("evacuate --dry-run=client node-1")?;
    say("Evacuate node-1. 4 web pods stay available all the time, and evacuate waits for the slow pod.");
    stage.kubectl("evacuate node-1")?;
    say("node-1 has only its DaemonSet pod left, and gets no new pods.");
    stage.kubectl("get nodes")?;
    stage.kubectl("get pods -n shop -o wide --sort-by=.spec.nodeName")?;

    say("node-2 runs a database with one pod, and its budget allows no eviction. evacuate names the budget.");
    ns.deployment("database", 1, &Shape::new().prefers("node-2"));
    ns.pdb("database", json!({"minAvailable": 1}));
    ns.wait_pods_ready(11);
    stage.kubectl("evacuate --dry-run=client node-2")?;
    stage.kubectl("evacuate --timeout=10s node-2")?;
    say("With --surge, a second pod starts first. The old one is deleted when the new one is Ready.");
    stage.kubectl("uncordon node-1")?;
    stage.kubectl("evacuate --surge node-2")?;
    stage.kubectl("get pods -n shop -o wide -l app=database")?;
    say("Restore both nodes.");
    stage.kubectl("evacuate --uncordon node-1 node-2")?;
    ns.statefulset("store", 1, &Shape::new().prefers("node-1"));
    ns.wait_pods_ready(12);
    cluster.kill_node("node-1");
    say("The machine of node-1 loses power. upkeep names the cause, and marks its effects.");
    stage.kubectl("upkeep")?;
    say("Its pods may still run, so evacuate needs a confirmation.");
    stage.kubectl("evacuate node-1")?;
    say("Confirm that it is powered off. The node is deleted after the pod garbage collector has run.");
    stage.kubectl("evacuate --powered-off --delete --yes node-1")?;
    ns.wait_pods_ready(11);
    stage.kubectl("get nodes")?;
    stage.kubectl("get pods -n shop -o wide -l app=store")?;
    say("Building kubectl finalize ...");
    build("demo-finalize")?;
    say("The namespace legacy was deleted, but it stays Terminating. Show why.");
    stage.kubectl("get namespace legacy")?;
    stage.kubectl("finalize ns legacy --dry-run=client")?;
    say("Fix it with the least force. The webhook is restored afterwards.");
    stage.kubectl("finalize ns legacy --force-up-to=strip")?;
    etcd(&stage)?;
    cni(&plugins)?;
    say("Continue in another shell:");
    println!("  export KUBECONFIG={}", cluster.kubeconfig().display());
    println!("  export PATH={}:$PATH", folders(&plugins, &cluster)?.join(":"));
    println!("  kubectl evacuate --dry-run=client node-3");
    if !std::io::stdout().is_terminal() {
        println!("\nThe output is not a terminal, so the control plane stops now.");
        return Ok(());
    }
    println!("\nPress Ctrl-C to stop the control plane and delete its files.");
    // Without a signal handler: the servers end with this process, and their folder is deleted.
    loop {
        std::thread::park();
    }
}

/// An etcd with three members and TLS: a fourth member never starts, then one fails.
fn etcd(stage: &Stage<'_>) -> Result<()> {
    say("Building kubectl etcd-status and etcdctl ...");
    build("demo-etcd")?;
    let etcd = Etcd::of(3);
    etcd.wait_healthy();
    // `--cacert=FILE` becomes `ETCDCTL_CACERT=FILE`.
    let variable = |flag: &String| {
        let (name, value) = flag.trim_start_matches('-').split_once('=')?;
        Some((format!("ETCDCTL_{}", name.to_uppercase()), value.to_owned()))
    };
    let stage = Stage {
        variables: etcd.flags().iter().filter_map(variable).collect(),
        path: stage.path.clone(),
        ..*stage
    };
    say("As for etcdctl, ETCDCTL_ENDPOINTS, _CACERT, _CERT and _KEY name the connection.");
    say("The etcd of another cluster has three members with TLS. Show its health.");
    stage.kubectl("etcd-status")?;
    say("A fourth member is added, but its machine never starts. etcdctl reports all endpoints as healthy.");
    etcd.add_unstarted();
    stage.kubectl("etcd-status")?;
    say("One more failure would stop all writes. recover removes the member, and verifies the result.");
    stage.kubectl("etcd-status recover --yes")?;
    say("A member hangs. etcd would accept a new voter now, and lose its quorum. The plugin refuses.");
    etcd.lead(1);
    etcd.member(3).server.stop();
    stage.kubectl(&format!("etcd-status add cp4 {} --yes", etcd.peer_url(4)))?;
    say("replace knows the safe order.");
    stage.kubectl(&format!(
        "etcd-status replace cp3 cp4 {} --dry-run=client",
        etcd.peer_url(4)
    ))
}

/// Two nodes with real kubelets, from which Calico is removed.
fn cni(plugins: &Path) -> Result<()> {
    if !is_root() {
        say("kubectl cni-purge is left out: its part runs real kubelets, which need root.");
        return Ok(());
    }
    say("kubectl cni-purge needs real kubelets. This part changes your machine:");
    println!("{CHANGES}");
    if !is_accepted()? {
        return Ok(());
    }
    build("demo-nodes")?;
    if let Some(reason) = Kubelet::obstacle(&CNI_TOOLS) {
        say(&format!(
            "kubectl cni-purge is left out, because this machine cannot run real kubelets: {reason}."
        ));
        return Ok(());
    }
    say("Starting another cluster, with two real kubelets and Calico ...");
    let hosts = Hosts::start(2);
    let cluster = Cluster::try_start(Options {
        kwok: false,
        ..Options::default()
    })?;
    let _kubelets = Kubelet::start_all(&cluster, &hosts);
    cluster.run_calico(&hosts);
    cluster.run_web(2);
    let stage = Stage {
        cluster: &cluster,
        path: format!(
            "{}:{}",
            ssh_for(&hosts, &cluster)?.display(),
            search_path(plugins, &cluster)?
        ),
        variables: Vec::new(),
    };
    say("Two pods use Calico. The configuration of ssh has the login for the nodes.");
    stage.kubectl("get pods -o wide")?;
    stage.kubectl("cni-purge list")?;
    say("Remove it: first the pods, then its agent, what it has on nodes, and its API objects.");
    stage.kubectl("cni-purge calico --yes")?;
    say("No pod is Terminating. The new ones wait for the next CNI.");
    stage.kubectl("get pods -o wide")
}

/// A folder with an `ssh` that reads the configuration of these hosts. No variable can name that file.
fn ssh_for(hosts: &Hosts, cluster: &Cluster) -> Result<PathBuf> {
    let folder: PathBuf = cluster.dir().join("bin");
    std::fs::create_dir_all(&folder)?;
    let config: String = upkeep::ui::quoted(&hosts.config().to_string_lossy());
    std::fs::write(
        folder.join("ssh"),
        format!("#!/bin/sh\nPATH=${{PATH#*:}}\nexec ssh -F {config} \"$@\"\n"),
    )?;
    std::fs::set_permissions(folder.join("ssh"), std::fs::Permissions::from_mode(0o755))?;
    Ok(folder)
}

/// Without a terminal, only `CONSENT=yes` of make is a consent.
fn is_accepted() -> Result<bool> {
    if std::env::var_os("UPKEEP_DEMO_CONSENT").is_some_and(|answer| answer == "yes") {
        return Ok(true);
    }
    if !(std::io::stdin().is_terminal() && std::io::stdout().is_terminal()) {
        println!("# This part is left out, because there is no terminal to ask on. To run it:");
        println!("  make demo-cni CONSENT=yes");
        return Ok(false);
    }
    println!("Continue with this part? (y/N)");
    let mut answer = String::new();
    std::io::stdin().read_line(&mut answer)?;
    Ok(["y", "yes"].contains(&answer.trim().to_lowercase().as_str()))
}

/// Builds the programs of the next part, so that the first part does not wait for them.
fn build(target: &str) -> Result<()> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let made = Command::new("make")
        .args(["--no-print-directory", target])
        .current_dir(root)
        .status();
    if !made.context("failed to run make")?.success() {
        bail!("'make {target}' failed");
    }
    Ok(())
}

/// Creates nodes and workloads.
fn furnish(ns: &Ns<'_>) {
    // node-1 is created first, so that all pods start there.
    let first = ns.node(Node::new("node-1"));
    ns.deployment("web", 6, &Shape::new().prefers(&first).stops_in("1s"));
    ns.pdb("web", json!({"minAvailable": 4}));
    ns.deployment("importer", 1, &Shape::new().prefers(&first).stops_in(SLOW));
    ns.daemonset("agent", &Shape::new());
    ns.wait_pods_ready(8);
    ns.node(Node::new("node-2"));
    ns.node(Node::new("node-3"));
    ns.wait_pods_ready(10);
    ns.wait_pdb_allows("web", 2);
}

struct Stage<'a> {
    cluster: &'a Cluster,
    path: String,
    variables: Vec<(String, String)>,
}

fn say(text: &str) {
    println!("\n# {text}");
}

impl Stage<'_> {
    /// Prints a kubectl command, and runs it with the real kubectl.
    fn kubectl(&self, arguments: &str) -> Result<()> {
        println!("$ kubectl {arguments}");
        let status = Command::new(self.cluster.kubectl())
            .args(arguments.split(' '))
            .env("KUBECONFIG", self.cluster.kubeconfig())
            .env("PATH", &self.path)
            .envs(self.variables.iter().cloned())
            // Backups are deleted with the control plane.
            .env("XDG_STATE_HOME", self.cluster.dir())
            // The demo is not interactive.
            .stdin(Stdio::null())
            .status()
            .context("failed to run kubectl")?;
        match status.code() {
            Some(0) => {}
            Some(code) => println!("[exit code {code}]"),
            None => bail!("kubectl was killed: {status}"),
        }
        Ok(())
    }
}

/// The folder with the plugins, which is that of this program.
fn plugins() -> Result<PathBuf> {
    let program = std::env::current_exe()?;
    Ok(program.parent().context("a program lies in a folder")?.to_owned())
}

fn folders(plugins: &Path, cluster: &Cluster) -> Result<Vec<String>> {
    let servers = cluster
        .kubectl()
        .parent()
        .context("kubectl lies in a folder")?
        .to_owned();
    Ok([plugins, &servers].map(|folder| folder.display().to_string()).to_vec())
}

fn search_path(plugins: &Path, cluster: &Cluster) -> Result<String> {
    let rest = std::env::var("PATH").unwrap_or_default();
    Ok(format!("{}:{rest}", folders(plugins, cluster)?.join(":")))
}
