#![allow(clippy::unwrap_used)]

use upkeep::ssh::{Evidence, HostError};

use super::{outcome::Outcome, preview::Preview, *};
use crate::{
    decide::plan::Tool,
    facts::{
        Backend, Chain, ClusterNode, Config, Family, Link, Machine, Objects, Plugin, Process, Rule, Runtime, Sandbox,
        Table, TableId,
    },
};

/// A node with these sandboxes, and a batch that removes something else.
fn now(sandboxes: &[&str], rest: &str) -> NodePlan {
    let remove = match rest {
        "" => Vec::new(),
        rest => vec![Batch::new(Tool::Nft, rest)],
    };
    let first = match sandboxes {
        [] => Vec::new(),
        ids => vec![Batch::new(Tool::Sandboxes, ids.join("\n"))],
    };
    NodePlan {
        sandboxes: sandboxes.iter().map(|id| (*id).to_owned()).collect(),
        first,
        plan: Plan {
            remove,
            ..Plan::default()
        },
        ..NodePlan::default()
    }
}

#[test]
fn sandboxes_are_removed_first() {
    let mut tried = Tried::default();
    assert_eq!(tried.next(&now(&["a", "b"], "x")), Some(Step::Sandboxes));
    // One of them needs a second try.
    assert_eq!(tried.next(&now(&["b"], "x")), Some(Step::Sandboxes));
    assert_eq!(tried.next(&now(&[], "x")), Some(Step::Items));
    assert_eq!(tried.next(&now(&[], "")), None);
}

#[test]
fn the_rest_does_not_wait_for_a_stuck_sandbox() {
    let mut tried = Tried::default();
    assert_eq!(tried.next(&now(&["a"], "x")), Some(Step::Sandboxes));
    assert_eq!(tried.next(&now(&["a"], "x")), Some(Step::Items));
    // It gets a second try.
    assert_eq!(tried.next(&now(&["a"], "")), Some(Step::Sandboxes));
    assert_eq!(tried.next(&now(&["a"], "")), None);
}

#[test]
fn without_progress_it_stops() {
    let mut tried = Tried::default();
    assert_eq!(tried.next(&now(&[], "x")), Some(Step::Items));
    assert_eq!(tried.next(&now(&[], "y")), Some(Step::Items));
    assert_eq!(tried.next(&now(&[], "y")), None);
}

/// As long as the CNI is configured, kubelet can start the pods again.
#[test]
fn new_sandboxes_do_not_delay_the_rest_forever() {
    let mut tried = Tried::default();
    assert_eq!(tried.next(&now(&["a"], "x")), Some(Step::Sandboxes));
    assert_eq!(tried.next(&now(&["new"], "x")), Some(Step::Items));
    assert_eq!(tried.next(&now(&["new"], "")), Some(Step::Sandboxes));
    assert_eq!(tried.next(&now(&[], "")), None);
}

#[test]
fn a_sandbox_that_was_not_removed_is_left() {
    let sandbox = |id: &str| Sandbox {
        id: id.to_owned(),
        ..Sandbox::default()
    };
    let runtime = Runtime {
        sandboxes: vec![sandbox("a"), sandbox("new")],
        ..Runtime::default()
    };
    let local = Local {
        runtime,
        ..Local::default()
    };
    let mut later = now(&[], "");
    later.keep_sandboxes(&now(&["a", "b"], ""), &local);
    assert_eq!(later.counts, BTreeMap::from([(SANDBOXES, 1)]));
}

/// What a node without a container runtime has of a CNI.
fn on(local: Local, cni: &str) -> NodePlan {
    let (cluster, catalogue) = (Cluster::default(), Catalogue::built_in().unwrap());
    let target = Target::new(&catalogue, cni).unwrap();
    let removal = Removal {
        catalogue: &catalogue,
        cluster: &cluster,
        target: &target,
        mode: Mode::NodesOnly,
    };
    let local = Local { is_root: true, ..local };
    removal.on("a", &local)
}

#[test]
fn an_empty_chain_that_others_need_does_not_count() {
    // iptables-restore cannot read this rule, so it stays.
    let rule = Rule {
        chain: "SITE".to_owned(),
        spec: b"-m comment --comment \"see\nthe wiki\" -j cali-fw".to_vec(),
    };
    let table = Table {
        id: TableId {
            backend: Backend::Nft,
            family: Family::V4,
            name: "filter".to_owned(),
        },
        chains: vec![Chain {
            name: "cali-fw".to_owned(),
            policy: None,
        }],
        rules: vec![rule],
        is_incompatible: false,
        hidden: None,
    };
    let plan = on(
        Local {
            tables: vec![table],
            ..Local::default()
        },
        "calico",
    );
    assert!(plan.is_empty(), "{plan:?}");
    let stays = |lookalike: &Lookalike| {
        lookalike.what == "chain cali-fw (iptables-nft filter)" && lookalike.why == "other programs use it"
    };
    assert!(plan.lookalikes.iter().any(stays), "{:?}", plan.lookalikes);
}

