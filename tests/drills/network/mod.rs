//! `kubectl cni-purge`.

pub mod cilium;
pub mod doctor;
pub mod removal;
mod shop;
pub mod symptoms;
pub mod via_pod;

use testsupport::Ran;

use crate::site::Site;

impl Site {
    fn purge(&self, args: &str) -> Ran {
        self.run(&format!("cni-purge {args} --sudo"))
    }

    pub fn temporary_objects(&self) -> String {
        self.admin("kubectl get jobs,pods -A -l kubectl-upkeep/run -o name")
    }

    /// Waits for a workload of `kube-system`: `daemonset/cilium`.
    #[track_caller]
    fn wait_rollout(&self, workload: &str) {
        self.admin(&format!(
            "kubectl -n kube-system rollout status --timeout=4m {workload} || {{ kubectl get pods -A -o wide; false; }}"
        ));
    }

    /// For a bare cluster.
    fn run_dns(&self) {
        self.admin("kubectl apply -f dns.yaml");
        self.wait_rollout("deployment/coredns");
        for node in &self.nodes {
            crate::site::until("the rules for DNS", || {
                self.sh(node, "iptables-save -t nat").contains("10.96.0.10")
            });
        }
    }

    /// `lone`, without a controller.
    pub fn run_pod(&self, node: &str) {
        self.admin(&format!(
            r#"kubectl run lone --image=localhost/coredns:1 --overrides='{{"spec": {{"nodeName": "{node}"}}}}' \
            --command -- sh -c 'trap exit TERM; sleep 1d & wait'
            kubectl wait --for=condition=Ready --timeout=2m pod/lone"#
        ));
    }
}
