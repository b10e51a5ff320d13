//! Opens the databases of members that do not run, and looks for other copies if none is sound.

use futures::future::join_all;

use super::runner::Runner;
use crate::{
    facts::{Database, Spare},
    gather::machines::database,
    plan::{Cluster, Node},
};

/// How many files of a node are opened.
const MOST_SPARES: usize = 8;

impl Runner<'_> {
    /// Without a quorum, the data of stopped members can be the latest.
    pub(super) async fn read_databases(&mut self) {
        let cluster: Cluster = self.cluster();
        if !self.operation.is_recovery() || cluster.margin().has_quorum() {
            return;
        }
        let with_data = cluster.kubeadm_nodes().filter(|node| node.local.has_data());
        let each = with_data.map(async |node| Some((node.name.clone(), self.open(&cluster, node).await?)));
        self.databases = join_all(each).await.into_iter().flatten().collect();
        if self.databases.values().all(Result::is_err) && cluster.ranked().is_empty() {
            let each = cluster.kubeadm_nodes().map(async |node| {
                let found: upkeep::Result<Vec<Spare>> = self.spares(&cluster, node).await;
                (node.name.clone(), found.map_err(|error| error.to_string()))
            });
            self.spares = join_all(each).await.into_iter().collect();
        }
    }

    /// An error of etcd can name a database that is sound, so only a check of all its pages rejects one.
    async fn open(&self, cluster: &Cluster, node: &Node) -> Option<Result<Database, String>> {
        let path: String = format!("{}/db", node.local.snap());
        let found: Result<Database, String> = database::read(self.observation.hosts.get(&node.name)?, &path).await;
        if found.is_err() || node.local.is_running || !node.local.has_crashed() {
            return Some(found);
        }
        let defect = async { self.target(cluster, &node.name)?.database_defect().await };
        Some(match defect.await {
            Ok(Some(why)) => Err(format!("its database is damaged: {why}")),
            Ok(None) => found,
            Err(error) => found.map(|database| Database {
                unchecked: Some(error.to_string()),
                ..database
            }),
        })
    }

    /// Only those that name the member of this node.
    async fn spares(&self, cluster: &Cluster, node: &Node) -> upkeep::Result<Vec<Spare>> {
        let target = self.target(cluster, &node.name)?;
        let host = target.host;
        let mut spares: Vec<Spare> = Vec::new();
        for (size, path) in target.spare_databases().await?.into_iter().take(MOST_SPARES) {
            let Ok(database) = database::read(host, &path).await else {
                continue;
            };
            let mut urls = database.contents.members.iter().flat_map(|member| &member.peer_urls);
            if urls.any(|url| node.peer_url() == Some(url)) {
                spares.push(Spare {
                    node: node.name.clone(),
                    login: host.by_hand(""),
                    path,
                    size,
                    database,
                });
            }
        }
        Ok(spares)
    }
}
