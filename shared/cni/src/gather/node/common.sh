# Follows the prelude in all scripts of cni-purge and evacuate.

# saver iptables nft: the program that prints all rules of a back end. Where only one is installed, its name is shorter.
saver() {
	if ! command -v "$1-$2-save" >/dev/null; then
		case $2:$("$1" -V 2>/dev/null) in
		nft:*nf_tables* | legacy:*legacy* | legacy:*v1.[0-7].*) echo "$1-save" && return ;;
		esac
	fi
	echo "$1-$2-save"
}

# Finds the socket of the container runtime for crictl. Empty if there is none.
find_socket() {
	# Those of distributions come first: an old configuration of crictl can name another runtime, which also runs, but has
	# no pods. Then comes what the kubelet or crictl is configured for. With dockershim, the containerd of Docker has no pods.
	for socket in /run/k3s/containerd/containerd.sock /run/k0s/containerd.sock \
		/var/snap/microk8s/common/run/containerd.sock \
		$(grep -Eohs 'unix://[A-Za-z0-9_./-]+' /var/lib/kubelet/*.env /var/lib/kubelet/*.yaml /etc/kubernetes/kubelet*) \
		$([ -S /run/dockershim.sock ] && grep -qs /run/dockershim /proc/net/unix && echo /run/dockershim.sock) \
		$([ -e /etc/crictl.yaml ] && grep -Eos 'unix://[A-Za-z0-9_./-]+' /etc/crictl.yaml) \
		/run/crio/crio.sock /run/cri-dockerd.sock /run/containerd/containerd.sock; do
		socket=${socket#unix://}
		if [ -S "$socket" ]; then break; fi
		socket=''
	done
	export CONTAINER_RUNTIME_ENDPOINT="unix://$socket"
}

# cri METHOD REQUEST [ID...]: calls the container runtime without crictl, which kubeadm no longer installs. REQUEST is a
# format of printf for the last byte of the length of a gRPC message, and the message. Prints the answer.
cri() {
	method=$1 request=$2
	shift 2
	{
		status=$(printf "\\0\\0\\0\\0$request" "$@" | curl -q -sS --max-time 50 --http2-prior-knowledge --noproxy '*' \
			--unix-socket "$socket" -H content-type:application/grpc -H te:trailers --data-binary @- -D /dev/fd/4 \
			"http://localhost/runtime.v1.${service:-Runtime}Service/$method" 4>&1 >&5)
	} 5>&1
	case $status in *'grpc-status: 0'*) return ;; esac
	printf '%s\n' "${status##*grpc-message: }" >&2
	return 1
}

# All that can be the ID of a sandbox or a container in such an answer. Annotations of pods can add wrong ones.
cri_ids() { grep -aoE '^@[0-9a-f]{64}' | cut -c 2- | head -n 5000; }

