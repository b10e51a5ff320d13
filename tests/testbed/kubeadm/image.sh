#!/usr/bin/env bash
# Creates the image for the hosts of a kubeadm cluster: a Debian root file system with kubelet, a container runtime and sshd,
# and the container images.
#
#   image.sh BIN STORE new|old|k3s     links host-new, host-old or host-k3s into BIN
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
bin=$1
store=$2
cluster=$3
# The documentation of kubeadm uses haproxy in front of several API servers. Here it runs outside of the hosts.
packages=systemd,systemd-sysv,dbus,openssh-server,iptables,conntrack,socat,ethtool,iproute2,iputils-ping,kmod,procps
packages+=,ca-certificates,haproxy,curl,sudo,busybox-static,locales,firewalld,keepalived
case $cluster in
new)
	packages+=,ipset,nftables
	kube=$bin backend=nft network=calico
	programs=("$bin"/{containerd,containerd-shim-runc-v2,ctr,runc,etcdctl})
	;;
old)
	packages+=,docker.io,docker-registry
	kube=$bin/old backend=legacy network=flannel
	programs=()
	;;
k3s)
	packages+=,ipset,nftables
	kube=$bin
	# The kubectl of the operator. On a host, the link of k3s comes first in PATH.
	programs=("$bin/kubectl")
	;;
esac
if [ "$cluster" = k3s ]; then
	version=$("$bin/k3s-server" --version | grep -oE 'v[0-9.]+\+k3s[0-9]+')
	parts=("$bin"/{k3s-server,k3s-shim,runc,flannel}) files=("$here"/../k3s/{image.sh,files/*})
else
	programs+=("$kube"/{kubeadm,kubelet,kubectl})
	version=$("$kube/kubeadm" version --output short | grep -oE '^v[0-9.]+')
	parts=("$kube/etcd" "$bin/$network.tar") files=()
fi

say() { printf 'testbed: %s\n' "$*" >&2; }
die() {
	printf 'testbed: error: %s\n' "$1" >&2
	exit 1
}

key=$({
	cat "$here/image.sh" "$here/../archive.sh" "$here"/files/* "${files[@]}"
	readlink -e "${programs[@]}" "${parts[@]}" "$bin"/{cni-bridge,crictl,coredns.tar} | sed 's|.*/store/||'
} | sha256sum | cut -c1-16)
done_folder=$store/host-$cluster-$key
ln -sfnr "$done_folder" "$bin/host-$cluster"
[ ! -d "$done_folder" ] || exec touch "$done_folder"

part=$done_folder.part
root=$part/root
# The path of a socket can have only 104 bytes.
run=$(mktemp -d /tmp/upkeep-image.XXXXXX)
containerd_pid=
cleanup() {
	[ -z "$containerd_pid" ] || { kill "$containerd_pid" && wait "$containerd_pid"; } 2>/dev/null || true
	rm -rf "$part" "$run"
}
rm -rf "$part"
mkdir -p "$part"
trap cleanup EXIT
started=$SECONDS

install_debian() {
	local release mirror
	release=$(. /etc/os-release && echo "${VERSION_CODENAME:-}")
	# The Debian mirror of this machine.
	mirror=$(apt-get indextargets --format '$(CODENAME) $(COMPONENT) $(SITE)' |
		awk -v release="$release" '$1 == release && $2 == "main" { print $3; exit }')
	[ -n "$mirror" ] || die "the apt sources have no Debian mirror"
	say "installing Debian for the hosts of the kubeadm cluster"
	unshare --mount mmdebstrap --variant=essential --include="$packages" --dpkgopt=force-unsafe-io \
		--dpkgopt='path-exclude=/usr/share/doc/*' --dpkgopt='path-exclude=/usr/share/man/*' \
		--dpkgopt='path-exclude=/usr/share/locale/*' --dpkgopt='path-include=/usr/share/locale/zh_CN/*' \
		"$release" "$root" "$mirror" >"$part/mmdebstrap.log" 2>&1 ||
		{ tail -20 "$part/mmdebstrap.log" >&2 && die "mmdebstrap failed"; }
}

make_root() {
	local debian
	debian=$store/debian-$(sha256sum <<<"$packages" | cut -c1-16)
	[ -d "$debian" ] || { install_debian && mv "$root" "$debian"; }
	cp -a "$debian" "$root"
}

kubeadm_drop_in() { # the folder of units, the file of extra arguments
	sed "s|@EXTRA@|$2|" "$here/files/10-kubeadm.conf" | install -Dm 644 /dev/stdin "$root$1/kubelet.service.d/10-kubeadm.conf"
	echo KUBELET_EXTRA_ARGS= | install -Dm 644 /dev/stdin "$root$2"
}

