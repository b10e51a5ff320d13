//! Whose is what on a node.
//!
//! Ownership is exact: the catalogue has patterns for whole names, and the kind of a thing has to match as well. What
//! belongs to another program of the catalogue is never a claim, even if a pattern of a CNI matches it too. What only
//! looks like a thing of a CNI is a lookalike, and stays.

mod blocks;
mod bpf;
mod context;
mod files;
mod finds;
mod links;
mod packets;
mod routes;
mod sandboxes;
mod similar;
#[cfg(test)]
mod tests;

pub use self::{
    blocks::blocks,
    context::{Context, range},
    files::{config_owners, has_foreign},
    finds::{Owned, describe},
    sandboxes::{old_results, sandboxes},
};
use super::{Claim, Lookalike};
use crate::{
    catalogue::Catalogue,
    facts::{Cluster, Local},
};

/// What belongs to a CNI, and what only looks like it.
pub fn claims(local: &Local, cluster: &Cluster, catalogue: &Catalogue) -> (Vec<Claim>, Vec<Lookalike>) {
    let owned = owned(&Context::new(local, cluster, catalogue));
    (owned.claims, owned.lookalikes)
}

/// Everything on a node that belongs to an entry of the catalogue.
pub fn owned<'a>(context: &Context<'a>) -> Owned<'a> {
    finds(context).settle(context)
}

/// Everything on a node that an entry of the catalogue can have created.
fn finds<'a>(context: &Context<'a>) -> finds::Finds<'a> {
    let mut finds = finds::Finds::default();
    files::find(context, &mut finds);
    links::find(context, &mut finds);
    packets::find(context, &mut finds);
    routes::find(context, &mut finds);
    bpf::find(context, &mut finds);
    finds
}
