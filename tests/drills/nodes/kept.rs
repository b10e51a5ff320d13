//! What a node has before its reset and its join, it has afterwards.

use super::JOIN;
use crate::site::Site;

/// A serving certificate of the kubelet, a file of another etcd, and one more name for the API server.
const FILES: &str = r"printf 'tlsCertFile: pki/kubelet.crt\ntlsPrivateKeyFile: /var/lib/kubelet/pki/kubelet.key\n' >>/var/lib/kubelet/config.yaml
echo other >$pki/server.pem; rm $pki/../apiserver.*
kubeadm init phase certs apiserver --kubernetes-version=$(kubeadm version -o short) --apiserver-cert-extra-sans=by-hand.example,10.77.0.1";

const PAUSE: &str = "docker tag $(docker images -q '*/pause') localhost/mirror:1
sed -i -E 's|(pod-infra-container-image=)[^ \"]*|\\1localhost/mirror:1|' /var/lib/kubelet/kubeadm-flags.env";

/// The old folder stays, with other data.
const MOVE_DATA: &str =
    "systemctl stop kubelet; pkill -KILL -x etcd; mv /var/lib/etcd /srv/etcd; touch /srv/etcd/member/old
mkdir -p /var/lib/etcd/member; echo other >/var/lib/etcd/member/data
sed -i 's| path: /var/lib/etcd| path: /srv/etcd # moved|' /etc/kubernetes/manifests/etcd.yaml";

const STATE: &str = "md5sum /var/lib/kubelet/pki/kubelet.* $pki/server.pem /var/lib/etcd/member/data
openssl x509 -in $pki/../apiserver.crt -noout -checkhost by-hand.example; grep -c mirror /var/lib/kubelet/kubeadm-flags.env || :";

/// Deletes the Node cp3, and asserts that the work returns it with all that was set by hand.
pub fn deleted_with_own_files(site: &Site, work: impl FnOnce()) {
    site.spend("");
    if site.is_old {
        site.sh("cp3", PAUSE);
    }
    site.sh("cp3", &format!("{FILES}\n{MOVE_DATA}"));
    let before: String = site.sh("cp3", STATE);
    site.admin("kubectl delete node cp3");
    work();
    assert_eq!(site.sh("cp3", STATE), before);
    site.sh("cp3", "cd /srv/etcd/member; test -e snap/db; test ! -e old");
}

pub fn control_plane(site: &Site) {
    let firewall = |verb: &str| {
        site.sh(
            "cp3",
            &format!("iptables -w {verb} OUTPUT -d 10.77.0.1 -p tcp --dport 6443 -j REJECT"),
        )
    };
    deleted_with_own_files(site, || {
        firewall("-I");
        site.run(&site.rejoin_line("cp3"))
            .expect(3)
            .says("kubeadm join would not reach https://10.77.0.1:6443");
        firewall("-D");
        site.rejoin("cp3");
    });
}

/// The only iptables of RHEL 8 is that for nftables, under the plain names. Calico leaves empty legacy tables.
pub fn tools_of_rhel(site: &Site) {
    let sh = |lines: &str| site.sh("w1", lines);
    sh("iptables-legacy -A INPUT -s 192.0.2.9; cd /usr/sbin; tar -cf /root/tools.tar ip*tables*; rm ip*tables-nft* ip*tables-legacy*
        for name in ip*tables ip*tables-save ip*tables-restore; do ln -sf xtables-nft-multi $name; done");
    site.refuses(
        "w1 --reset --dry-run=client",
        "tables of iptables-legacy, but not the program",
    );
    sh("xtables-legacy-multi iptables -F; mv /usr/bin/tar /root");
    site.evacuate("w1 --reset --dry-run=client")
        .expect(1)
        .says("tar has to work");
    sh("mv /root/tar /usr/bin");
    site.evacuate("w1 w2 --reset --yes").expect(0);
    super::reset::assert_reset(site, "w1");
    site.evacuate(&format!("w1 w2 --rejoin {JOIN}")).expect(0);
    sh("tar -xf /root/tools.tar -C /usr/sbin");
}
