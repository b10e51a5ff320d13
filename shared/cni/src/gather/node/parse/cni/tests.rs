use super::*;

const CALICO: &str = r#"{
  "name": "k8s-pod-network",
  "cniVersion": "0.3.1",
  "plugins": [
    {"type": "calico", "ipam": {"type": "calico-ipam"}, "kubernetes": {"kubeconfig": "/etc/cni/net.d/calico-kubeconfig"}},
    {"type": "portmap", "snat": true, "capabilities": {"portMappings": true}}
  ]
}"#;

fn read(file: &str, text: &str) -> Config {
    config(&format!("/etc/cni/net.d/{file}"), text)
}

#[test]
fn a_list_of_plugins() {
    let config = read("10-calico.conflist", CALICO);
    assert_eq!(
        (config.network.as_str(), config.version.as_str()),
        ("k8s-pod-network", "0.3.1")
    );
    assert_eq!(config.error, None);
    let plugins: Vec<(&str, Option<&str>)> = { config.plugins.iter() }
        .map(|plugin| (plugin.kind.as_str(), plugin.ipam.as_deref()))
        .collect();
    assert_eq!(plugins, [("calico", Some("calico-ipam")), ("portmap", None)]);
    assert_eq!(
        config.plugins[1].raw,
        r#"{"capabilities":{"portMappings":true},"snat":true,"type":"portmap"}"#
    );
}

