//! `--reboot` and `--shutdown`.

use std::time::Duration;

use testsupport::{Host, Live, incident};

use super::{Site, follow_hint, sh};

/// Prints a line for a healthy etcd member, and one for each running pod of `web`.
const HEALTH: &str = "curl -sm 4 127.0.0.1:2381/health; for pid in $(pgrep -x pause); do grep -az ^HOSTNAME=web /proc/$pid/environ; done";

pub fn boots(host: &Host<'_>) -> usize {
    sh(host, "journalctl -q --list-boots").lines().count()
}

#[test]
#[ignore = "takes minutes: run make test-kubeadm"]
fn all_nodes_reboot_while_etcd_and_a_workload_stay_available() {
    let Some(site) = Site::start() else { return };
    let cluster = &site.cluster;
    let hosts = [cluster.worker(), cluster.host(1), cluster.host(2), cluster.host(3)];
    site.kubectl("cordon cp2");
    site.refuses("cp1 --reboot", "cp2 counts as down");
    site.kubectl("uncordon cp2");
    site.refuses("cp1 cp2 --shutdown", "would lose its quorum");

    let gate = site.state.path().join("gate");
    let mut live = Live::start(site.command(&format!(
        "-l kubernetes.io/os=linux --reboot --yes --parallel=4 -o json --gate='echo $UPKEEP_DONE >>{}'",
        gate.display()
    )));
    live.wait_for("node/w1 cordoned");
    site.refuses("cp3 --reboot", "cannot get the lock control-plane");
    while live.is_running() {
        let seen: String = hosts
            .iter()
            .map(|host| String::from_utf8_lossy(&host.exec(&["sh", "-c", HEALTH]).stdout).into_owned())
            .collect();
        assert!(
            seen.matches("\"true\"").count() >= 2 && seen.matches("=web").count() >= 3,
            "{seen}\n{}",
            live.said()
        );
        std::thread::sleep(Duration::from_secs(1));
    }
    let ran = live.finish().expect(0);
    eprintln!("{:?}\n{}", ran.took, ran.stderr);
    assert_eq!(
        ran.says("made the leader").says_nothing_of("\"done\": false").json()["nodes"][0]["name"],
        "w1"
    );
    assert_eq!(std::fs::read_to_string(gate).unwrap().lines().count(), 3);
    hosts.iter().for_each(|host| site.assert_serves(host.name()));
    assert_eq!(hosts.each_ref().map(boots), [2; 4]);

    site.with_kills(
        "w1 cp3 --reboot --yes --before-reboot='touch /root/prepared'",
        "node/cp3 uncordoned",
    );
    assert_eq!(hosts.each_ref().map(boots), [3, 2, 2, 3]);
    sh(&hosts[3], "rm /root/prepared");
    assert!(cluster.get("-n kube-public lease/kubectl-upkeep-reboots").is_null());
}

#[test]
#[ignore = "takes minutes: run make test-kubeadm"]
fn a_node_that_would_not_return_stops_the_run() {
    let Some(site) = Site::start() else { return };
    let (worker, other) = (site.cluster.worker(), site.cluster.host(3));
    refusals(&site, &worker);
    if_needed(&site, &worker);
    missing_access(&site);
    refusals_after_the_drain(&site, &worker);
    site.run("w1 --reboot --yes --before-reboot='echo no mirror; exit 7'")
        .expect(4)
        .says("exit code 7: no mirror");

    let mut live = Live::start(site.command("w1 --reboot --yes --before-reboot='sleep 1'"));
    live.wait_for("node/w1 drained");
    live.signal("INT");
    live.finish().expect(130).says_nothing_of("rebooting");

    let both = "w1 cp3 --reboot --yes --step-timeout=20s";
    site.run(&format!("{both} --before-reboot='chmod -x /usr/bin/kubelet'"))
        .expect(5)
        .says("node/w1 did not return")
        .says_nothing_of("cp3 cordoned");
    testsupport::wait_for("the boot", testsupport::DEFAULT_TIMEOUT, || {
        worker
            .exec(&["sh", "-c", "chmod +x /usr/bin/kubelet && systemctl restart kubelet"])
            .status
            .success()
            .then_some(())
    });
    site.run(&format!("{both} --step-timeout=2m --gate=missing-program"))
        .expect(4)
        .says("node/w1 uncordoned")
        .says("cannot run --gate");
    site.run(&format!("{both} --step-timeout=3s --gate='echo rebuilding; false'"))
        .expect(5)
        .says("cause: rebuilding");
    site.run("w1 --reboot").expect(0).says("Already done");
    assert_eq!([boots(&worker), boots(&other)], [2, 1]);

    site.kubectl("cordon w1");
    site.with_cuts("w1 --reboot --yes --step-timeout=1m --before-reboot='sleep 2'", &worker);
    assert_eq!(
        (boots(&worker), site.node("w1")["spec"]["unschedulable"].as_bool()),
        (3, Some(true))
    );
    site.with_kills(
        &incident("evacuate NODE --shutdown", &["w1", "--yes"]).join(" "),
        "node/w1 shut down",
    );
    assert!(!worker.is_on());
    site.run("w1 --reset --yes").expect(1).says("re-run with --powered-off");
    let mut delete = site.cluster.command(env!("CARGO_BIN_EXE_kubectl-evacuate"));
    delete
        .args(incident("evacuate NODE --powered-off --delete", &["w1", "--yes"]))
        .env("KUBECONFIG", &site.kubeconfig)
        .env("XDG_STATE_HOME", site.state.path());
    Live::start(delete).finish().expect(0).says("node \"w1\" deleted");
    // The backup of --delete has its address.
    site.run("w1 --rejoin --yes").expect(1).says(&worker.address());
}

