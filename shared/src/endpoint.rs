//! Who reaches the API server only through one node. Often only the nodes can resolve the name of the endpoint.

mod holder;

use std::{
    collections::{BTreeMap, BTreeSet},
    net::IpAddr,
    time::Duration,
};

use futures::future::{OptionFuture, join_all};
use k8s_openapi::api::core::v1::ConfigMap;
use kube::Api;
use serde_json::Value;

pub use self::holder::{Held, Holder};
use crate::{
    client::Connection,
    ssh::{Host, Script, sections},
    ui::list,
};

/// What to do about [`Clients::dependence`].
pub const MOVE_IT: &str = "first change that address to a load balancer or another control plane node";

/// Prints the server of the kubelet, and the addresses of its name and of those in the input.
const RESOLVE: Script = Script::on_node(
    r#"server=$(sed -n 's/^ *server: *//p' /etc/kubernetes/kubelet.conf | tr -d "\"'" | head -n 1)
section server '' "$server"
name=${server#*//}
{ cat && echo "${name%%[:/]*}"; } | sort -u | while read -r name; do
    section name "$name" "$(timeout 5 getent ahosts -- "$name" | cut -d ' ' -f 1 | sort -u)"
done
read_holder"#,
)
.reading();

/// The name for users, the namespace and the name of a ConfigMap, its key, and the place of a URL.
const SETTINGS: [[&str; 5]; 3] = [
    [
        "controlPlaneEndpoint",
        "kube-system",
        "kubeadm-config",
        "ClusterConfiguration",
        "/controlPlaneEndpoint",
    ],
    [
        "cluster-info",
        "kube-public",
        "cluster-info",
        "kubeconfig",
        "/clusters/0/cluster/server",
    ],
    [
        "kube-proxy",
        "kube-system",
        "kube-proxy",
        "kubeconfig.conf",
        "/clusters/0/cluster/server",
    ],
];

/// The clients of the API server.
#[derive(Debug, Clone, Default)]
pub struct Clients {
    all: Vec<Client>,
    /// By the names of their nodes.
    holders: BTreeMap<String, Holder>,
    /// The nodes whose kubelet is missing among them.
    pub unread: Vec<String>,
}

#[derive(Debug, Clone)]
struct Client {
    title: String,
    name: String,
    port: u16,
    /// Where the name was resolved. Empty for this machine.
    node: String,
    addresses: Vec<String>,
}

/// A name or an address, and a port.
type Server = (String, u16);

impl Client {
    fn new(title: &str, (name, port): &Server, node: &str, mut addresses: Vec<String>) -> Self {
        addresses.extend(name.parse::<IpAddr>().map(|address| address.to_string()));
        Self {
            title: title.to_owned(),
            name: name.to_owned(),
            port: *port,
            node: node.to_owned(),
            addresses,
        }
    }

    async fn here(title: &str, server: &Server) -> Self {
        let found = tokio::net::lookup_host(server.clone()).await.into_iter().flatten();
        Self::new(
            title,
            server,
            "",
            found.map(|address| address.ip().to_string()).collect(),
        )
    }
}

impl Clients {
    /// Reads the kubelets of these nodes, and the settings that the user may read. Everyone may read `cluster-info`.
    pub async fn read(connection: Option<&Connection>, hosts: &[Host]) -> Self {
        let settings = SETTINGS.map(async |[title, namespace, name, key, place]| {
            let map: ConfigMap = Api::namespaced(connection?.client.clone(), namespace)
                .get(name)
                .await
                .ok()?;
            let value: Value = serde_yaml::from_str(map.data?.get(key)?).ok()?;
            Some((title, server_of(value.pointer(place)?.as_str()?)?))
        });
        let names: Vec<(&str, Server)> = join_all(settings).await.into_iter().flatten().collect();
        let mut clients = Self::default();
        for (host, found) in hosts
            .iter()
            .zip(join_all(hosts.iter().map(|host| on_node(host, &names))).await)
        {
            match found {
                Some((found, holder)) => {
                    clients.all.extend(found);
                    clients.holders.insert(host.node().to_owned(), holder);
                }
                None => clients.unread.push(host.node().to_owned()),
            }
        }
        if clients.all.len() <= names.len() + 1 {
            // The only node that was read can be the one in question.
            clients
                .all
                .extend(join_all(names.iter().map(|(title, name)| Client::here(title, name))).await);
        }
        // A proxy can resolve that name.
        let own: Option<Server> = connection.and_then(|connection| server_of(&connection.server));
        let own = OptionFuture::from(own.as_ref().map(|name| Client::here("your kubeconfig", name))).await;
        clients.all.extend(own.filter(|client| !client.addresses.is_empty()));
        clients
    }

    /// Says who loses the cluster without the API server of a node, or that this is unknown. `own` has no virtual IP.
    pub fn dependence(&self, node: &str, own: &[String]) -> Option<String> {
        let others = || self.all.iter().filter(|client| client.node != node);
        let is_bound = |client: &&Client| {
            client.name == node
                || (!client.addresses.is_empty() && client.addresses.iter().all(|address| own.contains(address)))
        };
        let bound: BTreeSet<&String> = others().filter(is_bound).map(|client| &client.title).collect();
        if !bound.is_empty() {
            return Some(format!("it is the endpoint of the cluster in {}", list(bound, 5)));
        }
        let unknown =
            others().find(|client| others().all(|same| same.name != client.name || same.addresses.is_empty()))?;
        Some(format!(
            "it may be the endpoint of the cluster: no other node that SSH has read resolves {} in {}",
            unknown.name, unknown.title
        ))
    }

    /// The address that clients use on a machine, besides the `own` ones of its node.
    pub fn held_by(&self, holder: &Holder, own: &[String]) -> Option<Held> {
        let held = self.all.iter().flat_map(|client| {
            let others = client.addresses.iter().filter(|address| !own.contains(address));
            others.filter_map(|address| holder.held(address, client.port))
        });
        held.min_by_key(|held| held.is_balanced)
    }

    /// The same for one of the nodes that [`Self::read`] has read.
    pub fn held_on(&self, node: &str, own: &[String]) -> Option<Held> {
        self.held_by(self.holders.get(node)?, own)
    }

    /// Whether a client connects to this address.
    pub fn uses(&self, address: &String) -> bool {
        self.all.iter().any(|client| client.addresses.contains(address))
    }
}

async fn on_node(host: &Host, names: &[(&str, Server)]) -> Option<(Vec<Client>, Holder)> {
    let input: String = names.iter().flat_map(|(_, (name, _))| [name, "\n"]).collect();
    let output: Vec<u8> = host
        .succeed(RESOLVE, input.as_bytes(), Duration::from_secs(30))
        .await
        .ok()?;
    let (all, title) = (sections(&output), format!("the kubelet of {}", host.node()));
    let text = |name: &str| {
        all.iter()
            .find(|section| section.name == name)
            .map(|section| String::from_utf8_lossy(section.content))
            .unwrap_or_default()
    };
    let client = |(title, server): &(&str, Server)| {
        Client::new(
            title,
            server,
            host.node(),
            text(&server.0).lines().map(str::to_owned).collect(),
        )
    };
    Some((
        names
            .iter()
            .chain([&(title.as_str(), server_of(&text(""))?)])
            .map(client)
            .collect(),
        Holder::from_sections(&all),
    ))
}

/// `controlPlaneEndpoint` has no scheme, and its default port is that of kubeadm.
fn server_of(url: &str) -> Option<Server> {
    let default: u16 = if url.contains("//") { 443 } else { 6443 };
    Some((
        host_of(url)?,
        url.parse::<http::Uri>().ok()?.port_u16().unwrap_or(default),
    ))
}

/// The name or the address in a URL.
pub fn host_of(url: &str) -> Option<String> {
    Some(
        url.parse::<http::Uri>()
            .ok()?
            .host()?
            .trim_matches(['[', ']'])
            .to_owned(),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_counts_as_other_nodes_resolve_it() {
        for (name, on_itself, on_worker, wanted) in [
            ("10.0.0.1", "", "", "it is"),
            ("cp1", "", "", "it is"),
            ("api", "", "10.0.0.1", "it is"),
            ("api", "10.0.0.1", "", "it may be"),
            ("api", "10.0.0.1", "10.0.0.9", "free"),
            ("api", "", "10.0.0.1 10.0.0.2", "free"),
        ] {
            let all = [("cp1", on_itself), ("w1", on_worker)].map(|(node, found)| {
                Client::new(
                    "",
                    &(name.to_owned(), 6443),
                    node,
                    found.split_whitespace().map(str::to_owned).collect(),
                )
            });
            let seen = Clients {
                all: all.into(),
                ..Clients::default()
            }
            .dependence("cp1", &["10.0.0.1".to_owned()]);
            assert!(
                seen.as_deref().unwrap_or("free").starts_with(wanted),
                "{name} {on_worker}: {seen:?}"
            );
        }
    }
}
