//! Another plugin uses the library, with its own step after each empty node.

use std::{cell::RefCell, rc::Rc};

use clap::FromArgMatches as _;
use futures::{FutureExt as _, future::LocalBoxFuture};
use testsupport::{Cluster, Shape};
use upkeep::{
    Exit,
    args::KubeArgs,
    client::{self, Connection},
    maintenance::Maintenance,
    report::ObjRef,
    ui::Ui,
};
use upkeep_drain::{Allowed, NodeState, Options, Plan, Roll, Run, Then};

use crate::{place::Place, scene};

const AGENT: client::Agent = client::Agent {
    name: "kubectl-cni_purge",
    version: "0.0.0",
};

/// Records what it finds, and fails on one node.
struct Step {
    cluster: &'static Cluster,
    fails_on: String,
    found: Rc<RefCell<Vec<String>>>,
}

impl Then for Step {
    fn node<'a>(&'a self, node: &'a ObjRef) -> LocalBoxFuture<'a, Result<(), String>> {
        async move {
            let held = scene::is_locked(self.cluster, &node.name) && scene::is_cordoned(self.cluster, &node.name);
            self.found.borrow_mut().push(format!("{} held: {held}", node.name));
            if node.name == self.fails_on {
                return Err("no route to its host".into());
            }
            Ok(())
        }
        .boxed_local()
    }
}

/// Connects as another plugin does.
fn connected<T>(place: &Place, work: impl AsyncFnOnce(&Connection, &Ui) -> upkeep::Result<T>) -> T {
    let command = <KubeArgs as clap::Args>::augment_args(clap::Command::new("test"));
    let kubeconfig = format!("--kubeconfig={}", place.cluster().kubeconfig().display());
    let matches = command.get_matches_from(["test", &kubeconfig]);
    let args = KubeArgs::from_arg_matches(&matches).unwrap();
    let (ui, _) = Ui::captured();
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .unwrap();
    let result = runtime.block_on(async { work(&client::connect(&args, &AGENT, &ui).await?, &ui).await });
    result.unwrap()
}

/// Plans and runs an evacuation. `look` sees the plan.
fn run(place: &Place, options: Options, then: Option<Rc<dyn Then>>, look: impl FnOnce(&Plan)) -> Run {
    connected(place, async |connection, ui| {
        let plan = upkeep_drain::plan(connection, options, ui).await?;
        look(&plan);
        plan.confirm(ui).await?;
        plan.run(ui, then).await
    })
}

#[test]
fn a_step_of_the_caller_on_each_empty_node() {
    let place = Place::new("outside");
    place.ns.deployment("web", 2, &Shape::new().prefers(&place.node));
    place.ns.wait_pods_ready(2);
    place.ns.nodes(["c"]);
    let found = Rc::new(RefCell::new(Vec::new()));
    let step = Step {
        cluster: place.cluster(),
        fails_on: place.other.clone(),
        found: Rc::clone(&found),
    };
    let options = Options {
        names: vec![place.node.clone(), place.other.clone()],
        ..Options::default()
    };
    let run = run(&place, options.clone(), Some(Rc::new(step)), |plan| {
        assert!(!plan.is_empty())
    });
    assert_eq!(run.exit, Exit::Incomplete);
    let nodes: Vec<_> = run
        .nodes
        .iter()
        .map(|node| (node.state, node.reason.as_deref()))
        .collect();
    assert_eq!(
        nodes,
        [
            (NodeState::Drained, None),
            (NodeState::StepFailed, Some("no route to its host"))
        ]
    );
    let mut found = found.take();
    found.sort();
    assert_eq!(found, ["outside-a held: true", "outside-b held: true"]);
    assert!(!scene::is_locked(place.cluster(), &place.node));
    let node = place.cluster().get("v1/Node", "", &place.node).unwrap();
    let managers = node["metadata"]["managedFields"].to_string();
    assert!(managers.contains("kubectl-cni_purge"), "{managers}");
    let events = place.cluster().list("v1/Event", "default", "");
    let mut events = events
        .iter()
        .filter(|event| event["involvedObject"]["name"] == *place.node);
    assert!(events.any(|event| event["reportingComponent"] == AGENT.name));

    let options = Options { yes: true, ..options };
    let exit = connected(&place, async |connection, ui| {
        upkeep_drain::restore(connection, &options, ui).await
    });
    assert_eq!(exit, Exit::Done);
    assert!(!scene::is_cordoned(place.cluster(), &place.node));
}

#[test]
fn run_enforces_the_dry_run_and_the_refusals() {
    let place = Place::new("outside-safe");
    place.ns.pod("bare", &Shape::new().on(&place.node));
    place.ns.wait_pods_ready(1);
    let exit = |dry_run: upkeep::args::DryRun, force: bool| {
        connected(&place, async |connection, ui| {
            let options = Options {
                names: vec![place.node.clone()],
                dry_run,
                allowed: Allowed {
                    force,
                    ..Allowed::default()
                },
                ..Options::default()
            };
            let ran = upkeep_drain::plan(connection, options, ui).await?.run(ui, None).await;
            Ok(ran.map_or_else(|error| error.exit(), |run| run.exit))
        })
    };
    assert_eq!(exit(upkeep::args::DryRun::Client, true), Exit::Done);
    assert_eq!(exit(upkeep::args::DryRun::None, false), Exit::Refused);
    assert!(!place.is_cordoned());
    assert_eq!(place.ns.pods_on(&place.node), ["bare"]);
}

#[test]
fn a_failed_roll_says_which_node_stays_cordoned() {
    let place = Place::new("roll-fails");
    let (ui, printed) = Ui::captured();
    let error = connected(&place, async |connection, _| {
        let roll = Roll {
            connection,
            options: Options {
                names: vec![place.node.clone()],
                ..Options::default()
            },
            reason: "a test".to_owned(),
            pods: None,
            keeps_cordons: false,
        };
        let run = Maintenance::new(&ui, upkeep::args::DryRun::None);
        let step = async |_: &str| Err(upkeep::Error::failed("no route to its host"));
        let work = async { roll.run(run.begin(None).await?.unwrap(), &ui, "not empty", step).await };
        Ok(run.run(work).await.unwrap_err())
    });
    assert_eq!(error.states(), [format!("node/{} stays cordoned", place.node)]);
    assert!(!printed.stderr().contains("stays cordoned"), "{}", printed.stderr());
}