fn refusals(site: &Site, worker: &Host<'_>) {
    site.run("w1 --reboot").expect(3).says("--yes");
    site.refuses(
        "w1 --reboot --ssh-host=w1=10.77.0.11",
        "leads to the machine of node/cp1",
    );
    for unit in ["kubelet", "containerd"] {
        sh(worker, &format!("systemctl disable {unit}"));
        follow_hint(worker, &site.refuses("w1 --reboot", &format!("{unit} would not start")));
    }
    // No such device exists, and both settings are removed before any boot.
    sh(
        worker,
        "sed -i.old /failSwapOn/d /var/lib/kubelet/config.yaml; printf '/missing none swap sw 0 0' >/etc/fstab",
    );
    site.refuses("w1 --reboot", "/missing in /etc/fstab");
    sh(
        worker,
        "sed -i 's/^/#/' /etc/fstab; cd /etc/systemd/system; mkdir swap.target.wants; echo '[Swap]' >swap.target.wants/missing.swap",
    );
    site.run("w1 --reboot --dry-run=client --ignore-preflight-errors=swap")
        .expect(0)
        .says("swap is turned on");
    follow_hint(worker, &site.refuses("w1 --reboot", "the unit missing.swap"));
    site.run("w1 --reboot --dry-run=client").expect(0);
    sh(
        worker,
        "cd /var/lib/kubelet; mv config.yaml.old config.yaml; rm -r /etc/systemd/system/swap.target*",
    );

    sh(
        worker,
        "mount -i -t fuse.glusterfs -o fd=3,rootmode=40000,user_id=0,group_id=0 lost /srv 3<>/dev/fuse",
    );
    site.refuses("w1 --reboot", "the network mount /srv does not respond");
    sh(worker, "umount /srv; touch /etc/etcd.env");
    site.refuses("w1 --reboot", "a member of another etcd");
    sh(worker, "rm /etc/etcd.env");
}

fn if_needed(site: &Site, worker: &Host<'_>) {
    let tool = |text: &str| format!("echo '{text}' | install /dev/stdin /usr/bin/needs-restarting");
    for (setup, code, text) in [
        (":".to_owned(), 4, "Left out"),
        (tool("exit 0"), 0, "No reboot is needed"),
        (tool("echo Reboot is required; exit 1"), 0, "Steps for w1"),
        (tool("echo Traceback; exit 1"), 4, "Left out"),
        ("touch /run/reboot-required".to_owned(), 0, "Steps for w1"),
    ] {
        sh(worker, &setup);
        site.run("w1 --reboot --if-needed --dry-run=client")
            .expect(code)
            .says(text);
    }
}

fn missing_access(site: &Site) {
    let user = site
        .cluster
        .user_with_roles("drainer", &["evacuate-look", "evacuate-empty"]);
    site.run(&format!("w1 --reboot --yes --kubeconfig={}", user.display()))
        .expect(1)
        .says("not allowed to create leases");
    let on_all = |command: &str| [1, 2, 3].map(|number| sh(&site.cluster.host(number), command));
    on_all("mv /etc/kubernetes/pki/ca.key /root");
    site.refuses("w1 --rejoin --control-plane", "has no pki/ca.key");
    on_all("mv /root/ca.key /etc/kubernetes/pki");
}

fn refusals_after_the_drain(site: &Site, worker: &Host<'_>) {
    sh(
        worker,
        "cd /var/lib/kubelet; mkdir plugins/ceph; mount -t tmpfs /dev/rbd0 plugins/ceph",
    );
    site.run("w1 --reboot --yes --step-timeout=1s")
        .expect(4)
        .says("is left after the drain");
    sh(worker, "umount /var/lib/kubelet/plugins/ceph");
    site.run("w1 --reboot --yes --before-reboot='kubectl --kubeconfig=/etc/kubernetes/kubelet.conf uncordon w1'")
        .expect(4)
        .says("was uncordoned or changed by others");
}
