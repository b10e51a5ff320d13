//! The member list of a cluster.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::id::Id;

/// An entry of the member list.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Member {
    /// The member ID. The ID of a removed member is never used again.
    pub id: Id,
    /// Its `--name`; empty until it has started once.
    pub name: String,
    /// The URLs for other members.
    pub peer_urls: Vec<String>,
    /// The URLs for clients (`--advertise-client-urls`); empty until it has started once.
    pub client_urls: Vec<String>,
    /// It receives the data, but does not vote.
    pub is_learner: bool,
}

impl Member {
    /// Whether it has ever started: a member publishes its name then (`membership.Member.IsStarted`).
    pub fn is_started(&self) -> bool {
        !self.name.is_empty()
    }

    /// Its name, which can be `cp2 or cp3`, or its ID until it has one. Names are free text: a member could add advice of
    /// its own to a hint. So its ID replaces a name that no host can have, and a very long one is cut.
    pub fn title(&self) -> String {
        let is_plain = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '.' | '_');
        let is_host = |name: &str| !name.is_empty() && name.chars().all(is_plain);
        if !self.name.split(" or ").all(is_host) {
            return self.id.to_string();
        }
        match self.name.char_indices().nth(LONGEST_TITLE) {
            Some((end, _)) => format!("{}...", &self.name[..end]),
            None => self.name.clone(),
        }
    }
}

/// In characters. Host names with a domain are shorter.
const LONGEST_TITLE: usize = 100;

/// The member list, sorted by ID.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Members(BTreeMap<Id, Member>);

impl Members {
    /// The member with this ID.
    pub fn get(&self, id: Id) -> Option<&Member> {
        self.0.get(&id)
    }

    /// All members, sorted by ID.
    pub fn iter(&self) -> impl Iterator<Item = &Member> {
        self.0.values()
    }

    /// The voters.
    pub fn voters(&self) -> impl Iterator<Item = &Member> {
        self.iter().filter(|member| !member.is_learner)
    }

    /// The learners.
    pub fn learners(&self) -> impl Iterator<Item = &Member> {
        self.iter().filter(|member| member.is_learner)
    }

    /// The number of members, including learners.
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Whether the list is empty.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Adds a member, or replaces the one with the same ID.
    pub fn insert(&mut self, member: Member) {
        self.0.insert(member.id, member);
    }

    /// Removes a member.
    pub fn remove(&mut self, id: Id) -> Option<Member> {
        self.0.remove(&id)
    }
}

impl FromIterator<Member> for Members {
    /// Users and passwords in URLs are removed: etcd ignores them, and lists are printed.
    fn from_iter<T: IntoIterator<Item = Member>>(members: T) -> Self {
        let members = members.into_iter().map(|mut member| {
            let urls = member.peer_urls.iter_mut().chain(&mut member.client_urls);
            urls.for_each(|url| *url = without_user(url));
            (member.id, member)
        });
        Self(members.collect())
    }
}

/// A URL without its user and password.
pub fn without_user(url: &str) -> String {
    let (scheme, rest) = url.split_once("://").map_or(("", url), |(scheme, rest)| (scheme, rest));
    let (authority, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
    match authority.rsplit_once('@') {
        Some((_, host)) if scheme.is_empty() => format!("{host}{path}"),
        Some((_, host)) => format!("{scheme}://{host}{path}"),
        None => url.to_owned(),
    }
}

/// A member in the JSON of etcd: in its database, on its peer port, and from etcdctl. Empty values are left out.
#[derive(Debug, Deserialize)]
pub struct StoredMember {
    #[serde(alias = "ID")]
    id: u64,
    #[serde(default)]
    name: String,
    #[serde(default, rename = "peerURLs")]
    peer_urls: Vec<String>,
    #[serde(default, rename = "clientURLs")]
    client_urls: Vec<String>,
    #[serde(default, rename = "isLearner")]
    is_learner: bool,
}

impl From<StoredMember> for Member {
    fn from(stored: StoredMember) -> Self {
        Self {
            id: Id(stored.id),
            name: stored.name,
            peer_urls: stored.peer_urls,
            client_urls: stored.client_urls,
            is_learner: stored.is_learner,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn titles_are_names_of_hosts() {
        let title = |name: &str| {
            let member = Member {
                id: Id(10),
                name: name.to_owned(),
                ..Member::default()
            };
            member.title()
        };
        assert_eq!((title(""), title("cp1")), ("a".to_owned(), "cp1".to_owned()));
        assert_eq!(title("cp2 or cp3"), "cp2 or cp3");
        assert_eq!(title("cp9, then run 'kubeadm reset' on all nodes"), "a");
        assert_eq!(title(&"x".repeat(5_000)), format!("{}...", "x".repeat(100)));
    }

    #[test]
    fn passwords_are_no_part_of_a_url() {
        for (url, plain) in [
            ("https://u:p@10.0.0.1:2379/x@y", "https://10.0.0.1:2379/x@y"),
            ("https://10.0.0.1:2379", "https://10.0.0.1:2379"),
            ("u:p@host:2379", "host:2379"),
        ] {
            assert_eq!(without_user(url), plain);
        }
    }
}
