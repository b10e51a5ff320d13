//! `--reset` and `--rejoin`.

use serde_json::json;
use testsupport::{DEFAULT_TIMEOUT, Host, Live, condition, incident, wait_for};

use super::{Site, follow_hint, sh};

/// The hosts have no configuration of their kernel.
pub const REJOIN: &str = "--rejoin --yes --ignore-preflight-errors=SystemVerification";

fn rejoin_deleted(node: &str, address: &str) -> String {
    let host = format!("--ssh-host={node}={address}");
    incident(
        "evacuate NODE --rejoin --ssh-host=NODE=ADDRESS",
        &[node, &host, REJOIN.trim_start_matches("--rejoin ")],
    )
    .join(" ")
}

const FOREIGN: &str = "iptables -N DOCKER-USER; iptables -A FORWARD -j DOCKER-USER; iptables -N KUBE-MINE
iptables -t nat -A POSTROUTING -s 172.17.0.0/16 -j MASQUERADE; iptables -A INPUT -s 192.0.2.7 -j DROP
ipset create blocklist hash:net; nft add table inet site; ip link add calibre0 type bridge
ip route add 203.0.113.0/24 dev eth0 proto bird; echo mine >/etc/kubernetes/audit.yaml; echo x >/opt/cni/bin/flannel";

const FLANNEL: &str = "ip link add flannel.1 type vxlan id 1 dstport 8472; iptables -N FLANNEL-FWD; mkdir /run/flannel";

