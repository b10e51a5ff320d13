//! The programs of a node, and the files that configure them.

use std::{fmt, sync::Arc};

use serde_json::Value;

use super::{
    Reading,
    settings::{Setting, last, parse},
    system::authority,
};
pub(super) use upkeep::installer::MANIFESTS;
use upkeep::{
    installer::{Bundle, ETCD_SERVICE, Installer, KUBEADM, certificates_folder},
    machine::runtime_of,
};

pub(super) const CONFIG: &str = KUBEADM.kubelet_config;
pub(super) const FLAGS: &str = KUBEADM.kubelet_flags;
pub(super) const KUBECONFIG: &str = "/etc/kubernetes/kubelet.conf";
pub(super) const CA: &str = "/etc/kubernetes/pki/ca.crt";
pub(super) const RUNTIMES: [&str; 4] = ["crio", "containerd", "docker", "cri-docker"];

pub(super) const KUBELET: NodeComponent = NodeComponent::Unit("kubelet");
pub(super) const ETCD: NodeComponent = NodeComponent::Pod("etcd");
pub(super) const ETCD_UNIT: NodeComponent = NodeComponent::Unit(ETCD_SERVICE.unit);
pub(super) const API_SERVER: NodeComponent = NodeComponent::Pod("kube-apiserver");
pub(super) const CONTROLLERS: [NodeComponent; 2] = [
    NodeComponent::Pod("kube-controller-manager"),
    NodeComponent::Pod("kube-scheduler"),
];

/// A service of systemd, or a static pod.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum NodeComponent {
    Unit(&'static str),
    Pod(&'static str),
}

impl NodeComponent {
    pub fn name(self) -> &'static str {
        let (Self::Unit(name) | Self::Pod(name)) = self;
        name
    }

    pub fn is_pod(self) -> bool {
        matches!(self, Self::Pod(_))
    }

    pub fn manifest(self) -> String {
        format!("{MANIFESTS}/{}.yaml", self.name())
    }

    /// The name of its process in the kernel.
    pub fn program(self) -> String {
        format!("{:.15}", self.name())
    }
}

impl fmt::Display for NodeComponent {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(if *self == KUBELET { "the kubelet" } else { self.name() })
    }
}

impl Reading {
    /// Where the kubelet looks for its runtime.
    pub(super) fn socket(&self) -> Option<&str> {
        if self.bundled().is_some() {
            let is_other: bool = self.is_on("docker") || self.option("container-runtime-endpoint").is_some();
            return (!is_other).then_some(Bundle::SOCKET);
        }
        Some(self.ask("socket", "")?.trim_start_matches("unix://"))
    }

