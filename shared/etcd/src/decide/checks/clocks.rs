//! T2 by SSH: clocks of nodes that differ.

use std::time::Duration;

use upkeep::ui::human_duration;

use super::{super::finding::Finding, Context};

/// etcd reports larger differences in its log, in milliseconds.
const REPORTED: i64 = 1_000;

/// T2: two clocks certainly differ. Only nodes are compared, because the clock of this machine does not matter.
pub fn difference(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let clocks = context
        .read()
        .filter_map(|(machine, local)| Some((&machine.node, local.clock?)));
    let clocks: Vec<(&String, (i64, i64))> = clocks.collect();
    let ahead = clocks.iter().max_by_key(|(_, (least, _))| *least);
    let behind = clocks.iter().min_by_key(|(_, (_, most))| *most);
    let (Some((ahead, (least, _))), Some((behind, (_, most)))) = (ahead, behind) else {
        return;
    };
    let difference = least.saturating_sub(*most);
    if difference <= REPORTED {
        return;
    }
    let seconds = u64::try_from(difference / 1_000).unwrap_or_default();
    let evidence = format!(
        "the clock of node {ahead} is at least {} ahead of that of node {behind}",
        human_duration(Duration::from_secs(seconds))
    );
    let hint = "etcd works, but new certificates can be invalid: synchronise the clocks, for example with chrony";
    findings.push(Finding::info("T2", evidence).hint(hint));
}

#[cfg(test)]
mod tests {
    use crate::decide::checks::tests::{
        nodes::{local, machine},
        three::Three,
    };

    fn found(clocks: &[Option<(i64, i64)>]) -> Vec<String> {
        let mut three = Three::default();
        let nodes = (1..).zip(clocks).map(|(n, clock)| {
            let mut local = local(n);
            local.clock = *clock;
            machine(n, Ok(local))
        });
        three.facts.machines = nodes.collect();
        let found = three.findings("T2").into_iter();
        found.map(|one| one.evidence).collect()
    }

    #[test]
    fn t2_only_certain_differences() {
        // All differ from this machine by the same time, or the connections were slow.
        assert!(found(&[Some((60_000, 61_000)), Some((59_900, 62_000)), None]).is_empty());
        assert!(found(&[Some((-5_000, 5_000)), Some((0, 900))]).is_empty());
        assert!(found(&[]).is_empty());
        assert_eq!(
            found(&[Some((-10, 1_000)), Some((-41_500, -41_000))]),
            ["the clock of node cp1 is at least 40s ahead of that of node cp2"]
        );
    }
}
