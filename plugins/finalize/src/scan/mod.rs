//! `scan`: everything in the cluster that is stuck, will get stuck, or was left behind. Pure, like the diagnosis.

mod hazards;
pub mod orphans;

use k8s_openapi::jiff::Timestamp;
use serde::Serialize;
use upkeep::{
    discovery::Kind,
    finding::Finding,
    hint::{Hints, run, say},
    report::ObjRef,
    ui::command,
};

use crate::{
    diagnose::{ASK_TO_READ, Answered, Lookup, by_hand_in_storage, is_unreadable, version_gone},
    facts::{ApiFailure, Item, Query, is_content},
};

/// How long a deletion may take before it counts as stuck, in seconds: controllers and kubelets need a moment.
const PATIENCE: i64 = 60;

#[derive(Debug, Default, PartialEq)]
pub struct Scan {
    /// The oldest first.
    pub stuck: Vec<Stuck>,
    pub findings: Vec<Finding>,
}

impl Scan {
    pub fn is_empty(&self) -> bool {
        self.stuck.is_empty() && self.findings.is_empty()
    }
}

/// An object whose deletion does not end.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Stuck {
    #[serde(flatten)]
    pub object: ObjRef,
    /// Since when it should be gone.
    pub since: Timestamp,
    pub finalizers: Vec<String>,
}

pub fn scan(lookup: &Lookup<'_>) -> Scan {
    let (content, mut findings) = everything(lookup, |_| true);
    findings.extend(hazards::unavailable_apis(lookup));
    findings.extend(hazards::dead_webhooks(lookup));
    let mut stuck = Vec::<Stuck>::new();
    if let Ok(items) = content {
        stuck.extend(items.iter().filter_map(|item| is_stuck(lookup, *item)));
        stuck.sort_by(|a, b| (a.since, &a.object).cmp(&(b.since, &b.object)));
        findings.extend(hazards::left_by_runs(lookup, &items));
        findings.extend(orphans::without_finalizers(lookup));
        findings.extend(orphans::findings(orphans::groups(lookup, &items)));
    }
    Scan { stuck, findings }
}

/// Objects of every kind that can be listed and deleted, and findings about the kinds that cannot be listed.
fn everything<'a>(lookup: &Lookup<'a>, wanted: impl Fn(&Kind) -> bool) -> (Answered<Vec<Item<'a>>>, Vec<Finding>) {
    let mut items = Vec::new();
    let mut findings = Vec::new();
    let mut forbidden = Vec::new();
    let mut complete = Ok(());
    let kinds = lookup.discovery().preferred();
    for kind in kinds.filter(|kind| is_content(kind) && wanted(kind)) {
        match lookup.metadata(&Query::metadata(kind, None)) {
            Err(unanswered) => complete = Err(unanswered),
            Ok(Ok(objects)) => items.extend(objects.iter().map(|object| Item::new(kind, object))),
            Ok(Err(failure)) if failure.is_not_found() || failure.code == 405 => {}
            Ok(Err(failure)) if failure.code == 403 => forbidden.push((kind.resource(), failure)),
            Ok(Err(failure)) => findings.push(unlisted(kind, failure)),
        }
    }
    findings.extend(without_right(&forbidden));
    (complete.map(|()| items), findings)
}

/// A kind that cannot be listed holds every namespace.
fn unlisted(kind: &Kind, failure: &ApiFailure) -> Finding {
    let resource = kind.resource();
    let message = &failure.message;
    if let Some(version) = version_gone(message) {
        let evidence = format!(
            "objects of {resource} are stored in version {version}, which its definition lacks, so no namespace can be \
             deleted: {message}"
        );
        let hint = say(format!(
            "add version {version} to the definition again, with storage: false"
        ))
        .and(run(
            "for a stuck namespace, this does it",
            command("kubectl finalize ns NAME --force-up-to=repair", []),
        ));
        return Finding::warning("version-gone", evidence).hint(hint);
    }
    if is_unreadable(failure) {
        let evidence = format!("the API server cannot read {resource} from etcd: {message}");
        let step: Option<Hints> = by_hand_in_storage(kind, None, None, message).into_iter().next();
        return Finding::warning("unreadable", evidence).hint(step.unwrap_or_default());
    }
    Finding::warning("unseen", format!("cannot list {resource}: {message}"))
}

/// Who lacks the right to one kind mostly lacks it to many.
fn without_right(kinds: &[(String, &ApiFailure)]) -> Option<Finding> {
    let evidence = match kinds {
        [] => return None,
        [(name, failure)] => format!("cannot list {name}: {}", failure.message),
        _ => {
            let names: Vec<&str> = kinds.iter().map(|(name, _)| name.as_str()).collect();
            let names = names.join(", ");
            format!("you are not allowed to list {} kinds: {names}", kinds.len())
        }
    };
    Some(Finding::warning("unseen", evidence).hint(ASK_TO_READ))
}

/// The deletionTimestamp of a pod is at the end of its grace period, so that is not too early either.
fn is_stuck(lookup: &Lookup<'_>, item: Item<'_>) -> Option<Stuck> {
    let since = item
        .deletion_timestamp
        .filter(|at| lookup.seconds_since(*at) > PATIENCE)?;
    Some(Stuck {
        since,
        object: item.reference(),
        finalizers: item.finalizers.clone(),
    })
}
