//! H1: whether all members store the same data. Database sizes do not show that, and etcd's own check at startup misses differences.

use upkeep::hint::run;

use super::{super::finding::Finding, Context};

/// H1: checksums of the same revision and compact revision differ, in two rounds.
pub fn hashes(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let differing = || context.facts.hash_rounds.iter().filter(|round| round.differs());
    let Some(round) = differing().next_back().filter(|_| differing().count() > 1) else {
        return;
    };
    for groups in round.groups().into_values().filter(|groups| groups.len() > 1) {
        let names = |ids: &[crate::Id]| {
            let mut names: Vec<String> = ids.iter().map(|id| context.title(*id)).collect();
            names.sort();
            names.join(", ")
        };
        let groups: Vec<String> = groups
            .iter()
            .map(|(hash, ids)| format!("{hash:08x} on {}", names(ids)))
            .collect();
        let evidence = format!(
            "members store different data at revision {}: checksum {}",
            round.revision,
            groups.join("; ")
        );
        // Names no members: a member can answer as many, so that its group is the largest.
        let hint = run(
            "before you change anything, save a snapshot of each member",
            context.snapshot("MEMBER"),
        )
        .then(context.change(
            "remove those with the wrong data, usually the smaller group, and add them again",
            &["remove", "MEMBER"],
        ));
        findings.push(Finding::critical("H1", evidence).hint(hint));
    }
}

#[cfg(test)]
mod tests {
    use crate::{Id, client::StoredHash};

    use crate::{decide::checks::tests::three::Three, facts::HashRound};

    /// A hostile member answers as four.
    #[test]
    fn h1_the_larger_group_can_be_forged() {
        let stored = |hash: u32| StoredHash {
            hash,
            compact_revision: 1,
            revision: 5,
        };
        let honest = (1..=3).map(|n| (Id(n), stored(10)));
        let round = HashRound {
            revision: 5,
            hashes: honest.chain((11..=14).map(|n| (Id(n), stored(11)))).collect(),
        };
        let mut three = Three::default();
        three.facts.hash_rounds = vec![round.clone(), round];
        let found = three.findings("H1");
        assert!(
            found[0]
                .evidence
                .ends_with("checksum 0000000a on cp1, cp2, cp3; 0000000b on b, c, d, e")
        );
        let hint = found[0].hints.to_string();
        assert!(
            hint.starts_with("before you change anything, save a snapshot") && !hint.contains("cp1"),
            "{hint}"
        );
    }
}