const STATE: &str = "{ iptables-save; ip6tables-save; } | grep '^[-:]' | sed 's/ .[0-9]*:[0-9]*.$//'; ipset list -n
nft list tables inet; ip route; ls /sys/class/net; ls /run | grep flannel || :
md5sum /etc/cni/net.d/* /opt/cni/bin/* /etc/kubernetes/audit.yaml";

pub fn members(site: &Site) -> String {
    sh(
        &site.cluster.host(2),
        "cd /etc/kubernetes/pki/etcd; etcdctl --cacert=ca.crt --cert=peer.crt --key=peer.key member list",
    )
}

#[test]
#[ignore = "takes minutes: run make test-kubeadm"]
fn a_worker_leaves_and_joins_again() {
    let Some(site) = Site::start() else { return };
    let worker = site.cluster.worker();
    super::images::on_kubeadm(&site);
    refusals(&site, &worker);
    site.run("w1 --rejoin").expect(0).says("Already Ready");
    deleted_without_a_reset(&site, &worker);

    site.kubectl("label node/w1 node-role.kubernetes.io/db=");
    site.kubectl("taint node w1 db=only:PreferNoSchedule");
    sh(&worker, &format!("{FOREIGN}\n{FLANNEL}"));
    let before = sh(&worker, STATE);
    let is_foreign = |line: &&str| {
        line.contains("KUBE-MINE")
            || line.contains("/opt/")
            || !["KUBE-", "CNI-", "cni0", "veth", "flannel", "FLANNEL"]
                .iter()
                .any(|part| line.contains(part))
    };
    site.with_kills(
        &incident("evacuate NODE --reset", &["w1", "--yes"]).join(" "),
        "node \"w1\" deleted",
    );
    assert_eq!(
        sh(&worker, STATE).lines().collect::<Vec<&str>>(),
        before.lines().filter(is_foreign).collect::<Vec<&str>>()
    );
    assert!(site.node("w1").is_null());
    assert_eq!(
        sh(
            &worker,
            "find /etc/kubernetes /var/lib/kubelet -type f; ctr -n k8s.io c ls -q"
        ),
        "/etc/kubernetes/audit.yaml\n"
    );
    site.run("w1 --reset --yes").expect(0);

    site.with_cuts(&format!("w1 {REJOIN}"), &worker);
    assert_restored(&site);
    assert!(sh(&worker, "cat /var/lib/kubelet/kubeadm-flags.env").contains("--node-ip=10.77.0.21"));

    // The Node exists, but its kubelet cannot log in any more.
    run_a_pod_on_the_worker(&site);
    sh(
        &worker,
        "systemctl stop kubelet; rm /var/lib/kubelet/pki/kubelet-client*",
    );
    site.with_kills(&format!("w1 {REJOIN} --force"), "node/w1 uncordoned");
    assert_restored(&site);
    site.with_cuts("w1 --reset --yes", &worker);
    assert!(site.node("w1").is_null());
}

fn assert_restored(site: &Site) {
    site.assert_serves("w1");
    let node = site.node("w1");
    assert_eq!(node["metadata"]["labels"]["node-role.kubernetes.io/db"], "");
    assert!(
        node["spec"]["taints"]
            .as_array()
            .unwrap()
            .contains(&json!({"key": "db", "value": "only", "effect": "PreferNoSchedule"}))
    );
    let tokens = site
        .cluster
        .get("-n kube-system secrets --field-selector=type=bootstrap.kubernetes.io/token");
    assert_eq!(
        tokens["items"].as_array().unwrap().len(),
        2,
        "only those of kubeadm init"
    );
}

fn run_a_pod_on_the_worker(site: &Site) {
    let mut spec = site.cluster.get("deployment/web")["spec"]["template"]["spec"].take();
    spec["nodeName"] = json!("w1");
    site.cluster
        .apply(&json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "lone"}, "spec": spec}).to_string());
    site.kubectl("wait --for=condition=Ready --timeout=90s pod/lone");
}

fn refusals(site: &Site, worker: &Host<'_>) {
    site.run("w1 --reset").expect(3).says("which destroys").says("--yes");
    sh(worker, "mv /usr/bin/ss /root");
    site.run("w1 --reset --yes").expect(1).says("ss has to work");
    sh(worker, "mv /root/ss /usr/bin");
    site.run("w9 --reset --yes").expect(1).says("not found");
    site.refuses("w1 --reset --powered-off", "it is not powered off");
    sh(worker, "mkdir -p /var/lib/etcd/member");
    site.refuses("w1 --reset", "an etcd that kubeadm does not manage");
    sh(worker, "rmdir /var/lib/etcd/member; echo kept >/srv/data");

    let mount = |path: &str| {
        sh(
            worker,
            &format!("cd /var/lib/kubelet; mkdir -p {path}; mount --bind /srv {path}"),
        )
    };
    mount("data");
    follow_hint(worker, &site.refuses("w1 --reset", "a mounted volume"));
    mount("plugins/kubernetes.io/csi/disk/globalmount");
    follow_hint(
        worker,
        site.run("w1 --reset --yes --step-timeout=3s")
            .expect(4)
            .says("node/w1 drained")
            .says("a mounted volume"),
    );
    assert_eq!(
        sh(worker, "test -e /etc/kubernetes/kubelet.conf; cat /srv/data"),
        "kept\n"
    );
    site.kubectl("uncordon w1");
    std::fs::remove_dir_all(site.state.path().join("kubectl-upkeep")).unwrap();
}

fn deleted_without_a_reset(site: &Site, worker: &Host<'_>) {
    site.kubectl("delete node/w1");
    sh(
        worker,
        "ip link add cni0 type bridge || :; ip addr flush cni0; ip addr add 10.244.9.1/24 dev cni0",
    );
    site.refuses("w2 --rejoin --ssh-host=w2=10.77.0.21", "a machine with the name w1");
    let rejoin = rejoin_deleted("w1", "10.77.0.21");
    sh(
        worker,
        "cd /etc/kubernetes/pki; mv ca.crt /root; cp /var/lib/kubelet/pki/kubelet.crt ca.crt",
    );
    site.refuses(&rejoin, "the CA of another cluster");
    sh(
        worker,
        "mv /root/ca.crt /etc/kubernetes/pki; mv /usr/sbin/losetup /root",
    );
    site.run(&rejoin)
        .expect(4)
        .says("kubelet.conf exists; pki/ca.crt exists; port 10250 is in use; cni0 has the old address 10.244.9.1")
        .says("labels and taints are unknown")
        .says("losetup not found");
    sh(worker, "mv /root/losetup /usr/sbin");
    let ran = site.run(&format!("{rejoin} -v=8")).expect(0);
    let id = &ran.stderr.split_once("bootstrap-token-").unwrap().1[..6];
    ran.says_nothing_of(&format!("{id}."));
    assert!(
        !sh(
            worker,
            "journalctl; find /etc/kubernetes /run/kubectl-upkeep* -type f -exec cat {} +"
        )
        .contains(&format!("{id}."))
    );
    run_a_pod_on_the_worker(site);
    site.kubectl("delete pod/lone");
}

#[test]
#[ignore = "takes minutes: run make test-kubeadm"]
fn control_plane_nodes_leave_and_join_again() {
    let Some(site) = Site::start() else { return };
    let (cluster, first, last) = (&site.cluster, site.cluster.host(1), site.cluster.host(3));
    site.refuses("cp1 cp2 cp3 --reset", "it is the last control plane node");
    site.refuses(
        "cp1 --reset --server=https://10.77.0.11:6443",
        "the endpoint of the cluster in your kubeconfig",
    );
    sh(
        &cluster.worker(),
        "sed -i.old s/10.77.0.1:/10.77.0.11:/ /etc/kubernetes/kubelet.conf",
    );
    site.refuses("cp1 --reset", "in the kubelet of w1");
    sh(&cluster.worker(), "rm /etc/kubernetes/kubelet.conf");
    site.refuses("cp1 --reset", "whether these kubelets use its API server: w1");
    site.run("cp1 --reset --dry-run=client --ignore-preflight-errors=Kubelets")
        .expect(0);
    sh(
        &cluster.worker(),
        "cd /etc/kubernetes; mv kubelet.conf.old kubelet.conf",
    );
    let on_all = |command: &str| [1, 2, 3].map(|number| sh(&cluster.host(number), command));
    on_all("echo 'AllowTcpForwarding no' >/etc/ssh/sshd_config.d/0.conf; systemctl reload ssh");
    site.refuses("cp1 --reset", "cannot prove that etcd has a quorum");
    on_all("rm /etc/ssh/sshd_config.d/0.conf; systemctl reload ssh");

    // Its API server is the one that the load balancer prefers.
    sh(&first, "echo secret >/etc/kubernetes/pki/encryption.yaml");
    assert!(
        site.with_kills("cp1 --reset --yes", "node \"cp1\" deleted")
            .contains(&"node/cp1 etcd snapshot saved".to_owned())
    );
    assert!(!members(&site).contains("cp1"));
    assert_eq!(sh(&first, "find /var/lib/etcd /etc/kubernetes -type f"), "");
    site.with_kills(&format!("cp1 {REJOIN}"), "node/cp1 ready");
    assert_eq!(sh(&first, "cat /etc/kubernetes/pki/encryption.yaml"), "secret\n");
    assert!(site.node("cp1")["spec"]["taints"].to_string().contains("control-plane"));

    site.kubectl("delete node/cp3");
    site.run(&rejoin_deleted("cp3", "10.77.0.13"))
        .expect(0)
        .says("etcd still has the member cp3")
        .says("member/cp3 removed");
    site.assert_serves("cp3");
    assert_eq!(members(&site).matches(", false").count(), 3);

    last.power_off();
    site.refuses("cp1 --reset", "cp3 does not work");
    wait_for("the end of cp3", DEFAULT_TIMEOUT, || {
        (condition(&site.node("cp3"), "Ready") == Some("Unknown")).then_some(())
    });
    Live::start(site.without_ssh("cp3 --powered-off --reset --yes"))
        .finish()
        .expect(0)
        .says("member/cp3 removed");
    assert!(site.node("cp3").is_null() && !members(&site).contains("cp3"));

    site.run(&incident("evacuate NODE --reboot", &["cp2", "--yes"]).join(" "))
        .expect(0)
        .says("no quorum until this node returns");
    site.assert_serves("cp2");
}
