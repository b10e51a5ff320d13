//! D6 and D7 by SSH: the disks of etcd, and files that nobody uses any more. M12 and L1 also use the disks.

use upkeep::{
    hint::{Hints, on_node},
    ui::human_bytes as bytes,
};

use super::{
    super::{
        finding::{Finding, Severity},
        rows::{State, is_plain},
    },
    Context,
};
use crate::facts::{Disk, Local, Machine};

/// etcd ends if it cannot create its next WAL file, which has 64 MB.
const WAL_FILE: u64 = 64_000_000;
/// Smaller leftovers are not reported, in bytes.
const SMALL: u64 = 100_000_000;

/// The folders of etcd, with their disks.
fn disks(local: &Local) -> Vec<(String, &Disk)> {
    let folders = [local.data().to_owned(), local.wal()];
    let disk = |folder: &String| local.folders.get(folder).and_then(|found| found.disk.as_ref());
    let mut found: Vec<(String, &Disk)> = Vec::new();
    for folder in folders {
        if let Some(disk) = disk(&folder)
            && !found.iter().any(|(_, known)| known.device == disk.device)
        {
            found.push((folder, disk));
        }
    }
    found
}

/// D6: little free space.
pub fn space(context: &Context<'_>, findings: &mut Vec<Finding>) {
    for (machine, local) in context.read().filter(|(_, local)| local.has_member()) {
        let database = local.folders.get(&local.snap()).and_then(|snap| snap.entries.get("db"));
        for (folder, disk) in disks(local) {
            let severity = match disk.free {
                ..WAL_FILE => Severity::Critical,
                // A defragmentation and a snapshot each write a copy of the database. The kubelet evicts pods below 10 %.
                free if free < disk.size / 10 || database.is_some_and(|size| free < size.saturating_mul(2)) => {
                    Severity::Warning
                }
                _ => continue,
            };
            let evidence = format!(
                "{folder} on node {} has {} of free space, of {}",
                machine.node,
                bytes(disk.free),
                bytes(disk.size)
            );
            let hint = "free space on this disk: etcd ends if it cannot create its next WAL file (64 MB)";
            findings.push(Finding::new("D6", severity, evidence).hint(hint));
        }
    }
}

/// D7: snapshots that were never received completely, and databases that a defragmentation left.
pub fn leftovers(context: &Context<'_>, findings: &mut Vec<Finding>) {
    for (machine, local) in context.read() {
        let folder = local.snap();
        let entries = local.folders.get(&folder).into_iter().flat_map(|snap| &snap.entries);
        let is_left = |name: &str| name.starts_with("tmp") || name.starts_with("db.tmp") || name.ends_with(".broken");
        let sizes: Vec<u64> = entries
            .filter(|(name, _)| is_left(name))
            .map(|(_, size)| *size)
            .collect();
        let total = sizes.iter().fold(0, |sum: u64, size| sum.saturating_add(*size));
        if total < SMALL {
            continue;
        }
        let evidence = format!(
            "{} temporary or broken files in {folder} on node {} use {}",
            sizes.len(),
            machine.node,
            bytes(total)
        );
        let hint = "restart etcd on this node: when it starts, it deletes its temporary files; you can delete *.broken";
        findings.push(Finding::info("D7", evidence).hint(hint));
    }
}

/// How to find data that seem to be lost, because their disk is not mounted.
pub fn mount(machine: &Machine, local: &Local) -> Hints {
    let folder = Some(local.data()).filter(|folder| is_plain(folder));
    let folder = folder.map_or_else(String::new, |folder| format!(" -T {folder}"));
    on_node(&machine.node, format!("findmnt{folder}"))
        .prefixed("to see the disk of the data directory")
        .and(on_node(&machine.node, "mount -a").prefixed("if it is the wrong one"))
}

/// Adds the disk to the reason why etcd does not run, and to the hint: the next start would create new data in an empty
/// directory. A member that never started has no data.
pub fn with_disk(
    context: &Context<'_>,
    machine: &Machine,
    local: &Local,
    (reason, hint): (String, Hints),
) -> (String, Hints) {
    let member = context.member_on(machine);
    let is_new = member.is_some_and(|row| row.state == State::Unstarted);
    if is_new || !local.has_empty_data() {
        return (reason, hint);
    }
    (
        format!("{reason}; its data directory is empty: its disk may not be mounted"),
        mount(machine, local).then(hint),
    )
}

