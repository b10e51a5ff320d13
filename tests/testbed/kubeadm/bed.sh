#!/usr/bin/env bash
# Runs a cluster created by the real kubeadm: three stacked control planes and an optional worker. The hosts are namespaces of
# this machine (host.sh). One more namespace is around them, for the operator. It has the bridge between the hosts, and all
# processes end with its first process.
#
#   bed.sh run [worker]     runs until the end of stdin (Ctrl-D). When the cluster is ready, it prints the ID of the first process
#                           in the outer namespaces, the folder of the cluster, its cgroup, and the image of its hosts
#   bed.sh run small        the same with one control plane and two workers
#
# Needs root, and the image of ../build.sh. OLD_ETCD can name the container image of etcd 3.5.
set -euo pipefail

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
in_cp1() { host exec cp1 "$@"; }

node_registration() { # name, number
	cat <<-YAML
		nodeRegistration:
		  name: $1
		  criSocket: unix:///run/containerd/containerd.sock
		  imagePullPolicy: Never
		  ignorePreflightErrors: [SystemVerification]
		  kubeletExtraArgs: [{name: node-ip, value: 10.77.0.$2}]
		${OLD_ETCD:+$patches}
	YAML
}

readonly patches='patches: {directory: /root/patches}'
readonly token=abcdef.0123456789abcdef
readonly certificate_key=0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef

init_config() {
	cat <<-YAML
		apiVersion: kubeadm.k8s.io/v1beta4
		kind: InitConfiguration
		bootstrapTokens: [{token: $token, ttl: 24h0m0s}]
		certificateKey: "$certificate_key"
		localAPIEndpoint: {advertiseAddress: 10.77.0.11, bindPort: 6443}
		$(node_registration cp1 11)
		---
		apiVersion: kubeadm.k8s.io/v1beta4
		kind: ClusterConfiguration
		kubernetesVersion: $(in_cp1 kubeadm version --output short)
		clusterName: upkeep
		controlPlaneEndpoint: 10.77.0.1:6443
		networking: {podSubnet: 10.88.0.0/16, serviceSubnet: 10.96.0.0/16}
		---
		apiVersion: kubelet.config.k8s.io/v1beta1
		kind: KubeletConfiguration
		failCgroupV1: false
		failSwapOn: false
		cgroupDriver: cgroupfs
		enforceNodeAllocatable: []
		localStorageCapacityIsolation: false
		---
		apiVersion: kubeproxy.config.k8s.io/v1alpha1
		kind: KubeProxyConfiguration
		mode: iptables
		# Only the first network namespace can write nf_conntrack_max.
		conntrack: {maxPerCore: 0}
	YAML
}

join_config() { # name, number
	cat <<-YAML
		apiVersion: kubeadm.k8s.io/v1beta4
		kind: JoinConfiguration
		discovery:
		  bootstrapToken: {apiServerEndpoint: "10.77.0.1:6443", token: $token, unsafeSkipCAVerification: true}
		$(node_registration "$1" "$2")
	YAML
	[[ $1 == w* ]] || cat <<-YAML
		controlPlane:
		  localAPIEndpoint: {advertiseAddress: 10.77.0.$2, bindPort: 6443}
		  certificateKey: "$certificate_key"
	YAML
}

boot() { # name
	host on "$1"
	for _ in {1..300}; do
		! host exec "$1" test -S /run/containerd/containerd.sock 2>/dev/null || return 0
		sleep 0.1
	done
	die "containerd of $1 did not start"
}

# kubeadm writes two flags that etcd 3.5 does not know.
use_old_etcd() { # host
	host exec "$1" ctr --namespace k8s.io images import - <"$OLD_ETCD" >/dev/null
	host exec "$1" sh -c 'mkdir /root/patches && cat >/root/patches/etcd+json.yaml' <<-YAML
		- {op: replace, path: /spec/containers/0/image, value: "localhost/etcd:3.5"}
		- {op: test, path: /spec/containers/0/command/5, value: --feature-gates=InitialCorruptCheck=true}
		- {op: replace, path: /spec/containers/0/command/5, value: --experimental-initial-corrupt-check=true}
		- {op: remove, path: /spec/containers/0/command/-1}
	YAML
}

