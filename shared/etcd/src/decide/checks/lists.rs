//! M7, M10 and M11: member lists that differ, peer URLs that do not work, and load balancers.

use std::collections::BTreeSet;

use super::{
    super::{
        finding::{Finding, Severity},
        rows::{Row, endpoints, host, is_loopback},
    },
    Context,
};
use crate::{Id, Members};

/// Who is in a list, and who votes. Names and URLs follow later, when a member starts.
fn roles(members: &Members) -> BTreeSet<(Id, bool)> {
    members.iter().map(|member| (member.id, member.is_learner)).collect()
}

/// M7: a member has another member list than the quorum, in both samples.
pub fn different(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let Some(main) = context.clusters.first() else { return };
    let right = roles(&main.members);
    for row in &context.rows.members {
        let both = context
            .samples(row.member.id)
            .find_map(|sample| Some((sample.local_list()?, sample.local_list_later.as_ref()?)));
        let Some((first, later)) = both else { continue };
        let (first, later) = (roles(first), roles(later));
        if first == right || first != later {
            continue;
        }
        let titles = |roles: Vec<&(Id, bool)>| {
            let titles: Vec<String> = roles.into_iter().map(|(id, _)| context.title(*id)).collect();
            titles.join(", ")
        };
        let missing = titles(right.difference(&later).collect());
        let extra = titles(later.difference(&right).collect());
        let mut differences = Vec::new();
        if !missing.is_empty() {
            differences.push(format!("lacks {missing}"));
        }
        if !extra.is_empty() {
            differences.push(format!("has {extra} in addition or in another role"));
        }
        let evidence = format!(
            "the member list of {} {}: its raft log lags behind, or it belongs to another cluster",
            row.member.title(),
            differences.join(" and ")
        );
        let severity = if row.state.works() {
            Severity::Critical
        } else {
            Severity::Warning
        };
        findings.push(Finding::new("M7", severity, evidence).hint("compare raft index and term: re-run with -o wide"));
    }
}

/// M10: no other member can connect to a peer URL, or the URL is on another host.
pub fn peer_urls(context: &Context<'_>, findings: &mut Vec<Finding>) {
    for row in context.rows.members.iter().filter(|row| row.state.works()) {
        let urls = row.member.peer_urls.join(", ");
        let name = row.member.title();
        let update = |text: &str| context.change(text, &["update", &row.member.id.to_string(), "https://HOST:2380"]);
        if is_undialled(context, row) {
            let evidence = format!(
                "no other member can connect to the peer URL {urls} of {name}: after a restart of the others, {name} stays disconnected"
            );
            findings.push(Finding::warning("M10", evidence).hint(update("correct the URL")));
        } else if is_elsewhere(row) && context.rows.members.iter().filter(|row| is_elsewhere(row)).count() == 1 {
            // If all members are like that, they have a separate network for peers.
            let evidence = format!(
                "the peer URL {urls} of {name} is on another host than its client URL {}",
                row.member.client_urls.join(", ")
            );
            let hint = update("a virtual IP cannot be a peer URL; if it is wrong, correct it");
            findings.push(Finding::warning("M10", evidence).hint(hint));
        }
    }
}

/// Whether no other member has a connection of its own to this one, in both samples.
pub fn is_undialled(context: &Context<'_>, row: &Row) -> bool {
    let id = row.member.id;
    let others = context.rows.members.iter().filter(|other| other.member.id != id);
    let views: Vec<bool> = others
        .filter_map(|other| Some(context.window(other.member.id)?.is_inactive(id)))
        .collect();
    !views.is_empty() && views.into_iter().all(|is_inactive| is_inactive)
}

/// Whether all hosts of the peer URLs differ from those of the client URLs. A name and an IP address cannot be
/// compared, and M5 reports loopback addresses.
fn is_elsewhere(row: &Row) -> bool {
    let hosts = |urls: &[String]| -> Vec<String> {
        let urls = urls.iter().filter(|url| !is_loopback(url));
        urls.filter_map(|url| host(url)).collect()
    };
    let is_address = |host: &String| host.parse::<std::net::IpAddr>().is_ok();
    let (peers, clients) = (hosts(&row.member.peer_urls), hosts(&row.member.client_urls));
    let comparable = |peer: &String| clients.iter().any(|client| is_address(client) == is_address(peer));
    !peers.is_empty() && !clients.is_empty() && peers.iter().all(|peer| comparable(peer) && !clients.contains(peer))
}

/// M11: several members answer at one address.
pub fn load_balancers(context: &Context<'_>, findings: &mut Vec<Finding>) {
    for sample in &context.facts.samples {
        let ids = sample.ids();
        if ids.len() < 2 {
            continue;
        }
        let names: Vec<String> = ids.into_iter().map(|id| context.title(id)).collect();
        let evidence = format!(
            "endpoint {} leads to several members ({}): it is a load balancer, which hides failed members",
            sample.address,
            names.join(", ")
        );
        let members = context.rows.members.iter();
        let urls = members.filter_map(|row| row.member.client_urls.first());
        let urls = endpoints(urls.map(String::as_str));
        let hint = format!("use the members themselves: --endpoints={urls}");
        findings.push(Finding::warning("M11", evidence).hint(hint));
    }
}
