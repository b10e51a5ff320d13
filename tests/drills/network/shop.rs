//! Clients that call a Service all the time.

use testsupport::{DEFAULT_TIMEOUT, wait_for};

use crate::site::Site;

pub fn run_shop(site: &Site) {
    site.admin("kubectl delete deployment/web pdb/web --ignore-not-found --cascade=foreground");
    site.cluster.apply(include_str!("shop.yaml"));
    site.admin("for name in deployment/web daemonset/client; do kubectl rollout status --timeout=2m $name; done");
    wait_requests(site);
    site.begin();
}

pub fn wait_requests(site: &Site) {
    for node in &site.nodes {
        site.sh(node, ": >/var/log/requests");
        wait_for("the client", DEFAULT_TIMEOUT, || {
            site.sh(node, "cat /var/log/requests")
                .ends_with(&"ok\n".repeat(10))
                .then_some(())
        });
        site.sh(node, ": >/var/log/requests");
    }
}

/// Logs the failed requests, and asserts that they are fewer than one in a hundred.
pub fn assert_served(site: &Site) {
    let requests: String = site
        .nodes
        .iter()
        .map(|node| site.sh(node, "cat /var/log/requests"))
        .collect();
    let failed: Vec<&str> = requests.lines().filter(|line| *line != "ok").collect();
    eprintln!(
        "{} of {} requests failed: {failed:?}",
        failed.len(),
        requests.lines().count()
    );
    assert!(failed.len() * 100 < requests.lines().count());
}
