//! Runs at the same time, and clusters that change during a run.

use testsupport::Live;

use crate::{
    nodes::evacuate,
    site::{Site, until},
};

/// Starts a reboot, which waits in its `--before-reboot` until `/run/paused` is deleted.
fn paused_reboot(site: &Site, node: &str) -> Live {
    let pause: &str = "--before-reboot='touch /run/paused; while [ -e /run/paused ]; do sleep 0.2; done'";
    // Not even this flag covers a risk that the preview has not shown.
    let line: String = format!("{node} --reboot --yes --ignore-preflight-errors=Quorum {pause}");
    let mut live = Live::start(site.command(&evacuate(&line)));
    until("the command", || {
        assert!(live.is_running(), "{}", live.said());
        site.try_sh(node, "test -e /run/paused").code == Some(0)
    });
    live
}

pub fn control_plane(site: &Site) {
    let mut adding = Live::start(site.command("etcd-status add cp4 10.77.0.14 --yes --timeout=10s"));
    adding.wait_for("waiting until cp4");
    site.refuses("cp3 --reboot", &format!("pid {})", adding.pid()));
    adding.signal("INT");
    adding.finish().expect(130);

    site.fragment(4);
    let mut reboot: Live = paused_reboot(site, "cp3");
    let holder: String = site
        .admin("kubectl -n kube-public get lease kubectl-upkeep-control-plane-lock -o jsonpath={.spec.holderIdentity}");
    site.run("etcd-status remove cp2 --confirm=cp2 --timeout=10s")
        .expect(3)
        .says(&holder);
    site.etcd("defrag --yes").expect(3).says(&holder);
    site.try_sh("cp3", "flock -n /run/kubectl-upkeep.lock true").expect(1);

    // etcdctl knows no lock.
    site.sh(
        "cp1",
        "etcdctl member remove $(etcdctl member list | grep cp2 | cut -d , -f 1)",
    );
    site.sh("cp3", "rm /run/paused");
    reboot.wait_for("the risk has grown");
    eprintln!("{}", reboot.finish().expect(4).says_nothing_of("rebooting").text());
    site.etcd("add cp2 --yes").expect(0);
    site.run("evacuate cp3 --uncordon").expect(0);
    assert_eq!(site.sh("cp1", "etcdctl role list; ls /run/kubectl-upkeep-etcd"), "");
}

/// With the API server, and with only the nodes of an earlier status.
pub fn other_machine(site: &Site) {
    site.etcd("").says("OK 3/3");
    site.sh("cp3", "echo other >/run/id; mount --bind /run/id /etc/machine-id");
    site.refuses("cp3 --reboot", "another machine ID");
    site.run("cni-purge list --sudo").expect(4).says("another machine ID");
    site.move_aside(&["cp3"]);
    site.etcd("recover --yes").expect(4).says("another machine ID");
    site.move_aside(&["cp1"]);
    site.run("etcd-status recover --sudo --yes --request-timeout=1s --timeout=10s")
        .expect(4)
        .says("node/cp1 manifests moved back")
        .says("another machine ID");
    site.sh(
        "cp3",
        "test ! -e /etc/kubernetes/manifests/etcd.yaml; umount /etc/machine-id",
    );
    site.etcd("recover --yes").expect(0);
}

/// kured itself does not run: this is its annotation.
pub fn kured(site: &Site) {
    let annotate = |value: &str| {
        site.admin(&format!(
            "kubectl -n kube-system annotate --overwrite daemonset/kube-proxy 'weave.works/kured-node-lock{value}'"
        ))
    };
    annotate(r#"={"nodeID": "cp2"}"#);
    let mut live = Live::start(site.command(&evacuate("w1 --reboot --yes")));
    live.wait_for("waiting for kured: it holds its lock for node/cp2");
    assert!(site.node("w1")["spec"]["unschedulable"].is_null());
    annotate(r#"={"nodeID": "manual"}"#);
    live.finish().expect(0).says("node/w1 rebooted");
    annotate("-");
}
