use flate2::{Compression, write::GzEncoder};

use super::*;

fn output(sections: &[(&str, &str, &str)]) -> Vec<u8> {
    let sections = sections.iter().chain(&[("end", "", "")]);
    let text = sections.map(|(kind, name, content)| format!("{kind} {} {name}\n{content}\n", content.len()));
    text.collect::<String>().into_bytes()
}

fn compressed(text: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
    encoder.write_all(text).unwrap();
    encoder.finish().unwrap()
}

fn unread(local: &Local) -> Vec<(&str, &str)> {
    let unread = local.unread.iter();
    unread.map(|(what, why)| (what.as_str(), why.as_str())).collect()
}

const SECTIONS: [(&str, &str, &str); 5] = [
    ("user", "", "0"),
    ("kernel", "", "6.1.0"),
    ("ssh", "", "10.0.0.9 50000 10.0.0.1 22"),
    ("policy6", "ip -6 rule", "0:\tfrom all lookup local"),
    ("tool", "conntrack", ""),
];

#[test]
fn compressed_output_is_the_same() {
    let output = output(&SECTIONS);
    let found = local(&output);
    assert_eq!(unread(&found), []);
    assert!(found.is_root);
    assert_eq!(
        (found.kernel.as_str(), found.ssh_address.as_deref()),
        ("6.1.0", Some("10.0.0.1"))
    );
    assert_eq!(found.policy_rules[0].family, Family::V6);
    assert!(found.tools.contains("conntrack"));
    assert_eq!(local(&compressed(&output)), found);
}

#[test]
fn rules_for_people() {
    let output = output(&[
        ("links", "ip -j -d addr", "[]"),
        ("nft4", "iptables-nft-save", "*filter\nCOMMIT"),
        ("error", "ip6tables-save", "it is locked"),
    ]);
    let wanted = "\n# iptables-nft-save\n*filter\nCOMMIT\n\n# ip6tables-save\nit is locked\n";
    for output in [&output, &compressed(&output)] {
        let mut text = Vec::new();
        write_rules(output, &mut text).unwrap();
        assert_eq!(text, wanted.as_bytes());
    }
}

#[test]
fn mounts_and_the_client() {
    let found = local(&output(&[
        ("ssh", "", "10.0.0.9 50000 10.0.0.1 22"),
        ("mounts", "", "/\n/run/a\\040b\\134c\n/run/a\\"),
        ("configmount", "/etc/cni/net.d", "ro,relatime"),
    ]));
    assert_eq!(found.ssh_client.as_deref(), Some("10.0.0.9"));
    assert_eq!(found.mount_points, ["/", "/run/a b\\c", "/run/a\\"]);
    assert_eq!(found.config_mount.as_deref(), Some("ro,relatime"));
    let found = local(&output(&[("ssh", "", ""), ("configmount", "", "")]));
    assert_eq!((found.ssh_client, found.config_mount), (None, None));
}

#[test]
fn incomplete_output_is_reported() {
    let wanted = [("everything", "the output of the node is incomplete")];
    let output = output(&SECTIONS);
    let compressed = compressed(&output);
    for part in [
        &[][..],
        &output[..60],
        &compressed[..2],
        &compressed[..compressed.len() / 2],
    ] {
        assert_eq!(unread(&local(part)), wanted, "{part:?}");
    }
    let mut damaged = compressed.clone();
    let checksum = damaged.len() - 8;
    damaged[checksum] ^= 0xff;
    assert_eq!(unread(&local(&damaged)), wanted);
}

#[test]
fn a_small_output_cannot_fill_the_memory() {
    let compressed = compressed(&[b'0'; 100_000]);
    assert!(compressed.len() < 1_000);
    assert_eq!(unpack(&compressed, 1_000).len(), 1_000);
    let output = b"[{},{}\n,{}]";
    assert_eq!(cut(output, 2), b"[{},{}\n");
    assert_eq!(cut(output, 3), output);
}

/// Links are compared with each other.
#[test]
fn a_node_cannot_occupy_the_command() {
    let links = |count: usize| {
        let links = format!("[{}]", vec![r#"{"ifname":"a"}"#; count].join(","));
        local(&output(&[("links", "ip -j -d addr", links.as_str())]))
    };
    assert_eq!(links(LINKS).links.len(), LINKS);
    let found = links(LINKS + 1);
    assert!(found.links.is_empty());
    assert_eq!(unread(&found)[0].0, "ip -j -d addr");
}

#[test]
fn a_program_that_fails_has_a_reason() {
    let output = output(&[
        ("sets", "ipset list -t", ""),
        (
            "error",
            "ipset list -t",
            "Warning: x\nipset v7.17: Kernel error received\n",
        ),
        ("links", "ip -j -d addr", ""),
        ("error", "ip -j -d addr", ""),
        ("routes", "ip -4 -j -d route show table all", "[{"),
    ]);
    let found = local(&output);
    let wanted = [
        ("ip -j -d addr", "it failed without a reason"),
        ("ipset list -t", "ipset v7.17: Kernel error received"),
    ];
    assert_eq!(unread(&found)[1..], wanted);
    assert!(unread(&found)[0].1.starts_with("EOF"));
}

/// Printed by iptables 1.8.9, after `nft add rule ip filter FORWARD ct state established counter accept`.
#[test]
fn chains_of_a_table_that_iptables_save_skips() {
    let output = output(&[
        (
            "nft4",
            "iptables-nft-save",
            "# Table `filter' is incompatible, use 'nft' tool.",
        ),
        (
            "chains4",
            "iptables-nft -S",
            "*filter\n:cali-FORWARD - [0:0]\n-A cali-FORWARD -m comment --comment \"cali:abcdefghijklmnop\" -j ACCEPT\n\
             COMMIT\n*filter\n:INPUT ACCEPT [0:0]\nCOMMIT",
        ),
    ]);
    let found = local(&output);
    assert_eq!(unread(&found), []);
    let [table] = found.tables.as_slice() else {
        panic!("not one table: {:?}", found.tables);
    };
    assert!(table.is_incompatible);
    let chains: Vec<&str> = table.chains.iter().map(|chain| chain.name.as_str()).collect();
    assert_eq!(chains, ["cali-FORWARD", "INPUT"]);
    assert_eq!(table.rules[0].target().as_deref(), Some("ACCEPT"));
}

proptest::proptest! {
    #[test]
    fn no_output_stops_the_reader(kind in "[a-z]{3,10}[46]?", content in proptest::collection::vec(0u8.., 0..100)) {
        let kinds = ["links", "routes", "policy4", "legacy4", "nft6", "chains4", "tables", "sets", "filters", "info"];
        for kind in kinds.into_iter().chain([kind.as_str()]) {
            let header = format!("{kind} {} x\n", content.len());
            local(&[header.as_bytes(), &content, b"\n"].concat());
        }
        local(&[&GZIP[..], &content].concat());
    }
}
