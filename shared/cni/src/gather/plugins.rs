//! What only `doctor` needs to know about the CNI plugins of nodes: their versions, and how they log in to the API server.

use std::{collections::BTreeSet, time::Duration};

use futures::{StreamExt as _, stream};
use upkeep::{
    args::Secret,
    ssh::{Host, Hosts},
};

use super::{identity::Logins, node};
use crate::{
    catalogue::{Catalogue, Entry},
    facts::{Cluster, Identity, Local, Machine, Plugin},
};

/// How many nodes are asked at the same time.
const AT_ONCE: usize = 32;
/// In the configuration of Calico. Otherwise, its objects are in etcd.
const IN_KUBERNETES: &str = r#""datastore_type":"kubernetes""#;

/// Adds it to the nodes that were read as root.
pub async fn read(
    machines: impl IntoIterator<Item = &mut Machine>,
    cluster: &mut Cluster,
    hosts: &Hosts,
    logins: Logins<'_>,
    catalogue: &Catalogue,
    limit: Duration,
) {
    let read_as_root = machines.into_iter().filter_map(|machine| {
        let host = hosts.host(&machine.node, &machine.address);
        let local = machine.local.as_mut().ok()?;
        local.is_root.then_some((host, local))
    });
    let each = stream::iter(read_as_root).for_each_concurrent(AT_ONCE, |(host, local)| {
        read_node(host, local, &logins, catalogue, limit)
    });
    each.await;
    cluster.unread.extend(logins.unread());
}

/// How a plugin logs in.
struct Used<'a> {
    identity: Identity,
    token: Option<Secret>,
    /// What it reads first.
    objects: &'a [String],
}

async fn read_node(host: Host, local: &mut Local, logins: &Logins<'_>, catalogue: &Catalogue, limit: Duration) {
    let mut used = Vec::new();
    for (entry, path, objects) in kubeconfigs(local, catalogue) {
        match host.read_file(&path, limit).await {
            Ok(file) => {
                let (identity, token) = logins.open(&entry.name, path, file.as_deref()).await;
                used.push(Used {
                    identity,
                    token,
                    objects,
                });
            }
            Err(error) => {
                local.unread.insert(path, error.evidence().said.clone());
            }
        }
    }
    let needs_service = used.iter().any(|one| one.identity.uses_service == Some(true));
    let server = match needs_service {
        true => logins.service().await,
        false => None,
    };
    let log_in = async {
        for one in &mut used {
            if let Some(token) = &one.token {
                one.identity.login = logins.ask(token, one.objects).await;
            }
        }
    };
    let (answers, ()) = futures::join!(node::plugins::ask(&host, programs(local), server, limit), log_in);
    match answers {
        Ok(answers) => {
            local.plugin_versions = answers.versions;
            for one in used.iter_mut().filter(|one| one.identity.uses_service == Some(true)) {
                one.identity.no_connection.clone_from(&answers.no_connection);
                one.identity.connects = answers.connects;
            }
        }
        Err(error) => {
            let said = error.evidence().said.clone();
            local.unread.insert("versions of CNI plugins".to_owned(), said);
        }
    }
    local.identities = used.into_iter().map(|one| one.identity).collect();
}

/// The plugins in all valid configurations.
fn plugins(local: &Local) -> impl Iterator<Item = &Plugin> {
    let configs = local.configs.iter().filter(|config| config.error.is_none());
    configs.flat_map(|config| &config.plugins)
}

/// The programs of the plugins, if they can run at all.
fn programs(local: &Local) -> BTreeSet<String> {
    let files = plugins(local).flat_map(Plugin::programs);
    let files = files.filter_map(|program| local.plugin_file(program));
    let usable = files.filter(|(_, file)| file.is_executable && file.size > 0);
    usable.map(|(path, _)| path).collect()
}

