//! Readings that nodes of the drills have given, and variants of them.

mod follow;
mod k3s;
mod kernel;
mod other_clusters;
mod replay;
#[cfg(target_os = "linux")]
mod scripts;

use std::fs;

use regex_lite::Regex;

use super::{causes::messages, components::CONFIG, settings::parse, *};

pub(super) struct Recorded {
    pub own: Reading,
    others: Vec<Reading>,
}

impl Recorded {
    pub fn open(name: &str) -> Self {
        let text: String = fs::read_to_string(format!("../../tests/fuzz/inputs/health/{name}.json")).unwrap();
        let (own, others) = serde_json::from_str(&text).unwrap();
        Self { own, others }
    }

    pub fn set(mut self, question: &str, answer: &str) -> Self {
        self.own.answer(question.to_owned(), answer.to_owned());
        self
    }

    fn replace(self, question: &str, old: &str, new: &str) -> Self {
        let answer: String = self.own.answers[question].replace(old, new);
        assert_ne!(answer, self.own.answers[question]);
        self.set(question, &answer)
    }

    fn diagnose(&self) -> NodeDiagnosis {
        NodeDiagnosis::of(&self.own, &self.others, &View::default())
    }

    fn fault(&self) -> Fault {
        self.diagnose().fault.unwrap()
    }

    fn stopped(self) -> Self {
        self.replace("unit kubelet", "ActiveState=active", "ActiveState=inactive")
    }
}

#[test]
fn a_difference_on_a_working_node_is_no_fault() {
    let edited = Recorded::open("control-plane").replace(&format!("file {CONFIG}"), "\nkind:", "\nmaxPods: 7\nkind:");
    assert_eq!(edited.diagnose().fault, None);
    assert!(
        edited
            .own
            .take_open()
            .iter()
            .all(|(function, _)| !["journal", "log"].contains(function))
    );
}

#[test]
fn an_unread_node_is_not_healthy() {
    assert!(
        NodeDiagnosis::of(&Reading::default(), &[], &View::default())
            .unread
            .is_some()
    );
}

#[test]
fn a_stopped_kubelet_starts_only_if_it_can() {
    let stopped = || Recorded::open("control-plane").stopped();
    assert_eq!(stopped().fault().repair, Some(Repair::Start("kubelet".to_owned())));
    for (question, answer, cause) in [
        (
            "disk /var/lib/kubelet",
            "4096 9000000 0 500 400 rw /var",
            "the disk at /var is full",
        ),
        (
            "disk /var/lib/kubelet",
            "4096 9000000 800000 500 0 rw /var",
            "0 of 500 inodes",
        ),
        (
            "disk /var/lib/kubelet",
            "4096 9000000 8000 500 0 rw /var",
            "0 of 500 inodes",
        ),
        ("disk /var/lib/kubelet", "4096 16 16 500 499 rw /var", "66 kB are free"),
        ("disk /var/lib/kubelet", "4096 9000000 800000 0 0 ro /", "is read-only"),
        ("kernel meminfo", "MemAvailable: 9000 kB", "of memory"),
        ("path /usr/bin/kubelet", "1 9 644 regular file", "is not executable"),
        (
            "listeners ",
            r#"LISTEN 0 9 *:10250 *:* users:(("k3s",pid=7,fd=3))"#,
            "k3s (process 7)",
        ),
        (
            "file /var/lib/kubelet/config.yaml",
            "1 9 644 regular file\na: 1\n b: 2",
            "is not valid YAML",
        ),
    ] {
        let fault: Fault = stopped().set(question, answer).fault();
        assert!(
            fault.summary.contains(cause) && fault.needs_user() && !fault.ends_with_join,
            "{fault:?}"
        );
    }
}

#[test]
fn a_wrong_clock_is_no_reason_for_a_new_certificate() {
    let mut later = Recorded::open("control-plane").stopped();
    let ahead: i64 = 400 * 86_400;
    let clock: String = (later.own.now() + ahead).to_string();
    later = later.set("clock ", &clock);
    assert_eq!(later.fault().id, "expired-certificate");
    later.own.skew = ahead;
    assert_eq!(later.fault().id, "clock");
}

#[test]
fn an_error_names_its_setting_until_the_file_changes() {
    let crashed = Recorded::open("invalid-setting");
    let fault: Fault = crashed.fault();
    assert!(
        fault.needs_user() && fault.evidence[0].contains("mode: Webhok"),
        "{fault:?}"
    );
    assert!(
        fault.hint.to_string().contains("|mode: Webhok|mode: Webhook|"),
        "{fault:?}"
    );

    let [then, now] = [crashed.own.changed(CONFIG).unwrap(), crashed.own.now() + 1].map(|time| time.to_string());
    let fault: Fault = crashed.replace(&format!("file {CONFIG}"), &then, &now).fault();
    assert_eq!((fault.outlook, fault.evidence.len()), (Outlook::Settles, 0));
}

