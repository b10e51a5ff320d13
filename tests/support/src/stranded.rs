//! Pods that cannot stop, because Calico was deleted while they were running. For the tests of
//! `cni-purge --rescue`.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::{Cluster, DEFAULT_TIMEOUT, Felix, Hosts, TestHost, wait_for};

/// Why the kubelets cannot stop them.
const REASON: &str = "error getting ClusterInformation: connection is unauthorized: Unauthorized";

impl Cluster {
    /// Installs Calico on hosts with a [`Kubelet`](crate::Kubelet), and runs a pod with a host port on each.
    pub fn run_pods_with_calico(&self, hosts: &Hosts) {
        self.install_calico();
        let mut agents: Vec<Felix> = hosts
            .iter()
            .map(|host| Felix::start(self, hosts, host, "NFT"))
            .collect();
        agents.iter_mut().for_each(Felix::wait_ready);
        for (host, agent) in hosts.iter().zip(&agents) {
            agent.add_config(self);
            let app = json!({"name": "app", "image": "pause", "imagePullPolicy": "Never",
                "ports": [{"containerPort": 80, "hostPort": 8080}]});
            let spec = json!({"nodeName": host.name, "automountServiceAccountToken": false, "containers": [app]});
            let metadata = json!({"name": pod_on(host), "namespace": "default"});
            self.create(json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}));
        }
        wait_for("the pods to run", DEFAULT_TIMEOUT, || {
            let pods = self.list("v1/Pod", "default", "");
            pods.iter().all(|pod| pod["status"]["phase"] == "Running").then_some(())
        });
    }

    /// Deletes Calico with `kubectl delete -f`, and then these pods. Returns when each kubelet has reported that it cannot
    /// stop its pod.
    pub fn strand_pods(&self, hosts: &Hosts) {
        hosts.iter().for_each(|host| self.mark_calico_as_down(host));
        self.delete_calico();
        for host in hosts.iter() {
            self.delete("v1/Pod", "default", &pod_on(host));
        }
        wait_for("the pods that cannot stop", DEFAULT_TIMEOUT, || {
            let events = self.list("v1/Event", "default", "");
            let has_reason = |event: &&Value| event["message"].as_str().is_some_and(|text| text.contains(REASON));
            let pods = events.iter().filter(has_reason);
            let pods: BTreeSet<&str> = pods
                .filter_map(|event| event["involvedObject"]["name"].as_str())
                .collect();
            (pods.len() == hosts.len()).then_some(())
        });
    }

    /// Changes the node as the pod of Calico does when it ends.
    fn mark_calico_as_down(&self, host: &TestHost) {
        let node = self.get("v1/Node", "", &host.name).unwrap();
        let mut conditions = node["status"]["conditions"].as_array().unwrap().clone();
        conditions.push(
            json!({"type": "NetworkUnavailable", "status": "True", "reason": "CalicoIsDown",
            "message": "Calico is shutting down on this node"}),
        );
        self.patch_status("v1/Node", "", &host.name, json!({"status": {"conditions": conditions}}));
    }
}

/// The name of the pod on a host.
fn pod_on(host: &TestHost) -> String {
    format!("web-{}", host.name)
}
