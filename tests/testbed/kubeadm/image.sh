#!/usr/bin/env bash
# Creates the image for the hosts of the kubeadm cluster: a Debian root file system with kubelet, containerd and sshd, and the
# container images of the control plane, unpacked in a containerd folder.
#
#   image.sh BIN STORE     prints the folder in STORE; its name is a hash of this script and of all programs
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
bin=$1
store=$2
# The documentation of kubeadm uses haproxy in front of several API servers. Here it runs outside of the hosts.
packages=systemd,systemd-sysv,dbus,openssh-server,iptables,conntrack,socat,ethtool,iproute2,iputils-ping,kmod,procps
packages+=,ipset,nftables,ca-certificates,haproxy,curl
programs=(kubeadm kubelet kubectl containerd containerd-shim-runc-v2 ctr runc etcd etcdctl etcdutl kube-apiserver
	kube-controller-manager kube-scheduler kube-proxy cni-bridge cni-host-local cni-loopback cni-portmap)

say() { printf 'testbed: %s\n' "$*" >&2; }
die() {
	printf 'testbed: error: %s\n' "$1" >&2
	exit 1
}

key=$({
	cat "$here/image.sh" "$here/../archive.sh" "$here"/files/*
	echo "$packages"
	for program in "${programs[@]}"; do
		found=$(readlink -e "$bin/$program") || die "$program is missing in $bin"
		echo "${found##*/store/}"
	done
} | sha256sum | cut -c1-16)
done_folder=$store/kubeadm-host-$key
if [ -d "$done_folder" ]; then
	touch "$done_folder"
	echo "$done_folder"
	exit 0
fi

part=$done_folder.part
root=$part/root
containerd_pid=
cleanup() {
	[ -z "$containerd_pid" ] || { kill "$containerd_pid" && wait "$containerd_pid"; } 2>/dev/null || true
	rm -rf "$part"
}
rm -rf "$part"
mkdir -p "$part"
trap cleanup EXIT
started=$SECONDS

make_root() {
	local release mirror
	release=$(. /etc/os-release && echo "${VERSION_CODENAME:-}")
	# The Debian mirror of this machine.
	mirror=$(apt-get indextargets --format '$(CODENAME) $(COMPONENT) $(SITE)' |
		awk -v release="$release" '$1 == release && $2 == "main" { print $3; exit }')
	[ -n "$mirror" ] || die "the apt sources have no Debian mirror"
	say "installing Debian for the hosts of the kubeadm cluster"
	mmdebstrap --variant=essential --include="$packages" --dpkgopt=force-unsafe-io \
		--dpkgopt='path-exclude=/usr/share/doc/*' --dpkgopt='path-exclude=/usr/share/man/*' \
		--dpkgopt='path-exclude=/usr/share/locale/*' "$release" "$root" "$mirror" >"$part/mmdebstrap.log" 2>&1 ||
		{ tail -20 "$part/mmdebstrap.log" >&2 && die "mmdebstrap failed"; }
}

