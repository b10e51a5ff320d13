//! Connections that end in the middle of an operation. The tests of each operation cut those of a worker.

use super::{
    Site, images,
    reboot::boots,
    reset::{REJOIN, members},
};

#[test]
#[ignore = "takes minutes: run make test-kubeadm"]
fn a_second_run_finishes_after_cut_connections() {
    let Some(site) = Site::start() else { return };
    let (worker, member) = (site.cluster.worker(), site.cluster.host(3));
    images::interrupted(&site);

    site.with_cuts("cp3 --reboot --yes --step-timeout=90s", &member);
    assert_eq!(boots(&member), 2);
    site.assert_serves("cp3");

    site.with_cuts("cp3 --reset --yes", &member);
    assert!(site.node("cp3").is_null() && !members(&site).contains("cp3"));
    site.with_cuts(&format!("cp3 {REJOIN}"), &member);
    site.assert_serves("cp3");
    assert_eq!(members(&site).matches(", false").count(), 3);

    site.with_cuts("w1 --shutdown --yes --step-timeout=90s", &worker);
    assert!(!worker.is_on());
}
