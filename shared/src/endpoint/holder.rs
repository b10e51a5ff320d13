//! The address of the endpoint can be a second one of a node: a virtual IP, or one that a person has added.

use crate::{
    hint::{Hints, as_root, say},
    ssh::Section,
    ui::command,
};

/// The addresses of a machine, and its programs that serve or move them.
#[derive(Debug, Clone, Default)]
pub struct Holder {
    /// `ip -o addr`.
    addresses: String,
    /// `ss -ltnp`.
    listeners: String,
    keeper: Option<String>,
}

/// An address of the endpoint that is on a machine, but not in its Node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Held {
    /// `10.0.0.99`.
    pub address: String,
    /// The port that clients connect to.
    pub port: u16,
    /// A load balancer listens there, so clients do not need the API server of this machine.
    pub is_balanced: bool,
    /// The program that may move it: `keepalived`.
    pub keeper: Option<String>,
    cidr: String,
    interface: String,
}

impl Holder {
    /// Takes the sections of the shell function `read_holder`, and ignores others.
    pub fn from_sections(sections: &[Section<'_>]) -> Self {
        let text = |kind: &str| {
            let section = sections.iter().find(|section| section.kind == kind);
            section
                .map(|section| String::from_utf8_lossy(section.content).into_owned())
                .unwrap_or_default()
        };
        Self {
            addresses: text("held"),
            listeners: text("listeners"),
            keeper: text("keepers").lines().next().map(str::to_owned),
        }
    }

    /// Whether etcd or an API server listens there, or the ports are unread.
    pub fn may_serve_control_plane(&self) -> bool {
        self.listeners.is_empty()
            || ["\"etcd\"", "\"kube-apiserver\""]
                .iter()
                .any(|name| self.listeners.contains(name))
    }

    /// Nothing if the machine lacks the address. Each machine has those of the loopback, and with IPVS those of Services.
    pub(super) fn held(&self, address: &str, port: u16) -> Option<Held> {
        self.addresses.lines().find_map(|line| {
            let mut words = line.split_whitespace();
            let (interface, cidr) = (words.nth(1)?, words.nth(1)?);
            let is_held: bool = cidr.split('/').next() == Some(address) && !matches!(interface, "lo" | "kube-ipvs0");
            is_held.then(|| Held {
                address: address.to_owned(),
                port,
                is_balanced: self
                    .server(address, port)
                    .is_some_and(|program| program != "kube-apiserver"),
                keeper: self.keeper.clone(),
                cidr: cidr.to_owned(),
                interface: interface.to_owned(),
            })
        })
    }

    /// The program that listens there.
    fn server(&self, address: &str, port: u16) -> Option<&str> {
        self.listeners.lines().find_map(|line| {
            let (host, number) = line.split_whitespace().nth(3)?.rsplit_once(':')?;
            let covers: bool = [address, "*", "0.0.0.0", "::"].contains(&host.trim_matches(['[', ']']));
            line.split('"').nth(1).filter(|_| covers && number.parse() == Ok(port))
        })
    }
}

impl Held {
    /// Its subject is the node.
    pub fn evidence(&self) -> String {
        format!("it holds {}, the address of the cluster's endpoint", self.address)
    }

    /// How the user gives the address to another node.
    pub fn hint(&self) -> Hints {
        match self.keeper.as_deref() {
            Some("keepalived") => as_root(
                "if another node also runs keepalived, then on this node",
                "systemctl stop keepalived",
            ),
            Some(keeper) => say(format!(
                "first let {keeper} move that address to another control plane node"
            )),
            None => as_root(
                "add that address to another control plane node; then on this node",
                command("ip addr del", [self.cidr.as_str(), "dev", &self.interface]),
            ),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_another_program_on_the_port_of_the_endpoint_is_a_balancer() {
        for (interface, listener, program, wanted) in [
            ("eth0", "*:6443", "kube-apiserver", Some(false)),
            ("eth0", "10.0.0.99:6443", "haproxy", Some(true)),
            ("eth0", ":::6443", "nginx", Some(true)),
            ("eth0", "0.0.0.0:8443", "haproxy", Some(false)),
            ("eth0", "127.0.0.1:6443", "haproxy", Some(false)),
            ("kube-ipvs0", "*:6443", "kube-apiserver", None),
        ] {
            let holder = Holder {
                addresses: format!("2: {interface}    inet 10.0.0.99/32 scope global"),
                listeners: format!("LISTEN 0 4096 {listener} *:* users:((\"{program}\",pid=7,fd=3))"),
                keeper: None,
            };
            assert_eq!(
                holder.held("10.0.0.99", 6443).map(|held| held.is_balanced),
                wanted,
                "{listener} {program}"
            );
            assert_eq!(holder.held("10.0.0.9", 6443), None);
        }
    }
}
