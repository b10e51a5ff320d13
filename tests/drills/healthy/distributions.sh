# What Ubuntu, RHEL and small images set up, with Debian's packages of the same programs; and busy nodes.

# kube-proxy has iptables 1.8.9, whose ports this one does not print.
old_iptables() {
	install_packages old-iptables "${all[@]}"
	on w1 <<<'iptables-save -t nat | grep -e "^-A KUBE-SERVICES -d 10.96.0.1/" | grep -qv -e --dport'
}
undo_old_iptables() { install_packages iptables "${all[@]}"; }

# As kubeadm sets up a node with it. The other nodes have none.
resolved() {
	install_packages systemd-resolved w1
	on w1 <<-'SH'
		printf '[Resolve]\nDNS=10.77.0.1\nLLMNR=no\n' | install -Dm 644 /dev/stdin /etc/systemd/resolved.conf.d/site.conf
		systemctl unmask systemd-resolved
		systemctl enable systemd-resolved
		systemctl restart systemd-resolved
		ln -sf ../run/systemd/resolve/stub-resolv.conf /etc/resolv.conf
		grep -q 127.0.0.53 /etc/resolv.conf
		sed -i '/^resolvConf/d; $a resolvConf: /run/systemd/resolve/resolv.conf' /var/lib/kubelet/config.yaml
		systemctl restart kubelet
	SH
}

# As netplan sets it up for a static address.
networkd() {
	on w1 <<-'SH'
		printf '%s\n' '[Match]' Name=eth0 '[Network]' "Address=$ADDRESS/24" Gateway=10.77.0.1 KeepConfiguration=yes >/etc/systemd/network/10-eth0.network
		systemctl unmask systemd-networkd
		systemctl start systemd-networkd
	SH
}
undo_networkd() { on w1 <<<'systemctl stop systemd-networkd.socket systemd-networkd && systemctl mask systemd-networkd'; }

# With the settings of Calico's manual.
network_manager() {
	on w1 <<-'SH'
		printf '[main]\ndns=none\nno-auto-default=*\n[keyfile]\nunmanaged-devices=interface-name:cali*;interface-name:tunl*\n' |
			install -Dm 644 /dev/stdin /etc/NetworkManager/conf.d/calico.conf
	SH
	install_packages network-manager w1
	on w1 <<<'systemctl enable --now NetworkManager && nmcli device'
}
undo_network_manager() { on w1 <<<'systemctl disable --now NetworkManager NetworkManager-wait-online'; }

# The ports that the manuals of Kubernetes and Calico list. Its settings of the kernel stay out.
ufw() {
	install_packages ufw "${all[@]}"
	on "${all[@]}" <<-'SH'
		sed -i 's/^IPT_SYSCTL=.*/IPT_SYSCTL=/; s/^IPT_MODULES=.*/IPT_MODULES=/; s/^IPV6=.*/IPV6=no/' /etc/default/ufw
		ufw logging off
		ufw allow proto tcp to any port 22,179,2379:2380,6443,10250,30000:32767
		ufw default allow routed
		ufw --force enable
		ufw status | grep -q 'Status: active'
	SH
}
undo_ufw() { on "${all[@]}" <<<'ufw disable && /lib/ufw/ufw-init force-stop && systemctl disable ufw'; }

firewalld() {
	on "${all[@]}" <<-'SH'
		firewall-offline-cmd --zone=trusted --add-source=10.77.0.0/24 --add-source=10.88.0.0/16
		systemctl enable --now firewalld
	SH
}
undo_firewalld() { on "${all[@]}" <<<'systemctl disable --now firewalld'; }

no_ss() { on "${all[@]}" <<<'mv /usr/bin/ss /root/'; }
undo_no_ss() { on "${all[@]}" <<<'mv /root/ss /usr/bin/'; }

# Version 1 cannot open the state of version 2, so it gets a new folder and the same images.
containerd_1() {
	local node=${workers[-1]}
	copy_packages "$node" containerd
	on "$node" <<-'SH'
		ctr -n k8s.io images export /root/images.tar $(ctr -n k8s.io images list -q | grep -v sha256:)
		systemctl disable kubelet
		dpkg -x /root/containerd/*.deb /root/containerd
		install -t /usr/bin /root/containerd/usr/bin/{containerd,containerd-shim-runc-v2,ctr}
		pause=$(sed -n 's/.*sandbox = "\(.*\)"/\1/p' /etc/containerd/config.toml)
		containerd config default | sed "s|^root = .*|root = \"/var/lib/containerd/1\"|; s|sandbox_image = .*|sandbox_image = \"$pause\"|
			s/\(SystemdCgroup\|disable_apparmor\|restrict_oom_score_adj\) = false/\1 = true/" >/root/config.toml
		mv /root/config.toml /etc/containerd/
		sync -f /
	SH
	power off "$node"
	power on "$node"
	eventually host "$node" test -s /run/site.pid
	on "$node" <<<'ctr -n k8s.io images import /root/images.tar && systemctl enable --now kubelet'
	eventually sh -c "'$IMAGE/root/usr/bin/kubectl' --kubeconfig '$BED/admin.kubeconfig' get node $node -o wide | grep containerd://1"
}

limit_cpu() { # node, microseconds in each tenth of a second; -1 for no limit
	if [ -e /sys/fs/cgroup/cgroup.controllers ]; then
		echo "${2/-1/max} 100000" >"/sys/fs/cgroup/$CGROUP/$1/cpu.max"
	else
		echo "$2" >"/sys/fs/cgroup/cpu/$CGROUP/$1/cpu.cfs_quota_us"
	fi
}

# A twentieth of a core, besides the tenth for its daemons. With less, calico-node fails its probe, which is not harmless.
slow_worker() { limit_cpu w1 15000; }
undo_slow_worker() { limit_cpu w1 -1; }

# A twentieth of a core for all logins together.
slow_logins() { on cp1 <<<'systemctl set-property --runtime ssh CPUQuota=5%'; }
undo_slow_logins() { on cp1 <<<'systemctl set-property --runtime ssh CPUQuota='; }
