//! Runs the plugin in a clean environment, and reads its result.

use std::{
    process::{Command, Stdio},
    time::Duration,
};

use serde_json::{Value, json};
use testsupport::{Cluster, DEFAULT_TIMEOUT, Ns, Ran, Shape, wait_for};

/// Longer ago than any patience of the plugin.
pub const LONG_AGO: &str = "2020-01-01T00:00:00Z";

pub fn command(cluster: &Cluster, args: &str) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_kubectl-upkeep"));
    command.env_clear().envs(cluster.env()).current_dir(cluster.dir());
    command.args(args.split_whitespace()).stdin(Stdio::null());
    command
}

#[track_caller]
pub fn run(command: Command) -> Ran {
    Ran::to_the_end(command, Duration::from_secs(120))
}

#[track_caller]
pub fn upkeep(cluster: &Cluster, args: &str) -> Ran {
    run(command(cluster, args))
}

/// The IDs of the findings in the JSON output, each as `ID` or as `ID<CAUSE`.
pub fn ids(seen: &Value) -> Vec<String> {
    let findings = seen["findings"].as_array().unwrap().iter();
    let each = findings.map(|one| match (one["id"].as_str().unwrap(), one["cause"].as_str()) {
        (id, Some(cause)) => format!("{id}<{cause}"),
        (id, None) => id.to_owned(),
    });
    each.collect()
}

/// Returns the JSON output when it has this finding.
#[track_caller]
pub fn wait_finding(cluster: &Cluster, id: &str) -> Value {
    wait_for(id, DEFAULT_TIMEOUT, || {
        std::thread::sleep(Duration::from_millis(500));
        Some(upkeep(cluster, "-o json").json()).filter(|seen| ids(seen).iter().any(|found| found == id))
    })
}

pub fn status<'a>(seen: &'a Value, area: &str) -> &'a str {
    let mut rows = seen["areas"].as_array().unwrap().iter();
    rows.find(|row| row["area"] == area).unwrap()["status"]
        .as_str()
        .unwrap()
}

pub fn last_line(ran: &Ran) -> &str {
    ran.stdout.lines().last().unwrap().trim()
}

/// The first pod of a workload that [`Ns`] has created.
pub fn pod_of(ns: &Ns<'_>, app: &str, is_wanted: impl Fn(&Value) -> bool) -> String {
    wait_for(app, DEFAULT_TIMEOUT, || {
        let mut pods = ns.pods().into_iter();
        let pod = pods.find(|pod| pod["metadata"]["labels"]["app"] == app && is_wanted(pod))?;
        Some(pod["metadata"]["name"].as_str()?.to_owned())
    })
}

/// A Deployment whose container has been waiting for long. Simulated kubelets run no containers, so this writes the status.
pub fn waiting(ns: &Ns<'_>, app: &str, reason: &str, message: &str) {
    ns.deployment(app, 1, &Shape::new().never_starts());
    let pod: String = pod_of(ns, app, |pod| pod["spec"]["nodeName"].is_string());
    let name: Value = ns.get("v1/Pod", &pod).unwrap()["spec"]["containers"][0]["name"].clone();
    let container = json!({"name": name, "image": "x", "imageID": "", "ready": false, "restartCount": 7,
        "state": {"waiting": {"reason": reason, "message": message}},
        "lastState": {"terminated": {"exitCode": 2, "reason": "Error", "message": message}}});
    let ready = json!({"type": "Ready", "status": "False", "lastTransitionTime": LONG_AGO});
    let status = json!({"status": {"conditions": [ready], "containerStatuses": [container]}});
    ns.cluster().patch_status("v1/Pod", ns.name(), &pod, status);
}

pub fn service(ns: &Ns<'_>, name: &str, app: &str, target: Value) {
    let spec = json!({"selector": {"app": app}, "ports": [{"port": 80, "targetPort": target}]});
    ns.create(json!({"apiVersion": "v1", "kind": "Service", "metadata": {"name": name}, "spec": spec}));
}
