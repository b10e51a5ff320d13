//! Whose BPF programs and pinned files are on a node.

use super::{
    context::{Context, any},
    finds::{Evidence, Finds},
};
use crate::decide::Item;

/// Finds the BPF programs and pinned files of all entries.
pub fn find<'a>(context: &Context<'a>, finds: &mut Finds<'a>) {
    for filter in &context.local.filters {
        let owners = context.owners(|entry| any(&entry.programs, &filter.program));
        finds.add(owners, Evidence::Exact, Item::Program(filter.clone()));
    }
    for pin in &context.local.pins {
        let owners = context.owners(|entry| any(&entry.pins, pin));
        finds.add(owners, Evidence::Exact, Item::Pin(pin.clone()));
    }
}
