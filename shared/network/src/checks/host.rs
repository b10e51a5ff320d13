//! C16 and C20: programs of the node that block or delete what a CNI needs.

use ipnet::IpNet;
use upkeep::{finding::Severity, hint::on_node};

use super::{Node, Scene};
use crate::{
    decide::{Claim, Item, configs::current},
    facts::{Backend, Family, Local, Table},
    problem::Problem,
    topic::Topic,
};

/// C16: the policy of FORWARD drops the packets of pods, because no rule accepts them. Docker sets this policy.
pub fn forward_policy(scene: &Scene<'_>, node: &Node<'_>) -> Option<Problem> {
    let local = node.local;
    // Without a CNI there are no pods.
    current(local)?;
    let is_filter = |table: &&Table| table.id.name == "filter" && table.id.family == Family::V4;
    let mut tables = local.tables.iter().filter(is_filter);
    let closed = tables.find(|table| {
        let mut chains = table.chains.iter();
        let policy = chains
            .find(|chain| chain.name == "FORWARD")
            .and_then(|chain| chain.policy.as_deref());
        policy == Some("DROP") && !table.is_incompatible && !accepts_pods(scene, local, table)
    })?;
    let program = match closed.id.backend {
        Backend::Legacy => "iptables-legacy",
        Backend::Nft => "iptables-nft",
    };
    let text = "the policy of the chain FORWARD is DROP, and no rule accepts packets of pods";
    let hint = on_node(node.name, format!("{program} -P FORWARD ACCEPT"));
    Some(
        Problem::new("C16", Topic::Forwarding, node.name, text)
            .severity(Severity::Warning)
            .hint(hint),
    )
}

/// The chain of the kernel, and those for rules of users that Docker and ufw call from there.
const FORWARD: [&str; 3] = ["FORWARD", "DOCKER-USER", "ufw-user-forward"];

/// Whether FORWARD has a rule of a CNI, or one that accepts all packets, a range of pods, or a link of pods.
fn accepts_pods(scene: &Scene<'_>, local: &Local, table: &Table) -> bool {
    let is_of_pods = |link: &str| {
        let mut plugins = local.configs.iter().flat_map(|config| &config.plugins);
        let mut links = scene.catalogue.cnis().flat_map(|entry| &entry.links);
        plugins.any(|plugin| plugin.bridge.as_deref() == Some(link)) || links.any(|own| own.name.matches(link))
    };
    let mut rules = table.rules.iter().filter(|rule| FORWARD.contains(&rule.chain.as_str()));
    rules.any(|rule| {
        let target = rule.target().unwrap_or_default();
        let mut chains = scene.catalogue.cnis().flat_map(|entry| &entry.chains);
        let mut pools = scene.cluster.pools.iter();
        let is_for_pods = ["-i", "-o"]
            .iter()
            .any(|option| rule.option(option).is_some_and(|link| is_of_pods(&link)))
            || pools.any(|pool| rule.args().any(|arg| covers(&arg, pool)))
            || rule.args().count() == 2;
        // The firewall plugin has the chain CNI-FORWARD.
        target == "CNI-FORWARD" || chains.any(|chain| chain.matches(&target)) || (target == "ACCEPT" && is_for_pods)
    })
}

fn covers(cidr: &str, pool: &str) -> bool {
    match (cidr.parse::<IpNet>(), pool.parse::<IpNet>()) {
        (Ok(cidr), Ok(pool)) => cidr.contains(&pool),
        _ => false,
    }
}

/// C16: firewalld deletes rules of other programs when it reloads.
pub fn firewalld(_: &Scene<'_>, node: &Node<'_>) -> Option<Problem> {
    let local = node.local;
    let runs = local
        .processes
        .iter()
        .any(|process| process.name == "firewalld" && !process.is_in_pod);
    (runs && current(local).is_some()).then(|| {
        let text = "firewalld runs: a reload deletes the rules for host ports of pods, and its zones can block pods";
        let hint =
            "allow the ports and links of the CNI in firewalld; after a reload, restart the pods that have host ports";
        Problem::new("C16", Topic::Other, node.name, text)
            .severity(Severity::Info)
            .hint(hint)
    })
}

