//! Pods wait for the kubelet of their node to confirm that they have stopped.

mod attachments;
mod kubelets;
mod pods;

pub use self::{
    attachments::attachments,
    kubelets::powered_off,
    pods::{has_time, holders, silent_kubelets, stopping},
};
