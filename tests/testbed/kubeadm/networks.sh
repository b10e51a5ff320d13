#!/usr/bin/env bash
# Creates the container images of Calico, Flannel, Cilium and CoreDNS from their real programs, with the tools of this machine.
#
#   networks.sh BIN STORE NAME...     links NAME.tar into BIN; the image is localhost/NAME:1
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
bin=$1
store=$2
declare -A programs=([calico]=calico-node [flannel]=flanneld [flannel_nft]=flanneld [cilium]=cilium-agent [coredns]=coredns)

put() { install -D "$1" "$root$2"; }

# Only the cache of the loader finds a library outside of the usual folders, such as one of a newer GCC.
libraries() { { ldd "$@" 2>/dev/null || true; } | grep -oE '\s/[^ ]*' | sort -u | xargs cp -Lu --parents -t "$root" /etc/ld.so.cache; }

tools() {
	local name
	for name in "$@"; do
		put "$(command -v "$name")" "/usr/sbin/$name"
		libraries "$(command -v "$name")"
	done
}

shell() {
	local name
	mkdir -p "$root"/{bin,usr/bin,var}
	tools busybox
	for name in $(busybox --list); do ln -s /usr/sbin/busybox "$root/bin/$name"; done
	ln -s /usr/sbin/busybox "$root/usr/bin/env"
	ln -s /run "$root/var/run"
}

packet_filter() { # the default back end
	local family backend action
	tools ip ipset nft xtables-nft-multi xtables-legacy-multi
	cp -r --parents /usr/lib/*/xtables /etc/protocols "$root"
	libraries /usr/lib/*/xtables/*.so
	for family in iptables ip6tables; do
		for backend in '' -nft -legacy; do
			for action in '' -save -restore; do ln -s "xtables${backend:--$1}-multi" "$root/usr/sbin/$family$backend$action"; done
		done
	done
}

calico() {
	packet_filter nft
	# Only unpacked: an installed BIRD would start on this machine. Its probe calls birdcl, which Debian lacks.
	(cd "$folder" && apt-get -qq download bird runit 2>/dev/null && for file in ./*.deb; do dpkg -x "$file" debian; done)
	cp "$folder"/debian/usr/{sbin/{bird,bird6},bin/{runsv,runsvdir,sv}} "$root/usr/bin/"
	put "$folder/debian/usr/sbin/birdc" /usr/bin/birdcl
	libraries "$root/usr/bin/birdcl"
	ln -s /usr/sbin/busybox "$root/usr/bin/which"
	cp -r --no-preserve=mode "$source"/filesystem/* "$source/etc" "$root"
	chmod -R +x "$root"/{sbin,etc/rc.local,etc/service}
	# Only Calico's fork of BIRD knows this setting. It is for IPIP.
	sed -i 's/krt_tunnel = "[^"]*";//' "$root"/etc/calico/confd/templates/*
	echo '#!/bin/sh' | put /dev/stdin /usr/bin/check-status
	put "$bin/calico-node" /bin/calico-node
	put "$bin/calico-install" /opt/cni/bin/install
	put "$bin/calico" /opt/cni/bin/calico
	ln "$root"/opt/cni/bin/calico{,-ipam}
	put "$here/networks/calico.sh" /start
}

flannel() {
	packet_filter "${1:-legacy}"
	put "$bin/flanneld" /opt/bin/flanneld
	libraries "$bin/flanneld"
	put "$bin/flannel" /flannel
}

flannel_nft() { flannel nft; }

cilium() {
	local name
	packet_filter nft
	tools bash bpftool clang-19
	ln -s /usr/sbin/bash "$root/bin/bash"
	ln -s clang-19 "$root/usr/sbin/clang"
	for name in cilium-agent cilium-dbg cilium-operator-generic; do put "$bin/$name" "/usr/bin/$name"; done
	put "$here/networks/cilium.sh" /usr/local/bin/cilium-agent
	put "$bin/cilium-cni" /opt/cni/bin/cilium-cni
	install "$source"/*.sh "$root"
	mkdir -p "$root/var/lib/cilium"
	cp -r "$source/bpf" "$root/var/lib/cilium/"
}

coredns() { put "$bin/coredns" /start; }

for image in "${@:3}"; do
	source=$(dirname "$(readlink -e "$bin/${programs[$image]}")")
	folder=$store/image-$image-$(cat "$here/networks.sh" "$here"/networks/*.sh - <<<"${source##*/}" | sha256sum | cut -c1-16)
	root=$folder/root
	if [ ! -e "$folder/$image.tar" ]; then
		rm -rf "$root"
		shell
		$image
		"$here/../archive.sh" "localhost/$image:1" /start "$root" "$folder/part.tar"
		mv "$folder/part.tar" "$folder/$image.tar"
	fi
	ln -sfr "$folder/$image.tar" "$bin/"
	touch "$folder"
done
