//! A state of the kernel is a finding, and a line of its log alone is none.

use super::*;

const DROPS: &str = "nf_conntrack: nf_conntrack: table full, dropping packet";
const DAMAGE: &str = "EXT4-fs error (device vda1): ext4_lookup:1853: inode #2: comm ls: deleted inode referenced";

/// Each line has its age in seconds.
fn logged(lines: &[(u32, &str)]) -> Recorded {
    let node = Recorded::open("control-plane");
    let uptime: f64 = node.own.answers["kernel uptime"]
        .split(' ')
        .next()
        .unwrap()
        .parse()
        .unwrap();
    let stamped = lines
        .iter()
        .map(|(age, text)| format!("[{:12.6}] {text}\n", uptime - f64::from(*age)));
    node.set("dmesg ", &String::from_iter(stamped))
}

fn with_table(node: Recorded, count: &str) -> Recorded {
    node.set("kernel sys/net/netfilter/nf_conntrack_max", "262144")
        .set("kernel sys/net/netfilter/nf_conntrack_count", count)
}

#[test]
fn a_table_is_full_while_the_kernel_drops_packets() {
    let fault: Fault = with_table(logged(&[(3, DROPS)]), "262100").fault();
    assert_eq!((fault.id, fault.link), ("full-conntrack", Link::Host));
    assert!(fault.hint.to_string().contains("nf_conntrack_max=524288'"), "{fault:?}");
    for (age, count) in [(3, "900"), (100, "262144")] {
        assert_eq!(with_table(logged(&[(age, DROPS)]), count).diagnose().fault, None);
    }
}

#[test]
fn old_lines_alone_are_no_finding() {
    let node: Recorded = logged(&[(9, DAMAGE), (9, "Out of memory: Killed process 7 (perl) total-vm:9kB")]);
    assert_eq!(node.diagnose().fault, None);
}

#[test]
fn only_damage_that_a_boot_repairs_gets_a_reboot() {
    let damaged = |lines: &[(u32, &str)], pass: u8| {
        logged(lines)
            .set("disk /var/lib/kubelet", "4096 9000000 800000 0 0 ro /")
            .set("kernel mounts", "/dev/root / ext4 ro 0 0")
            .set("real /dev/root", "/dev/vda1")
            .set(
                "file /etc/fstab",
                &format!("1 40 644 regular file\n/dev/vda1 / ext4 defaults 0 {pass}"),
            )
    };
    let worker = |lines: &[(u32, &str)], pass: u8| {
        damaged(lines, pass)
            .set("file /etc/kubernetes/scheduler.conf", "")
            .set("file /etc/kubernetes/controller-manager.conf", "")
    };
    for (node, step) in [
        (worker(&[(9, DAMAGE)], 1), "systemctl reboot"),
        (worker(&[(9, DAMAGE)], 0), "journalctl"),
        (damaged(&[(9, DAMAGE)], 1), "journalctl"),
        (worker(&[(9, DAMAGE), (9, "I/O error, dev vda")], 1), "journalctl"),
        (worker(&[(9, &DAMAGE.replace("vda1", "vda12"))], 1), "journalctl"),
        (worker(&[(9, "XFS (vda1): Shutting down filesystem")], 1), "journalctl"),
        (worker(&[], 1), "journalctl"),
    ] {
        let fault: Fault = node.fault();
        assert!(
            fault.id == "read-only-disk" && fault.hint.to_string().contains(step),
            "{fault:?}"
        );
    }
}

#[test]
fn only_a_service_with_much_of_the_memory_is_stopped() {
    for (largest, step) in [
        ("900000 backup.service java", "systemctl stop backup.service"),
        ("90000 backup.service java", "ps -eo"),
        ("900000 containerd.service containerd", "ps -eo"),
        ("900000 cri-containerd-1f.scope sshd.service", "ps -eo"),
    ] {
        let fault: Fault = logged(&[])
            .stopped()
            .set("kernel meminfo", "MemTotal: 2000000 kB\nMemAvailable: 9000 kB")
            .set("consumer ", largest)
            .fault();
        assert!(
            fault.id == "no-memory" && fault.hint.to_string().contains(step),
            "{fault:?}"
        );
    }
}

#[test]
fn a_clock_that_was_set_back_makes_no_start_new() {
    let node: Recorded = logged(&[]).replace("unit kubelet", "NRestarts=", "NRestarts=1");
    let yesterday: String = (node.own.now() - 86_400).to_string();
    let node: Recorded = node.set("clock ", &yesterday);
    assert!(crate::health::chain::unit(&node.own, node.own.kubelet()).is_none());
}