    /// The units of its runtime, in the order of their start.
    pub(super) fn runtimes(&self) -> Vec<NodeComponent> {
        let Some(socket) = self.socket().filter(|_| self.bundled().is_none()) else {
            return Vec::new();
        };
        let exists = |name: &&str| self.unit(name).is_some_and(|unit| unit.exists());
        let names: Vec<&'static str> = match runtime_of(socket) {
            Some("docker") => {
                let is_separate: bool = self.setting(NodeComponent::Unit("docker"), "--containerd").is_some();
                let all = [
                    ("containerd", is_separate),
                    ("docker", true),
                    ("cri-docker", socket.contains("cri-dockerd")),
                ];
                all.into_iter()
                    .filter_map(|(name, is_used)| is_used.then_some(name))
                    .collect()
            }
            Some("cri-o") => vec!["crio"],
            Some(name) => vec![name],
            None => RUNTIMES.into_iter().filter(exists).take(1).collect(),
        };
        // A runtime that runs can have a unit with another name.
        names
            .into_iter()
            .filter(|name| exists(name) || !self.has(socket))
            .map(NodeComponent::Unit)
            .collect()
    }

    /// The unit that runs the containers of pods.
    pub(super) fn runtime(&self) -> Option<NodeComponent> {
        self.runtimes().pop().or_else(|| Some(self.bundled()?.unit()))
    }

    pub(super) fn is_control_plane(&self) -> bool {
        !self.static_pods().is_empty() || self.has_embedded_api_server()
    }

    /// Those that kubeadm has set up here, also if their manifests are gone.
    pub(super) fn static_pods(&self) -> Vec<NodeComponent> {
        let signs =
            ["scheduler.conf", "controller-manager.conf"].map(|name| self.has(&format!("/etc/kubernetes/{name}")));
        if !signs.contains(&true) || self.bundled().is_some() {
            return Vec::new();
        }
        let is_local = |servers: Setting| servers.value == "https://127.0.0.1:2379";
        let has_etcd: bool = self.has(&ETCD.manifest())
            || (self.has("/etc/kubernetes/pki/etcd/peer.crt")
                && self.setting(API_SERVER, "--etcd-servers").is_none_or(is_local));
        has_etcd
            .then_some(ETCD)
            .into_iter()
            .chain([API_SERVER])
            .chain(CONTROLLERS)
            .collect()
    }

    /// The service of etcd, if the API server of this node uses one here.
    pub(super) fn etcd_unit(&self) -> Option<NodeComponent> {
        let pods: Vec<NodeComponent> = self.static_pods();
        if pods.is_empty() || pods.contains(&ETCD) {
            return None;
        }
        let servers: String = self.setting(API_SERVER, "--etcd-servers")?.value;
        let is_used: bool = servers
            .split(',')
            .filter_map(authority)
            .any(|(host, _)| self.is_own(&host));
        (is_used && self.unit(ETCD_UNIT.name())?.exists()).then_some(ETCD_UNIT)
    }

    pub(super) fn installer(&self) -> &'static Installer {
        Installer::of(|path| self.has(path))
    }

    /// The file that the kubelet is told to read, else the default of its installer.
    pub(super) fn kubelet_config(&self) -> String {
        self.configuration(KUBELET)
            .unwrap_or_else(|| self.installer().kubelet_config.to_owned())
    }

    /// The path that a certificate or key has in the default folder of kubeadm. Any other path stays as it is.
    pub(super) fn as_of_kubeadm(&self, path: &str) -> String {
        let moved = || {
            let flag = |name: &str| Some(self.setting(API_SERVER, &format!("--{name}"))?.value);
            let folder: String = certificates_folder(flag).unwrap_or_else(|| KUBEADM.certificates.to_owned());
            let (real, folder) = (self.ask("real", path), self.ask("real", &folder));
            let name: &str = real?.strip_prefix(folder?)?.strip_prefix('/')?;
            Some(format!("{}/{name}", KUBEADM.certificates))
        };
        moved().unwrap_or_else(|| path.to_owned())
    }

    pub(super) fn is_same_file(&self, one: &str, other: &str) -> bool {
        one == other
            || self
                .ask("real", one)
                .zip(self.ask("real", other))
                .is_some_and(|(one, other)| one == other)
    }

    pub(super) fn settings_in(&self, files: &[String]) -> Vec<Setting> {
        files.iter().flat_map(|file| self.settings_of(file).to_vec()).collect()
    }

    fn settings_of(&self, file: &str) -> Arc<Vec<Setting>> {
        let content: &str = self.file(file).unwrap_or_default();
        self.settings.get(file, content, || parse(file, content))
    }

    /// Its manifest; or its unit, drop-ins and files of variables.
    pub(super) fn start_files(&self, component: NodeComponent) -> Vec<String> {
        let NodeComponent::Unit(name) = component else {
            return vec![component.manifest()];
        };
        let paths = self
            .unit(name)
            .into_iter()
            .flat_map(|unit| [unit.get("FragmentPath"), unit.get("DropInPaths")]);
        let mut files: Vec<String> = paths.flat_map(str::split_whitespace).map(str::to_owned).collect();
        let variables = self
            .settings_in(&files)
            .into_iter()
            .filter(|setting| setting.key == "EnvironmentFile");
        files.extend(variables.map(|setting| setting.value.trim_start_matches('-').to_owned()));
        files
    }

    /// A setting in those files.
    pub(super) fn setting(&self, component: NodeComponent, key: &str) -> Option<Setting> {
        let files: Vec<Arc<Vec<Setting>>> = self
            .start_files(component)
            .iter()
            .map(|file| self.settings_of(file))
            .collect();
        let mut all = files.iter().flat_map(|settings| settings.iter());
        all.rfind(|setting| setting.key == key).cloned()
    }

    /// The path on the node that a flag names.
    fn named_file(&self, component: NodeComponent, flag: &str) -> Option<String> {
        self.on_host(component, self.setting(component, flag)?.path()?)
    }

    pub(super) fn configuration(&self, component: NodeComponent) -> Option<String> {
        let (flag, default) = match component.name() {
            "containerd" => ("--config", Some("/etc/containerd/config.toml")),
            "docker" => ("--config-file", Some("/etc/docker/daemon.json")),
            "crio" => ("--config", Some("/etc/crio/crio.conf")),
            name => ("--config", Bundle::of_unit(name).map(|bundle| bundle.settings)),
        };
        self.named_file(component, flag).or(default.map(str::to_owned))
    }

    pub(super) fn kubeconfig(&self, component: NodeComponent) -> Option<String> {
        if self.bundled().is_none() {
            return self.named_file(component, "--kubeconfig");
        }
        let inner: NodeComponent = if self.is_bundle(component) { KUBELET } else { component };
        let (_, file) = Bundle::KUBECONFIGS
            .into_iter()
            .find(|(name, _)| *name == inner.name())?;
        self.in_data(file)
    }

    /// That of the kubelet, also if no flag names it.
    pub(super) fn kubelet_kubeconfig(&self) -> String {
        self.kubeconfig(KUBELET).unwrap_or_else(|| KUBECONFIG.to_owned())
    }

    /// The server that an operator has chosen for a component. The kubeconfigs of an agent lead to a relay inside of its process.
    pub(super) fn upstream(&self, component: NodeComponent) -> Option<Setting> {
        match self.bundled() {
            Some(_) if !self.has_embedded_api_server() => self.option("server"),
            _ => self.server(component),
        }
    }

    /// That in its kubeconfig, unless the file has several.
    pub(super) fn server(&self, component: NodeComponent) -> Option<Setting> {
        let all: Vec<Setting> = self.settings_in(self.kubeconfig(component).as_slice());
        let mut servers = all.into_iter().filter(|setting| setting.key == "server");
        servers.next().filter(|_| servers.next().is_none())
    }

    /// Those that an operator can change.
    pub(super) fn files(&self, component: NodeComponent) -> Vec<String> {
        if self.is_bundle(component) {
            return [self.start_files(component), self.bundle_documents()].concat();
        }
        let named = self
            .configuration(component)
            .into_iter()
            .chain(self.kubeconfig(component));
        self.start_files(component).into_iter().chain(named).collect()
    }

    pub(super) fn settings(&self, component: NodeComponent) -> Vec<Setting> {
        self.settings_in(&self.files(component))
    }

    /// A flag wins over the configuration.
    pub(super) fn kubelet_setting(&self, flag: &str, key: &str) -> Option<Setting> {
        self.setting(KUBELET, flag)
            .or_else(|| self.option(flag.trim_start_matches('-')))
            .or_else(|| last(self.settings_in(self.configuration(KUBELET).as_slice()), key))
    }

    /// The name with which the kubelet registers.
    pub(super) fn kubelet_name(&self) -> Option<String> {
        let hostname: Option<String> = self.ask("kernel", "sys/kernel/hostname").map(str::to_owned);
        let chosen: Option<String> = self
            .setting(KUBELET, "--hostname-override")
            .or_else(|| self.option("node-name"))
            .map(|setting| setting.value);
        Some(chosen.or(hostname)?.to_ascii_lowercase())
    }

    /// Null if it is invalid.
    pub(super) fn document(&self, file: &str) -> Value {
        let content: &str = self.file(file).unwrap_or_default();
        let parse = || serde_yaml::from_str(content).unwrap_or_default();
        Value::clone(&self.documents.get(file, content, parse))
    }

    /// Where a path of a program is on the node. Nothing if no volume of its pod has it.
    pub(super) fn on_host(&self, component: NodeComponent, path: &str) -> Option<String> {
        match component.is_pod() {
            true => upkeep::machine::host_path_in(&self.document(&component.manifest()), path),
            false => Some(path.to_owned()),
        }
    }
}
