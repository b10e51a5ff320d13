#![allow(clippy::unwrap_used)]

use std::{fs, process::Command};

use super::*;
use crate::{
    catalogue::Catalogue,
    decide::claim,
    facts::{Backend, Chain, Cluster, Family, Local, NftTable, TableId},
};

/// As `iptables-save` prints it.
const SAVED: &str = r#"*filter
:INPUT ACCEPT [0:0]
:FORWARD ACCEPT [0:0]
:OUTPUT ACCEPT [0:0]
:SITE - [0:0]
:cali-FORWARD - [0:0]
:cali-INPUT - [0:0]
:cali-fw - [0:0]
-A INPUT -j cali-INPUT
-A INPUT -j cali-INPUT
-A FORWARD -j cali-FORWARD
-A FORWARD -m comment --comment "cali:wUHhoiAYhphO9Mso" -j ACCEPT
-A FORWARD -m comment --comment "calico-system/calico-typha:typha" -j SITE
-A FORWARD -s 10.0.0.0/8 -j ACCEPT
-A FORWARD -m comment --comment "cali:S93hcgKJrXEqnTfs" -j ACCEPT
-A FORWARD -m comment --comment "cali:mp77cMpurHhyjLrM" -j DROP
-A cali-FORWARD -j cali-fw
-A cali-fw -j DROP
COMMIT
"#;

/// A table with these lines. No comment has a line break.
fn table(saved: &str) -> Table {
    let chains = saved.lines().filter_map(|line| {
        let (name, policy) = line.strip_prefix(':')?.split_once(' ')?;
        Some(Chain {
            name: name.to_owned(),
            policy: (!policy.starts_with('-')).then(|| policy.to_owned()),
        })
    });
    let rules = saved.lines().filter_map(|line| {
        let (chain, spec) = line.strip_prefix("-A ")?.split_once(' ')?;
        Some(rule(chain, spec))
    });
    Table {
        id: TableId {
            backend: Backend::Nft,
            family: Family::V4,
            name: "filter".to_owned(),
        },
        chains: chains.collect(),
        rules: rules.collect(),
        is_incompatible: false,
        hidden: None,
    }
}

fn rule(chain: &str, spec: &str) -> Rule {
    Rule {
        chain: chain.to_owned(),
        spec: spec.as_bytes().to_vec(),
    }
}

/// Removes Calico from a node.
fn without_calico(local: &Local) -> Plan {
    let catalogue = Catalogue::built_in().unwrap();
    let cluster = Cluster::default();
    let (mut claims, _) = claim::claims(local, &cluster, &catalogue);
    claims.retain(|claim| claim.cni == "calico");
    let mut found = Plan::default();
    let context = Context::new(local, &cluster, &catalogue);
    plan(&context, &claims.iter().collect::<Vec<_>>(), &mut found);
    found
}

fn without_calico_in(table: Table) -> Plan {
    without_calico(&Local {
        tables: vec![table],
        ..Local::default()
    })
}

/// What the tools read: the input and what undoes it.
fn texts(batches: &[Batch]) -> Vec<(Tool, &str, &str)> {
    let text = |bytes| str::from_utf8(bytes).unwrap();
    let texts = batches
        .iter()
        .map(|batch| (batch.tool, text(&batch.input), text(&batch.undo)));
    texts.collect()
}

const IPTABLES: Tool = Tool::Iptables(Backend::Nft, Family::V4);

#[test]
fn rules_come_back_where_they_were() {
    let plan = without_calico_in(table(SAVED));
    let input = r#"*filter
-D FORWARD -j cali-FORWARD
-D FORWARD -m comment --comment "cali:wUHhoiAYhphO9Mso" -j ACCEPT
-D FORWARD -m comment --comment "cali:S93hcgKJrXEqnTfs" -j ACCEPT
-D FORWARD -m comment --comment "cali:mp77cMpurHhyjLrM" -j DROP
-D INPUT -j cali-INPUT
-D INPUT -j cali-INPUT
COMMIT
"#;
    let undo = r#"*filter
-I FORWARD -m comment --comment "cali:wUHhoiAYhphO9Mso" -j ACCEPT
-I FORWARD -j cali-FORWARD
-A FORWARD -m comment --comment "cali:S93hcgKJrXEqnTfs" -j ACCEPT
-A FORWARD -m comment --comment "cali:mp77cMpurHhyjLrM" -j DROP
-I INPUT -j cali-INPUT
-I INPUT -j cali-INPUT
COMMIT
"#;
    assert_eq!(texts(&plan.switch_off), [(IPTABLES, input, undo)]);
}

