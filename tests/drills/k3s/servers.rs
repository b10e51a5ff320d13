//! The servers of k3s, and their etcd.

use testsupport::Ran;

use super::{CONFIG, DATA, step_for};
use crate::{
    etcd::links::change_address,
    nodes::{errors::first_hint, reboot::rebooting},
    site::{Site, plugins, until},
};

const RESET: &str = "--cluster-reset";
const EXPIRE: &str = "openssl x509 -x509toreq -copy_extensions copy -in server-client.crt -signkey server-client.key |
    openssl x509 -req -copy_extensions copy -CA server-ca.crt -CAkey server-ca.key -days -1 >/run/expired.crt
cat /run/expired.crt server-ca.crt >server-client.crt";

fn recover(site: &Site) -> Ran {
    let ran: Ran = site.incident("etcd-status recover --sudo", "--yes");
    ran.says_nothing_of(RESET);
    ran
}

pub fn stopped(site: &Site) {
    let servers: Vec<&str> = site.control_plane();
    // It saves the names of the nodes.
    site.run("etcd-status --sudo").expect(0);
    site.on_each(&servers, "systemctl disable --now k3s");
    site.run("etcd-status --sudo")
        .expect(1)
        .says("LOST")
        .says("k3s is stopped")
        .says_nothing_of("0 of 0");
    site.upkeep_first("k3s is stopped", "etcd-status recover", || recover(site))
        .expect(0)
        .says("k3s started")
        .says("k3s enabled");
    site.works_at_once();

    if let [_, second, _] = servers[..] {
        site.sh(second, "systemctl stop k3s");
        site.evacuate(&format!("{second} --repair --yes"))
            .expect(4)
            .says("etcd-status recover");
        recover(site).expect(0).says("OK 3/3");
        return;
    }
    site.sh("cp1", &format!("systemctl stop k3s; mv {DATA}/server/db {DATA}/db"));
    step_for(&recover(site).expect(4), "server/db has no database");
    site.sh("cp1", &format!("mv -T {DATA}/db {DATA}/server/db"));
    recover(site).expect(0);
}

pub fn wrong_settings(site: &Site) {
    let last: &str = site.control_plane().pop().unwrap();
    site.run("etcd-status --sudo").expect(0);
    for (lines, cause, place) in [
        (
            "kube-apiserver-arg:\\n  - event-ttl=2h\\n  - insecure-port=0",
            "does not know a flag",
            "- insecure-port=0",
        ),
        (
            "kube-controller-manager-arg:\\n  - port=0",
            "does not know a flag",
            "- port=0",
        ),
        (
            "kube-scheduler-arg: port=0",
            "does not know a flag",
            "kube-scheduler-arg: port=0",
        ),
        ("flannel-iface: ens9", "has no interface ens9", "flannel-iface: ens9"),
    ] {
        site.break_k3s(last, &format!("printf '{lines}\\n' >>{CONFIG}"));
        let ran: Ran = site
            .upkeep_first(cause, "etcd-status recover", || recover(site))
            .expect(4);
        // The status does not wait, and a try that has just begun has not logged its error yet.
        until(place, || {
            let status: Ran = site.run("etcd-status --sudo").expect(1);
            status.says_nothing_of("systemctl start").stdout.contains(place)
        });
        site.follow(step_for(ran.says(place), cause));
        recover(site).expect(0);
    }
}

