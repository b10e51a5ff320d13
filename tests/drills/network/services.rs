//! Why Services or DNS fail. The cause has to come first, and its step has to work.

use crate::site::{Site, until};

impl Site {
    pub(super) fn dns_node(&self) -> String {
        self.admin("kubectl get pods -n kube-system -l k8s-app=kube-dns -o jsonpath={.items[0].spec.nodeName}")
    }
}

/// kube-proxy stays Ready in both cases.
pub fn stale_proxy(site: &Site) {
    site.sh("w1", "pkill -STOP -x kube-proxy");
    site.admin("kubectl expose deployment/web --name=fresh --port=80");
    site.cause(
        "",
        "node w1: kube-proxy has no rule that leads the Service default/fresh",
    );
    site.sh("w1", "pkill -CONT -x kube-proxy");
    site.admin("kubectl delete service/fresh");
    site.edit_map("kube-system kube-proxy", r"s/\(server: [^\]*:\)[0-9]*/\16444/");
    site.restart_pods("kube-proxy", Some("w1"));
    site.wait_finding("C43");
    site.follow(&site.cause("", "kube-proxy does not reach the API server of configmap/kube-proxy"));
    site.wait_rollout("daemonset/kube-proxy");
    site.wait_healthy();
}

pub fn nftables_proxy(site: &Site) {
    site.spend("");
    site.may_change("kube-proxy");
    site.edit_map("kube-system kube-proxy", "s/mode: iptables/mode: nftables/");
    site.restart_pods("kube-proxy", Some("w1"));
    let delete: &str = "nft 'delete element ip kube-proxy service-ips { 10.96.0.10 . udp . 53 }'";
    until("the rules in nftables", || site.try_sh("w1", delete).code == Some(0));
    site.follow(&site.cause("--only=C40", "no rule that leads the Service kube-system/kube-dns"));
}

pub fn cluster_dns(site: &Site) {
    site.sh(
        "w1",
        "sed -i s/10.96.0.10/10.96.0.53/ /var/lib/kubelet/config.yaml; systemctl restart kubelet",
    );
    site.run_pod("w1");
    site.follow(&site.cause("", "node w1: the clusterDNS of its kubelet is 10.96.0.53"));
    site.wait_finding("pods still use");
    site.follow(&site.cause("", "10.96.0.53, which no Service has: default/lone"));
    site.wait_healthy();
}

/// The files are those of systemd-resolved.
pub fn dns_loop(site: &Site) {
    site.sh(
        "w1",
        "install -D /etc/resolv.conf /run/systemd/resolve/resolv.conf; cp /var/lib/kubelet/config.yaml /opt/drill
        echo nameserver 127.0.0.53 >/etc/resolv.conf",
    );
    site.admin("kubectl cordon cp1 w2");
    site.restart_pods("kube-dns", None);
    site.wait_finding("C43");
    site.follow(&site.cause("", "in a loop: /etc/resolv.conf has nameserver 127.0.0.53"));
    site.wait_healthy();
    site.admin("kubectl uncordon cp1 w2");
    site.sh("w1", "cat /run/systemd/resolve/resolv.conf >/etc/resolv.conf; mv /opt/drill/config.yaml /var/lib/kubelet; systemctl restart kubelet");
    site.edit_map("kube-system coredns", "s/loadbalance/loadbalanse/");
    site.restart_pods("kube-dns", None);
    site.wait_finding("C43");
    let hint: String = site.cause("", "Corefile:17: loadbalanse");
    site.follow(&hint.replacen('\'', r#"'KUBE_EDITOR="sed -i s/loadbalanse/loadbalance/" "#, 1));
}

/// A NodePort, and a server outside.
pub fn way_out(site: &Site) {
    const PROBE: &str = "--probe --probe-to=outside.test:80";
    site.admin(
        "kubectl -n kube-system expose deployment/coredns --name=ready -l drill=yes --type=NodePort --port=8181",
    );
    site.purge(&format!("doctor {PROBE} --fix --yes"))
        .expect(0)
        .says("NODEPORT   OUTSIDE")
        .says_nothing_of("Repairs");
    site.sh("w1", "iptables -t mangle -I FORWARD -d 192.0.2.80 -j DROP");
    site.follow(&site.cause(PROBE, "-d 192.0.2.80/32 -j DROP"));
    site.sh("w2", "iptables -t raw -I PREROUTING -p tcp --dport 30000:32767 -j DROP");
    site.follow(&site.cause("--probe", "--dport 30000:32767 -j DROP"));
    site.admin("kubectl -n kube-system patch service/ready -p 'spec: {ports: [{port: 8181, targetPort: 9}]}'");
    site.purge("doctor --probe")
        .expect(4)
        .says("NodePorts are untested, because the pods of the Service kube-system/ready")
        .says("no problem found in what could be read");
    site.admin("kubectl -n kube-system delete service/ready");
}
