//! Wrong command lines and configurations, missing permissions, and servers with invalid answers. Each gives a clear
//! error and the right exit code, and changes nothing.

use std::{
    io::{Read, Write},
    net::TcpListener,
    path::{Path, PathBuf},
    time::Duration,
};

use serde_json::json;
use testsupport::{Cluster, Shape};

use crate::{
    kit::{Ran, command, command_with, evacuate, run},
    place::transcript,
    scene::{is_cordoned, living, rights, writes},
};

/// The first line of stderr. Stdout must be empty.
#[track_caller]
fn first_line(ran: &Ran) -> &str {
    assert_eq!(ran.stdout, "", "{}", ran.text());
    ran.stderr.lines().next().unwrap_or_default()
}

#[test]
fn bad_command_lines_are_usage_errors() {
    let lines: [&[&str]; 32] = [
        &[],
        &["n", "-l", "a=b"],
        &["pod/x"],
        &["node/"],
        &["node/a/b"],
        &["n", "--nope"],
        &["n", "--force=maybe"],
        &["n", "--grace-period=soon"],
        &["n", "--grace-period=1s"],
        &["n", "--timeout=5"],
        &["n", "--timeout=-5s"],
        &["n", "--timeout=soon"],
        &["n", "--timeout="],
        &["n", "--wait-replacements=x"],
        &["n", "--skip-wait-for-delete-timeout=1s"],
        &["n", "--on-blocked="],
        &["n", "--on-blocked=never"],
        &["n", "--on-blocked=delete-after"],
        &["n", "--on-blocked=delete-after=5"],
        &["n", "--dry-run=yes"],
        &["n", "--order=name"],
        &["n", "--parallel=0"],
        &["n", "--concurrency=0"],
        &["n", "--concurrency=257"],
        &["n", "--chunk-size=-1"],
        &["n", "-o", "table"],
        &["n", "--request-timeout=soon"],
        &["n", "--surge=maybe"],
        &["n", "--take-over="],
        &["n", "--wait-jobs", "5m"],
        &["n", "--delete", "--pod-selector=a=b"],
        &["n", "--reason=a\tb"],
    ];
    assert_text!(transcript(Cluster::shared(), &lines), @r#"
    $ kubectl evacuate
    --- stderr
    error: name the nodes to empty, or select them with -l SELECTOR
      hint: for its usage:
          kubectl evacuate --help
    --- exit Some(2)
    $ kubectl evacuate n -l a=b
    --- stderr
    error: cannot specify both a node name and a --selector option
      hint: for its usage:
          kubectl evacuate --help
    --- exit Some(2)
    $ kubectl evacuate pod/x
    --- stderr
    error: expected resource of type node, got "pod"
      hint: for its usage:
          kubectl evacuate --help
    --- exit Some(2)
    $ kubectl evacuate node/
    --- stderr
    error: "node/" is not the name of a node
      hint: for its usage:
          kubectl evacuate --help
    --- exit Some(2)
    $ kubectl evacuate node/a/b
    --- stderr
    error: "node/a/b" is not the name of a node
      hint: for its usage:
          kubectl evacuate --help
    --- exit Some(2)
    $ kubectl evacuate n --nope
    --- stderr
    error: unexpected argument '--nope' found

    Usage: kubectl evacuate NODE... [flags]
           kubectl evacuate -l SELECTOR [flags]

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --force=maybe
    --- stderr
    error: invalid value 'maybe' for '--force[=<BOOL>]': expected true or false

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --grace-period=soon
    --- stderr
    error: invalid value 'soon' for '--grace-period <SECONDS>': invalid digit found in string

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --grace-period=1s
    --- stderr
    error: invalid value '1s' for '--grace-period <SECONDS>': invalid digit found in string

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --timeout=5
    --- stderr
    error: invalid value '5' for '--timeout <DURATION>': invalid duration "5": use a number with a unit, such as 30s, 5m or 1h30m

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --timeout=-5s
    --- stderr
    error: invalid value '-5s' for '--timeout <DURATION>': invalid duration "-5s": use a number with a unit, such as 30s, 5m or 1h30m

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --timeout=soon
    --- stderr
    error: invalid value 'soon' for '--timeout <DURATION>': invalid duration "soon": use a number with a unit, such as 30s, 5m or 1h30m

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --timeout=
    --- stderr
    error: invalid value '' for '--timeout <DURATION>': invalid duration "": use a number with a unit, such as 30s, 5m or 1h30m

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --wait-replacements=x
    --- stderr
    error: invalid value 'x' for '--wait-replacements <DURATION>': invalid duration "x": use a number with a unit, such as 30s, 5m or 1h30m

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --skip-wait-for-delete-timeout=1s
    --- stderr
    error: invalid value '1s' for '--skip-wait-for-delete-timeout <SECONDS>': invalid digit found in string

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --on-blocked=
    --- stderr
    error: invalid value '' for '--on-blocked <POLICY>': expected wait, fail or delete-after=DURATION

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --on-blocked=never
    --- stderr
    error: invalid value 'never' for '--on-blocked <POLICY>': expected wait, fail or delete-after=DURATION

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --on-blocked=delete-after
    --- stderr
    error: invalid value 'delete-after' for '--on-blocked <POLICY>': expected wait, fail or delete-after=DURATION

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --on-blocked=delete-after=5
    --- stderr
    error: invalid value 'delete-after=5' for '--on-blocked <POLICY>': invalid duration "5": use a number with a unit, such as 30s, 5m or 1h30m

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --dry-run=yes
    --- stderr
    error: invalid value 'yes' for '--dry-run[=<none|client|server>]'
      [possible values: none, client, server]

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --order=name
    --- stderr
    error: invalid value 'name' for '--order <none|priority>'
      [possible values: none, priority]

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --parallel=0
    --- stderr
    error: invalid value '0' for '--parallel <N>': 0 is not in 1..=65535

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --concurrency=0
    --- stderr
    error: invalid value '0' for '--concurrency <N>': 0 is not in 1..=256

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --concurrency=257
    --- stderr
    error: invalid value '257' for '--concurrency <N>': 257 is not in 1..=256

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --chunk-size=-1
    --- stderr
    error: invalid value '-1' for '--chunk-size <N>': -1 is not in 0..=4294967295

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n -o table
    --- stderr
    error: invalid value 'table' for '--output <json|yaml|wide|name>'
      [possible values: wide, json, yaml, name]

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --request-timeout=soon
    --- stderr
    error: invalid value 'soon' for '--request-timeout <TIME>': Timeout must be a single integer in seconds, or an integer followed by a corresponding time unit (e.g. 1s | 2m | 3h)

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --surge=maybe
    --- stderr
    error: invalid value 'maybe' for '--surge[=<BOOL|force>]': expected true, false or force

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --take-over=
    --- stderr
    error: invalid value '' for '--take-over <RUN>': expected the ID of a run, as the refusal shows it, or "annotation"

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --wait-jobs 5m
    --- stderr
    error: --wait-jobs takes its value after an equals sign: --wait-jobs=5m
      hint: if a node has this name, write node/5m
    --- exit Some(2)
    $ kubectl evacuate n --delete --pod-selector=a=b
    --- stderr
    error: the argument '--delete[=<BOOL>]' cannot be used with '--pod-selector <SELECTOR>'

    Usage: kubectl evacuate NODE... [flags]
           kubectl evacuate -l SELECTOR [flags]

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --reason=a	b
    --- stderr
    error: invalid value 'a	b' for '--reason <TEXT>': expected one line of text without hidden characters

    For more information, try '--help'.
    --- exit Some(2)
    "#);
}

#[test]
fn bad_nodes_and_selectors() {
    let cluster = Cluster::shared();
    let ns = cluster.namespace("bad");
    let [a] = ns.nodes(["a"]);
    ns.replicaset("web", 1, &Shape::new());
    ns.wait_pods_ready(1);
    let mark = cluster.audit().mark();
    let ran = evacuate(cluster, &[&a, "bad-x", "bad-y"]).expect(1);
    assert_run!(ran, @r#"
        --- stderr
        Error from server (NotFound): nodes "bad-x" not found
          cause: Error from server (NotFound): nodes "bad-y" not found
        --- exit Some(1)
        "#);
    let ran = evacuate(cluster, &["-l", "bad=none"]).expect(0);
    assert_run!(ran, @r#"
        --- stderr
        No resources found
        --- exit Some(0)
        "#);
    let ran = evacuate(cluster, &["-l", "a in b"]).expect(2);
    assert_run!(ran, @r#"
        --- stderr
        error: --selector=<selector> must be a valid label selector
          cause: unable to parse requirement: found 'b' expected: '('
        --- exit Some(2)
        "#);
    let ran = evacuate(cluster, &[&a, "--pod-selector=a in b"]).expect(2);
    assert_run!(ran, @r#"
        --- stderr
        error: --pod-selector=<pod_selector> must be a valid label selector
          cause: unable to parse requirement: found 'b' expected: '('
        --- exit Some(2)
        "#);
    let ran = evacuate(cluster, &["-l", ""]).expect(2);
    assert_run!(ran, @"
    --- stderr
    error: name the nodes to empty, or select them with -l SELECTOR
      hint: for its usage:
          kubectl evacuate --help
    --- exit Some(2)
    ");
    assert_eq!(writes(&ns, mark), [""; 0]);
    assert!(!is_cordoned(cluster, &a));
}

#[test]
fn bad_names_do_not_reach_the_terminal_or_another_path() {
    let cluster = Cluster::shared();
    for name in [
        "\x1b[2J\x1b]0;x\x07",
        "a\nb",
        "..",
        "a?watch=1",
        "a b",
        "ä",
        "%2e%2e",
        "a#b",
        "\u{202e}x",
        "",
    ] {
        let ran = evacuate(cluster, &[name]).expect(2);
        assert!(first_line(&ran).contains(&format!("{name:?}")), "{}", ran.text());
        assert!(
            !ran.stderr.contains(['\x1b', '\x07', '\u{202e}']),
            "{name:?}: {}",
            ran.text()
        );
    }
}

#[test]
fn bad_text_from_the_cluster_is_escaped() {
    let cluster = Cluster::shared();
    let ns = cluster.namespace("badtext");
    let [a] = ns.nodes(["a"]);
    let now = k8s_openapi::jiff::Timestamp::now().to_string();
    let claim = json!({
        "run": "0", "user": "\x1b[2Jeve", "host": "h\n", "pid": 1, "process": "1", "machine": "elsewhere",
        "started": now, "heartbeat": now,
    });
    let annotations = json!({"kubectl-upkeep/lock": claim.to_string()});
    cluster.patch("v1/Node", "", &a, json!({"metadata": {"annotations": annotations}}));
    let ran = evacuate(cluster, &[&a]).expect(3);
    assert_run!(ran, @r"
    --- stderr
    error: refused to evacuate badtext-a; nothing was changed
      cause: node/badtext-a: ^[[2Jeve on h\n (run 0, pid PID, started TIME ago, last seen TIME ago) is working on it; if that run has died, its lock expires in at most TIME
      hint: wait for that run to end; if no such run exists, re-run with --take-over=0; the node itself can write this lock (an annotation): if its run changes each time, re-run with --take-over=annotation
    --- exit Some(3)
    ");
    assert!(!is_cordoned(cluster, &a));
}

#[test]
fn bad_kubeconfigs() {
    let cluster = Cluster::shared();
    let dir = tempfile::tempdir().unwrap();
    let file = |name: &str, text: &str| -> PathBuf {
        let path = dir.path().join(name);
        std::fs::write(&path, text).unwrap();
        path
    };
    let missing = dir.path().join("none");
    let flag = format!("--kubeconfig={}", missing.display());
    let with = |kubeconfig: &Path| run(command_with(cluster, kubeconfig, &["n"])).expect(1);
    let said = [
        evacuate(cluster, &["n", &flag]).expect(1),
        with(dir.path()),
        with(&file("broken", "clusters: [\n")),
        with(&file("html", "<html><body>sign in</body></html>")),
        evacuate(cluster, &["n", "--context=nowhere"]).expect(1),
        with(&missing),
    ];
    let said: String = said.iter().map(Ran::text).collect();
    assert_text!(said.replace(&dir.path().display().to_string(), "DIR"), @r#"
    --- stderr
    error: stat DIR/none: no such file or directory
    --- exit Some(1)
    --- stderr
    error: error loading config file "DIR": is a directory
    --- exit Some(1)
    --- stderr
    error: error loading config file "DIR/broken": line 1, column 11: unclosed bracket '['
    --- exit Some(1)
    --- stderr
    error: error loading config file "DIR/html": expected keys with values
    --- exit Some(1)
    --- stderr
    error: context "nowhere" does not exist
      hint: available contexts: testbed
    --- exit Some(1)
    --- stderr
    The connection to the server localhost:8080 was refused - did you specify the right host or port?
      hint: no kubeconfig names a server; set KUBECONFIG or add --kubeconfig=FILE
    --- exit Some(1)
    "#);
}

#[test]
fn bad_rights_are_named_before_anything_is_done() {
    let cluster = Cluster::shared();
    let ns = cluster.namespace("badrights");
    let [a] = ns.nodes(["a"]);
    ns.replicaset("web", 1, &Shape::new());
    ns.wait_pods_ready(1);
    let before = living(&ns);
    let cases: [(&str, &[&str], &[&str]); 6] = [
        ("get", &["get nodes"], &[]),
        ("list", &["list pods"], &[]),
        ("patch", &["patch nodes"], &[]),
        ("evict", &["create pods/eviction"], &[]),
        ("delete", &["delete pods"], &["--disable-eviction"]),
        ("late", &["delete pods"], &["--on-blocked=delete-after=1s", "--yes"]),
    ];
    let mut said = String::new();
    for (case, without, flags) in cases {
        let user = format!("badrights-{case}");
        let config = cluster.user_kubeconfig(&user, &rights(without));
        let mark = cluster.audit().mark();
        let args: Vec<&str> = std::iter::once(a.as_str()).chain(flags.iter().copied()).collect();
        said += &run(command_with(cluster, &config, &args)).expect(1).text();
        assert_eq!(writes(&ns, mark), [""; 0], "{case}");
        assert_eq!(
            (living(&ns), is_cordoned(cluster, &a)),
            (before.clone(), false),
            "{case}"
        );
    }
    assert_text!(said, @r#"
    --- stderr
    Error from server (Forbidden): nodes "badrights-a" is forbidden: User "badrights-get" cannot get resource "nodes" in API group "" at the cluster scope
    --- exit Some(1)
    --- stderr
    Error from server (Forbidden): pods is forbidden: User "badrights-list" cannot list resource "pods" in API group "" at the cluster scope
      hint: evacuate must list the pods of a node in all namespaces; to check that you can:
          kubectl auth can-i list pods -A
    --- exit Some(1)
    --- stderr
    error: you lack permissions for this run (user "badrights-patch" of the kubeconfig); nothing was changed
      cause: missing: patch nodes (node badrights-a)
      hint: ask for these permissions (docs/rbac has ClusterRoles for evacuate); to list yours:
          kubectl auth can-i --list
    --- exit Some(1)
    --- stderr
    error: you lack permissions for this run (user "badrights-evict" of the kubeconfig); nothing was changed
      cause: missing: create pods/eviction (namespace badrights)
      hint: ask for these permissions (docs/rbac has ClusterRoles for evacuate); to list yours:
          kubectl auth can-i --list
    --- exit Some(1)
    --- stderr
    error: you lack permissions for this run (user "badrights-delete" of the kubeconfig); nothing was changed
      cause: missing: delete pods (namespace badrights)
      hint: ask for these permissions (docs/rbac has ClusterRoles for evacuate); to list yours:
          kubectl auth can-i --list
    --- exit Some(1)
    --- stderr
    error: you lack permissions for this run (user "badrights-late" of the kubeconfig); nothing was changed
      cause: missing: delete pods (namespace badrights)
      hint: ask for these permissions (docs/rbac has ClusterRoles for evacuate); to list yours:
          kubectl auth can-i --list
    --- exit Some(1)
    "#);
    // evacuate requires only the permissions that this run needs.
    let config = cluster.user_kubeconfig("badrights-fine", &rights(&["delete pods"]));
    run(command_with(cluster, &config, &[&a, "--allow-outage"])).expect(0);
}

#[test]
fn bad_servers() {
    let cluster = Cluster::shared();
    let page = "<html><head><title>Sign in</title></head></html>";
    let answer = |status: &str, kind: &str, body: &str| {
        let length = body.len();
        format!(
            "HTTP/1.1 {status}\r\ncontent-type: {kind}\r\ncontent-length: {length}\r\nconnection: close\r\n\r\n{body}"
        )
    };
    let cases = [
        ("a login page", answer("200 OK", "text/html", page)),
        (
            "half JSON",
            answer("200 OK", "application/json", "{\"kind\":\"Node\",\"meta"),
        ),
        ("empty", answer("200 OK", "application/json", "")),
        ("a list for an object", answer("200 OK", "application/json", "[]")),
        ("null", answer("200 OK", "application/json", "null")),
        (
            "text",
            answer("500 Internal Server Error", "text/plain", "boom \x1b[2J"),
        ),
        ("a page of a proxy", answer("502 Bad Gateway", "text/html", page)),
        (
            "a redirect",
            "HTTP/1.1 302 Found\r\nlocation: https://x\r\ncontent-length: 0\r\n\r\n".into(),
        ),
        ("closed", String::new()),
        ("cut", "HTTP/1.1 200 OK\r\ncontent-length: 900\r\n\r\n{".into()),
        ("another protocol", "SSH-2.0-OpenSSH_9.6\r\n".into()),
    ];
    let mut said = String::new();
    for (case, answer) in cases {
        let server = format!("--server={}", server_that_says(answer));
        let mut command = command(cluster, &["n", &server, "--request-timeout=10s"]);
        command.env("KUBECONFIG", "/nonexistent");
        let ran = run(command).expect(1);
        first_line(&ran);
        assert!(
            !ran.stderr.contains('\x1b') && ran.stderr.lines().count() <= 4,
            "{case}: {}",
            ran.text()
        );
        testsupport::timed(ran.took, Duration::from_secs(5));
        said += &format!("# {case}\n{}", ran.text());
    }
    assert_text!(said, @r#"
    # a login page
    --- stderr
    error: http://127.0.0.1:PORT does not respond like a Kubernetes API server: it returned a web page (200 OK)
      hint: check the server address of this context, and look for a proxy or a login page in between
    --- exit Some(1)
    # half JSON
    --- stderr
    error: http://127.0.0.1:PORT does not respond like a Kubernetes API server: it returned invalid data (200 OK)
      cause: EOF while parsing a string at line 1 column 20
      hint: check the server address of this context, and look for a proxy or a login page in between
    --- exit Some(1)
    # empty
    --- stderr
    error: http://127.0.0.1:PORT does not respond like a Kubernetes API server: it returned invalid data (200 OK)
      cause: EOF while parsing a value at line 1 column 0
      hint: check the server address of this context, and look for a proxy or a login page in between
    --- exit Some(1)
    # a list for an object
    --- stderr
    error: http://127.0.0.1:PORT does not respond like a Kubernetes API server: it returned invalid data (200 OK)
      cause: invalid type: sequence, expected struct ObjectList at line 1 column 0
      hint: check the server address of this context, and look for a proxy or a login page in between
    --- exit Some(1)
    # null
    --- stderr
    error: http://127.0.0.1:PORT does not respond like a Kubernetes API server: it returned invalid data (200 OK)
      cause: invalid type: null, expected struct ObjectList at line 1 column 4
      hint: check the server address of this context, and look for a proxy or a login page in between
    --- exit Some(1)
    # text
    --- stderr
    Error from server (InternalError): an error on the server has prevented the request from succeeding: boom ^[[2J
    --- exit Some(1)
    # a page of a proxy
    --- stderr
    error: http://127.0.0.1:PORT does not respond like a Kubernetes API server: it returned a web page (502 Bad Gateway): "Sign in"
      hint: check the server address of this context, and look for a proxy or a login page in between
    --- exit Some(1)
    # a redirect
    --- stderr
    error: http://127.0.0.1:PORT does not respond like a Kubernetes API server: it returned a redirect to https://x (302 Found)
      hint: check the server address of this context, and look for a proxy or a login page in between
    --- exit Some(1)
    # closed
    --- stderr
    Unable to connect to the server: the connection was closed before the response was complete
    --- exit Some(1)
    # cut
    --- stderr
    Unable to connect to the server: end of file before message length reached
    --- exit Some(1)
    # another protocol
    --- stderr
    Unable to connect to the server: invalid HTTP version parsed
    --- exit Some(1)
    "#);
}

/// A server that sends this answer to every request and closes the connection.
fn server_that_says(answer: String) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap();
    std::thread::spawn(move || {
        for mut stream in listener.incoming().flatten() {
            let mut buffer = [0; 8192];
            let _ = stream.read(&mut buffer);
            let _ = stream.write_all(answer.as_bytes());
        }
    });
    format!("http://{address}")
}
