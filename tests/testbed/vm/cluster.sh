# The part of kubeadm/bed.sh for the shape `vm`. The stored settings of the cluster are those of the virtual machine.

# It only answers, and lacks the right to set the clock.
serve_time() {
	LD_LIBRARY_PATH=$BIN/vm/chrony/usr/lib/x86_64-linux-gnu setsid setpriv --bounding-set=-sys_time -- \
		"$BIN/vm/chrony/usr/sbin/chronyd" -x -d -u root 'local stratum 8' allow 'cmdport 0' 'bindcmdaddress /' \
		"pidfile $BED/chrony.pid" >"$BED/logs/chrony.log" 2>&1 &
}

# Swap stops the kubelet, a lack of memory evicts pods, and kube-proxy uses IPVS. The kubelet evicts nothing unless it
# measures its disk.
with_real_kernel() {
	sed '/^failSwapOn/d; /^localStorageCapacityIsolation/d
		s/^evictionHard: {/evictionPressureTransitionPeriod: 2m\n&memory.available: 350Mi, /
		s/^mode: iptables/mode: ipvs/; /^conntrack:/d'
}

# cp1 shares the kernel of this machine, so it gets a second kube-proxy with iptables.
own_proxy_for_cp1() {
	local manifests on_node='{"spec": {"template": {"spec": {"nodeSelector": {"kubernetes.io/hostname": "NODE"}}}}}'
	manifests=$(kubectl -n kube-system get configmap/kube-proxy daemonset/kube-proxy -o yaml)
	kubectl -n kube-system patch daemonset kube-proxy -p "${on_node/NODE/w1}"
	sed -E 's/^    name: kube-proxy$/&-cp1/; /- configMap:/,/name:/s/name: kube-proxy$/&-cp1/
		s/mode: ipvs/mode: iptables/; s/maxPerCore: null/maxPerCore: 0/
		s|kubernetes.io/os: linux|kubernetes.io/hostname: cp1|; /^ *(uid|resourceVersion):/d' <<<"$manifests" | kubectl create -f -
}

form_vm() {
	local name
	serve_time
	for name in $HOSTS; do host exec "$name" ctr -n k8s.io images import - <"$BIN/flannel_nft.tar"; done
	host exec cp1 sh -c 'echo KUBELET_EXTRA_ARGS=--fail-swap-on=false --local-storage-capacity-isolation=false >/etc/default/kubelet'
	say "kubeadm init"
	init_config | with_real_kernel | kubeadm_on cp1 init --skip-phases=addon/coredns
	host exec cp1 cat /etc/kubernetes/admin.conf >"$BED/admin.kubeconfig"
	own_proxy_for_cp1
	kubectl taint node cp1 node-role.kubernetes.io/control-plane-
	# Flannel needs br_netfilter, and much less of the emulated processor than Calico. With its limit of a tenth
	# of that processor, its start would take minutes.
	sed 's|image: docker.io/.*|image: localhost/flannel_nft:1|; s/10.244/10.88/; /limits:/,+2d' \
		"$(dirname "$(readlink -e "$BIN/flanneld")")/kube-flannel.yml" >"$BED/network.yaml"
	cp "$here/networks/dns.yaml" "$BED/"
	kubectl create -f "$BED/network.yaml" -f "$BED/dns.yaml"
	kubectl -n kube-system rollout status --timeout=2m deployment/coredns
	say "kubeadm join on w1"
	join_config w1 | kubeadm_on w1 join
	kubectl wait --for=create --timeout=3m node/w1
	kubectl wait --for=condition=Ready --timeout=3m node/w1
	until host exec w1 ipvsadm -Sn | grep -q 10.96.0.10; do sleep 1; done
}
