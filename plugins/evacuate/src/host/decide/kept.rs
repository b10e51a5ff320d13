//! What a rejoin keeps of the kubelet's files and of the names in certificates.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::host::facts::{CertificateNames, Machine, Scene};

const KUBELET_FOLDER: &str = "/var/lib/kubelet/";
/// The settings with a path. A relative one begins at the folder of `config.yaml`.
const PATH_SETTINGS: [&str; 5] = [
    "/tlsCertFile",
    "/tlsPrivateKeyFile",
    "/authentication/x509/clientCAFile",
    "/resolvConf",
    "/volumePluginDir",
];

/// The files below the kubelet's folder that its settings name. It does not create them again.
pub fn kubelet_files(machine: &Machine) -> BTreeSet<&str> {
    let settings = PATH_SETTINGS
        .iter()
        .filter_map(|place| machine.kubelet_config.pointer(place)?.as_str());
    let settings = settings.map(|path| path.strip_prefix(KUBELET_FOLDER).unwrap_or(path));
    let flags = machine
        .kubelet_words
        .iter()
        .filter_map(|word| word.strip_prefix(KUBELET_FOLDER));
    settings
        .chain(flags)
        .filter(|path| is_inside(path) && !is_state(path))
        .collect()
}

fn is_inside(path: &str) -> bool {
    !path.starts_with('/') && !path.contains("..")
}

/// What the join or the kubelet writes.
fn is_state(path: &str) -> bool {
    ["", ".", "pki", "config.yaml", "kubeadm-flags.env", "kubeconfig"].contains(&path.trim_end_matches('/'))
        || ["pods", "plugins", "pki/kubelet-client"]
            .iter()
            .any(|start| path.starts_with(start))
}

/// A certificate that was copied from another node loses the names of other nodes.
pub fn certificate_names(scene: &Scene, machine: &Machine) -> CertificateNames {
    let is_foreign = |name: &String| {
        scene
            .others
            .iter()
            .any(|other| other.name == *name || other.addresses.contains(name))
    };
    let mut all: CertificateNames = machine.certificate_names.clone();
    for names in all.values_mut() {
        let is_copy: bool = !names.contains(&scene.name);
        names.retain(|name| is_valid(name) && !(is_copy && is_foreign(name)));
    }
    all
}

/// kubeadm rejects a configuration with other names.
fn is_valid(name: &str) -> bool {
    name.trim_start_matches("*.").split('.').all(|label| {
        !label.is_empty()
            && label
                .chars()
                .all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || "-:".contains(c))
    })
}

/// Adds the names to a ClusterConfiguration, and returns the certificates that it then covers.
pub fn add_names(cluster: &mut Value, all: &CertificateNames) -> Vec<&'static str> {
    let places = [
        ("apiserver", "/apiServer", "certSANs"),
        ("etcd-server", "/etcd/local", "serverCertSANs"),
        ("etcd-peer", "/etcd/local", "peerCertSANs"),
    ];
    let mut covered: Vec<&'static str> = Vec::new();
    for (certificate, part, key) in places {
        if let (Some(names), Some(Value::Object(part))) = (all.get(certificate), cluster.pointer_mut(part)) {
            let mut merged: Vec<Value> = part.get(key).and_then(Value::as_array).cloned().unwrap_or_default();
            merged.extend(names.iter().map(|name| json!(name)));
            part.insert(key.to_owned(), merged.into());
            covered.push(certificate);
        }
    }
    covered
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_that_settings_name_are_kept_but_no_state() {
        let words: &str =
            "--cert-dir /var/lib/kubelet/pki/ --root-dir /var/lib/kubelet/ --config-dir /var/lib/kubelet/conf.d";
        let machine = Machine {
            kubelet_config: json!({"tlsCertFile": "/var/lib/kubelet/pki/a.crt", "tlsPrivateKeyFile": "pki/a.key", "resolvConf": "/etc/r"}),
            kubelet_words: words.split(' ').map(str::to_owned).collect(),
            ..Machine::default()
        };
        assert_eq!(
            Vec::from_iter(kubelet_files(&machine)),
            ["conf.d", "pki/a.crt", "pki/a.key"]
        );
    }

    #[test]
    fn an_external_etcd_gets_no_certificate() {
        let mut cluster: Value = json!({"apiServer": {"certSANs": ["a"]}, "etcd": {"external": {}}});
        let names: CertificateNames = ["apiserver", "etcd-peer"]
            .map(|name| (name.to_owned(), vec!["b".to_owned()]))
            .into();
        assert_eq!(add_names(&mut cluster, &names), ["apiserver"]);
        assert_eq!(cluster["apiServer"]["certSANs"], json!(["a", "b"]));
    }
}
