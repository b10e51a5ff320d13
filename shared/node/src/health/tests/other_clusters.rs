//! The recorded nodes, as other installers and distributions set them up.

use upkeep::installer::KUBESPRAY;

use super::*;
use crate::health::components::CA;

const FILE: &str = "1 9 644 regular file";
const CONTAINERD: &str = "/etc/containerd/config.toml";
const DROP_IN: &str = "file /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf";

/// The part of `containerd config dump` that the script keeps.
fn dump(options: &str) -> String {
    let runc: &str = r#"plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc"#;
    format!(
        "  default_runtime_name = \"runc\"\n  [{runc}]\n    runtime_type = \"io.containerd.runc.v2\"\n  [{runc}.options]\n{options}"
    )
}

impl Recorded {
    fn with_file(self, path: &str, content: &str) -> Self {
        self.set(&format!("file {path}"), &format!("{FILE}\n{content}"))
    }

    fn without(mut self, question: &str) -> Self {
        self.own.answers.remove(question);
        self.own.failed.insert(question.to_owned(), "127".to_owned());
        self
    }

    fn with_containerd_1(self, file: &str, options: &str) -> Self {
        self.set("path /sys/fs/cgroup/cgroup.controllers", FILE)
            .set(
                "version containerd",
                "containerd github.com/containerd/containerd v1.7.34 abc",
            )
            .set(&format!("containerd {CONTAINERD}"), &dump(options))
            .with_file(CONTAINERD, file)
    }

    /// The worker, whose configuration is lost.
    fn lost_configuration() -> Self {
        let map: &str = r#"{"data": {"kubelet": "kind: KubeletConfiguration\nmaxPods: 9"}}"#;
        let mut lost = Self::open("invalid-setting")
            .set(&format!("file {CONFIG}"), "")
            .set("url https://10.77.0.11:6443/livez", "ok\n200\n0")
            .set(
                "api /api/v1/namespaces/kube-system/configmaps/kubelet-config /etc/kubernetes/kubelet.conf",
                &format!("{map}\n0"),
            );
        lost.others.clear();
        lost
    }
}

#[test]
fn a_kubelet_without_its_serving_certificate_works() {
    let refused: &str = "curl: (35) OpenSSL/3.0.17: error:0A000438:SSL routines::tlsv1 alert internal error\n\n000\n35";
    let diagnosis: NodeDiagnosis = Recorded::open("control-plane")
        .replace(
            &format!("file {CONFIG}"),
            "\nkind:",
            "\nserverTLSBootstrap: true\nkind:",
        )
        .set("path /var/lib/kubelet/pki/kubelet-server-current.pem", "")
        .set("url https://127.0.0.1:10250/healthz", refused)
        .diagnose();
    assert_eq!(diagnosis.fault, None);
    assert!(
        diagnosis.notes[0].to_string().contains("'kubectl get csr'"),
        "{diagnosis:?}"
    );
}

#[test]
fn only_a_server_that_speaks_tls_may_refuse_curl() {
    for (said, is_broken) in [
        ("tlsv1 alert protocol version", false),
        ("Peer reports incompatible or unsupported protocol version.", false),
        ("wrong version number", true),
    ] {
        let answer: String = format!("curl: (35) {said}\n\n000\n35");
        let node = Recorded::open("control-plane").set("url https://127.0.0.1:10257/healthz", &answer);
        assert_eq!(node.diagnose().fault.is_some(), is_broken, "{said}");
    }
}

#[test]
fn a_missing_tool_is_named_and_hides_no_fault() {
    let without_ss = || Recorded::open("control-plane").without("listeners ");
    let diagnosis: NodeDiagnosis = without_ss().diagnose();
    assert!(
        diagnosis.fault.is_none() && diagnosis.notes[0].text.ends_with("open ports (ss)"),
        "{diagnosis:?}"
    );
    let hanging = without_ss().set("url http://127.0.0.1:10248/healthz", "curl: (28) timeout\n\n000\n28");
    assert_eq!(hanging.fault().link, Link::Kubelet);
    let unread = Recorded::open("control-plane")
        .without("unit kubelet")
        .diagnose()
        .unread;
    assert!(unread.unwrap().contains("systemctl"));
}

#[test]
fn the_driver_of_containerd_counts_without_a_symptom_and_without_its_line() {
    let node = |file: &str, options: &str| Recorded::open("control-plane").with_containerd_1(file, options);
    for (file, options, step) in [
        (
            "SystemdCgroup = false",
            "SystemdCgroup = false",
            "|SystemdCgroup = true|",
        ),
        (
            "#disabled_plugins = []",
            "SystemdCgroup = false",
            "containerd config default | sed",
        ),
        (
            "version = 2\nroot = \"/srv\"",
            "SystemdCgroup = false",
            "options = {SystemdCgroup = true}",
        ),
        (
            "version = 2\n[plugins.cri.runtimes.runc]",
            "",
            "set SystemdCgroup = true in [",
        ),
    ] {
        let fault: Fault = node(file, options).fault();
        assert!(
            fault.id == "cgroup-driver" && fault.hint.to_string().contains(step),
            "{fault:?}"
        );
    }
    assert_eq!(node("", "SystemdCgroup = true").diagnose().fault, None);
    let with_v1 = node("", "").set("path /sys/fs/cgroup/cgroup.controllers", "");
    assert_eq!(with_v1.diagnose().fault, None);
}

