//! `kubectl etcd-status`.

pub mod control_plane;
pub mod faults;
pub mod hints;
pub mod last_copy;
pub mod links;
pub mod local;
pub mod members;
pub mod random;
pub mod recover;
pub mod restore;
pub mod status;
pub mod unfit;
pub mod virtual_ip;

use serde_json::Value;
use testsupport::{DEFAULT_TIMEOUT, Ran, wait_for};

use crate::site::{Site, until};

const PKI: &str = "/etc/kubernetes/pki/etcd";
const MANIFESTS: &str = "/etc/kubernetes/manifests";
const ASIDE: &str = "/etc/kubernetes/manifests-20230310";

impl Site {
    /// What `docs/incidents.md` asks for while the API server is down.
    fn addresses(&self) -> String {
        Vec::from_iter(
            self.control_plane()
                .iter()
                .map(|node| format!("--ssh-host={node}={}", self.cluster.host(node).address())),
        )
        .join(" ")
    }

    /// Three control planes on one machine are slow, and the API server is often down.
    pub fn etcd_line(&self, args: &str) -> String {
        format!(
            "etcd-status {args} --sudo {} --request-timeout=1s --timeout=10s",
            self.addresses()
        )
    }

    pub fn etcd(&self, args: &str) -> Ran {
        self.run(&self.etcd_line(args))
    }

    fn status_until(&self, is_wanted: impl Fn(&Value) -> bool) -> Value {
        wait_for("another status", DEFAULT_TIMEOUT, || {
            Some(self.etcd("-o json").json()).filter(&is_wanted)
        })
    }

    /// After crashes in earlier drills, kubelets would wait for minutes before they start a container again.
    fn forget_crashes(&self) {
        for node in self.control_plane() {
            self.sh(node, "systemctl restart kubelet");
        }
    }

    /// Stops the control plane of these nodes, as people do.
    pub fn move_aside(&self, nodes: &[&str]) {
        for node in nodes {
            self.sh(node, &format!("mv -T {MANIFESTS} {ASIDE}"));
        }
        for node in nodes {
            until("the end of etcd", || self.try_sh(node, "pgrep -x etcd").code == Some(1));
        }
    }

    /// Copies files of cp1 to cp3. Open connections stay until its servers restart.
    fn copy_certificates(&self, files: &str, servers: &str) {
        let archive: String = self.sh("cp1", &format!("cd {PKI}/..; tar -cz {files} | base64"));
        self.sh(
            "cp3",
            &format!("echo '{archive}' | base64 -d | tar -xzC {PKI}/..; pkill -KILL -x '{servers}'"),
        );
    }

    /// etcd then ends at each start.
    fn damage(&self, node: &str) {
        self.sh(node, "cd /var/lib/etcd; rm -rf member-before-* member/snap/db; echo damaged >member/snap/db; pkill -KILL -x etcd");
    }

    /// A voter whose machine does not exist.
    fn add_voter(&self, port: u16) {
        until("the voter", || {
            self.try_sh(
                "cp1",
                &format!("etcdctl member add cp4 --peer-urls=https://10.77.0.14:{port}"),
            )
            .code
                == Some(0)
        });
    }

    /// Leaves so many times 1.5 MB of free pages in each database, except that of cp3.
    pub fn fragment(&self, times: usize) {
        self.sh(
            "cp1",
            &format!(
                "for i in $(seq {times}); do head -c 1500000 /dev/zero | etcdctl put large; done; etcdctl del large"
            ),
        );
        self.sh("cp3", "etcdctl compaction --physical $(etcdctl get large -w fields | sed -n 's/^.Revision. : //p'); etcdctl defrag");
        until("free space", || {
            self.etcd("defrag --dry-run=client")
                .expect(0)
                .stdout
                .matches("defragmented")
                .count()
                >= 2
        });
    }
}

fn verdict(wanted: &'static str) -> impl Fn(&Value) -> bool {
    move |seen: &Value| seen["verdict"] == wanted
}

#[track_caller]
fn row<'a>(seen: &'a Value, name: &str) -> &'a Value {
    seen["members"]
        .as_array()
        .unwrap()
        .iter()
        .find(|member| member["name"] == name)
        .expect(name)
}

fn findings<'a>(seen: &'a Value, id: &str) -> Vec<&'a Value> {
    seen["findings"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|finding| finding["id"] == id)
        .collect()
}
