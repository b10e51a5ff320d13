//! Invalid input, and a machine without ssh.

use testsupport::{DEFAULT_TIMEOUT, Ran};

use crate::kit::plain;

fn refused(args: &[&str]) -> Ran {
    Ran::to_the_end(plain(args), DEFAULT_TIMEOUT).expect(2)
}

/// Nothing is read before the names are known to be right.
#[test]
fn unknown_names() {
    refused(&["list", "callico"])
        .says("unknown CNI \"callico\"")
        .says("did you mean calico?")
        .says("kubectl cni-purge explain");
    refused(&["doctor", "--only=C99"]).says("unknown check");
    refused(&["explain", "C99"]).says("\"C99\" is neither a check nor a CNI");
    refused(&["explain", "tigera"]).says("did you mean calico?");
    refused(&["callico", "--rescue"]).says("unknown CNI \"callico\"");
    refused(&["docter"])
        .says("unknown command or CNI \"docter\"")
        .says("did you mean doctor?");
    refused(&["calico", "--node=a"]).says("add --nodes-only or --rescue");
    refused(&["calico", "--no-cluster"]).says("needs --nodes-only and --ssh-host");
}

/// As kubectl calls the plugin, and as the script for bash does.
#[test]
fn only_flags_of_the_command_are_completed() {
    let offered = |words: &[&str]| {
        let command = plain(&[&["__complete"], words].concat());
        Ran::to_the_end(command, DEFAULT_TIMEOUT).expect(0).stdout
    };
    let all = offered(&["--"]);
    assert!(all.contains("--only") && all.contains("--rescue"), "{all}");
    let doctor = offered(&["doctor", "--"]);
    assert!(doctor.contains("--only") && !doctor.contains("--rescue"), "{doctor}");
    let calico = offered(&["calico", "--"]);
    assert!(!calico.contains("--only") && calico.contains("--rescue"), "{calico}");

    let mut command = plain(&["--", "kubectl-cni_purge", "doctor", "--"]);
    command
        .env("KUBECTL_UPKEEP_COMPLETE", "bash")
        .env("_CLAP_COMPLETE_INDEX", "2")
        .env("_CLAP_IFS", "\n");
    let doctor = Ran::to_the_end(command, DEFAULT_TIMEOUT).expect(0).stdout;
    assert!(doctor.contains("--only") && !doctor.contains("--rescue"), "{doctor}");
}

#[test]
fn without_ssh() {
    // Without PATH, no program is found. Nothing listens on this port.
    let command = plain(&["doctor", "--server=https://127.0.0.1:1"]);
    Ran::to_the_end(command, DEFAULT_TIMEOUT)
        .expect(1)
        .says("there is no ssh in PATH")
        .says("--no-ssh");
}

#[test]
fn a_catalogue_of_format_2_opens() {
    let file = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/../../tests/stored/format-2/catalogue.yaml"
    );
    let command = plain(&["explain", "flannel", "--catalogue", file]);
    Ran::to_the_end(command, DEFAULT_TIMEOUT).expect(0).says("k3s-agent");
}

#[test]
fn a_failure_is_a_document_too() {
    let nowhere: &str = "--kubeconfig=/nonexistent/config";
    let output = plain(&["doctor", nowhere, "-o", "json"]).output().unwrap();
    let document: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(document["kind"], "Failure");
    assert_eq!(document["exitCode"], output.status.code().unwrap());
    assert!(
        document["error"].to_string().contains("/nonexistent/config"),
        "{document}"
    );
}
