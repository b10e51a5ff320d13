//! The removal of an installed CNI is killed in each step, and loses its connections. The next run continues.

use crate::{
    faults::{fail, faults},
    installed::{Bed, with_calico},
    rescue::{LOSE_OWN, STOP},
};

fn killed_at_each(bed: &Bed<'_>, flags: &[&str], lines: &[&str]) {
    let host = bed.hosts.host(2);
    fail(host, STOP[0], STOP[1], "1", LOSE_OWN);
    fail(host, "ipset", "-exist -", "1", LOSE_OWN);
    for line in lines {
        // Dropping it is `kill -9`.
        bed.begin(flags).wait_for(line);
    }
    bed.purge(flags).expect(0);
    assert_eq!(faults(host), 2);
    bed.assert_removed();
    assert!(bed.cordoned().is_empty());
}

#[test]
fn an_outage_is_finished_by_the_next_run() {
    with_calico(|bed| {
        killed_at_each(
            bed,
            &["--yes"],
            &[
                "cp1 cordoned",
                "no longer uses Calico",
                "deleting daemonset",
                " cleaned",
                "calico-config deleted",
                "projectcalico.org deleted",
            ],
        )
    });
}

#[test]
fn a_move_is_finished_by_the_next_run() {
    with_calico(|bed| {
        (1..=3).for_each(|number| bed.add_bridge(number));
        killed_at_each(
            bed,
            &["--yes", "--ignore-preflight-errors=Successor"],
            &[
                "pod/web-",
                "no longer uses Calico",
                "cp2 uncordoned",
                "calico-node deleted",
            ],
        );
        bed.wait_pods(6, "10.99.");
    });
}
