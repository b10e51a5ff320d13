#!/usr/bin/env bash
# Runs a cluster of the real kubeadm or k3s. The hosts are namespaces of this machine (host.sh). One more namespace is around
# them, for the operator. It has the bridge between the hosts, and all processes end with its first process.
#
#   bed.sh run new|old three|single|bare
#   bed.sh run k3s three|single
#   bed.sh run new vm
#
# It runs until the end of stdin (Ctrl-D). When the cluster is ready, it prints the ID of the first process in the outer
# namespaces, and the folder of the cluster. Needs root, and `../build.sh new`, `old` or `k3s`.
#
#   three    cp1, cp2, cp3 behind a load balancer, and w1
#   single   cp1, w1, w2
#   bare     the same, with plain bridges in place of Calico or Flannel, and without DNS
#   vm       cp1, and w1 as a virtual machine, with Flannel and IPVS; needs `../build.sh vm`
set -euo pipefail
shopt -s extglob

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
say() { printf 'testbed: %s\n' "$*" >&2; }
die() {
	printf 'testbed: error: %s\n' "$1" >&2
	exit 1
}

remove_cgroups() { # name; keeps cgroups that still have processes
	local hierarchy
	for hierarchy in /sys/fs/cgroup/ /sys/fs/cgroup/*/; do
		[ ! -d "$hierarchy$1" ] || find "$hierarchy$1" -depth -type d -exec rmdir {} \; 2>/dev/null || true
	done
}

# Deletes folders and empty cgroups of killed runs. The logs of failed tests stay for a week.
remove_leftovers() { # folder of all runs
	local lock name
	for lock in "$1"/*/lock; do
		[ -e "$lock" ] && flock -n "$lock" true || continue
		if [ -n "$(find "${lock%/*}/keep" -mtime -7 2>/dev/null)" ]; then rm -rf "${lock%/*}/hosts"; else rm -rf "${lock%/*}"; fi
	done
	for name in /sys/fs/cgroup/{,memory/}upkeep-kubeadm-*; do
		[ ! -d "$name" ] || [ -d "/proc/${name##*-}" ] || remove_cgroups "${name##*/}"
	done
}

host() { "$here/host.sh" "$@"; }
kubectl() { "$IMAGE/root/usr/bin/kubectl" --kubeconfig "$BED/admin.kubeconfig" --cache-dir "$BED/cache" "$@"; }
address() { if [[ $1 == w* ]]; then echo "10.77.0.2${1#w}"; else echo "10.77.0.1${1#cp}"; fi; }
by_age() { if [ "$CLUSTER" = new ]; then echo "$1"; else echo "$2"; fi; }

node_registration() { # name
	cat <<-YAML
		nodeRegistration:
		  imagePullPolicy: Never
		  ignorePreflightErrors: [SystemVerification]
		  kubeletExtraArgs: $(by_age "[{name: node-ip, value: $(address "$1")}]" "{node-ip: $(address "$1")}")
	YAML
}

readonly token=abcdef.0123456789abcdef
readonly certificate_key=0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef

init_config() {
	cat <<-YAML
		apiVersion: kubeadm.k8s.io/$(by_age v1beta4 v1beta3)
		kind: InitConfiguration
		bootstrapTokens: [{token: $token, ttl: 24h0m0s}]
		certificateKey: "$certificate_key"
		localAPIEndpoint: {advertiseAddress: 10.77.0.11, bindPort: 6443}
		$(node_registration cp1)
		---
		apiVersion: kubeadm.k8s.io/$(by_age v1beta4 v1beta3)
		kind: ClusterConfiguration
		kubernetesVersion: $(cat "$IMAGE/version")
		clusterName: upkeep
		controlPlaneEndpoint: "$ENDPOINT"
		networking: {podSubnet: $(by_age 10.88.0.0/16 10.244.0.0/16), serviceSubnet: 10.96.0.0/16}
		---
		apiVersion: kubelet.config.k8s.io/v1beta1
		kind: KubeletConfiguration
		$(by_age 'failCgroupV1: false' '')
		failSwapOn: false
		cgroupDriver: $(by_age systemd cgroupfs)
		enforceNodeAllocatable: []
		$(by_age 'localStorageCapacityIsolation: false' 'featureGates: {LocalStorageCapacityIsolation: false}')
		# The disk is that of this machine, and no image can be pulled again.
		imageGCHighThresholdPercent: 100
		evictionHard: {nodefs.available: "0%", imagefs.available: "0%"}
		---
		apiVersion: kubeproxy.config.k8s.io/v1alpha1
		kind: KubeProxyConfiguration
		mode: iptables
		# Only the first network namespace can write nf_conntrack_max.
		conntrack: {maxPerCore: 0}
	YAML
}

join_config() { # name
	cat <<-YAML
		apiVersion: kubeadm.k8s.io/$(by_age v1beta4 v1beta3)
		kind: JoinConfiguration
		discovery:
		  bootstrapToken: {apiServerEndpoint: "${ENDPOINT:-10.77.0.11:6443}", token: $token, unsafeSkipCAVerification: true}
		$(node_registration "$1")
	YAML
	[[ $1 == w* ]] || cat <<-YAML
		controlPlane:
		  localAPIEndpoint: {advertiseAddress: $(address "$1"), bindPort: 6443}
		  certificateKey: "$certificate_key"
	YAML
}

boot() { # name
	host on "$1"
	for _ in {1..900}; do
		! host exec "$1" test -s /run/site.pid 2>/dev/null || return 0
		sleep 0.1
	done
	die "the container runtime of $1 did not start"
}

# Once for each image. Docker changes the firewall, so it runs only in a host.
load_images() {
	local file
	boot w2
	for file in "$IMAGE"/images/*; do host exec w2 docker load <"$file"; done
	host exec w2 sh -c 'docker rm -f site && docker image prune -f'
	host off w2
	mv "$BED/hosts/w2/docker" "$IMAGE/docker"
	rm -rf "$IMAGE/images" "$BED"/{hosts,logs}/w2
}

kubeadm_on() { # host, command, further arguments; the configuration is on stdin
	local name=$1 log=$BED/logs/$1-kubeadm-$2.log
	host exec "$name" sh -c 'cat >/root/kubeadm.yaml'
	host exec "$name" kubeadm "${@:2}" --config /root/kubeadm.yaml >"$log" 2>&1 </dev/null || {
		tail -30 "$log" >&2
		die "kubeadm $2 failed on $name"
	}
}

# Prints the stock manifest of the pod network, with the image of the test bed. Its BIRD cannot do IPIP.
manifest() {
	sed "s|image: docker.io/.*|image: localhost/$(by_age calico flannel):1|; /CALICO_IPV4POOL_IPIP/{n;s/Always/Never/}" \
		"$(dirname "$(readlink -e "$BIN/$(by_age calico flanneld)")")"/*.y*ml
}

# A bridge on each host, and routes to the others, until the next boot.
bridges() { # name of the configuration, the first two numbers of its addresses
	local name other number
	for name in $HOSTS; do
		number=0
		for other in $HOSTS; do
			if [ "$other" != "$name" ]; then
				host exec "$name" ip route add "$2.$number.0/24" via "$(address "$other")"
			else
				host exec "$name" tee "/etc/cni/net.d/$1.conflist" <<-JSON
					{"cniVersion": "$(by_age 1.0.0 0.4.0)", "name": "testbed", "plugins": [
					  {"type": "bridge", "bridge": "$(by_age cni0 pods0)", "isGateway": true, "ipMasq": true, "hairpinMode": true, "ipam": {
					    "type": "host-local", "ranges": [[{"subnet": "$2.$number.0/24"}]], "routes": [{"dst": "0.0.0.0/0"}]}},
					  {"type": "portmap", "capabilities": {"portMappings": true}}]}
				JSON
			fi
			number=$((number + 1))
		done
	done
}

form_cluster() {
	local name number booting=()
	[ ! -d "$IMAGE/images" ] || load_images
	for name in $HOSTS; do
		boot "$name" &
		booting+=($!)
	done
	for number in "${booting[@]}"; do wait "$number"; done
	if [ "$CLUSTER" = k3s ]; then
		# shellcheck source=../k3s/cluster.sh
		. "$here/../k3s/cluster.sh"
		form_k3s
	elif [ "$SHAPE" = vm ]; then
		# shellcheck source=../vm/cluster.sh
		. "$here/../vm/cluster.sh"
		form_vm
	else
		form_kubeadm
	fi
	kubectl wait --for=condition=Ready --timeout=3m nodes --all
	kubectl wait --for=condition=Ready --timeout=3m --all-namespaces pods --all
}

form_kubeadm() {
	local name
	[ "$SHAPE" != bare ] || bridges 10-testbed "$(by_age 10.88 10.244)"
	say "kubeadm init"
	init_config | kubeadm_on cp1 init --upload-certs --skip-phases=addon/coredns
	host exec cp1 cat /etc/kubernetes/admin.conf >"$BED/admin.kubeconfig"
	manifest >"$BED/network.yaml"
	cp "$here/networks/dns.yaml" "$BED/"
	[ "$SHAPE" = three ] || kubectl taint node cp1 "node-role.kubernetes.io/$(by_age control-plane master)-"
	[ "$SHAPE" = bare ] || kubectl create -f "$BED/network.yaml" -f "$BED/dns.yaml"
	# One after another: etcd accepts one new member at a time, and nodes get their pod networks in this order.
	for name in ${HOSTS#cp1}; do
		say "kubeadm join on $name"
		join_config "$name" | kubeadm_on "$name" join
	done
}

# The first process of the outer namespaces. It becomes the parent of orphaned processes, and bash reaps them.
inside() {
	ip link set lo up
	ip link add br0 type bridge
	ip address add 10.77.0.1/24 dev br0
	ip link set br0 up
	[ ! -e /proc/sys/net/bridge/bridge-nf-call-iptables ] || echo 0 >/proc/sys/net/bridge/bridge-nf-call-iptables
	# k3s answers nothing else to an anonymous client.
	READY=$([ "$CLUSTER" = k3s ] && echo /ping || echo /readyz) \
		chroot "$IMAGE/root" /usr/sbin/haproxy -db -f /etc/haproxy/testbed.cfg >"$BED/logs/haproxy.log" 2>&1 &
	# The world outside of the cluster: a name server, and the web server outside.test behind the default route.
	ip address add 192.0.2.80/32 dev lo
	"$BIN/coredns" -conf "$here/files/Corefile" >"$BED/logs/dns.log" 2>&1 &
	seq 2000 | install -D /dev/stdin "$BED/outside/index.html"
	"$IMAGE/root/usr/bin/busybox" httpd -f -p 192.0.2.80:80 -h "$BED/outside" &
	: >"$BED/inside"
	trap : CHLD
	while :; do
		sleep 3600 &
		wait $! || true
	done
}

run() { # cluster, shape
	local bed all pid
	[ "$(id -u)" -eq 0 ] || die "the kubeadm cluster needs root"
	bed=$(cd "$here/../../.." && pwd)/target/testbed
	export CLUSTER=$1 SHAPE=$2 BIN=${TESTBED_BIN:-$bed/bin-newest} HOSTS='cp1 w1 w2' ENDPOINT=
	[ "$SHAPE" != three ] || HOSTS='cp1 cp2 cp3 w1' ENDPOINT=10.77.0.1:6443
	[ "$SHAPE" != vm ] || HOSTS='cp1 w1'
	[[ $SHAPE != vm || -d $BIN/vm ]] || die "the disk of the virtual machine is missing: run 'tests/testbed/build.sh vm' first"
	IMAGE=$(readlink -e "$BIN/host-$1") || die "the image of the hosts is missing: run 'tests/testbed/build.sh $1' first"
	all=$(realpath "$bed")/kubeadm
	mkdir -p "$all"
	remove_leftovers "$all"
	BED=$(mktemp -d "$all/XXXXXX")
	CGROUP=upkeep-kubeadm-$$
	export BED IMAGE CGROUP
	declare -p CLUSTER SHAPE BIN HOSTS ENDPOINT IMAGE CGROUP >"$BED/settings"
	mkdir "$BED/logs" "$BED/hosts"
	exec 8>"$BED/lock"
	flock 8
	# The systemd and kubelets of several hosts exceed the default. This limit applies to the whole machine.
	[ "$(cat /proc/sys/fs/inotify/max_user_instances)" -ge 2048 ] || echo 2048 >/proc/sys/fs/inotify/max_user_instances

	trap '' INT TERM HUP
	setpriv --pdeathsig KILL -- unshare --mount --net --pid --mount-proc --fork --kill-child \
		"$here/bed.sh" inside </dev/null >"$BED/logs/bed.log" 2>&1 &
	unshare=$!
	trap take_down EXIT
	while [ ! -e "$BED/inside" ]; do
		kill -0 $unshare 2>/dev/null || { cat "$BED/logs/bed.log" >&2 && die "cannot create the namespaces"; }
		sleep 0.05
	done
	pid=$(pgrep -P $unshare)
	# The test can end while this waits for the cluster.
	nsenter --target "$pid" --mount --net --pid -- "$here/bed.sh" form </dev/null >"$BED/logs/form.log" 2>&1 &
	local forming=$! gone=
	while kill -0 $forming 2>/dev/null; do
		gone=0
		read -r -t 0.2 _ || gone=$?
		# A status above 128 is a timeout, and 1 is the end of stdin.
		[ $gone -ne 1 ] || exit 0
	done
	wait $forming || { cat "$BED/logs/form.log" >&2 && : >"$BED/keep" && die "cannot create the cluster; the logs are in $BED/logs"; }
	echo "ready $pid $BED"
	while read -r _; do :; done
}

take_down() {
	pkill -KILL -P $unshare || true
	wait $unshare 2>/dev/null || true
	remove_cgroups "$CGROUP"
	if [ -e "$BED/keep" ]; then rm -rf "$BED/hosts"; else rm -rf "$BED"; fi
}

case $* in
'run '@(new|old)' '@(three|single|bare) | 'run k3s '@(three|single) | 'run new vm') run "$2" "$3" ;;
inside) inside ;;
form) form_cluster ;;
'bridges '*) . "$BED/settings" && "$@" ;;
*) die "usage: bed.sh run new|old|k3s three|single|bare|vm" ;;
esac
