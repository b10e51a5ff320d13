# The checks of judge.sh that compare objects and hosts with their records.

hosts() {
	local name part
	for name in $HOSTS; do
		for part in site keys units; do "${part}_of" "$name" >"$before/$name.$part" || return; done
	done
}

client_of_etcd() {
	if [ "$CLUSTER" = k3s ]; then
		host cp1 tar -cC /var/lib/rancher/k3s/server/tls/etcd --transform 's/^server-//;s/^client/healthcheck-client/' \
			server-ca.crt client.{crt,key}
	else
		host cp1 tar -cC /etc/kubernetes/pki/etcd ca.crt healthcheck-client.{crt,key}
	fi
}

remember() {
	mkdir -p "$before"
	client_of_etcd | tar -xC "$BED" && hosts || return
	kubectl create namespace judge && kubectl create configmap marker && kubectl create secret generic marker || return
	# A policy without pods. Flannel, which drills install on a bare cluster, would ignore it.
	[ "$SHAPE" = bare ] || kubectl -n records create -f - <<-YAML || return
		apiVersion: v1
		kind: Namespace
		metadata: {name: records}
		---
		apiVersion: networking.k8s.io/v1
		kind: NetworkPolicy
		metadata: {name: closed}
		spec: {podSelector: {}}
	YAML
	begin
}

# A drill adds to `changes` the patterns of the objects that its operation is meant to change.
begin() { : >"$before/changes" && list_objects >"$before/objects" && mark; }

mark() {
	printf %s "$EPOCHREALTIME" >"$before/marker"
	kubectl patch configmap marker -p "data: {key: '$(cat "$before/marker")'}" &&
		kubectl patch secret marker -p "stringData: {key: '$(cat "$before/marker")'}"
}

# Each line has KIND/NAMESPACE/NAME and the content. Tokens expire, k3s lists its nodes, and a restart of pods loses nothing.
list_objects() {
	local kinds=namespaces,services,configmaps,secrets,serviceaccounts,pv,pvc,deployments,daemonsets,statefulsets,pdb
	kinds+=,networkpolicies.networking.k8s.io,roles,rolebindings,clusterroles,clusterrolebindings
	{
		kubectl get $kinds -A -o jsonpath='{range .items[*]}{.kind}/{.metadata.namespace}/{.metadata.name} {.spec}{.data}{.rules}{.subjects}{"\n"}{end}' &&
			kubectl get crds -o name
	} | sed -E '\,^(\w+/judge/(marker|judge-)|Secret/kube-system/(bootstrap-token-|kubeadm-certs)),d
		s/"jws-kubeconfig-[^,]*,//g; s/,"NodeHosts":"[^"]*"//; s|"annotations":\{"kubectl.kubernetes.io/restartedAt":"[^"]*"\},||'
}

lost() { grep -vxFf - "$before/$1"; } # the lines of a record that the input lacks

objects() {
	local now
	now=$(list_objects) || return
	same 'objects that were deleted or changed' "$(lost objects <<<"$now" | cut -d ' ' -f 1 | grep -vEf "$before/changes" | xargs)" ''
}

site_of() { host "$1" /opt/drill/site.sh state; }

units_of() {
	host "$1" sh -c 'for unit in ssh kubelet containerd k3s k3s-agent $(! command -v dockerd >/dev/null || echo docker); do
		echo $unit $(systemctl is-enabled $unit 2>/dev/null) $(systemctl is-active $unit)
	done'
}

# The content of the authorities, and the mode and owner of all files. kubeadm init and join give sa.pub different modes.
keys_of() {
	if [ "$CLUSTER" = k3s ]; then
		host "$1" sh -c 'cd /var/lib/rancher/k3s && find server/tls agent/*.crt -name "*ca.*" -o -name service.key 2>/dev/null | xargs -r md5sum
			find agent/*.key agent/*.kubeconfig -printf "%m %u %p\n"'
		return
	fi
	host "$1" sh -c 'cd /etc/kubernetes && find -H pki -name "*ca.*" -o -name "sa.*" | xargs -r md5sum
		find -L pki *.conf /var/lib/kubelet/pki/kubelet-client-current.pem -type f ! -name sa.pub -printf "%m %u %p\n"'
}

services() {
	local name
	for name in "${nodes[@]}"; do same "changed services of $name" "$(units_of "$name" | lost "$name.units")" '' || return; done
}

keys() {
	local name
	for name in "${nodes[@]}"; do
		same "changed files of $name" "$(keys_of "$name" | lost "$name.keys")" '' &&
			same "keys on $name that all users can read" "$(host "$name" setpriv --reuid=65534 --regid=65534 --clear-groups \
				grep -rlsE 'PRIVATE KEY|client-key-data' /etc/kubernetes /var/lib/kubelet/pki /etc/rancher /tmp)" '' || return
	done
}

foreign() {
	local name
	for name in $HOSTS; do
		[[ $without == *" $name "* && ! -e $BED/hosts/$name/power ]] || site_of "$name" | diff "$before/$name.site" - || return
	done
}
