use super::super::testing::{Case, agent, machine, node, with_calico};
use crate::facts::{Cluster, Identity, Login, PodError, Sandbox};

fn case(message: &str) -> Case {
    let error = |node: &str, pod: &str| PodError {
        node: node.to_owned(),
        namespace: "shop".to_owned(),
        pod: pod.to_owned(),
        uid: String::new(),
        is_stopping: true,
        last_seen: "2026-01-01T00:00:05Z".to_owned(),
        message: message.to_owned(),
    };
    Case::of_cluster(Cluster {
        pod_errors: vec![error("node1", "a"), error("node1", "b"), error("node2", "c")],
        ..Cluster::default()
    })
}

fn said(id: &str, message: &str) -> String {
    case(message).found(id)[0].evidence.clone()
}

/// As the kubelet prints errors of the real plugin.
const UNAUTHORIZED: &str = "error killing pod: failed to \"KillPodSandbox\" for \"1\" with KillPodSandboxError: \"rpc \
    error: code = Unknown desc = failed to destroy network for sandbox \\\"2\\\": plugin type=\\\"calico\\\" failed \
    (delete): error getting ClusterInformation: connection is unauthorized: Unauthorized\"";

const FORBIDDEN: &str = "error getting ClusterInformation: connection is unauthorized: \
    clusterinformations.crd.projectcalico.org \"default\" is forbidden: User \"x\"";

#[test]
fn c05_only_the_newest_reason_counts() {
    let found = |seconds: u8| {
        let mut case = case(UNAUTHORIZED);
        let mut other = case.cluster.pod_errors[0].clone();
        FORBIDDEN.clone_into(&mut other.message);
        other.last_seen = format!("2026-01-01T00:00:0{seconds}Z");
        case.cluster.pod_errors.insert(0, other);
        let found = case.found("C05").into_iter();
        found.map(|finding| finding.evidence).collect::<Vec<_>>()
    };
    // In the same second, the invalid token is the stronger reason.
    for seconds in [4, 5] {
        let found = found(seconds);
        assert!(
            found.len() == 1 && found[0].contains("the token of the Calico plugin"),
            "{found:?}"
        );
    }
    let found = found(6);
    let is_of_first = |text: &String| text.starts_with("node node1: ") && text.contains("lacks its ClusterRole");
    assert!(found.len() == 2 && found.iter().any(is_of_first), "{found:?}");
}

#[test]
fn c05_the_hint_knows_whether_calico_is_installed() {
    let mut case = case(UNAUTHORIZED);
    let hint = |case: &Case| case.found("C05")[0].hints.to_string();
    assert!(hint(&case).starts_with("to remove the rest of Calico"));
    case.cluster.agents = vec![agent("calico-node")];
    assert_eq!(
        hint(&case),
        "run 'kubectl rollout restart -n kube-system daemonset/calico-node'"
    );
}

#[test]
fn a_pod_that_has_stopped_is_no_problem() {
    let mut case = case(UNAUTHORIZED);
    case.machines = vec![machine("node1", with_calico())];
    for id in ["C05", "C09"] {
        let found = case.found(id);
        assert!(found.len() == 1 && found[0].nodes().eq(["node2"]), "{found:?}");
    }
}

/// A new node can have another name.
#[test]
fn events_about_a_deleted_node_are_over() {
    let mut case = case(UNAUTHORIZED);
    case.cluster.nodes = vec![node("node2", "10.0.0.2")];
    for id in ["C05", "C09"] {
        let found = case.found(id);
        assert!(found.len() == 1 && found[0].nodes().eq(["node2"]), "{found:?}");
    }
}

#[test]
fn c05_c09_c10_say_the_same_without_ssh() {
    let mut case = case(UNAUTHORIZED);
    let mut down = node("node1", "10.0.0.1");
    down.network_unavailable = Some("CalicoIsDown".to_owned());
    case.cluster.nodes = vec![down, node("node2", "10.0.0.2")];
    let hints = ["C05", "C09", "C10"].map(|id| case.found(id)[0].hints.to_string());
    assert!(hints[0].contains("'kubectl cni-purge calico --rescue --sudo'"));
    assert!(hints.iter().all(|hint| *hint == hints[0]), "{hints:?}");
}

#[test]
fn findings_are_only_about_the_chosen_nodes() {
    let mut case = case(UNAUTHORIZED);
    case.machines = vec![machine("node2", with_calico())];
    let found = case.found_in(crate::options::Scope {
        nodes: vec!["node1".to_owned()],
        ..Default::default()
    });
    assert!(found.len() >= 2, "{found:?}");
    assert!(found.iter().all(|finding| finding.nodes().eq(["node1"])), "{found:?}");
}

#[test]
fn c05_reasons_of_calico_are_told_apart() {
    assert_eq!(
        said("C05", UNAUTHORIZED),
        "nodes node1, node2: according to Events of the last hour, pods failed to start or stop: the token of the Calico \
         plugin is invalid: it has expired, or its ServiceAccount was deleted"
    );
    assert!(said("C05", FORBIDDEN).contains("lacks its ClusterRole"));
    let gone = "error getting ClusterInformation: resource does not exist: ClusterInformation(default) with error: the \
        server could not find the requested resource";
    assert!(said("C05", gone).contains("custom resources of Calico were deleted"));
    assert!(
        case("error killing pod: scene deadline exceeded")
            .found("C05")
            .is_empty()
    );
}

