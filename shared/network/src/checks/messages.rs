//! Messages of kubelets that cannot start or stop a pod, and what they mean. Most come from the CNI plugin.

use std::{cmp::Reverse, collections::BTreeMap};

use upkeep::finding::{Finding, Level};

use super::{
    commands,
    context::{Context, Problem, report},
};
use crate::{
    decide::configs::used,
    facts::{Identity, Local, Login, PodError},
};

/// A known error.
struct Known {
    /// The check that explains it.
    id: &'static str,
    /// All of them are in the message.
    parts: &'static [&'static str],
    meaning: &'static str,
    hint: fn() -> String,
}

const INSTALL_CALICO: &str = "apply the manifest of the installed Calico version again: it creates what is missing";

/// The first match counts.
static KNOWN: [Known; 20] = [
    Known {
        id: "C27",
        parts: &["cached result", "unexpected end of JSON input"],
        meaning: "the saved result of a CNI call is empty",
        hint: || "on node NODE, as root: 'find /var/lib/cni/results -empty -type f -delete'".into(),
    },
    Known {
        id: "C05",
        parts: &["connection is unauthorized: Unauthorized"],
        meaning: "the token of the Calico plugin is invalid: it has expired, or its ServiceAccount was deleted",
        hint: || commands::restart("kube-system", "calico-node"),
    },
    Known {
        id: "C05",
        parts: &["connection is unauthorized", "is forbidden"],
        meaning: "the ServiceAccount of the Calico plugin lacks its ClusterRole",
        hint: || INSTALL_CALICO.into(),
    },
    Known {
        id: "C05",
        parts: &[
            "resource does not exist: ClusterInformation",
            "could not find the requested resource",
        ],
        meaning: "the custom resources of Calico were deleted",
        hint: || INSTALL_CALICO.into(),
    },
    Known {
        id: "C05",
        parts: &["error waiting for pod: Unauthorized"],
        meaning: "the token of the Multus plugin is invalid: it has expired, or its ServiceAccount was deleted",
        hint: || commands::restart("kube-system", "kube-multus-ds"),
    },
    Known {
        id: "C05",
        parts: &["failed to get context for the kubeconfig", "multus"],
        meaning: "the kubeconfig of the Multus plugin is missing",
        hint: || "install Multus again; only if you have removed it, delete 00-multus.conf on node NODE".into(),
    },
    Known {
        id: "C08",
        parts: &["multus.sock"],
        meaning: "Multus does not run on the node, but its CNI configuration is there",
        hint: || "start its DaemonSet; only if you have removed it, delete 00-multus.conf on node NODE".into(),
    },
    Known {
        id: "C08",
        parts: &["cilium.sock"],
        meaning: "Cilium does not run on the node, but its CNI configuration is there",
        hint: || "start its DaemonSet; only if you have removed it, delete 05-cilium.conflist on node NODE".into(),
    },
    Known {
        id: "C08",
        parts: &["antrea/cni.sock"],
        meaning: "Antrea does not run on the node, but its CNI configuration is there",
        hint: || "start its DaemonSet; only if you have removed it, delete 10-antrea.conflist on node NODE".into(),
    },
    Known {
        id: "C08",
        parts: &["/var/lib/calico/nodename: no such file"],
        meaning: "Calico has not started on the node since its files were removed",
        hint: || "start its DaemonSet there: it creates the file /var/lib/calico/nodename".into(),
    },
    Known {
        id: "C08",
        parts: &["/run/flannel/subnet.env: no such file"],
        meaning: "Flannel has not started on the node since the last boot",
        hint: || "start its DaemonSet there: it creates the file /run/flannel/subnet.env".into(),
    },
    Known {
        id: "C07",
        parts: &["cni0", "already has an IP address different from"],
        meaning: "cni0 has an address of another range",
        hint: || {
            format!(
                "if cni0 still has that address: empty the node with '{}', then delete the bridge there, \
               as root: 'ip link del cni0'",
                commands::evacuate()
            )
        },
    },
    Known {
        id: "C24",
        parts: &["already has an IP address different from"],
        meaning: "the bridge of the pods has an address of another range",
        hint: || {
            format!(
                "if the bridge still has that address: empty the node with '{}', then delete the bridge \
               there: the next pod creates it again",
                commands::evacuate()
            )
        },
    },
    Known {
        id: "C09",
        parts: &["no IP addresses available in range"],
        meaning: "all addresses of the node are reserved",
        hint: || "compare the files in /var/lib/cni/networks on node NODE with 'crictl pods'".into(),
    },
    Known {
        id: "C09",
        parts: &["failed to request", " addresses"],
        meaning: "no IPPool has a free address for the node",
        hint: || "add an IPPool, or check the node selectors and the limits for blocks of the others".into(),
    },
    Known {
        id: "C02",
        parts: &["failed to find plugin"],
        meaning: "the runtime does not find a CNI plugin",
        hint: || "restart the pod of the CNI on the node: it installs its plugin".into(),
    },
    Known {
        id: "C13",
        parts: &["cni plugin not initialized"],
        meaning: "the runtime has no valid CNI configuration",
        hint: || "restart the pod of the CNI on the node: it writes its configuration".into(),
    },
    Known {
        id: "C26",
        parts: &["/cni/bin/", "permission denied"],
        meaning: "the runtime may not run a CNI plugin",
        hint: || {
            "check the mount options and the SELinux label of /opt/cni/bin on node NODE: 'restorecon -R /opt/cni/bin'"
                .into()
        },
    },
    Known {
        id: "C15",
        parts: &["error getting ClusterInformation", "dial tcp"],
        meaning: "the Calico plugin cannot connect to the API server",
        hint: || "check kube-proxy on the node: the plugin uses the Service kubernetes".into(),
    },
    Known {
        id: "C13",
        parts: &["unsupported CNI result version"],
        meaning: "a CNI plugin is newer than the runtime",
        hint: || "set cniVersion to 1.0.0 in its configuration, or update the runtime".into(),
    },
];

