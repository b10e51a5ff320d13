//! The real `ip` reads the plan, in a network of its own.

use std::process::Command;

use super::*;

/// Creates the links, routes and rules of [`cilium`].
const NODE: &str = "
ip link set lo up
ip link add cilium_host type veth peer name cilium_net
ip link set cilium_host up
ip addr add 10.0.1.5/32 dev cilium_host
ip addr add fd00::5/128 dev cilium_host nodad
ip route add 10.0.1.5 dev cilium_host proto kernel scope link
ip route add 10.0.2.0/24 via 10.0.1.5 dev cilium_host proto kernel src 10.0.1.5 mtu 1450
ip route add 10.0.3.1 dev cilium_host
ip route add 10.0.3.2 dev cilium_host proto 80
ip route add local default dev lo table 2004
ip rule add pref 9 fwmark 0x200/0xf00 lookup 2004
ip rule add pref 100 lookup local
ip rule del pref 0
";

/// Gives the input of tools to `ip`.
fn script<'a>(inputs: impl IntoIterator<Item = (Tool, &'a Vec<u8>)>) -> String {
    let mut script = String::new();
    for (tool, input) in inputs {
        let family = family(tool);
        let input = String::from_utf8(input.clone()).unwrap();
        script += &format!("ip -{family} -force -batch - <<'END' || true\n{input}END\n");
    }
    script
}

#[test]
fn ip_reads_it() {
    let can_run = Command::new("unshare").args(["--net", "ip", "link"]).output();
    if !can_run.is_ok_and(|output| output.status.success()) {
        testsupport::skipped("it needs root and ip");
        return;
    }
    let plan = without("cilium", &cilium());
    let off = script(plan.switch_off.iter().map(|batch| (batch.tool, &batch.input)));
    let undo = script(plan.switch_off.iter().rev().map(|batch| (batch.tool, &batch.undo)));
    let remove = script(plan.remove.iter().map(|batch| (batch.tool, &batch.input)));
    // The kernel notices some time later that a link is connected.
    let show =
        "{ ip -4 -d route show table all; ip rule; ip -o addr show scope global; } | sed 's/ linkdown//'\necho END\n";
    let script = [NODE, show, &off, show, &undo, show, &off, &remove, show].concat();
    let output = Command::new("unshare")
        .args(["--net", "sh", "-ec", &script])
        .output()
        .unwrap();
    let text = String::from_utf8(output.stdout).unwrap();
    let states: Vec<Vec<&str>> = text.split("END\n").map(|state| state.lines().collect()).collect();
    let [start, off, undone, removed, _] = states.as_slice() else {
        panic!("{text}{}", String::from_utf8_lossy(&output.stderr));
    };

    let restored = "0:\tfrom all lookup local";
    assert!(start.iter().any(|line| line.contains("proto 80")), "{start:?}");
    let undone: Vec<&str> = undone.iter().copied().filter(|line| *line != restored).collect();
    assert_eq!(undone, *start);
    assert!(!off.iter().any(|line| line.contains("table main")), "{off:?}");
    assert!(removed.contains(&restored), "{removed:?}");
    let is_left = |line: &&str| line.contains("cilium") || line.contains("2004") || line.starts_with("100:");
    assert_eq!(removed.iter().find(|line| is_left(line)), None);
}
