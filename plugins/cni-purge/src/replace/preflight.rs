//! Why the move must not begin, and which nodes it still has to switch. Pure.

use upkeep::ui::{command_on, list, rerun};

use super::facts::{Cilium, Facts};
use crate::{
    decide::{
        doctor::{current, take_internal_ip},
        gates::Refusal,
        removal::NodePlan,
    },
    facts::Local,
};

/// Whether new pods of a node get Cilium.
pub fn is_switched(local: &Local) -> bool {
    current(local)
        .and_then(|config| config.plugins.first())
        .is_some_and(|plugin| plugin.kind == "cilium-cni")
}

impl Facts<'_> {
    /// Workers first. A node that an earlier run has left cordoned still needs its probe.
    pub fn remaining(&self, plans: &[NodePlan], cordoned: &[String]) -> Vec<String> {
        let has_pods = |name: &str| plans.iter().any(|plan| plan.node == name && plan.running > 0);
        let left = self
            .nodes
            .iter()
            .filter(|(name, local)| !is_switched(local) || has_pods(name) || cordoned.iter().any(|node| node == name));
        let mut names: Vec<String> = left.map(|(name, _)| (*name).to_owned()).collect();
        names.sort_by_key(|name| (!cordoned.contains(name), self.control_plane.contains(name)));
        names
    }

    /// They apply before Cilium is installed.
    pub fn refusals(&self, ignored: &[String]) -> Vec<Refusal> {
        let optional = |check: &str, reason: String, fix: &str| {
            let flag = format!(
                "--ignore-preflight-errors={}",
                [ignored, &[check.to_owned()]].concat().join(",")
            );
            (!ignored.iter().any(|name| name.eq_ignore_ascii_case(check)))
                .then(|| Refusal::new(reason, format!("{fix}; then run '{}'", rerun([flag.as_str()]))))
        };
        let has_link = |name: &str| {
            self.nodes
                .iter()
                .flat_map(|(_, local)| &local.links)
                .any(|link| link.name == name)
        };
        let mut found: Vec<Refusal> = self.detection().into_iter().chain(self.reverse_path()).collect();
        let blind = self
            .nodes
            .iter()
            .filter(|(_, local)| !local.tools.contains("conntrack") && !local.tools.contains("nf_conntrack"));
        let blind: Vec<&str> = blind.map(|(name, _)| *name).collect();
        if !blind.is_empty() {
            found.push(Refusal::new(
                format!(
                    "the probes cannot see the source addresses of packets on {}",
                    list(blind, 5)
                ),
                "install the package conntrack there",
            ));
        }
        if self.calico.is_none() {
            found.push(Refusal::new(
                "Calico is not installed",
                "if it was deleted, replace --replace-with by --rescue",
            ));
        }
        if !self.announcers.is_empty() {
            let reason = format!(
                "routers learn addresses from Calico by BGP, and would lose them: {}",
                list(&self.announcers, 5)
            );
            found.extend(optional("BGP", reason, "set up the same peers for Cilium"));
        }
        if has_link("wireguard.cali") {
            found.extend(optional(
                "Encryption",
                "Calico encrypts with WireGuard, and traffic would lose that".to_owned(),
                "add encryption to the values of Cilium",
            ));
        }
        if has_link("bpfin.cali") {
            found.push(Refusal::new(
                "Calico uses eBPF, which bypasses the routes between both networks",
                "first return to its iptables data plane and kube-proxy",
            ));
        }
        if self.calico_ranges().any(|range| range.contains(':')) {
            found.push(Refusal::new(
                "Calico has an IPv6 pool, and the probes check only IPv4",
                "move by the migration guide of Cilium",
            ));
        }
        found
    }

    /// After its next start, Calico could take `cilium_host` as the address of the node.
    fn detection(&self) -> Option<Refusal> {
        let agent = self.calico.filter(|agent| {
            agent.env.get("IP_AUTODETECTION_METHOD").is_none_or(|method| {
                method == "first-found" || (method.starts_with("skip-") && !method.contains("cilium"))
            })
        })?;
        let is_internal = self.cluster.nodes.iter().all(|node| {
            let chosen = node
                .annotations
                .get("projectcalico.org/IPv4Address")
                .and_then(|address| address.split('/').next());
            chosen.is_none_or(|chosen| node.addresses.iter().any(|address| address == chosen))
        });
        let hint = match is_internal {
            true => format!("first run '{}'", take_internal_ip(agent)),
            false => "first set its address detection to interface=NAME, with the link that it uses now".to_owned(),
        };
        Some(Refusal::new(
            "Calico takes the first link of a node, which can be one of Cilium",
            hint,
        ))
    }

    /// A packet arrives through one tunnel, and its answer leaves through the other. Cilium turns off the setting for `all`.
    fn reverse_path(&self) -> Option<Refusal> {
        let is_strict = |local: &Local| {
            ["vxlan", "tunl0"].iter().any(|link| {
                local
                    .sysctls
                    .iter()
                    .any(|(name, value)| name.starts_with(&format!("net.ipv4.conf.{link}")) && value == "1")
            })
        };
        let strict: Vec<&str> = self
            .nodes
            .iter()
            .filter(|(_, local)| is_strict(local))
            .map(|(name, _)| *name)
            .collect();
        (!strict.is_empty()).then(|| {
            Refusal::new(
                format!(
                    "rp_filter on the tunnel of Calico would drop the packets of Cilium on {}",
                    list(strict, 5)
                ),
                "there, as root: 'sysctl -ew net/ipv4/conf/tunl0/rp_filter=2 net/ipv4/conf/vxlan.calico/rp_filter=2'",
            )
        })
    }
}

impl Cilium<'_> {
    /// `nodes` have to run its agent.
    pub fn refusals(&self, nodes: &[&String], is_suspended: bool) -> Vec<Refusal> {
        let late: Vec<&&String> = nodes
            .iter()
            .filter(|node| !self.agent.ready_on.contains(**node))
            .collect();
        let wait = command_on(
            "kubectl rollout status",
            "daemonset",
            &self.agent.name,
            Some(&self.agent.namespace),
            &[],
        );
        let unready = (!late.is_empty()).then(|| {
            Refusal::new(
                format!("Cilium is not Ready on {}", list(late, 5)),
                format!("'{wait}' waits for it"),
            )
        });
        let keeper = self
            .config
            .owner()
            .filter(|owner| owner.tool != "Helm" && !is_suspended)
            .map(|owner| {
                Refusal::new(
                    format!(
                        "{} ({}) would turn off the policies of Cilium again",
                        owner.tool, owner.name
                    ),
                    format!(
                        "suspend it until its source has the final values; then run '{}'",
                        rerun(["--owner-suspended"])
                    ),
                )
            });
        unready.into_iter().chain(keeper).collect()
    }
}

#[cfg(test)]
mod tests;
