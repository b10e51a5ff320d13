//! Calico on light hosts: its real agent (Felix), its real CNI plugin and its real manifest.
//!
//! In a cluster, Felix runs in the pods of the DaemonSet `calico-node`. So it does with real kubelets
//! ([`Cluster::run_calico`]). kwok only simulates these pods, so there Felix runs beside them.

use std::fs;
use std::process::Command;
use std::time::Duration;

use serde_json::{Value, json};

use crate::binaries;
use crate::cluster::Cluster;
use crate::hosts::{Hosts, TestHost};
use crate::live::Live;
use crate::ran::Ran;
use crate::uplink;
use crate::wait::{DEFAULT_TIMEOUT, wait_for};

/// The tools that hosts need for Felix, and for `kubectl cni-purge`.
pub const CNI_TOOLS: [&str; 3] = ["iptables-nft", "ipset", "nft"];

/// The kubeconfig of Felix, on the host.
const KUBECONFIG: &str = "/root/kubeconfig";
/// That of the CNI plugin.
const PLUGIN_KUBECONFIG: &str = "/etc/cni/net.d/calico-kubeconfig";

/// Felix ends with this code after a change of its configuration, and relies on being started again.
const RUN: &str = "while /usr/local/bin/calico-felix; [ $? -eq 129 ]; do :; done";

/// Calls the CNI plugin as a container runtime does. The arguments are the name of the pod and the configuration.
const ADD: &str = r#"
ip netns add "$0" && printf %s "$1" |
    CNI_COMMAND=ADD CNI_CONTAINERID="$0" CNI_NETNS="/run/netns/$0" CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin \
    CNI_ARGS="IgnoreUnknown=1;K8S_POD_NAMESPACE=default;K8S_POD_NAME=$0" /opt/cni/bin/calico"#;

impl Cluster {
    /// Installs Calico: `kubectl create -f calico.yaml`. Pods get addresses from 10.244.0.0/16.
    pub fn install_calico(&self) {
        self.calico_manifest(&["create", "--validate=false"]);
        // The first agent of a real cluster creates these.
        let object = |kind: &str, name: &str, spec: Value| {
            let metadata = json!({"name": name});
            self.create(
                json!({"apiVersion": "crd.projectcalico.org/v1", "kind": kind, "metadata": metadata, "spec": spec}),
            );
        };
        object("ClusterInformation", "default", json!({"datastoreReady": true}));
        let pool = json!({"cidr": "10.244.0.0/16", "blockSize": 26, "vxlanMode": "Always", "ipipMode": "Never",
            "natOutgoing": true, "nodeSelector": "all()", "allowedUses": ["Workload", "Tunnel"]});
        object("IPPool", "default-ipv4-ippool", pool);
    }

    /// Installs Calico on hosts with a [`Kubelet`](crate::Kubelet). Felix runs in the pods of its DaemonSet, and ends with them.
    /// There is no image, so they use the programs of their hosts.
    pub fn run_calico(&self, hosts: &Hosts) {
        const FOLDERS: [&str; 9] = [
            "/usr",
            "/lib",
            "/lib64",
            "/etc/alternatives",
            "/etc/protocols",
            "/root",
            "/srv",
            "/var/lib/calico",
            "/etc/cni/net.d",
        ];
        self.install_calico();
        for host in hosts.iter() {
            prepare(self, host);
            add_config(self, host);
        }
        let name = |path: &str| path.replace(['/', '.'], "");
        let run = format!("trap exit TERM; {{ {}; }} & wait", script("NFT"));
        let felix = json!({"name": "calico-node", "image": "pause", "imagePullPolicy": "Never",
            "command": ["/usr/bin/sh", "-c", run], "securityContext": {"privileged": true},
            "volumeMounts": FOLDERS.map(|path| json!({"name": name(path), "mountPath": path}))});
        let pod = json!({"initContainers": null, "containers": [felix], "terminationGracePeriodSeconds": 5,
            "volumes": FOLDERS.map(|path| json!({"name": name(path), "hostPath": {"path": path}}))});
        self.patch(
            "apps/v1/DaemonSet",
            "kube-system",
            "calico-node",
            json!({"spec": {"template": {"spec": pod}}}),
        );
        for host in hosts.iter() {
            wait_for(format!("Felix on {}", host.name), DEFAULT_TIMEOUT, || {
                let ran = host.exec(&["sh", "-c", "ip link show vxlan.calico && iptables-nft -S cali-FORWARD"]);
                (ran.code == Some(0)).then_some(())
            });
        }
    }

    /// Runs a Deployment `web` in the namespace `default` on real kubelets, with a budget that allows one disruption.
    pub fn run_web(&self, replicas: usize) {
        let (metadata, labels) = (json!({"name": "web", "namespace": "default"}), json!({"app": "web"}));
        let pod = json!({"automountServiceAccountToken": false,
            "containers": [{"name": "app", "image": "pause", "imagePullPolicy": "Never"}]});
        self.create(
            json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata, "spec": {"replicas": replicas,
            "selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": pod}}}),
        );
        self.create(
            json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": metadata,
            "spec": {"minAvailable": replicas - 1, "selector": {"matchLabels": labels}}}),
        );
        wait_for("the pods of web", DEFAULT_TIMEOUT, || {
            let budget = self.get("policy/v1/PodDisruptionBudget", "default", "web")?;
            (budget["status"]["disruptionsAllowed"] == 1).then_some(())
        });
    }

    /// Deletes Calico, but nothing on its nodes: `kubectl delete -f calico.yaml`.
    pub fn delete_calico(&self) {
        self.calico_manifest(&["delete", "--wait=false"]);
    }

    fn calico_manifest(&self, args: &[&str]) {
        let plugin = binaries::find("calico").unwrap_or_else(|e| panic!("{e:#}"));
        // build.sh saves it beside the plugin.
        let manifest = plugin.canonicalize().unwrap().with_file_name("calico.yaml");
        let mut kubectl = Command::new(self.kubectl());
        kubectl.env_clear().envs(self.env()).args(args).arg("-f").arg(manifest);
        Ran::to_the_end(kubectl, DEFAULT_TIMEOUT).expect(0);
    }
}

