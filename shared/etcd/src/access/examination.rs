//! How much of each kubeadm node an observation examines.

use upkeep_node::health::{Depth, View};

use super::ssh::Nodes;
use crate::{
    decide::{EtcdDiagnosis, Row, decide, host},
    facts::Facts,
};

/// How deeply the nodes are diagnosed.
#[derive(Clone, Copy)]
pub enum Examination<'a> {
    /// Nothing: the nodes keep the diagnoses of this earlier observation.
    Kept(&'a Facts),
    /// Only the units of systemd.
    Units,
    /// All that a node needs.
    Whole,
    /// The same, and the certificates and disks of each node.
    WithVitals,
    /// The proofs of the control plane if etcd has its quorum, else this depth.
    ProofsOr(Depth),
}

impl Examination<'_> {
    pub(super) async fn add(self, nodes: &Nodes, facts: &mut Facts) {
        let depth: Depth = match self {
            Self::Kept(earlier) => return keep(earlier, facts),
            Self::Units => Depth::Units,
            Self::Whole | Self::WithVitals => Depth::Whole,
            Self::ProofsOr(depth) => depth,
        };
        let mut view = View {
            depth,
            reads_vitals: matches!(self, Self::WithVitals),
            ..View::default()
        };
        if matches!(self, Self::ProofsOr(_)) {
            let diagnosis: EtcdDiagnosis = decide(facts);
            if diagnosis.margin.has_quorum() || facts.lacks_etcd() {
                (view.depth, view.other_servers) = (Depth::Proofs, unread_servers(facts, &diagnosis));
            }
        }
        nodes.examine(facts, view).await;
    }
}

fn keep(earlier: &Facts, facts: &mut Facts) {
    for machine in &mut facts.machines {
        let known = earlier.machines.iter().find(|known| known.node == machine.node);
        if let (Some(Ok(known)), Ok(local)) = (known.map(|known| &known.local), &mut machine.local) {
            local.control_plane.health = known.control_plane.health.clone();
            local.control_plane.unexamined = known.control_plane.unexamined.clone();
        }
    }
}

/// The addresses of the nodes that root has not read, and whose members work.
fn unread_servers(facts: &Facts, diagnosis: &EtcdDiagnosis) -> Vec<String> {
    let working = || diagnosis.rows.iter().filter(|row| row.votes && row.state.works());
    let is_at = |row: &Row, address: &String| {
        let mut hosts = row.member.peer_urls.iter().filter_map(|url| host(url));
        hosts.any(|host| host == *address)
    };
    let unread = facts
        .machines
        .iter()
        .filter(|machine| facts.is_stacked() && !machine.local.as_ref().is_ok_and(|local| local.is_root));
    unread
        .map(|machine| machine.address.clone())
        .filter(|address| working().any(|row| is_at(row, address)))
        .collect()
}
