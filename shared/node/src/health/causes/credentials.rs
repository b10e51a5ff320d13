//! Certificates and kubeconfigs that have expired or are missing.

use base64::{Engine as _, engine::general_purpose::STANDARD};
use jiff::Timestamp;
use upkeep::{
    hint::{Hints, run, say},
    installer::{Bundle, ETCD_SERVICE, Job},
    ssh::repair_command,
    tls::Shown,
};

use super::{Cause, names::inputs};
use crate::health::{
    Reading, Repair,
    case::Case,
    components::{CA, KUBECONFIG, KUBELET, NodeComponent},
    settings::last,
    steps::plugin,
};

const CURRENT: &str = "/var/lib/kubelet/pki/kubelet-client-current.pem";
const BOOTSTRAP: &str = "/etc/kubernetes/bootstrap-kubelet.conf";
/// What kubeadm can issue again, below `/etc/kubernetes` and without `.crt` or `.key`.
const ISSUED: [&str; 8] = [
    "controller-manager.conf",
    "scheduler.conf",
    "pki/apiserver",
    "pki/apiserver-kubelet-client",
    "pki/apiserver-etcd-client",
    "pki/front-proxy-client",
    "pki/etcd/server",
    "pki/etcd/peer",
];

/// During a rotation, a file also has the old one.
pub fn latest(pem: &[u8]) -> Option<Shown> {
    let all: Vec<Shown> = Shown::all(pem);
    let subject: String = all.first()?.subject.clone();
    all.into_iter()
        .filter(|shown| shown.subject == subject)
        .max_by_key(|shown| shown.not_after)
}

impl Reading {
    pub(in crate::health) fn embedded(&self, kubeconfig: &str, key: &str) -> Option<Shown> {
        latest(
            &STANDARD
                .decode(last(self.settings_in(&[kubeconfig.to_owned()]), key)?.value)
                .ok()?,
        )
    }

    /// The name of the Node in the certificate of the kubelet.
    pub(in crate::health) fn registered_name(&self) -> Option<String> {
        let file: String = self.in_data(Bundle::KUBELET_CERTIFICATE).unwrap_or(CURRENT.to_owned());
        let current: Option<Shown> = latest(self.ask("certificates", &file)?.as_bytes());
        let shown: Option<Shown> = current.or_else(|| self.embedded(KUBECONFIG, "client-certificate-data"));
        shown
            .and_then(|shown| Some(shown.subject.strip_prefix("system:node:")?.to_owned()))
            .or_else(|| self.kubelet_name())
    }
}

/// Those that a component reads, with their files.
pub fn certificates_of(node: &Reading, component: NodeComponent) -> Vec<(String, Shown)> {
    // A kubelet starts with any certificate for its own port.
    let needed = inputs(node, component)
        .into_iter()
        .filter(|input| component.is_pod() || !input.setting.key.contains("tls"));
    let files = needed
        .map(|input| input.path)
        .filter(|path| path.ends_with(".crt") || path.ends_with(".pem"));
    let embedded = node.kubeconfig(component).and_then(|file| {
        node.embedded(&file, "client-certificate-data")
            .map(|shown| (file, shown))
    });
    files.filter_map(|file| in_file(node, file)).chain(embedded).collect()
}

/// `None`: the file is unread, or contains no certificate.
pub fn in_file(node: &Reading, file: String) -> Option<(String, Shown)> {
    latest(node.ask("certificates", &file)?.as_bytes()).map(|shown| (file, shown))
}

/// The same for the component of a symptom. A bundle that runs also needs the certificate of its kubelet.
pub fn certificates(case: &Case<'_>) -> Vec<(String, Shown)> {
    let mut all: Vec<(String, Shown)> = certificates_of(case.node, case.component);
    let of_bundle: Option<String> = case
        .node
        .in_data(Bundle::KUBELET_CERTIFICATE)
        .filter(|_| !case.is_down());
    all.extend(of_bundle.and_then(|file| in_file(case.node, file)));
    all
}

pub fn expired(case: &Case<'_>) -> Option<Cause> {
    let (file, shown) = certificates(case)
        .into_iter()
        .find(|(_, shown)| shown.not_after < case.node.now())?;
    let is_own: bool = case.component == KUBELET && shown.subject.starts_with("system:node:");
    let text: &str = if is_own {
        "its client certificate has expired"
    } else {
        "a certificate has expired"
    };
    let of_installer: Option<Hints> = file
        .starts_with(ETCD_SERVICE.certificates)
        .then(|| case.node.installer().hint(&[Job::RenewEtcd], &case.node.name))
        .flatten();
    let by_hand = || {
        (
            of_installer.unwrap_or_else(|| {
                say(format!(
                    "replace {file}: the plugins issue only the certificates of kubeadm, and no CA"
                ))
            }),
            None,
        )
    };
    let (hint, repair) = renewal(case, &file)
        .filter(|_| case.node.as_of_kubeadm(&file) != CA)
        .unwrap_or_else(by_hand);
    let evidence: String = format!(
        "{file} was valid until {}",
        Timestamp::from_second(shown.not_after).ok()?
    );
    Some(
        Cause::new("expired-certificate", text, hint)
            .showing(&evidence)
            .about(&file)
            .repaired_by(repair),
    )
}

/// Whether a kubelet that runs has just been given a token for its certificate.
pub(crate) fn is_requested(case: &Case<'_>) -> bool {
    case.component == KUBELET
        && !case.is_down()
        && case
            .node
            .changed(BOOTSTRAP)
            .is_some_and(|time| case.node.is_recent(time, 120))
}

/// How a plugin creates this file again. The key of a CA stays on its node.
pub fn renewal(case: &Case<'_>, file: &str) -> Option<(Hints, Option<Repair>)> {
    let node: &Reading = case.node;
    let repair: Hints = run("to create it", repair_command(&node.name));
    let recover: Hints = run(
        "to issue it with the key of a valid CA on the node",
        plugin("kubectl etcd-status", &["recover"]),
    );
    let usual: String = node.as_of_kubeadm(file);
    match usual.as_str() {
        CA => node
            .embedded(KUBECONFIG, "certificate-authority-data")
            .filter(|_| node.is_same_file(file, CA))
            .map(|_| (repair, Some(Repair::RestoreCa))),
        KUBECONFIG | CURRENT if node.static_pods().is_empty() => {
            case.with_value("--bootstrap-kubeconfig", BOOTSTRAP)?;
            Some((
                repair,
                Some(Repair::Bootstrap(node.server(KUBELET).map(|server| server.value))),
            ))
        }
        KUBECONFIG | CURRENT => Some((recover, None)),
        _ => {
            let name: &str = usual.strip_prefix("/etc/kubernetes/")?;
            ISSUED
                .contains(&name.trim_end_matches(".crt").trim_end_matches(".key"))
                .then_some((recover, None))
        }
    }
}