/// C20: systemd-networkd deletes routing rules and routes of other programs when it restarts.
pub fn networkd(scene: &Scene<'_>, node: &Node<'_>) -> Option<Problem> {
    const CASES: [(&str, &str); 2] = [
        ("ManageForeignRoutingPolicyRules", "routing rules"),
        ("ManageForeignRoutes", "routes"),
    ];
    if node.local.has_failed("systemd-analyze", "cat-config") {
        return None;
    }
    let settings = node.local.networkd.as_ref()?;
    let has = |what: &str| {
        let entry = |claim: &Claim| scene.catalogue.entry(&claim.cni);
        let is_used = |claim: &&Claim| entry(claim).is_some_and(|entry| !scene.is_removed(node, entry));
        node.claims.iter().filter(is_used).any(|claim| match &claim.item {
            Item::PolicyRule(_) => what == "routing rules",
            Item::Route(_) => what == "routes",
            _ => false,
        })
    };
    // The default is yes.
    let is_off = |name: &str| {
        let value = settings.get(name).map(|value| value.to_ascii_lowercase());
        value.is_some_and(|value| ["no", "false", "off", "0"].contains(&value.as_str()))
    };
    let (name, what) = CASES.into_iter().find(|(name, what)| has(what) && !is_off(name))?;
    let text = format!("systemd-networkd deletes the {what} of the CNI when it restarts");
    let hint = format!(
        "set {name}=no in the section [Network] of /etc/systemd/networkd.conf; systemd-networkd uses it from its next \
             restart"
    );
    // Each Ubuntu server begins with this setting, and nothing is lost yet. Other checks find what is missing.
    Some(
        Problem::new("C20", Topic::Other, node.name, text)
            .severity(Severity::Info)
            .hint(hint),
    )
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::{
        super::testing::{Case, agent, local, table, with_calico, with_flannel},
        *,
    };
    use crate::facts::{Agent, PolicyRule, Process};

    fn with_setting(mut local: Local, name: &str, value: &str) -> Vec<(Severity, String)> {
        local.sysctls.insert(name.to_owned(), value.to_owned());
        let found = Case::of(local).found("C16").into_iter();
        found.map(|finding| (finding.severity, finding.evidence)).collect()
    }

    #[test]
    fn c16_settings_of_the_kernel() {
        let forward = "net.ipv4.ip_forward";
        assert_eq!(
            with_setting(with_calico(), forward, "0"),
            [(
                Severity::Critical,
                "node node1: the kernel forwards no packets to or from pods: net.ipv4.ip_forward is 0".to_owned()
            )]
        );
        assert!(with_setting(with_calico(), forward, "1").is_empty());
        assert!(with_setting(local(), forward, "0").is_empty(), "no CNI");
        let bridge = "net.bridge.bridge-nf-call-iptables";
        assert_eq!(with_setting(with_flannel(), bridge, "0").len(), 1);
        assert!(
            with_setting(with_calico(), bridge, "0").is_empty(),
            "Calico has no bridge"
        );
    }

    #[test]
    fn c16_the_policy_of_docker() {
        let found = |rules: &[&str]| {
            let mut local = with_flannel();
            let lines: Vec<&str> = [":FORWARD DROP"].iter().chain(rules).copied().collect();
            local.tables = vec![table(Backend::Nft, "filter", &lines)];
            Case::of(local).found("C16")
        };
        assert_eq!(
            found(&["-A FORWARD -j DOCKER-USER"])[0].hints.to_string(),
            "on node node1, as root: 'iptables-nft -P FORWARD ACCEPT'"
        );
        assert!(found(&["-A FORWARD -j FLANNEL-FWD"]).is_empty());
        assert!(found(&["-A FORWARD -i cni0 -j ACCEPT"]).is_empty());
        assert!(found(&["-A FORWARD -j DOCKER-USER", "-A DOCKER-USER -i cni0 -j ACCEPT"]).is_empty());
    }

    #[test]
    fn c16_firewalld() {
        let mut local = with_calico();
        assert!(Case::of(local.clone()).found("C16").is_empty());
        local.processes = vec![Process {
            name: "firewalld".to_owned(),
            ..Process::default()
        }];
        assert_eq!(Case::of(local).found("C16")[0].severity, Severity::Info);
    }

    #[test]
    fn c20_networkd_deletes_rules() {
        let mut local = with_calico();
        local.policy_rules = vec![PolicyRule {
            family: Family::V4,
            priority: 9,
            table: "2004".to_owned(),
            text: "from all fwmark 0x200/0xf00 lookup 2004".to_owned(),
        }];
        let found = |networkd: Option<BTreeMap<String, String>>, agents: Vec<Agent>| {
            let local = Local {
                networkd,
                ..local.clone()
            };
            let mut case = Case::of(local);
            case.cluster.agents = agents;
            case.found("C20")
        };
        let cilium = || vec![agent("cilium")];
        assert!(
            found(Some(BTreeMap::new()), cilium())[0]
                .evidence
                .contains("deletes the routing rules")
        );
        assert_eq!(found(Some(BTreeMap::new()), cilium())[0].severity, Severity::Info);
        assert!(found(None, cilium()).is_empty(), "it does not run");
        assert!(
            found(Some(BTreeMap::new()), Vec::new()).is_empty(),
            "Cilium was removed"
        );
        let off = [("ManageForeignRoutingPolicyRules".to_owned(), "no".to_owned())];
        assert!(found(Some(BTreeMap::from(off)), cilium()).is_empty());
    }
}
