//! `--via=pod`. The plugin has no `ssh` in these tests.

use crate::kit::{api_server, run};

#[test]
fn flags_that_do_not_fit_start_nothing() {
    for (line, code, text) in [
        ("calico --via=pod", 3, "can cut off the kubelet"),
        ("list --via=pod --sudo", 2, "cannot be combined with SSH options"),
        ("list --probe", 2, "belong to doctor"),
        ("doctor --only=C30", 2, "add --probe"),
        ("doctor --fix --force", 2, "need the name of a CNI"),
        ("weave --replace-with=cilium", 2, "flannel"),
        ("calico --replace-with=weave", 2, "cilium"),
    ] {
        run(api_server(), &[], &line.split(' ').collect::<Vec<&str>>())
            .expect(code)
            .says(text);
    }
}