#[test]
fn a_kubelet_that_was_quicker_than_its_runtime_has_not_crashed() {
    const EARLY: &str =
        "validate service connection: rpc error: code = Unavailable desc = server is not initialized yet";
    let exited = || {
        let error: &str = "unknown authorization mode Webhok";
        Recorded::open("invalid-setting")
            .replace(&format!("file {CONFIG}"), "Webhok", "Webhook")
            .replace("journal kubelet 1798756551", error, EARLY)
    };
    assert_eq!(exited().fault().outlook, Outlook::Crashes);

    // The runtime has started five seconds ago.
    let booted: Fault = exited().replace("kernel 150/stat", " 1991708 ", " 2000600 ").fault();
    assert_eq!(booted.outlook, Outlook::Settles, "{booted:?}");
}

#[test]
fn the_api_server_of_the_node_itself_is_no_guess() {
    const KUBECONFIG: &str = "file /etc/kubernetes/kubelet.conf";
    let has_guess = |server: &str| {
        let mut node: Recorded = Recorded::open("control-plane");
        node.others = Recorded::open("invalid-setting").others;
        let balanced: String = node.others[0].answers[KUBECONFIG].replace("10.77.0.11:", "10.77.0.1:");
        node.others[0].answers.insert(KUBECONFIG.to_owned(), balanced);
        let own: String = node.own.answers[KUBECONFIG].replace("10.77.0.11:6443", server);
        let node: Recorded = node.set(KUBECONFIG, &own);

        let symptom = chain::Symptom::new(Link::Kubelet, components::KUBELET, chain::State::Down, "");
        let case = case::Case::new(&node.own, &node.others, &symptom);
        case.differences().iter().any(|one| one.text().contains(server))
    };
    assert!(!has_guess("10.77.0.11:6443"));
    assert!(has_guess("10.77.0.11:6444") && has_guess("10.77.0.12:6443"));
}

#[test]
fn a_unit_at_its_start_limit_keeps_the_error_of_its_last_start() {
    const REFUSAL: &str = "kubelet.service: Scheduled restart job, restart counter is at 3.\n\
        Stopped kubelet.service.\nkubelet.service: Start request repeated too quickly.\nFailed to start kubelet.service.";
    const JOURNAL: &str = "journal kubelet 1798756551";
    for pause in [0, 2] {
        let crashed = Recorded::open("invalid-setting");
        let log: String = format!("{}\n{REFUSAL}", crashed.own.answers[JOURNAL]);
        let times: String = format!(
            ":{} UTC\nExecMainStartTimestamp=Thu 2026-12-31 22:35:51 UTC",
            51 + pause
        );
        let fault: Fault = crashed
            .replace(
                "unit kubelet",
                "activating\nSubState=auto-restart",
                "failed\nSubState=failed",
            )
            .replace("unit kubelet", ":51 UTC", &times)
            .set(&format!("journal kubelet {}", 1_798_756_551 + pause), REFUSAL)
            .set(JOURNAL, &log)
            .fault();
        assert!(
            fault.hint.to_string().contains("|mode: Webhok|mode: Webhook|"),
            "{fault:?}"
        );
    }
}

#[test]
fn a_name_that_is_ignored_gets_its_line_and_its_edit() {
    let unit: &str = "/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf";
    for (file, right, wrong) in [
        (unit, "KUBELET_CONFIG_ARGS", "KUBELET_CONFG_ARGS"),
        (unit, "EnvironmentFile", "EnviromentFile"),
        ("/etc/kubernetes/kubelet.conf", "server:", "sever:"),
    ] {
        let fault: Fault = Recorded::open("invalid-setting")
            .replace(&format!("file {file}"), right, wrong)
            .fault();
        assert!(
            fault.evidence[0].starts_with(file) && fault.hint.to_string().contains(&format!("|{wrong}|{right}|")),
            "{fault:?}"
        );
    }
}

#[test]
fn a_slow_answer_is_no_rejection() {
    for (answer, symptom) in [
        ("\n124", "gets no answer"),
        ("\n143", "gets no answer"),
        (
            "Unable to connect to the server: net/http: TLS handshake timeout\n1",
            "gets no answer",
        ),
        (
            "error: You must be logged in to the server (Unauthorized)\n1",
            "cannot log in",
        ),
    ] {
        let fault: Fault = Recorded::open("control-plane")
            .set("api /api /etc/kubernetes/scheduler.conf", answer)
            .fault();
        assert!(fault.summary.contains(symptom), "{fault:?}");
    }
}

