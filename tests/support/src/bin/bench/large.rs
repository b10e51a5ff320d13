//! Drains one ordinary node of a large cluster, near the API server and far from it.

use std::time::Duration;

use serde_json::json;
use testsupport::{Cluster, Node, Ns, Options, Shape, wait_for};

use super::{
    commands::{self, Names},
    floor,
    round::{Drain, Tool},
    table::compare,
};

const PODS_PER_NODE: usize = 30;
/// The workloads of the node, each with one pod there.
const WORKLOADS: usize = 28;
const NAMESPACES: usize = 7;
const FAR: Duration = Duration::from_millis(150);

/// Prints the rows for 100 nodes, and then for 1,000. `with_commands` adds a table of the other commands.
pub fn large(tools: &[Tool<'_>], with_commands: bool, times: usize) {
    // With the usual Leases, the heartbeats of 1,000 nodes would keep a small machine busy.
    let cluster = Cluster::start(Options {
        node_lease: Duration::from_secs(1_200),
        node_monitor_grace: Duration::from_secs(3_600),
        ..Options::default()
    });
    let crowd: Ns<'_> = cluster.namespace("crowd");
    let teams: Vec<Ns<'_>> = (0..NAMESPACES)
        .map(|i| cluster.namespace(&format!("team-{i}")))
        .collect();
    let node: String = crowd.node(Node::new("drained").label("topology.kubernetes.io/zone", "zone-0"));
    let link = cluster.link();
    link.delay(FAR);
    let names = Names {
        node: &node,
        team: teams[0].name(),
        crowd: crowd.name(),
    };
    let mut rows: Vec<String> = Vec::new();
    for numbers in [0..100, 100..1_000] {
        crowd.crowd(numbers.clone(), PODS_PER_NODE);
        for (place, kubeconfig) in [("", cluster.kubeconfig()), (", 150 ms away", link.kubeconfig())] {
            let drain = Drain {
                cluster: &cluster,
                kubeconfig,
                nodes: vec![node.clone()],
                in_flight: floor::IN_FLIGHT,
            };
            let title: String = format!("{WORKLOADS} pods x 2 s, one of {} nodes{place}", numbers.end);
            compare(&title, WORKLOADS, tools, times, |tool| {
                fill(&teams, &node, &crowd);
                let taken = drain.run(tool);
                clean(&teams, &node);
                taken
            });
            if with_commands {
                fill(&teams, &node, &crowd);
                let title: String = format!("{} nodes{place}", numbers.end);
                rows.extend(commands::rows(&title, &cluster, kubeconfig, &names, times));
                clean(&teams, &node);
            }
        }
    }
    if with_commands {
        println!("\n{}\n{}", commands::HEADER, rows.join("\n"));
    }
}

fn workloads<'a>(teams: &'a [Ns<'a>]) -> impl Iterator<Item = (&'a Ns<'a>, String)> {
    (0..WORKLOADS).map(move |index| (&teams[index % teams.len()], format!("web-{index}")))
}

fn fill(teams: &[Ns<'_>], node: &str, crowd: &Ns<'_>) {
    for (team, name) in workloads(teams) {
        team.spread_workload(&name, node, crowd, Shape::new().stops_in("2s").grace(30));
    }
    workloads(teams).for_each(|(team, name)| team.wait_pdb_allows(&name, 1));
}

fn clean(teams: &[Ns<'_>], node: &str) {
    for (team, name) in workloads(teams) {
        team.delete("policy/v1/PodDisruptionBudget", &name);
        team.delete("apps/v1/ReplicaSet", &name);
    }
    wait_for("empty namespaces", Duration::from_secs(300), || {
        teams.iter().all(|team| team.pods().is_empty()).then_some(())
    });
    let restored = json!({"metadata": {"annotations": null}, "spec": {"unschedulable": false}});
    teams[0].cluster().patch("v1/Node", "", node, restored);
}
