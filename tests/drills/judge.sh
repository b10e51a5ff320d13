#!/usr/bin/env bash
# Says whether a cluster works, with kubectl, etcdctl and busybox only. It runs in the outer namespaces of bed.sh.
#
#   judge.sh SECONDS CHECKS [WITHOUT...]
#
# It repeats each check until it holds, or the time is over. WITHOUT names what an operation was meant to take away: a node, or
# `network`. The check `remember` comes once, before all others.
set -uo pipefail

# shellcheck source=/dev/null
. "$BED/settings"
seconds=$1 checks=$2 without=" ${*:3} " run=judge-$RANDOM
nodes=() voters=()
for name in $HOSTS; do
	[[ $without != *" $name "* ]] || continue
	nodes+=("$name")
	[[ $name != cp* ]] || voters+=("$name")
done

host() { "$(dirname "$0")/../testbed/kubeadm/host.sh" exec "$@"; }
kubectl() { timeout 20 "$IMAGE/root/usr/bin/kubectl" --kubeconfig "$BED/admin.kubeconfig" --cache-dir "$BED/cache" -n judge "$@"; }
same() { [ "$2" = "$3" ] || { echo "$1: '$2' instead of '$3'" && false; }; }

remember() {
	host cp1 tar -cC /etc/kubernetes/pki/etcd ca.crt healthcheck-client.{crt,key} | tar -xC "$BED" &&
		kubectl create namespace judge && kubectl create configmap marker --from-literal=key=before &&
		kubectl create secret generic marker --from-literal=key=before
}

api() {
	local name server
	for name in "${voters[@]}"; do
		server=(--server "https://10.77.0.1${name#cp}:6443" --request-timeout=4s)
		kubectl "${server[@]}" get --raw /readyz >/dev/null || return
		same "the markers on $name" "$(kubectl "${server[@]}" get configmap/marker secret/marker -o jsonpath='{.items[*].data.key}')" \
			"before $(printf before | base64)" || return
	done
}

etcd() {
	local name etcdctl
	for name in "${voters[@]}"; do
		etcdctl=("$BIN/etcdctl" --endpoints "https://10.77.0.1${name#cp}:2379" --command-timeout=3s --cacert "$BED/ca.crt"
			--cert "$BED/healthcheck-client.crt" --key "$BED/healthcheck-client.key")
		"${etcdctl[@]}" endpoint health || return
		same "the voters on $name" "$("${etcdctl[@]}" member list |
			awk -F ', ' '{ print $2 == "started" && $6 == "false" ? $3 : "other" }' | sort | xargs)" "${voters[*]}" || return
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

# A DaemonSet also needs the controller manager and the scheduler.
start_pods() {
	kubectl apply --server-side --validate=false -f - >/dev/null <<-YAML
		apiVersion: v1
		kind: Service
		metadata: {name: $run, labels: {judge: $run}}
		spec: {selector: {judge: $run}, ports: [{port: 80}]}
		---
		apiVersion: apps/v1
		kind: DaemonSet
		metadata: {name: $run, labels: {judge: $run}}
		spec:
		  selector: {matchLabels: {judge: $run}}
		  template:
		    metadata: {labels: {judge: $run}}
		    spec:
		      tolerations: [{key: node-role.kubernetes.io/control-plane}, {key: node-role.kubernetes.io/master}]
		      affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [
		        {key: kubernetes.io/hostname, operator: In, values: [$(IFS=, && echo "${nodes[*]}")]}]}]}}}
		      containers: [{name: web, image: "localhost/coredns:1", command: [sh, -c, 'trap exit TERM; seq 2000 >index.html; httpd -f & wait']}]
	YAML
}

pods() {
	local pods name
	[[ $without != *" network "* ]] || return 0
	[ "${has_pods:-}" ] || start_pods || return
	has_pods=yes
	pods=$(kubectl get pods -l judge=$run --field-selector=status.phase=Running \
		-o jsonpath='{range .items[*]}{.spec.nodeName} {.metadata.name} {.status.podIP}{"\n"}{end}' | sort)
	same 'nodes with a new pod' "$(cut -d ' ' -f 1 <<<"$pods" | xargs)" "${nodes[*]}" || return
	while read -r _ name _; do
		# shellcheck disable=SC2016,SC2046 # The pod expands it, and each address is a word.
		kubectl exec "$name" -- sh -c 'for to; do timeout 2 wget -qO- $to | grep -qx 2000 || { echo "no answer from $to" && exit 1; }; done' \
			sh $(cut -d ' ' -f 3 <<<"$pods") $run.judge.svc.cluster.local. || return
	done <<<"$pods"
}

foreign() {
	local name
	for name in $HOSTS; do
		[[ $without == *" $name "* && ! -e $BED/hosts/$name/power ]] || host "$name" /opt/drill/site.sh check || return
	done
}

trap '[ -z "${has_pods:-}" ] || kubectl delete daemonset,service -l judge >/dev/null' EXIT
for check in $checks; do
	until "$check" >"$BED/judge.log" 2>&1; do
		[ $SECONDS -lt "$seconds" ] || { echo "$check: $(tail -n 5 "$BED/judge.log")" && exit 1; }
		sleep 1
	done
done
# The next drill must not find pods that are Terminating.
if [ "${has_pods:-}" ]; then
	kubectl delete daemonset,service -l judge >/dev/null && has_pods=''
	for _ in {1..40}; do [ "$(kubectl get pods -l judge=$run -o name)" ] && sleep 0.5 || exit 0; done
fi