#[test]
fn a_rule_between_those_of_others_comes_back_at_the_top() {
    let plan = without_calico_in(table(
        ":FORWARD ACCEPT\n:cali-a -
-A FORWARD -j cali-a\n-A FORWARD -j ACCEPT\n-A FORWARD -g cali-a\n-A FORWARD -j DROP",
    ));
    let undo = "*filter\n-I FORWARD -g cali-a\n-I FORWARD -j cali-a\nCOMMIT\n";
    assert_eq!(texts(&plan.switch_off)[0].2, undo);
}

#[test]
fn all_chains_are_empty_before_one_is_deleted() {
    let plan = without_calico_in(table(SAVED));
    let input = "*filter
-F cali-FORWARD
-F cali-INPUT
-F cali-fw
-X cali-FORWARD
-X cali-INPUT
-X cali-fw
COMMIT
";
    assert_eq!(texts(&plan.remove), [(IPTABLES, input, "")]);
}

#[test]
fn a_chain_that_others_call_stays_empty() {
    let with_a_call = |saved| {
        let mut table = table(saved);
        let spec = "-m comment --comment \"see\nthe wiki\" -j cali-fw";
        table.rules.push(rule("SITE", spec));
        without_calico_in(table)
    };
    let plan = with_a_call(SAVED);
    let input = "*filter
-F cali-FORWARD
-F cali-INPUT
-F cali-fw
-X cali-FORWARD
-X cali-INPUT
COMMIT
";
    assert_eq!(texts(&plan.remove), [(IPTABLES, input, "")]);
    // The call can accept SSH, so this can be undone.
    let (_, switch_off, undo) = texts(&plan.switch_off)[0];
    assert!(switch_off.contains("-F cali-fw\n"), "{switch_off}");
    assert!(undo.contains("-F cali-fw\n-A cali-fw "), "{undo}");
    assert_eq!(with_a_call(":SITE -\n:cali-fw -"), Plan::default());
}

#[test]
fn a_chain_that_hidden_rules_can_call_stays_empty() {
    // Without FORWARD, which has rules that only nft can show.
    let incompatible = |saved| {
        let mut table = table(saved);
        table.is_incompatible = true;
        without_calico_in(table)
    };
    let plan = incompatible(
        ":INPUT ACCEPT\n:cali-FORWARD -\n:cali-INPUT -\n:cali-fw -
-A INPUT -j cali-INPUT\n-A cali-FORWARD -j cali-fw\n-A cali-fw -j DROP",
    );
    let switch_off = "*filter\n-D INPUT -j cali-INPUT\n-F cali-FORWARD\nCOMMIT\n";
    assert_eq!(texts(&plan.switch_off)[0].1, switch_off);
    let flush = "*filter\n-F cali-FORWARD\n-F cali-INPUT\n-F cali-fw\nCOMMIT\n";
    let delete = "*filter\n-X cali-INPUT\n-X cali-fw\nCOMMIT\n";
    assert_eq!(texts(&plan.remove), [(IPTABLES, [flush, delete].concat().as_str(), "")]);
    assert_eq!(incompatible(":INPUT ACCEPT\n:cali-FORWARD -"), Plan::default());
}

fn set(name: &str, kind: &str) -> IpSet {
    IpSet {
        name: name.to_owned(),
        kind: kind.to_owned(),
        references: 0,
        entries: 0,
    }
}

fn nft(family: &str, name: &str) -> NftTable {
    NftTable {
        family: family.to_owned(),
        name: name.to_owned(),
        chains: Vec::new(),
    }
}

