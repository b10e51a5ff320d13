#!/usr/bin/env bash
# The tests of `make test-kernels`. Runs in another kernel.
#
#   tests.sh SHARED CNI_PURGE BED NAME...     three test programs; NAME is a function below, or a test of SHARED with hosts
#
# Prints the exit code of each test: `result NAME 0`.
set -uo pipefail

ipvs() {
	modprobe ip_vs
	ipvsadm --add-service --tcp-service 10.96.0.1:443 --scheduler rr
	ipvsadm --list --numeric | grep -F 10.96.0.1:443
}

tunl0() {
	# This link comes with the module.
	modprobe ipip
	ip link set tunl0 up
	ip link show tunl0 | grep link/ipip
}

wireguard() { ip link add wireguard.cali type wireguard && ip link set wireguard.cali up; }
geneve() { ip link add geneve0 type geneve id 1 remote 192.0.2.1 && ip link set geneve0 up; }

netem() {
	tc qdisc add dev lo root netem delay 100ms
	# Nothing listens on this port, so that a refusal returns. Both packets are late.
	local before=${EPOCHREALTIME/./}
	(: </dev/tcp/127.0.0.1/1) 2>/dev/null || true
	[ $((${EPOCHREALTIME/./} - before)) -ge 200000 ]
}

# Removes what Calico leaves with these links, beside kube-proxy with ip_vs.
calico() {
	"$cni_purge" --exact act::node::tests::calico::calico_with_ipip_leaves_nothing --nocapture 2>&1 | tee /run/calico
	# A test also passes if its name is unknown, or if it is skipped. Only wireguard can be missing.
	grep -q ' 1 passed' /run/calico
	[ -z "$(grep skipped /run/calico | grep -v ' lacks wireguard$')" ]
}

# This kernel has only cgroup v2.
kubelet() {
	"$bed" kubelet:: --nocapture 2>&1 | tee /run/kubelet
	grep -q ' 1 passed' /run/kubelet
	! grep skipped /run/kubelet
}

# Each test creates a link to its hosts (tests/testbed/hosts). Packets to them arrive late, and some get lost.
slow_down_hosts() {
	ip -oneline monitor link | while read -r _ name _; do
		[[ -e /run/slow-down && $name == upkeep-hosts* ]] &&
			tc qdisc replace dev "${name%%[@:]*}" root netem delay 100ms loss 2% && touch /run/slow
	done
}

with_slow_hosts() {
	rm -f /run/slow
	touch /run/slow-down
	trap 'rm /run/slow-down' EXIT
	"$shared" --exact "$1" --nocapture
	# A test also passes if it cannot start hosts, or if its name is unknown.
	[ -e /run/slow ]
}

shared=$1
cni_purge=$2
bed=$3
slow_down_hosts &
for name in "${@:4}"; do
	(
		set -e # This has no effect in conditions.
		if declare -F "$name" >/dev/null; then "$name"; else with_slow_hosts "$name"; fi
	)
	printf '\nresult %s %s\n' "$name" $?
done
