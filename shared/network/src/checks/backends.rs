//! C03 and C21: the back ends of iptables.

use std::{borrow::Cow, collections::BTreeSet};

use upkeep::{
    finding::Severity,
    hint::{on_node, run, say},
};

use super::{Node, Scene, steps};
use crate::{
    catalogue::Entry,
    facts::{Agent, Backend, Local, Rule},
    problem::Problem,
    remedy::{Remedy, Setting},
    topic::Topic,
};

/// Chains of the kubelet and kube-proxy.
const KUBERNETES: [&str; 4] = [
    "KUBE-IPTABLES-HINT",
    "KUBE-KUBELET-CANARY",
    "KUBE-PROXY-CANARY",
    "KUBE-SERVICES",
];

fn name(backend: Backend) -> &'static str {
    match backend {
        Backend::Legacy => "iptables-legacy",
        Backend::Nft => "iptables-nft",
    }
}

/// The back ends that have such a chain.
fn backends(local: &Local, is_own: impl Fn(&str) -> bool) -> Vec<Backend> {
    let tables = local.tables.iter();
    let with_own = tables.filter(|table| table.chains.iter().any(|chain| is_own(&chain.name)));
    let found: BTreeSet<Backend> = with_own.map(|table| table.id.backend).collect();
    found.into_iter().collect()
}

/// C03: programs use different back ends, or one has left rules in the other back end. The kernel applies all of them.
pub fn mixed(scene: &Scene<'_>, node: &Node<'_>) -> Option<Vec<Problem>> {
    let kubernetes: Vec<Backend> = backends(node.local, |chain| KUBERNETES.contains(&chain));
    let mut problems: Vec<Problem> = Vec::new();
    for entry in scene.catalogue.cnis() {
        let own: Vec<Backend> = backends(node.local, |chain| {
            entry.chains.iter().any(|pattern| pattern.matches(chain))
        });
        let problem: Problem = match (own.as_slice(), kubernetes.as_slice()) {
            _ if scene.is_removed(node, entry) => continue,
            ([_, _], _) => in_both(node.name, &entry.title),
            ([own], [other]) if own != other => different(scene, node.name, entry, *own, *other),
            _ => continue,
        };
        // Only Calico has a setting for it.
        let agent: Option<&Agent> = scene.agents(entry).next().filter(|_| entry.name == "calico");
        let remedy = agent
            .zip(common(scene))
            .map(|(agent, common)| Remedy::Set(agent.clone(), Setting::Backend(common)));
        problems.push(problem.repaired_by(remedy));
    }
    problems.extend((kubernetes.len() > 1).then(|| in_both(node.name, "Kubernetes")));
    Some(problems)
}

/// The back end that Kubernetes uses on every node: a setting of a CNI applies to all.
fn common(scene: &Scene<'_>) -> Option<Backend> {
    let nodes = scene.cluster.nodes.iter().filter(|node| !node.is_without_linux);
    let mut each = nodes.map(|node| Some(backends(scene.local(&node.name)?, |chain| KUBERNETES.contains(&chain))));
    let first = each.next()??;
    (first.len() == 1 && each.all(|other| other.as_ref() == Some(&first))).then(|| first[0])
}

fn in_both(node: &str, title: &str) -> Problem {
    let text = format!("rules of {title} are in iptables-legacy and in iptables-nft, and some of them are old");
    let hint = run("empty the node", steps::evacuate(node)).and("then restart it: only the current rules come back");
    Problem::new("C03", Topic::Backends, node, text)
        .severity(Severity::Warning)
        .hint(hint)
}

fn different(scene: &Scene<'_>, node: &str, entry: &Entry, own: Backend, other: Backend) -> Problem {
    let text = format!(
        "{} uses {}, but Kubernetes uses {}",
        entry.title,
        name(own),
        name(other)
    );
    let value = match other {
        Backend::Legacy => "Legacy",
        Backend::Nft => "NFT",
    };
    let mut agents = scene.agents(entry);
    let fixed = agents.find(|agent| agent.env.contains_key("FELIX_IPTABLESBACKEND"));
    let hint = match fixed {
        // The environment takes precedence over the FelixConfiguration.
        Some(agent) => run("", steps::set_env(agent, &format!("FELIX_IPTABLESBACKEND={value}"))),
        None if entry.name == "calico" => steps::patch_felix("iptablesBackend", value),
        None => say(format!("configure both for {}, then restart the node", name(other))),
    };
    Problem::new("C03", Topic::Backends, node, text)
        .severity(Severity::Warning)
        .hint(hint)
}

