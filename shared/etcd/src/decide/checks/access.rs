//! W: access to etcd. These findings say nothing about the health of etcd.

use std::collections::{BTreeMap, BTreeSet};

use upkeep::hint::{Hints, as_root, run, say};

use super::{
    super::{
        finding::{Finding, Severity},
        platform::{direct, without_etcd, without_pods},
    },
    Context,
    quorum::names,
};
use crate::{
    client::{Fault, Login},
    decide::Verdict,
    facts::{Layout, NO_PODS, PROXY, Sample, Via},
};

/// What grants access to the pods of etcd.
pub const ROLE: &str = "ask a cluster admin to bind you this Role: https://github.com/kubectl-upkeep/kubectl-upkeep/blob/main/docs/rbac/etcd-status-look.yaml";

/// W1: the API server does not answer, or RBAC denies the port-forward.
pub fn denied(context: &Context<'_>, findings: &mut Vec<Finding>) {
    for error in &context.facts.access_errors {
        let reason: &str = match context.facts.layout() {
            // It has no such pods.
            Layout::K3s => error.reason.trim_start_matches(NO_PODS),
            _ => &error.reason,
        };
        findings.push(Finding::warning("W1", reason).hint(&error.hint));
    }
    let forbidden = context.facts.samples.iter().filter_map(|sample| match sample.fault() {
        Some(Fault::Forbidden(text)) => Some(text),
        _ => None,
    });
    // One for all pods: only the pod name differs.
    if let Some(text) = forbidden.collect::<BTreeSet<_>>().first() {
        let hint = run(format!("{ROLE}, or query the members directly"), direct([]));
        findings.push(Finding::warning("W1", text.as_str()).hint(hint));
    }
}

/// W1, too: no endpoint in `--endpoints` leads to a member.
pub fn endpoints(context: &Context<'_>, findings: &mut Vec<Finding>) {
    if !context.rows.members.is_empty() {
        return;
    }
    let mut of: BTreeMap<(Hints, String), Vec<&str>> = BTreeMap::new();
    for sample in context.facts.samples.iter().filter(|sample| sample.via == Via::Flag) {
        if let Some((fault, hint)) = sample.fault().and_then(|fault| Some((fault, advice(sample, fault)?))) {
            of.entry((hint, fault.to_string())).or_default().push(&sample.address);
        }
    }
    for ((hint, fault), addresses) in of {
        let evidence = format!("cannot query {}: {fault}", addresses.join(", "));
        findings.push(Finding::warning("W1", evidence).hint(hint));
    }
}

/// What to do about an endpoint. C1 and O1 cover certificates.
fn advice(sample: &Sample, fault: &Fault) -> Option<Hints> {
    if *fault == Fault::Other(Login::REJECTED.to_owned()) {
        return Some(say("check the user and the password"));
    }
    if fault.is_auth() {
        return Some(say("etcd authentication is enabled: add --etcd-user"));
    }
    if sample.metrics().is_some() {
        return Some(say("this is the metrics port: use the client port, usually 2379"));
    }
    match fault {
        Fault::Certificate(_) | Fault::ClientCertificate(_) => None,
        _ if sample.address.ends_with(":2380") => Some(say(
            "port 2380 is for the other members: use the client port, usually 2379",
        )),
        Fault::NotEtcd(what) if what == PROXY => Some(say(
            "set --endpoints to a member: the --endpoints of the proxy name them",
        )),
        Fault::TlsMismatch => Some(say("use http:// instead of https://")),
        Fault::ConnectionRefused => Some(say("check the address").and(as_root(
            "to see whether etcd runs, on the control plane node",
            "crictl ps -a --name etcd",
        ))),
        Fault::Timeout | Fault::NoSuchHost => Some(say("check the address and the network")),
        _ => Some(say("check the address; if etcd uses TLS, begin it with https://")),
    }
}

/// W1, too: members in an unknown state. It runs last, because `UNKNOWN` needs a next step even if no other check has one.
pub fn unseen(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let unseen = names(context.rows.voters().filter(|row| row.is_unseen()));
    let has_step = findings.iter().any(|finding| {
        finding.id.starts_with(['W', 'O', 'C']) && finding.severity > Severity::Info && !finding.hints.is_empty()
    });
    if has_step || context.facts.lacks_etcd() || (unseen.is_empty() && context.verdict != Verdict::Unknown) {
        return;
    }
    let mut faults = context.facts.samples.iter().filter_map(Sample::fault);
    let hint = if faults.any(|fault| fault.to_string().contains("socat")) {
        "with Docker, a port-forward needs socat on the node: install it, or re-run with --ssh --sudo"
    } else if !context.facts.machines.is_empty() {
        "name all nodes of etcd with --ssh-host=NODE=ADDRESS, or raise --timeout"
    } else if context.facts.kubernetes.is_some() {
        "a port-forward needs the kubelet of the node: re-run with --ssh --sudo"
    } else {
        "re-run on a machine that reaches all members, or with --ssh --sudo instead of --endpoints"
    };
    let who = if unseen.is_empty() { "enough members" } else { &unseen };
    findings.push(
        Finding::new(
            "W1",
            Severity::Warning,
            format!("cannot query {who}: this does not show a failure of etcd"),
        )
        .hint(hint),
    );
}

/// W2: there is no etcd pod.
pub fn no_pods(context: &Context<'_>, findings: &mut Vec<Finding>) {
    if context.facts.lacks_etcd() {
        let (what, hint) = without_etcd();
        return findings.push(Finding::info("W2", what).hint(hint));
    }
    let kubernetes = context.facts.kubernetes.as_ref();
    if let Some(kubernetes) =
        kubernetes.filter(|kubernetes| kubernetes.pods.is_empty() && context.rows.members.is_empty())
    {
        let (what, hint) = without_pods(kubernetes);
        findings.push(Finding::warning("W2", what).hint(hint));
    }
}

/// W3: the API servers store some resources in a second etcd.
pub fn overrides(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let kubernetes = context.facts.kubernetes.as_ref();
    if let Some(urls) = kubernetes
        .map(|kubernetes| &kubernetes.etcd_overrides)
        .filter(|urls| !urls.is_empty())
    {
        let list = urls.iter().map(String::as_str).collect::<Vec<_>>().join(",");
        let evidence = format!("the API servers store some resources in a second etcd, which was not checked: {list}");
        let hint = run("check it too", direct(urls.iter().map(String::as_str)));
        findings.push(Finding::info("W3", evidence).hint(hint));
    }
}
