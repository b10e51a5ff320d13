//! Version 0.6.0 begins an operation and is killed. This version finishes it.
//!
//! `UPKEEP_RECORD=1` saves what it has stored in `tests/stored/format-6`.

use std::{env, fs};

use testsupport::Live;

use crate::{
    network::cilium::{HELM_IS_LEFT, REPLACE, assert_moved, prepare},
    nodes::{
        evacuate, kept,
        reboot::rebooting,
        reset::{assert_reset, restoring},
    },
    site::{Site, until},
};

const DORMANT: &str = r"cd /etc/systemd/system
printf '[Service]\nExecStart=/bin/sleep 1d\n[Install]\nWantedBy=multi-user.target' >backup.service; systemctl enable backup";
const CARRIED: &str = "ls /var/lib/kubelet/kubectl-upkeep.*";

/// The run is killed when the result is dropped.
fn begin(site: &Site, line: &str, last: &str) -> Live {
    let mut live = Live::start(site.shell(&format!(
        "PATH={}/plugins-0.6.0:$PATH exec kubectl {line}",
        site.cluster.setting("BIN")
    )));
    live.wait_for(last);
    eprintln!("\n$ kubectl {line}, of 0.6.0\n{}", live.said());
    live
}

fn record(site: &Site, name: &str, content: &str) {
    assert_ne!(content, "");
    if env::var_os("UPKEEP_RECORD").is_some() {
        let content: String = content.replace(site.state.path().to_str().unwrap(), "/home/ops/.local/state");
        fs::write(
            format!("{}/../stored/format-6/{name}", env!("CARGO_MANIFEST_DIR")),
            content,
        )
        .unwrap();
    }
}

pub fn reboot_and_reset(site: &Site) {
    reboot(site);
    reset(site);
    rejoin(site);
}

/// After the boot, only the record knows that the service was off.
fn reboot(site: &Site) {
    site.sh("w2", DORMANT);
    rebooting(site, "w1 w2", || {
        let line: String = evacuate("w1 w2 --reboot --yes");
        begin(site, &line, "node/w2 rebooting");
        record(
            site,
            "reboots.json",
            &site.admin("kubectl -n kube-public get lease/kubectl-upkeep-reboots -o json"),
        );
        let ran = site.run(&line).expect(4);
        site.follow_hint("w2", ran.says("its boot has turned on backup.service"));
        site.run(&line).expect(0);
    });
}

fn reset(site: &Site) {
    restoring(site, || {
        let line: String = evacuate("w1 --reset --yes");
        begin(site, &line, "node/w1 reset");
        record(
            site,
            "stage",
            &site.sh("w1", "cat /etc/kubernetes/kubectl-upkeep.v1.stage"),
        );
        record(
            site,
            "machine.json",
            &site.admin("cat $XDG_STATE_HOME/*/evacuate/*/*/machines/w1.json"),
        );
        site.run(&line).expect(0);
        assert_reset(site, "w1");
        site.rejoin("w1");
    });
}

/// It is killed once before the join, and once while the new kubelet starts.
fn rejoin(site: &Site) {
    let reset = || {
        site.sh("w1", "systemctl stop kubelet; rm /var/lib/kubelet/pki/kubelet-client*");
        site.admin("kubectl delete pods --field-selector=spec.nodeName=w1 --wait=false");
        begin(site, &site.rejoin_line("w1"), "node/w1 reset")
    };
    restoring(site, || {
        drop(reset());
        site.rejoin("w1").says("node/w1 uncordoned");
    });
    restoring(site, || {
        let live: Live = reset();
        until("the kubelet has its files", || {
            site.try_sh("w1", CARRIED).code == Some(0)
        });
        drop(live);
        record(site, "carried", &site.sh("w1", CARRIED));
        site.rejoin("w1").says("node/w1 uncordoned");
        site.try_sh("w1", CARRIED).expect(2);
    });
}

/// After the reset, only the backup has the folder of etcd, the names in the certificates, and the kubelet's files.
pub fn member(site: &Site) {
    kept::deleted_with_own_files(site, || {
        begin(site, &site.rejoin_line("cp3"), "node/cp3 reset");
        record(
            site,
            "member.json",
            &site.admin("cat $XDG_STATE_HOME/*/evacuate/*/*/machines/cp3.json"),
        );
        site.rejoin("cp3");
    });
}

pub fn restore(site: &Site) {
    site.etcd("snapshot save before.db").expect(0);
    let line: String = site.etcd_line("recover --from=before.db --confirm=before.db");
    begin(site, &line, "etcd stopped");
    record(
        site,
        "restore.json",
        &site.sh("cp1", "cat /etc/kubernetes/kubectl-upkeep/restore.json"),
    );
    record(
        site,
        "nodes.jsonl",
        &site.admin("cat $XDG_STATE_HOME/*/etcd-status/nodes.jsonl"),
    );
    site.run(&line).expect(0).says("restore finished");
}

pub fn move_to_cilium(site: &Site) {
    site.spend("");
    prepare(site);
    let line: String = format!("cni-purge {REPLACE} --sudo");
    begin(
        site,
        "cni-purge calico --replace-with=cilium --yes --sudo",
        "node/w1 labeled",
    );
    record(
        site,
        "move.json",
        &site.admin(
            "kubectl -n kube-system get ciliumnodeconfig/kubectl-cni-purge ippool/kubectl-cni-purge-0 node/w1 -o json",
        ),
    );
    site.run(&line)
        .expect(4)
        .says("connections: no difference")
        .says(HELM_IS_LEFT)
        .says_nothing_of("no longer enforced");
    assert_moved(site);
}
