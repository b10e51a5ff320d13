# Finds and calls the container runtime.

# Old releases of kubeadm recognise Docker by exactly this text.
dockershim=/var/run/dockershim.sock

# Sets $kubelet to the flags of the running kubelet, else to those in its files. Pods can name a process kubelet, so it asks systemd.
read_kubelet() {
	pid=$(systemctl show -p MainPID kubelet)
	kubelet=$({
		grep -ae --kubeconfig "/proc/${pid#*=}/cmdline" || {
			cat /var/lib/kubelet/*.env /etc/kubernetes/kubelet*.env
			systemctl cat kubelet
			cat /etc/default/kubelet /etc/sysconfig/kubelet
		} | sed 's/#.*//'
	} | tr -s "\\0\\n\\t\"'= " ' ')
}

# kubelet_flag NAME [DEFAULT]: the last value counts.
kubelet_flag() {
	case $kubelet in
	*"--$1 "*) set -- "${kubelet##*"--$1 "}" && echo "${1%% *}" ;;
	*) echo "${2:-}" ;;
	esac
}

contains_dockershim() { kubelet --version | grep -Eq ' v1\.(1[0-9]|2[0-3])\.'; }

# Prints the socket that the kubelet uses. Nothing if a reset has deleted its settings.
kubelet_socket() {
	for path in /run/k3s/containerd/containerd.sock /run/k3s/cri-dockerd/cri-dockerd.sock /run/k0s/containerd.sock \
		/var/snap/microk8s/common/run/containerd.sock; do
		[ ! -S $path ] || { echo $path && return; }
	done
	# Only releases with dockershim know the second flag.
	case $(kubelet_flag container-runtime),$(kubelet_flag network-plugin) in docker,* | ,?*) echo $dockershim && return ;; esac
	# Other files count only if that of the kubelet is lost: it ignores them.
	set -- "$(kubelet_flag config /var/lib/kubelet/config.yaml)"
	[ -s "$1" ] || set -- "$1" /var/lib/kubelet/*.yaml /etc/kubernetes/kubelet*.yaml
	path=$(kubelet_flag container-runtime-endpoint "$(sed -n "s|^[ \"']*containerRuntimeEndpoint[\"' ]*:[^/]*/*\(/[^\"' ]*\).*|\1|p" "$@")")
	[ -z "$path" ] || { echo "${path%%"$newline"*}" && return; }
	[ -e "$1" ] || return
	if contains_dockershim; then echo $dockershim; else echo /run/containerd/containerd.sock; fi
}

# dockershim is a part of the kubelet, and the containers of Docker outlive it.
is_socket() { [ -S "$1" ] || { [ "$1" = $dockershim ] && [ -S /run/docker.sock ]; }; }

# find_socket [SOCKET]: sets $socket, which is empty if the runtime does not run. SOCKET is the one from before a reset.
# Another runtime can answer too, such as the containerd of Docker, but has no pods.
find_socket() {
	read_kubelet
	socket=$(kubelet_socket) guessed=''
	candidates=${socket:-${1:-}}
	[ "$candidates" ] || guessed=guessed candidates="$(sed -n 's|^runtime-endpoint:.*unix://\([A-Za-z0-9_./-]*\).*|\1|p' /etc/crictl.yaml)
		$([ -S /run/docker.sock ] && contains_dockershim && echo $dockershim)
		/run/crio/crio.sock /run/cri-dockerd.sock /run/containerd/containerd.sock"
	for socket in $candidates; do
		case $socket in */dockershim.sock) socket=$dockershim ;; *) socket=${socket#unix://} ;; esac
		if is_socket "$socket"; then break; fi
		socket=''
	done
	export CONTAINER_RUNTIME_ENDPOINT="unix://$socket" IMAGE_SERVICE_ENDPOINT="unix://$socket"
} 2>/dev/null

is_docker() { case $socket in "$dockershim" | */cri-dockerd.sock) ;; *) return 1 ;; esac; }

# kubeadm no longer installs crictl, and since 1.26 it cannot talk to dockershim or containerd 1.5.
has_crictl() { crictl --timeout 5s version >/dev/null 2>&1 </dev/null; }

# cri REQUEST [ID...]: calls the runtime by curl, and prints the answer. cri.rs defines the requests.
cri() {
	cri_request "$1"
	shift
	for api in v1 v1alpha2; do
		{
			# shellcheck disable=SC2059 # The request is the format.
			status=$(printf "$request" "$@" | curl -q -sS --max-time "${cri_seconds:-50}" --http2-prior-knowledge --noproxy '*' \
				--unix-socket "$socket" -H content-type:application/grpc -H te:trailers --data-binary @- -D /dev/fd/4 \
				"http://localhost/runtime.$api.$method" 4>&1 2>&1 >&5)
		} 5>&1
		# 12 is Unimplemented. The server then also resets the stream, and curl can lose the status (92).
		case $?,$status in *'grpc-status: 0'*) return 0 ;; *'grpc-status: 12'* | 92,*) ;; *) break ;; esac
	done
	printf '%s\n' "${status##*grpc-message: }" >&2
	return 1
}

# All that can be the ID of a sandbox or a container in such an answer. Annotations of pods can add wrong ones.
cri_ids() { grep -aoE '^@[0-9a-f]{64}' | cut -c 2- | head -n 5000; }

# Prints the IDs of the running containers of pods. For dockershim also the others, and without a kubelet.
pod_containers() {
	if [ "$socket" = $dockershim ]; then
		timeout 20 docker ps -aq --filter label=io.kubernetes.docker.type
	elif has_crictl; then
		crictl --timeout 20s ps -q
	else
		answer=$(cri RunningContainers | base64) && [ "$answer" ] && echo "$answer" | base64 -d | cri_ids
	fi
}
