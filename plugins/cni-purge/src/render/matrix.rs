//! The packets of a probe, by node.

use std::collections::BTreeSet;

use upkeep::{
    output::Format,
    ui::{Ui, escape},
};
use upkeep_network::probe::{Kind, Sent};

/// With more nodes, one column stands for all others.
const COLUMNS: usize = 6;

pub fn table(ui: &Ui, format: Format, packets: &[Sent]) -> Option<String> {
    let nodes: BTreeSet<&String> = packets.iter().map(|sent| &sent.from_node).collect();
    if nodes.is_empty() {
        return None;
    }
    let is_square = nodes.len() <= COLUMNS || format == Format::Wide;
    let numbers: Vec<String> = (1..=nodes.len()).map(|number| format!("TO {number}")).collect();
    let mut headers: Vec<&str> = vec!["FROM"];
    headers.extend(if is_square {
        numbers.iter().map(String::as_str).collect()
    } else {
        vec!["OWN PODS", "OTHER NODES"]
    });
    let mut others: Vec<(&str, &[Kind])> = vec![
        ("NODEPORT", &[Kind::NodePort]),
        ("OUTSIDE", &[Kind::NodeToOutside, Kind::Outside, Kind::OutsideName]),
    ];
    others.retain(|(_, kinds)| packets.iter().any(|sent| kinds.contains(&sent.kind)));
    others.splice(..0, [("SERVICE", &[Kind::Service][..]), ("DNS", &[Kind::Dns])]);
    headers.extend(others.iter().map(|(header, _)| header));
    let row = |(at, from): (usize, &&String)| {
        let own: Vec<&Sent> = packets.iter().filter(|sent| sent.from_node == **from).collect();
        let cell = |is_meant: &dyn Fn(&Sent) -> bool| word(ui, own.iter().copied().filter(|sent| is_meant(sent)));
        let mut cells = vec![format!("{} {}", at + 1, escape(from))];
        match is_square {
            true => cells.extend(nodes.iter().map(|to| cell(&|sent| sent.to_node.as_ref() == Some(to)))),
            false => cells.extend(
                [true, false]
                    .map(|is_own| cell(&|sent| sent.to_node.as_ref().is_some_and(|to| (to == *from) == is_own))),
            ),
        }
        cells.extend(others.iter().map(|(_, kinds)| cell(&|sent| kinds.contains(&sent.kind))));
        cells
    };
    Some(ui.table(&headers, nodes.iter().enumerate().map(row).collect()))
}

/// The worst result.
fn word<'a>(ui: &Ui, packets: impl Iterator<Item = &'a Sent>) -> String {
    let styles = ui.out_styles();
    let ranked = packets.map(|sent| match (sent.works, sent.kind) {
        (Some(true), _) => (0, styles.good("ok")),
        (None, _) => (1, styles.warn("?")),
        (Some(false), Kind::FullSize) => (2, styles.bad("MTU")),
        (Some(false), Kind::Udp) => (3, styles.bad("UDP")),
        (Some(false), Kind::Tcp) => (4, styles.bad("TCP")),
        (Some(false), _) => (5, styles.bad("FAIL")),
    });
    ranked.max().map_or_else(|| styles.dim("-"), |(_, word)| word)
}