#[test]
fn tables_of_nftables_and_sets() {
    let plan = without_calico(&Local {
        nft: vec![nft("arp", "calico-arp"), nft("ip", "calico"), nft("ip", "kube-proxy")],
        sets: vec![
            set("cali40a", "hash:net"),
            set("office", "hash:ip"),
            set("cali40b", "list:set"),
        ],
        ..Local::default()
    });
    let switch_off = "add table arp calico-arp { flags dormant; }\nadd table ip calico { flags dormant; }\n";
    let undo = "add table arp calico-arp\nadd table ip calico\n";
    assert_eq!(texts(&plan.switch_off), [(Tool::Nft, switch_off, undo)]);
    let delete = "add table arp calico-arp { flags dormant; }\ndelete table arp calico-arp
add table ip calico { flags dormant; }\ndelete table ip calico\n";
    let destroy = "destroy cali40b\ndestroy cali40a\n";
    assert_eq!(
        texts(&plan.remove),
        [(Tool::Nft, delete, ""), (Tool::Ipset, destroy, "")]
    );
}

#[test]
fn names_that_the_tools_would_misread_are_left_out() {
    let catalogue = Catalogue::default();
    let cluster = Cluster::default();
    for name in ["", "-q", "a b", "a\nb", "a\tb", "a\"b", "é"] {
        let mut table = table(":FORWARD ACCEPT");
        table.rules = vec![rule(name, "-j ACCEPT"), rule("FORWARD", &format!("-j a\n{name}"))];
        let rules = table.rules.iter();
        let rules = rules.map(|rule| Item::Rule(table.id.clone(), rule.clone()));
        let others = [
            Item::Chain(table.id.clone(), name.to_owned()),
            Item::Set(set(name, "hash:ip")),
            Item::Nft(nft("ip", name)),
            Item::Nft(nft("ip", "a;b")),
        ];
        let claims = rules.chain(others).map(|item| Claim {
            cni: "calico".to_owned(),
            item,
        });
        let claims: Vec<Claim> = claims.collect();
        let local = Local {
            tables: vec![table],
            ..Local::default()
        };
        let mut found = Plan::default();
        let context = Context::new(&local, &cluster, &catalogue);
        plan(&context, &claims.iter().collect::<Vec<_>>(), &mut found);
        assert_eq!(found, Plan::default(), "{name:?}");
    }
}

/// The table after each of these inputs, in a new network.
fn saved(backend: &str, inputs: &[&[u8]]) -> Vec<String> {
    let folder = tempfile::tempdir().unwrap();
    let files = inputs.iter().enumerate().map(|(number, input)| {
        let file = folder.path().join(number.to_string());
        fs::write(&file, input).unwrap();
        file
    });
    let program = format!("iptables-{backend}");
    let script = format!("for file; do {program}-restore -w --noflush <\"$file\" && {program}-save || exit; done");
    let mut command = Command::new("unshare");
    command.args(["--net", "sh", "-c", &script, "sh"]).args(files);
    let output = command.output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let text = String::from_utf8(output.stdout).unwrap();
    let lines = text.split_inclusive('\n').filter(|line| !line.starts_with('#'));
    let lines: String = lines.collect();
    lines.split_inclusive("COMMIT\n").map(str::to_owned).collect()
}

#[test]
fn iptables_reads_it() {
    for backend in ["legacy", "nft"] {
        let program = format!("iptables-{backend}-save");
        let can_run = Command::new("unshare").args(["--net", &program]).output();
        if !can_run.is_ok_and(|output| output.status.success()) {
            #[cfg(unix)]
            testsupport::skipped(&format!("it needs root and {program}"));
            continue;
        }
        let start = saved(backend, &[SAVED.as_bytes()]).remove(0);
        let plan = without_calico_in(table(&start));
        let (off, remove) = (&plan.switch_off[0], &plan.remove[0]);
        let inputs = [SAVED.as_bytes(), &off.input, &off.undo, &off.input, &remove.input];
        let after = saved(backend, &inputs);
        assert_eq!(after[2], start, "{program}");
        let is_own = |line: &&str| line.contains("cali-") || line.contains("cali:");
        let others: String = start.split_inclusive('\n').filter(|line| !is_own(line)).collect();
        assert_eq!(after[4], others, "{program}");
    }
}
