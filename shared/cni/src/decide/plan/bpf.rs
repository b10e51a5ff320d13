//! BPF programs on links, and pinned files.

use super::{Plan, Tool, files::paths, network::batch};
use crate::{
    decide::{Claim, Item},
    facts::{BpfFilter, Family},
};

/// Detaches programs from links. Only bpftool could undo that, and few nodes have it.
///
/// The queueing discipline `clsact` of a link stays. Without filters it does nothing, and other programs can have filters
/// there that are no BPF programs.
pub fn detach(claims: &[&Claim], plan: &mut Plan) {
    let programs = claims.iter().filter_map(|claim| match &claim.item {
        Item::Program(program) if program.direction != "cgroup" => Some(program),
        _ => None,
    });
    let (xdp, filters): (Vec<&BpfFilter>, Vec<&BpfFilter>) = programs.partition(|program| program.direction == "xdp");
    let xdp = xdp
        .iter()
        .map(|program| format!("dev {} {} off", program.link, program.selector));
    plan.switch_off.extend(batch(Tool::Ip(Family::V4), "link set", xdp));
    let filters = filters
        .iter()
        .map(|filter| format!("dev {} {} {}", filter.link, filter.direction, filter.selector));
    plan.switch_off.extend(batch(Tool::Tc, "filter del", filters));
}

/// Deletes pinned files. This also detaches the programs that `tc` does not show (tcx, netkit).
pub fn unpin(claims: &[&Claim], plan: &mut Plan) {
    let pins = claims.iter().filter_map(|claim| match &claim.item {
        Item::Pin(path) => Some(path.as_str()),
        _ => None,
    });
    let on_cgroups = claims.iter().filter_map(|claim| match &claim.item {
        Item::Program(program) if program.direction == "cgroup" => {
            Some(format!("{} {}", program.link, program.selector))
        }
        _ => None,
    });
    // Before their maps. It fails for programs with a pinned link, which end with that.
    plan.remove.extend(batch(Tool::Bpftool, "cgroup detach", on_cgroups));
    plan.remove.extend(paths(Tool::Delete, pins));
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;
    use crate::{
        catalogue::Catalogue,
        decide::{claim, plan::Batch},
        facts::{Cluster, Local},
    };

    fn filter(link: &str, direction: &str, program: &str, selector: &str) -> BpfFilter {
        BpfFilter {
            link: link.to_owned(),
            direction: direction.to_owned(),
            program: program.to_owned(),
            selector: selector.to_owned(),
        }
    }

    #[test]
    fn only_own_programs_and_pins_are_removed() {
        let selector = "protocol all pref 1 handle 0x1 bpf";
        let local = Local {
            filters: vec![
                filter("eth0", "xdp", "cil_xdp_entry", "xdpgeneric"),
                filter("eth0", "ingress", "cil_from_netdev", selector),
                filter("eth0", "ingress", "site_police", selector),
                filter("eth0", "egress", "cil_to_netdev", selector),
                filter("eth1", "xdp", "site_police", "xdp"),
            ],
            pins: ["cilium/devices/eth0", "tc/globals/cilium_lxc", "tc/globals/site"]
                .map(|pin| format!("/sys/fs/bpf/{pin}"))
                .to_vec(),
            ..Local::default()
        };
        let (cluster, catalogue) = (Cluster::default(), Catalogue::built_in().unwrap());
        let (claims, _) = claim::claims(&local, &cluster, &catalogue);
        let claims: Vec<&Claim> = claims.iter().collect();
        let mut plan = Plan::default();
        detach(&claims, &mut plan);
        unpin(&claims, &mut plan);

        let filters = format!("filter del dev eth0 ingress {selector}\nfilter del dev eth0 egress {selector}\n");
        let wanted = [
            Batch::new(Tool::Ip(Family::V4), "link set dev eth0 xdpgeneric off\n"),
            Batch::new(Tool::Tc, filters),
        ];
        assert_eq!(plan.switch_off, wanted);
        let pins = "/sys/fs/bpf/cilium/devices/eth0\0/sys/fs/bpf/tc/globals/cilium_lxc\0";
        assert_eq!(plan.remove, [Batch::new(Tool::Delete, pins)]);
    }
}
