use super::{causes::dropping, facts::Filters, parse, plan::peers};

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
fn an_ipvs_service_needs_a_real_server() {
    let text = "Prot LocalAddress:Port Scheduler Flags\n  -> RemoteAddress:Port Forward Weight ActiveConn InActConn\n\
                UDP  0A60000A:0035 rr \nTCP  0A600001:01BB rr \n  -> 0A4D000B:192B      Masq    1      0          0";
    let filters = parse::filters(format!("ipvs {} \n{text}\n", text.len()).as_bytes());
    assert_eq!(format!("{:?}", filters.ipvs), "{10.96.0.1:443}");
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
