//! What a wait costs the node that it polls.

use testsupport::Hosts as TestHosts;
use upkeep_node::health::{Link, View, Watch};

use super::{connect, parse, wait};

/// sshd runs `sshrc` for each session. The kubeconfig makes it a control plane node, on which no API server runs.
const SETUP: &str = "mkdir -p /etc/ssh /etc/kubernetes; echo 'kind: Config' >/etc/kubernetes/scheduler.conf
echo 'echo >>/tmp/sessions' >/etc/ssh/sshrc; install -m 666 /dev/null /tmp/sessions";

#[test]
fn each_poll_after_the_first_is_one_call() {
    if !TestHosts::can_run() {
        return;
    }
    let bed = TestHosts::start(1);
    let node = bed.host(1);
    node.exec(&["sh", "-ec", SETUP]).expect(0);
    let sessions = || node.exec(&["cat", "/tmp/sessions"]).expect(0).stdout.len();
    let host = connect(&parse(bed.flags()), node);
    let mut watch = Watch::new(host, Link::ApiServer..=Link::Node, View::default(), 1);
    let counts: Vec<usize> = wait(async {
        let mut counts: Vec<usize> = Vec::new();
        for _ in 0..3 {
            let found = watch.poll().await.unwrap();
            assert_eq!(found, Some((Link::ApiServer, "kube-apiserver does not run".to_owned())));
            counts.push(sessions());
        }
        counts
    });
    assert!(counts[0] <= 6, "{counts:?}");
    assert_eq!([counts[1] - counts[0], counts[2] - counts[1]], [1, 1]);
}
