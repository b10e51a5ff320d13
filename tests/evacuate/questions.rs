//! Questions on a terminal. After "no" nothing changes.

use std::process::{Command, Stdio};

use serde_json::json;
use testsupport::Shape;

use crate::{fence::kit::Dead, kit, place::Place};

/// The output of a run on a terminal, with this input.
pub fn typed(command: &Command, answer: &str) -> String {
    let mut script: Command = testsupport::on_terminal(command, "dumb");
    let mut child = script.stdout(Stdio::piped()).spawn().unwrap();
    let mut input = child.stdin.take().unwrap();
    std::io::Write::write_all(&mut input, answer.as_bytes()).unwrap();
    let output = child.wait_with_output().unwrap();
    drop(input);
    let text = String::from_utf8(output.stdout).unwrap().replace('\r', "");
    format!("{text}--- exit {:?}\n", output.status.code())
}

#[test]
fn questions_before_pods_are_forced() {
    testsupport::needs!(22, "the deletion cost");
    let place = Place::new("asks");
    place.ns.deployment("web", 1, &Shape::new().prefers(&place.node));
    place.ns.wait_pods_ready(1);
    place.ns.pdb("web", json!({"maxUnavailable": 0}));
    let asked = |args: &[&str]| typed(&place.command(place.cluster().kubeconfig(), args), "n\n");
    let said = [
        asked(&["--on-blocked=delete-after=10m", "--timeout=1h"]),
        asked(&["--on-blocked=delete-after=10m", "--delete"]),
        asked(&["--surge=force"]),
    ];
    assert_text!(said.concat(), @"
    Warning: budget asks/web (maxUnavailable 0) can never allow the eviction of this pod: maxUnavailable 0 allows no
    eviction at all (asks/web-HASH)
      hint: re-run with --surge=force to scale Deployments up temporarily; otherwise evacuate deletes pods blocked for 10m
      (sooner if --timeout is close), bypassing the budget
    Note: Deployment asks/web has only one replica, so it is down until its replacement is Ready: asks/web-HASH
    Pods of asks-a that a budget blocks for 10m will be deleted, bypassing the budget (up to 1 pod). With --timeout=60m,
    they may be deleted earlier. Do you want to continue? (y/N): error: cancelled; nothing was changed
    --- exit Some(3)
    Warning: budget asks/web (maxUnavailable 0) can never allow the eviction of this pod: maxUnavailable 0 allows no
    eviction at all (asks/web-HASH)
      hint: re-run with --surge=force to scale Deployments up temporarily; otherwise evacuate deletes pods blocked for 10m
      (sooner if --timeout is close), bypassing the budget
    Warning: the kubelet of node/asks-a is running: when it restarts, it registers the node again, without the cordon
      hint: after the deletion, on node asks-a, as root:
          systemctl disable --now kubelet
    Note: Deployment asks/web has only one replica, so it is down until its replacement is Ready: asks/web-HASH
    node/asks-a will be emptied and deleted from the cluster. Do you want to continue? (y/N): error: cancelled; nothing was changed
    --- exit Some(3)
    Warning: budget asks/web (maxUnavailable 0) can never allow an eviction, however many pods run: this pod is deleted,
    bypassing the budget (asks/web-HASH)
    The budget asks/web can never allow an eviction. Its pods will be deleted anyway, but only when the same number of new
    pods is Ready. Do you want to continue? (y/N): error: cancelled; nothing was changed
    --- exit Some(3)
    ");
    place.assert_untouched();
}

#[test]
fn questions_about_a_machine_that_may_be_off() {
    let dead = Dead::new("asks-off");
    let said = typed(&kit::command(dead.ns.cluster(), &[&dead.node]), "yes\n");
    assert_text!(said, @r#"
    Warning: node/asks-off-a is unreachable (Ready is Unknown for TIME, it has no Lease): once you confirm that its machine
    is powered off, evacuate uses the taint node.kubernetes.io/out-of-service to remove 1 pod, and then removes the taint;
    disruption budgets do not apply
    Warning: 1 pod will not be re-created: its controller ReplicaSet asks-off/gone no longer exists (asks-off/stuck)
      hint: evacuate saves it first, and then shows how to restore it
    If the machine of node/asks-off-a is powered off, evacuate can remove 1 pod from it and detach its volumes. If it is
    only unreachable and still runs, two nodes could write to the same volume and corrupt data.
    Type the node name to confirm that its machine is powered off: error: evacuation is cancelled, because the answer was not "asks-off-a"; nothing was changed
      hint: if the machine may still run, re-run with --powered-off=false to only evict the pods: they stay Terminating
      until the kubelet reports again
    --- exit Some(3)
    "#);
}

/// The records of this machine do not show that this user cordoned the nodes.
#[test]
fn questions_about_the_cordons_of_others() {
    let place = Place::new("askback");
    let cluster = place.cluster();
    let nodes = [place.node.as_str(), place.other.as_str()];
    kit::evacuate(cluster, &[&nodes[..], &["--exclude-lb", "--reason=disk swap"]].concat()).expect(0);
    let mut command = kit::command(cluster, &[&nodes[..], &["--uncordon"]].concat());
    command.env("XDG_STATE_HOME", "/nonexistent");
    assert_text!(typed(&command, "n\n"), @r#"
    Warning: node/askback-a: annotations say that an evacuation has set its cordon (of run RUN) and its label
    exclude-from-external-load-balancers, but this machine has no record that you did this; reason: "disk swap"
    Warning: node/askback-b: annotations say that an evacuation has set its cordon (of run RUN) and its label
    exclude-from-external-load-balancers, but this machine has no record that you did this; reason: "disk swap"
    Restore node/askback-a, node/askback-b anyway? (y/N): error: refused to restore the nodes; nothing was changed
      hint: name only one node in each command, or restore them all anyway:
          kubectl evacuate askback-a askback-b --uncordon --yes
    --- exit Some(3)
    "#);
    assert!(place.is_cordoned());
    kit::evacuate(cluster, &[&nodes[..], &["--uncordon"]].concat()).expect(0);
}
