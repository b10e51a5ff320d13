//! What a restore reads before its preview, and its work on other nodes than those of etcd.

use std::{fs::File, io::Read as _, path::Path, time::Duration};

use base64::{Engine as _, engine::general_purpose::STANDARD};
use futures::future::join_all;
use kube::ResourceExt as _;
use upkeep::{
    Result,
    hint::{Hints, on_nodes},
    maintenance::Permit,
};
use upkeep_node::health::{Depth, Swap, View, examine};

use super::{
    node::{self, Target},
    runner::Runner,
    snapshot,
};
use crate::{
    facts::control_plane::CA,
    gather::machines,
    plan::{Action, Cluster, Goal, Operation, Source, Task, plan},
};

/// For a worker.
const LIMIT: Duration = Duration::from_secs(70);

impl Runner<'_> {
    pub(super) fn target<'a>(&'a self, cluster: &'a Cluster, node: &str) -> Result<Target<'a>> {
        Target::of(&self.observation, cluster, node, self.run.step_timeout.0)
    }

    pub(super) async fn source(&mut self, cluster: &Cluster) -> Result<Source> {
        let Operation::Restore { from, .. } = self.operation else {
            return Ok(Source::Survivor);
        };
        if cluster.find(from).is_err() && (Path::new(from).is_file() || from.contains('/')) {
            let snapshot = snapshot::verify(Path::new(from), self.ui)?;
            if has_ca(from, cluster) == Some(false) {
                let text = format!(
                    "{from} lacks the CA of these nodes: it is a snapshot of another cluster, unless ConfigMaps are encrypted"
                );
                self.ui.warning(&text);
                self.report.warnings.push(text);
            }
            return Ok(Source::Snapshot(snapshot));
        }
        match !cluster.has_list && cluster.ranked().is_empty() && cluster.kubeadm_nodes().any(|node| node.name == *from)
        {
            true => Ok(Source::Database(self.target(cluster, from)?.stored_members().await?)),
            false => Ok(Source::Survivor),
        }
    }

    /// Fits a restore to the node that gets the data. `size` is that of a snapshot.
    pub(super) async fn choose_tool(&mut self, goal: &mut Goal, cluster: &Cluster, size: Option<u64>) -> Result<()> {
        let step = self
            .plan
            .steps
            .iter()
            .find(|step| matches!(step.action, Action::OnNode(Task::Restore(_))));
        if let (Some(step), Goal::Restore(restoring)) = (step, &mut *goal) {
            let target: Target<'_> = self.target(cluster, &step.member)?;
            target.check_space(size)?;
            if let Operation::Restore { etcdutl, .. } = self.operation {
                restoring.tool.clone_from(etcdutl);
            }
            if restoring.tool.is_none() && !target.can_bump().await? {
                restoring.record.bump = 0;
            }
            self.plan = plan(goal, cluster, &self.history)?;
        }
        Ok(())
    }

    /// Says which ones the user has to restart.
    pub(super) async fn restart_kubelets(&self, permit: Permit<'_>, first: &str) -> Result<Option<String>> {
        let cluster: Cluster = self.cluster();
        let mut nodes = self.target(&cluster, first)?.nodes().await?;
        nodes.retain(|node| {
            !self.powered_off.contains(&node.name_any())
                && cluster
                    .control_plane()
                    .all(|own| own.local.kubelet_name() != Some(&node.name_any()))
        });
        permit.step().await?;
        let restarts = nodes.iter().map(async |node| {
            let host = self.access.host(node)?;
            let local = machines::observe(host.clone(), LIMIT).await.machine.local.ok()?;
            let view = View {
                depth: Depth::Units,
                ..View::default()
            };
            let swap: Swap = examine(&host, &[], &view).await.ok()?.swap;
            let will_return: bool =
                local.is_root && local.kubelet == "active" && swap == Swap::Harmless && !local.has_expired_kubelet();
            will_return
                .then_some(node::change(permit, &host, &["restart"], b"", LIMIT))?
                .await
                .ok()
        });
        let left: Vec<String> = nodes
            .iter()
            .zip(join_all(restarts).await)
            .filter(|(_, done)| done.is_none())
            .map(|(node, _)| node.name_any())
            .collect();
        Ok((!left.is_empty()).then(|| {
            let restart: Hints = on_nodes(&left, "systemctl restart kubelet");
            format!("some kubelets miss new pods until they are restarted; {restart}")
        }))
    }
}

/// The API server stores its CA in a ConfigMap. IDs and names of members can be the same in two clusters.
fn has_ca(file: &str, cluster: &Cluster) -> Option<bool> {
    let ca = cluster.nodes.iter().find_map(|node| node.local.certificate(CA))?;
    // The last full line of its PEM, which is a part of the signature.
    let line: String = STANDARD.encode(ca.der.as_chunks::<48>().0.last()?);
    let (file, mut window) = (File::open(file).ok()?, Vec::<u8>::new());
    while (&file).take(1 << 20).read_to_end(&mut window).ok()? > 0 {
        if memchr::memmem::find(&window, line.as_bytes()).is_some() {
            return Some(true);
        }
        window.drain(..window.len().saturating_sub(line.len()));
    }
    Some(false)
}
