//! A boot changes a node, which is Ready nevertheless.

use crate::site::Site;

const BOTH: &str = "w1 w2 --reboot --yes";

/// A service that its socket starts, as iscsid.
const ON_DEMAND: &str = r"cd /etc/systemd/system
printf '[Service]\nExecStart=/bin/sleep 1d\n[Install]\nWantedBy=multi-user.target' >storage.service
printf '[Socket]\nListenStream=/run/storage\n[Install]\nWantedBy=sockets.target' >storage.socket
systemctl enable --now storage.socket; systemctl start storage";

/// No state of a unit shows it, and the node itself still reaches all pods.
const RULE: &str = "-t mangle -A FORWARD -p tcp -j DROP";

fn finish(site: &Site) {
    site.evacuate("w1 --reboot --yes")
        .expect(0)
        .says_nothing_of("rebooting");
}

/// It was stopped, but not disabled.
pub fn firewalld(site: &Site) {
    site.sh("w1", &format!("{ON_DEMAND}; systemctl enable firewalld"));
    let refused = site.refuses(
        "w1 w2 --reboot",
        "its boot would turn on firewalld.service, which is off now",
    );
    site.follow_hint("w1", &refused);
    site.evacuate("w1 --reboot --yes").expect(0);
    site.sh("w1", "! systemctl is-active firewalld");
    site.sh("w1", "systemctl disable --now storage.socket");
}

pub fn rule_of_a_script(site: &Site) {
    site.sh(
        "w1",
        &format!(r"printf '#!/bin/sh\niptables -w {RULE}' | install /dev/stdin /etc/rc.local"),
    );
    let ran = site
        .evacuate(&format!("{BOTH} --before-reboot='test $https_proxy'"))
        .expect(4);
    ran.says("it is Ready, but its pods do not reach")
        .says_nothing_of("w2 cordoned");
    site.paste(&ran.hint("kubectl cni-purge doctor")).expect(1).says(RULE);
    site.sh(
        "w1",
        &format!("rm /etc/rc.local; iptables -w {}", RULE.replace("-A", "-D")),
    );
    finish(site);
}

/// No such device exists, and no boot follows.
pub fn swap_partition(site: &Site) {
    const PREVIEW: &str = "w1 --reboot --dry-run=client";
    site.sh("w1", "sed -i.old /failSwapOn/d /var/lib/kubelet/config.yaml; systemctl mask swap.target; echo '/dev/missing2 none swap sw 0 0' >/etc/fstab");
    site.follow_hint("w1", &site.refuses(PREVIEW, "/dev/missing2 in /etc/fstab"));
    site.evacuate(PREVIEW).expect(0);
    site.sh(
        "w1",
        ": >/etc/fstab; systemctl unmask swap.target; cd /var/lib/kubelet; mv config.yaml.old config.yaml",
    );
}
