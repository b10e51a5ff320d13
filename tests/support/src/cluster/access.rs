//! What tests use of a running cluster: paths, servers, and the environment for tools.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use serde_json::json;

use super::Cluster;
use crate::audit::Audit;
use crate::binaries;
use crate::options::Options;
use crate::process::Server;
use crate::ran::Ran;
use crate::x509::{Key, Spec};

impl Cluster {
    /// The kubeconfig of a cluster administrator with a client certificate.
    pub fn kubeconfig(&self) -> &Path {
        &self.kubeconfig
    }

    /// The address of kube-apiserver.
    pub fn server(&self) -> &str {
        &self.server
    }

    /// The certificate of the cluster's authority.
    pub fn ca_path(&self) -> PathBuf {
        self.authority.ca()
    }

    /// A client certificate in DER, signed by the cluster's authority.
    pub fn certify(&self, user: &str, group: &str, key: &Key, change: impl Fn(&mut Spec)) -> Vec<u8> {
        let mut spec = Spec::client(user, group, "testbed-ca");
        change(&mut spec);
        spec.sign_with(key, |message| self.authority.signature(message))
    }

    /// The administrator's certificate.
    pub fn client_cert(&self) -> &Path {
        &self.admin.cert
    }

    /// The administrator's key.
    pub fn client_key(&self) -> &Path {
        &self.admin.key
    }

    /// The folder of the cluster: certificates, kubeconfigs, logs, and the data of etcd.
    pub fn dir(&self) -> &Path {
        self.dir.path()
    }

    /// How the cluster was started.
    pub fn options(&self) -> &Options {
        &self.options
    }

    /// The real kubectl of the cluster's version.
    pub fn kubectl(&self) -> PathBuf {
        binaries::find("kubectl").unwrap_or_else(|e| panic!("{e:#}"))
    }

    /// The port at which kwok serves the kubelet API of all nodes.
    pub fn kubelet_port(&self) -> u16 {
        self.kubelet
    }

    /// kube-apiserver.
    pub fn apiserver(&self) -> &Server {
        &self.apiserver
    }

    /// etcd.
    pub fn etcd(&self) -> &Server {
        &self.etcd
    }

    /// kube-controller-manager.
    pub fn controller_manager(&self) -> &Server {
        self.controller_manager
            .as_ref()
            .expect("started without kube-controller-manager")
    }

    /// kube-scheduler.
    pub fn scheduler(&self) -> &Server {
        self.scheduler.as_ref().expect("started without kube-scheduler")
    }

    /// kwok, the kubelet of all nodes that are alive. To restart it, use [`Cluster::restart_kwok`].
    pub fn kwok(&self) -> &Server {
        self.kwok.as_ref().expect("started without kwok")
    }

    /// Kills kwok and starts it again. It also releases the node Leases, because a new kwok waits until the old ones
    /// expire.
    pub fn restart_kwok(&self) {
        self.kwok().kill();
        for lease in self.list("coordination.k8s.io/v1/Lease", "kube-node-lease", "") {
            let name = lease["metadata"]["name"].as_str().unwrap_or_default();
            self.patch(
                "coordination.k8s.io/v1/Lease",
                "kube-node-lease",
                name,
                json!({"spec": {"holderIdentity": null}}),
            );
        }
        self.kwok().restart();
    }

    /// The audit log of kube-apiserver.
    pub fn audit(&self) -> Audit<'_> {
        Audit {
            cluster: self,
            log: self.audit_log.clone(),
        }
    }

    /// Runs a line as a user pastes it into a shell. kubectl finds the plugins that were built with this test.
    #[track_caller]
    pub fn paste(&self, line: &str) -> Ran {
        let mut shell = Command::new("sh");
        shell.env_clear().envs(self.env()).stdin(Stdio::null());
        shell
            .args(["-c", &format!("PATH=$0:$PATH; {line}")])
            .arg(binaries::built());
        Ran::to_the_end(shell, crate::DEFAULT_TIMEOUT * 2)
    }

    /// The environment for a tool: this cluster, a separate home, no colours, no terminal width.
    ///
    /// For `Command::env_clear().envs(cluster.env())`.
    pub fn env(&self) -> Vec<(&'static str, String)> {
        let home = self.dir().join("home");
        std::fs::create_dir_all(&home).unwrap_or_else(|e| panic!("{e}"));
        let system = std::env::var("PATH").unwrap_or_default();
        vec![
            ("KUBECONFIG", self.kubeconfig.display().to_string()),
            ("HOME", home.display().to_string()),
            ("PATH", format!("{}:{system}", binaries::folder().display())),
            ("COLUMNS", "120".to_owned()),
            ("LC_ALL", "C.UTF-8".to_owned()),
            ("TZ", "UTC".to_owned()),
            ("NO_COLOR", "1".to_owned()),
        ]
    }
}
