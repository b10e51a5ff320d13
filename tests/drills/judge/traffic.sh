# The checks of judge.sh that need a new pod on each node.

# So many connections in a row have to work. A lost SYN only delays one, so the counter of its repeats must not move either.
readonly rounds=8

# A DaemonSet also needs the controller manager and the scheduler.
start_pods() {
	kubectl apply --server-side --validate=false -f - >/dev/null <<-YAML
		apiVersion: v1
		kind: Service
		metadata: {name: $run, labels: {judge: $run}}
		spec: {type: NodePort, selector: {judge: $run}, ports: [{port: 80}]}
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
	[ "${has_pods:-}" ] || start_pods || return
	has_pods=yes
	new_pods=$(kubectl get pods -l judge=$run --field-selector=status.phase=Running \
		-o jsonpath='{range .items[*]}{.spec.nodeName} {.metadata.name} {.status.podIP} {.status.hostIP}{"\n"}{end}' | sort)
	same 'nodes with a new pod' "$(column 1)" "${nodes[*]}"
}

column() { cut -d ' ' -f "$1" <<<"$new_pods" | xargs; }

from_each_pod() { # rounds, a command with $to, the words for $to
	local node name job jobs=() status=0
	while read -r node name _; do
		kubectl exec "$name" -- sh -c '
			repeats() { awk "/^TcpExt/ { if (at) print \$at; for (i = 1; i <= NF; i++) if (\$i == \"TCPSynRetrans\") at = i }" /proc/net/netstat; }
			first=$(repeats)
			for _ in $(seq "$1"); do
				for to in $3; do eval "timeout 3 $2" >/dev/null 2>&1 || { echo "a pod on $0 gets no answer from $to" && exit 1; }; done
			done
			[ "$first" -eq "$(repeats)" ] || { echo "a pod on $0 has lost SYNs" && exit 1; }' "$node" "$@" &
		jobs+=($!)
	done <<<"$new_pods"
	for job in "${jobs[@]}"; do wait "$job" || status=1; done
	# A pod can have got another address.
	[ $status = 0 ] || pods
	return $status
}

readonly fetch='wget -qO- $to | grep -qx 2000'
# The first repeat of a SYN comes after a second.
readonly curl=(curl -qfsS --noproxy '*' --fail-early --connect-timeout 0.9 --max-time 3)

traffic() { from_each_pod $rounds "$fetch" "$(column 3) $run.judge.svc.cluster.local."; }

# The pods that ran before. A policy can deny a ping.
running() {
	local guarded all node namespace address own is_deleted addresses=''
	guarded=$(kubectl get networkpolicies.networking.k8s.io -A -o jsonpath='{.items[*].metadata.namespace}') || return
	all=$(kubectl get pods -A -l \!judge --field-selector=status.phase=Running -o jsonpath='{range .items[*]}{.spec.nodeName} '\
'{.metadata.namespace} {.status.podIP} {.status.hostIP} {.metadata.deletionTimestamp}{"\n"}{end}') || return
	while read -r node namespace address own is_deleted; do
		[[ $without == *" $node "* || " $guarded " == *" $namespace "* || $address == "$own" || $is_deleted ]] || addresses+=" $address"
	done <<<"$all"
	from_each_pod 2 'ping -c 1 $to' "$addresses"
}

nodeports() {
	local port
	port=$(kubectl get service $run -o jsonpath='{.spec.ports[0].nodePort}') &&
		"${curl[@]}" "http://{$(column 4 | tr ' ' ,)}:$port/?[1-$rounds]" >/dev/null
}

outside() {
	local name
	from_each_pod $rounds "$fetch" outside.test. || return
	for name in "${nodes[@]}"; do host "$name" "${curl[@]}" "http://outside.test/?[1-$((rounds * 4))]" >/dev/null || return; done
}

apiservice() { from_each_pod $rounds 'nc $to 443 -e true' 10.96.0.1; }

kubelets() { from_each_pod $rounds 'nc $to 10250 -e true' "$(column 4)"; }
