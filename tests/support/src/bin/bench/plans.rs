//! How the cost of `kubectl finalize` grows with the number and the size of the objects that are stuck.

use std::{path::Path, process::Command, time::Duration};

use serde_json::{Value, json};
use testsupport::{Cluster, Options, wait_for};

use super::round::measured;

const WELLS: &str = "bench.example.com/v1";

/// Prints a row for each size and step. The steps of each size end with the removal, so each runs once.
pub fn plans(finalize: &Path) {
    let cluster = Cluster::start(Options {
        scheduler: false,
        kwok: false,
        ..Options::default()
    });
    let version = json!({"name": "v1", "served": true, "storage": true,
        "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}});
    cluster.create(
        json!({"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
        "metadata": {"name": "wells.bench.example.com"}, "spec": {"group": "bench.example.com", "scope": "Namespaced",
        "versions": [version], "names": {"plural": "wells", "singular": "well", "kind": "Well"}}}),
    );
    std::thread::sleep(Duration::from_secs(3));
    println!("| stuck objects | step | seconds | CPU s | peak MiB |");
    println!("|---|---|---|---|---|");
    let words: Vec<String> = (0..100_000).map(|i| format!("word-{i}")).collect();
    let sizes: [(&str, usize, Value); 4] = [
        ("2,000", 2_000, json!({})),
        ("10,000", 10_000, json!({})),
        ("40 of 1.3 MB", 40, json!({"words": words})),
        (
            "11 of 1.2 MB, in 150,000 parts",
            11,
            json!({"parts": vec![json!({"a": 0}); 150_000]}),
        ),
    ];
    for (title, count, spec) in sizes {
        let namespace: String = stuck_namespace(&cluster, count, &spec);
        let file = cluster.dir().join(format!("{namespace}.json"));
        let (write, apply) = (
            format!("--plan-out={}", file.display()),
            format!("--apply={}", file.display()),
        );
        let steps: [(&str, &[&str]); 3] = [
            ("--plan-out", &["ns", &namespace, &write]),
            ("--apply --dry-run=client", &[&apply, "--dry-run=client"]),
            ("--apply", &[&apply, "--yes", "--timeout=20m"]),
        ];
        for (step, args) in steps {
            let mut command = Command::new(finalize);
            command.args(args).args(["--force-up-to=strip", "--even-if-alive"]);
            command.env_clear().envs(cluster.env());
            let (took, used) = measured(command);
            let seconds: f64 = took.as_secs_f64();
            println!(
                "| {title} | `{step}` | {seconds:.2} | {:.2} | {:.0} |",
                used.cpu, used.peak_mib
            );
        }
    }
}

/// Returns its name.
fn stuck_namespace(cluster: &Cluster, count: usize, spec: &Value) -> String {
    let name: String = cluster.namespace("plans").name().to_owned();
    let path: String = format!("/apis/{WELLS}/namespaces/{name}/wells");
    let wells = (0..count).map(|i| {
        json!({"apiVersion": WELLS, "kind": "Well", "spec": spec,
            "metadata": {"name": format!("w-{i}"), "finalizers": ["example.com/cleanup"]}})
    });
    cluster.create_many(&path, wells);
    cluster.delete("v1/Namespace", "", &name);
    wait_for("the deletion of the objects", Duration::from_secs(900), || {
        let namespace: Value = cluster.get("v1/Namespace", "", &name)?;
        let conditions: String = namespace["status"]["conditions"].to_string();
        conditions
            .contains(&format!("cleanup in {count} resource"))
            .then_some(())
    });
    name
}
