//! The room on a node: resources, number of pods, host ports (`NodeResourcesFit`, `NodePorts`).

use std::collections::BTreeMap;

use super::{scene::Scene, volumes::Attached, words::FilterResult};
use crate::facts::{Milli, Node, Pod, Resources};

type Port = (String, String, i32);

/// An open node, and what the pods that stay and those placed so far leave for the next one.
pub struct Room<'a> {
    pub node: &'a Node,
    pub attached: Attached<'a>,
    free: Resources,
    /// Resources held by pods that are not Terminating, by priority: a pod can preempt those of lower priority.
    lasting: BTreeMap<i32, Resources>,
    /// Ports in use, with the priority of their pod; `None` if the pod is Terminating.
    ports: Vec<(&'a Port, Option<i32>)>,
    /// A pod may hold more than the API shows.
    unclear: bool,
}

impl<'a> Room<'a> {
    /// Like the scheduler, this counts every pod that is bound and not finished.
    pub fn new(node: &'a Node, scene: &Scene<'a>) -> Self {
        let pods = scene.on(&node.name);
        let mut room = Self {
            node,
            attached: Attached::new(node, scene),
            free: node.allocatable.clone(),
            lasting: BTreeMap::new(),
            ports: Vec::new(),
            unclear: pods.iter().any(|pod| pod.scheduling.is_unclear),
        };
        for pod in pods {
            let lasts = pod.deletion.is_none().then_some(pod.priority);
            room.free.sub(&pod.scheduling.held);
            room.ports
                .extend(pod.scheduling.host_ports.iter().map(|port| (port, lasts)));
            if let Some(priority) = lasts {
                room.lasting.entry(priority).or_default().add(&pod.scheduling.held);
            }
        }
        room
    }

    /// Places a pod on this node.
    pub fn take(&mut self, pod: &'a Pod) {
        self.free.sub(&pod.scheduling.requests);
        self.ports
            .extend(pod.scheduling.host_ports.iter().map(|port| (port, Some(i32::MAX))));
    }

    /// Whether the held resources are known for certain.
    pub const fn word(&self) -> FilterResult {
        if self.unclear {
            FilterResult::Unsure("a pod on the node is being resized in place")
        } else {
            FilterResult::Pass
        }
    }

    pub fn fits(&self, pod: &Pod, scene: &Scene) -> bool {
        self.lacking(pod, scene, |name| self.free.get(name)).next().is_none() && !self.ports_taken(pod)
    }

    /// What the node lacks now.
    pub fn short_now(&self, pod: &Pod, scene: &Scene) -> Vec<String> {
        let taken = self.ports_taken(pod);
        named(taken, self.lacking(pod, scene, |name| self.free.get(name)))
    }

    /// What the node lacks even without Terminating pods and without the pods that this one could preempt. Valid only
    /// before any planned pod was placed.
    pub fn short_ever(&self, pod: &Pod, scene: &Scene) -> Vec<String> {
        named(self.taken_port(pod).is_some(), self.missing(pod, scene))
    }

    /// The resources of [`Room::short_ever`].
    pub fn missing<'p>(&self, pod: &'p Pod, scene: &Scene) -> impl Iterator<Item = &'p str> {
        self.lacking(pod, scene, move |name| self.left_for(pod, name))
    }

    /// What the pod could get, also by preemption.
    pub fn left_for(&self, pod: &Pod, resource: &str) -> Milli {
        let taken = self.lasting.range(pod.priority..).map(|(_, used)| used.get(resource));
        self.node.allocatable.get(resource) - taken.sum::<Milli>()
    }

    /// A host port of the pod whose holder it cannot preempt.
    pub fn taken_port(&self, pod: &Pod) -> Option<i32> {
        let lasting = || self.ports.iter().filter(|(_, holder)| *holder >= Some(pod.priority));
        let mut wanted = pod.scheduling.host_ports.iter();
        Some(wanted.find(|mine| lasting().any(|(port, _)| clash(port, mine)))?.2)
    }

    /// Names of resources of which less is left than the pod requests. A resource that it does not request is never
    /// missing, not even on an overcommitted node.
    fn lacking<'p>(&self, pod: &'p Pod, scene: &Scene, left: impl Fn(&str) -> Milli) -> impl Iterator<Item = &'p str> {
        let asked = pod.scheduling.requests.0.iter().filter(|(_, amount)| **amount > 0);
        asked.filter_map(move |(name, amount)| {
            (*amount > left(name) && scene.offered.contains(name.as_str())).then_some(name.as_str())
        })
    }

    fn ports_taken(&self, pod: &Pod) -> bool {
        let wanted = &pod.scheduling.host_ports;
        self.ports
            .iter()
            .any(|(port, _)| wanted.iter().any(|mine| clash(port, mine)))
    }
}

/// Two pods cannot use the same port at the same address; the wildcard address stands for every address.
fn clash(a: &Port, b: &Port) -> bool {
    let wildcard = |port: &Port| port.1 == "0.0.0.0";
    a.0 == b.0 && a.2 == b.2 && (a.1 == b.1 || wildcard(a) || wildcard(b))
}

fn named<'p>(ports_taken: bool, lacking: impl Iterator<Item = &'p str>) -> Vec<String> {
    let resources = lacking.map(|name| match name {
        "pods" => "too many pods".to_owned(),
        _ => format!("insufficient {name}"),
    });
    let port = ports_taken.then(|| "host port".to_owned());
    port.into_iter().chain(resources).collect()
}

/// The largest share of any resource that the pod takes on the largest node, in millionths.
pub fn share(pod: &Pod, nodes: &[&Node]) -> Milli {
    let largest = |name: &str| nodes.iter().map(|n| n.allocatable.get(name)).max().unwrap_or(0);
    let Resources(requests) = &pod.scheduling.requests;
    let shares = requests.iter().map(|(name, amount)| match largest(name) {
        0 => 0,
        most => amount * 1_000_000 / most,
    });
    shares.max().unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::clash;

    #[test]
    fn host_ports_clash_by_protocol_address_and_port() {
        let port = |protocol: &str, address: &str, port| (protocol.to_owned(), address.to_owned(), port);
        let table = [
            (port("TCP", "0.0.0.0", 80), true),
            (port("TCP", "10.0.0.1", 80), true),
            (port("TCP", "10.0.0.2", 80), false),
            (port("UDP", "10.0.0.1", 80), false),
            (port("TCP", "10.0.0.1", 81), false),
        ];
        for (other, expected) in table {
            assert_eq!(clash(&port("TCP", "10.0.0.1", 80), &other), expected, "{other:?}");
        }
    }
}
