//! The third of three servers of k3s, whose API server does not know a flag.

use super::*;

const SETTINGS: &str = "file /etc/rancher/k3s/config.yaml";

fn server() -> Recorded {
    Recorded::open("k3s-unknown-flag")
}

/// The question for its log, which has a time.
fn journal() -> String {
    let mut questions = server().own.answers.into_keys();
    questions.find(|key| key.starts_with("journal k3s ")).unwrap()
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
        fault.hint.to_string().contains(r#"sed -i "14d""#)
            && fault.hint.to_string().ends_with("systemctl restart k3s'"),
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

#[test]
fn an_error_before_the_last_stop_is_no_cause() {
    let question: String = journal();
    let log: String = format!(
        "{}\nStopped k3s.service - Lightweight Kubernetes.",
        server().own.answers[&question]
    );
    assert_eq!(server().set(&question, &log).fault().id, "unexplained");
}

#[test]
fn the_key_of_a_list_goes_with_its_only_item() {
    let hint: String = server().replace(SETTINGS, "  - v=1\n", "").fault().hint.to_string();
    assert!(hint.contains(r#"sed -i "12,13d""#), "{hint}");
}

#[test]
fn a_misspelt_variable_of_the_unit_is_named() {
    let variables: &str = "file /etc/systemd/system/k3s.service.env";
    let fault: Fault = server()
        .set(&journal(), "")
        .set(variables, "1 9 600 regular file\n3S_TOKEN=opensesame")
        .fault();
    assert!(
        fault.summary.ends_with("has 3S_TOKEN instead of K3S_TOKEN"),
        "{fault:?}"
    );
    assert!(!format!("{fault:?}").contains("opensesame"), "{fault:?}");
}

#[test]
fn neither_a_broken_line_nor_a_log_shows_a_secret() {
    let question: String = journal();
    let node: Recorded = server().set(&question, "Error: cannot use opensesame").replace(
        SETTINGS,
        "  - v=1\n",
        "  - v=1\netcd-s3-secret-key: \"opensesame\n",
    );
    let shown: String = format!("{:?} {}", node.fault(), serde_json::to_string(&node.own).unwrap());
    assert!(shown.contains("etcd-s3-secret-key") && !shown.contains("opensesame"));
}

#[test]
fn an_error_names_a_key_inside_of_a_line() {
    let question: String = journal();
    let fault: Fault = server()
        .set(
            &question,
            "Error: failed to run Kubelet: unsupported eviction signal nodefs.availabe",
        )
        .replace(
            "file /etc/rancher/k3s/kubelet.yaml",
            "nodefs.available",
            "nodefs.availabe",
        )
        .fault();
    assert!(
        fault.text().contains("kubelet.yaml:8:") && fault.id == "rejected-setting",
        "{fault:?}"
    );
}
