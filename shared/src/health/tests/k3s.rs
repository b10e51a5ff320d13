//! The third of three servers of k3s, whose API server does not know a flag.

use super::*;

const SETTINGS: &str = "file /etc/rancher/k3s/config.yaml";

fn server() -> Recorded {
    Recorded::open("k3s-unknown-flag")
}

fn stopped() -> Recorded {
    server()
        .replace("unit k3s", "ActiveState=activating", "ActiveState=inactive")
        .replace("unit k3s", "SubState=auto-restart", "SubState=dead")
}

#[test]
fn a_wrong_flag_gets_its_line_and_no_start() {
    let fault: Fault = server().fault();
    assert!(fault.text().contains("config.yaml:14: - insecure-port=0"), "{fault:?}");
    assert!(
        fault.hint.contains(r#"sed -i "14d""#) && fault.hint.ends_with("systemctl restart k3s'"),
        "{fault:?}"
    );
    assert_eq!(fault.repair, None);
}

#[test]
fn the_log_of_a_stopped_server_is_no_cause() {
    assert_eq!(stopped().fault().repair, Some(Repair::Start("k3s".to_owned())));
}

#[test]
fn a_server_that_cannot_start_is_not_started() {
    for (broken, cause) in [
        (
            stopped().replace(SETTINGS, "\nkubelet-arg:", "\n kubelet-arg:"),
            "is not valid YAML",
        ),
        (
            stopped().set("disk /var/lib/rancher/k3s/server/db", "4096 9000000 0 500 400 rw /srv"),
            "the disk at /srv is full",
        ),
    ] {
        let fault: Fault = broken.fault();
        assert!(fault.summary.contains(cause) && fault.needs_user(), "{fault:?}");
    }
}