/// Where members write their logs, for hints about slow disks: `; the WAL of cp1 is in /var/lib/etcd/member/wal on
/// /dev/vda1`. Nothing without SSH. A node could put advice of its own into other text.
pub fn places(context: &Context<'_>, is_slow: impl Fn(&Machine) -> bool) -> String {
    let place = |(machine, local): (&Machine, &Local)| {
        let folder = local.wal();
        let device = &local.folders.get(&folder)?.disk.as_ref()?.device;
        let text = format!("; the WAL of {} is in {folder} on {device}", machine.node);
        (is_plain(&folder) && is_plain(device)).then_some(text)
    };
    let slow = context.read().filter(|(machine, _)| is_slow(machine));
    slow.filter_map(place).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        decide::{
            Verdict,
            checks::tests::{
                nodes::{folder, local, machine},
                three::Three,
            },
            names::Names,
            rows::Rows,
        },
        facts::Facts,
    };

    const MB: u64 = 1_000_000;

    /// What a check finds on a node with these disks for data and WAL, and these files beside the database.
    fn found(id: &str, disks: [(&str, u64, u64); 2], files: &[(&str, u64)]) -> Vec<(Severity, String)> {
        let mut local = local(1);
        let names = ["/var/lib/etcd", "/var/lib/etcd/member/wal"];
        for (name, (device, size, free)) in names.into_iter().zip(disks) {
            let mut folder = folder(&[]);
            folder.disk = Some(Disk {
                device: device.to_owned(),
                size: size * MB,
                free: free * MB,
            });
            local.folders.insert(name.to_owned(), folder);
        }
        let mut snap = folder(&[]);
        snap.entries = files
            .iter()
            .map(|(name, size)| ((*name).to_owned(), size * MB))
            .collect();
        local.folders.insert("/var/lib/etcd/member/snap".to_owned(), snap);
        let mut three = Three::default();
        three.facts.machines = vec![machine(1, Ok(local))];
        let found = three.findings(id).into_iter();
        found.map(|one| (one.severity, one.evidence)).collect()
    }

    #[test]
    fn d6_each_disk_once() {
        let one = |free: u64, database: u64| found("D6", [("a", 10_000, free); 2], &[("db", database)]);
        assert!(one(5_000, 100).is_empty());
        let text = "/var/lib/etcd on node cp1 has 900 MB of free space, of 10 GB";
        assert_eq!(one(900, 100), [(Severity::Warning, text.to_owned())]);
        assert_eq!(one(5_000, 3_000)[0].0, Severity::Warning);
        assert_eq!(one(63, 100)[0].0, Severity::Critical);
        let wal = found("D6", [("a", 1_000, 900), ("b", 1_000, 10)], &[]);
        assert!(wal[0].1.starts_with("/var/lib/etcd/member/wal on node cp1"), "{wal:?}");
        assert_eq!(wal.len(), 1);
    }

    #[test]
    fn hints_have_no_other_text_of_a_node() {
        let places = |device: &str| {
            let mut local = local(1);
            let mut wal = folder(&[]);
            wal.disk = Some(Disk {
                device: device.to_owned(),
                ..Disk::default()
            });
            local.folders.insert("/var/lib/etcd/member/wal".to_owned(), wal);
            let facts = Facts {
                machines: vec![machine(1, Ok(local))],
                ..Facts::default()
            };
            let context = Context {
                facts: &facts,
                clusters: &[],
                rows: &Rows::of(&facts, &[], &Names::default()),
                verdict: Verdict::Unknown,
            };
            super::places(&context, |_| true)
        };
        let text = "; the WAL of cp1 is in /var/lib/etcd/member/wal on /dev/vda1";
        assert_eq!(places("/dev/vda1"), text);
        assert_eq!(places("x;\u{a0}run\u{a0}'id'"), "");
    }

    #[test]
    fn d7_unfinished_snapshots() {
        let disks = [("a", 10_000, 9_000); 2];
        let files = [
            ("db", 500),
            ("tmp1", 60),
            ("tmp2", 60),
            ("0-1.snap.db", 200),
            ("1.snap.broken", 1),
        ];
        let text = "3 temporary or broken files in /var/lib/etcd/member/snap on node cp1 use 121 MB";
        assert_eq!(found("D7", disks, &files), [(Severity::Info, text.to_owned())]);
        assert!(found("D7", disks, &files[..2]).is_empty());
    }
}
