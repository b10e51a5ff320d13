//! What a kubeadm node runs besides etcd, and the certificates of it all.

use std::{collections::BTreeMap, path::Path};

use upkeep::{
    installer::{KUBEADM, KUBERNETES, certificates_folder},
    tls::Shown,
};
use upkeep_node::health::{Fault, Kind, Link, NodeDiagnosis, Serving};

use super::{Local, MANIFESTS, Manifest, flag};

pub const API_SERVER: &str = "kube-apiserver";
pub const COMPONENTS: [&str; 3] = [API_SERVER, "kube-controller-manager", "kube-scheduler"];

/// A certificate that kubeadm issues.
#[derive(Debug, PartialEq, Eq)]
pub struct Leaf {
    /// As in `kubeadm certs`.
    pub name: &'static str,
    /// The files of it and of its CA, for [`ControlPlane::path`].
    pub file: &'static str,
    pub ca: &'static str,
    /// The static pod that reads it only at its start.
    pub holder: &'static str,
}

const fn leaf(name: &'static str, file: &'static str, ca: &'static str, holder: &'static str) -> Leaf {
    Leaf { name, file, ca, holder }
}

impl Leaf {
    /// Whether the CA of etcd signs it.
    pub fn is_of_etcd(&self) -> bool {
        self.ca == ETCD_CA
    }
}

/// In seconds: a certificate that ends within this time needs a renewal.
pub const SOON: i64 = 30 * 86_400;
pub const CA: &str = "pki/ca.crt";
const ETCD_CA: &str = "pki/etcd/ca.crt";
pub const KUBELET: &str = "kubelet.conf";
#[rustfmt::skip]
pub static LEAVES: [Leaf; 12] = [
    leaf("etcd-peer", "pki/etcd/peer.crt", ETCD_CA, ""),
    leaf("etcd-server", "pki/etcd/server.crt", ETCD_CA, ""),
    leaf("etcd-healthcheck-client", "pki/etcd/healthcheck-client.crt", ETCD_CA, ""),
    leaf("apiserver-etcd-client", "pki/apiserver-etcd-client.crt", ETCD_CA, API_SERVER),
    leaf("apiserver", "pki/apiserver.crt", CA, API_SERVER),
    leaf("apiserver-kubelet-client", "pki/apiserver-kubelet-client.crt", CA, API_SERVER),
    leaf("front-proxy-client", "pki/front-proxy-client.crt", "pki/front-proxy-ca.crt", API_SERVER),
    leaf("controller-manager.conf", "controller-manager.conf", CA, COMPONENTS[1]),
    leaf("scheduler.conf", "scheduler.conf", CA, COMPONENTS[2]),
    leaf("admin.conf", "admin.conf", CA, ""),
    leaf("super-admin.conf", "super-admin.conf", CA, ""),
    leaf(KUBELET, KUBELET, CA, ""),
];

/// Times are seconds since 1970, on the clock of the node.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ControlPlane {
    /// The server in `admin.conf`.
    pub endpoint: String,
    /// For each component, the best first: that of the kubelet, then the latest copy.
    pub manifests: BTreeMap<&'static str, Vec<Manifest>>,
    pub other_pods: Vec<OtherPod>,
    /// When the kubelet and the static pods that run have started.
    pub started: BTreeMap<String, i64>,
    /// When the files of [`LEAVES`] were written.
    pub written: BTreeMap<&'static str, i64>,
    /// Paths without links. Only those that could name the same certificate are read.
    pub real_paths: BTreeMap<String, String>,
    pub health: NodeDiagnosis,
    /// Why `health` is empty, if its reading has failed.
    pub unexamined: Option<String>,
    pub now: i64,
}

/// The manifest of a pod that is not one of kubeadm, such as kube-vip. It can lie outside of the kubelet's folder.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct OtherPod {
    pub path: String,
    /// When the file was last moved or changed.
    pub moved: i64,
    pub name: String,
    /// Whether its namespace is `kube-system`.
    pub is_system: bool,
    /// Its host paths.
    pub mounts: Vec<String>,
}

impl OtherPod {
    pub fn folder(&self) -> &str {
        self.path.rsplit_once('/').map_or("", |(folder, _)| folder)
    }

    /// A pod that mounts `/` or `/etc` does not do so for a certificate.
    pub fn mounts(&self, leaf: &Leaf, plane: &ControlPlane) -> bool {
        // The default folder can be a link to the one in use.
        let files: [String; 2] = [plane.path(leaf.file), format!("{KUBERNETES}/{}", leaf.file)];
        let is_narrow = |mount: &&String| mount.starts_with(KUBERNETES) || mount.starts_with(&plane.certificates());
        let mut mounts = self.mounts.iter().filter(is_narrow);
        mounts.any(|mount| files.iter().any(|file| Path::new(file).starts_with(mount)))
    }
}

impl ControlPlane {
    /// A flag in the best manifest of a component.
    pub fn flag(&self, component: &str, name: &str) -> Option<&str> {
        flag(&self.manifests.get(component)?.first()?.command, name)
    }

    /// `certificatesDir` of kubeadm.
    pub fn certificates(&self) -> String {
        certificates_folder(|name| self.flag(API_SERVER, name).map(str::to_owned))
            .unwrap_or_else(|| KUBEADM.certificates.to_owned())
    }

