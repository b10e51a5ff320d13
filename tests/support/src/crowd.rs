//! The rest of a large cluster: nodes, and pods that have nothing to do with the node of a test.

use std::{ops::Range, time::Duration};

use futures::StreamExt as _;
use serde_json::{Value, json};

use crate::{Cluster, Node, Ns, Shape, wait_for};

/// The label of the zone of a node.
const ZONE: &str = "topology.kubernetes.io/zone";
/// So many pods share a label, a budget and a Service.
const PER_APP: usize = 10;

impl Cluster {
    /// Sends many objects to one collection, such as `/api/v1/nodes`.
    pub fn create_many(&self, path: &str, objects: impl Iterator<Item = Value> + Send) {
        let client = self.client();
        let sent = futures::stream::iter(objects).for_each_concurrent(64, |object| {
            let client = client.clone();
            let request = http::Request::post(path)
                .header("content-type", "application/json")
                .body(object.to_string().into_bytes())
                .expect("a request");
            async move {
                client.request::<Value>(request).await.expect("created");
            }
        });
        self.block_on(sent);
    }

    /// The objects in the response to this path and query.
    pub fn items(&self, path: &str) -> Vec<Value> {
        let (client, request) = (
            self.client(),
            http::Request::get(path).body(Vec::new()).expect("a request"),
        );
        let mut list: Value = self
            .block_on(async move { client.request(request).await })
            .expect("a list");
        serde_json::from_value(list["items"].take()).unwrap_or_default()
    }
}

impl Ns<'_> {
    /// Creates the nodes `<namespace>-<number>` in three zones, each with `pods` running pods in this namespace. The pods
    /// have budgets and Services, but no controllers, so that they need no scheduler.
    pub fn crowd(&self, numbers: Range<usize>, pods: usize) {
        let (cluster, namespace, group) = (self.cluster(), self.name(), self.group());
        let node = |number: usize| {
            let node = Node::new(format!("{namespace}-{number}")).size("32", "128Gi", 110);
            node.label(group.0, group.1)
                .label(ZONE, &format!("zone-{}", number % 3))
        };
        cluster.create_many("/api/v1/nodes", numbers.clone().map(|number| node(number).object()));
        let indices: Range<usize> = numbers.start * pods..numbers.end * pods;
        let pod = |index: usize| {
            let shape = Shape::new().requests("100m", "128Mi");
            let shape = shape.on(&format!("{namespace}-{}", numbers.start + index % numbers.len()));
            let mut pod: Value = shape.template(&format!("other-{}", index / PER_APP), group);
            pod["metadata"]["name"] = json!(format!("other-{index}"));
            pod
        };
        cluster.create_many(
            &format!("/api/v1/namespaces/{namespace}/pods"),
            indices.clone().map(pod),
        );
        wait_for("the pods to run", Duration::from_secs(900), || {
            let path = format!("/api/v1/namespaces/{namespace}/pods?fieldSelector=status.phase=Pending&limit=1");
            cluster.items(&path).is_empty().then_some(())
        });
        let apps = || {
            indices
                .clone()
                .step_by(PER_APP)
                .map(|index| format!("other-{}", index / PER_APP))
        };
        let budgets = apps().map(|app| {
            json!({"metadata": {"name": app}, "spec": {"minAvailable": 1, "selector": {"matchLabels": {"app": app}}}})
        });
        cluster.create_many(
            &format!("/apis/policy/v1/namespaces/{namespace}/poddisruptionbudgets"),
            budgets,
        );
        let services = apps().map(|app| {
            json!({"metadata": {"name": app}, "spec": {"clusterIP": "None", "selector": {"app": app}, "ports": [{"port": 80}]}})
        });
        cluster.create_many(&format!("/api/v1/namespaces/{namespace}/services"), services);
    }

    /// Creates a ReplicaSet of three pods with a budget, anti-affinity and a spread over zones. One of them is on this
    /// node, and all run on the nodes of `crowd`.
    pub fn spread_workload(&self, name: &str, node: &str, crowd: &Ns<'_>, shape: Shape) {
        let (own, (key, value)) = (json!({"matchLabels": {"app": name}}), crowd.group());
        let apart = json!([{"labelSelector": own, "topologyKey": "kubernetes.io/hostname"}]);
        let shape: Shape = shape.requests("100m", "128Mi").spec(json!({
            "nodeSelector": {key: value},
            "affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": apart}},
            "topologySpreadConstraints": [
                {"maxSkew": 1, "topologyKey": ZONE, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": own}
            ],
        }));
        // The ReplicaSet adopts it. In a large cluster, the scheduler does not look at every node that a pod prefers.
        self.pod(&format!("{name}-first"), &shape.clone().label("app", name).on(node));
        self.replicaset(name, 3, &shape);
        self.pdb(name, json!({"maxUnavailable": 1}));
    }
}
