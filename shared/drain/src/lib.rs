//! Empties nodes safely and fast, for `kubectl evacuate` and `kubectl cni-purge`.
//!
//! [`plan()`] reads the cluster and decides, [`Plan::run`] empties the nodes, and [`restore`] undoes that. [`Roll`] works
//! on empty nodes, batch by batch.

mod after;
mod confirm;
mod drive;
mod dry_run;
mod engine;
mod facts;
mod gather;
mod leftovers;
mod plan;
mod preflight;
mod render;
mod roll;
mod rules;
mod time;
mod uncordon;

use upkeep::{Exit, Result, client::Connection, lock::Identity, ui::Ui};

pub use self::{
    confirm::outage_question,
    drive::{
        Then,
        lease::{Lease, lease},
        patch::{params, post_params, unchanged},
        removal::remove,
        saving::RunBackup,
        undo::undone,
    },
    engine::states::NodeState,
    facts::{
        Node, Pod, Ready, WorkloadName,
        evacuation::{LONGEST_REASON, is_reason},
        is_node_name,
    },
    gather::{Lists, Nodes, not_a_selector, on_node},
    plan::{NodeResult, Plan, Run, greet, plan},
    preflight::{
        other_managers::{KURED_LOCK, kured_holds},
        preview::Preview,
        removal::etcd::has_role,
    },
    render::document,
    roll::Roll,
    rules::{
        commands,
        filters::{Allowed, ChoosePods, PlacedPod},
        options::{OnBlocked, OnOutage, Options, PoweredOff, SurgeMode, WaitJobs, millis},
        pdb::blocks_each_drain,
    },
    time::{BACK, Time},
};

/// Restores nodes: undoes what an evacuation did to them, and nothing else.
///
/// # Errors
/// Some nodes cannot be restored; the causes say why.
pub async fn restore(connection: &Connection, options: &Options, ui: &Ui) -> Result<Exit> {
    options.check_nodes()?;
    // They show who has cordoned a node.
    let connection = &connection.with_managed_fields();
    drive::patch::act_as(connection.agent.name);
    let locks = gather::locks::Locks::new(&connection.client, &Identity::current(), &options.take_over);
    uncordon::run(options, ui, connection, &locks).await
}