pub fn snapshot_and_defrag(site: &Site) {
    site.run("etcd-status")
        .expect(1)
        .says("kubectl etcd-status --sudo")
        .says_nothing_of("--cacert");
    site.run("etcd-status snapshot save etcd.db --sudo").expect(0);
    site.run("etcd-status snapshot verify etcd.db").expect(0);
    site.admin(
        "export ETCDCTL_CACERT=ca.crt ETCDCTL_CERT=healthcheck-client.crt ETCDCTL_KEY=healthcheck-client.key
        etcd() { etcdctl --endpoints=https://10.77.0.11:2379 --command-timeout=60s \"$@\"; }
        rm etcd.db; for _ in $(seq 10); do head -c 1500000 /dev/zero | etcd put large; done; etcd del large
        etcd compaction --physical $(etcd get large -w fields | sed -n 's/^.Revision. : //p')",
    );
    until("free space", || {
        site.run("etcd-status defrag --sudo --dry-run=client")
            .stdout
            .matches("defragmented")
            .count()
            == 3
    });
    let ran: Ran = site.run("etcd-status defrag --sudo --yes").expect(0);
    assert_eq!(ran.stdout.matches("defragmented").count(), 3);
}

pub fn rolling_reboot(site: &Site) {
    rebooting(site, "cp1 cp2 cp3", || {
        site.evacuate("cp1 cp2 cp3 --reboot --yes").expect(0);
    });
}

pub fn certificates(site: &Site) {
    let serials = || {
        site.on_each(
            &site.control_plane(),
            &format!("openssl x509 -noout -serial <{DATA}/server/tls/etcd/client.crt"),
        )
    };
    let before: Vec<String> = serials();
    site.may_change("k3s-serving");
    site.follow(first_hint(
        &site.run("etcd-status recover --renew-certs --sudo").expect(3),
    ));
    assert!(serials().iter().zip(&before).all(|(new, old)| new != old));
    site.holds("etcd api nodes");

    site.sh("cp2", &format!("cd {DATA}/server/tls/etcd; {EXPIRE}"));
    site.follow(&hint_with(&site.run("etcd-status --sudo").expect(1), "on node cp2"));
    recover(site).expect(0);
}

/// The operator works on the server, without SSH.
pub fn on_the_server(site: &Site) {
    site.install("cp1", plugins().join("kubectl-etcd_status"), "kubectl-etcd_status");
    site.sh("cp1", "systemctl stop k3s");
    let line: &str = "env -i PATH=$PATH HOME=/root KUBECONFIG=/etc/rancher/k3s/k3s.yaml /usr/bin/kubectl etcd-status recover --sudo --yes";
    site.try_sh("cp1", line).expect(0).says("k3s started");

    // Its Node keeps the old address, where nothing answers.
    site.install("cp1", plugins().join("kubectl-upkeep"), "kubectl-upkeep");
    site.sh("cp1", &change_address("10.77.0.11", "10.77.0.31"));
    let ran: Ran = site.try_sh(
        "cp1",
        &line.replace("etcd-status recover --sudo --yes", "upkeep --sudo"),
    );
    let first: &str = ran
        .stdout
        .lines()
        .find(|line| line.starts_with("Problem: "))
        .unwrap_or_default();
    assert!(
        first.contains("has the address 10.77.0.31, not 10.77.0.11"),
        "{}",
        ran.text()
    );
    eprintln!("{}", ran.text());
    site.sh("cp1", ran.stdout.lines().last().unwrap());
    site.holds("api nodes traffic");
    site.sh("cp1", "ip addr del 10.77.0.11/32 dev eth0");
    site.sh("cp1", &change_address("10.77.0.31", "10.77.0.11"));
    // Flannel has announced the new address.
    site.sh("cp1", "systemctl restart k3s");
}

/// Two of three servers are lost, and return after the reset. Then all go back to a snapshot.
pub fn reset_and_restore(site: &Site) {
    site.spend("");
    site.may_change("k3s-serving|k3s-etcd-snapshots|node-password");
    site.run("etcd-status --sudo").expect(0);
    for lost in ["cp1", "cp3"] {
        site.cluster.host(lost).power_off();
    }
    site.broken("etcd");
    let ran: Ran = site.run("etcd-status recover --sudo --yes").expect(3);
    ran.says("if it starts again: on node cp3,");
    ["in step 1,", "in step 2,"]
        .iter()
        .for_each(|step| site.follow(&hint_with(&ran, step)));
    for lost in ["cp1", "cp3"] {
        site.power_on(lost);
        site.sh(lost, hint_with(&ran, "in step 3,").split('\'').nth(1).unwrap());
    }
    site.holds("etcd api nodes");

    site.run("etcd-status snapshot save etcd.db --sudo").expect(0);
    site.admin("kubectl create configmap later");
    let ran: Ran = site.run("etcd-status recover --from=etcd.db --sudo").expect(3);
    let first: String = hint_with(&ran, "in step 1, copy etcd.db to /root/restore.db on node ");
    let address = site.cluster.host(first.rsplit(' ').next().unwrap()).address();
    site.admin(&format!("ssh {address} sudo tee /root/restore.db <etcd.db >/dev/null"));
    ["in step 2,", "in step 3,", "in step 4,"]
        .iter()
        .for_each(|step| site.follow(&hint_with(&ran, step)));
    recover(site).expect(0);
    assert!(site.cluster.get("configmap/later").is_null());
}

#[track_caller]
fn hint_with(ran: &Ran, words: &str) -> String {
    let text: String = ran.text();
    let mut hints = text.lines().filter_map(|line| line.trim().strip_prefix("hint: "));
    let is_step: bool = words.starts_with(|c: char| c.is_ascii_digit());
    let fits = |hint: &&str| {
        if is_step {
            hint.starts_with(words)
        } else {
            hint.contains(words)
        }
    };
    hints.find(fits).expect(words).to_owned()
}