#[test]
fn a_part_of_canal_is_only_removed_with_canal() {
    let plugin = Plugin {
        kind: "calico".to_owned(),
        ..Plugin::default()
    };
    let local = Local {
        configs: vec![Config {
            path: "/etc/cni/net.d/10-canal.conflist".to_owned(),
            network: "k8s-pod-network".to_owned(),
            version: "0.3.1".to_owned(),
            plugins: vec![plugin],
            error: None,
        }],
        ..Local::default()
    };
    let refused = |cni: &str| {
        let plan = on(local.clone(), cni);
        assert_eq!(plan.counts, BTreeMap::from([("configs", 1)]), "{cni}");
        let refusals = plan.refusals.into_iter();
        refusals
            .map(|refusal| format!("{} / {}", refusal.reason, refusal.hint))
            .collect::<Vec<_>>()
    };
    assert_eq!(refused("canal"), [""; 0]);
    assert_eq!(
        refused("flannel"),
        ["Flannel is a part of Canal there / re-run with canal instead of flannel"]
    );
}

/// `a` has a link of Calico, `b` has nothing, and on `c` Calico runs. `d` was not read as root, and `e` not at
/// all.
#[test]
fn a_node_is_clean_or_refuses_or_is_unknown() {
    let without = Local {
        is_root: true,
        runtime: Runtime {
            version: "containerd 1.7.27".to_owned(),
            ..Runtime::default()
        },
        // Neither hides anything of a CNI.
        unread: [
            ("ss -lntup", "no response in 5 seconds"),
            ("ipset list -t", "ipset is not installed"),
        ]
        .map(|(what, why)| (what.to_owned(), why.to_owned()))
        .into(),
        ..Local::default()
    };
    let link = Link {
        name: "cali0123456789a".to_owned(),
        kind: "veth".to_owned(),
        ..Link::default()
    };
    let with = Local {
        links: vec![link],
        ..without.clone()
    };
    let agent = Process {
        name: "calico-node".to_owned(),
        is_in_pod: true,
    };
    let running = Local {
        processes: vec![agent],
        ..with.clone()
    };
    let machine = |node: &str, local: Local| Machine {
        node: node.to_owned(),
        address: String::new(),
        local: Ok(local),
    };
    let machines = [
        machine("a", with),
        machine("b", without),
        machine("c", running),
        machine("d", Local::default()),
    ];

    let node = |name: &str| ClusterNode {
        name: name.to_owned(),
        ..ClusterNode::default()
    };
    let mut cluster = Cluster {
        nodes: ["a", "b", "c", "d", "e"].map(node).to_vec(),
        ..Cluster::default()
    };
    cluster.nodes[0].network_unavailable = Some("CalicoIsDown".to_owned());
    cluster.nodes.push(ClusterNode {
        is_without_linux: true,
        ..node("windows")
    });
    let catalogue = Catalogue::built_in().unwrap();
    let target = Target::new(&catalogue, "calico").unwrap();
    let removal = Removal {
        catalogue: &catalogue,
        cluster: &cluster,
        target: &target,
        mode: Mode::NodesOnly,
    };
    let with_objects = Preview::new(&removal, &machines, Some(&Objects::default()));
    assert_eq!(with_objects.unknown, ["d", "e"]);
    // The condition will be cleared.
    assert_eq!(with_objects.without_pods, [""; 0]);
    let preview = Preview::new(&removal, &machines, None);
    let planned: Vec<&str> = preview.nodes.iter().map(|plan| plan.node.as_str()).collect();
    assert_eq!((planned, preview.not_clean(&[])), (vec!["a"], vec!["c", "d"]));
    assert_eq!(preview.nodes[0].counts, BTreeMap::from([("links", 1)]));
    assert_eq!((preview.read, preview.unread.len()), (3, 1));
    assert_eq!(preview.unknown, ["d"]);
    assert_eq!(preview.without_pods, ["a"]);

    // Only a machine that does not respond may not exist.
    let failed = |node: &str, error: fn(Evidence) -> HostError| Machine {
        node: node.to_owned(),
        address: String::new(),
        local: Err(error(Evidence::default())),
    };
    let machines = [failed("a", HostError::Unreachable), failed("b", HostError::Auth)];
    let preview = Preview::new(&removal, &machines, None);
    assert_eq!(
        (preview.unknown, preview.unreachable),
        (vec!["a".to_owned(), "b".to_owned()], vec!["a".to_owned()])
    );
}

/// Each node has a pod whose UID is the name of the node. Sandboxes stay on `c`, and only a link on `a`.
#[test]
fn only_pods_whose_sandboxes_are_removed_are_awaited() {
    let (cluster, catalogue) = (Cluster::default(), Catalogue::built_in().unwrap());
    let target = Target::new(&catalogue, "calico").unwrap();
    let removal = Removal {
        catalogue: &catalogue,
        cluster: &cluster,
        target: &target,
        mode: Mode::Rescue,
    };
    let mut preview = Preview::new(&removal, &[], None);
    preview.nodes.extend(["a", "b", "c"].map(|node| NodePlan {
        node: node.to_owned(),
        pods: BTreeMap::from([(node.to_owned(), "shop/web".to_owned())]),
        ..NodePlan::default()
    }));
    let outcomes = [("c", Some(SANDBOXES)), ("a", Some("links")), ("b", None)].map(|(node, kind)| {
        let left = kind.into_iter().map(|kind| (kind, 1)).collect();
        Outcome::new(node, &BTreeMap::new(), left, Vec::new())
    });
    assert_eq!(preview.stopped(&outcomes), BTreeSet::from(["a", "b"]));
}
