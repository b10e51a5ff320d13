use std::{fs, os::unix::net::UnixListener, process::Command};

use super::*;

const FLAGS: &str = "var/lib/kubelet/kubeadm-flags.env";
const CONFIG: &str = "var/lib/kubelet/config.yaml";
const CONTAINERD: &str = "/run/containerd/containerd.sock";
const CRI_DOCKERD: &str = "/run/cri-dockerd.sock";
const K3S: &str = "/run/k3s/containerd/containerd.sock";

/// The socket of a machine in a folder, on which Docker, cri-dockerd and containerd run. A file without content is a socket.
fn socket(kubelet: &str, files: &[(&str, &str)], saved: &str) -> String {
    let folder = tempfile::tempdir().unwrap();
    let root: String = folder.path().display().to_string();
    let moved = |text: &str| {
        ["/run/", "/etc/", "/var/lib/", "/var/snap/"]
            .iter()
            .fold(text.to_owned(), |text, path| {
                text.replace(path, &format!("{root}{path}"))
            })
    };
    for (name, content) in [("run/docker.sock", ""), (CONTAINERD, ""), (CRI_DOCKERD, "")]
        .iter()
        .chain(files)
    {
        let path = folder.path().join(name.trim_start_matches('/'));
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        match *content {
            "" => drop(UnixListener::bind(path).unwrap()),
            text => fs::write(path, moved(text) + "\n").unwrap(),
        }
    }
    let script = format!(
        "{}\nsystemctl() {{ :; }}; kubelet() {{ echo Kubernetes {kubelet}; }}; read_machine {saved}",
        *FUNCTIONS
    );
    let output = Command::new("sh").args(["-c", &moved(&script)]).output().unwrap();
    let machine = Machine::from_sections(&crate::ssh::sections(&output.stdout));
    machine.socket.replace(&root, "") + if machine.is_socket_guessed { "?" } else { "" }
}

/// RHEL 8 has `iptables-nft` only under the name `iptables`.
#[test]
fn iptables_is_known_by_its_version() {
    for (version, wanted) in [("v1.8.4 (nf_tables)", "iptables-nft"), ("v1.4.21", "iptables-legacy")] {
        let folder = tempfile::tempdir().unwrap();
        std::os::unix::fs::symlink("/bin/true", folder.path().join("iptables-save")).unwrap();
        let script = format!(
            "{}\nPATH={}; iptables() {{ echo 'iptables {version}'; }}; read_machine",
            *FUNCTIONS,
            folder.path().display()
        );
        let output = Command::new("sh").args(["-c", &script]).output().unwrap();
        let mut tools = Machine::from_sections(&crate::ssh::sections(&output.stdout)).tools;
        tools.remove("nf_conntrack");
        assert_eq!(Vec::from_iter(tools), [wanted]);
    }
}

/// With another runtime, a node would look as if it had no pods.
#[test]
fn the_runtime_is_that_of_the_kubelet() {
    let docker = (FLAGS, "KUBELET_KUBEADM_ARGS=\"--network-plugin=cni\"");
    let remote =
        "ARGS='--container-runtime remote --container-runtime-endpoint=unix:///run/containerd/containerd.sock'";
    let crictl = ("etc/crictl.yaml", "runtime-endpoint: 'unix:///run/cri-dockerd.sock'");
    for (kubelet, files, wanted) in [
        ("v1.23.6", vec![docker, crictl], DOCKERSHIM),
        ("v1.23.6", vec![docker, ("etc/sysconfig/kubelet", remote)], CONTAINERD),
        (
            "v1.23.6",
            vec![docker, ("etc/default/kubelet", &format!("# {remote}"))],
            DOCKERSHIM,
        ),
        ("v1.19.0", vec![(CONFIG, "maxPods: 9")], DOCKERSHIM),
        (
            "v1.30.0",
            vec![(CONFIG, "containerRuntimeEndpoint: \"\""), crictl],
            CONTAINERD,
        ),
        (
            "v1.34.0",
            vec![(CONFIG, "containerRuntimeEndpoint: unix:///run/cri-dockerd.sock")],
            CRI_DOCKERD,
        ),
        (
            "v1.26.0",
            vec![(FLAGS, "--container-runtime-endpoint=/run/crio/crio.sock")],
            "",
        ),
        ("v1.26.0", vec![(K3S, ""), crictl], K3S),
        // Kubespray writes a space before the colon, and its kubelet ignores the file of kubeadm.
        (
            "v1.34.0",
            vec![
                (
                    "etc/kubernetes/kubelet.env",
                    "KUBELET_ARGS=\"--config=/etc/kubernetes/kubelet-config.yaml \\\n\"",
                ),
                (
                    "etc/kubernetes/kubelet-config.yaml",
                    "containerRuntimeEndpoint : unix:///run/cri-dockerd.sock",
                ),
                (
                    CONFIG,
                    "containerRuntimeEndpoint: unix:///run/containerd/containerd.sock",
                ),
            ],
            CRI_DOCKERD,
        ),
        (
            "v1.34.0",
            vec![
                (FLAGS, "--config=/etc/kubelet.json"),
                (
                    "etc/kubelet.json",
                    "{\n  \"containerRuntimeEndpoint\": \"unix:///run/cri-dockerd.sock\",\n}",
                ),
            ],
            CRI_DOCKERD,
        ),
    ] {
        assert_eq!(socket(kubelet, &files, "/run/docker.sock"), wanted, "{files:?}");
    }
}

#[test]
fn after_a_reset_only_the_saved_socket_is_certain() {
    assert_eq!(socket("v1.23.6", &[], CONTAINERD), CONTAINERD);
    assert_eq!(socket("v1.23.6", &[], ""), format!("{DOCKERSHIM}?"));
    assert_eq!(socket("v1.24.0", &[], ""), format!("{CRI_DOCKERD}?"));
}

#[test]
fn a_node_can_name_another_runtime() {
    assert!(runtime_conflict("docker://20.10.7", CONTAINERD).is_some());
    for (reported, socket) in [
        ("docker://20.10.7", CRI_DOCKERD),
        ("containerd://1.7", K3S),
        ("", K3S),
        ("cri-o://1", "/own.sock"),
    ] {
        assert_eq!(runtime_conflict(reported, socket), None);
    }
}

#[test]
fn a_socket_can_start_a_runtime_at_boot() {
    for (state, starts) in [("enabled", true), ("disabled", false)] {
        let units = units::parse(&format!(
            "Id=cri-docker.service\nUnitFileState=disabled\n\nId=cri-docker.socket\nUnitFileState={state}"
        ));
        assert_eq!(
            (units.len(), units[0].is_kubelet(), units[0].starts_at_boot),
            (1, false, starts)
        );
    }
}
