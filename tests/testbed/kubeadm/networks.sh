#!/usr/bin/env bash
# Creates the container images of Calico, Cilium and CoreDNS from their real programs, with the tools of this machine.
#
#   networks.sh BIN STORE     links calico.tar, cilium.tar and coredns.tar into BIN
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
bin=$1
folder=$2/networks-$({ cat "$here/networks.sh" "$here"/networks/*.sh && readlink "$bin"/{calico-node,cilium-agent,coredns}; } |
	sha256sum | cut -c1-16)
root=$folder/root

put() { install -D "$1" "$root$2"; }

libraries() { { ldd "$@" 2>/dev/null || true; } | grep -oE '\s/[^ ]*' | sort -u | xargs cp -Lu --parents -t "$root"; }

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

packet_filter() {
	local family backend action
	tools ip ipset nft xtables-nft-multi xtables-legacy-multi
	cp -r --parents /usr/lib/*/xtables /etc/protocols "$root"
	libraries /usr/lib/*/xtables/*.so
	for family in iptables ip6tables; do
		for backend in '' -nft -legacy; do
			for action in '' -save -restore; do ln -s "xtables${backend:--nft}-multi" "$root/usr/sbin/$family$backend$action"; done
		done
	done
}

calico() {
	packet_filter
	put "$bin/calico-node" /bin/calico-node
	put "$bin/calico-install" /opt/cni/bin/install
	put "$bin/calico" /opt/cni/bin/calico
	ln "$root"/opt/cni/bin/calico{,-ipam}
	put "$here/networks/calico.sh" /start
}

cilium() {
	local name source
	source=$(dirname "$(readlink -e "$bin/cilium-agent")")
	packet_filter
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

for image in calico cilium coredns; do
	if [ ! -e "$folder/$image.tar" ]; then
		rm -rf "$root"
		shell
		$image
		"$here/../archive.sh" "localhost/$image:1" /start "$root" "$folder/part.tar"
		mv "$folder/part.tar" "$folder/$image.tar"
	fi
	ln -sfr "$folder/$image.tar" "$bin/"
done
touch "$folder"
