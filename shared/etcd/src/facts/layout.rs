//! How etcd was installed, and where each installer keeps its files.

use serde::Serialize;
use upkeep::installer::{Bundle, ETCD_SERVICE, K3S, RKE2};

use super::{Facts, Kubernetes, Local, Sample};

/// How etcd was installed. If the signs differ, the first one counts: Kubespray also runs kubeadm.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Layout {
    /// A static pod that RKE2 writes.
    Rke2,
    /// Inside the process of k3s.
    K3s,
    /// A unit of systemd, as in Kubespray.
    Systemd,
    /// Static pods of kubeadm.
    Kubeadm,
    /// Outside of the cluster.
    External,
    /// Nothing shows the installer.
    #[default]
    Unknown,
}

/// The defaults of an installer other than kubeadm.
#[derive(Debug)]
pub struct Installer {
    pub layout: Layout,
    /// Part of the paths of its certificates.
    pub mark: &'static str,
    /// The file with the settings of the member.
    pub config: &'static str,
    /// The file in which operators change them.
    pub settings: &'static str,
    pub unit: &'static str,
}

/// The manifests of kubeadm, that of etcd first.
pub const STATIC_PODS: [&str; 4] = [
    "etcd.yaml",
    "kube-apiserver.yaml",
    "kube-controller-manager.yaml",
    "kube-scheduler.yaml",
];

pub const INSTALLERS: [Installer; 3] = [
    Installer {
        layout: Layout::Rke2,
        mark: "/rke2/server/",
        config: RKE2.etcd_settings,
        settings: RKE2.settings,
        unit: RKE2.server_unit,
    },
    Installer {
        layout: Layout::K3s,
        mark: "/k3s/server/",
        config: K3S.etcd_settings,
        settings: K3S.settings,
        unit: K3S.server_unit,
    },
    Installer {
        layout: Layout::Systemd,
        mark: ETCD_SERVICE.certificates,
        config: ETCD_SERVICE.settings,
        settings: ETCD_SERVICE.settings,
        unit: ETCD_SERVICE.unit,
    },
];

impl Layout {
    /// By the paths in flags.
    pub(crate) fn of_paths(words: &[String]) -> Self {
        let has = |mark: &str| words.iter().any(|word| word.contains(mark));
        match INSTALLERS.iter().find(|installer| has(installer.mark)) {
            Some(installer) => installer.layout,
            None if has("/etc/kubernetes/pki/etcd/") => Self::Kubeadm,
            None => Self::Unknown,
        }
    }

    pub(crate) fn installer(self) -> Option<&'static Installer> {
        INSTALLERS.iter().find(|installer| installer.layout == self)
    }

    /// A distribution that manages the members itself.
    pub(crate) fn distribution(self) -> Option<&'static Bundle> {
        match self {
            Self::K3s => Some(&K3S),
            Self::Rke2 => Some(&RKE2),
            _ => None,
        }
    }

    /// By the version of an API server.
    pub(crate) fn of_version(version: &str) -> Option<Self> {
        let named: &Bundle = Bundle::of_version(version)?;
        [Self::K3s, Self::Rke2]
            .into_iter()
            .find(|layout| layout.distribution() == Some(named))
    }
}

impl Facts {
    /// Whether kubeadm runs a member on each control plane node. Only then does a join give a node one.
    pub(crate) fn is_stacked(&self) -> bool {
        self.layout() == Layout::Kubeadm
            && self
                .kubernetes
                .as_ref()
                .is_none_or(|kubernetes| !kubernetes.pods.is_empty() || kubernetes.etcd_servers.is_empty())
            && !self
                .machines
                .iter()
                .flat_map(|machine| &machine.local)
                .any(|local| local.uses_other_etcd())
    }

    /// Whether k3s stores the cluster in SQLite or in an external database. Its nodes show that, or else their labels.
    pub(crate) fn lacks_etcd(&self) -> bool {
        let locals: Vec<&Local> = self.machines.iter().flat_map(|machine| &machine.local).collect();
        let by_labels: Option<bool> = self.kubernetes.as_ref().map(Kubernetes::lacks_etcd);
        let by_nodes = || !locals.is_empty() && locals.iter().all(|local| local.lacks_etcd());
        self.samples.is_empty() && by_labels.unwrap_or_else(by_nodes)
    }

    /// How etcd was installed.
    pub fn layout(&self) -> Layout {
        let mut signs: Vec<Layout> = vec![self.credentials.layout];
        let vars = self.samples.iter().filter_map(Sample::vars);
        signs.extend(vars.map(|vars| Layout::of_paths(&vars.cmdline)));
        let locals = self.machines.iter().filter_map(|machine| machine.local.as_ref().ok());
        signs.extend(locals.map(|local| local.layout()));
        if let Some(kubernetes) = &self.kubernetes {
            signs.extend(kubernetes.distribution());
            let pods = kubernetes.pods.iter().filter(|pod| !kubernetes.is_worker(&pod.node));
            signs.extend(pods.map(|pod| pod.layout));
            if kubernetes.pods.is_empty() && !kubernetes.etcd_servers.is_empty() {
                // The control plane nodes have the files of kubeadm, but etcd is not its own.
                let has_manifest = self
                    .machines
                    .iter()
                    .flat_map(|machine| &machine.local)
                    .any(|local| !local.manifests.is_empty());
                signs.retain(|sign| *sign != Layout::Kubeadm || has_manifest);
                signs.push(Layout::External);
            }
        }
        signs.into_iter().min().unwrap_or_default()
    }
}