/// C03: Calico uses iptables, but kube-proxy uses nftables.
pub fn nftables(scene: &Scene<'_>, node: &Node<'_>) -> Option<Problem> {
    let local = node.local;
    let calico = scene.catalogue.entry("calico")?;
    let has_table = |name: &str| local.nft.iter().any(|table| table.name == name);
    let is_calico = |chain: &str| calico.chains.iter().any(|pattern| pattern.matches(chain));
    let is_mixed = has_table("kube-proxy")
        && !has_table("calico")
        && backends(local, |chain| chain == "KUBE-SERVICES").is_empty()
        && !backends(local, is_calico).is_empty()
        && !scene.is_removed(node, calico);
    is_mixed.then(|| {
        let text = "kube-proxy uses nftables, but Calico uses iptables";
        let hint = steps::patch_felix("nftablesMode", "Enabled");
        Problem::new("C03", Topic::Backends, node.name, text)
            .severity(Severity::Warning)
            .hint(hint)
    })
}

/// C21: an old version of iptables has removed the condition of a rule that drops packets.
pub fn damaged(_: &Scene<'_>, node: &Node<'_>) -> Option<Problem> {
    let mut rules = node.local.tables.iter().flat_map(|table| &table.rules);
    let is_damaged = rules.any(|rule| rule.chain == "KUBE-FIREWALL" && drops_everything(rule));
    is_damaged.then(|| {
        let text = "the chain KUBE-FIREWALL drops all packets: an old version of iptables has rewritten its rules";
        let hint = say("update iptables on the node")
            .and(on_node(node.name, "systemctl restart kubelet").prefixed("or to restart the kubelet"));
        Problem::new("C21", Topic::Firewall, node.name, text).hint(hint)
    })
}

/// Whether a rule has no condition. A comment is none.
fn drops_everything(rule: &Rule) -> bool {
    let args: Vec<String> = rule.args().map(Cow::into_owned).collect();
    let mut rest = args.as_slice();
    while let [option, value, after @ ..] = rest {
        match (option.as_str(), value.as_str()) {
            ("-j", "DROP") | ("-m", "comment") | ("--comment", _) => rest = after,
            _ => return false,
        }
    }
    rest.is_empty() && rule.target().as_deref() == Some("DROP")
}

#[cfg(test)]
mod tests {
    use super::{
        super::testing::{Case, agent, table, with_calico},
        *,
    };
    use crate::facts::NftTable;

    fn found(id: &str, local: Local) -> Vec<(String, Option<String>)> {
        let mut case = Case::of(local);
        case.cluster.agents = vec![agent("calico-node")];
        let found = case.found(id).into_iter();
        found
            .map(|finding| {
                (
                    finding.evidence,
                    Some(finding.hints.to_string()).filter(|text| !text.is_empty()),
                )
            })
            .collect()
    }

    fn with_tables(tables: Vec<crate::facts::Table>) -> Local {
        Local {
            tables,
            ..with_calico()
        }
    }

    #[test]
    fn c03_calico_and_kubernetes_use_different_back_ends() {
        let kubernetes = table(Backend::Nft, "mangle", &[":KUBE-IPTABLES-HINT -"]);
        let calico = |backend| table(backend, "filter", &[":cali-FORWARD -"]);
        let found_one = found("C03", with_tables(vec![calico(Backend::Legacy), kubernetes.clone()]));
        assert_eq!(
            found_one[0].0,
            "node node1: Calico uses iptables-legacy, but Kubernetes uses iptables-nft"
        );
        assert!(
            found_one[0]
                .1
                .as_deref()
                .is_some_and(|hint| hint.contains("{iptablesBackend: NFT}"))
        );
        let both = with_tables(vec![calico(Backend::Legacy), calico(Backend::Nft), kubernetes.clone()]);
        assert!(
            found("C03", both)[0]
                .0
                .contains("rules of Calico are in iptables-legacy and in iptables-nft")
        );
        assert!(found("C03", with_tables(vec![calico(Backend::Nft), kubernetes])).is_empty());
    }

    #[test]
    fn c03_kube_proxy_uses_nftables() {
        let mut local = with_tables(vec![table(Backend::Nft, "filter", &[":cali-FORWARD -"])]);
        let nft = |name: &str| NftTable {
            family: "ip".to_owned(),
            name: name.to_owned(),
            chains: Vec::new(),
        };
        local.nft = vec![nft("kube-proxy")];
        assert_eq!(
            found("C03", local.clone())[0].0,
            "node node1: kube-proxy uses nftables, but Calico uses iptables"
        );
        local.nft.push(nft("calico"));
        assert!(found("C03", local).is_empty());
    }

    #[test]
    fn c21_a_rule_without_its_mark() {
        let firewall = |rule: &str| with_tables(vec![table(Backend::Nft, "filter", &[":KUBE-FIREWALL -", rule])]);
        let damaged = "-A KUBE-FIREWALL -m comment --comment dropping-marked-packets -j DROP";
        assert!(
            found("C21", firewall(damaged))[0]
                .0
                .contains("KUBE-FIREWALL drops all packets")
        );
        for good in [
            "-A KUBE-FIREWALL -m comment --comment x -m mark --mark 0x8000/0x8000 -j DROP",
            "-A KUBE-FIREWALL ! -s 127.0.0.0/8 -d 127.0.0.0/8 -j DROP",
            "-A KUBE-FIREWALL -j RETURN",
        ] {
            assert!(found("C21", firewall(good)).is_empty(), "{good}");
        }
    }
}
