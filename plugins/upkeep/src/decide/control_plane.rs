//! The API server, and the other components of the control plane.

use std::{collections::BTreeMap, time::Duration};

use upkeep::{
    error::Unreached,
    finding::Finding,
    hint::{Hints, run, say},
    tls::Why,
    ui::{command, human_duration, list},
};
use upkeep_etcd::ssh_command;
use upkeep_node::health::Link;

use super::{
    Area, Draft, NAMED,
    draft::Cause,
    etcd::rebooted_servers,
    machines::is_explained,
    pods::{self, PodState},
};
use crate::facts::{ApiServer, Facts, Objects, Pod};

/// In seconds. A leader renews its Lease every 2, and another one takes over after 15.
const LEADERLESS: i64 = 60;

pub fn check(draft: &mut Draft<'_>) {
    let facts: &Facts = draft.facts;
    let hints: Hints = draft.on_machines(run(
        "to examine the control plane further, and repair what a command can",
        ssh_command(&["recover"]),
    ));
    api_server(draft, &hints);
    if facts.api_server.is_down() {
        return draft.summarize(Area::ControlPlane, "kubectl cannot use the API server");
    }
    let Some(objects) = draft.objects(Area::ControlPlane, &["pods", "the Leases of the controllers"]) else {
        return;
    };
    behind_etcd(draft);
    static_pods(draft, objects, &hints);
    leaders(draft, objects, &hints);
    let servers: Vec<&Pod> = objects
        .pods
        .iter()
        .filter(|pod| pod.component() == Some("kube-apiserver"))
        .collect();
    let ready: usize = servers.iter().filter(|pod| pod.is_ready).count();
    let summary: String = match (&facts.api_server, servers.len()) {
        (ApiServer::Ready, 0 | 1) => "the API server is ready".to_owned(),
        (_, 0 | 1) => "the API server answers".to_owned(),
        (_, all) => format!("{ready} of {all} API servers are ready"),
    };
    let is_reassuring: bool = matches!(facts.api_server, ApiServer::Ready) && ready == servers.len();
    match is_reassuring && draft.has_problem_in(Area::ControlPlane) {
        true => draft.summarize(Area::ControlPlane, format!("{summary}, but not all components work")),
        false => draft.summarize(Area::ControlPlane, summary),
    }
}

fn api_server(draft: &mut Draft<'_>, on_machines: &Hints) {
    let server: &str = &draft.facts.server;
    let finding = |id: &'static str, text: &str| Finding::critical(id, format!("the API server at {server} {text}"));
    let in_kubeconfig = |advice: &str| {
        run(
            format!("{advice}; to see your kubeconfig"),
            command("kubectl config view --minify", []),
        )
    };
    let finding: Finding = match &draft.facts.api_server {
        ApiServer::Ready | ApiServer::Answers => return,
        ApiServer::Unnamed => Finding::critical("no-kubeconfig", "no kubeconfig names a cluster")
            .hint(say("set KUBECONFIG, or add --kubeconfig=FILE")),
        ApiServer::RejectsLogin(None) => finding("login-rejected", "rejects your login").hint(in_kubeconfig(
            "your credentials have expired or belong to another cluster, so get new ones",
        )),
        ApiServer::RejectsLogin(Some(day)) => finding(
            "login-expired",
            &format!("rejects your client certificate, which expired on {day}"),
        ),
        ApiServer::Unready(checks) if checks.is_empty() => finding("api-unready", "answers only with an error"),
        ApiServer::Unready(checks) => finding(
            "api-unready",
            &format!("is not ready, because these checks fail: {}", list(checks, NAMED)),
        ),
        ApiServer::Unreached(Unreached::NoSuchHost, _) => finding("api-name", "has a name that does not resolve")
            .hint(in_kubeconfig("check the name, your VPN and your DNS")),
        ApiServer::Unreached(Unreached::Refused, _) => finding("api-refused", "refuses the connection"),
        ApiServer::Unreached(Unreached::Certificate(Why::Expired), _) => {
            finding("api-certificate", "has an expired certificate")
        }
        ApiServer::Unreached(Unreached::Certificate(_), error) => Finding {
            details: vec![error.to_string()],
            ..finding(
                "api-certificate",
                "has a certificate that your kubeconfig does not accept",
            )
            .hint(in_kubeconfig("check the server, its CA and your clock"))
        },
        // A slow server is not a dead one.
        ApiServer::Unreached(Unreached::Timeout, error) if draft.of_control_plane.is_none() => {
            let reason: String = format!("the API server at {server} has timed out: {error}");
            return draft.miss(Area::ControlPlane, reason, on_machines);
        }
        ApiServer::Unreached(_, error) => Finding {
            details: vec![error.to_string()],
            ..finding("api-unreachable", "cannot be reached")
        },
    };
    // A fault on a machine explains only what has no step on the side of the user.
    let finding: Finding = match finding.hints.is_empty() {
        true => Finding {
            cause: draft.of_control_plane,
            ..finding.hint(on_machines)
        },
        false => finding,
    };
    draft.add(Area::ControlPlane, finding, Hints::default());
}

