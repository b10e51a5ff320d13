# The part of kubeadm/image.sh for hosts of k3s. /opt/k3s stands for what its installation downloads.

configure_k3s() {
	local files=$here/../k3s/files release=$root/opt/k3s source name
	source=$(dirname "$(readlink -e "$bin/k3s-server")")
	mkdir -p "$release"/{bin,images,manifests} "$part/pause"
	cp "$source/install.sh" "$files/kubelet.yaml" "$release/"
	cp "$source"/*.yaml "$release/manifests/"
	# The stock settings of its containerd, as in a user namespace: a host may not lower the OOM score of a process.
	sed -n '/^const ContainerdConfigTemplateV3 = `/,/^`/{ /^const\|^`/d; s/if .IsRunningInUserNS/if true/; p }' \
		"$source/templates.go" >"$release/config-v3.toml.tmpl"
	install "$files/launcher.sh" "$release/k3s"
	cp -L "$bin"/{k3s-server,runc} "$release/bin/"
	cp -L "$bin/k3s-shim" "$release/bin/containerd-shim-runc-v2"
	for name in containerd kubectl crictl ctr; do ln -s k3s-server "$release/bin/$name"; done
	for name in "$bin"/cni-*; do cp -L "$name" "$release/bin/${name##*/cni-}"; done
	cp -L "$bin/flannel" "$release/bin/flannel-0.4"
	install "$files/flannel.sh" "$release/bin/flannel"
	install "$files/setup.sh" "$release/"
	gcc -static -Os -s -o "$part/pause/pause" "$here/files/pause.c"
	"$here/../archive.sh" docker.io/rancher/mirrored-pause:3.6 /pause "$part/pause" "$release/images/pause.tar"
	cp -L "$bin/coredns.tar" "$release/images/"
}