#[test]
fn the_step_for_dockers_stub_also_sets_the_driver() {
    let fault: Fault = Recorded::open("control-plane")
        .with_file(CONTAINERD, r#"disabled_plugins = ["cri"]"#)
        .set("runtime /var/run/containerd/containerd.sock", "unknown service\n1")
        .fault();
    assert!(
        fault.id == "cri-disabled" && fault.hint.to_string().contains("SystemdCgroup = true"),
        "{fault:?}"
    );
}

#[test]
fn a_lost_configuration_returns_with_what_belongs_to_its_node() {
    let plain: Fault = Recorded::lost_configuration().fault();
    assert!(
        plain.hint.to_string().contains("configmap/kubelet-config") && !plain.hint.to_string().contains("sed"),
        "{plain:?}"
    );
    let own: Fault = Recorded::lost_configuration()
        .with_file("/etc/resolv.conf", "nameserver 127.0.0.53")
        .set("path /run/systemd/resolve/resolv.conf", FILE)
        .with_file(
            "/var/lib/kubelet/instance-config.yaml",
            "containerRuntimeEndpoint: unix:///run/crio/crio.sock",
        )
        .fault();
    for line in [
        "resolvConf: /run/systemd/resolve/resolv.conf",
        "Endpoint: unix:///run/crio/crio.sock",
    ] {
        assert!(own.hint.to_string().contains(line), "{own:?}");
    }
    let without_kubectl: Fault = Recorded::lost_configuration().set("program kubectl", "").fault();
    assert!(
        without_kubectl.hint.to_string().contains("on this machine"),
        "{without_kubectl:?}"
    );
}

#[test]
fn no_guess_removes_the_resolver_that_a_node_needs() {
    let fault: Fault = Recorded::open("invalid-setting")
        .replace(
            &format!("file {CONFIG}"),
            "mode: Webhok",
            "mode: Webhook\nresolvConf: /run/systemd/resolve/resolv.conf",
        )
        .with_file("/etc/resolv.conf", "nameserver 127.0.0.53")
        .set("path /run/systemd/resolve/resolv.conf", FILE)
        .fault();
    assert!(!fault.text().contains("resolvConf"), "{fault:?}");
}

#[test]
fn a_step_edits_the_file_that_the_kubelet_reads() {
    let node = Recorded::open("invalid-setting");
    let content: String = node.own.answers[&format!("file {CONFIG}")].clone();
    let fault: Fault = node
        .replace(DROP_IN, CONFIG, KUBESPRAY.kubelet_config)
        .set(&format!("file {}", KUBESPRAY.kubelet_config), &content)
        .set(
            "journal kubelet 1798756551",
            "error: kubelet is configured to not run on a host using cgroup v1",
        )
        .fault();
    assert!(
        fault
            .hint
            .to_string()
            .contains("'f=/etc/kubernetes/kubelet-config.yaml;"),
        "{fault:?}"
    );
}

#[test]
fn a_link_leads_to_the_files_of_kubeadm() {
    let ca: &str = "/etc/kubernetes/ssl/ca.crt";
    let fault: Fault = Recorded::open("invalid-setting")
        .replace(&format!("file {CONFIG}"), CA, ca)
        .set(&format!("path {ca}"), "")
        .set(&format!("real {ca}"), ca)
        .set(&format!("real {CA}"), ca)
        .set("real /etc/kubernetes/pki", KUBESPRAY.certificates)
        .fault();
    assert_eq!(fault.repair, Some(Repair::RestoreCa), "{fault:?}");
}

#[test]
fn a_prune_keeps_the_images_that_the_user_names() {
    let image = |name: &str| {
        format!(
            r#"{{"id": "{name}", "repoTags": ["a.test/{name}:1"], "repoDigests": ["a.test/{name}@sha256:1"], "size": "9"}}"#
        )
    };
    let images: String = format!(r#"{{"images": [{}]}}"#, ["pause", "old", "mine"].map(image).join(","));
    let containers: &str = r#"{"containers": [{"imageRef": "pause"}]}"#;
    let answer: String = format!(
        "images {} \n{images}\ncontainers {} \n{containers}\n.",
        images.len(),
        containers.len()
    );
    let node = Recorded::open("invalid-setting")
        .set("disk /var/lib/containerd", "4096 9000000 0 500 400 rw /var")
        .set("url https://10.77.0.11:6443/livez", "\n000\n7")
        .set("images ", &answer);
    let unasked = NodeDiagnosis::of(&node.own, &[], &View::default()).fault.unwrap();
    assert_eq!(unasked.repair, None);
    assert!(
        unasked.hint.to_string().contains("recover --prune-images"),
        "{}",
        unasked.hint
    );
    for (patterns, wanted) in [(&[][..], &["mine", "old"][..]), (&["mine".to_owned()], &["old"])] {
        let view = View {
            pruning: crate::images::Pruning {
                is_allowed: true,
                patterns: patterns.to_vec(),
                ..Default::default()
            },
            ..View::default()
        };
        let repair: Option<Repair> = NodeDiagnosis::of(&node.own, &[], &view).fault.unwrap().repair;
        let is_wanted = |images: &[crate::images::Image]| images.iter().map(|image| &image.id).eq(wanted);
        assert!(
            matches!(&repair, Some(Repair::PruneImages(images)) if is_wanted(images)),
            "{repair:?}"
        );
    }
}

#[test]
fn a_flag_of_the_site_does_not_hide_an_empty_drop_in() {
    let with_flag = || {
        let unit: &str = "file /lib/systemd/system/kubelet.service";
        Recorded::open("invalid-setting").replace(unit, "=/usr/bin/kubelet", "=/usr/bin/kubelet --node-ip=10.77.0.21")
    };
    let is_named = |node: Recorded| node.fault().summary.contains("10-kubeadm.conf is missing or empty");
    assert!(is_named(with_flag().set(DROP_IN, "1 0 644 regular empty file\n")));
    assert!(!is_named(with_flag()));
    assert!(!is_named(with_flag().replace(DROP_IN, "--kubeconfig=", "--kubeconf=")));
}
