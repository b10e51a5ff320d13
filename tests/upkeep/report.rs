//! `--report`.

use std::fs;

use serde_json::json;
use testsupport::{Cluster, Node, Options, Shape};

use crate::kit::{service, upkeep, wait_finding, waiting};

const SECRET: &str = "hunter2xyzzy";

#[test]
fn the_report_reveals_nothing_of_the_cluster() {
    let cluster = Cluster::start(Options::default());
    let ns = cluster.namespace("acmebank");
    let status = json!({"status": {"nodeInfo": {"containerRuntimeVersion": format!("```\n# {SECRET} <img src=x>")}}});
    let node: String = ns.node(Node::new("vault").annotation("note", SECRET));
    waiting(
        &ns,
        "payroll",
        "ImagePullBackOff",
        &format!("registry.corp.example/{SECRET} at 10.9.8.7"),
    );
    // Its name is an ordinary word of our own sentences.
    waiting(&ns, "database", "CrashLoopBackOff", SECRET);
    service(&ns, "ledger", SECRET, json!(80));
    let owner = json!({"apiVersion": "corp.example/v1", "kind": "Zaphod", "name": "![x](http://10.9.8.7)\n```", "uid": "1", "controller": true});
    ns.pod("orphan", &Shape::new().owner(owner).annotation("note", SECRET));
    cluster.patch_status("v1/Node", "", &node, status);
    wait_finding(&cluster, "pods-crashing");

    upkeep(&cluster, "--report=report.md -o wide")
        .expect(1)
        .says(SECRET)
        .says("The report is in report.md");
    let report: String = fs::read_to_string(cluster.dir().join("report.md")).unwrap();
    for private in [
        SECRET, "acmebank", "vault", "payroll", "database", "ledger", "corp", "zaphod", "10.9.8.7", "testbed",
    ] {
        assert!(!report.to_lowercase().contains(private), "{private}: {report}");
    }
    for public in [
        "pods keep crashing: deployment.apps <namespace-1>/<name-",
        "API server: v1.",
        "## Timings",
        "## Not checked",
    ] {
        assert!(report.contains(public), "{public}: {report}");
    }
    let fences: Vec<&str> = report.lines().filter(|line| line.contains("``")).collect();
    assert!(fences.chunks(2).all(|pair| pair == ["```text", "```"]), "{report}");

    upkeep(&cluster, "--report=report.md -s https://api.corp.invalid:6443").expect(1);
    let report: String = fs::read_to_string(cluster.dir().join("report.md")).unwrap();
    assert!(
        report.contains("does not resolve") && !report.contains("corp"),
        "{report}"
    );
}

#[test]
fn the_report_replaces_no_other_file() {
    let cluster: &Cluster = Cluster::shared();
    fs::write(cluster.dir().join("notes.md"), "# My notes\n").unwrap();
    for (file, why) in [
        ("notes.md", "not an earlier report"),
        (".", "a folder"),
        ("no/report.md", "does not exist"),
    ] {
        assert_eq!(
            upkeep(cluster, &format!("--report={file}")).expect(2).says(why).stdout,
            ""
        );
    }
    assert_eq!(
        fs::read_to_string(cluster.dir().join("notes.md")).unwrap(),
        "# My notes\n"
    );
    upkeep(cluster, "--report=/dev/full")
        .expect(1)
        .says("Control plane")
        .says("cannot write the report");
}
