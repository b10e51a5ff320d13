//! C05 and C15: whether CNI plugins can log in to the API server. It has answered itself, so this is certain.

use std::time::Duration;

use upkeep::{
    hint::{Hints, run, say},
    ui::human_duration,
};

use super::{
    Node, Scene,
    services::{self, check_proxy},
    token::restart,
};
use crate::{
    catalogue::Entry,
    decide::configs::used,
    facts::{Component, Identity, Local, Login, Pod},
    problem::Problem,
    remedy::Remedy,
    topic::Topic,
};

/// Units of ages, in seconds.
const UNITS: [u64; 3] = [86_400, 3600, 60];

/// The identities of the plugins that connect new pods.
fn identities<'a>(scene: &Scene<'a>, local: &'a Local) -> Vec<(&'a Entry, &'a Identity)> {
    let known = local.identities.iter().filter_map(|identity| {
        let entry = scene.catalogue.entry(&identity.cni)?;
        let is_used = used(local).any(|plugin| entry.plugins.contains(&plugin.kind));
        is_used.then_some((entry, identity))
    });
    known.collect()
}

/// C05: the API server refuses the plugin.
pub fn refused(scene: &Scene<'_>, node: &Node<'_>) -> Option<Vec<Problem>> {
    let identities = identities(scene, node.local).into_iter();
    let problems = identities.filter_map(|(entry, identity)| problem(scene, node, entry, identity));
    Some(problems.collect())
}

fn problem(scene: &Scene<'_>, node: &Node<'_>, entry: &Entry, identity: &Identity) -> Option<Problem> {
    let title = &entry.title;
    if identity.login == Login::NotFound && awaits_agent(scene, node) {
        let text: &str = "the Calico plugin lacks the ClusterInformation, which its agent creates when it starts";
        return Some(Problem::new("C05", Topic::AgentFiles, node.name, text).hint("repair the agent first"));
    }
    let needs_token: bool = matches!(identity.login, Login::NoToken(_) | Login::Invalid(_));
    let remedy: Option<Remedy> = scene
        .agents(entry)
        .next()
        .filter(|_| needs_token)
        .map(|agent| Remedy::Restart(agent.clone()));
    let renew = || renew(scene, node, entry);
    let install = || match scene.is_removed(node, entry) {
        true => scene.remedy(entry),
        false => say(format!(
            "apply the manifest of the installed {title} version again: it creates what is missing"
        )),
    };
    let (text, hint) = match &identity.login {
        Login::Unknown | Login::Works => return None,
        Login::NoToken(why) => (
            format!("the {title} plugin has no token: {} {why}", identity.path),
            renew(),
        ),
        Login::Invalid(why) => (
            format!(
                "the API server refuses the token of the {title} plugin: {}",
                reason(node.local.clock, identity.expires, why)
            ),
            renew(),
        ),
        Login::Forbidden(why) => (
            format!("the ServiceAccount of the {title} plugin lacks its ClusterRole: {why}"),
            install(),
        ),
        Login::NotFound => {
            let object = entry.reads.first().map_or("", String::as_str);
            (
                format!("the custom resources of {title} were deleted: its plugin needs {object}"),
                install(),
            )
        }
        Login::Locked => (
            format!("{title} is locked, so its plugin can neither start nor stop pods: datastoreReady is false"),
            run("if no update is running", "calicoctl datastore migrate unlock"),
        ),
    };
    Some(
        Problem::new("C05", Topic::Plugin, node.name, text)
            .hint(hint)
            .repaired_by(remedy),
    )
}

/// Whether the agent of Calico crashes before it has created the objects that its plugin needs. If their definitions are
/// deleted, it is the other way round: that crashes the agent.
fn awaits_agent(scene: &Scene<'_>, node: &Node<'_>) -> bool {
    let crashes = |pod: &Pod| !pod.is_ready && (pod.container.has_exited || pod.container.is_retrying);
    scene.cluster.groups.contains_key("crd.projectcalico.org")
        && scene.pod(node.name, Component::Calico).is_some_and(crashes)
}

/// How to get the files of an agent again, or to live without them.
pub fn renew(scene: &Scene<'_>, node: &Node<'_>, entry: &Entry) -> Hints {
    match scene.agents(entry).next() {
        Some(agent) => restart(agent),
        None if scene.is_removed(node, entry) => scene.remedy(entry),
        None => scene.remedy(entry).prefixed(format!("if {} was removed", entry.title)),
    }
}

/// Why a token is invalid.
fn reason(clock: i64, expires: Option<i64>, said: &str) -> String {
    match expires {
        Some(expires) if clock > expires => format!("it expired {} ago", about(clock.abs_diff(expires))),
        _ if said.is_empty() => "its ServiceAccount was deleted, or the keys of the cluster have changed".to_owned(),
        _ => said.to_owned(),
    }
}

/// An age with one unit, so that nodes with about the same age share a finding.
fn about(seconds: u64) -> String {
    let unit = UNITS.into_iter().find(|unit| seconds >= *unit).unwrap_or(1);
    human_duration(Duration::from_secs(seconds - seconds % unit))
}

