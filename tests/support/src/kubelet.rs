//! A real kubelet on a light host, with a real containerd.
//!
//! kwok does not simulate its node. So one cluster can have nodes of both kinds.

use std::fs;
use std::process::{Command, Stdio};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::json;

use crate::cluster::Cluster;
use crate::hosts::{Hosts, TestHost};
use crate::live::Live;
use crate::uplink;
use crate::wait::{DEFAULT_TIMEOUT, wait_for};

/// On the host.
const SCRIPT: &str = "/root/kubelet.sh";

const PROGRAMS: [&str; 6] = [
    "containerd",
    "containerd-shim-runc-v2",
    "crictl",
    "ctr",
    "kubelet",
    "runc",
];

/// The CNI plugins that Kubernetes installs.
const PLUGINS: [&str; 4] = ["bandwidth", "host-local", "loopback", "portmap"];

/// Kills all processes of a cgroup, and deletes it. It succeeds if nothing is left.
const END: &str = r#"
groups=$(find /sys/fs/cgroup/"$0" /sys/fs/cgroup/*/"$0" -depth -type d)
[ -n "$groups" ] || exit 0
for group in $groups; do cat "$group/cgroup.procs"; done | sort -u | xargs -r kill -KILL
rmdir $groups"#;

/// The kubelet creates it in three tables of two families, after all its other rules.
const CANARIES: &str = "{ iptables-save; ip6tables-save; } | grep -c ^:KUBE-KUBELET-CANARY";

/// A kubelet. Dropping it also ends containerd and all pods of the host.
pub struct Kubelet<'a> {
    host: &'a TestHost,
    /// The root of all cgroups of the host.
    group: String,
    /// The SSH session in which it runs.
    session: Live,
}

impl<'a> Kubelet<'a> {
    /// Whether this machine can run kubelets on hosts with these tools. If not, it prints the reason, and that the test is
    /// skipped.
    pub fn can_run_with(tools: &[&str]) -> bool {
        let obstacle = Self::obstacle(tools);
        if let Some(reason) = &obstacle {
            crate::skipped(&format!("cannot start kubelets: {reason}"));
        }
        obstacle.is_none()
    }

    /// Why this machine cannot run kubelets on hosts with these tools.
    pub fn obstacle(tools: &[&str]) -> Option<String> {
        let mut needed = PROGRAMS.into_iter().chain(["pause.tar"]);
        Hosts::obstacle(tools).or_else(|| needed.find_map(|name| Some(crate::program(name).err()?.to_string())))
    }

    /// Starts a kubelet and containerd on each host. Each registers a node with the name of the host, which is not Ready
    /// before there is a CNI.
    ///
    /// Pods can use the image `pause` with `imagePullPolicy: Never`.
    pub fn start_all(cluster: &Cluster, hosts: &'a Hosts) -> Vec<Self> {
        let mut kubelets: Vec<Self> = hosts.iter().map(|host| Self::start(cluster, hosts, host)).collect();
        kubelets.iter_mut().for_each(|kubelet| kubelet.wait_registered(cluster));
        kubelets
    }

    fn start(cluster: &Cluster, hosts: &Hosts, host: &'a TestHost) -> Self {
        for program in PROGRAMS {
            host.install(program, &format!("/usr/local/bin/{program}"));
        }
        for plugin in PLUGINS {
            host.install(&format!("cni-{plugin}"), &format!("/opt/cni/bin/{plugin}"));
        }
        log_in(cluster, host);
        fs::write(host.root().join("root/kubelet.sh"), include_str!("kubelet.sh")).unwrap();
        let group = format!("upkeep-hosts-{}", host.ip);
        // A killed test has left empty cgroups.
        end(&group);
        let session = uplink::run(
            cluster,
            hosts,
            host,
            &format!("sh {SCRIPT} {group} {} {}", host.ip, cgroup_v2().unwrap_or_default()),
        );
        Self { host, group, session }
    }

    /// Waits until the node and the rules of the kubelet exist.
    fn wait_registered(&mut self, cluster: &Cluster) {
        let name = &self.host.name;
        wait_for(format!("the kubelet of {name}"), DEFAULT_TIMEOUT, || {
            assert!(self.session.is_running(), "it has ended:\n{}", self.session.said());
            cluster.get("v1/Node", "", name)?;
            (self.host.exec(&["sh", "-c", CANARIES]).stdout.trim() == "6").then_some(())
        });
    }
}

impl Drop for Kubelet<'_> {
    fn drop(&mut self) {
        end(&self.group);
        if std::thread::panicking() {
            // The folder of these logs stays if a test fails.
            let log = format!("../../logs/{}-kubelet.log", self.host.name);
            let _ = fs::write(self.host.root().join(log), self.session.said());
        }
    }
}

fn end(group: &str) {
    wait_for(format!("the end of the cgroup {group}"), DEFAULT_TIMEOUT, || {
        let mut script = Command::new("sh");
        script.args(["-c", END, group]).stderr(Stdio::null());
        script.status().is_ok_and(|status| status.success()).then_some(())
    });
}

/// Writes a kubeconfig with the rights of the kubelet of this node.
fn log_in(cluster: &Cluster, host: &TestHost) {
    let user = format!("system:node:{}", host.name);
    let pair = cluster.authority().client(&user, Some("system:nodes")).unwrap();
    let credentials = json!({
        "client-certificate-data": STANDARD.encode(fs::read(pair.cert).unwrap()),
        "client-key-data": STANDARD.encode(fs::read(pair.key).unwrap()),
    });
    uplink::log_in(cluster, host, "/etc/kubernetes/kubelet.conf", &user, &credentials);
}

/// The mount options of cgroup v2, if it is the only hierarchy of this machine.
pub fn cgroup_v2() -> Option<String> {
    let mounts = fs::read_to_string("/proc/mounts").ok()?;
    let (_, rest) = mounts.split_once(" /sys/fs/cgroup cgroup2 ")?;
    rest.split(' ').next().map(str::to_owned)
}
