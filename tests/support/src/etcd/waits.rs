//! Waits for states of an etcd cluster.

use super::{Etcd, EtcdMember};
use crate::wait::{DEFAULT_TIMEOUT, wait_for};

impl Etcd {
    /// Waits for a leader, and returns its number.
    pub fn wait_leader(&self) -> usize {
        wait_for("a leader", DEFAULT_TIMEOUT, || {
            let at = self.members.iter().position(|member| member.leads())?;
            Some(at + 1)
        })
    }

    /// Waits until every member serves clients. A member can lead before that.
    pub(super) fn wait_serving(&self) {
        wait_for("all members to serve clients", DEFAULT_TIMEOUT, || {
            self.members.iter().all(EtcdMember::serves).then_some(())
        });
    }

    /// Waits until every running member reports that it is healthy.
    pub fn wait_healthy(&self) {
        let names = || self.members.iter().filter(|member| member.server.is_running());
        wait_for("all members to be healthy", DEFAULT_TIMEOUT, || {
            names().all(|member| member.is_healthy()).then_some(())
        });
    }

    /// Adds a voter and never starts it. etcd accepts it when the connections are five seconds old.
    pub fn add_unstarted(&self) {
        let url = self.peer_url(self.members.len() + 1);
        wait_for("etcd to take a new member", DEFAULT_TIMEOUT, || {
            let out = self.etcdctl(&["member", "add", "new", &format!("--peer-urls={url}")]);
            out.status.success().then_some(())
        });
    }

    /// Waits until every running member reports that there is no leader.
    pub fn wait_no_leader(&self) {
        let alive = || self.members.iter().filter(|member| member.server.is_running());
        wait_for("all members to know no leader", DEFAULT_TIMEOUT, || {
            let page = |member: &EtcdMember| member.page("/metrics").unwrap_or_default();
            alive()
                .all(|member| page(member).contains("\netcd_server_has_leader 0"))
                .then_some(())
        });
    }
}
