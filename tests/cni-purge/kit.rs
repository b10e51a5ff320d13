//! How the plugin is run, and a node without problems.

use std::{
    fs,
    process::{Command, Stdio},
    sync::LazyLock,
};

use serde_json::{Value, json};
use testsupport::{CNI_TOOLS, Cluster, DEFAULT_TIMEOUT, Hosts, Live, Options, Ran, TestHost};

/// Creates what Kubernetes and other programs have on a node.
pub const SITE: [&str; 3] = ["sh", "-c", include_str!("site.sh")];

/// Changes rules all the time, as kube-proxy does.
pub struct Writer<'a>(&'a TestHost, Live);

impl<'a> Writer<'a> {
    pub fn start(host: &'a TestHost) -> Self {
        Self(
            host,
            Live::start(host.command(&["sh", "-c", include_str!("writer.sh")])),
        )
    }

    /// Fails if another program has undone one of its changes.
    #[track_caller]
    pub fn stop(self) {
        self.0.exec(&["touch", "/run/stop"]).expect(0);
        self.1.finish().expect(0);
    }
}

/// The folder of CNI configurations.
const CONFIGS: &str = "etc/cni/net.d";

/// The plugin without environment variables.
pub fn plain(args: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_kubectl-cni_purge"));
    command.env_clear().args(args).stdin(Stdio::null());
    command
}

/// Runs the plugin to its end. `login` has the flags for SSH.
pub fn run(cluster: &Cluster, login: &[String], args: &[&str]) -> Ran {
    let mut command = plain(args);
    command.envs(cluster.env()).args(login);
    Ran::to_the_end(command, DEFAULT_TIMEOUT)
}

/// An API server without nodes, which all tests of `doctor` share.
pub fn api_server() -> &'static Cluster {
    static SHARED: LazyLock<Cluster> = LazyLock::new(|| {
        Cluster::start(Options {
            controller_manager: false,
            scheduler: false,
            kwok: false,
            ..Options::default()
        })
    });
    &SHARED
}

/// A node without problems: a host with a real containerd, real CNI plugins and the rules of kube-proxy.
pub struct Node {
    bed: Hosts,
    _containerd: Live,
}

impl Node {
    /// Starts it. Nothing if this machine cannot run hosts.
    pub fn start() -> Option<Self> {
        if !Hosts::can_run_with(&CNI_TOOLS) {
            return None;
        }
        let bed = Hosts::start(1);
        let host = bed.host(1);
        for plugin in ["bridge", "host-local", "loopback", "portmap"] {
            host.install(&format!("cni-{plugin}"), &format!("/opt/cni/bin/{plugin}"));
        }
        host.exec(&SITE).expect(0);
        host.exec(&["sysctl", "-w", "net.ipv4.ip_forward=1"]).expect(0);
        let ipam = json!({"type": "host-local", "ranges": [[{"subnet": "10.244.1.0/24"}]]});
        let bridge = json!({"type": "bridge", "bridge": "cni0", "isGateway": true, "ipMasq": true, "ipam": ipam});
        write_config(host, "10-pods", &[bridge, json!({"type": "portmap"})]);
        let containerd = host.start_containerd();
        Some(Self {
            bed,
            _containerd: containerd,
        })
    }

    pub fn host(&self) -> &TestHost {
        self.bed.host(1)
    }

    /// Adds a CNI configuration with one plugin. containerd uses the first file.
    pub fn add_config(&self, name: &str, plugin: &str) {
        write_config(self.host(), name, &[json!({"type": plugin})]);
    }

    pub fn login(&self) -> Vec<String> {
        [self.bed.sudo_flags(), self.bed.addresses()].concat()
    }

    /// Runs `doctor` on the node, as a user with sudo.
    pub fn doctor(&self, args: &[&str]) -> Ran {
        run(api_server(), &self.login(), &[&["doctor", "--node=cp1"], args].concat())
    }

    /// The only finding of a check.
    #[track_caller]
    pub fn finding(&self, id: &str) -> Value {
        let seen = self.doctor(&["--only", id, "-o", "json"]).expect(1).json();
        let found = seen["findings"].as_array().unwrap();
        assert_eq!(found.len(), 1, "{seen:#}");
        found[0].clone()
    }

    /// Runs the command in the hint of a finding.
    #[track_caller]
    pub fn follow(&self, finding: &Value) {
        let hint: &Value = &finding["hints"][0];
        assert_eq!(hint["nodes"], serde_json::json!(["cp1"]), "{finding:#}");
        let command: &str = hint["command"].as_str().unwrap();
        self.host().exec(&["sh", "-c", command]).expect(0);
    }
}

/// Writes a CNI configuration. The network has the name of the file.
pub fn write_config(host: &TestHost, name: &str, plugins: &[Value]) {
    let folder = host.root().join(CONFIGS);
    fs::create_dir_all(&folder).unwrap();
    let config = json!({"cniVersion": "1.0.0", "name": name, "plugins": plugins});
    fs::write(folder.join(format!("{name}.conflist")), config.to_string()).unwrap();
}