# Each login has variables and a strict umask, also behind sudo. Nothing listens at the address of the proxy.
configure_login() {
	chroot "$root" localedef -i zh_CN -f UTF-8 zh_CN.UTF-8
	cp "$here/files/environment" "$root/etc/"
	printf 'UsePAM no\nUseDNS no\nSetEnv %s\n' "$(xargs <"$here/files/environment")" >"$root/etc/ssh/sshd_config.d/testbed.conf"
	printf '[Service]\nUMask=0077\n' | install -Dm 644 /dev/stdin "$root/etc/systemd/system/ssh.service.d/umask.conf"
	chroot "$root" ssh-keygen -q -t ed25519 -N '' -C operator -f /root/ssh-key
	mv "$root/root/ssh-key" "$part/ssh-key"
	chroot "$root" useradd --create-home --password '*' ops
	printf 'Defaults env_file=/etc/environment\nops ALL=(ALL) NOPASSWD: ALL\n' >"$root/etc/sudoers.d/ops"
	install -Dm 644 "$root/root/ssh-key.pub" "$root/home/ops/.ssh/authorized_keys"
	[ "$cluster" != old ] || install -Dm 600 "$root/root/ssh-key.pub" "$root/root/.ssh/authorized_keys"
}

configure_new() {
	kubeadm_drop_in /usr/lib/systemd/system /etc/default/kubelet
	sed "s|@PAUSE@|$(image_of pause)|" "$here/files/containerd.toml" >"$root/etc/containerd/config.toml"
	cp "$here/files/containerd.service" "$root/lib/systemd/system/"
}

configure_old() {
	local name
	kubeadm_drop_in /etc/systemd/system /etc/sysconfig/kubelet
	ln -sf bash "$root/usr/bin/sh"
	# As on CentOS 7.
	sed -i 's/^FirewallBackend=.*/FirewallBackend=iptables/' "$root/etc/firewalld/firewalld.conf"
	for name in iptables ip6tables; do chroot "$root" update-alternatives --quiet --set $name /usr/sbin/$name-legacy; done
	echo '{"exec-opts": ["native.cgroupdriver=cgroupfs"], "storage-driver": "overlay2"}' >"$root/etc/docker/daemon.json"
	# As in Docker's own package of containerd.
	echo 'disabled_plugins = ["cri"]' >"$root/etc/containerd/config.toml"
	install -D "$here/files/runc.sh" "$root/usr/local/sbin/runc"
	install "$here/files/crictl.sh" "$root/usr/bin/crictl"
	cp "$here/files/cri.cfg" "$root/etc/haproxy/"
	printf '[Service]\nExecStart=/usr/sbin/haproxy -db -n 100 -f /etc/haproxy/cri.cfg\n' >"$root/lib/systemd/system/cri-v1.service"
	ln -s /lib/systemd/system/cri-v1.service "$wants/"
}

configure_kubeadm() {
	local program
	mkdir -p "$root"/opt/cni/bin "$root"/etc/{containerd,kubernetes/manifests}
	for program in "$bin"/cni-*; do
		cp -L "$program" "$root/opt/cni/bin/${program##*/cni-}"
	done
	cp "$here/files/kubelet.service" "$root/lib/systemd/system/"
	ln -sf /lib/systemd/system/{containerd,kubelet}.service "$wants/"
}

configure_root() {
	local unit wants=$root/etc/systemd/system/multi-user.target.wants
	cp -L "${programs[@]}" "$root/usr/bin/"
	# For drills. The plugins do not look there.
	install -Dt "$root/opt/drill" "$kube/etcdctl" "$bin/crictl" "$here/files/site.sh"
	mkdir -p "$root"/etc/{cni/net.d,kubernetes} "$root/var/log/journal" "$wants"
	[ "$cluster" = k3s ] || configure_kubeadm
	"configure_$cluster"
	cp "$here/files/site.service" "$root/lib/systemd/system/"
	cp "$here/files/haproxy.cfg" "$root/etc/haproxy/testbed.cfg"
	for unit in ssh site; do
		ln -sf "/lib/systemd/system/$unit.service" "$wants/"
	done
	# Drills start them.
	chroot "$root" systemctl --quiet disable firewalld keepalived 2>/dev/null
	echo 'net.ipv4.ip_forward = 1' >"$root/etc/sysctl.d/k8s.conf"
	# Disables units for real machines: devices, consoles, clocks. Also timers that would run during a test.
	for unit in systemd-{modules-load,udevd,remount-fs,timesyncd,networkd,resolved,logind,random-seed}.service \
		dev-hugepages.mount dev-mqueue.mount sys-{kernel-debug,kernel-tracing,kernel-config,fs-fuse-connections}.mount \
		proc-sys-fs-binfmt_misc.automount getty.target console-getty.service {haproxy,docker-registry}.service \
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
	echo "nameserver 10.77.0.1" >"$root/etc/resolv.conf"
	printf '%s\n' '127.0.0.1 localhost' 10.77.0.{'11 cp1','12 cp2','13 cp3','21 w1','22 w2'} >"$root/etc/hosts"
	configure_login
}

