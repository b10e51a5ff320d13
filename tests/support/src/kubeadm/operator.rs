//! What an operator has on such a cluster: SSH to its hosts, and a workload.

use serde_json::{Value, json};

use super::Kubeadm;
use crate::{DEFAULT_TIMEOUT, wait_for};

impl Kubeadm {
    /// The flags with which a plugin becomes root on the hosts.
    pub fn ssh_flags(&self) -> Vec<String> {
        vec![
            "--ssh-user=ops".to_owned(),
            "--sudo".to_owned(),
            format!("--ssh-identity={}", self.ssh_key().display()),
            "--ssh-option=StrictHostKeyChecking=accept-new".to_owned(),
            format!("--ssh-option=UserKnownHostsFile={}/known_hosts", self.dir().display()),
        ]
    }

    /// `kubectl get WORDS`, as soon as an API server answers. Null if it does not exist.
    pub fn get(&self, words: &str) -> Value {
        let line = format!("get {words} -o json --ignore-not-found --request-timeout=5s");
        let output = wait_for(&line, DEFAULT_TIMEOUT, || {
            Some(self.kubectl(&line.split(' ').collect::<Vec<&str>>())).filter(|output| output.status.success())
        });
        serde_json::from_slice(&output.stdout).unwrap_or_default()
    }

    /// Starts four pods of `web`, which tolerate the control plane. Their budget keeps three.
    pub fn run_web(&self) {
        let list: &str = "kubeadm config images list --config /root/kubeadm.yaml | grep /pause:";
        let image: String = match self.is_k3s() {
            true => "rancher/mirrored-pause:3.6".to_owned(),
            false => self.host("cp1").read(&["sh", "-c", list]),
        };
        let (metadata, labels) = (json!({"name": "web", "namespace": "default"}), json!({"app": "web"}));
        let pod = json!({"tolerations": [{"key": "node-role.kubernetes.io/control-plane"}, {"key": "node-role.kubernetes.io/master"}],
            "containers": [{"name": "app", "image": image.trim()}]});
        let spec = json!({"replicas": 4, "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": pod}});
        let budget = json!({"minAvailable": 3, "selector": {"matchLabels": labels}});
        for (version, kind, spec) in [
            ("apps/v1", "Deployment", spec),
            ("policy/v1", "PodDisruptionBudget", budget),
        ] {
            self.apply(&json!({"apiVersion": version, "kind": kind, "metadata": metadata, "spec": spec}).to_string());
        }
        self.wait_web();
    }

    /// Waits until all pods of `web` are Ready.
    pub fn wait_web(&self) {
        wait_for("the pods of web", DEFAULT_TIMEOUT, || {
            (self.get("pdb/web")["status"]["disruptionsAllowed"] == 1).then_some(())
        });
    }
}