#[test]
fn a_new_manifest_is_no_guess_for_the_pod_network() {
    let edit = |node: Recorded, question: &str| {
        let question: String = format!("{question} /etc/kubernetes/manifests/etcd.yaml");
        node.replace(&question, "1798756465 ", "1798759465 ")
    };
    let node: Recorded = edit(edit(Recorded::open("control-plane"), "file"), "path");
    let view = View {
        pod_failure: Some("no sandbox".to_owned()),
        ..View::default()
    };
    let fault: Fault = NodeDiagnosis::of(&node.own, &node.others, &view).fault.unwrap();
    assert_eq!(fault.link, Link::PodNetwork);
    assert!(!fault.text().contains("etcd.yaml"), "{fault:?}");
}

#[test]
fn the_error_of_the_test_pod_counts_before_those_of_other_pods() {
    let node: Recorded =
        Recorded::open("lost-plugin-with-record").replace(&format!("file {CONFIG}"), "\nkind:", "\nmaxPods: 2\nkind:");
    for (failure, cause) in [
        (
            "Node didn't have enough resource: pods, requested: 1, used: 2, capacity: 2",
            "has maxPods: 2",
        ),
        (
            "its temporary pod has not started",
            "/opt/cni/bin/loopback does not exist",
        ),
    ] {
        let view = View {
            pod_failure: Some(failure.to_owned()),
            tests_pod: true,
            ..View::default()
        };
        let fault: Fault = NodeDiagnosis::of(&node.own, &node.others, &view).fault.unwrap();
        assert!(fault.summary.contains(cause), "{fault:?}");
    }
}

#[test]
fn a_node_without_curl_is_not_healthy() {
    let diagnosis: NodeDiagnosis = Recorded::open("control-plane").set("program curl", "").diagnose();
    assert!(diagnosis.unread.unwrap().contains("curl"));
}

#[test]
fn a_cut_answer_causes_no_panic() {
    let questions: Vec<String> = Recorded::open("invalid-setting").own.answers.into_keys().collect();
    for question in questions {
        let mut cut = Recorded::open("invalid-setting");
        let answer: &mut String = cut.own.answers.get_mut(&question).unwrap();
        *answer = answer.chars().take(answer.len() / 2).collect();
        let diagnosis: NodeDiagnosis = cut.diagnose();
        assert!(diagnosis.fault.is_some() || diagnosis.unread.is_some(), "{question}");
    }
}

#[test]
fn each_example_matches_its_own_message_first() {
    let all: Vec<messages::Message> = serde_yaml::from_str(include_str!("causes/messages.yaml")).unwrap();
    for message in &all {
        let first = all
            .iter()
            .find(|other| Regex::new(&other.pattern).unwrap().is_match(&message.example));
        assert_eq!(first.map(|first| &first.id), Some(&message.id));
        assert!(message.source.starts_with("https://"));
    }
}

#[test]
fn each_format_gives_its_settings() {
    for (text, key, value) in [
        (r#"ARGS="--v=2 --node-ip 10.0.0.1""#, "--node-ip", "10.0.0.1"),
        ("ExecStart=/usr/bin/kubelet $ARGS\r\n", "ExecStart", "/usr/bin/kubelet"),
        ("  - mountPath: '/a' # note\n# mountPath: /b", "mountPath", "/a"),
        ("    - \"--gates=A=true,B=false\"", "--gates", "A=true,B=false"),
        (r#"{"a": 1, "data-root": "/srv"}"#, "data-root", "/srv"),
        (r#"disabled_plugins = ["cri"]"#, "disabled_plugins", "cri"),
        (
            "containerRuntimeEndpoint : /a.sock",
            "containerRuntimeEndpoint",
            "/a.sock",
        ),
    ] {
        assert_eq!(settings::last(parse("file", text), key).unwrap().value, value, "{text}");
    }
}

#[cfg(target_os = "linux")]
#[test]
fn secrets_stay_on_the_node() {
    let lines: [&str; 8] = [
        "token: 'hush hush'",
        r#"  password = "hush hush""#,
        r#"  auth = "hush""#,
        r#"Environment="HTTPS_PROXY=http://me:hush@proxy:3128" AWS_SECRET_ACCESS_KEY=hush"#,
        "      value: hush",
        &format!("client-key-dta: {}", "hush".repeat(40)),
        "-----BEGIN EC PRIVATE KEY-----\nhush\n-----END EC PRIVATE KEY-----",
        "- --client-cert-auth=true",
    ];
    let file = tempfile::NamedTempFile::new().unwrap();
    fs::write(&file, lines.join("\n")).unwrap();
    let path: &str = file.path().to_str().unwrap();
    let mut sh = assert_cmd::Command::new("sh");
    sh.env("LC_ALL", "C")
        .args(["-c", &gather::READ.text()])
        .write_stdin(format!("2\n1\nfile {path}\n"));
    let mut reading = Reading::default();
    reading.add(&sh.output().unwrap().stdout);
    let content: &str = reading.file(path).unwrap();
    assert!(!content.contains("hush"), "{content}");
    assert_eq!(content.lines().nth(9), Some(lines[7]));
}
