# Settings of the CIS benchmark and of Kubespray's guide to hardening.

# Until an approval, the kubelets have no certificate for their own port.
pending_certificates() {
	on "${all[@]}" <<<'echo "serverTLSBootstrap: true" >>/var/lib/kubelet/config.yaml && systemctl restart kubelet'
	eventually has_requests
}

requests() { kubectl get csr --field-selector=spec.signerName=kubernetes.io/kubelet-serving -o name; }
has_requests() { [ "$(requests | wc -l)" -ge ${#all[@]} ]; }

undo_pending_certificates() {
	local request name
	for request in $(requests); do kubectl certificate approve "$request"; done
	for name in "${all[@]}"; do eventually host "$name" test -e /var/lib/kubelet/pki/kubelet-server-current.pem; done
}

# The API server verifies the kubelets, which needs pending-certificates first. The other flags need no file.
strict_tls() {
	on "${all[@]}" <<<'echo "tlsMinVersion: VersionTLS13" >>/var/lib/kubelet/config.yaml && systemctl restart kubelet'
	with_new_control_plane <<-'SH'
		sed -i '/^    - kube-\(apiserver\|scheduler\|controller-manager\)$/a \    - --profiling=false\n    - --tls-min-version=VersionTLS13' manifests/kube-*.yaml
		sed -i '/^    - kube-apiserver$/a \    - --kubelet-certificate-authority=/etc/kubernetes/pki/ca.crt' manifests/kube-apiserver.yaml
	SH
}

# Only the probes of the kubelet need no login.
no_anonymous() {
	kubectl -n kube-public delete rolebinding kubeadm:bootstrap-signer-clusterinfo
	with_new_control_plane <<-'SH'
		printf '%s\n' 'apiVersion: apiserver.config.k8s.io/v1' 'kind: AuthenticationConfiguration' \
			'anonymous: {enabled: true, conditions: [{path: /livez}, {path: /readyz}]}' >pki/authentication.yaml
		sed -i '/^    - kube-apiserver$/a \    - --authentication-config=/etc/kubernetes/pki/authentication.yaml' manifests/kube-apiserver.yaml
	SH
}

# Only DNS is open, also in kube-system.
default_deny() {
	local namespace
	for namespace in default kube-system; do
		kubectl -n $namespace create -f - <<-YAML
			apiVersion: networking.k8s.io/v1
			kind: NetworkPolicy
			metadata: {name: deny, labels: {drill: deny}}
			spec: {podSelector: {}, policyTypes: [Ingress, Egress], egress: [{ports: [{port: 53, protocol: UDP}, {port: 53}]}]}
		YAML
	done
	kubectl -n kube-system create -f - <<-YAML
		apiVersion: networking.k8s.io/v1
		kind: NetworkPolicy
		metadata: {name: dns, labels: {drill: deny}}
		spec:
		  podSelector: {matchLabels: {k8s-app: kube-dns}}
		  policyTypes: [Ingress, Egress]
		  ingress: [{ports: [{port: 53, protocol: UDP}, {port: 53}]}]
		  egress: [{}]
	YAML
}
undo_default_deny() { kubectl delete networkpolicies.networking.k8s.io -A -l drill=deny; }

# Also in kube-system, which the guides exempt: its pods run already.
restricted_pods() { kubectl label namespace default kube-system pod-security.kubernetes.io/enforce=restricted; }
undo_restricted_pods() { kubectl label namespace default kube-system pod-security.kubernetes.io/enforce-; }