#[test]
fn other_checks_explain_other_messages() {
    for (id, message) in [
        (
            "C15",
            "error getting ClusterInformation: Get \"https://10.96.0.1:443/\": dial tcp 10.96.0.1:443: i/o timeout",
        ),
        (
            "C08",
            "stat /var/lib/calico/nodename: no such file or directory: check that the calico/node container is running",
        ),
        ("C02", "failed to find plugin \"calico\" in path [/opt/cni/bin]"),
        ("C13", "cni plugin not initialized"),
        (
            "C27",
            "failed to get network \"x\" cached result: decoding: unexpected end of JSON input",
        ),
        (
            "C07",
            "failed to set bridge addr: \"cni0\" already has an IP address different from 10.244.3.1/24",
        ),
        (
            "C24",
            "failed to set bridge addr: \"kube-bridge\" already has an IP address different from 10.244.3.1/24",
        ),
        (
            "C09",
            "failed to allocate for range 0: no IP addresses available in range set: 10.244.1.1-10.244.1.254",
        ),
        ("C05", "Multus: [shop/a/1]: error waiting for pod: Unauthorized"),
        (
            "C05",
            "Multus: error getting k8s client: GetK8sClient: failed to get scene for the kubeconfig \
             /etc/cni/net.d/multus.d/multus.kubeconfig: no such file or directory",
        ),
        ("C08", "dial unix /run/multus/multus.sock: connect: connection refused"),
        (
            "C08",
            "dial unix /var/run/cilium/cilium.sock: connect: no such file or directory",
        ),
        (
            "C08",
            "dial unix /var/run/antrea/cni.sock: connect: no such file or directory",
        ),
        ("C08", "open /run/flannel/subnet.env: no such file or directory"),
        ("C13", "unsupported CNI result version \"1.1.0\""),
        ("C26", "fork/exec /opt/cni/bin/calico: permission denied"),
    ] {
        assert!(
            said(id, message).starts_with(
                "nodes node1, node2: according to Events of the last hour, pods failed to start or stop: "
            ),
            "{message}"
        );
    }
}

/// Adds what is known about the login of Calico on `node1`.
fn with_identity(message: &str, identity: Identity) -> Case {
    let mut case = case(message);
    let mut local = with_calico();
    // Its pods have not stopped yet.
    let sandboxes = ["a", "b"].map(|pod| Sandbox {
        namespace: "shop".to_owned(),
        pod: pod.to_owned(),
        ..Sandbox::default()
    });
    local.runtime.sandboxes = sandboxes.to_vec();
    local.identities = vec![Identity {
        cni: "calico".to_owned(),
        ..identity
    }];
    case.machines = vec![machine("node1", local)];
    case
}

#[test]
fn c05_a_token_that_works_again_is_no_problem() {
    let found = |login: Login| {
        let identity = Identity {
            login,
            ..Identity::default()
        };
        with_identity(UNAUTHORIZED, identity).found("C05")[0].evidence.clone()
    };
    assert!(found(Login::Works).starts_with("node node2: according to Events"));
    assert!(found(Login::Unknown).starts_with("nodes node1, node2: according to Events"));
}

#[test]
fn c15_the_address_in_the_kubeconfig_is_a_hint() {
    let message =
        "error getting ClusterInformation: Get \"https://10.0.0.5:6443/\": dial tcp 10.0.0.5:6443: i/o timeout";
    let hint = |uses_service: Option<bool>| {
        let identity = Identity {
            server: "https://10.0.0.5:6443".to_owned(),
            uses_service,
            ..Identity::default()
        };
        let mut found = with_identity(message, identity).found("C15").into_iter();
        let found = found.find(|finding| finding.is_on("node1"));
        found.map(|finding| finding.hints.to_string()).unwrap_or_default()
    };
    assert!(hint(Some(false)).starts_with("the plugin connects to https://10.0.0.5:6443, not to the Service"));
    assert!(hint(Some(true)).starts_with("check kube-proxy"));
    assert!(hint(None).starts_with("check kube-proxy"));
}

#[test]
fn c15_is_over_when_the_node_connects_again() {
    let message =
        "error getting ClusterInformation: Get \"https://10.96.0.1:443/\": dial tcp 10.96.0.1:443: i/o timeout";
    for connects in [false, true] {
        let identity = Identity {
            connects,
            ..Identity::default()
        };
        let found = with_identity(message, identity).found("C15");
        assert_eq!(found.iter().any(|finding| finding.is_on("node1")), !connects);
    }
}

#[test]
fn an_agent_that_runs_again_is_no_problem() {
    let mut case = case("dial unix /var/run/cilium/cilium.sock: connect: no such file or directory");
    case.cluster.agents = vec![agent("cilium")];
    assert!(case.found("C08")[0].evidence.starts_with("node node2: "));
}

#[test]
fn a_node_that_is_already_explained_is_left_out() {
    let mut case = case("cni plugin not initialized");
    let mut empty = with_calico();
    empty.configs.clear();
    empty.runtime.not_ready = Some("cni plugin not initialized".to_owned());
    case.machines = vec![machine("node1", empty)];
    let found = case.found("C13");
    let said: Vec<&str> = found.iter().map(|finding| finding.evidence.as_str()).collect();
    assert!(
        said[0].starts_with("node node1: there is no CNI configuration"),
        "{said:?}"
    );
    assert!(said[1].starts_with("node node2: "), "{said:?}");
}
