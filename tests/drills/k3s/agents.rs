//! An agent of k3s does not work, or has lost its pod network.

use testsupport::Ran;

use super::{CONFIG, DATA, restart, step_for};
use crate::{
    nodes::errors::first_hint,
    site::{Site, until},
};

const VARIABLES: &str = "/etc/systemd/system/k3s-agent.service.env";

fn repair(site: &Site) -> Ran {
    site.incident("evacuate NODE --repair --sudo", "w1 --yes")
}

pub fn repairs(site: &Site) {
    site.sh("w1", "systemctl disable --now k3s-agent");
    site.upkeep_first("k3s-agent is stopped", "evacuate node/w1 --repair", || repair(site))
        .expect(0)
        .says("k3s-agent started")
        .says("k3s-agent enabled")
        .says("has started a new pod");

    site.sh("w1", "kill -STOP $(systemctl show -P MainPID k3s-agent)");
    repair(site).expect(0).says("k3s-agent resumed");

    site.sh("w1", &format!("rm {DATA}/agent/client-kubelet.crt"));
    repair(site)
        .expect(0)
        .says("client-kubelet.crt does not exist")
        .says("k3s-agent restarted");
}

/// Each printed step is pasted.
pub fn settings(site: &Site) {
    for (fault, cause, place) in [
        (
            format!("sed -i '/^kubelet-arg:/a \\  - network-plugin=cni' {CONFIG}"),
            "does not know a flag",
            "config.yaml:3: - network-plugin=cni",
        ),
        (
            format!("sed -i s/10.77.0.21/10.77.0.29/ {CONFIG}"),
            "not 10.77.0.29",
            "config.yaml:1:",
        ),
        (
            format!("sed -i s/6443/6433/ {VARIABLES}; rm {DATA}/agent/etc/*.json"),
            "6443",
            "service.env:",
        ),
        (
            "date +%N >/etc/rancher/node/password".to_owned(),
            "another password",
            "server node-passwd entry",
        ),
    ] {
        site.may_change("node-password");
        site.break_k3s("w1", &fault);
        let ran: Ran = site
            .upkeep_first(cause, "evacuate node/w1 --repair", || repair(site))
            .expect(4);
        site.follow(step_for(ran.says(place), cause));
        until("the agent", || {
            site.try_sh("w1", "systemctl is-active k3s-agent").code == Some(0)
        });
        repair(site).expect(0);
    }

    // These steps open an editor.
    for (file, change, cause) in [
        (CONFIG, "sed -i 's/^kubelet-arg:/ kubelet-arg:/'", "is not valid YAML"),
        // With its certificate, an agent needs no token.
        (
            VARIABLES,
            &format!("rm {DATA}/agent/client-*.crt; sed -i s/0123/3210/"),
            "its token is not that of the cluster",
        ),
    ] {
        site.break_k3s("w1", &format!("cp -p {file} /opt/drill/original; {change} {file}"));
        assert!(step_for(&repair(site).expect(4), cause).contains(file));
        site.sh("w1", &format!("cp -p /opt/drill/original {file}; {}", restart("w1")));
    }
    repair(site).expect(0);
}

pub fn network(site: &Site) {
    site.sh("w1", "ip link del flannel.1");
    site.cause("", "node w1: ");
    site.incident("cni-purge doctor --probe --fix --sudo", "--yes")
        .expect(0)
        .says("C38 fixed");

    // A server gets only its step.
    site.sh("cp1", "ip route flush dev flannel.1");
    site.follow(&site.cause("", "node cp1: it lacks the route"));
    site.holds("api traffic");

    site.run("evacuate w2").expect(0);
    site.purge("doctor --probe")
        .expect(0)
        .says_nothing_of("no pod to send from");
    site.admin("kubectl uncordon w2");
}

/// k3s keeps these operations, so the plugin prints its commands.
pub fn rejoin_and_reset(site: &Site) {
    site.may_change("node-password");
    let confirmed = |ran: Ran| first_hint(&ran).replace("--delete'", "--delete --yes'");
    site.run("evacuate w1 --delete")
        .expect(3)
        .says("disable --now k3s-agent")
        .says_nothing_of("finalizers");
    site.follow(&confirmed(site.refuses("w1 --rejoin", "joins by itself")));
    site.holds("nodes pods traffic");

    site.spend("w2");
    site.follow(&confirmed(site.refuses("w2 --reset", "it runs k3s")));
    site.sh("w2", &format!("test ! -e {DATA}/agent; ! ip link show flannel.1"));
    assert!(site.node("w2").is_null());
}
