//! From broken to healthy on a cluster of kubeadm, with the plugin alone.

use std::time::Instant;

use testsupport::{DEFAULT_TIMEOUT, Kubeadm, Ran, incident, killed_at_each_step, wait_for};

use crate::{
    kit::*,
    notes::seat::{PKI, Seat, verdict},
};

type Case = fn(&Seat<'_>);

on_kubeadm!(each_incident_ends_healthy_and_with_its_data);

fn each_incident_ends_healthy_and_with_its_data(cluster: &Kubeadm) {
    let seat = Seat::new(cluster);
    assert!(cluster.kubectl(&["create", "configmap", "before"]).status.success());
    let cases: [(&str, Case); 8] = [
        ("kubeconfig", with_only_a_kubeconfig),
        ("remove and add", a_member_is_removed_and_added),
        ("certificates", certificates_are_copied_or_expire),
        ("replace", a_dead_member_is_replaced),
        ("manifests", manifests_are_moved_aside),
        ("snapshot", all_members_lose_their_data),
        ("survivor", a_voter_is_added_beside_a_dead_one),
        ("powered off", two_machines_are_lost),
    ];
    let began = Instant::now();
    for (name, case) in cases {
        eprintln!("== {name}, after {:?}", began.elapsed());
        case(&seat);
        assert!(
            seat.shell(1, "etcdctl get --keys-only /registry/configmaps/default/before")
                .contains("before")
        );
    }
    wait_for_the_api_server(&seat);
}

fn wait_for_the_api_server(seat: &Seat<'_>) {
    wait_for("a write to the old object", DEFAULT_TIMEOUT, || {
        seat.cluster
            .kubectl(&[
                "label",
                "--overwrite",
                "configmap/before",
                "seen=yes",
                "--request-timeout=3s",
            ])
            .status
            .success()
            .then_some(())
    });
}

pub const BRIEF: [&str; 3] = ["--request-timeout=1s", "--timeout=6s", "--wait=4m"];

pub fn by_ssh(seat: &Seat<'_>, args: &[&str]) -> Ran {
    seat.look(&[args, &seat.by_name(), &BRIEF].concat())
}

fn with_kills(seat: &Seat<'_>, args: &[&str], last: &str) -> Vec<String> {
    let lines = killed_at_each_step(|| seat.command(&[args, &seat.by_name(), &BRIEF].concat()), last, |_| {});
    assert!(lines.last().unwrap().starts_with("etcd: OK 3/3"), "{lines:?}");
    lines
}

/// etcd then ends at each start.
fn damage(seat: &Seat<'_>, number: usize) {
    seat.shell(
        number,
        "cd /var/lib/etcd/member && rm snap/db && echo damaged >snap/db && pkill -KILL -x etcd",
    );
}

fn with_only_a_kubeconfig(seat: &Seat<'_>) {
    let shell = |lines: &str| paste_into(seat.cluster.command("/bin/sh"), lines);
    let plugin = |words: &str| {
        shell(&format!(
            "kubectl etcd-status {words} --timeout=10s --kubeconfig={}",
            seat.cluster.kubeconfig().display()
        ))
    };
    wait_for("the restarted kubelets", DEFAULT_TIMEOUT, || {
        (plugin(&incident("etcd-status", &[]).join(" "))
            .stdout
            .matches("Healthy")
            .count()
            == 3)
            .then_some(())
    });
    plugin(&incident("etcd-status move-leader MEMBER", &["cp2", "--yes"]).join(" "))
        .expect(0)
        .says("cp2 is the leader");
    plugin("usage").expect(0).says("clusterroles");
    plugin("add cp4 https://10.77.0.14:2379 --yes").expect(3);
    let add = || {
        wait_for("the wrong member", DEFAULT_TIMEOUT, || {
            seat.shell(1, "etcdctl member add cp4 --peer-urls=https://10.77.0.14:2379 || :")
                .contains("added")
                .then_some(())
        })
    };
    let printed = |ran: &Ran| {
        format!(
            "{}\n{}",
            line_after(ran, "Before you run"),
            hinted(ran, "start it, or remove it")
        )
    };
    add();
    shell(&printed(&plugin(""))).expect(0);
    add();
    seat.cluster
        .host(1)
        .read(&["sh", "-c", &printed(&by_ssh(seat, &["--server=https://10.77.0.1:1"]))]);
    add();
    plugin("recover --yes").expect(0).says("removed").says("etcd: OK 3/3");

    seat.shell(
        1,
        "for i in $(seq 10); do head -c 1500000 /dev/zero | etcdctl put large; done",
    );
    let revision = row(&plugin("-o json").json(), "cp1")["revision"].to_string();
    seat.shell(
        3,
        &format!("etcdctl compaction {revision} --physical && etcdctl defrag"),
    );
    wait_for("free space", DEFAULT_TIMEOUT, || {
        (plugin("defrag --dry-run=client").stdout.matches("defragmented").count() >= 2).then_some(())
    });
    plugin(&incident("etcd-status defrag", &["--yes"]).join(" "))
        .expect(0)
        .says("member/cp1 defragmented")
        .says("member/cp2 defragmented");
}

fn a_member_is_removed_and_added(seat: &Seat<'_>) {
    by_ssh(seat, &incident("etcd-status remove MEMBER", &["cp2", "--confirm=cp2"]))
        .expect(0)
        .says("etcd: AT RISK 2/2");
    by_ssh(seat, &incident("etcd-status add NODE", &["cp2", "--yes"]))
        .expect(0)
        .says("etcd: OK 3/3");
}

fn certificates_are_copied_or_expire(seat: &Seat<'_>) {
    for name in ["peer.crt", "peer.key", "server.crt", "server.key"] {
        let text = seat.shell(1, &format!("cat {PKI}/{name}"));
        seat.shell(3, &format!("printf %s '{text}' >{PKI}/{name}"));
    }
    seat.shell(3, "pkill -x etcd");
    seat.shell(
        1,
        "sed 's/^clusterName:/certificateValidityPeriod: 1s\\n&/' /root/kubeadm.yaml >/root/short.yaml",
    );
    seat.shell(1, "kubeadm certs renew etcd-healthcheck-client --config /root/short.yaml && kubeadm certs renew etcd-server --config /root/short.yaml");
    let lines = with_kills(seat, &incident("etcd-status recover", &["--yes"]), "etcd: ");
    assert_eq!(lines.iter().filter(|line| line.ends_with(" issued")).count(), 4);
}

fn a_dead_member_is_replaced(seat: &Seat<'_>) {
    damage(seat, 3);
    seat.look_until("at risk", &seat.by_name(), verdict("AT RISK"));
    assert_eq!(
        with_kills(
            seat,
            &incident("etcd-status replace OLD NEW", &["cp3", "cp3", "--yes"]),
            "etcd: "
        )[0],
        "member/cp3 removed"
    );
    assert_eq!(seat.shell(3, "cat /var/lib/etcd/member-before-*/snap/db"), "damaged\n");
}

fn manifests_are_moved_aside(seat: &Seat<'_>) {
    for count in 1..=3 {
        std::thread::scope(|scope| {
            for number in 1..=count {
                scope.spawn(move || {
                    seat.shell(number, "rmdir /etc/kubernetes/manifests-* || :");
                    seat.move_aside(number);
                });
            }
        });
        if count == 2 {
            seat.shell(2, "systemctl stop kubelet");
        }
        let lines = with_kills(seat, &incident("etcd-status recover", &["--yes"]), "etcd: ");
        assert_eq!(
            lines
                .iter()
                .filter(|line| line.ends_with("manifests moved back"))
                .count(),
            count
        );
        assert_eq!(seat.shell(count, "ls /etc/kubernetes/manifests").lines().count(), 4);
    }
}

fn all_members_lose_their_data(seat: &Seat<'_>) {
    let file = seat.folder.path().join("etcd.db").display().to_string();
    by_ssh(seat, &["snapshot", "save", &file]).expect(0);
    by_ssh(seat, &["recover", "--from=cp1", "--confirm=cp1"])
        .expect(3)
        .says("has not lost its quorum");
    (1..=3).for_each(|number| damage(seat, number));
    by_ssh(seat, &["recover", "--from", &file, "--yes"])
        .expect(3)
        .says("--confirm=");
    by_ssh(seat, &["recover", "--from", &file, "--confirm", &file])
        .expect(0)
        .says("etcd: OK 3/3");
    assert_eq!(seat.shell(1, "cat /var/lib/etcd/member-before-*/snap/db"), "damaged\n");
    wait_for_the_api_server(seat);
}

fn a_voter_is_added_beside_a_dead_one(seat: &Seat<'_>) {
    wait_for("the voter", DEFAULT_TIMEOUT, || {
        seat.shell(1, "etcdctl member add cp4 --peer-urls=https://10.77.0.14:2380 || :")
            .contains("added")
            .then_some(())
    });
    damage(seat, 3);
    seat.look_until("lost", &seat.by_name(), verdict("LOST"));
    with_kills(
        seat,
        &["recover", "--from=cp2", "--confirm=cp2"],
        "node/cp2 restore finished",
    );
    assert!(
        row(&by_ssh(seat, &["-o", "json"]).json(), "cp3")["revision"]
            .as_u64()
            .unwrap()
            > 2_000_000_000
    );
}

/// The survivor restarts, so it serves no clients.
fn two_machines_are_lost(seat: &Seat<'_>) {
    seat.cluster.host(2).power_off();
    seat.cluster.host(3).power_off();
    seat.shell(1, "pkill -KILL -x etcd");
    let ranked = by_ssh(seat, &incident("etcd-status recover", &[])).expect(3);
    ranked
        .says("survivor 1: cp1")
        .says("--powered-off=cp2 --powered-off=cp3");
    by_ssh(seat, &["recover", "--from=cp1", "--confirm=cp1"])
        .expect(3)
        .says("cannot prove that cp2 is stopped");
    by_ssh(seat, &["recover", "--from=cp1", "--powered-off=cp1,cp2,cp3"])
        .expect(3)
        .says("cp1 is not powered off");
    let command = hinted(&ranked, "lost for good") + " --confirm=cp1";
    let words: Vec<&str> = command.split(' ').skip(2).collect();
    seat.look(&[&words[..], &BRIEF].concat()).expect(0).says("etcd: OK 1/1");
}
