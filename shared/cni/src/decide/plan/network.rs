//! Links, routes and policy rules.

use super::{Batch, Plan, Tool};
use crate::{
    decide::{Claim, Item, claim::Context},
    facts::{Family, Link, PolicyRule, Route},
};

const FAMILIES: [Family; 2] = [Family::V4, Family::V6];

/// Characters that `ip` and `tc` take for a comment, a quote or an escape. If a link of a rule is missing, `ip rule` prints
/// `[detached]`, which it cannot read.
const SPECIAL: [char; 5] = ['#', '"', '\'', '\\', '['];

/// Moves the kernel's rule for the table `local` back to priority 0, if the CNI has moved it.
///
/// Without this rule, a node cannot reach its own addresses. So this is a part of what the node undoes if no new SSH
/// connection works.
pub(crate) fn restore_local_rule(context: &Context<'_>, claims: &[&Claim], plan: &mut Plan) {
    let is_own = |name: &str| claims.iter().any(|claim| claim.cni == name);
    let mut entries = context.cnis().filter(|entry| is_own(&context.listed(entry).name));
    // With 0, this would delete the only rule.
    let Some(moved) = entries.find_map(|entry| entry.local_rule.filter(|moved| *moved > 0)) else {
        return;
    };
    for family in FAMILIES {
        let rules = context.local.policy_rules.iter().filter(|rule| rule.family == family);
        let rules: Vec<&PolicyRule> = rules.collect();
        let is_local = |rule: &&&PolicyRule| rule.table == "local" && rule.text.starts_with("from all lookup ");
        let found: Vec<u64> = rules.iter().filter(is_local).map(|rule| rule.priority).collect();
        let (is_first, is_moved) = (found.contains(&0), found.contains(&moved));
        // systemd-networkd can delete rules. One at another priority is the choice of the site.
        let is_lost = found.is_empty() && !rules.is_empty();

        let (mut input, mut undo) = (String::new(), String::new());
        if !is_first && (is_moved || is_lost) {
            input += "rule add pref 0 from all lookup local\n";
        }
        if is_moved {
            input += &format!("rule del pref {moved} from all lookup local\n");
            // The other one stays: two do no harm.
            undo += &format!("rule add pref {moved} from all lookup local\n");
        }
        if !input.is_empty() {
            plan.switch_off.push(Batch {
                tool: Tool::Ip(family),
                input: input.into(),
                undo: undo.into(),
            });
        }
    }
}

/// Switches off links, routes and policy rules, and removes them.
pub fn plan(context: &Context<'_>, claims: &[&Claim], plan: &mut Plan) {
    for family in FAMILIES {
        let rules = claims.iter().filter_map(|claim| match &claim.item {
            Item::PolicyRule(rule) if rule.family == family => Some(format!("pref {} {}", rule.priority, rule.text)),
            _ => None,
        });
        let rules = reversible(Tool::Ip(family), ["rule del", "rule add"], rules);
        plan.switch_off.extend(rules);
    }
    let links = claims.iter().filter_map(|claim| match &claim.item {
        Item::Link(link) => Some(link),
        _ => None,
    });
    let links: Vec<&Link> = links.collect();
    switch_off_routes(context, claims, &links, plan);

    // A link that goes down loses its IPv6 addresses. The kernel restores only the link-local one.
    let addresses = links.iter().flat_map(|link| {
        let addresses = link.addresses.iter();
        let addresses = addresses.filter(|address| address.contains(':') && !address.starts_with("fe80:"));
        addresses.map(move |address| format!("{address} dev {} nodad", link.name))
    });
    let addresses = reversible(Tool::Ip(Family::V6), ["addr del", "addr add"], addresses);
    plan.switch_off.extend(addresses);

    // Links have no family.
    let tool = Tool::Ip(Family::V4);
    let device = |link: &&Link| format!("dev {}", link.name);
    let up = links.iter().filter(|link| link.is_up).map(device);
    let up = reversible(tool, ["link set down", "link set up"], up);
    plan.switch_off.extend(up);
    // The kernel never deletes `tunl0`. Without an address, it is unused.
    plan.remove.extend(batch(tool, "addr flush", links.iter().map(device)));
    let original = |link: &Link| {
        context
            .cnis()
            .flat_map(|entry| &entry.links)
            .find_map(|pattern| pattern.original.as_ref().filter(|_| pattern.name.matches(&link.name)))
    };
    let created = links.iter().filter(|link| original(link).is_none());
    plan.remove.extend(batch(tool, "link del", created.map(device)));
    let renamed = links
        .iter()
        .filter_map(|link| Some(format!("dev {} name {}", link.name, original(link)?)));
    plan.remove.extend(batch(tool, "link set", renamed));
}