    /// Where kubeadm has a file on this node: `admin.conf`, or `pki/ca.crt` for one in its folder of certificates.
    pub fn path(&self, file: &str) -> String {
        match file.strip_prefix("pki/") {
            Some(name) => format!("{}/{name}", self.certificates()),
            None => format!("{KUBERNETES}/{file}"),
        }
    }

    fn is_same_file(&self, one: &str, other: &str) -> bool {
        let real = |path: &str| self.real_paths.get(path);
        one == other || real(one).is_some_and(|one| Some(one) == real(other))
    }

    /// Whether the kubelet has its manifest.
    pub fn has(&self, component: &str) -> bool {
        self.manifests
            .get(component)
            .into_iter()
            .flatten()
            .any(|manifest| manifest.folder() == MANIFESTS)
    }

    /// The other pods that the kubelet runs.
    pub fn static_pods(&self) -> impl Iterator<Item = &OtherPod> {
        self.other_pods.iter().filter(|pod| pod.folder() == MANIFESTS)
    }

    /// The other pods of which the kubelet has no manifest.
    pub fn pods_aside(&self) -> impl Iterator<Item = &OtherPod> {
        self.other_pods
            .iter()
            .filter(|pod| self.static_pods().all(|running| running.name != pod.name))
    }

    /// Its first broken link. A control plane works without a pod network.
    pub fn fault(&self) -> Option<&Fault> {
        self.health
            .fault
            .as_ref()
            .filter(|fault| fault.link != Link::PodNetwork)
    }

    /// A fault up to this link that no wait and no restart can end.
    pub fn lasting_fault(&self, last: Link) -> Option<&Fault> {
        self.fault().filter(|fault| fault.link <= last && fault.needs_user())
    }

    /// Whether a component fails because this certificate, its key or its kubeconfig is missing or empty.
    pub fn lacks(&self, leaf: &Leaf) -> bool {
        let missing: Option<&str> = self
            .fault()
            .filter(|fault| fault.kind() == Kind::MissingFile)
            .and_then(|fault| fault.file.as_deref());
        missing.is_some_and(|file| {
            self.is_same_file(&file.replace(".key", ".crt"), &self.path(leaf.file))
                || (leaf.name == KUBELET && file == "/var/lib/kubelet/pki/kubelet-client-current.pem")
        })
    }

    pub fn serves(&self) -> bool {
        self.health.serving == Serving::Ready
    }

    /// Whether it has passed all proofs.
    pub fn works(&self) -> bool {
        self.serves() && self.fault().is_none()
    }
}

impl Local {
    /// `file` is one for [`ControlPlane::path`]. For a kubeconfig, that of its user.
    pub(crate) fn certificate(&self, file: &str) -> Option<&Shown> {
        self.certificates.get(&self.control_plane.path(file))?.first()
    }

    /// The file that a flag of etcd or of the API server names for this purpose.
    pub(crate) fn file_in_use(&self, leaf: &Leaf) -> Option<&str> {
        let of_api_server = |name: &str| self.control_plane.flag(API_SERVER, name);
        match leaf.name {
            "etcd-peer" => self.flag("peer-cert-file"),
            "etcd-server" => self.flag("cert-file"),
            "apiserver-etcd-client" => of_api_server("etcd-certfile"),
            "apiserver" => of_api_server("tls-cert-file"),
            "apiserver-kubelet-client" => of_api_server("kubelet-client-certificate"),
            "front-proxy-client" => of_api_server("proxy-client-cert-file"),
            _ => None,
        }
    }

    /// The same, if it is not the file that kubeadm issues.
    pub(crate) fn foreign_file(&self, leaf: &Leaf) -> Option<&str> {
        let plane: &ControlPlane = &self.control_plane;
        self.file_in_use(leaf)
            .filter(|file| !plane.is_same_file(file, &plane.path(leaf.file)))
    }

    /// The certificate in the foreign file, else that of kubeadm.
    pub(crate) fn certificate_in_use(&self, leaf: &Leaf) -> Option<&Shown> {
        match self.foreign_file(leaf) {
            Some(file) => self.certificates.get(file)?.first(),
            None => self.certificate(leaf.file),
        }
    }

    /// Whether kubeadm or k3s has made it a control plane node. One of its files can be lost.
    pub(crate) fn is_control_plane(&self) -> bool {
        let files = [KUBELET, "scheduler.conf", "controller-manager.conf"];
        let present = files
            .iter()
            .filter(|file| self.control_plane.written.contains_key(*file));
        self.is_k3s() || (self.installer.distribution().is_none() && present.count() >= 2)
    }

    /// Whether L1 or M12 says why etcd does not run.
    pub(crate) fn explains_stopped_etcd(&self) -> bool {
        let of_etcd: Option<&Fault> = self.control_plane.fault().filter(|fault| fault.link == Link::Etcd);
        match of_etcd.map(Fault::kind) {
            _ if !self.is_stopped() => false,
            Some(Kind::MissingManifest) => true,
            Some(Kind::SecondManifest) => false,
            Some(_) if self.has_service() => true,
            _ => self.manifest().is_some(),
        }
    }

    /// The name of its Node.
    pub(crate) fn kubelet_name(&self) -> Option<&str> {
        self.certificate(KUBELET)?.subject.strip_prefix("system:node:")
    }

    /// Whether a kubelet would not start with its client certificate. One that runs continues.
    pub(crate) fn has_expired_kubelet(&self) -> bool {
        self.certificate(KUBELET)
            .is_some_and(|own| own.not_after < self.control_plane.now)
    }
}
