//! How a missing file returns: from a copy, from the settings of the cluster, or from another node.

use upkeep::{
    installer::Job,
    ui::{command, quoted},
};

use crate::health::{
    Reading,
    case::Case,
    leads::translated,
    parts::{API_SERVER, CONFIG, CONTROLLERS, ETCD, KUBECONFIG, KUBELET, MANIFESTS, Part},
    reading::Entry,
    settings::HIDDEN,
    steps::{is_plain, on_node, then_restart},
    stored::Stored,
    system::authority,
};

/// A file with one of these words has a secret, or a value that belongs to one node.
const PARTICULAR: [&str; 7] = [
    HIDDEN,
    "--node-ip",
    "--hostname-override",
    "--provider-id",
    "bip",
    "fixed-cidr",
    "data-root",
];

pub fn restore(case: &Case<'_>, path: &str) -> String {
    let node: &Reading = case.node;
    let (folder, name) = path.rsplit_once('/').unwrap_or_default();
    let places = [folder, "/etc/kubernetes", "/root"].into_iter();
    let copies = places.flat_map(|place| {
        node.folder(place)
            .filter(|other| other.starts_with(name))
            .map(move |other| format!("{place}/{other}"))
    });
    // The copies of the hints have the content from before a correction.
    let is_ours = |copy: &str| copy.starts_with("/root/") && copy.rsplit('.').next().is_some_and(|end| end.len() == 10);
    let usable = copies.filter(|copy| {
        copy != path && !is_ours(copy) && matches!(node.entry(copy), Some(Entry::File | Entry::Program))
    });
    if let Some(copy) = usable.max_by_key(|copy| node.changed(copy)) {
        return format!(
            "if {copy} is its copy, {}",
            then_restart(case, &command("cp -p", [copy.as_str(), path]))
        );
    }
    if path == CONFIG
        && let Some(stored) = Stored::read(node)
    {
        return format!(
            "to write it from the settings of the cluster, {}",
            from_cluster(case, &stored)
        );
    }
    let installer = node.installer();
    if [installer.kubelet_config, installer.kubelet_flags].contains(&path)
        && let Some(hint) = installer.hint(&[Job::Configure], &node.name)
    {
        return format!("write it again {hint}");
    }
    if folder == MANIFESTS {
        return manifest(case);
    }
    from_peer(case, path).unwrap_or_else(|| match case.others.iter().find(|other| other.has(path)) {
        Some(other) => format!(
            "restore {path} from a backup or its package; node {} has such a file",
            other.name
        ),
        None => format!("restore {path} from a backup or its package"),
    })
}

fn from_cluster(case: &Case<'_>, stored: &Stored) -> String {
    let map: String = format!("configmap/{}", stored.name);
    let additions = stored.additions.iter().filter(|(_, value)| is_plain(value));
    let edit: String = additions
        .map(|(key, value)| format!(" && sed -i \"/^{key}:/d; /^kind:/a {key}: {value}\" $f"))
        .collect();
    let get = |kubectl: &str| format!("{kubectl} -n kube-system -o jsonpath={{.data.kubelet}} >$f{edit}");
    if case.node.ask("program", "kubectl") != Some("") {
        let kubectl: String = format!("kubectl --kubeconfig={KUBECONFIG} get {}", quoted(&map));
        return then_restart(case, &format!("f={CONFIG}; {}", get(&kubectl)));
    }
    let here: &str = &case.node.login;
    format!(
        "on this machine: 'f=$(mktemp) && {} && {here}install -m644 /dev/stdin {CONFIG} <$f && {here}systemctl restart kubelet'",
        get(&command("kubectl get", [map.as_str()]))
    )
}

/// Only for a file of a unit that has no secret, and nothing that belongs to the other node.
fn from_peer(case: &Case<'_>, path: &str) -> Option<String> {
    let Part::Unit(unit) = case.part else { return None };
    let peer: &Reading = case.peer()?;
    let is_of_runtime: bool = case.part != KUBELET && peer.configuration(case.part).as_deref() == Some(path);
    let is_of_systemd: bool = peer.start_files(case.part).iter().any(|file| file == path);
    if (!is_of_runtime && !is_of_systemd) || quoted(path) != path {
        return None;
    }
    let content: &str = peer.file(path).filter(|content| !content.is_empty())?;
    let is_general: bool =
        !PARTICULAR.iter().any(|part| content.contains(part)) && translated(content, peer, case.node) == content;
    // Failed starts count against the next one.
    let prepare: String = match is_of_runtime {
        true => format!("reset-failed {unit}"),
        false => "daemon-reload".to_owned(),
    };
    let (there, here) = (&peer.login, &case.node.login);
    is_general.then(|| {
        format!(
            "to copy it from node {}, on this machine: 'f=$(mktemp) && {there}cat {path} >$f && \
             {here}install -Dm644 /dev/stdin {path} <$f && \
             {here}systemctl {prepare} && {here}systemctl restart {unit}'",
            peer.name
        )
    })
}

fn manifest(case: &Case<'_>) -> String {
    let name: Option<&str> = case.part.name().strip_prefix("kube-");
    let phase: String = name.map_or("etcd local".to_owned(), |name| format!("control-plane {name}"));
    let write: String = format!("kubeadm init phase {phase}");
    let step: String = match api_server_flags(case.node) {
        _ if CONTROLLERS.contains(&case.part) => {
            let line: String = format!(
                "f=$(mktemp) && kubectl --kubeconfig={KUBECONFIG} -n kube-system get configmap/kubeadm-config \
                 -o jsonpath={{.data.ClusterConfiguration}} >$f && {write} --config=$f"
            );
            format!(
                "to write one from the settings of the cluster, {}",
                on_node(&case.node.name, &line)
            )
        }
        Some(flags) if case.part == API_SERVER => format!(
            "to write one that lacks your own flags, such as those for encryption and audits, {}",
            on_node(&case.node.name, &command(&write, flags.iter().map(String::as_str)))
        ),
        _ => format!("'{write} --config=FILE' writes one from the configuration of your cluster"),
    };
    format!("if recover finds no moved manifest: {step}")
}

/// The settings of the cluster cannot be read without an API server, but the controller manager has the main ones.
fn api_server_flags(node: &Reading) -> Option<[String; 5]> {
    let manager: Part = node.static_pods().contains(&ETCD).then_some(CONTROLLERS[0])?;
    let image: String = node.setting(manager, "image")?.value;
    let (repository, version) = image.split_once("/kube-controller-manager:")?;
    let (address, port) = authority(&node.server(manager)?.value).filter(|(address, _)| node.is_own(address))?;
    Some([
        format!("--apiserver-advertise-address={address}"),
        format!("--apiserver-bind-port={port}"),
        format!("--image-repository={repository}"),
        format!("--kubernetes-version={version}"),
        format!(
            "--service-cidr={}",
            node.setting(manager, "--service-cluster-ip-range")?.value
        ),
    ])
}
