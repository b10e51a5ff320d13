//! A rule about pods that another plugin adds to those of evacuate.

use std::collections::BTreeMap;

use crate::facts::{Owner, Pod};

/// A rule of the caller, like `AdditionalFilters` in kubectl's drain package. It also decides about pods that appear
/// during the run.
pub type PodFilter = fn(&PodInfo<'_>) -> PodChoice;

/// A pod, as a [`PodFilter`] sees it.
#[derive(Debug, Clone, Copy)]
pub struct PodInfo<'a> {
    /// `metadata.namespace`.
    pub namespace: &'a str,
    /// `metadata.name`.
    pub name: &'a str,
    /// `metadata.labels`.
    pub labels: &'a BTreeMap<String, String>,
    /// Whether a DaemonSet controls it.
    pub daemon_set: bool,
    /// `spec.hostNetwork`.
    pub host_network: bool,
}

/// Chooses the pods that leave, among those that exist when a plan is made.
pub type ChoosePods<'a> = &'a dyn Fn(&PlacedPod<'_>) -> bool;

/// A pod, as [`ChoosePods`] sees it.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct PlacedPod<'a> {
    /// `metadata.uid`.
    pub uid: &'a str,
    /// `spec.nodeName`.
    pub node: &'a str,
    /// Everything else.
    pub info: PodInfo<'a>,
}

/// What a [`PodFilter`] decides.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PodChoice {
    /// As `kubectl drain` does.
    Default,
    /// Evict the pod, even if its DaemonSet re-creates it at once. The rules about local storage and missing
    /// controllers still apply.
    Evict,
    /// Leave the pod on its node.
    Leave {
        /// `id` of the finding.
        id: &'static str,
        /// Heading of the list of these pods: `ignoring Pods on the host network`.
        why: &'static str,
    },
}

/// What the caller's rule, if there is one, decides about a pod.
pub(super) fn choice(filter: Option<PodFilter>, pod: &Pod) -> PodChoice {
    filter.map_or(PodChoice::Default, |filter| filter(&info(pod)))
}

pub fn info(pod: &Pod) -> PodInfo<'_> {
    PodInfo {
        namespace: &pod.namespace,
        name: &pod.name,
        labels: &pod.labels,
        daemon_set: pod.owner.as_ref().is_some_and(Owner::is_daemon_set),
        host_network: pod.host_network,
    }
}
