//! What all plugins need to know about the machine of a node: its identity, kubelet, container runtime and tools.
//!
//! A script of [`Script::on_node`](crate::ssh::Script::on_node) calls `read_machine`, and prints its own sections after that.

mod cri;
#[cfg(all(test, target_os = "linux"))]
#[allow(clippy::unwrap_used)]
mod tests;
mod units;
mod volumes;

use std::{collections::BTreeSet, sync::LazyLock};

pub use self::{
    cri::cri_answer,
    units::{Properties, Unit},
    volumes::{host_path, host_path_in, mount_of},
};
use crate::{installer::Installer, ssh::Section};

/// The socket of a kubelet that uses Docker itself. kubeadm needs exactly this text.
pub const DOCKERSHIM: &str = "/var/run/dockershim.sock";

/// A command for root that turns the swap entries of `/etc/fstab` into comments. A masked `swap.target` is not enough: the
/// systemd of RHEL 7 and 8 also starts a swap partition when its device appears.
pub const DISABLE_FSTAB_SWAP: &str = r#"sed -i.bak "/^[^#]*\sswap\s/s/^/#/" /etc/fstab"#;

/// A part of the path of a socket, and the name of that runtime in a Node.
const RUNTIMES: [(&str, &str); 4] = [
    ("dockershim.", "docker"),
    ("cri-dockerd.", "docker"),
    ("crio.", "cri-o"),
    ("containerd.", "containerd"),
];

/// A part of the path of a kubelet's kubeconfig, and an installer without a description that puts it there.
const DISTRIBUTIONS: [(&str, &str); 2] = [("/k0s/", "k0s"), ("/microk8s/", "MicroK8s")];

pub(crate) static FUNCTIONS: LazyLock<String> = LazyLock::new(|| {
    [
        crate::prelude!(),
        include_str!("common.sh"),
        include_str!("runtime.sh"),
        include_str!("images.sh"),
        &cri::function(),
        &format!(
            "\ninstaller_marks='{}'\n",
            Vec::from_iter(Installer::all_marks()).join(" ")
        ),
    ]
    .concat()
});

/// The machine of a node. What it did not return is empty.
#[derive(Debug, Clone, Default)]
pub struct Machine {
    /// Whether root has read it.
    pub is_root: bool,
    /// `/etc/machine-id`. Clones of a virtual machine can share it.
    pub id: String,
    /// New with each boot.
    pub boot_id: String,
    /// In lower case, as in the name of a Node.
    pub hostname: String,
    /// `uname -r`.
    pub kernel: String,
    /// In seconds since 1970.
    pub clock: Option<i64>,
    /// Those of kubelets and container runtimes.
    pub units: Vec<Unit>,
    /// The tools for its packet filter: `conntrack`, `ipset`, `nft`, `iptables-legacy`, `iptables-nft`; and `nf_conntrack`
    /// for that file of the kernel.
    pub tools: BTreeSet<String>,
    /// The path of the kubeconfig of its kubelet. A reset deletes that file.
    pub kubeconfig: Option<String>,
    /// That of the container runtime that the kubelet uses. Empty if that does not run.
    pub socket: String,
    /// Whether the kubelet has no settings, so that `socket` is only the first that exists.
    pub is_socket_guessed: bool,
    /// The paths that show its installer.
    marks: BTreeSet<String>,
}

impl Machine {
    /// Takes the sections of `read_machine`, and ignores others.
    pub fn from_sections(sections: &[Section<'_>]) -> Self {
        let mut machine = Self::default();
        for section in sections {
            let text = || String::from_utf8_lossy(section.content).trim().to_owned();
            match section.kind.as_str() {
                "user" => machine.is_root = text() == "0",
                "machine" => machine.id = text(),
                "boot" => machine.boot_id = text(),
                "hostname" => machine.hostname = text().to_ascii_lowercase(),
                "kernel" => machine.kernel = text(),
                "clock" => machine.clock = text().parse().ok(),
                "units" => machine.units = units::parse(&text()),
                "tool" => drop(machine.tools.insert(section.name.clone())),
                "mark" => drop(machine.marks.insert(section.name.clone())),
                "joined" => machine.kubeconfig = Some(section.name.clone()),
                "socket" => (machine.socket, machine.is_socket_guessed) = (text(), section.name == "guessed"),
                _ => {}
            }
        }
        machine
    }

    /// The tool that runs kubeadm there, else kubeadm itself.
    pub fn installer(&self) -> &'static Installer {
        Installer::of(|path| self.marks.contains(path))
    }

    /// The installer of its kubelet, unless that is kubeadm or unknown: `k3s`.
    pub fn distribution(&self) -> Option<&'static str> {
        let path: &str = self.kubeconfig.as_ref()?;
        let bundle: Option<&str> = crate::installer::Bundle::of_path(path).map(|bundle| bundle.name);
        bundle.or_else(|| named(&DISTRIBUTIONS, path))
    }
}

fn named(table: &[(&str, &'static str)], path: &str) -> Option<&'static str> {
    table
        .iter()
        .find_map(|(part, name)| path.contains(part).then_some(*name))
}

/// The runtime behind a socket, as a Node names it: `docker`, `containerd` or `cri-o`.
pub fn runtime_of(socket: &str) -> Option<&'static str> {
    named(&RUNTIMES, socket)
}

/// Says so if the `containerRuntimeVersion` of a Node names another runtime than the socket on its machine.
pub fn runtime_conflict(reported: &str, socket: &str) -> Option<String> {
    let ((name, _), found) = (reported.split_once("://")?, runtime_of(socket)?);
    (name != found)
        .then(|| format!("the Node reports the runtime {name}, but its machine is set up for {found} ({socket})"))
}
