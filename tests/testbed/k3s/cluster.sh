# The part of kubeadm/bed.sh that creates a cluster of k3s. One server has SQLite, and three have etcd.

k3s_config() { # name
	cat <<-YAML
		node-ip: $(address "$1")
		kubelet-arg:
		  - config=/etc/rancher/k3s/kubelet.yaml
		kube-proxy-arg:
		  - conntrack-max-per-core=0
	YAML
	[[ $1 == w* ]] || cat <<-YAML
		token: $k3s_token
		cluster-cidr: 10.42.0.0/16
		service-cidr: 10.96.0.0/16
		tls-san:
		  - 10.77.0.1
	YAML
	case $SHAPE-$1 in
	three-cp1) echo 'cluster-init: true' ;;
	three-cp?) echo 'server: https://10.77.0.11:6443' ;;
	esac
}

readonly k3s_token=0123456789abcdef

install_k3s() { # name
	local log=$BED/logs/$1-install.log words=(/opt/k3s/setup.sh server)
	[[ $1 != w* ]] || words=("K3S_URL=https://${ENDPOINT:-10.77.0.11:6443}" "K3S_TOKEN=$k3s_token" /opt/k3s/setup.sh agent)
	say "install.sh on $1"
	k3s_config "$1" | host exec "$1" install -Dm 600 /dev/stdin /etc/rancher/k3s/config.yaml
	host exec "$1" timeout 180 env "${words[@]}" >"$log" 2>&1 </dev/null || {
		tail -30 "$log" >&2
		die "install.sh failed on $1"
	}
}

form_k3s() {
	local name
	for name in $HOSTS; do install_k3s "$name"; done
	host exec cp1 sed "s|127.0.0.1:6443|${ENDPOINT:-10.77.0.11:6443}|" /etc/rancher/k3s/k3s.yaml >"$BED/admin.kubeconfig"
	cp "$here/networks/dns.yaml" "$BED/"
	kubectl create -f "$BED/dns.yaml"
	for name in $HOSTS; do kubectl wait --for=create --timeout=1m "node/$name"; done
}
