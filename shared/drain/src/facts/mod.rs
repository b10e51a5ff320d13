//! The state of the cluster as plain data: the only input of the rules.
//!
//! API types are converted to the few fields that the rules need, so that 5,000 pods need little memory.

mod backends;
mod budget;
mod cluster;
mod denial;
mod deployment;
pub mod evacuation;
pub mod finalizers;
mod job;
mod node;
mod pod;
mod quantity;
mod replicas;
mod scaling;
pub mod surge;
mod template;
mod workload;

pub use backends::{Endpoint, Extension, Review, Service, Services, Webhook};
pub use budget::{Budget, Threshold, Unhealthy};
pub use cluster::{Attachment, Claimed, Facts, Meta, Partial, Silence, Volume, Volumes};
pub use denial::{Denial, fits_quota};
pub use deployment::{Deployment, Scaler};
pub use job::{JOB, Job, Jobs};
pub use node::{CORDONED, Node, OUT_OF_SERVICE, OUT_OF_SERVICE_TAINT, OutOfService};
#[cfg(test)]
pub use pod::Phase;
pub use pod::{Claim, DNS_LABELS, Owner, Pod, UNSCHEDULABLE_TAINT, tolerates};
pub use quantity::{Milli, Resources, milli};
pub use replicas::WorkloadName;
pub use scaling::{Quota, Scaling};
pub use template::{CreatesPods, Template};
pub use upkeep::args::is_subdomain as is_node_name;
pub use upkeep::node::Ready;
pub use workload::{Workload, Workloads};

/// `metadata.uid`, the key of objects.
pub type Uid = String;
