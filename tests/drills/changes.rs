//! One thing changes on a cluster that has worked. The first problem has to be that change, and its step has to repair it.

use std::{
    env,
    time::{Duration, Instant},
};

use serde_json::Value;
use testsupport::Ran;

use crate::{
    k3s::{CONFIG, unit},
    nodes::{errors::first_hint, repair::START_SITE},
    site::{Site, until},
};

/// Faults need some time to show, and a component that has just started is not broken yet.
const PATIENCE: Duration = Duration::from_secs(75);

/// A service, a route and a setting, none of which does any harm.
const HARMLESS: &str = "systemd-run -u backup sleep 1d; ip route add 203.0.113.0/24 via 10.77.0.1
echo 'containerLogMaxFiles: 7' >>/var/lib/kubelet/config.yaml";
const WITHOUT_HARMLESS: &str = "systemctl stop backup; ip route del 203.0.113.0/24
sed -i /containerLogMaxFiles/d /var/lib/kubelet/config.yaml";

/// The certificate of the API server has the name that leads to this address.
const VIRTUAL_IP: &str = r#"echo "vrrp_instance api {
    state MASTER
    interface eth0
    virtual_router_id 7
    virtual_ipaddress {
        10.77.0.99
    }
}" >/etc/keepalived/keepalived.conf; systemctl start keepalived"#;
const BY_VIRTUAL_IP: &str = "sed -i.old s/10.77.0.11:/kubernetes.default:/ /etc/kubernetes/kubelet.conf
echo 10.77.0.99 kubernetes.default >>/etc/hosts; systemctl restart kubelet";
const WITHOUT_VIRTUAL_IP: &str = "cd /etc/kubernetes; mv kubelet.conf.old kubelet.conf
grep -v kubernetes.default /etc/hosts >/run/hosts; cat /run/hosts >/etc/hosts; systemctl restart kubelet";

