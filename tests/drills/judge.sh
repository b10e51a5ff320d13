#!/usr/bin/env bash
# Says whether a cluster works, with kubectl, etcdctl, curl and busybox only. It runs in the outer namespaces of bed.sh.
#
#   judge.sh SECONDS CHECKS [WITHOUT...]
#
# It repeats each check until it holds, or the time is over. WITHOUT names what an operation was meant to take away: a node, or
# `network`. A failure begins with the name of its check.
#
# `starts` is a quick form of the checks up to `pods`. It leaves the pods that do not start, as a user would see them.
#
# `network` runs the checks of traffic at once, between pods that stay, and prints those that fail. `new-network` uses new pods.
#
# Four names record what the checks compare with: `remember` once for a cluster, `hosts` after a drill has set them up in another
# way, `begin` before each drill, and `mark` just before a fault.
# The records are in $BED/judge, which no host can change.
set -uo pipefail

# shellcheck source=/dev/null
. "$BED/settings"
seconds=$1 checks=$2 without=" ${*:3} " run=judge-$RANDOM
every_check='etcd api objects nodes workloads services keys foreign pods traffic running nodeports outside apiservice kubelets'
[ "$checks" != all ] || checks=$every_check
before=$BED/judge
nodes=() voters=()
for name in $HOSTS; do
	[[ $without != *" $name "* ]] || continue
	nodes+=("$name")
	[[ $name != cp* ]] || voters+=("$name")
done

host() { "$(dirname "$0")/../testbed/kubeadm/host.sh" exec "$@"; }
kubectl() { timeout 20 "$IMAGE/root/usr/bin/kubectl" --kubeconfig "$BED/admin.kubeconfig" --cache-dir "$BED/cache" -n judge "$@"; }
same() { [ "$2" = "$3" ] || { echo "$1: '$2' instead of '$3'" && false; }; }

# shellcheck source=judge/state.sh
. "$(dirname "$0")/judge/state.sh"
# shellcheck source=judge/traffic.sh
. "$(dirname "$0")/judge/traffic.sh"

api() {
	local name server
	for name in "${voters[@]}"; do
		server=(--server "https://10.77.0.1${name#cp}:6443" --request-timeout=4s)
		kubectl "${server[@]}" get --raw /readyz >/dev/null || return
		same "the markers on $name" "$(kubectl "${server[@]}" get configmap/marker secret/marker -o jsonpath='{.items[*].data.key}')" \
			"$(cat "$before/marker") $(base64 <"$before/marker")" || return
	done
}

# Kubespray names the member of cp1 etcd1, and k3s adds a random ending.
etcd() {
	local name etcdctl
	[ "$CLUSTER-$SHAPE" != k3s-single ] || return 0
	for name in "${voters[@]}"; do
		etcdctl=("$BIN/etcdctl" --endpoints "https://10.77.0.1${name#cp}:2379" --command-timeout=3s --cacert "$BED/ca.crt"
			--cert "$BED/healthcheck-client.crt" --key "$BED/healthcheck-client.key")
		"${etcdctl[@]}" endpoint health || return
		same "the voters on $name" "$("${etcdctl[@]}" member list |
			awk -F ', ' '{ print $2 == "started" && $6 == "false" ? $3 : "other" }' | sed 's/^etcd/cp/; s/-.*//' | sort | xargs)" "${voters[*]}" || return
	done
}

nodes() {
	local name states agents ready='.status.conditions[?(@.type=="Ready")].status'
	[[ $without != *" network "* ]] || return 0
	states=$(kubectl get nodes --no-headers) || return
	agents=$(kubectl get pods -A -l pod-template-generation,\!judge \
		-o jsonpath="{range .items[*]}{.spec.nodeName} {.metadata.name} {$ready}{'\n'}{end}") || return
	for name in "${nodes[@]}"; do
		same "node $name" "$(awk -v name="$name" '$1 == name { print $2 }' <<<"$states")" Ready &&
			same 'pods of DaemonSets that are not Ready' "$(grep "^$name " <<<"$agents" | grep -v ' True$')" '' || return
	done
}

# The pods of a node that is off are replaced only after minutes.
workloads() {
	local all
	[ -z "${without// /}" ] || return 0
	all=$(kubectl get deployments -A -o jsonpath='{range .items[*]}{.metadata.name} {.spec.replicas} {.status.readyReplicas}{"\n"}{end}') &&
		same 'Deployments that lack Ready pods' "$(awk '$2 > $3 + 0 { print $1 }' <<<"$all")" ''
}

hold() { # check, the latest second
	until "$1" >"$BED/judge.log" 2>&1; do
		[ $SECONDS -lt "$2" ] || { echo "$1: $(tail -n 5 "$BED/judge.log")" && exit 1; }
		sleep 1
	done
}

if [ "$checks" = starts ]; then
	for check in etcd api pods nodes; do hold $check "$seconds"; done
	kubectl delete daemonset,service -l judge >/dev/null
	exit
fi

# Prints the checks that fail.
network_faults() {
	local check
	for check; do
		{ "$check" >>"$BED/judge.log" 2>&1 || echo "$check"; } &
	done
	wait
}

if [[ $checks == *network ]]; then
	wanted=(traffic outside nodes workloads)
	[ "$checks" = new-network ] || run=judge-stays wanted=(traffic running nodeports outside apiservice)
	# A pod that starts before its agent is Ready has to wait for a second try.
	[ "$checks" = network ] || ! (hold nodes "$seconds" >/dev/null) || SECONDS=0
	until faults=pods && pods >"$BED/judge.log" 2>&1 && faults=$(network_faults "${wanted[@]}") && [ -z "$faults" ]; do
		[ $SECONDS -lt "$seconds" ] || { echo "$faults" && grep -v ^command "$BED/judge.log" >&2; exit 1; }
		sleep 0.5
	done
	[ "$checks" = network ] || kubectl delete daemonset,service -l 'judge,judge!=judge-stays' >/dev/null
	exit
fi

trap '[ -z "${has_pods:-}" ] || kubectl delete daemonset,service -l judge >/dev/null' EXIT
for check in $checks; do
	[[ " remember hosts begin mark $every_check " == *" $check "* ]] || { echo "unknown check $check; the checks are: $every_check" && exit 2; }
	if [[ " pods ${every_check#* pods } " == *" $check "* ]]; then
		[[ $without != *" network "* ]] || continue
		# The start of its pods does not count as the failure of another check.
		[[ $check == pods || ${has_pods:-} ]] || { hold pods 120 && SECONDS=0; }
	fi
	began=$SECONDS
	hold "$check" "$seconds"
	[ $((SECONDS - began)) -lt 5 ] || echo "$check held after $((SECONDS - began)) s" >&2
done
# The next drill must not find pods that are Terminating.
if [ "${has_pods:-}" ]; then
	kubectl delete daemonset,service -l judge >/dev/null && has_pods=''
	for _ in {1..40}; do [ "$(kubectl get pods -l judge=$run -o name)" ] && sleep 0.5 || exit 0; done
fi