image_of() { # etcd; prints the image name that kubeadm uses
	"$kube/kubeadm" config images list --kubernetes-version "$version" 2>/dev/null |
		grep "/$1:" || die "kubeadm has no image for $1"
}

copy_with_libraries() { # folder, programs of the root file system
	local folder=$1 file library
	shift
	for file in "$@"; do
		mkdir -p "$folder$(dirname "$file")"
		cp "$root$(chroot "$root" realpath "$file")" "$folder$file"
		{ chroot "$root" ldd "$file" 2>/dev/null || true; } | grep -o '/lib[^ ]*' | while read -r library; do
			mkdir -p "$folder$(dirname "$library")"
			cp -Lu "$root$library" "$folder$library"
		done
	done
}

make_images() {
	local name program files=$part/files
	mkdir "$part/images"
	for name in kube-apiserver kube-controller-manager kube-scheduler kube-proxy etcd pause; do
		mkdir -p "$files/usr/local/bin"
		[ $name = pause ] || cp -L "$kube/$name" "$files/usr/local/bin/"
		# The programs of conda-forge are not static.
		[ "$cluster" = new ] || copy_with_libraries "$files" /lib/x86_64-linux-gnu/lib{pthread.so.0,dl.so.2,resolv.so.2}
		case $name in
		pause) gcc -static -Os -s -o "$files/pause" "$here/files/pause.c" ;;
		etcd) cp -L "$kube"/etcd?tl "$files/usr/local/bin/" ;;
		kube-proxy)
			copy_with_libraries "$files" /usr/sbin/{xtables-$backend-multi,conntrack} \
				$(cd "$root" && printf '/%s ' usr/lib/*/xtables/*.so)
			[ "$cluster" = old ] || copy_with_libraries "$files" /usr/sbin/{nft,ipset}
			# Without it, nft lists protocols as numbers, and a restarted kube-proxy deletes its own elements.
			[ "$cluster" = old ] || install -Dm 644 "$root/etc/protocols" "$files/etc/protocols"
			for program in ip{,6}tables{,-save,-restore}; do
				ln -s xtables-$backend-multi "$files/usr/sbin/$program"
			done
			;;
		esac
		"$here/../archive.sh" "$(image_of $name)" "$([ $name != pause ] || echo /pause)" "$files" "$part/images/$name.tar"
	done
	cp -L "$bin"/{coredns,"$network"}.tar "$part/images/"
}

# containerd unpacks the images once. Each host gets hard links to the result. Docker does that in a host: see bed.sh.
unpack_images() {
	local name ctr=("$bin/ctr" --address "$run/containerd.sock" --namespace k8s.io)
	printf 'version = 3\nroot = "%s/containerd"\nstate = "%s"\ndisabled_plugins = ["io.containerd.grpc.v1.cri", "io.containerd.cri.v1.images", "io.containerd.cri.v1.runtime", "io.containerd.nri.v1.nri"]\n[grpc]\n  address = "%s/containerd.sock"\n[ttrpc]\n  address = "%s/containerd.sock.ttrpc"\n' \
		"$part" "$run" "$run" "$run" >"$part/containerd.toml"
	"$bin/containerd" --config "$part/containerd.toml" >"$part/containerd.log" 2>&1 &
	containerd_pid=$!
	for _ in {1..100}; do
		[ ! -S "$run/containerd.sock" ] || break
		sleep 0.1
	done
	for name in "$part"/images/*; do
		"${ctr[@]}" images import --snapshotter overlayfs "$name" >/dev/null 2>"$part/import.log" ||
			{ cat "$part/import.log" "$part/containerd.log" >&2 && die "cannot import the image $name"; }
	done
	kill "$containerd_pid"
	wait "$containerd_pid" || true
	containerd_pid=
	rm -rf "$part"/{images,import.log,containerd.toml}
}

# shellcheck source=../k3s/image.sh
[ "$cluster" != k3s ] || . "$here/../k3s/image.sh"
make_root
configure_root
if [ "$cluster" != k3s ]; then
	say "creating the container images of the control plane"
	make_images
fi
[ "$cluster" != new ] || unpack_images
echo "$version" >"$part/version"
mv "$part" "$done_folder"
say "  done in $((SECONDS - started)) s ($(du -sm "$done_folder" | cut -f1) MiB)"