/// Its name, whether its step needs a record, and how it is played.
type Input = (&'static str, bool, fn(&Site));

const INPUTS: [Input; 13] = [
    ("max-pods", false, few_pods),
    ("loopback", false, lost_plugin),
    ("keepalived", false, stopped_keepalived),
    ("wrapper", false, missing_wrapper),
    ("cni-folder", false, lost_cni_folder),
    ("default-route", false, no_default_route),
    ("corefile", false, misspelt_corefile),
    ("denied", false, denied_dns),
    ("wildcard", false, wildcard_domain),
    ("lost-line", true, lost_line_of_corefile),
    ("dns-selector", true, wrong_selector_of_dns),
    ("wrong-route", true, wrong_route),
    ("kubelet-config", true, lost_kubelet_config),
];

/// Each input, beside three harmless changes.
pub fn with_records(site: &Site) {
    site.keep_records();
    for (name, _, play) in chosen() {
        eprintln!("\n== {name}");
        site.save_records();
        site.on_each(&["cp1", "w1"], HARMLESS);
        play(site);
        site.on_each(&["cp1", "w1"], WITHOUT_HARMLESS);
    }
}

pub fn without_records(site: &Site) {
    for (name, _, play) in chosen().filter(|(_, needs_record, _)| !needs_record) {
        eprintln!("\n== {name}");
        play(site);
    }
}

/// `CHANGE` can name some of them.
fn chosen() -> impl Iterator<Item = Input> {
    let names: String = env::var("CHANGE").unwrap_or_default();
    let is_chosen = move |(name, ..): &Input| names.is_empty() || names.split(' ').any(|one| one == *name);
    INPUTS.into_iter().filter(is_chosen)
}

/// `--changes` lists each difference with a step that reverses it, and nothing after a reboot. A difference is no problem.
pub fn listed(site: &Site) {
    const DROP_IN: &str = "/etc/systemd/system/kubelet.service.d/20-secret.conf";
    const RELOAD: &str = "systemctl daemon-reload; systemctl restart kubelet";
    site.keep_records();
    site.upkeep("upkeep --changes").expect(0).says("There is no record of");
    site.sh(
        "w1",
        &format!(r"printf '[Service]\nEnvironment=PLANTED=hunter2xyzzy\n' | install -D /dev/stdin {DROP_IN}; {RELOAD}"),
    );
    site.save_records();
    let found: String = site.admin(
        "cd $XDG_STATE_HOME/kubectl-upkeep/records; grep -rq PLANTED .
        find . -perm /077; grep -rlE 'hunter2xyzzy|PRIVATE KEY|LS0tLS1CRUdJTiB(SU0Eg|QUk|FQyB)|eyJhbGci' . || :",
    );
    assert_eq!(found, "", "these are not private, or contain a secret");
    site.cluster.host("w2").power_off();
    site.power_on("w2");
    site.holds("nodes pods workloads");
    site.sh(
        "w1",
        &format!(
            "{HARMLESS}; iptables -A INPUT -p tcp --dport 8080 -j DROP; sysctl -w net.ipv4.ip_default_ttl=70
            systemctl disable site; ip route del 198.51.100.0/24; chmod 700 /opt/cni/bin/portmap; echo 192.0.2.9 old >>/etc/hosts"
        ),
    );
    site.show("changes", "upkeep --changes")
        .expect(0)
        .says("Nothing has changed on cp1, w2");
    let listed: Value = site.upkeep("upkeep --changes -o json").expect(0).json();
    let differences: &Vec<Value> = listed["changes"][1]["differences"].as_array().unwrap();
    assert_eq!(differences.len(), 9);
    differences
        .iter()
        .for_each(|difference| site.paste_hints(&difference["hints"]));
    until("the node without its changes", || {
        site.upkeep("upkeep --changes")
            .stdout
            .contains("Nothing has changed on cp1, w1, w2")
    });
    site.sh("w1", &format!("rm {DROP_IN}; {RELOAD}"));
}

impl Site {
    /// As a user does on a good day.
    pub fn save_records(&self) {
        until("a cluster in which nothing is starting", || {
            let ran: Ran = self.upkeep("upkeep --sudo");
            ran.code == Some(0) && !ran.stdout.contains("\nstarting ")
        });
    }

    #[track_caller]
    fn paste_hints(&self, hints: &Value) {
        assert!(self.try_hints(hints), "these steps fail: {hints}");
    }

    /// Runs the commands among hints in JSON, each in its place. Returns whether there is one, and all have succeeded.
    pub fn try_hints(&self, hints: &Value) -> bool {
        let all = hints.as_array().into_iter().flatten();
        let commands = Vec::from_iter(all.filter_map(|hint| Some((hint["command"].as_str()?, &hint["nodes"]))));
        let has_succeeded = |ran: Ran| {
            eprint!("{}", if ran.code == Some(0) { String::new() } else { ran.text() });
            ran.code == Some(0)
        };
        !commands.is_empty()
            && commands.into_iter().all(|(line, nodes)| {
                eprintln!("\npasted: {line}");
                match nodes.as_array() {
                    Some(nodes) => (nodes.iter()).all(|node| has_succeeded(self.try_sh(node.as_str().unwrap(), line))),
                    None => has_succeeded(self.try_admin(line)),
                }
            })
    }

    /// Waits until the first problem of `kubectl upkeep` contains the cause. Then it pastes the last line, or else the several
    /// steps that stand beside the problem.
    #[track_caller]
    fn follow_upkeep(&self, cause: &str) {
        let began = Instant::now();
        let overview: Value = loop {
            let mut command = self.command("upkeep --sudo -o json");
            self.use_state_of_upkeep(&mut command);
            let overview: Value = testsupport::Live::start(command).finish().json();
            let first: &str = overview["findings"][0]["evidence"].as_str().unwrap_or_default();
            eprintln!("{}: {first}", overview["verdict"]);
            if first.contains(cause) {
                break overview;
            }
            assert!(
                began.elapsed() < PATIENCE,
                "{cause:?} is not the first problem: {overview:#}"
            );
            std::thread::sleep(Duration::from_secs(2));
        };
        let own: &Value = &overview["findings"][0]["hints"];
        let commands = own
            .as_array()
            .into_iter()
            .flatten()
            .filter(|hint| hint["command"].is_string());
        self.paste_hints(if commands.count() > 1 { own } else { &overview["next"] });
    }

    /// For a fault that only a new pod shows. The first line that is not one of a wait has to contain the cause.
    #[track_caller]
    fn follow_repair(&self, cause: &str) {
        let ran: Ran = self.evacuate("w1 --repair --yes").expect(4);
        let first: Option<&str> = ran.stderr.lines().find(|line| !line.starts_with("waiting"));
        assert!(first.unwrap().contains(cause), "{cause:?} is not first");
        assert!(ran.took < Duration::from_secs(60));
        self.follow(first_hint(&ran));
    }

    fn starts_pods(&self) {
        assert!(self.works_within(120), "the step has not repaired the cluster");
    }
}

/// The log of the runtime still has the error of another pod, whose cause has ended.
fn few_pods(site: &Site) {
    site.sh("w1", "mv /opt/cni/bin/loopback /root");
    assert!(!site.works_within(5));
    site.sh("w1", "mv /root/loopback /opt/cni/bin");
    site.sh(
        "w1",
        "echo 'maxPods: 2' >>/var/lib/kubelet/config.yaml; systemctl restart kubelet",
    );
    site.may_change("Pod/");
    site.follow_repair("has maxPods: 2");
    site.admin("kubectl delete pods -A --field-selector=status.phase=Failed");
    site.starts_pods();
}

fn lost_plugin(site: &Site) {
    const CAUSE: &str = "/opt/cni/bin/loopback does not exist";
    site.sh("w1", "rm /opt/cni/bin/loopback");
    site.follow_repair(CAUSE);
    site.starts_pods();

    site.sh("w1", "rm /opt/cni/bin/loopback");
    assert!(!site.works_within(5));
    site.follow_upkeep(CAUSE);
    site.starts_pods();
}

fn stopped_keepalived(site: &Site) {
    site.sh("cp1", VIRTUAL_IP);
    crate::nodes::endpoint::await_address(site, "cp1", true);
    site.sh("w1", BY_VIRTUAL_IP);
    site.sh("cp1", "systemctl stop keepalived");
    site.follow_upkeep("keepalived, which serves the address 10.77.0.99, is not running on node cp1");
    site.starts_pods();
    site.sh("w1", WITHOUT_VIRTUAL_IP);
    site.sh("cp1", "systemctl stop keepalived; rm /etc/keepalived/keepalived.conf");
}

/// As after the removal of the tools for a GPU.
fn missing_wrapper(site: &Site) {
    let (file, edit, restart): (&str, &str, &str) = match site.is_old {
        true => (
            "/etc/docker/daemon.json",
            r#"1s|{|{"default-runtime": "gpu", "runtimes": {"gpu": {"path": "gpu-runtime"}},|"#,
            "systemctl restart docker",
        ),
        false => (
            "/etc/containerd/config.toml",
            r#"/SystemdCgroup/a BinaryName = "gpu-runtime""#,
            "systemctl restart containerd",
        ),
    };
    site.sh("w1", &format!("sed -i '{edit}' {file}; {restart}"));
    site.follow_repair("gpu-runtime");
    if site.is_old {
        site.sh("w1", START_SITE);
    }
    site.starts_pods();
}

fn lost_cni_folder(site: &Site) {
    site.sh("w1", "mv /etc/cni/net.d /root/net.d");
    site.follow_upkeep("CNI configuration");
    site.starts_pods();
    site.sh("w1", "cp -p /root/net.d/README /etc/cni/net.d; rm -r /root/net.d");
}

/// Flannel needs the route only when it starts.
fn no_default_route(site: &Site) {
    let nodes: [&str; 3] = ["cp1", "w1", "w2"];
    site.on_each(&nodes, "ip route del default");
    if site.is_old {
        site.restart_pods(site.agent(), None);
    }
    // The pods of Flannel fail one after another.
    site.follow_upkeep(if site.is_old {
        "cp1, w1, w2: the node has no route"
    } else {
        " route"
    });
    site.starts_pods();
    site.on_each(
        &nodes,
        "ip route del default metric 9999 || :; ip route replace default via 10.77.0.1",
    );
}

fn wrong_route(site: &Site) {
    site.sh("w1", "ip route add 10.77.0.11 via 10.77.0.77");
    site.follow_upkeep("the way to 10.77.0.11 has changed");
    site.starts_pods();
}

/// The API server is down too, as after a reboot, so the copy in the cluster cannot be read.
fn lost_kubelet_config(site: &Site) {
    site.mark();
    site.sh(
        "cp1",
        "rm /var/lib/kubelet/config.yaml; systemctl restart kubelet; pkill -KILL -x kube-apiserver",
    );
    site.follow_upkeep("config.yaml does not exist");
    site.starts_pods();
}

const COREFILE: &str = "kube-system coredns";

fn misspelt_corefile(site: &Site) {
    site.edit_map(COREFILE, "s/loadbalance/loadbalanse/");
    site.restart_pods("kube-dns", None);
    site.follow_upkeep("loadbalanse");
    site.holds("workloads traffic");
}

/// The block then has no end.
fn lost_line_of_corefile(site: &Site) {
    site.edit_map(COREFILE, r"s/ *kubernetes cluster.local[^{]*{\\n//");
    site.restart_pods("kube-dns", None);
    site.follow_upkeep("Corefile");
    site.holds("workloads traffic");
}

fn wrong_selector_of_dns(site: &Site) {
    site.may_change("Service/");
    site.admin("kubectl set selector -n kube-system service/kube-dns k8s-app=coredns");
    let ran: Ran = site.purge("doctor --probe").expect(1);
    ran.says(r#"service/kube-dns has "k8s-app: coredns" instead of "k8s-app: kube-dns""#);
    let (_, hint) = ran.stdout.split_once("hint: ").unwrap();
    site.follow(hint.lines().next().unwrap());
    site.holds("traffic");
}

fn denied_dns(site: &Site) {
    site.admin(
        "kubectl create clusterrole coredns --verb=list,watch --resource=services,namespaces,pods,endpoints
        kubectl delete clusterrolebinding coredns
        kubectl create clusterrolebinding coredns --clusterrole=coredns --serviceaccount=kube-system:default",
    );
    site.restart_pods("kube-dns", None);
    site.follow_upkeep("may not read endpointslices");
    site.holds("workloads traffic");
    site.admin(
        "kubectl delete clusterrolebinding,clusterrole coredns default-reads-endpointslices
        kubectl create clusterrolebinding coredns --clusterrole=view --serviceaccount=kube-system:default",
    );
}

/// The name server of the hosts answers for all names below this domain.
fn wildcard_domain(site: &Site) {
    let nodes: [&str; 3] = ["cp1", "w1", "w2"];
    site.on_each(
        &nodes,
        "cp /etc/resolv.conf /root; echo search outside.test >>/etc/resolv.conf",
    );
    site.follow_upkeep("outside.test, which has a wildcard");
    site.starts_pods();
    site.run_pod("w1");
    assert!(
        !site
            .admin("kubectl exec lone -- cat /etc/resolv.conf")
            .contains("outside.test")
    );
    site.admin("kubectl delete pod lone");
    site.save_records();
    site.on_each(
        &nodes,
        "cat /root/resolv.conf >/etc/resolv.conf; sed -i /^resolvConf:/d /var/lib/kubelet/config.yaml; systemctl restart kubelet",
    );
}

/// Flannel of k3s takes an interface that has the same address on all nodes, as the NAT interface of VirtualBox has.
pub fn same_address_on_k3s(site: &Site) {
    let nodes: [&str; 3] = ["cp1", "w1", "w2"];
    site.may_change("k3s-serving");
    for node in nodes {
        let nat: &str = "ip link add nat0 type veth peer name nat1; ip address add 10.0.2.15/24 dev nat0; ip link set nat0 up; ip link set nat1 up";
        site.sh(
            node,
            &format!(
                "{nat}; echo 'flannel-iface: nat0' >>{CONFIG}; systemctl restart {}",
                unit(node)
            ),
        );
    }
    site.follow_upkeep("uses the address 10.0.2.15 on several nodes");
    site.holds("nodes workloads traffic");
    site.on_each(
        &nodes,
        &format!("sed -i /^flannel-iface/d {CONFIG}; rm -r {CONFIG}.d; ip link del nat0"),
    );
}

/// One change of an agent of k3s, and two of its server.
pub fn on_k3s(site: &Site) {
    site.may_change("k3s-serving");
    site.save_records();
    // It comes first, because kube-proxy writes the chain again when the Service of the API server changes.
    site.sh("w1", "iptables -t nat -F KUBE-POSTROUTING");
    site.follow(&site.cause("", "KUBE-POSTROUTING"));
    site.holds("traffic");

    site.sh("cp1", "iptables -A INPUT -p tcp --dport 6443 -j REJECT");
    site.follow_upkeep("the firewall of node cp1 blocks port 6443");
    site.starts_pods();

    site.sh("cp1", "ip route del default; systemctl restart --no-block k3s");
    site.follow_upkeep("no default route");
    site.starts_pods();
    site.sh("cp1", "ip route del default; ip route add default via 10.77.0.1");
}
