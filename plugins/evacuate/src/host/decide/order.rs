//! The order of nodes, and which of them are emptied together.

use std::ops::Range;

use super::{Next, Step};
use crate::{host::facts::Scene, options::HostOptions};

/// What an earlier run has begun, then workers, then the control plane with the leader last.
pub fn sort(scenes: &mut [Scene], options: &HostOptions) {
    scenes.sort_by_key(|scene| {
        (
            scene.reboot.as_ref().is_none_or(|record| !record.is_done),
            !scene.has_own_cordon(options),
            scene.is_control_plane(options),
            scene.member(options).is_some_and(|member| member.is_leader),
        )
    });
}

/// Nodes without steps do not count for the size of a batch.
pub fn batches<'a>(
    nodes: impl Iterator<Item = (&'a Scene, &'a Next)>,
    options: &HostOptions,
    size: usize,
) -> Vec<Range<usize>> {
    let (mut batches, mut room): (Vec<Range<usize>>, usize) = Default::default();
    for (at, (scene, next)) in nodes.enumerate().filter(|(_, (_, next))| !next.steps.is_empty()) {
        let is_alone =
            scene.affects_control_plane(options) || scene.has_silent_kubelet() || !next.steps.contains(&Step::Drain);
        match batches.last_mut().filter(|_| room > 0 && !is_alone) {
            Some(batch) => (batch.end, room) = (at + 1, room - 1),
            None => {
                batches.push(at..at + 1);
                room = if is_alone { 0 } else { size - 1 };
            }
        }
    }
    batches
}
