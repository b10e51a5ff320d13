//! Turns plans and events into text. Decides nothing.

pub mod document;
pub mod findings;
pub mod lines;
pub mod live;
pub mod moves;
pub mod preview;
pub mod report;

use upkeep::report::ObjRef;

/// `ns/name`, or the name alone for cluster-scoped objects.
pub fn short(object: &ObjRef) -> String {
    match &object.namespace {
        Some(namespace) => format!("{namespace}/{}", object.name),
        None => object.name.clone(),
    }
}
