//! C05: the token of the Calico plugin. Without a valid one, no pod starts or stops. Calico renews it every few hours.

use std::time::Duration;

use upkeep::{
    finding::Severity,
    hint::{Hints, run},
    ui::human_duration,
};

use super::{Node, Scene, steps, versions::version};
use crate::{
    decide::configs::current,
    facts::{Agent, Login},
    problem::Problem,
    remedy::Remedy,
    topic::Topic,
};

/// The token is in this file, beside the CNI configurations.
const FILE: &str = "calico-kubeconfig";
/// Calico requests a token for this time, in seconds.
const VALIDITY: i64 = 24 * 3600;

/// The agent that renews the token.
fn agent<'a>(scene: &Scene<'a>) -> Option<&'a Agent> {
    let calico = scene.catalogue.entry("calico")?;
    scene.agents(calico).next()
}

/// The releases of an agent, from the tags of its images. `name` is in their names.
pub fn releases<'a>(agent: &'a Agent, name: &'a str) -> impl Iterator<Item = [u64; 3]> + 'a {
    let images = agent.images.iter().filter(move |image| image.contains(name));
    let tags = images.filter_map(|image| image.rsplit('/').next()?.split_once(':'));
    tags.filter_map(|(_, tag)| version(tag))
}

fn release(agent: &Agent) -> Option<[u64; 3]> {
    releases(agent, "calico").next()
}

/// Since 3.23.2 and 3.24.0, the token does not belong to a pod.
fn is_renewed(release: [u64; 3]) -> bool {
    release >= [3, 23, 2]
}

/// The command that restarts an agent. It then creates its files and tokens again.
pub fn restart(agent: &Agent) -> Hints {
    steps::rollout(&agent.namespace, &agent.name)
}

/// C05: the token has expired, or its file is older than the token can be. [`super::login`] has better proof.
pub fn expired(scene: &Scene<'_>, node: &Node<'_>) -> Option<Problem> {
    let agent: &Agent = agent(scene).filter(|agent| release(agent).is_some_and(is_renewed))?;
    let local = node.local;
    let plugins = &current(local)?.plugins;
    let file = local.files.get(&format!("{}/{FILE}", local.runtime.config_folder))?;
    let age = local.clock.saturating_sub(file.modified);
    let mut identities = local.identities.iter();
    let identity = identities.find(|identity| identity.cni == "calico");
    if identity.is_some_and(|identity| identity.login != Login::Unknown) {
        return None;
    }
    let is_old = match identity.and_then(|identity| identity.expires) {
        Some(expires) => local.clock > expires,
        None => age > VALIDITY,
    };
    let is_expired = local.clock > 0 && is_old && plugins.iter().any(|plugin| plugin.kind == "calico");
    is_expired.then(|| {
        let age = human_duration(Duration::from_secs(age.unsigned_abs()));
        let text = format!("the token of the Calico plugin has expired: Calico renewed it {age} ago");
        Problem::new("C05", Topic::Plugin, node.name, text)
            .hint(restart(agent))
            .repaired_by(Some(Remedy::Restart(agent.clone())))
    })
}

/// C05: nobody renews the token.
pub(crate) fn not_renewed(scene: &Scene<'_>) -> Vec<Problem> {
    let Some(agent) = agent(scene).filter(|agent| agent.config_folder.is_some()) else {
        return Vec::new();
    };
    let name = format!("DaemonSet {}/{}", agent.namespace, agent.name);
    if agent.env.get("CALICO_MANAGE_CNI").is_some_and(|value| value == "false") {
        let text = format!("{name} does not renew the token of its plugin, which is valid for 24 hours");
        let hint = steps::set_env(agent, "CALICO_MANAGE_CNI=true");
        vec![
            Problem::of_cluster("C05", Topic::Other, text)
                .severity(Severity::Warning)
                .hint(run("", hint)),
        ]
    } else if let Some(release) = release(agent).filter(|release| !is_renewed(*release)) {
        let [major, minor, patch] = release;
        let text = format!(
            "{name} runs Calico {major}.{minor}.{patch}: if one of its pods is deleted, pods on that node cannot stop"
        );
        vec![
            Problem::of_cluster("C05", Topic::Other, text)
                .severity(Severity::Info)
                .hint("update Calico to 3.26 or later"),
        ]
    } else {
        Vec::new()
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::{
        super::testing::{Case, agent, with_calico},
        *,
    };
    use crate::facts::{File, Identity};

    fn case(age: i64, image: &str) -> Case {
        let mut local = with_calico();
        local.clock = 1_800_000_000;
        let file = File {
            modified: local.clock - age,
            ..File::default()
        };
        local.files.insert(format!("/etc/cni/net.d/{FILE}"), file);
        let mut case = Case::of(local);
        let mut calico = agent("calico-node");
        calico.images = vec![image.to_owned()];
        case.cluster.agents = vec![calico];
        case
    }

    #[test]
    fn c05_an_old_token() {
        let found = case(3 * 86_400, "docker.io/calico/node:v3.28.0").found("C05");
        assert_eq!(
            (found[0].severity, found[0].evidence.as_str()),
            (
                Severity::Critical,
                "node node1: the token of the Calico plugin has expired: Calico renewed it 3d ago"
            )
        );
        assert_eq!(
            found[0].hints.to_string(),
            "run 'kubectl rollout restart -n kube-system daemonset/calico-node'"
        );
        assert!(case(3_600, "docker.io/calico/node:v3.28.0").found("C05").is_empty());
        // An image without a tag does not tell how long its tokens are valid.
        assert!(
            case(3 * 86_400, "registry:5000/calico/node@sha256:0")
                .found("C05")
                .is_empty()
        );
    }

    #[test]
    fn c05_the_token_and_the_api_server_know_it_better() {
        let found = |age: i64, expires_in: i64, login: Login| {
            let mut case = case(age, "docker.io/calico/node:v3.28.0");
            let local = case.machines[0].local.as_mut().unwrap();
            local.identities = vec![Identity {
                cni: "calico".to_owned(),
                expires: Some(local.clock + expires_in),
                login,
                ..Identity::default()
            }];
            case.found("C05").len()
        };
        assert_eq!(found(3 * 86_400, 60, Login::Unknown), 0);
        assert_eq!(found(3 * 86_400, -60, Login::Works), 0);
        assert_eq!(found(60, -60, Login::Unknown), 1);
    }

    #[test]
    fn c05_nobody_renews_the_token() {
        let mut manual = case(60, "quay.io/calico/node:v3.28.0");
        let env = &mut manual.cluster.agents[0].env;
        env.insert("CALICO_MANAGE_CNI".to_owned(), "false".to_owned());
        assert_eq!(manual.found("C05")[0].severity, Severity::Warning);
        let old = case(3 * 86_400, "quay.io/calico/node:v3.22.1").found("C05");
        assert_eq!((old.len(), old[0].severity), (1, Severity::Info));
        assert!(old[0].evidence.contains("runs Calico 3.22.1"));
    }
}
