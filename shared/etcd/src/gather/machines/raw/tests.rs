use super::*;

const MANIFEST: &str = "apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: null
  name: etcd
spec:
  hostNetwork: true
  containers:
  - name: etcd
    command:
    - etcd
    - --name=cp1
    - --data-dir=/var/lib/etcd
    - --wal-dir=/wal
    - --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt
    resources:
      requests:
        cpu: 100m
status: {}";

fn section(kind: &str, name: &str, content: &str) -> String {
    format!("{kind} {} {name}\n{content}\n", content.len())
}

fn read(sections: &[(&str, &str, &str)]) -> Raw {
    let text: String = { sections.iter() }
        .map(|(kind, name, content)| section(kind, name, content))
        .collect();
    Raw::new(text.as_bytes())
}

#[test]
fn a_node_that_runs_etcd() {
    let raw = read(&[
        ("clock", "", "1000"),
        ("user", "", "0"),
        ("units", "", "Id=kubelet.service\nActiveState=active"),
        ("client", "", "/usr/local/bin/etcdctl"),
        ("process", "", "etcd\n--name=cp1\n--data-dir=/data"),
        ("folder", "/var/lib/etcd/", "4096 member"),
        (
            "disk",
            "/var/lib/etcd/",
            "Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/vda1 100 60 40 60% /",
        ),
        ("clock", "", "1001"),
    ]);
    let local = raw.local("cp1", "10.0.0.1", (1_000_000, 1_001_500));
    assert!(local.is_root && local.is_running && !local.is_stopped());
    assert!(local.has_only_etcdctl);
    assert_eq!((local.data(), local.kubelet.as_str()), ("/data", "active"));
    // The clock of the node shows between 1000.0 and 1001.0 s at 1000.0 s, and at least 1001.0 s at 1001.5 s.
    assert_eq!(local.clock, Some((-500, 1_000)));
    let folder = &local.folders["/var/lib/etcd"];
    assert_eq!(folder.entries, BTreeMap::from([("member".to_owned(), 4_096)]));
    let disk = Disk {
        device: "/dev/vda1".to_owned(),
        size: 102_400,
        free: 40_960,
    };
    assert_eq!(folder.disk, Some(disk));
    assert_eq!(raw.missing(&local), ["/data", "/data/member/snap", "/data/member/wal"]);
}

#[test]
fn a_stopped_unit_shows_the_settings_of_its_member() {
    let unit: &str = "LoadState=loaded\nExecStart={ path=/usr/bin/etcd ; argv[]=/usr/bin/etcd --name a ; pid=0 }\n\
        Environment=ETCD_NAME=b ETCD_DATA_DIR=/old\nEnvironmentFiles=/etc/default/etcd (ignore_errors=yes)";
    let mut raw = read(&[("user", "", "0"), ("installer", "systemd", ""), ("service", "", unit)]);
    let missing: Vec<String> = raw.missing(&raw.local("cp1", "10.0.0.1", (0, 0)));
    assert!(missing.contains(&"/etc/default/etcd".to_owned()), "{missing:?}");
    raw.extend(section("file", "1 /etc/default/etcd", "ETCD_DATA_DIR=\"/data\"").as_bytes());
    let local = raw.local("cp1", "10.0.0.1", (0, 0));
    assert!(local.has_service() && local.is_stopped());
    assert_eq!((local.flag("name"), local.data()), (Some("a"), "/data"));
}

#[test]
fn flags_are_no_patterns() {
    let raw = read(&[(
        "process",
        "",
        "etcd\n--data-dir=/*/*\n--wal-dir=/[a-z]*\n--cert-file=/?",
    )]);
    let missing = raw.missing(&raw.local("cp1", "10.0.0.1", (0, 0)));
    assert!(missing.is_empty(), "{missing:?}");
}

#[test]
fn manifests_that_were_moved() {
    let raw = read(&[
        ("user", "", "0"),
        ("file", "100 /etc/kubernetes/manifests-20221101/etcd.yaml", MANIFEST),
        ("file", "200 /etc/kubernetes/manifests-20230310/etcd.yaml", MANIFEST),
        ("file", "300 /etc/kubernetes/tmp/kubeadm-backup-1/etcd.yaml", MANIFEST),
        ("file", "500 /root/etcd.yaml", "no manifest"),
    ]);
    let local = raw.local("cp1", "10.0.0.1", (0, 0));
    assert!(local.is_stopped() && local.manifest().is_none() && local.has_member());
    let folders: Vec<&str> = local.manifests.iter().map(Manifest::folder).collect();
    assert_eq!(
        folders,
        [
            "/etc/kubernetes/manifests-20230310",
            "/etc/kubernetes/manifests-20221101",
            "/etc/kubernetes/tmp/kubeadm-backup-1",
        ]
    );
    assert_eq!((local.flag("name"), local.wal().as_str()), (Some("cp1"), "/wal"));
    assert_eq!(raw.missing(&local), ["/wal", "/etc/kubernetes/manifests-20230310"]);
}

