# Reads and removes container images.

pause_images() {
	{
		crictl info || cri Status | tr -c ' -~' '\n'
		containerd config dump
		cat /etc/crio/crio.conf /etc/crio/crio.conf.d/* /var/lib/rancher/*/agent/etc/containerd/config.toml
		echo "$kubelet"
		systemctl cat cri-docker
	} | grep -Eo "(sandboxImage|sandbox_image|sandbox =|pause_image|pod-infra-container-image)[\"':= ]+[^\"', ]+" |
		sed -E "s/.*[\"'= ]//"
}

# The CRI lists all images of Docker, but only the containers of pods. A build also needs the image that it began with.
docker_users() {
	ids=$(docker ps -aq) && echo "$ids" | xargs -r docker container inspect -f '{{.Image}}' &&
		ids=$(docker images -aq) && echo "$ids" | xargs -r docker image inspect | sed -n 's/^ *"Parent": "\(.*\)",$/\1/p'
}

images() {
	find_socket
	[ "$socket" ] || fail 'found no socket of a container runtime'
	section socket '' "$socket"
	section pause '' "$(pause_images 2>/dev/null </dev/null)"
	if is_docker; then
		# A container can disappear between the two calls.
		text=$(docker_users) || text=$(docker_users) || fail 'docker has to work on the machine'
		section docker '' "$text"
		text=$(docker info --format '{{.DriverStatus}}' </dev/null) || fail 'docker has to work on the machine'
		section docker-store '' "$text"
	fi
	if has_crictl; then
		images=$(crictl --timeout 30s images -o json) && containers=$(crictl --timeout 30s ps -a -o json) || exit
	else
		command -v curl >/dev/null || fail 'it has neither a working crictl nor curl: install the package cri-tools'
		images=$(cri ListImages | base64)
		containers=$(cri ListContainers | base64)
	fi
	section images '' "$images"
	section containers '' "$containers"
}

# The next reading shows what is left.
remove_images() { # IDs
	find_socket
	for id; do
		if has_crictl; then
			crictl --timeout 120s rmi "$id"
		else
			case $id in sha256:*) cri RemovePrefixedImage "${id#*:}" ;; *) cri RemoveImage "$id" ;; esac
		fi 2>&1 >/dev/null | tail -n 1
	done
}