/// The kubeconfigs that plugins use, and the objects that they need. The catalogue decides which files are read, so that a
/// configuration cannot name any other.
fn kubeconfigs<'a>(local: &Local, catalogue: &'a Catalogue) -> Vec<(&'a Entry, String, &'a [String])> {
    let folder = local.runtime.config_folder.trim_end_matches('/');
    let mut found = Vec::new();
    for entry in catalogue.cnis() {
        for file in &entry.kubeconfigs {
            let path = match file.starts_with('/') {
                true => file.clone(),
                false => format!("{folder}/{file}"),
            };
            let mut own = plugins(local).filter(|plugin| entry.plugins.contains(&plugin.kind));
            if let Some(plugin) = own.find(|plugin| plugin.raw.contains(&format!("\"{path}\""))) {
                let objects: &[String] = match plugin.raw.contains(IN_KUBERNETES) {
                    true => &entry.reads,
                    false => &[],
                };
                found.push((entry, path, objects));
            }
        }
    }
    found
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;
    use crate::facts::{Config, File, Runtime};

    /// A configuration with one plugin.
    fn config(kind: &str, raw: &str) -> Config {
        Config {
            path: format!("/etc/cni/net.d/10-{kind}.conflist"),
            network: kind.to_owned(),
            version: "0.3.1".to_owned(),
            plugins: vec![Plugin {
                kind: kind.to_owned(),
                raw: raw.to_owned(),
                ipam: Some("host-local".to_owned()),
                ..Plugin::default()
            }],
            error: None,
        }
    }

    fn local(configs: Vec<Config>) -> Local {
        Local {
            configs,
            runtime: Runtime {
                config_folder: "/etc/cni/net.d".to_owned(),
                plugin_folders: vec!["/opt/cni/bin".to_owned()],
                ..Runtime::default()
            },
            ..Local::default()
        }
    }

    #[test]
    fn only_kubeconfigs_that_a_plugin_uses() {
        let catalogue = Catalogue::built_in().unwrap();
        let found = |kind: &str, raw: &str| {
            let local = local(vec![config(kind, raw)]);
            let found = kubeconfigs(&local, &catalogue).into_iter();
            found
                .map(|(entry, path, objects)| format!("{} {path} {}", entry.name, objects.len()))
                .collect::<Vec<_>>()
        };
        let calico =
            r#"{"datastore_type":"kubernetes","kubernetes":{"kubeconfig":"/etc/cni/net.d/calico-kubeconfig"}}"#;
        assert_eq!(found("calico", calico), ["calico /etc/cni/net.d/calico-kubeconfig 2"]);
        let etcd = calico.replace(r#""datastore_type":"kubernetes","#, "");
        assert_eq!(found("calico", &etcd), ["calico /etc/cni/net.d/calico-kubeconfig 0"]);
        let multus = r#"{"kubeconfig":"/etc/cni/net.d/multus.d/multus.kubeconfig"}"#;
        assert_eq!(
            found("multus", multus),
            ["multus /etc/cni/net.d/multus.d/multus.kubeconfig 0"]
        );
        // The file is elsewhere, or the plugin needs none.
        assert_eq!(found("calico", &calico.replace("/etc/cni", "/var/lib")), [""; 0]);
        assert_eq!(found("multus-shim", "{}"), [""; 0]);
        assert_eq!(found("bridge", calico), [""; 0]);
    }

    #[test]
    fn only_programs_that_can_run() {
        let mut local = local(vec![config("calico", "")]);
        let file = |size| File {
            size,
            is_executable: true,
            ..File::default()
        };
        let files = [("calico", file(9)), ("host-local", file(0)), ("cilium-cni", file(9))];
        let files = files.map(|(name, file)| (format!("/opt/cni/bin/{name}"), file));
        local.plugin_files = Some(BTreeMap::from(files));
        assert_eq!(programs(&local), BTreeSet::from(["/opt/cni/bin/calico".to_owned()]));
        local.configs[0].error = Some("it has no name".to_owned());
        assert!(programs(&local).is_empty());
    }
}
