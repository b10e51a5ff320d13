//! C19: rules for host ports of pods that no longer exist. They take the connections of newer pods with the same port.

use std::{borrow::Cow, collections::BTreeSet};

use upkeep::ui::list;

use super::{
    Fix,
    context::{Context, Problem},
};
use crate::{
    decide::{Claim, Item, claim, plan},
    facts::{Local, Rule},
};
use upkeep::finding::{Finding, Level};

/// The chain of the portmap plugin. Its rules jump to one chain for each pod.
const CHAIN: &str = "CNI-HOSTPORT-DNAT";
/// How many ports a finding names.
const SHOWN: usize = 5;

/// C19: see above.
pub fn dead(context: &Context<'_>, findings: &mut Vec<Finding>) {
    context.each_node("C19", findings, |node| {
        let local = node.local;
        // Without an answer of the runtime, all sandboxes seem to be missing.
        if local.runtime.version.is_empty() || local.runtime.sandboxes.is_empty() {
            return None;
        }
        let rules = local.tables.iter().flat_map(|table| &table.rules);
        let dead = rules.filter(|rule| rule.chain == CHAIN && is_dead(context, local, rule));
        let ports = dead.filter_map(|rule| rule.option("--dports").or_else(|| rule.option("--dport")));
        let ports: Vec<Cow<'_, str>> = ports.collect();
        let ports: BTreeSet<&str> = ports.iter().flat_map(|ports| ports.split(',')).collect();
        (!ports.is_empty()).then(|| {
            context.offer("C19", node.name, delete_rules(context, local, &list(&ports, SHOWN)));
            let text = format!(
                "connections to host ports of removed pods still go to their old addresses: {}",
                list(&ports, SHOWN)
            );
            let hint = format!("on node NODE, as root: 'iptables -t nat -L {CHAIN} -n --line-numbers' shows the rules");
            Problem::new(Level::Warn, text, hint)
        })
    });
}

/// There is no undo: a rule that leads to no pod does only harm.
fn delete_rules(context: &Context<'_>, local: &Local, ports: &str) -> Fix {
    let mut items: Vec<Item> = Vec::new();
    for table in &local.tables {
        for rule in table
            .rules
            .iter()
            .filter(|rule| rule.chain == CHAIN && is_dead(context, local, rule))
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
        &claim::Context::new(local, context.cluster, context.catalogue),
        &Vec::from_iter(&claims),
    );
    Fix::OnNode {
        text: format!("delete the rules of removed pods for the host ports {ports}"),
        batches: [plan.switch_off, plan.remove].concat(),
        undo: Vec::new(),
    }
}

/// Whether the sandbox in the comment does not exist: `dnat name: "k8s-pod-network" id: "0123"`. Containers of Podman and
/// nerdctl have such rules too, but not in a network of a CNI.
fn is_dead(context: &Context<'_>, local: &Local, rule: &Rule) -> bool {
    let mut found = rule.comments().filter_map(|comment| {
        let (network, rest) = comment.strip_prefix("dnat name: \"")?.split_once("\" id: \"")?;
        Some((network.to_owned(), rest.strip_suffix('"')?.to_owned()))
    });
    found.next().is_some_and(|(network, id)| {
        let mut cnis = context.catalogue.cnis().flat_map(|entry| &entry.networks);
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
