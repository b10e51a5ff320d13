use super::{causes::dropping, facts::Filters, plan::peers};

#[test]
fn each_node_sends_to_three_others_at_most_and_receives_from_as_many() {
    for count in 1..200 {
        let all: Vec<usize> = (0..count).flat_map(|at| peers(at, count)).collect();
        assert!(
            (0..count).all(|node| all.iter().filter(|peer| **peer == node).count() == 3.min(count - 1)),
            "{count}"
        );
    }
}

#[test]
fn only_a_rule_that_follows_the_burst_is_blamed() {
    for (counts, is_blamed) in [
        ([0, 40, 40], true),
        ([900, 985, 990], true),
        ([0, 5, 5], false),
        ([0, 500, 900], false),
        ([70, 0, 0], false),
    ] {
        let readings: [Filters; 3] = counts.map(|count| Filters {
            drops: [("rule".to_owned(), count)].into(),
            ..Filters::default()
        });
        assert_eq!(!dropping(readings).drops.is_empty(), is_blamed, "{counts:?}");
    }
}
