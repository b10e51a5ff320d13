//! Removes Calico beside kube-proxy in the mode ipvs, without SSH and an API server. `make test-kernels` runs this in
//! other kernels, because this one can lack a part of it.

use std::io::Read as _;

use super::*;
use crate::{
    catalogue::Catalogue,
    decide::{
        removal::Removal,
        reset,
        target::{Mode, Target},
    },
    facts::{Cluster, Local},
    gather::node::tests::local,
};

const KUBE_PROXY: &str = include_str!("kube_proxy.sh");
const CALICO: &str = concat!(
    include_str!("../../../../../../tests/cni-purge/scenarios/calico.sh"),
    include_str!("calico.sh")
);

/// Prints everything that a CNI can create, and all IPVS services. A link that was up once keeps its queue.
const STATE: &str = concat!(
    "{\n",
    include_str!("../../../../../../tests/cni-purge/state.sh"),
    "ipvsadm --save --numeric | sort\n} | sed 's/ qdisc noop / qdisc noqueue /'\n"
);

/// A network of its own. A process keeps it until its input ends.
struct Network {
    process: Child,
    /// A shell in this network.
    shell: String,
}

impl Network {
    fn new() -> Self {
        let mut command = Command::new("unshare");
        command.args(["--net", "cat"]);
        let mut process = { command.stdin(Stdio::piped()).stdout(Stdio::piped()) }
            .spawn()
            .unwrap();
        // Until `cat` answers, the process can still be in the network of this machine.
        process.stdin.as_mut().unwrap().write_all(b"\n").unwrap();
        process.stdout.as_mut().unwrap().read_exact(&mut [0]).unwrap();
        let shell = format!("nsenter --target {} --net sh", process.id());
        Self { process, shell }
    }

    /// Runs a script there, and returns the lines that it prints.
    fn run(&self, script: &str) -> Vec<String> {
        let output = sh(&self.shell, script, b"");
        assert!(output.status.success(), "{output:?}");
        let text = String::from_utf8(output.stdout).unwrap();
        text.lines().map(str::to_owned).collect()
    }

    /// Reads what belongs to the network. Files and pods are those of this machine, and must stay.
    fn read(&self) -> Local {
        let Local {
            is_root,
            links,
            routes,
            policy_rules,
            tables,
            nft,
            sets,
            mut unread,
            ..
        } = local(&self.shell);
        unread.retain(|what, _| !what.starts_with("crictl"));
        Local {
            is_root,
            links,
            routes,
            policy_rules,
            tables,
            nft,
            sets,
            unread,
            ..Local::default()
        }
    }
}

impl Drop for Network {
    fn drop(&mut self) {
        // This also ends its input.
        let _ = self.process.wait();
    }
}

/// kube-proxy, which changes its rules in a network all the time. It runs while the file exists.
struct Writer(Child, tempfile::NamedTempFile);

impl Writer {
    /// Returns after its first changes.
    fn start(network: &Network) -> Self {
        let file = tempfile::NamedTempFile::new().unwrap();
        let mut command = Command::new("nsenter");
        command.args(["--target", &network.process.id().to_string(), "--net"]);
        command.args(["sh", "-c", include_str!("kube_proxy_writes.sh"), "sh"]);
        let mut process = command.arg(file.path()).stdout(Stdio::piped()).spawn().unwrap();
        process.stdout.as_mut().unwrap().read_exact(&mut [0]).unwrap();
        Self(process, file)
    }

    /// Fails if another program has undone one of its changes.
    fn stop(self) {
        drop(self.1);
        let output = self.0.wait_with_output().unwrap();
        assert!(output.status.success(), "{output:?}");
        assert!(!output.stdout.is_empty(), "it has changed nothing during the removal");
    }
}

#[test]
fn calico_with_ipip_leaves_nothing() {
    let script = "iptables-legacy-save && ipset list";
    let can_run = Command::new("unshare").args(["--net", "sh", "-c", script]).output();
    if !can_run.is_ok_and(|output| output.status.success()) {
        testsupport::skipped("it needs root, iptables and ipset");
        return;
    }
    let (network, twin) = (Network::new(), Network::new());
    twin.run(KUBE_PROXY);
    let missing = [network.run(KUBE_PROXY), network.run(CALICO)].concat();
    if !missing.is_empty() {
        testsupport::skipped(&format!("a part of it: this machine lacks {}", missing.join(", ")));
    }

    let catalogue = Catalogue::built_in().unwrap();
    let cluster = Cluster {
        pools: vec!["10.244.0.0/16".to_owned()],
        ..Cluster::default()
    };
    let target = Target::new(&catalogue, "calico").unwrap();
    let removal = Removal {
        catalogue: &catalogue,
        cluster: &cluster,
        target: &target,
        mode: Mode::NodesOnly,
    };
    let writer = Writer::start(&network);
    let plan = removal.on("a", &network.read());
    assert!(plan.refusals.is_empty(), "{:?}", plan.refusals);
    let batches: Vec<Batch> = plan.batches().cloned().collect();
    let output = Node::new(&network.shell).apply("-", &batches);
    assert!(output.status.success(), "{output:?}");
    let failures = failures(&output.stdout);
    assert!(failures.is_empty(), "{failures:?}");
    writer.stop();

    let plan = removal.on("a", &network.read());
    assert!(plan.is_empty(), "{plan:?}");
    let (now, wanted) = (network.run(STATE), twin.run(STATE));
    let only_in = |these: &[String], others: &[String]| -> Vec<String> {
        let lines = these.iter().filter(|line| !others.contains(line));
        lines.cloned().collect()
    };
    let (left, lost) = (only_in(&now, &wanted), only_in(&wanted, &now));
    assert!(now == wanted, "left: {left:#?}\nlost: {lost:#?}");

    twin.run(CALICO);
    a_reset_also_removes_kube_proxy(
        &twin,
        &catalogue,
        &cluster,
        !missing.iter().any(|part| part.contains("ip_vs") || part == "dummy"),
    );
}

fn a_reset_also_removes_kube_proxy(network: &Network, usual: &Catalogue, cluster: &Cluster, has_ipvs: bool) {
    let local = network.read();
    let mut batches: Vec<Batch> = Vec::new();
    if has_ipvs {
        batches.extend(reset::ipvs(
            &local,
            &network.run(crate::act::reset::READ_IPVS).join("\n"),
        ));
    }
    let catalogue = reset::catalogue(usual, &local);
    let removal = Removal {
        catalogue: &catalogue,
        cluster,
        target: &reset::target(&catalogue).unwrap(),
        mode: Mode::Reset,
    };
    let plan = removal.on("a", &local);
    assert_eq!(plan.refusals, []);
    batches.extend(plan.batches().cloned());
    assert_eq!(failures(&Node::new(&network.shell).apply("-", &batches).stdout), []);
    let state = network
        .run("iptables-legacy-save; ipset list -n; ip link; ipvsadm -S -n || :")
        .join("\n");
    assert!(
        !["KUBE-", "kube-ipvs0", "cali"].iter().any(|name| state.contains(name)),
        "{state}"
    );
    assert!(
        !has_ipvs || (state.contains("192.0.2.10:80") && !state.contains("10.96.0.1")),
        "{state}"
    );
}
