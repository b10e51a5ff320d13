//! The removal of an installed Calico: real kubelets, its real plugin, and Felix in the pods of its DaemonSet.

use serde_json::{Value, json};
use testsupport::{
    CNI_TOOLS, Cluster, DEFAULT_TIMEOUT, Hosts, Kubelet, Live, Options, Ran, TestHost, condition, incident, wait_for,
};

use crate::{
    kit::{SITE, plain, run, write_config},
    state::state,
};

/// Three nodes with Calico, three pods of `web` with a budget, and a DaemonSet `logs` on the pod network.
pub struct Bed<'a> {
    pub hosts: &'a Hosts,
    pub cluster: &'a Cluster,
    login: Vec<String>,
    /// Each host before Calico.
    clean: Vec<Vec<String>>,
}

pub fn with_calico(test: impl FnOnce(&Bed<'_>)) {
    if !Kubelet::can_run_with(&CNI_TOOLS) {
        return;
    }
    let hosts = Hosts::start(3);
    for host in hosts.iter() {
        host.exec(&SITE).expect(0);
        host.install("cni-bridge", "/opt/cni/bin/bridge");
    }
    let cluster = Cluster::start(Options {
        kwok: false,
        ..Options::default()
    });
    let _kubelets = Kubelet::start_all(&cluster, &hosts);
    // As with kubeadm 1.32 and later.
    hosts.host(3).exec(&["rm", "/usr/local/bin/crictl"]).expect(0);
    let clean = hosts.iter().map(without_bridge).collect();
    cluster.run_calico(&hosts);
    let (labels, app) = (
        json!({"app": "logs"}),
        json!({"name": "app", "image": "pause", "imagePullPolicy": "Never",
        "ports": [{"containerPort": 80, "hostPort": 8080}]}),
    );
    cluster.create(json!({"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": "logs", "namespace": "default"},
        "spec": {"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": {"containers": [app]}}}}));
    // These permissions are enough.
    let user = cluster.user_with_roles(
        "operator",
        &[
            "cni-purge",
            "cni-purge-rescue",
            "node-pods",
            "evacuate-look",
            "evacuate-empty",
            "evacuate-lock",
        ],
    );
    let login = [
        hosts.flags(),
        hosts.addresses(),
        vec![format!("--kubeconfig={}", user.display())],
    ]
    .concat();
    let bed = Bed {
        hosts: &hosts,
        cluster: &cluster,
        login,
        clean,
    };
    bed.wait_pods(3, "10.244.");
    cluster.run_web(3);
    test(&bed);
}

/// The state of a host, without what the next CNI has created.
fn without_bridge(host: &TestHost) -> Vec<String> {
    let mut lines = state(host);
    lines.retain(|line| {
        !["cni0", "veth", "20-next", "cni-loopback-"]
            .iter()
            .any(|part| line.contains(part))
    });
    lines
}

impl Bed<'_> {
    pub fn purge(&self, args: &[&str]) -> Ran {
        run(self.cluster, &self.login, &[&["calico"], args].concat())
    }

    pub fn doctor(&self, args: &[&str]) -> Ran {
        run(self.cluster, &self.login, &[&["doctor"], args].concat())
    }

    pub fn begin(&self, flags: &[&str]) -> Live {
        let mut command = plain(&[&["calico"], flags].concat());
        command.envs(self.cluster.env()).args(&self.login);
        Live::start(command)
    }

    /// The next CNI, behind Calico.
    pub fn add_bridge(&self, number: usize) {
        let ipam = json!({"type": "host-local", "ranges": [[{"subnet": format!("10.99.{number}.0/24")}]]});
        write_config(
            self.hosts.host(number),
            "20-next",
            &[json!({"type": "bridge", "isGateway": true, "ipam": ipam})],
        );
    }

    /// Waits until so many pods are Ready with such an address.
    pub fn wait_pods(&self, count: usize, prefix: &str) {
        wait_for(format!("{count} pods in {prefix}"), DEFAULT_TIMEOUT, || {
            let mut pods = self.cluster.list("v1/Pod", "default", "");
            pods.retain(|pod| {
                condition(pod, "Ready") == Some("True")
                    && pod["status"]["podIP"].as_str().is_some_and(|ip| ip.starts_with(prefix))
            });
            (pods.len() == count).then_some(())
        });
    }

    pub fn cordoned(&self) -> Vec<Value> {
        let nodes = self.cluster.list("v1/Node", "", "").into_iter();
        nodes
            .filter(|node| node["spec"]["unschedulable"] == true)
            .map(|node| node["metadata"]["name"].clone())
            .collect()
    }

    #[track_caller]
    pub fn assert_removed(&self) {
        wait_for(
            "the end of Calico's pods, and of all Terminating ones",
            DEFAULT_TIMEOUT,
            || {
                let is_fine = |pod: &Value| {
                    pod["metadata"]["deletionTimestamp"].is_null() && pod["metadata"]["namespace"] == "default"
                };
                self.cluster.list("v1/Pod", "", "").iter().all(is_fine).then_some(())
            },
        );
        for (host, clean) in self.hosts.iter().zip(&self.clean) {
            crate::state::assert_same(&host.name, &without_bridge(host), clean);
        }
        for kind in [
            "apiextensions.k8s.io/v1/CustomResourceDefinition",
            "rbac.authorization.k8s.io/v1/ClusterRole",
            "apps/v1/DaemonSet",
            "v1/ServiceAccount",
            "v1/Node",
        ] {
            for object in self.cluster.list(kind, "", "") {
                let text = format!("{} {}", object["metadata"]["name"], object["metadata"]["annotations"]);
                assert!(!text.contains("calico") && !text.contains("kubectl-upkeep"), "{text}");
            }
        }
        self.purge(&[]).expect(0).says("nothing of Calico is left");
    }
}

