//! M1, M2, M5, M6, M11: entries of the member list that cause problems.

use std::collections::BTreeMap;

use upkeep::hint::{Hints, say};

use super::{
    super::{
        finding::{Finding, Severity},
        rows::{State, is_loopback, is_plain},
        verdict::Verdict,
    },
    Context,
};

/// M1: a member that was added, but never started.
pub fn unstarted(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let unstarted = context.rows.members.iter().filter(|row| row.state == State::Unstarted);
    // A list that lacks the name of a member that runs is wrong.
    for row in unstarted.filter(|row| !context.is_elsewhere(row.member.id)) {
        let id = row.member.id;
        let urls = row.member.peer_urls.join(", ");
        let (severity, effect) = match row.member.is_learner {
            true => (Severity::Warning, "etcd accepts no other learner until it starts"),
            false => (Severity::Critical, "it counts as a failed voter"),
        };
        let evidence = format!("member {id} was added with peer URL {urls}, but never started: {effect}");
        let hint = match context.verdict {
            Verdict::Lost => "start it: without a quorum, etcd cannot remove it".into(),
            _ => context.change("start it, or remove it", &["remove", &id.to_string()]),
        };
        findings.push(Finding::new("M1", severity, evidence).hint(hint));
    }
}

/// M2: a learner, and whether it can be promoted.
pub fn learners(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let learners = context
        .rows
        .members
        .iter()
        .filter(|row| row.member.is_learner && row.state != State::Unstarted);
    for row in learners {
        let name = row.member.title();
        let check = || say(format!("check the disk and the network of {name}"));
        let (severity, evidence, hint) = match (row.state, row.lag) {
            (State::Learner, Some(0)) => (
                Severity::Info,
                format!("learner {name} has all data"),
                context.change("promote it", &["promote", &row.member.id.to_string()]),
            ),
            (State::Learner, Some(lag)) => (
                Severity::Warning,
                format!("learner {name} is {lag} raft entries behind the leader"),
                check(),
            ),
            (State::Learner, None) => (
                Severity::Info,
                format!("{name} is a learner"),
                context.change(
                    "promote it when it has all data",
                    &["promote", &row.member.id.to_string()],
                ),
            ),
            _ => (
                Severity::Warning,
                format!("learner {name} is {}: {}", row.state.word(), row.reason),
                check(),
            ),
        };
        findings.push(Finding::new("M2", severity, evidence).hint(hint));
    }
}

const CLIENT_URL: &str = "set --advertise-client-urls of each member to an address that clients can reach";

/// M5: a name or a URL of several members.
pub fn duplicates(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let peer_url: &Hints = &context.change("correct it", &["update", "MEMBER", "https://HOST:2380"]);
    let mut of: BTreeMap<(&str, String, Hints), Vec<String>> = BTreeMap::new();
    for row in &context.rows.members {
        let member = &row.member;
        let name = member
            .is_started()
            .then(|| ("name", member.name.clone(), say("give each member its own --name")));
        let client_urls = member.client_urls.iter();
        let client_urls = client_urls.map(|url| ("client URL", url.to_ascii_lowercase(), say(CLIENT_URL)));
        let peer_urls = member.peer_urls.iter();
        let peer_urls = peer_urls.map(|url| ("peer URL", url.to_ascii_lowercase(), peer_url.clone()));
        for key in name.into_iter().chain(client_urls).chain(peer_urls) {
            of.entry(key).or_default().push(member.id.to_string());
        }
    }
    for ((what, value, hint), ids) in of.into_iter().filter(|(_, ids)| ids.len() > 1) {
        let evidence = format!("several members have the {what} {value}: {}", ids.join(", "));
        findings.push(Finding::warning("M5", evidence).hint(hint));
    }
}

/// M5, too: a URL that works only on the machine of the member.
pub fn loopback(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let peer_url: &Hints = &context.change("correct it", &["update", "MEMBER", "https://HOST:2380"]);
    // Clients can be on the machine of a single member, but no second member can join it.
    let skipped = usize::from(context.rows.members.len() < 2);
    for row in &context.rows.members {
        let all = [
            ("client URL", &row.member.client_urls, say(CLIENT_URL)),
            ("peer URL", &row.member.peer_urls, peer_url.clone()),
        ];
        for (what, urls, hint) in all.into_iter().skip(skipped) {
            for url in urls.iter().filter(|url| is_loopback(url)) {
                let name = row.member.title();
                let evidence = format!("{name} advertises the {what} {url}, which other machines cannot reach");
                findings.push(Finding::warning("M5", evidence).hint(&hint));
            }
        }
    }
}