#[test]
fn the_latest_log() {
    let raw = read(&[
        (
            "file",
            "5 /var/log/pods/kube-system_etcd-cp1_a/etcd/3.log",
            "cut\nt stderr F old",
        ),
        (
            "file",
            "6 /var/log/pods/kube-system_etcd-cp1_a/etcd/4.log",
            "cut\nt stderr F {\"msg\":\"a b\"}\nt stderr F panic: x y",
        ),
    ]);
    let local = raw.local("cp1", "10.0.0.1", (0, 0));
    assert_eq!(local.log, ["{\"msg\":\"a b\"}", "panic: x y"]);
    assert!(!local.is_root && !local.is_stopped() && !local.has_member());
}

/// Names of objects are part of the log, and a role can have any name.
#[test]
fn parts_of_lines_are_no_log() {
    let log = |text: &str| {
        let raw = read(&[("file", "5 /var/log/pods/kube-system_etcd-cp1_a/etcd/0.log", text)]);
        raw.local("cp1", "10.0.0.1", (0, 0)).log
    };
    let long = "t stderr P {\"key\":\"x\nt stderr P panic: a\nt stderr F panic: b\nt stderr F end";
    assert_eq!(log(long), ["end"]);
    // Only the end of a long file arrives.
    let cut = format!("a b c panic: a\nt stderr F panic: b\nt stderr F {}", "x".repeat(FILE));
    assert_eq!(log(&cut[..FILE]).len(), 1);
}

#[test]
fn a_node_cannot_fill_the_memory() {
    let flags = "\n".repeat(FLAGS * 2);
    let aliases = ["*a"; 9].join(", ");
    let bomb = format!(
        "spec: {{containers: [{{command: [&a {}, {aliases}]}}]}}",
        "x".repeat(FILE / 4)
    );
    let raw = read(&[
        ("clock", "", "1000"),
        ("process", "", &flags),
        ("file", "1 /root/etcd.yaml", &bomb),
        ("file", "1 /etc/kubernetes/pki/etcd/ca.crt", &"x".repeat(FILE + 1)),
    ]);
    let local = raw.local("cp1", "10.0.0.1", (0, 0));
    assert_eq!(local.pod.map(|pod| pod.command.len()), Some(FLAGS));
    assert_eq!((local.manifests.len(), raw.files.len()), (0, 1));
    // The output ends with another clock.
    assert!(!raw.is_complete());
    assert!(read(&[("clock", "", "1000"), ("clock", "", "1000")]).is_complete());
}

#[test]
fn a_login_without_root_reads_nothing() {
    let local = read(&[]).local("cp1", "10.0.0.1", (0, 0));
    assert_eq!(local, Local::default());
}

#[test]
fn docker_writes_its_log_as_json() {
    let log = [
        r#"{"log":"a long "}"#,
        r#"{"log":"line\n"}"#,
        r#"{"log":"panic: damaged\n","stream":"stderr"}"#,
    ]
    .join("\n");
    assert_eq!(
        read(&[("file", &format!("1 {LOGS}cp1_1/etcd/0.log"), &log)]).log(),
        ["panic: damaged"]
    );
}

#[test]
fn the_data_are_where_the_flag_and_the_mount_put_them() {
    let folder = |flag: &str| {
        data_folder(&format!(
            "spec:\n  containers: [{{command: [etcd, --data-dir={flag}], volumeMounts: [{{name: d, mountPath: /data}}]}}]
  volumes:\n  - name: d\n    hostPath:\n      path: /srv/etcd # moved"
        ))
    };
    assert_eq!(folder("/data").as_deref(), Some("/srv/etcd"));
    assert_eq!(folder("/data/new/").as_deref(), Some("/srv/etcd/new"));
    assert_eq!(folder("/var/lib/etcd"), None);
    assert_eq!(data_folder("spec: ["), None);
}