#[test]
fn the_only_cni_is_removed_and_the_next_starts_pods() {
    with_calico(|bed| {
        let cluster = bed.cluster;
        let metadata = json!({"name": "lone", "namespace": "default"});
        cluster.create(
            json!({"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": metadata, "spec": {}}),
        );
        cluster.patch("v1/Node", "", "cp2", json!({"spec": {"unschedulable": true}}));
        bed.purge(&["--dry-run=client"])
            .expect(0)
            .says("this is an outage")
            .says("budgets cannot be kept: default/web")
            .says("supports them: default/lone")
            .says("vxlan.calico");
        cluster.create(json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata,
            "spec": {"nodeName": "cp1", "containers": [{"name": "app", "image": "pause", "imagePullPolicy": "Never"}]}}));
        bed.wait_pods(7, "10.244.");
        bed.purge(&["--yes"]).expect(3).says("use --force to override");
        bed.purge(&["--force"]).expect(3).says("--yes");

        let set_ready = |ready: bool| {
            cluster.patch(
                "crd.projectcalico.org/v1/ClusterInformation",
                "",
                "default",
                json!({"spec": {"datastoreReady": ready}}),
            )
        };
        set_ready(false);
        bed.purge(&["--force", "--yes"])
            .expect(3)
            .says("its plugin cannot stop pods");
        assert_eq!(bed.cordoned(), ["cp2"]);
        set_ready(true);

        bed.purge(&["--force", "--yes"])
            .expect(0)
            .says("pod/lone deleted")
            .says("Calico is removed");
        bed.assert_removed();
        assert_eq!(bed.cordoned(), ["cp2"]);
        (1..=3).for_each(|number| bed.add_bridge(number));
        bed.wait_pods(6, "10.99.");
    });
}

#[test]
fn with_two_cnis_pods_move_and_budgets_hold() {
    with_calico(|bed| {
        bed.add_bridge(1);
        bed.purge(&["--yes"]).expect(3).says("is not Ready on cp2, cp3");
        (2..=3).for_each(|number| bed.add_bridge(number));
        // On cp1, new pods already use the next CNI. Without a controller, this one would need --force to leave.
        bed.hosts
            .host(1)
            .exec(&[
                "sh",
                "-c",
                "cd /etc/cni/net.d && mv 20-next.conflist 0-20-next.conflist",
            ])
            .expect(0);
        bed.cluster.create(json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "new", "namespace": "default"},
            "spec": {"nodeName": "cp1", "containers": [{"name": "app", "image": "pause", "imagePullPolicy": "Never"}]}}));
        bed.wait_pods(1, "10.99.");
        run(bed.cluster, &bed.login, &incident("cni-purge doctor", &[]))
            .expect(1)
            .says("the runtime uses 10-calico.conflist and ignores 20-next.conflist");

        // Only on cp1 does a pod prove that the next network works.
        run(bed.cluster, &bed.login, &["calico", "--yes"])
            .expect(3)
            .says("can take over the pods of cp2, cp3");
        let ran = std::thread::scope(|scope| {
            let removal = scope.spawn(|| {
                run(
                    bed.cluster,
                    &bed.login,
                    &incident(
                        "cni-purge calico",
                        &["--yes", "--ignore-preflight-errors=Successor", "-o", "json"],
                    ),
                )
            });
            wait_for("the removal", DEFAULT_TIMEOUT, || {
                let mut web = bed.cluster.list("v1/Pod", "default", "app=web");
                web.retain(|pod| {
                    condition(pod, "Ready") == Some("True") && pod["metadata"]["deletionTimestamp"].is_null()
                });
                assert!(web.len() >= 2 && bed.cordoned().len() <= 1);
                removal.is_finished().then_some(())
            });
            removal.join().unwrap()
        });
        let document = ran.expect(0).json();
        assert_eq!(
            (&document["mode"], &document["uninstall"]["outage"]),
            (&json!("uninstall"), &json!(false))
        );
        bed.wait_pods(7, "10.99.");
        bed.assert_removed();
        assert!(bed.cordoned().is_empty());
        let kept = bed.cluster.get("v1/Pod", "default", "new").unwrap();
        assert_eq!(kept["status"]["containerStatuses"][0]["restartCount"], 0);
    });
}

#[test]
#[ignore = "takes minutes: run make test-all"]
fn velero_backs_up_before_the_removal() {
    with_calico(|bed| {
        let admin = format!("--kubeconfig={}", bed.cluster.kubeconfig().display());
        let login = [bed.hosts.flags(), bed.hosts.addresses(), vec![admin]].concat();
        let purge = |limit: &str| {
            run(
                bed.cluster,
                &login,
                &["calico", "--yes", "--velero", "--velero-timeout", limit],
            )
        };
        testsupport::Velero::define(bed.cluster);
        purge("1s").expect(5).says("namespaces: default, kube-system");
        assert!(bed.cordoned().is_empty());
        let _server = testsupport::Velero::start(bed.cluster);
        purge("2m")
            .expect(0)
            .says("velero restore create --from-backup kubectl-cni-purge-");
        bed.assert_removed();
    });
}
