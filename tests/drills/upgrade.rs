//! Version 0.4.0 begins an operation and is killed. This version finishes it.
//!
//! `UPKEEP_RECORD=1` saves what it has stored in `tests/stored/format-4`.

use std::{env, fs};

use testsupport::Live;

use crate::{
    network::cilium::{REPLACE, assert_moved, prepare},
    nodes::{
        evacuate,
        reboot::rebooting,
        reset::{assert_reset, restoring},
    },
    site::Site,
};

fn begin(site: &Site, line: &str, last: &str) {
    let mut live = Live::start(site.shell(&format!(
        "PATH={}/plugins-0.4.0:$PATH exec kubectl {line}",
        site.cluster.setting("BIN")
    )));
    live.wait_for(last);
    eprintln!("\n$ kubectl {line}, of 0.4.0\n{}", live.said());
}

fn record(site: &Site, name: &str, content: &str) {
    assert_ne!(content, "");
    if env::var_os("UPKEEP_RECORD").is_some() {
        let content: String = content.replace(site.state.path().to_str().unwrap(), "/home/ops/.local/state");
        fs::write(
            format!("{}/../stored/format-4/{name}", env!("CARGO_MANIFEST_DIR")),
            content,
        )
        .unwrap();
    }
}

pub fn reboot_and_reset(site: &Site) {
    rebooting(site, "w1 w2", || {
        let line: String = evacuate("w1 w2 --reboot --yes");
        begin(site, &line, "node/w2 rebooting");
        record(
            site,
            "reboots.json",
            &site.admin("kubectl -n kube-public get lease/kubectl-upkeep-reboots -o json"),
        );
        site.run(&line).expect(0);
    });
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
    restoring(site, || {
        site.sh("w1", "systemctl stop kubelet; rm /var/lib/kubelet/pki/kubelet-client*");
        site.admin("kubectl delete pods --field-selector=spec.nodeName=w1 --wait=false");
        begin(site, &site.rejoin_line("w1"), "node/w1 reset");
        site.rejoin("w1").says("node/w1 uncordoned");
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
    begin(site, &line, "node/w1 labeled");
    record(
        site,
        "move.json",
        &site.admin(
            "kubectl -n kube-system get ciliumnodeconfig/kubectl-cni-purge ippool/kubectl-cni-purge-0 node/w1 -o json",
        ),
    );
    site.run(&line).expect(0).says("connections: no difference");
    assert_moved(site);
}