#[test]
fn bridges_have_a_default_name() {
    let bridge = |text: &str| {
        let config = read("10-x.conf", text);
        config.plugins.into_iter().next().and_then(|plugin| plugin.bridge)
    };
    assert_eq!(
        bridge(r#"{"type": "bridge", "bridge": "kube-bridge"}"#).as_deref(),
        Some("kube-bridge")
    );
    assert_eq!(bridge(r#"{"type": "bridge"}"#).as_deref(), Some("cni0"));
    assert_eq!(bridge(r#"{"type": "flannel"}"#).as_deref(), Some("cni0"));
    assert_eq!(
        bridge(r#"{"type": "flannel", "delegate": {"bridge": "b"}}"#).as_deref(),
        Some("b")
    );
    assert_eq!(bridge(r#"{"type": "flannel", "delegate": {"type": "ipvlan"}}"#), None);
    assert_eq!(bridge(r#"{"type": "ptp", "bridge": "b"}"#), None);
}

#[test]
fn errors_of_files() {
    let error = |file: &str, text: &str| read(file, text).error.unwrap_or_default();
    assert_eq!(error("a.conf", " \n"), "it is empty");
    assert!(error("a.conflist", &CALICO[..90]).starts_with("it is not valid JSON: EOF"));
    assert_eq!(error("a.conflist", r#"{"plugins": [{"type": "x"}]}"#), "it has no name");
    assert_eq!(
        error("a.conflist", r#"{"name": "x", "type": "x"}"#),
        "it has no plugins"
    );
    assert_eq!(
        error("a.conflist", r#"{"name": "x", "plugins": [{}]}"#),
        "a plugin has no type"
    );
    assert_eq!(error("a.json", r#"{"name": "x"}"#), "a plugin has no type");
    assert_eq!(
        error("a.conf", CALICO),
        "it has a list of plugins, but its name does not end with .conflist"
    );
    assert_eq!(error("a.json", r#"{"name": "x", "type": "ptp"}"#), "");
}

#[test]
fn results_name_their_plugins() {
    let saved = |config: &str| {
        let config = STANDARD.encode(config);
        format!(r#"{{"kind":"cniCacheV1","containerId":"a1","config":"{config}","ifName":"eth0","networkName":"x"}}"#)
    };
    let text = [
        format!("{RESULTS}k8s-pod-network-a1-eth0:{}", saved(CALICO)),
        format!(
            "{RESULTS}mynet-b2-eth0:{}",
            saved(r#"{"name": "mynet", "type": "bridge"}"#)
        ),
        format!(r#"{RESULTS}old-c3-eth0:{{"cniVersion":"0.3.1","interfaces":[]}}"#),
        format!("{RESULTS}x-d4-eth0:{{\"kind\":"),
        format!("{RESULTS}x-d4-eth0:"),
    ];
    let wanted = [
        result("k8s-pod-network", "a1", &["calico", "portmap"], false),
        result("mynet", "b2", &["bridge"], false),
        result("old", "c3", &[], false),
        result("x", "d4", &[], true),
    ];
    assert_eq!(results(&text.join("\n")), wanted);
}

#[test]
fn results_have_the_addresses_of_their_sandbox() {
    let saved = r#"{"result":{"ips":[{"address":"10.244.1.5/32"},{"address":"fd00::5/128"},{"address":"x"},{}]}}"#;
    let found = results(&format!("{RESULTS}x-a1-eth0:{saved}")).remove(0);
    let shown: Vec<String> = found.addresses.iter().map(IpAddr::to_string).collect();
    assert_eq!(shown, ["10.244.1.5", "fd00::5"]);
}

#[test]
fn results_have_host_ports() {
    let read = |mappings: &str, addresses: &str| {
        let saved = format!(r#"{{"capabilityArgs":{{"portMappings":{mappings}}},"result":{{"ips":{addresses}}}}}"#);
        let found = results(&format!("{RESULTS}x-a1-eth0:{saved}")).remove(0);
        assert!(!found.is_damaged, "{saved}");
        let ports = found.host_ports.into_iter();
        ports
            .map(|port| format!("{} {} {}", port.protocol, port.port, port.address))
            .collect::<Vec<_>>()
    };
    let containerd = r#"[{"HostPort":8080,"ContainerPort":80,"Protocol":"tcp","HostIP":""}]"#;
    let crio = r#"[{"hostPort":53,"containerPort":5353,"protocol":"UDP","hostIP":"192.0.2.1"}]"#;
    let both = r#"[{"address":"10.244.1.5/32","version":"4"},{"address":"fd00::5/128","version":"6"}]"#;
    assert_eq!(read(containerd, both), ["tcp 8080 10.244.1.5", "tcp 8080 fd00::5"]);
    assert_eq!(read(crio, both), ["udp 53 10.244.1.5", "udp 53 fd00::5"]);

    let none: [String; 0] = [];
    assert_eq!(read("null", both), none);
    assert_eq!(read(containerd, r#"[{"address":"10.244.1.5/32 -F"},{}]"#), none);
    for (port, protocol) in [("0", "tcp"), ("65616", "tcp"), (r#""80 -F""#, "tcp"), ("80", "icmp")] {
        let mapping = format!(r#"[{{"HostPort":{port},"Protocol":"{protocol}"}}]"#);
        assert_eq!(read(&mapping, both), none, "{mapping}");
    }
}

#[test]
fn empty_files_are_damaged_results() {
    let file = |size| File {
        size,
        ..File::default()
    };
    let files = [("n-a1-eth0", 0), ("n-b2-eth0", 900), ("n-c3-eth0", 900)];
    let mut files = BTreeMap::from(files.map(|(name, size)| (format!("{RESULTS}{name}"), file(size))));
    files.insert("/var/lib/calico/nodename".to_owned(), file(0));
    let read = [result("n", "b2", &["calico"], false)];
    let wanted = [result("n", "a1", &[], true), result("n", "c3", &[], false)];
    assert_eq!(unread_results(&files, &read), wanted);
}

fn result(network: &str, sandbox: &str, plugins: &[&str], is_damaged: bool) -> CachedResult {
    CachedResult {
        path: format!("{RESULTS}{network}-{sandbox}-eth0"),
        network: network.to_owned(),
        sandbox: sandbox.to_owned(),
        plugins: plugins.iter().map(|plugin| (*plugin).to_owned()).collect(),
        addresses: Vec::new(),
        host_ports: Vec::new(),
        is_damaged,
    }
}

proptest::proptest! {
    #[test]
    fn no_text_stops_the_reader(text in "[\\PC\n]{0,200}") {
        let _ = read("a.conflist", &text);
        let _ = results(&text);
    }
}

/// A container that can write to the folder can choose any name.
#[test]
fn only_files_in_the_folder_are_results() {
    let text = "/etc/kubernetes/manifests/kube-apiserver.yaml:{}\n/var/lib/cni/results/a/net-1-eth0:{}
/var/lib/cni/results/../x/net-1-eth0:{}\n/var/lib/cni/results/net-1-eth0:{}";
    let paths: Vec<String> = results(text).into_iter().map(|result| result.path).collect();
    assert_eq!(paths, ["/var/lib/cni/results/net-1-eth0"]);
}
