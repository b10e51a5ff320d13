//! Nodes with settings that were made by hand.

use testsupport::Ran;

use crate::site::{Site, until};

const ENCRYPT: &str = r#"cd /etc/kubernetes
echo "{apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration, resources: [{resources: [secrets],
  providers: [{aescbc: {keys: [{name: one, secret: $(printf %032d 1 | base64)}]}}, {identity: {}}]}]}" | sed '1i# By hand.' >pki/secrets.yaml
sed -i 's|- kube-apiserver$|&\n    - --encryption-provider-config=/etc/kubernetes/pki/secrets.yaml|' manifests/kube-apiserver.yaml
pkill -KILL -x kube-apiserver; systemctl restart kubelet"#;

/// The pod stands for kube-vip: it releases its address only if it has the time.
const OWN: &str = r#"cd /etc/kubernetes
sed -i 's|- etcd$|&\n    - --quota-backend-bytes=4000000000|' manifests/etcd.yaml
echo 'maxPods: 77' >>/var/lib/kubelet/config.yaml; echo '{}' >/var/lib/kubelet/config.json; cp admin.conf super-admin.conf
echo 'apiVersion: v1
kind: Pod
metadata: {name: vip, namespace: kube-system}
spec: {hostNetwork: true, volumes: [{name: login, hostPath: {path: /etc/kubernetes/super-admin.conf, type: File}}], containers: [{
  name: vip, image: "localhost/coredns:1", securityContext: {capabilities: {add: [NET_ADMIN]}}, volumeMounts: [{name: login, mountPath: /login}],
  command: [sh, -ec, "ip addr add 10.77.0.99/32 dev eth0; trap \"ip addr del 10.77.0.99/32 dev eth0\" TERM; sleep 1d & wait"]}]}' >manifests/vip.yaml"#;

/// Only the file changes: the kubelet does not read it again.
pub fn with_server_of_worker<T>(site: &Site, address: &str, work: impl FnOnce() -> T) -> T {
    site.sh("w1", &format!("sed -i.old s/10.77.0.1:/cluster-endpoint:/ /etc/kubernetes/kubelet.conf; echo {address} cluster-endpoint >>/etc/hosts"));
    let result: T = work();
    site.sh(
        "w1",
        "cd /etc/kubernetes; mv kubelet.conf.old kubelet.conf; sed -i /cluster-endpoint/d /etc/hosts",
    );
    result
}

fn assert_encrypts(site: &Site, name: &str) {
    site.admin(&format!(
        "kubectl --server=https://10.77.0.13:6443 create secret generic {name}"
    ));
    site.sh(
        "cp1",
        &format!("etcdctl get /registry/secrets/default/{name} | grep -q k8s:enc:aescbc"),
    );
}

pub fn rejoin(site: &Site) {
    site.spend("");
    site.sh("cp3", OWN);
    for node in site.control_plane() {
        site.sh(node, ENCRYPT);
    }
    for node in site.control_plane() {
        until("the new API server", || {
            site.try_sh(node, "pgrep -xa kube-apiserver | grep secrets.yaml").code == Some(0)
        });
    }
    site.judge("");
    site.admin("kubectl -n judge label secret/marker encrypted=yes");
    site.sh("cp3", "ip addr | grep 10.77.0.99");
    site.admin("kubectl delete node cp3");
    site.broken("nodes");
    let ran: Ran = with_server_of_worker(site, "10.77.0.99", || site.rejoin("cp3"));
    ran.says("keeps what kubeadm-config lacks: --encryption-provider-config")
        .says("maxPods");
    assert_encrypts(site, "own");
    site.sh(
        "cp3",
        "pgrep -xa etcd | grep quota-backend-bytes=4; test -e /var/lib/kubelet/config.json",
    );
    assert_eq!(site.node("cp3")["status"]["capacity"]["pods"], "77");

    // Neither the machine nor a backup has its settings.
    site.admin("rm -r $XDG_STATE_HOME/*");
    site.sh(
        "cp3",
        "cp /etc/kubernetes/pki/secrets.yaml /root; kubeadm reset --force; ip addr del 10.77.0.99/32 dev eth0 || :",
    );
    site.run(&site.rejoin_line("cp3"))
        .expect(3)
        .says("needs /etc/kubernetes/pki/secrets.yaml");
    site.sh("cp3", "cp /root/secrets.yaml /etc/kubernetes/pki");
    site.run(&(site.rejoin_line("cp3") + " --disable-eviction"))
        .expect(0)
        .says("gets from another node")
        .says_nothing_of("partly drained");
    assert_encrypts(site, "borrowed");
}

/// Its name leads to one node, and only the nodes know it.
pub fn endpoint(site: &Site) {
    with_server_of_worker(site, "10.77.0.11", || {
        for flag in ["--reset", "--shutdown"] {
            site.refuses(
                &format!("cp1 {flag}"),
                "it is the endpoint of the cluster in the kubelet of w1",
            );
        }
    });
    let rename = |edit: &str| {
        site.admin(&format!(
            "kubectl -n kube-system get configmap kubeadm-config -o yaml | sed {edit} | kubectl replace -f -"
        ))
    };
    rename("s/10.77.0.1:/only-cp1:/");
    site.refuses("cp1 --reset", "resolves only-cp1");
    site.sh("cp2", "echo 10.77.0.11 only-cp1 >>/etc/hosts");
    site.etcd("remove cp1 --confirm=cp1")
        .expect(3)
        .says("it is the endpoint of the cluster in controlPlaneEndpoint");
    site.etcd("remove cp3 --dry-run=client").expect(0);
    site.refuses("cp1 --reboot", "down for them until it returns");
    site.evacuate("cp1 --reboot --dry-run=client --ignore-preflight-errors=Endpoint")
        .expect(0)
        .says("down for them until it returns");
    rename("s/only-cp1:/10.77.0.1:/");

    let server = |edit: &str| {
        site.sh("w1", &format!("grep server: /etc/kubernetes/kubelet.conf; sed -i {edit} /etc/kubernetes/kubelet.conf; systemctl restart kubelet"))
    };
    server("s/10.77.0.1:/10.77.0.12:/");
    site.evacuate("w1 --reset --yes").expect(0);
    site.rejoin("w1");
    assert!(server("s/10.77.0.12:/10.77.0.1:/").contains("10.77.0.12"));
}

pub fn lost_by_a_boot(site: &Site) {
    site.sh("w1", r"printf '[Service]\nExecStart=/bin/sleep 1d\n[Install]\nWantedBy=multi-user.target' >/etc/systemd/system/agent.service
        systemctl start agent");
    site.evacuate("w1 w2 --reboot --yes --step-timeout=40s")
        .expect(4)
        .says("its boot has lost agent.service")
        .says_nothing_of("w2 cordoned");
    site.sh("w1", "systemctl enable --now agent");
    site.evacuate("w1 --reboot --yes")
        .expect(0)
        .says_nothing_of("rebooting");
}
