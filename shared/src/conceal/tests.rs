use proptest::prelude::*;
use serde_json::Value;

use super::*;

const SECRET: &str = "opensesame";

#[test]
fn no_way_to_write_a_secret_shows_it() {
    for settings in [
        "K3S_TOKEN=SECRET",
        "K3S_TOKE='SECRET'",
        "export K3S_TOKN=\"two SECRET\"",
        "K3S_TOKEN SECRET",
        "K3S_TOKENSECRET",
        "K3S_TOKEN=\nSECRET",
        "K3S_TOKEN=K10ab::server:SECRET",
        "K3S_TOKEN=SECRET=",
        "K3S_URL=https://10.0.0.1:6443\nSECRET",
        "K3S_URL=https://10.0.0.1:6443K3S_TOKEN=SECRET",
        "node-name: workertoken: SECRET",
        "# K3S_TOKEN=SECRET",
        "server: https://a:6443 # SECRET",
        "tokn: SECRET",
        "token:SECRET",
        "token: |\n  SECRET",
        "token: a b SECRET",
        "token: name=SECRET",
        "etcd-s3-secret-key: \"SECRET",
        "etcd-s3-access-key : SECRET",
        "vpn-auth: name=tailscale,joinKey=SECRET",
        "datastore-endpoint: postgres://k3s:a/b@SECRET@db:5432/k3s",
        "datastore-endpoint: postgres://db/k3s?pass=SECRET",
        "HTTPS_PROXY=me:SECRET@proxy:3128",
        "ExecStart=/usr/local/bin/k3s \\\n    server \\\n\t'--token' \\\n\t'SECRET' \\\n",
        "ExecStart=/usr/local/bin/k3s agent -t SECRET --node-ip=10.0.0.1",
        "ExecStart=/usr/local/bin/k3s agent --tokn=SECRET",
        "Environment=\"K3S_URL=https://a\" \"K3S_AGENT_TOKN=SECRET\"",
        "Environment=K3S_URL=https://a K3S_TOKN=SECRET",
        "k3s\nagent\n--token\nSECRET\n",
        "    - name: KEY\n      valu: SECRET",
        r#"{"debug":true,"auths":{"a":{"identity":"SECRET"}}}"#,
        r#"{"log-opts": {"splunk-tokn": "a\"SECRET"}}"#,
        "  Authorization = [\"Bearer SECRET\"]",
        "staticPodURLHeader:\n  X-Mine:\n  - SECRET",
        "token: SECRET\r\nserver: a\r\n",
    ] {
        let settings: String = settings.replace("SECRET", SECRET);
        let text: String = conceal(&settings).text;
        assert!(!text.contains(SECRET), "{text}");
        assert_eq!(text.lines().count(), settings.lines().count());
    }
    assert_eq!(conceal("tokn: 12345").text, "tokn: HIDDEN");
}

#[test]
fn the_settings_around_a_secret_and_typos_stay() {
    for settings in [
        "KUBELET_EXTRA_ARGS=\"--node-ip=10.0.0.1 --mine=HIDDEN --cgroup-driver=sytemd\"",
        "ExecStart=/usr/local/bin/k3s \\\n\t'--token' \\\n\t'HIDDEN' \\\n\t'--node-name' \\\n\t'w1' \\\n",
        "3S_TOKEN=HIDDEN",
        "cgroupDrivr: systemd",
        "cgroupDriver systemd",
        "[Servce]",
        "tls-san:\n  - a.example.com\n  - b.example.com",
        r#"{"exec-opts": ["native.cgroupdriver=systemd"], "log-driver": "json-file", "log-opts": {"max-size": "100m"}}"#,
        "{\n  \"registry-mirrors\": [\n    \"https://a.example\",\n    \"https://b.example\"\n  ]\n}",
        "disabled_plugins = [\"cri\"]",
        "nameserver 10.0.0.1\nsearch example.com",
    ] {
        assert_eq!(conceal(settings).text, settings);
    }
}

/// A hidden value would be missing from each comparison of nodes.
#[test]
fn the_files_of_kubeadm_and_k3s_lose_only_their_comments() {
    let mut hidden: Vec<String> = Vec::new();
    for file in std::fs::read_dir("../tests/fuzz/inputs/health").unwrap() {
        let recorded: Value = serde_json::from_slice(&std::fs::read(file.unwrap().path()).unwrap()).unwrap();
        for (question, answer) in recorded[0]["answers"].as_object().unwrap() {
            let content = answer.as_str().unwrap().split_once('\n');
            // A list of hosts has no keys, so a reading does not conceal it.
            let has_settings: bool = question.starts_with("file ") && question != "file /etc/hosts";
            if let Some((_, content)) = content.filter(|_| has_settings) {
                let lines = conceal(content).text;
                let changed = lines.lines().zip(content.lines()).filter(|(new, old)| new != old);
                hidden.extend(
                    changed
                        .filter(|(new, _)| new.contains(HIDDEN) && !new.starts_with("Description="))
                        .map(|(_, old)| old.to_owned()),
                );
            }
        }
    }
    assert_eq!(hidden, [""; 0]);
}

proptest! {
    #[test]
    fn any_text_keeps_its_lines(text in r#"[a-c1é=:#;@/,\[\]{}"'\\ \t\n-]{0,40}"#) {
        prop_assert_eq!(conceal(&text).text.matches('\n').count(), text.matches('\n').count());
    }
}
