//! What stops a control plane node, as commands for root on it.

/// Signs all certificates of kubeadm again, valid for `$days`. The API server has a name that was added by hand.
pub const SIGN: &str = r#"cd /etc/kubernetes
sign() {
    cat >/run/old; openssl x509 -in /run/old -noout -pubkey >/run/public
    openssl x509 -in /run/old -signkey pki/$1.key | openssl x509 -x509toreq -signkey pki/$1.key -copy_extensions copyall -ext keyUsage,extendedKeyUsage,subjectAltName |
        openssl x509 -req -copy_extensions copyall -force_pubkey /run/public -CA pki/$1.crt -CAkey pki/$1.key -days $days $2
}
echo "subjectAltName=DNS:by-hand.example,$(openssl x509 -in pki/apiserver.crt -noout -ext subjectAltName | sed '1d; s/ Address//g')" >/run/names
for pair in ca:apiserver ca:apiserver-kubelet-client front-proxy-ca:front-proxy-client etcd/ca:apiserver-etcd-client \
    etcd/ca:etcd/peer etcd/ca:etcd/server etcd/ca:etcd/healthcheck-client; do
    sign ${pair%:*} "$([ $pair != ca:apiserver ] || echo -extfile /run/names)" <pki/${pair#*:}.crt >/run/new; cp /run/new pki/${pair#*:}.crt
done
for file in *admin.conf controller-manager.conf scheduler.conf; do
    old=$(sed -n 's/.*client-certificate-data: //p' $file); sed -i "s|$old|$(echo $old | base64 -d | sign ca | base64 -w 0)|" $file
done
file=/var/lib/kubelet/pki/kubelet-client-current.pem; { sign ca <$file; openssl pkey <$file; } >/run/new; cp /run/new $file"#;

/// As a boot does.
pub const RESTART: &str = "systemctl stop kubelet; pkill -KILL -x 'etcd|kube-apiserver|kube-controller|kube-scheduler' || :; systemctl start kubelet || :";

/// The hosts share the kernel. So a file stands for its list of swap, and a script for `swapoff`. The kubelet is real.
pub const SWAP: &str = r"sed -i 's/failSwapOn: false/failSwapOn: true/' /var/lib/kubelet/config.yaml
printf '#!/bin/sh\necho Filename >/run/swaps' | install /dev/stdin $(command -v swapoff)
printf 'Filename\n/swapfile file 1024 0 -2\n' >/run/swaps; mountpoint -q /proc/swaps || mount --bind /run/swaps /proc/swaps";

/// The container of the site keeps running.
pub const RUNTIME: &str = r#"if [ -S /run/docker.sock ]; then
    grep -q live-restore /etc/docker/daemon.json || sed -i 's/^{/&"live-restore": true,/' /etc/docker/daemon.json; systemctl reload docker
    until docker info | grep 'Live Restore.*true'; do :; done; systemctl stop docker.socket docker
else systemctl stop containerd; fi"#;

/// A record in the middle of the write-ahead log.
pub const LOG: &str = "cd /var/lib/etcd; rm -rf member-before-*; printf %0200d 7 | dd of=$(ls member/wal/*.wal | tail -n 1) bs=1 seek=100 conv=notrunc";
