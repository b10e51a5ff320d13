//! From the state of a node to its steps, and what consent covers.

use upkeep::ssh::{Evidence, HostError};

use super::*;
use crate::options::Operation::{Reboot, Rejoin, Reset, Shutdown};

/// cp0 of three, after changes that are named by words.
fn changed(words: &str) -> Scene {
    let mut scene: Scene = scene(if words.contains("five") { 5 } else { 3 });
    machine(&mut scene).files.insert("kubelet.conf".to_owned());
    for word in words.split_whitespace() {
        let (node, members) = (scene.node.as_mut().unwrap(), &mut scene.etcd.as_mut().unwrap().members);
        match word {
            "five" => {}
            "leader" => members[0].is_leader = true,
            "failed" => members[0].works = false,
            "removed" => drop(members.remove(0)),
            "peer-failed" => members[1].works = false,
            "peer-removed" => drop(members.remove(1)),
            "cordoned" => (node.is_cordoned, node.reason) = (true, Some(String::new())),
            "re-created" => node.uid = "new".to_owned(),
            "deleted" => (scene.node, machine(&mut scene).common.hostname) = (None, "cp0".to_owned()),
            "requested" => scene.reboot = Some(Default::default()),
            "finished" => scene.reboot.as_mut().unwrap().is_done = true,
            "booted" => machine(&mut scene).common.boot_id = "new".to_owned(),
            "off" => scene.machine = Some(Err(HostError::Unreachable(Evidence::default()))),
            "other-id" => machine(&mut scene).common.id = "other".to_owned(),
            "empty" => machine(&mut scene).files.clear(),
            "joined" => machine(&mut scene).stage = Stage::Joined,
            _ => unreachable!("{word}"),
        }
    }
    scene
}

fn next(operation: Operation, words: &str) -> Result<Next> {
    decide(&changed(words), &kubeadm(), operation, |case| case.next())
}

#[test]
fn each_state_has_its_steps() {
    for (operation, words, wanted) in [
        (Reboot, "", "[Drain, Reboot, AwaitBoot, Uncordon]"),
        (Reboot, "leader", "[Drain, MoveLeader, Reboot, AwaitBoot, Uncordon]"),
        (Reboot, "cordoned requested", "[Drain, Reboot, AwaitBoot, Uncordon]"),
        (Reboot, "cordoned requested off", "[AwaitBoot, Uncordon]"),
        (Reboot, "cordoned requested booted finished", "[Uncordon]"),
        (Reboot, "requested booted finished", "[]"),
        (Reboot, "off", "cannot connect"),
        (Reboot, "deleted", "its Node was deleted"),
        (Reboot, "other-id", "another machine ID"),
        (Shutdown, "", "[Drain, Shutdown, AwaitOff]"),
        (Shutdown, "cordoned requested off", "[AwaitOff]"),
        (Shutdown, "peer-removed", "would lose its quorum"),
        (
            Reset,
            "",
            "[Save, Snapshot, Drain, RemoveMember, Reset, CleanNetwork, Finish, DeleteNode]",
        ),
        (
            Reset,
            "removed",
            "[Save, Drain, Reset, CleanNetwork, Finish, DeleteNode]",
        ),
        (Reset, "removed empty deleted", "[Save, CleanNetwork, Finish]"),
        (Reset, "other-id", "another machine ID"),
        (Rejoin, "", "[]"),
        (
            Rejoin,
            "failed",
            "Drain, RemoveMember, Reset, CleanNetwork, Join, AwaitJoin, Uncordon",
        ),
        (
            Rejoin,
            "deleted",
            "Snapshot, RemoveMember, Reset, CleanNetwork, Join, AwaitJoin, Finish]",
        ),
        (Rejoin, "cordoned joined", "[AwaitJoin, Uncordon, Finish]"),
    ] {
        let seen: String =
            next(operation, words).map_or_else(|error| error.to_string(), |next| format!("{:?}", next.steps));
        assert!(seen.contains(wanted), "{operation:?} {words}: {seen}");
    }
}

#[test]
fn consent_covers_only_what_the_preview_has_shown() {
    for (operation, before, now, is_covered) in [
        (Reboot, "", "leader", true),
        (Reboot, "five", "five peer-removed", false),
        (Reboot, "five peer-removed", "five peer-removed", true),
        (Reboot, "five peer-removed", "five", true),
        (Reboot, "five", "five peer-failed", false),
        (Reboot, "", "re-created", false),
        (Shutdown, "five", "five peer-removed", false),
        (Reset, "", "removed", true),
        (Reset, "removed", "", false),
    ] {
        let (confirmed, next) = (next(operation, before).unwrap(), next(operation, now).unwrap());
        let check = |case: Case<'_>| {
            case.check_risk(&next, &confirmed)
                .and(case.check_consent(&next, &changed(before), &confirmed.steps))
        };
        assert_eq!(
            decide(&changed(now), &kubeadm(), operation, check).is_ok(),
            is_covered,
            "{operation:?} {before} / {now}"
        );
    }
}
