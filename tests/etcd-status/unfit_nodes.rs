//! Nodes of kubeadm on which a restore or a defragmentation refuses.

use testsupport::{DEFAULT_TIMEOUT, Kubeadm, Live, wait_for};

use crate::{
    kit::*,
    notes::seat::{Seat, verdict},
    recovery::{BRIEF, by_ssh},
};

on_kubeadm!(nothing_is_changed);

fn nothing_is_changed(cluster: &Kubeadm) {
    let seat = Seat::new(cluster);
    let file = seat.folder.path().join("etcd.db").display().to_string();
    by_ssh(&seat, &["snapshot", "save", &file]).expect(0);
    let restore = ["recover", "--from", &file, "--confirm", &file];
    unusual_manifests(&seat, &restore);
    a_full_disk(&seat, &restore);
    etcdctl_only_in_the_container(&seat);
    a_quorum_that_returns(&seat);
    assert_eq!(seat.shell(1, "ls /var/lib/etcd"), "member\n");
}

fn unusual_manifests(seat: &Seat<'_>, restore: &[&str]) {
    seat.shell(
        1,
        "systemctl stop kubelet; cp /etc/kubernetes/manifests/etcd.yaml /run/original",
    );
    for (change, refusal) in [
        (
            "sed -i 's|--snapshot-count=.*|--wal-dir=/wal|' etcd.yaml",
            "(--wal-dir)",
        ),
        (
            "sed -i 's| path: /var/lib/etcd| path: /srv|' etcd.yaml",
            "mounts another folder",
        ),
        (
            "sed -i 's|--data-dir=.*|--data-dir=/srv|' etcd.yaml",
            "another --data-dir",
        ),
        ("sed -i 's|image: .*|image: missing|' etcd.yaml", "has no etcdutl"),
        ("cp etcd.yaml etcd.yaml.backup", "a second manifest"),
    ] {
        seat.shell(1, &format!("cd /etc/kubernetes/manifests && {change}"));
        by_ssh(seat, restore).expect(3).says(refusal);
        seat.shell(
            1,
            "cd /etc/kubernetes/manifests && rm etcd.* && cp /run/original etcd.yaml",
        );
    }
}

/// The container keeps its own mount of the real folder.
fn a_full_disk(seat: &Seat<'_>, restore: &[&str]) {
    seat.shell(
        1,
        "for i in 1 2 3 4; do head -c 1500000 /dev/zero | etcdctl put large; done",
    );
    let revision = row(&by_ssh(seat, &["-o", "json"]).json(), "cp1")["revision"].to_string();
    seat.shell(1, &format!("etcdctl compaction {revision} --physical"));
    wait_for("free space", DEFAULT_TIMEOUT, || {
        by_ssh(seat, &["defrag", "cp1", "--dry-run=client"])
            .stdout
            .contains("defragmented")
            .then_some(())
    });
    seat.shell(1, "mount -t tmpfs -o size=64k small /var/lib/etcd");
    by_ssh(seat, &["defrag", "cp1", "--yes"])
        .expect(3)
        .says("but a defragmentation writes");
    by_ssh(seat, restore).expect(3).says("of free space in /var/lib/etcd");
    seat.shell(1, "umount /var/lib/etcd && systemctl start kubelet");
}

fn etcdctl_only_in_the_container(seat: &Seat<'_>) {
    seat.shell(1, "etcdctl member add cp4 --peer-urls=https://10.77.0.14:2379");
    for host in [1, 2, 3].map(|number| seat.cluster.host(number)) {
        host.read(&["rm", "/usr/bin/etcdctl"]);
        host.install("crictl");
    }
    let ran = by_ssh(seat, &["--server=https://10.77.0.1:1"]);
    let alias = line_after(ran.says("crictl exec"), "Before you run");
    let lines = format!("{alias}\n{}", hinted(&ran, "start it, or remove it"));
    assert!(seat.cluster.host(1).read(&["sh", "-c", &lines]).contains("removed"));
}

fn a_quorum_that_returns(seat: &Seat<'_>) {
    let on_others = |command: &str| [2, 3].map(|number| seat.shell(number, command));
    let restore = ["recover", "--from=cp1", "--confirm=cp1"];
    on_others("systemctl stop kubelet; pkill -STOP -x etcd");
    seat.look_until("lost", &seat.by_name(), verdict("LOST"));
    Live::start(seat.command(&[&restore[..], &seat.by_name(), &BRIEF].concat())).wait_for("restore recorded");
    on_others("pkill -CONT -x etcd");
    seat.look_until("healthy", &seat.by_name(), verdict("OK"));
    by_ssh(seat, &restore).expect(3).says("has its quorum again");
    by_ssh(seat, &["recover"]).expect(3).says("a restore has not finished");
}
