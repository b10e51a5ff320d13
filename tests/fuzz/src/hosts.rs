//! What a node can print.

use upkeep::ssh::sections;
use upkeep_cni::{
    catalogue::Catalogue,
    decide::{
        removal::Removal,
        target::{Mode, Target},
    },
    facts::{Cluster, Machine},
    gather::node::{local, write_rules},
};
use upkeep_network::{diagnosis::NetworkDiagnosis, facts::Facts, options::Scope};

thread_local! {
    static CATALOGUE: Catalogue = Catalogue::built_in().unwrap();
}

fn frame(kind: &str, name: &str, content: &[u8]) -> Vec<u8> {
    [format!("{kind} {} {name}\n", content.len()).as_bytes(), content, b"\n"].concat()
}

/// The whole output of a script, which can be compressed.
pub fn framing(input: &[u8]) -> bool {
    let wrapped = frame("file", "a b", input);
    assert!(
        matches!(&sections(&wrapped)[..], [only] if only.content == input),
        "content forges a section"
    );
    let found = sections(input);
    let again: Vec<u8> = found
        .iter()
        .flat_map(|section| frame(&section.kind, &section.name, section.content))
        .collect();
    assert_eq!(sections(&again), found);
    write_rules(input, std::io::sink()).is_ok() & local(input).unread.is_empty()
}

/// The outputs of programs, each after a line `~KIND NAME`: a fuzzer cannot keep lengths right.
pub fn framed(input: &[u8]) -> Vec<u8> {
    let mut output = frame("user", "", b"0");
    for part in input.split(|byte| *byte == b'~') {
        let mut lines = part.trim_ascii_end().splitn(2, |byte| *byte == b'\n');
        let head = String::from_utf8_lossy(lines.next().unwrap_or_default());
        let (kind, name) = head.split_once(' ').unwrap_or((&head, ""));
        output.extend(frame(kind, name, lines.next().unwrap_or_default()));
    }
    output.extend(frame("end", "", b""));
    output
}

/// The facts also go through the checks and the plans, which parse rules and addresses further.
pub fn outputs(input: &[u8]) -> bool {
    let (local, cluster) = (local(&framed(input)), &Cluster::default());
    let is_valid = local.unread.is_empty();
    CATALOGUE.with(|catalogue| {
        for cni in ["calico", "cilium", "flannel"] {
            let target = &Target::new(catalogue, cni).unwrap();
            let plan = Removal {
                catalogue,
                cluster,
                target,
                mode: Mode::Rescue,
            }
            .on("node1", &local);
            assert!(
                !plan
                    .files
                    .iter()
                    .any(|path| ["", "/etc/cni/net.d"].contains(&path.trim_end_matches('/'))),
                "{plan:?}"
            );
        }
        let machine = Machine {
            node: "node1".to_owned(),
            address: "10.0.0.1".to_owned(),
            local: Ok(local),
        };
        let facts = Facts {
            cluster: cluster.clone(),
            machines: vec![machine],
            ..Facts::default()
        };
        NetworkDiagnosis::of(&facts, catalogue, &Scope::default(), &[]);
    });
    is_valid
}