/// Felix on a host. Dropping this kills it, and everything that it has created stays.
pub struct Felix<'a> {
    host: &'a TestHost,
    /// The SSH session in which it runs.
    session: Live,
}

impl<'a> Felix<'a> {
    /// Starts it on a host that has a Node with the same name. `backend` is that of iptables: `NFT` or `Legacy`.
    pub fn start(cluster: &Cluster, hosts: &Hosts, host: &'a TestHost, backend: &str) -> Self {
        prepare(cluster, host);

        Self {
            host,
            session: uplink::run(cluster, hosts, host, &script(backend)),
        }
    }

    /// Waits until its rules and its tunnel exist.
    pub fn wait_ready(&mut self) {
        self.session.wait_for("VXLAN tunnel device configured");
        self.session.wait_for("Completed first update to dataplane");
    }

    /// Creates a pod on the node, and connects it with the real CNI plugin.
    pub fn add_pod(&self, cluster: &Cluster, name: &str) {
        let spec = json!({"nodeName": self.host.name, "containers": [{"name": "app", "image": "app"}]});
        let metadata = json!({"name": name, "namespace": "default"});
        cluster.create(json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}));
        let network: Value = serde_json::from_str(&network(cluster, self.host, KUBECONFIG)).unwrap();
        let mut plugin = network["plugins"][0].clone();
        for field in ["name", "cniVersion"] {
            plugin[field] = network[field].clone();
        }
        self.host.exec(&["sh", "-c", ADD, name, &plugin.to_string()]).expect(0);
    }

    /// Writes the CNI configuration and the kubeconfig of the plugin, as the first container of the real pod does.
    pub fn add_config(&self, cluster: &Cluster) {
        add_config(cluster, self.host);
    }
}

fn add_config(cluster: &Cluster, host: &TestHost) {
    let folder = host.root().join("etc/cni/net.d");
    fs::create_dir_all(&folder).unwrap();
    log_in(cluster, host, PLUGIN_KUBECONFIG, "calico-cni-plugin");
    fs::write(
        folder.join("10-calico.conflist"),
        network(cluster, host, PLUGIN_KUBECONFIG),
    )
    .unwrap();
}

/// The CNI configuration in the manifest, for this host.
fn network(cluster: &Cluster, host: &TestHost, kubeconfig: &str) -> String {
    let config = cluster.get("v1/ConfigMap", "kube-system", "calico-config").unwrap();
    let text = config["data"]["cni_network_config"].as_str().unwrap();
    text.replace("__KUBERNETES_NODE_NAME__", &host.name)
        .replace("__KUBECONFIG_FILEPATH__", kubeconfig)
        .replace("__CNI_MTU__", "0")
}

impl Drop for Felix<'_> {
    fn drop(&mut self) {
        // The end of the session alone would not end it.
        wait_for("the end of Felix", DEFAULT_TIMEOUT, || {
            self.host.exec(&["pkill", "-KILL", "calico-felix"]);
            (!self.session.is_running()).then_some(())
        });
    }
}

/// Writes a kubeconfig with the rights of a ServiceAccount of Calico.
fn log_in(cluster: &Cluster, host: &TestHost, path: &str, account: &str) {
    let token = cluster.token_for("kube-system", account, Duration::from_secs(3600));
    uplink::log_in(cluster, host, path, account, &json!({"token": token}));
}

/// Does what the other programs in a real pod do before Felix starts.
fn prepare(cluster: &Cluster, host: &TestHost) {
    // In a real pod, other programs choose these addresses before Felix starts.
    let addresses = json!({
        "projectcalico.org/IPv4Address": format!("{}/24", host.ip),
        "projectcalico.org/IPv4VXLANTunnelAddr": format!("10.244.0.{}", host.ip.octets()[3]),
    });
    let patch = json!({"metadata": {"annotations": addresses}});
    cluster.patch("v1/Node", "", &host.name, patch);
    host.install("calico-felix", "/usr/local/bin/calico-felix");
    for plugin in ["calico", "calico-ipam"] {
        host.install("calico", &format!("/opt/cni/bin/{plugin}"));
    }
    // Also in a real pod, this file exists before Felix starts.
    let state = host.root().join("var/lib/calico");
    fs::create_dir_all(&state).unwrap();
    fs::write(state.join("nodename"), &host.name).unwrap();
    log_in(cluster, host, KUBECONFIG, "calico-node");
}

/// The script that runs Felix.
fn script(backend: &str) -> String {
    let settings = [
        format!("KUBECONFIG={KUBECONFIG}"),
        "FELIX_DATASTORETYPE=kubernetes".to_owned(),
        "FELIX_FELIXHOSTNAME=$(cat /var/lib/calico/nodename)".to_owned(),
        format!("FELIX_IPTABLESBACKEND={backend}"),
        "FELIX_VXLANENABLED=true".to_owned(),
        "FELIX_HEALTHENABLED=false".to_owned(),
        "FELIX_USAGEREPORTINGENABLED=false".to_owned(),
        // It is built without cgo, and would crash when it looks for old BPF programs.
        "FELIX_XDPENABLED=false FELIX_DebugSkipCTLBCleanup=true".to_owned(),
    ];
    format!("export {}; {RUN}", settings.join(" "))
}