/// C15: the node cannot connect to the address of the API server that its plugin uses. [`super::services`] can know why.
pub fn unreachable(scene: &Scene<'_>, node: &Node<'_>) -> Option<Problem> {
    let mut identities = identities(scene, node.local).into_iter();
    let (entry, identity, why) = identities.find_map(|(entry, identity)| {
        let why = identity.no_connection.as_ref()?;
        Some((entry, identity, why))
    })?;
    let is_new = services::rules(scene, node).is_none();
    is_new.then(|| {
        let text = format!(
            "the {} plugin cannot connect to the Service kubernetes at {}: {why}",
            entry.title, identity.server
        );
        Problem::new("C15", Topic::ServiceRules, node.name, text).hint(check_proxy(node.name))
    })
}

#[cfg(test)]
mod tests {
    use super::{
        super::testing::{Case, agent, table, with_calico},
        *,
    };
    use crate::facts::Backend;

    const CLOCK: i64 = 1_800_000_000;

    fn case(identity: Identity) -> Case {
        let mut local = with_calico();
        local.clock = CLOCK;
        local.identities = vec![Identity {
            cni: "calico".to_owned(),
            path: "/etc/cni/net.d/calico-kubeconfig".to_owned(),
            server: "https://10.96.0.1:443".to_owned(),
            ..identity
        }];
        Case::of(local)
    }

    fn said(login: Login) -> Vec<String> {
        let found = case(Identity {
            login,
            ..Identity::default()
        });
        let found = found.found("C05").into_iter();
        found
            .map(|finding| finding.evidence.replace("node node1: ", ""))
            .collect()
    }

    #[test]
    fn c05_answers_of_the_api_server_are_told_apart() {
        let message = "User \"system:serviceaccount:kube-system:calico-cni-plugin\" cannot get resource";
        let cases = [
            (
                Login::NoToken("does not exist"),
                "the Calico plugin has no token: /etc/cni/net.d/calico-kubeconfig does not exist",
            ),
            (
                Login::Invalid("service account token has been invalidated".to_owned()),
                "the API server refuses the token of the Calico plugin: service account token has been invalidated",
            ),
            (
                Login::Forbidden(message.to_owned()),
                "the ServiceAccount of the Calico plugin lacks its ClusterRole: User \
                 \"system:serviceaccount:kube-system:calico-cni-plugin\" cannot get resource",
            ),
            (
                Login::NotFound,
                "the custom resources of Calico were deleted: its plugin needs \
                 /apis/crd.projectcalico.org/v1/clusterinformations/default",
            ),
            (
                Login::Locked,
                "Calico is locked, so its plugin can neither start nor stop pods: datastoreReady is false",
            ),
        ];
        for (login, evidence) in cases {
            assert_eq!(said(login), [evidence]);
        }
        assert!(said(Login::Works).is_empty());
        assert!(said(Login::Unknown).is_empty());
    }

    #[test]
    fn c05_an_expired_token() {
        let mut case = case(Identity {
            login: Login::Invalid(String::new()),
            expires: Some(CLOCK - 3 * 86_400 - 5_000),
            ..Identity::default()
        });
        let found = case.found("C05");
        assert_eq!(
            found[0].evidence,
            "node node1: the API server refuses the token of the Calico plugin: it expired 3d ago"
        );
        let hint = "to remove the rest of Calico: 'kubectl cni-purge calico --nodes-only'; to keep Calico, install the same \
                    version again";
        assert_eq!(found[0].hints.to_string(), hint);
        case.cluster.agents = vec![agent("calico-node")];
        let hint = "run 'kubectl rollout restart -n kube-system daemonset/calico-node'";
        assert_eq!(case.found("C05")[0].hints.to_string(), hint);
    }

    /// Another CNI connects new pods.
    #[test]
    fn c05_an_unused_token() {
        let mut local = with_calico();
        local.identities = vec![Identity {
            cni: "multus".to_owned(),
            login: Login::NotFound,
            ..Identity::default()
        }];
        assert!(Case::of(local).found("C05").is_empty());
    }

    #[test]
    fn c15_a_node_without_a_connection() {
        let with = |why: Option<&str>| Identity {
            no_connection: why.map(str::to_owned),
            ..Identity::default()
        };
        let mut broken = case(with(Some("Connection refused")));
        let found = broken.found("C15");
        assert_eq!(
            found[0].evidence,
            "node node1: the Calico plugin cannot connect to the Service kubernetes at https://10.96.0.1:443: Connection \
             refused"
        );
        assert!(case(with(None)).found("C15").is_empty());
        // The missing rules of kube-proxy are the reason.
        if let Ok(local) = &mut broken.machines[0].local {
            local.tables = vec![table(Backend::Nft, "nat", &[":cali-PREROUTING -"])];
        }
        let found = broken.found("C15");
        assert_eq!(found.len(), 1);
        assert!(found[0].evidence.ends_with("its chain KUBE-SERVICES"));
    }
}
