//! A webhook or a policy that responds, and denies the request. That is intended, and final.

use upkeep::{report::ObjRef, ui::command};

use super::GROUP;
use crate::{
    diagnose::{Actor, Cause, CauseKey, DENIED, Draft, Liveness, Lookup, WEBHOOK},
    facts::{Key, Refusal},
    remedy::{Force, Remedy},
};

/// What the API server says if the parameter of a policy does not exist
/// (apiserver/pkg/admission/plugin/policy/generic).
const NO_PARAMETER: &str = "no params found for policy binding";
pub const ASK_ITS_OWNER: &str = "ask the owner of the webhook or policy to change it; finalize never bypasses it";

/// Adds the cause if a refusal is a denial.
pub fn denied(lookup: &Lookup<'_>, draft: &mut Draft, subject: ObjRef, verb: &str, message: &str) -> Option<CauseKey> {
    let ask_its_owner = || Remedy::by_hand(Force::Repair, ASK_ITS_OWNER);
    let (rule, name, why, remedy) = match Refusal::read(message) {
        Refusal::DeniedByWebhook { webhook, why } => {
            let name = format!("webhook {webhook}");
            (ObjRef::cluster(WEBHOOK, webhook, ""), name, why, ask_its_owner())
        }
        Refusal::DeniedByPolicy {
            kind,
            policy,
            binding,
            why,
        } => {
            let bound = match binding {
                "" => String::new(),
                binding => format!(" (binding {binding})"),
            };
            let remedy = match why.contains(NO_PARAMETER) {
                true => parameter(lookup, kind, binding, &subject),
                false => ask_its_owner(),
            };
            let rule = ObjRef::cluster(&kind.to_lowercase(), policy, "");
            (rule, format!("{kind} {policy}{bound}"), why, remedy)
        }
        _ => return None,
    };
    let summary = format!("{verb} is denied by {name}");
    let cause = Cause::new(CauseKey::with(DENIED, rule, verb), vec![subject], summary)
        .evidence((!why.is_empty()).then(|| format!("its message: {why}")))
        .actor(Actor::new(
            name,
            Liveness::Alive,
            "it responds: the denial is intentional",
        ))
        .remedies([remedy]);
    Some(draft.add(cause))
}

/// The parameter of a policy was deleted, maybe with the namespace. The binding decides what happens then.
fn parameter(lookup: &Lookup<'_>, kind: &str, binding: &str, subject: &ObjRef) -> Remedy {
    let plural = format!("{}bindings", kind.to_lowercase());
    let raw = lookup.raw(&Key::cluster(GROUP, &plural, binding));
    let reference = raw.ok().and_then(Result::ok);
    let reference = reference.map(|binding| &binding["spec"]["paramRef"]);
    let text = |field: &str| reference.and_then(|r| r[field].as_str()).unwrap_or_default();
    let name = match text("name") {
        "" => "the parameter of the policy".to_owned(),
        name => format!("parameter {name}"),
    };
    let namespace = match (text("namespace"), &subject.namespace) {
        ("", Some(namespace)) => format!(" in namespace {namespace}"),
        ("", None) => String::new(),
        (namespace, _) => format!(" in namespace {namespace}"),
    };
    let exempt = match &subject.namespace {
        Some(namespace) => format!("exclude namespace {namespace} in spec.matchResources"),
        None => "restrict spec.matchResources".to_owned(),
    };
    // The name of the binding is from the message, so it can be any text.
    let edited = format!("{}/{binding}", plural.trim_end_matches('s'));
    let edit = command("kubectl edit", [edited.as_str()]);
    Remedy::by_hand(
        Force::Repair,
        format!(
            "{name}{namespace} does not exist, so the binding denies every request: ask its owner to re-create the \
             parameter, to set spec.paramRef.parameterNotFoundAction to Allow, or to {exempt} \
             ({edit})"
        ),
    )
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::diagnose::testing::{Cluster, check};

    #[test]
    fn denials_of_a_deletion() {
        let refused = |message: &str| {
            Cluster::of("configmaps", json!({"metadata": {"name": "x"}})).refuses("delete", 403, message)
        };
        let by_policy =
            "configmaps \"x\" is forbidden: ValidatingAdmissionPolicy 'p' with binding 'b' denied request: no";
        check([
            (
                "a webhook",
                refused("admission webhook \"w.example.com\" denied the request: no"),
                &["denied (Alive)"],
            ),
            ("a policy", refused(by_policy), &["denied (Alive)"]),
            ("another reason", refused("exceeded quota"), &["note not-allowed"]),
            (
                "no right",
                refused("configmaps \"x\" is forbidden: User \"bob\" cannot delete"),
                &[],
            ),
        ]);
    }

    #[test]
    fn the_parameter_of_a_policy_is_missing() {
        let cluster = |named: &str| {
            let message =
                format!("ValidatingAdmissionPolicy 'p' with binding '{named}' denied request: {NO_PARAMETER}");
            let binding = json!({"metadata": {"name": "b"}, "spec": {"paramRef": {"name": "limits"}}});
            Cluster::of("configmaps", json!({"metadata": {"name": "x"}}))
                .with("validatingadmissionpolicybindings", binding)
                .refuses("delete", 403, &message)
        };
        let way = |cluster: Cluster| cluster.diagnose().causes[0].remedies[0].text.clone();
        assert!(way(cluster("b")).contains("limits"));
        let unreadable = way(cluster("b").forbids("get validatingadmissionpolicybindings"));
        assert!(
            !unreadable.contains("limits") && unreadable.contains("kubectl edit validatingadmissionpolicybinding/b")
        );
        // An aggregated API can write such a message.
        let forged = way(cluster("b;curl evil|sh"));
        assert!(
            forged.contains("(kubectl edit 'validatingadmissionpolicybinding/b;curl evil|sh')"),
            "{forged}"
        );
    }
}