/// The static pods of a node can still be shown as Ready, because its kubelet reports through its own API server.
fn behind_etcd(draft: &mut Draft<'_>) {
    let facts: &Facts = draft.facts;
    for (machine, diagnosis) in facts.diagnoses() {
        let fault = diagnosis.fault.as_ref().filter(|fault| fault.link != Link::PodNetwork);
        let fault = fault.filter(|fault| draft.of_control_plane.is_some() && is_explained(facts, machine, fault));
        if let Some(fault) = fault {
            add(draft, Area::ControlPlane, fault.finding(&machine.node));
        }
    }
}

fn static_pods<'a>(draft: &mut Draft<'a>, objects: &'a Objects, hints: &Hints) {
    let mut failing: BTreeMap<(&str, bool), Vec<&str>> = BTreeMap::new();
    for (component, pod) in objects.pods.iter().filter_map(|pod| Some((pod.component()?, pod))) {
        draft.covered.insert(&pod.object.uid);
        match pods::state(pod, draft) {
            PodState::Troubled(_) => failing
                .entry((component, pod.is_ready && !draft.silent.contains(&pod.node)))
                .or_default()
                .push(&pod.node),
            PodState::Starting => draft.is_starting(Area::ControlPlane),
            PodState::Ready | PodState::Inactive => {}
        }
    }
    for ((component, is_ready), nodes) in failing {
        let state: &str = if is_ready { "keeps restarting" } else { "is not Ready" };
        let evidence: String = format!("{component} {state} on {}", list(&nodes, NAMED));
        let area: Area = if component == "etcd" {
            Area::Etcd
        } else {
            Area::ControlPlane
        };
        add(
            draft,
            area,
            Finding::critical("component-not-ready", evidence)
                .about_nodes(nodes)
                .hint(hints),
        );
    }
}

fn leaders(draft: &mut Draft<'_>, objects: &Objects, hints: &Hints) {
    for (name, renewed) in &objects.leaders {
        let age: i64 = draft.facts.age(*renewed);
        if age > LEADERLESS && !rebooted_servers(draft).is_empty() && draft.of_control_plane.is_none() {
            draft.is_starting(Area::ControlPlane);
        } else if age > LEADERLESS {
            let time: String = human_duration(Duration::from_secs(age.unsigned_abs()));
            let evidence: String = format!("no {name} has been working for {time}");
            add(
                draft,
                Area::ControlPlane,
                Finding::critical("no-leader", evidence).hint(hints),
            );
        }
    }
}

/// The components depend on each other, so the first problem explains the later ones.
fn add(draft: &mut Draft<'_>, area: Area, finding: Finding) {
    let cause: Option<Cause> = draft.of_control_plane;
    draft.of_control_plane = Some(draft.add(area, Finding { cause, ..finding }, Hints::default()));
}
