//! A static pod holds the endpoint of the cluster.

use super::{MANIFESTS, recover::recover};
use crate::{
    nodes::endpoint::{POD, await_address},
    site::Site,
};

/// The pod mounts `admin.conf`, and is moved aside with the control plane.
pub fn renewed_and_moved(site: &Site) {
    let sh = |lines: &str| site.sh("cp1", lines);
    sh(&format!(
        "{POD}; sed s/vip/retired/ {MANIFESTS}/vip.yaml >/root/retired.yaml"
    ));
    await_address(site, "cp1", true);
    let process = || site.try_sh("cp1", "pgrep -of '^sh -ec ip addr'").stdout;
    let before: String = process();
    site.etcd("recover --renew-certs --yes").expect(0);
    await_address(site, "cp1", true);
    assert_ne!(process(), before, "the pod still has the old admin.conf");

    site.mark();
    sh(&format!("mv {MANIFESTS}/* /root"));
    site.broken("etcd");
    recover(site).says("/root/retired.yaml stays");
    sh(&format!("test -e {MANIFESTS}/vip.yaml; rm /root/retired.yaml"));
    await_address(site, "cp1", true);

    sh(&format!(
        "mv {MANIFESTS}/vip.yaml /root; sed -i.old 's|server: .*|server: https://10.77.0.99:6443|' /etc/kubernetes/admin.conf"
    ));
    await_address(site, "cp1", false);
    let ran = site.etcd("recover --yes --step-timeout=5s").expect(5);
    site.follow_hint("cp1", ran.says("the endpoint https://10.77.0.99:6443 does not answer"));
    await_address(site, "cp1", true);
    sh("cd /etc/kubernetes; mv admin.conf.old admin.conf; rm manifests/vip.yaml");
}