/// Deletes the routes of the CNI. Some of Cilium need another route of its links, with `proto kernel`, which is no claim. It
/// disappears with the link, so the undo has to add it, too.
fn switch_off_routes(context: &Context<'_>, claims: &[&Claim], links: &[&Link], plan: &mut Plan) {
    let claimed = claims.iter().filter_map(|claim| match &claim.item {
        Item::Route(route) => Some(route),
        _ => None,
    });
    let mut routes: Vec<&Route> = claimed.collect();
    let needed = context.local.routes.iter().filter(|route| {
        let mut up = links.iter().filter(|link| link.is_up);
        route.protocol == "kernel"
            && route.gateway.is_none()
            && route.table != "local"
            && up.any(|link| route.device.as_ref() == Some(&link.name))
            && !routes.contains(route)
    });
    let needed: Vec<&Route> = needed.collect();
    routes.extend(needed);
    // After `proto boot` and `proto 80`, `ip -batch` takes another `boot` for 80. So numbers have to come first.
    routes.sort_by(|a, b| a.protocol.cmp(&b.protocol));

    // The kernel only adds a next hop to which it has a route. The undo runs in reverse order.
    for has_next_hop in [true, false] {
        for family in FAMILIES {
            let routes = routes.iter().filter(|route| {
                let next_hop = route.gateway.is_some() || route.rest.contains_key("nexthops");
                next_hop == has_next_hop && route.is_v6 == (family == Family::V6)
            });
            let routes = routes.map(|route| describe(route));
            let routes = reversible(Tool::Ip(family), ["route del", "route add"], routes);
            plan.switch_off.extend(routes);
        }
    }
}

/// A route as `ip route` reads it.
fn describe(route: &Route) -> String {
    let rest = |name: &str| route.rest.get(name).map(String::as_str).unwrap_or_default();
    let gateway = route.gateway.as_deref().unwrap_or_default();
    // An IPv4 route can have an IPv6 gateway.
    let via = match gateway.contains(':') && !route.is_v6 {
        true => "via inet6",
        false => "via",
    };
    // From `{"mtu":1450}`. Other metrics are left out.
    let mtu = rest("metrics").split_once("\"mtu\":");
    let mtu = mtu.and_then(|(_, mtu)| mtu.split(|c: char| !c.is_ascii_digit()).next());
    let options = [
        (via, gateway),
        ("dev", route.device.as_deref().unwrap_or_default()),
        ("table", route.table.as_str()),
        ("proto", route.protocol.as_str()),
        ("from", rest("from")),
        ("tos", rest("tos")),
        ("scope", rest("scope")),
        ("src", rest("prefsrc")),
        ("metric", rest("metric")),
        ("mtu", mtu.unwrap_or_default()),
        ("pref", rest("pref")),
    ];
    let mut words = vec![route.kind.as_str(), route.destination.as_str()];
    for (name, value) in options {
        if !value.is_empty() {
            words.extend([name, value]);
        }
    }
    // `ip` takes everything after the first next hop for next hops.
    let last = [rest("flags"), rest("nexthops")];
    words.extend(last.into_iter().filter(|word| !word.is_empty()));
    words.join(" ")
}

/// A command for each of the arguments, and the command that undoes it.
fn reversible(tool: Tool, [command, undo]: [&str; 2], arguments: impl Iterator<Item = String>) -> Option<Batch> {
    let arguments: Vec<String> = arguments.collect();
    let undo = batch(tool, undo, arguments.iter().cloned())?.input;
    let batch = batch(tool, command, arguments.into_iter())?;
    Some(Batch { undo, ..batch })
}

/// A command of `ip` or `tc` for each of the arguments. Nothing without arguments.
///
/// These tools continue after an error, but end at a line that they cannot read. So lines with special characters are left
/// out: no CNI uses such names.
pub fn batch(tool: Tool, command: &str, arguments: impl Iterator<Item = String>) -> Option<Batch> {
    let is_special = |c: char| c.is_control() || SPECIAL.contains(&c);
    let arguments = arguments.filter(|arguments| !arguments.contains(is_special));
    let input: String = arguments.map(|arguments| format!("{command} {arguments}\n")).collect();
    (!input.is_empty()).then(|| Batch::new(tool, input))
}

#[cfg(test)]
mod tests;
