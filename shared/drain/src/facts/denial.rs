//! Why the API server would not admit a pod.

use super::{Milli, milli};

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Denial {
    /// It hits the controller too.
    Certain(String),
    /// By a rule that can depend on the user.
    OfUser(String),
    /// Pods that leave can make room.
    Quota(String),
    /// The server has not judged the pod.
    Unanswered(String),
}

/// Parts of the messages of admission plugins that judge only the pod.
const OF_POD: [&str; 8] = [
    "violates PodSecurity",
    "failed quota: ",
    "insufficient quota to match",
    " usage per ",
    " limit to request ratio per ",
    "error looking up service account",
    "no PriorityClass with name",
    "pod rejected: RuntimeClass",
];

impl Denial {
    /// Nothing if the answer says nothing against a replacement.
    pub fn of(code: u16, message: &str) -> Option<Self> {
        // The pod of a dry run has a random name.
        let text: String = message
            .strip_prefix("pods \"")
            .and_then(|rest| rest.split_once("\" is forbidden: "))
            .map_or(message, |(_, why)| why)
            .to_owned();
        let lacks_right: bool = text.starts_with("User \"");
        match code {
            _ if text.contains("denied the request") || text.starts_with("ValidatingAdmissionPolicy") => {
                Some(Self::OfUser(text))
            }
            403 if lacks_right
                || text.contains("is being terminated")
                || text.starts_with("status unknown for quota") =>
            {
                None
            }
            403 if text.starts_with("exceeded quota: ") => Some(Self::Quota(text)),
            403 if OF_POD.iter().any(|part| text.contains(part)) => Some(Self::Certain(text)),
            403 if text != message => Some(Self::OfUser(text)),
            403 => None,
            _ => Some(Self::Unanswered(text)),
        }
    }
}

/// Whether one pod fits after so many like it have left. `text` has `requested: pods=1, used: pods=2, limited: pods=2`.
pub fn fits_quota(text: &str, leaving: usize) -> bool {
    let amounts = |label: &str| -> Vec<Milli> {
        let pairs = text
            .split(", ")
            .filter_map(|part| part.strip_prefix(label))
            .flat_map(|list| list.split(','));
        pairs.filter_map(|pair| milli(pair.split_once('=')?.1)).collect()
    };
    let mut all = amounts("requested: ")
        .into_iter()
        .zip(amounts("used: "))
        .zip(amounts("limited: "));
    all.all(|((one, used), limit)| {
        (used - one.saturating_mul(Milli::try_from(leaving).unwrap_or(0))).max(0) + one <= limit
    })
}
