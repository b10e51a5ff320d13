//! The way through the API server, which needs only a kubeconfig.

use std::time::Instant;

use jiff::Timestamp;
use kube::Api;
use upkeep::{
    client::Connection,
    hint::{Hints, run, say},
};

use super::{FORWARDED_REQUEST, MAX_PODS, last_look};
use crate::{
    decide::{ROLE, ssh_command},
    facts::{AccessError, Facts, LastLook, NO_PODS},
    gather::{Clients, Collector, kubernetes},
};

/// Where kubectl connects to without a kubeconfig.
pub const NO_KUBECONFIG: &str = "http://localhost:8080";
/// The next step if that address does not answer.
pub const NAME_A_KUBECONFIG: &str = "no kubeconfig names a server; set KUBECONFIG or add --kubeconfig=FILE";

/// Whether no kubeconfig has chosen this server.
pub fn is_default(server: &str) -> bool {
    server.trim_end_matches('/') == NO_KUBECONFIG
}

/// Reads the pods and the nodes, and queries all members.
pub async fn facts(connection: &Connection, mut collector: Collector, clock: Instant) -> (Facts, Clients) {
    let began = Timestamp::now();
    let kubernetes = match kubernetes::read(connection).await {
        Ok(kubernetes) => kubernetes,
        Err(error) => {
            let last = last_look::load(&connection.server);
            let facts = Facts {
                began,
                access_errors: vec![AccessError {
                    reason: reason(connection, &error),
                    hint: hint(&connection.server, &error, last.as_ref(), began),
                }],
                ..Facts::default()
            };
            return (facts, Clients::new());
        }
    };
    last_look::save(&connection.server, &kubernetes, began);
    let total = collector.limits.total;
    collector.limits.total = total.saturating_sub(clock.elapsed());
    // Leave time for the second sample, which shows whether a member that does not answer is alive.
    let window = Some(collector.limits.window).filter(|window| collector.limits.total > *window * 2);
    let most = (collector.limits.total - window.unwrap_or_default()) * 4 / 5;
    let least = collector.limits.request / 2;
    collector.limits.request = (total * FORWARDED_REQUEST / 100).min(most).max(least);
    let pods = Api::namespaced(connection.client.clone(), kubernetes::NAMESPACE);
    let targets = kubernetes
        .pods
        .iter()
        .take(MAX_PODS)
        .flat_map(|pod| collector.forwarded(&pods, pod));
    let (mut facts, clients) = collector.collect(targets.collect()).await;
    let left = if collector.for_operation {
        total
    } else {
        total.saturating_sub(clock.elapsed())
    };
    kubernetes::exec::fill(&pods, &kubernetes, &mut facts, left, collector.for_operation).await;
    (facts.began, facts.kubernetes) = (began, Some(kubernetes));
    (facts, clients)
}

/// Why there is no list of pods.
pub fn reason(connection: &Connection, error: &kube::Error) -> String {
    format!("{NO_PODS}{}", connection.explain(error))
}

/// An API server whose etcd has no quorum returns timeouts or Forbidden.
fn hint(server: &str, error: &kube::Error, last: Option<&LastLook>, now: Timestamp) -> Hints {
    let step: Hints = match last {
        Some(last) => say(format!(
            "re-run with --ssh --sudo, which connects to {} (seen {} ago)",
            last.names(),
            last.age(now)
        )),
        None if is_default(server) => {
            return say(NAME_A_KUBECONFIG).and(run("on a control plane node", ssh_command(&[])));
        }
        None => run("to try the host of the API server", ssh_command(&[]))
            .and("behind a load balancer, add --ssh-host=NODE=ADDRESS for each control plane node"),
    };
    let by_ssh: Hints = say("if etcd has no quorum, the API server fails like this, so query etcd by SSH").and(step);
    match upkeep::error::status(error).is_some_and(|status| status.code == 403) {
        true => say(ROLE).and(by_ssh),
        false => by_ssh,
    }
}