kubeadm_on() { # host, command, further arguments; the configuration is on stdin
	local name=$1 log=$BED/logs/$1-kubeadm-$2.log
	host exec "$name" sh -c 'cat >/root/kubeadm.yaml'
	[ -z "${OLD_ETCD:-}" ] || use_old_etcd "$name"
	host exec "$name" kubeadm "${@:2}" --config /root/kubeadm.yaml >"$log" 2>&1 </dev/null || {
		tail -30 "$log" >&2
		die "kubeadm $2 failed on $name"
	}
}

form_cluster() { # [worker]
	local name number booting=() others="cp2 cp3 ${1:+w1}"
	[ "$1" != small ] || export others="w1 w2" SMALL=1
	for name in cp1 $others; do
		boot $name &
		booting+=($!)
	done
	for number in "${booting[@]}"; do wait "$number"; done
	say "kubeadm init"
	init_config | kubeadm_on cp1 init --upload-certs --skip-phases=addon/coredns
	in_cp1 cat /etc/kubernetes/admin.conf >"$BED/admin.kubeconfig"
	for number in 1 2 3; do
		sed "s|https://10.77.0.1:|https://10.77.0.1$number:|" "$BED/admin.kubeconfig" >"$BED/admin-cp$number.kubeconfig"
	done
	# One after another, because etcd accepts one new member at a time. The worker is last, so that its pod network is the last one.
	for name in $others; do
		say "kubeadm join on $name"
		number=1${name#cp}
		[[ $name != w* ]] || number=2${name#w}
		join_config $name "$number" | kubeadm_on $name join
	done
	kubectl=("$IMAGE/root/usr/bin/kubectl" --kubeconfig "$BED/admin.kubeconfig")
	"${kubectl[@]}" wait --for=condition=Ready --timeout=60s nodes --all >/dev/null
	"${kubectl[@]}" wait --for=condition=Ready --timeout=60s --namespace kube-system pods --all >/dev/null
}

# The first process of the outer namespaces. It becomes the parent of orphaned processes, and bash reaps them.
inside() {
	ip link set lo up
	ip link add br0 type bridge
	ip address add 10.77.0.1/24 dev br0
	ip link set br0 up
	[ ! -e /proc/sys/net/bridge/bridge-nf-call-iptables ] || echo 0 >/proc/sys/net/bridge/bridge-nf-call-iptables
	chroot "$IMAGE/root" /usr/sbin/haproxy -db -f /etc/haproxy/testbed.cfg >"$BED/logs/haproxy.log" 2>&1 &
	: >"$BED/inside"
	trap : CHLD
	while :; do
		sleep 3600 &
		wait $! || true
	done
}

run() { # [worker]
	local bed all pid
	[ "$(id -u)" -eq 0 ] || die "the kubeadm cluster needs root"
	bed=$(cd "$here/../../.." && pwd)/target/testbed
	IMAGE=$(readlink -e "$bed/kubeadm-host") || die "the image of the hosts is missing: run 'tests/testbed/build.sh kubeadm' first"
	all=$(realpath "$bed")/kubeadm
	mkdir -p "$all"
	remove_leftovers "$all"
	BED=$(mktemp -d "$all/XXXXXX")
	CGROUP=upkeep-kubeadm-$$
	export BED IMAGE CGROUP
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
	nsenter --target "$pid" --mount --net --pid -- "$here/bed.sh" form "${1:-}" </dev/null >"$BED/logs/form.log" 2>&1 &
	local forming=$! gone=
	while kill -0 $forming 2>/dev/null; do
		gone=0
		read -r -t 0.2 _ || gone=$?
		# A status above 128 is a timeout, and 1 is the end of stdin.
		[ $gone -ne 1 ] || exit 0
	done
	wait $forming || { cat "$BED/logs/form.log" >&2 && : >"$BED/keep" && die "cannot create the cluster; the logs are in $BED/logs"; }
	echo "ready $pid $BED $CGROUP $IMAGE"
	while read -r _; do :; done
}

take_down() {
	pkill -KILL -P $unshare || true
	wait $unshare 2>/dev/null || true
	remove_cgroups "$CGROUP"
	if [ -e "$BED/keep" ]; then rm -rf "$BED/hosts"; else rm -rf "$BED"; fi
}

case ${1:-} in
run) run "${2:-}" ;;
inside) inside ;;
form) form_cluster "${2:-}" ;;
*) die "usage: bed.sh run [worker]" ;;
esac
