//! Which member an endpoint belongs to.

use super::OtherEndpoint;
use crate::{
    Id, Member,
    decide::{clusters::Cluster, names::Names},
    facts::Sample,
};

/// The member of an endpoint: by the ID that it returns, else by its pod, else by the client URLs in the member list.
pub fn member_of(sample: &Sample, main: &Cluster, others: &[Cluster], names: &Names<'_>) -> Option<Id> {
    // A member that lost its data and bootstrapped again has its old ID in another cluster.
    let is_elsewhere = |id: Id| others.iter().any(|other| other.reported_by.contains(&id));
    if let Some(status) = sample.status() {
        let is_listed =
            main.id.is_none_or(|cluster| cluster == status.cluster) && main.members.get(status.id).is_some();
        return (is_listed && !is_elsewhere(status.id)).then_some(status.id);
    }
    let listed = |id: Id| main.members.get(id).map(|member| member.id);
    if let Some(id) = sample.id() {
        return listed(id).filter(|_| !is_elsewhere(id));
    }
    if let Some(id) = sample.pod.as_deref().and_then(|pod| names.member_of(pod)) {
        return listed(id);
    }
    let has_address = |member: &&Member| {
        let mut urls = member.client_urls.iter();
        urls.any(|url| address(url).as_deref() == Some(sample.address.as_str()))
    };
    main.members.iter().find(has_address).map(|member| member.id)
}

/// `10.0.0.1:2379` of `https://10.0.0.1:2379`.
pub fn address(url: &str) -> Option<String> {
    let rest = url.split_once("://").map(|(_, rest)| rest)?;
    Some(rest.split(['/', '?']).next().unwrap_or(rest).to_ascii_lowercase())
}

/// `10.0.0.1` of `https://10.0.0.1:2379`, `fd00::1` of `https://[fd00::1]:2379`.
pub fn host(url: &str) -> Option<String> {
    let address = address(url)?;
    let host = match address.strip_prefix('[') {
        Some(rest) => rest.split(']').next().unwrap_or_default(),
        None => address.rsplit_once(':').map_or(address.as_str(), |(host, _)| host),
    };
    (!host.is_empty()).then(|| host.to_owned())
}

/// Whether other machines cannot reach a URL: it has a loopback address, or one that means all interfaces.
pub fn is_loopback(url: &str) -> bool {
    let host = host(url);
    matches!(
        host.as_deref(),
        Some("localhost" | "127.0.0.1" | "::1" | "0.0.0.0" | "::")
    )
}

/// An endpoint that belongs to no member of the main cluster.
pub fn other_endpoint(sample: &Sample, main: &Cluster) -> OtherEndpoint {
    let status = sample.status();
    let reason = match status {
        Some(status) if main.id.is_some_and(|cluster| cluster != status.cluster) => {
            let main = main.id.unwrap_or_default();
            format!("it belongs to cluster {}, not to {main}", status.cluster)
        }
        Some(_) if main.members.len() > 1 => {
            "it is not in the member list: it was removed, or it bootstrapped a new cluster".to_owned()
        }
        Some(_) => "it is not in the member list".to_owned(),
        None => fault(sample),
    };
    OtherEndpoint {
        reason,
        ..unidentified(sample)
    }
}

/// An endpoint where no member list is known.
pub fn unidentified(sample: &Sample) -> OtherEndpoint {
    OtherEndpoint {
        address: sample.address.clone(),
        id: sample.id(),
        revision: sample.revision(),
        cluster: sample.status().map(|status| status.cluster),
        reason: fault(sample),
    }
}

/// Why an endpoint did not identify itself.
pub fn fault(sample: &Sample) -> String {
    if let Some(fault) = sample.fault() {
        return fault.to_string();
    }
    match &sample.local_list {
        Some(Err(fault)) => format!("it did not return the member list: {fault}"),
        _ => "it did not return its member ID".to_owned(),
    }
}