/// The place in [`KNOWN`] of the error in a message. Other users can create such events, so it is only a hint.
fn known(message: &str) -> Option<usize> {
    KNOWN
        .iter()
        .position(|known| known.parts.iter().all(|part| message.contains(part)))
}

/// Whether a finding of [`errors`] explains a message.
pub fn is_known(message: &str) -> bool {
    known(message).is_some()
}

/// Whether the cause of an error is known, and gone.
pub fn has_ended(context: &Context<'_>, error: &PodError) -> bool {
    known(&error.message).is_some_and(|place| is_over(context, error, &KNOWN[place]))
}

/// How the plugin logs in to which an error belongs.
fn identity<'a>(context: &Context<'a>, error: &PodError, known: &Known) -> Option<&'a Identity> {
    let mut identities = context.local(&error.node)?.identities.iter();
    // The meaning names the CNI.
    let meaning = known.meaning.to_ascii_lowercase();
    identities.find(|identity| meaning.contains(&identity.cni))
}

/// Whether an error is from a time when a CNI did not run, or could not log in, and it works again or was removed. The API server keeps
/// Events for an hour.
fn is_over(context: &Context<'_>, error: &PodError, known: &Known) -> bool {
    if known.id == "C05" && identity(context, error, known).is_some_and(|identity| identity.login == Login::Works) {
        return true;
    }
    // After a boot, pods fail until kube-proxy runs, and then wait for their next try.
    if known.id == "C15" && identity(context, error, known).is_some_and(|identity| identity.connects) {
        return true;
    }
    let missed = error
        .message
        .split_once("failed to find plugin ")
        .and_then(|(_, rest)| rest.split(' ').next());
    if let Some((name, local)) = missed.zip(context.local(&error.node))
        && known.id == "C02"
    {
        return local
            .plugin_file(name.trim_matches(['"', '\\']))
            .is_some_and(|(_, file)| file.is_executable);
    }
    context.catalogue.cnis().any(|entry| {
        let is_unused = |local: &Local| {
            local.files.contains_key(&local.runtime.config_folder)
                && !used(local).any(|plugin| entry.plugins.contains(&plugin.kind))
        };
        let is_removed =
            || context.is_installed(entry) == Some(false) && context.local(&error.node).is_some_and(is_unused);
        // These messages name a file of the CNI.
        if known.id == "C08" && known.parts[0].contains(&entry.name) {
            return is_removed() || context.agents(entry).any(|agent| agent.ready_on.contains(&error.node));
        }
        known.meaning.contains(&entry.title) && is_removed() && context.in_use().is_none()
    })
}

/// What to do. The hint of C15 is for plugins that use the Service `kubernetes`, and those about Calico are for an
/// installed one.
fn hint(context: &Context<'_>, error: &PodError, known: &Known) -> String {
    let calico = context.catalogue.entry("calico");
    let calico = calico.filter(|entry| known.id != "C15" && known.meaning.contains(&entry.title));
    if let Some(entry) = calico.filter(|entry| context.is_installed(entry) == Some(false)) {
        return context.remedy(entry);
    }
    match identity(context, error, known) {
        Some(Identity {
            server, uses_service, ..
        }) if known.id == "C15" && *uses_service == Some(false) => {
            format!("the plugin connects to {server}, not to the Service kubernetes: check this address")
        }
        _ => (known.hint)(),
    }
}

/// What to do about the newest of these errors. Nothing if it is unknown or over.
pub fn advice(context: &Context<'_>, errors: &[&PodError]) -> Option<String> {
    let newest = errors.iter().max_by(|one, other| one.last_seen.cmp(&other.last_seen))?;
    let known = &KNOWN[known(&newest.message)?];
    (!is_over(context, newest, known)).then(|| hint(context, newest, known))
}

/// Known errors on nodes for which the same check has no finding yet.
///
/// Only the newest one of a node counts: while a CNI is deleted, its plugin fails for several reasons in turn. If they are
/// from the same second, the first one in [`KNOWN`] counts.
pub fn errors(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let mut newest: BTreeMap<(&'static str, &str), (&PodError, usize)> = BTreeMap::new();
    for error in context.pod_errors() {
        let Some(place) = known(&error.message) else { continue };
        let known = &KNOWN[place];
        let is_explained = |finding: &Finding| finding.id == known.id && finding.nodes.contains(&error.node);
        if findings.iter().any(is_explained) || is_over(context, error, known) {
            continue;
        }
        let found = newest.entry((known.id, error.node.as_str())).or_insert((error, place));
        if (&error.last_seen, Reverse(place)) > (&found.0.last_seen, Reverse(found.1)) {
            *found = (error, place);
        }
    }
    let mut by_check: BTreeMap<&'static str, Vec<(&str, Problem)>> = BTreeMap::new();
    for ((id, node), (error, place)) in newest {
        let known = &KNOWN[place];
        // Users can create Events as well, and some are from before a repair.
        let text = format!(
            "according to Events of the last hour, pods failed to start or stop: {}",
            known.meaning
        );
        let problem = Problem::new(Level::Crit, text, hint(context, error, known));
        by_check.entry(id).or_default().push((node, problem));
    }
    for (id, problems) in by_check {
        report(id, findings, problems);
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests;
