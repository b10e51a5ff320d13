use super::*;
use crate::facts::{IpSet, NftTable};

fn of(table: Table) -> (Vec<String>, Vec<String>) {
    let local = Local {
        tables: vec![table],
        ..Local::default()
    };
    sorted(&local, &cluster(&[]))
}

const HASH: &str = "cali:wUHhoiAYhphO9Mso";
const RULE: &str = "calico: rule in FORWARD (iptables-nft filter)";

#[test]
fn chains_have_exact_names() {
    // The DHCP agent of OpenStack uses `calico-`.
    let (claims, lookalikes) = of(table(
        &["KUBE-FORWARD", "cali-FORWARD", "cali-site", "calico-dhcp"],
        &[],
    ));
    assert_eq!(claims, ["calico: chain cali-FORWARD (iptables-nft filter)"]);
    assert_eq!(
        lookalikes,
        ["calico: chain calico-dhcp (iptables-nft filter): Calico does not use such names"]
    );
}

#[test]
fn a_rule_needs_the_comment_or_an_own_chain() {
    let comment = |text: &'static str| ["-m", "comment", "--comment", text, "-j", "ACCEPT"];
    let (claims, lookalikes) = of(table(
        &["cali-FORWARD", "KUBE-FORWARD", "KUBE-SVC-X", "MINE"],
        &[
            ("FORWARD", &comment(HASH)),
            ("FORWARD", &["-j", "cali-FORWARD"]),
            ("MINE", &["-g", "cali-FORWARD"]),
            ("FORWARD", &comment("cali:see-wiki")),
            ("FORWARD", &comment("cali:site____________")),
            ("FORWARD", &comment("calico-system/calico-typha:calico-typha")),
            ("FORWARD", &["-j", "KUBE-FORWARD"]),
            // The rest of its chain.
            ("cali-FORWARD", &comment(HASH)),
            // Users choose these comments.
            ("KUBE-SVC-X", &comment(HASH)),
            ("MINE", &comment(HASH)),
        ],
    ));
    let chain = "calico: chain cali-FORWARD (iptables-nft filter)";
    let mine = "calico: rule in MINE (iptables-nft filter)";
    assert_eq!(claims, [chain, RULE, RULE, mine]);
    let wanted = format!("{RULE} with the comment cali:see-wiki: Calico does not write such comments");
    assert_eq!(lookalikes, [wanted]);
}

#[test]
fn a_rule_with_a_line_break_stays() {
    let comment = "see\n-A FORWARD -j cali-FORWARD";
    let (claims, lookalikes) = of(table(
        &["cali-FORWARD"],
        &[
            ("FORWARD", &["-m", "comment", "--comment", comment, "-j", "ACCEPT"]),
            (
                "FORWARD",
                &["-m", "comment", "--comment", comment, "-j", "cali-FORWARD"],
            ),
        ],
    ));
    assert_eq!(claims, ["calico: chain cali-FORWARD (iptables-nft filter)"]);
    assert_eq!(lookalikes.len(), 1);
    assert!(lookalikes[0].contains("its comment has a line break"), "{lookalikes:?}");
}

#[test]
fn old_rules_have_no_comment() {
    let masquerade = |link: &'static str| {
        let line = "-m addrtype ! --src-type LOCAL --limit-iface-out -j MASQUERADE";
        ["-o", link].into_iter().chain(line.split(' ')).collect::<Vec<_>>()
    };
    let (own, other) = (masquerade("tunl0"), masquerade("tun0"));
    let (claims, lookalikes) = of(table(
        &[],
        &[("POSTROUTING", &own), ("POSTROUTING", &other), ("FORWARD", &own)],
    ));
    assert_eq!(claims, ["calico: rule in POSTROUTING (iptables-nft filter)"]);
    assert!(lookalikes.is_empty());
}

#[test]
fn sets_and_tables_have_exact_names() {
    let set = |name: &str| IpSet {
        name: name.to_owned(),
        kind: "hash:net".to_owned(),
        references: 0,
        entries: 0,
    };
    let nft = |family: &str| NftTable {
        family: family.to_owned(),
        name: "calico-arp".to_owned(),
        chains: Vec::new(),
    };
    let local = Local {
        sets: vec![set("cali40masq-ipam-pools"), set("calico-dhcp"), set("office")],
        nft: vec![nft("arp"), nft("inet")],
        ..Local::default()
    };
    let (claims, lookalikes) = sorted(&local, &cluster(&[]));
    assert_eq!(
        claims,
        [
            "calico: set cali40masq-ipam-pools",
            "calico: nftables table arp calico-arp"
        ]
    );
    assert_eq!(lookalikes, ["calico: set calico-dhcp: Calico does not use such names"]);
}