/// M6: a peer URL with the client port.
pub fn ports(context: &Context<'_>, findings: &mut Vec<Finding>) {
    for row in &context.rows.members {
        let member = &row.member;
        for url in &member.peer_urls {
            let base = url.trim_end_matches('/').strip_suffix(":2379");
            if base.is_none() && !member.client_urls.contains(url) {
                continue;
            }
            let evidence = format!("the peer URL {url} of {} has the client port", member.title());
            let base = base.filter(|base| is_plain(base)).unwrap_or("https://HOST");
            let hint = context.change(
                "members connect to each other on port 2380",
                &["update", &member.id.to_string(), &format!("{base}:2380")],
            );
            findings.push(Finding::warning("M6", evidence).hint(hint));
        }
    }
}

/// M11: an endpoint that answers, but is not in the member list.
pub fn not_listed(context: &Context<'_>, findings: &mut Vec<Finding>) {
    // Without a member list this says nothing. M8 describes all sides of a split.
    if context.rows.members.is_empty() || context.verdict == Verdict::Split {
        return;
    }
    let identified = context
        .rows
        .other_endpoints
        .iter()
        .filter(|endpoint| endpoint.id.is_some());
    for endpoint in identified {
        let mut evidence = format!("endpoint {} is not a member: {}", endpoint.address, endpoint.reason);
        if let Some((own, theirs)) = endpoint
            .revision
            .zip(context.rows.members.iter().filter_map(|row| row.revision).max())
        {
            evidence += &format!("; it has revision {own}, the members have {theirs}");
        }
        let hint = "clients must not use it; if you removed this member, stop its etcd";
        findings.push(Finding::critical("M11", evidence).hint(hint));
    }
}

#[cfg(test)]
mod tests {
    use crate::{Id, Member, Members};

    use crate::decide::{checks::tests::three::Three, decide};

    /// A hostile member serves a cluster of its own, whose list has the ID of a healthy member without its name.
    #[test]
    fn m1_a_member_that_runs_has_started() {
        let mut three = Three::default();
        let honest = three.list.clone();
        let forged = (11..=14).map(|n| Member {
            id: Id(n),
            name: format!("x{n}"),
            ..Member::default()
        });
        let nameless = Member {
            id: Id(1),
            ..Member::default()
        };
        let forged: Members = forged.chain([nameless]).collect();
        for sample in &mut three.facts.samples {
            sample.local_list = Some(Ok(honest.clone()));
        }
        for n in 11..=14 {
            let mut sample = three.sample(1).clone();
            if let Some(Ok(status)) = &mut sample.status {
                (status.id, status.cluster, status.leader) = (Id(n), Id(8), None);
            }
            (sample.metrics, sample.local_list) = (None, Some(Ok(forged.clone())));
            three.facts.samples.push(sample);
        }
        let diagnosis = decide(&three.facts);
        assert_eq!(diagnosis.cluster, Some(Id(8)));
        let hints = diagnosis.findings.iter().map(|finding| finding.hints.to_string());
        let hints: Vec<String> = hints.filter(|hint| hint.contains("remove 1'")).collect();
        assert!(hints.is_empty(), "{hints:?}");
    }

    #[test]
    fn m6_a_command_has_no_text_that_a_shell_interprets() {
        let hint = |url: &str| {
            let mut three = Three::default();
            three.change(3, |member| member.peer_urls = vec![url.to_owned()]);
            three
                .findings("M6")
                .pop()
                .map(|found| found.hints.to_string())
                .unwrap_or_default()
        };
        assert!(hint("https://10.0.0.3:2379").ends_with("update 3 https://10.0.0.3:2380'"));
        assert!(hint("https://$(id):2379").ends_with("update 3 https://HOST:2380'"));
    }
}