configure_root() {
	local unit program wants=$root/etc/systemd/system/multi-user.target.wants
	for program in kubeadm kubelet kubectl containerd containerd-shim-runc-v2 ctr runc etcdctl; do
		cp -L "$bin/$program" "$root/usr/bin/"
	done
	mkdir -p "$root"/opt/cni/bin "$root"/etc/{cni/net.d,containerd,kubernetes} "$root/var/log/journal" "$root/root/.ssh" "$wants"
	for program in "$bin"/cni-*; do
		cp -L "$program" "$root/opt/cni/bin/${program##*/cni-}"
	done
	sed "s|@PAUSE@|$(image_of pause)|" "$here/files/containerd.toml" >"$root/etc/containerd/config.toml"
	cp "$here"/files/*.service "$root/lib/systemd/system/"
	cp "$here/files/haproxy.cfg" "$root/etc/haproxy/testbed.cfg"
	for unit in containerd kubelet ssh; do
		ln -sf "/lib/systemd/system/$unit.service" "$wants/"
	done
	# Disables units for real machines: devices, consoles, clocks. Also timers that would run during a test.
	for unit in systemd-{sysctl,modules-load,udevd,remount-fs,timesyncd,networkd,resolved,logind,random-seed}.service \
		dev-hugepages.mount dev-mqueue.mount sys-{kernel-debug,kernel-tracing,kernel-config,fs-fuse-connections}.mount \
		proc-sys-fs-binfmt_misc.automount getty.target console-getty.service haproxy.service \
		{apt-daily,apt-daily-upgrade,fstrim,e2scrub_all,dpkg-db-backup}.timer; do
		ln -sf /dev/null "$root/etc/systemd/system/$unit"
	done
	ln -sf /lib/systemd/system/multi-user.target "$root/etc/systemd/system/default.target"
	# Pods that ignore SIGTERM delay a restart by this time. The default is 90 s.
	mkdir -p "$root/etc/systemd/system.conf.d"
	printf '[Manager]\nDefaultTimeoutStopSec=10s\n' >"$root/etc/systemd/system.conf.d/testbed.conf"
	: >"$root/etc/fstab"
	: >"$root/etc/machine-id"
	rm -f "$root/var/lib/dbus/machine-id"
	# No name server: otherwise kubeadm would search a registry for images, and wait.
	echo "nameserver 127.0.0.1" >"$root/etc/resolv.conf"
	chroot "$root" ssh-keygen -q -t ed25519 -N '' -C operator -f /root/ssh-key
	mv "$root/root/ssh-key" "$part/ssh-key"
	mv "$root/root/ssh-key.pub" "$root/root/.ssh/authorized_keys"
	chmod 700 "$root/root" "$root/root/.ssh"
	chmod 600 "$root/root/.ssh/authorized_keys"
	printf 'PermitRootLogin prohibit-password\nUsePAM no\nUseDNS no\n' >"$root/etc/ssh/sshd_config.d/testbed.conf"
}

image_of() { # etcd; prints the image name that kubeadm uses
	"$bin/kubeadm" config images list --kubernetes-version "$("$bin/kubeadm" version --output short)" 2>/dev/null |
		grep "/$1:" || die "kubeadm has no image for $1"
}

copy_with_libraries() { # folder, programs of the root file system
	local folder=$1 file library
	shift
	for file in "$@"; do
		mkdir -p "$folder$(dirname "$file")"
		cp -L "$root$file" "$folder$file"
		{ chroot "$root" ldd "$file" 2>/dev/null || true; } | grep -o '/lib[^ ]*' | while read -r library; do
			mkdir -p "$folder$(dirname "$library")"
			cp -Lu "$root$library" "$folder$library"
		done
	done
}

# containerd unpacks the images once. Each host gets hard links to the result.
make_images() {
	local name program files=$part/files ctr=("$bin/ctr" --address "$part/run/containerd.sock" --namespace k8s.io)
	mkdir -p "$part/run"
	printf 'version = 3\nroot = "%s/containerd"\nstate = "%s/run"\ndisabled_plugins = ["io.containerd.grpc.v1.cri", "io.containerd.cri.v1.images", "io.containerd.cri.v1.runtime", "io.containerd.nri.v1.nri"]\n[grpc]\n  address = "%s/run/containerd.sock"\n[ttrpc]\n  address = "%s/run/containerd.sock.ttrpc"\n' \
		"$part" "$part" "$part" "$part" >"$part/containerd.toml"
	"$bin/containerd" --config "$part/containerd.toml" >"$part/containerd.log" 2>&1 &
	containerd_pid=$!
	for _ in {1..100}; do
		[ ! -S "$part/run/containerd.sock" ] || break
		sleep 0.1
	done
	for name in kube-apiserver kube-controller-manager kube-scheduler kube-proxy etcd pause; do
		mkdir -p "$files/usr/local/bin"
		case $name in
		pause) gcc -static -Os -s -o "$files/pause" "$here/files/pause.c" ;;
		etcd) cp -L "$bin/etcd" "$bin/etcdctl" "$bin/etcdutl" "$files/usr/local/bin/" ;;
		kube-proxy)
			cp -L "$bin/kube-proxy" "$files/usr/local/bin/"
			copy_with_libraries "$files" /usr/sbin/{xtables-nft-multi,nft,conntrack,ipset} \
				$(cd "$root" && printf '/%s ' usr/lib/*/xtables/*.so)
			for program in ip{,6}tables{,-save,-restore}; do
				ln -s xtables-nft-multi "$files/usr/sbin/$program"
			done
			;;
		*) cp -L "$bin/$name" "$files/usr/local/bin/" ;;
		esac
		"$here/../archive.sh" "$(image_of $name)" "$([ $name != pause ] || echo /pause)" "$files" "$part/image.tar"
		"${ctr[@]}" images import --snapshotter overlayfs "$part/image.tar" >/dev/null 2>"$part/import.log" ||
			{ cat "$part/import.log" "$part/containerd.log" >&2 && die "cannot import the image $name"; }
	done
	kill "$containerd_pid"
	wait "$containerd_pid" || true
	containerd_pid=
	rm -rf "$part"/{run,image.tar,import.log,containerd.toml}
}

make_root
configure_root
say "creating the container images of the control plane"
make_images
mv "$part" "$done_folder"
trap - EXIT
say "  done in $((SECONDS - started)) s ($(du -sm "$done_folder" | cut -f1) MiB)"
echo "$done_folder"
