#!/usr/bin/env bash
# Creates the disk of the virtual machine from the image of the hosts of `new` and the kernel of Debian.
#
#   image.sh BIN STORE     links the folder `vm` into BIN
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
bin=$1
host=$(readlink -e "$bin/host-new")
kernels=$("$here/../kernels/image.sh")
folder=$2/vm-$(cat "$here/image.sh" "$here"/files/* - <<<"${host##*/} ${kernels##*/}" | sha256sum | cut -c1-16)
ln -sfnr "$folder" "$bin/vm"
[ ! -d "$folder" ] || exec touch "$folder"

part=$folder.part
root=$part/root
kernel=$(echo "$kernels"/boot/vmlinuz-*)
version=${kernel##*/vmlinuz-}
rm -rf "$part"
mkdir -p "$part"
trap 'rm -rf "$part"' EXIT

download() { # folder, the list of installed packages, packages
	mkdir -p "$1/partial"
	apt-get -qq -o APT::Sandbox::User=root -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache= -o Dir::State::status="$2" \
		-o Dir::Cache::archives="$1" install --yes --download-only --reinstall --no-install-recommends "${@:3}" >/dev/null
}

# What a host in namespaces lacks, or has masked.
make_root() {
	local unit units=$root/etc/systemd/system
	cp -a "$host/root" "$root"
	rm "$units"/systemd-{modules-load,udevd,remount-fs,timesyncd,networkd,logind,random-seed}.service "$units/dev-mqueue.mount"
	download "$root/packages" "$root/var/lib/dpkg/status" udev e2fsprogs ipvsadm systemd-timesyncd
	printf '#!/bin/sh\nexit 101\n' | install /dev/stdin "$root/usr/sbin/policy-rc.d"
	# e2fsprogs needs its libraries before it is unpacked.
	DEBIAN_FRONTEND=noninteractive chroot "$root" sh -c 'dpkg -i /packages/l*.deb && dpkg -i /packages/[!l]*.deb' >"$part/dpkg.log" 2>&1 ||
		{ tail "$part/dpkg.log" >&2 && exit 1; }
	rm -r "$root"/{packages,usr/sbin/policy-rc.d}
	for unit in systemd-networkd systemd-timesyncd; do chroot "$root" systemctl --quiet enable $unit; done
	chroot "$root" systemctl --quiet disable ipvsadm 2>/dev/null
	cp "$here/files/eth0.network" "$root/etc/systemd/network/"
	printf '[Time]\nNTP=10.77.0.1\n' >"$root/etc/systemd/timesyncd.conf"
	printf '[Unit]\nWants=network-online.target\nAfter=network-online.target\n' |
		install -Dm 644 /dev/stdin "$units/site.service.d/network.conf"
	echo '/dev/vda / ext4 errors=remount-ro 0 1' >"$root/etc/fstab"
	echo br_netfilter >"$root/etc/modules-load.d/k8s.conf"
	echo w1 >"$root/etc/hostname"
	tr -d - </proc/sys/kernel/random/uuid >"$root/etc/machine-id"
	install -Dm 600 "$root/root/ssh-key.pub" "$root/root/.ssh/authorized_keys"
	mkdir -p "$root/lib/modules"
	cp -a "$kernels/lib/modules/$version" "$root/lib/modules/"
	cp -a "$host/containerd" "$root/var/lib/"
}

make_initramfs() {
	local module applet files=$part/initramfs
	mkdir -p "$files"/{bin,dev,modules,root}
	install "$here/files/initramfs.sh" "$files/init"
	cp "$kernels/bin/busybox" "$files/bin/"
	for applet in insmod mount sh switch_root; do ln -s busybox "$files/bin/$applet"; done
	for module in crc32c_generic virtio_pci virtio_blk virtio_net ext4; do
		modprobe --dirname "$kernels" --set-version "$version" --show-depends "$module"
	done | awk -v to="$files/modules" '$1 == "insmod" && !seen[$2]++ { printf "%s %s/%02d.ko\n", $2, to, ++count }' | xargs -n 2 cp
	(cd "$files" && find . | cpio --create --format newc --quiet) >"$part/initramfs.cpio"
}

echo 'testbed: creating the disk of the virtual machine' >&2
make_root
make_initramfs
cp "$kernel" "$part/kernel"
mke2fs -q -t ext4 -d "$root" "$part/disk" 8G >/dev/null
# The time server. Its package would also set the clock of this machine, so it is not installed.
download "$part/packages" /var/lib/dpkg/status chrony
for package in "$part"/packages/*.deb; do dpkg-deb --extract "$package" "$part/chrony"; done
rm -r "$root" "$part"/{initramfs,packages}
mv "$part" "$folder"
