//! C19: rules for host ports of pods that no longer exist. They take the connections of newer pods with the same port.

use std::{borrow::Cow, collections::BTreeSet};

use upkeep::{finding::Severity, hint::on_node, ui::list};

use super::{Node, Scene};
use crate::{
    decide::{Claim, Item, claim, plan},
    facts::{Local, Rule},
    problem::Problem,
    remedy::Remedy,
    topic::Topic,
};

/// The chain of the portmap plugin. Its rules jump to one chain for each pod.
const CHAIN: &str = "CNI-HOSTPORT-DNAT";
/// How many ports a finding names.
const SHOWN: usize = 5;

/// C19: see above.
pub fn dead(scene: &Scene<'_>, node: &Node<'_>) -> Option<Problem> {
    let local = node.local;
    // Without an answer of the runtime, all sandboxes seem to be missing.
    if local.runtime.version.is_empty() || local.runtime.sandboxes.is_empty() {
        return None;
    }
    let rules = local.tables.iter().flat_map(|table| &table.rules);
    let dead = rules.filter(|rule| rule.chain == CHAIN && is_dead(scene, local, rule));
    let ports = dead.filter_map(|rule| rule.option("--dports").or_else(|| rule.option("--dport")));
    let ports: Vec<Cow<'_, str>> = ports.collect();
    let ports: BTreeSet<&str> = ports.iter().flat_map(|ports| ports.split(',')).collect();
    (!ports.is_empty()).then(|| {
        let text = format!(
            "connections to host ports of removed pods still go to their old addresses: {}",
            list(&ports, SHOWN)
        );
        let hint =
            on_node(node.name, format!("iptables -t nat -L {CHAIN} -n --line-numbers")).prefixed("to see the rules");
        Problem::new("C19", Topic::Other, node.name, text)
            .severity(Severity::Warning)
            .hint(hint)
            .repaired_by(Some(delete_rules(scene, local, &list(&ports, SHOWN))))
    })
}

/// There is no undo: a rule that leads to no pod does only harm.
fn delete_rules(scene: &Scene<'_>, local: &Local, ports: &str) -> Remedy {
    let mut items: Vec<Item> = Vec::new();
    for table in &local.tables {
        for rule in table
            .rules
            .iter()
            .filter(|rule| rule.chain == CHAIN && is_dead(scene, local, rule))
        {
            items.push(Item::Rule(table.id.clone(), rule.clone()));
            items.extend(
                rule.target()
                    .filter(|chain| chain.starts_with("CNI-DN-"))
                    .map(|chain| Item::Chain(table.id.clone(), chain.into_owned())),
            );
        }
    }
    let claims: Vec<Claim> = items
        .into_iter()
        .map(|item| Claim {
            cni: "portmap".to_owned(),
            item,
        })
        .collect();
    let plan = plan::rules(
        &claim::Context::new(local, scene.cluster, scene.catalogue),
        &Vec::from_iter(&claims),
    );
    Remedy::OnNode {
        text: format!("delete the rules of removed pods for the host ports {ports}"),
        batches: [plan.switch_off, plan.remove].concat(),
        undo: Vec::new(),
    }
}

/// Whether the sandbox in the comment does not exist: `dnat name: "k8s-pod-network" id: "0123"`. Containers of Podman and
/// nerdctl have such rules too, but not in a network of a CNI.
fn is_dead(scene: &Scene<'_>, local: &Local, rule: &Rule) -> bool {
    let mut found = rule.comments().filter_map(|comment| {
        let (network, rest) = comment.strip_prefix("dnat name: \"")?.split_once("\" id: \"")?;
        Some((network.to_owned(), rest.strip_suffix('"')?.to_owned()))
    });
    found.next().is_some_and(|(network, id)| {
        let mut cnis = scene.catalogue.cnis().flat_map(|entry| &entry.networks);
        let mut sandboxes = local.runtime.sandboxes.iter();
        cnis.any(|own| *own == network) && !sandboxes.any(|sandbox| sandbox.id == id)
    })
}

#[cfg(test)]
mod tests {
    use super::{
        super::testing::{Case, sandbox, table, with_calico},
        *,
    };
    use crate::facts::Backend;

    fn with_rule(network: &str, id: &str) -> Local {
        let mut local = with_calico();
        local.runtime.sandboxes = vec![sandbox("s1")];
        let mut nat = table(Backend::Nft, "nat", &[":CNI-HOSTPORT-DNAT -"]);
        let comment = format!(r#""dnat name: \"{network}\" id: \"{id}\"""#);
        let spec = format!("-p tcp -m comment --comment {comment} -m multiport --dports 80,443");
        nat.rules.push(Rule {
            chain: CHAIN.to_owned(),
            spec: spec.into_bytes(),
        });
        local.tables = vec![nat];
        local
    }

    #[test]
    fn c19_a_rule_of_a_removed_pod() {
        let found = Case::of(with_rule("k8s-pod-network", "s2")).found("C19");
        assert!(found[0].evidence.ends_with("still go to their old addresses: 443, 80"));
        assert!(Case::of(with_rule("k8s-pod-network", "s1")).found("C19").is_empty());
        assert!(Case::of(with_rule("podman", "s2")).found("C19").is_empty());
        let mut silent = with_rule("k8s-pod-network", "s2");
        silent.runtime.sandboxes.clear();
        assert!(Case::of(silent).found("C19").is_empty());
    }
}
