//! From the state of a kubeadm node to the steps of `recover`.

use upkeep::tls::Shown;

use super::*;
use crate::{
    facts::{Layout, Local, MANIFESTS, Manifest, Pod},
    metrics::Alarm,
};

/// Three members, of which cp3 does not run, after changes that are named by words.
pub fn changed(words: &str) -> Cluster {
    let mut cluster: Cluster = seen(
        &model(&[Liveness::Running, Liveness::Running, Liveness::Down], false),
        Id(0),
    );
    let mut manifest = Manifest {
        path: "/etc/kubernetes/manifests/etcd.yaml".to_owned(),
        command: vec![format!("--initial-advertise-peer-urls={}", url(3))],
        modified: cluster.now.as_second() - 3_600,
        ..Manifest::default()
    };
    let mut local = Local {
        is_root: true,
        kubelet: "active".to_owned(),
        ..Local::default()
    };
    local.folders.entry(local.snap()).or_default();
    cluster.layout = Layout::Kubeadm;
    for word in words.split_whitespace() {
        match word {
            "moved" => manifest.path = "/root/etcd.yaml".to_owned(),
            "outdated" => manifest.path = "/etc/kubernetes/tmp/old/etcd.yaml".to_owned(),
            "forced" => manifest.command.push("--force-new-cluster".to_owned()),
            "no-data" => local.folders.clear(),
            "swap" => local.control_plane.health.swap = Swap::Removable,
            "full-swap" => local.control_plane.health.swap = Swap::TooLarge,
            "disabled" => local.control_plane.health.disabled.push("kubelet".to_owned()),
            "unit-disabled" => local.control_plane.health.disabled.push("etcd".to_owned()),
            "docker" => local.control_plane.health.stopped.push(word.to_owned()),
            "inactive" | "failed" => local.kubelet = word.to_owned(),
            "restoring" => local.restore = Some(Default::default()),
            "unstarted" => cluster.members[2].member.name.clear(),
            "joining" => manifest.modified = cluster.now.as_second(),
            "removed" => cluster.members.truncate(2),
            "lost" => (cluster.is_lost, cluster.members[1].life) = (true, Life::Failed),
            "corrupt" => cluster.alarms = [Alarm::Corrupt].into(),
            "split" => cluster.is_disputed = true,
            "unit" => (cluster.layout, local.installer, local.has_unit) = (Layout::Systemd, Layout::Systemd, true),
            "rke2" => cluster.layout = Layout::Rke2,
            _ => unreachable!("{word}"),
        }
    }
    if local.has_unit {
        local.pod = Some(Pod {
            command: manifest.command.clone(),
            ..Pod::default()
        });
    }
    if !local.has_unit || manifest.folder() != MANIFESTS {
        local.manifests.push(manifest);
    }
    cluster.nodes.push(Node {
        name: "cp3".to_owned(),
        address: "10.0.0.3".to_owned(),
        local,
    });
    cluster
}

#[test]
fn each_state_has_its_repair() {
    for (words, wanted) in [
        ("", "[wait]"),
        ("moved", "[move-manifests wait test-write]"),
        ("moved lost", "[move-manifests wait test-write]"),
        ("moved inactive", "[move-manifests start-kubelet wait test-write]"),
        ("failed", "[start-kubelet wait test-write]"),
        ("disabled inactive", "[enable-unit start-kubelet wait test-write]"),
        ("swap", "[swap-off start-kubelet wait test-write]"),
        ("full-swap failed", "[wait]"),
        ("docker failed", "[start-runtime start-kubelet wait test-write]"),
        ("unstarted", "[wait remove test-write]"),
        ("unstarted joining", "[]"),
        ("outdated", "[]"),
        ("moved forced", "[]"),
        ("moved no-data", "[]"),
        ("moved removed", "[]"),
        ("moved rke2", "[]"),
        ("unit", "[start-etcd wait test-write]"),
        ("unit lost", "[start-etcd wait test-write]"),
        ("unit unit-disabled", "[enable-unit start-etcd wait test-write]"),
        ("unit unit-disabled no-data", "[]"),
        ("unit forced", "[]"),
        ("unit removed", "[]"),
        ("unit moved", "[]"),
        ("no-data lost", "cannot start enough members"),
        ("moved restoring", "a restore has not finished"),
        ("moved corrupt", "CORRUPT"),
        ("moved split", "several etcd clusters"),
    ] {
        let kinds = |plan: Plan| format!("[{}]", Vec::from_iter(plan.steps.iter().map(Step::kind)).join(" "));
        let seen: String =
            plan(&Goal::Recover, &changed(words), &History::default()).map_or_else(|error| error.to_string(), kinds);
        assert!(seen.contains(wanted), "{words}: {seen}");
    }
}

#[test]
fn an_unread_node_gets_no_hint_that_loses_its_data() -> Result<()> {
    let unread = |words: &str| {
        let mut cluster: Cluster = changed(words);
        cluster.nodes.clear();
        cluster.members[1].answers = cluster.members[1].works();
        cluster.unread = vec![("cp3".to_owned(), "10.0.0.3".to_owned())];
        cluster.switched_on = cluster.unread.clone();
        plan(&Goal::Recover, &cluster, &History::default())
    };
    assert_eq!(unread("")?.notes, []);
    let hints: String = unread("lost")
        .err()
        .map(|error| error.advice().to_string())
        .unwrap_or_default();
    assert!(hints.contains("do not restore: node cp3 answers"), "{hints}");
    Ok(())
}

#[test]
fn only_a_valid_ca_with_its_key_issues_certificates() -> Result<()> {
    for (ca_ends, key, wanted) in [
        (1, "ca.key", "issue-certificate"),
        (-1, "ca.key", "has expired"),
        (1, "", "is external"),
    ] {
        let mut cluster: Cluster = changed("");
        let local: &mut Local = &mut cluster.nodes[0].local;
        for (file, not_after) in [("pki/ca.crt", ca_ends), ("admin.conf", -1)] {
            let shown = Shown {
                subject: String::new(),
                not_before: -9,
                not_after,
                key: Vec::new(),
                names: Vec::new(),
                der: Vec::new(),
            };
            local
                .certificates
                .insert(format!("/etc/kubernetes/{file}"), vec![shown]);
        }
        local
            .folders
            .entry("/etc/kubernetes/pki".to_owned())
            .or_default()
            .entries
            .insert(key.to_owned(), 1);
        let plan: Plan = plan(&Goal::Recover, &cluster, &History::default())?;
        assert!(
            plan.left
                .first()
                .map_or(plan.steps[0].kind(), String::as_str)
                .contains(wanted),
            "{plan:?}"
        );
    }
    Ok(())
}
