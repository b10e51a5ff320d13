#!/usr/bin/env bash
# The same as kubeadm/host.sh, for w1 of the shape `vm`: a virtual machine with its own kernel, clock and two disks.
set -euo pipefail

. "${BED:?the folder of the bed}/settings"
disk=$BED/hosts/w1
# All commands share one connection. It is quick, and survives a table of conntrack that is full.
ssh=(ssh -F /dev/null -i "$IMAGE/ssh-key" -l root -o IdentitiesOnly=yes -o BatchMode=yes -o LogLevel=error
	-o UserKnownHostsFile=/dev/null -o StrictHostKeyChecking=no -o ConnectTimeout=20 -o ServerAliveInterval=10
	-o ControlMaster=auto -o ControlPath=./ssh -o ControlPersist=yes 10.77.0.21)

run() {
	# Without KVM, because that does not work on all machines. Fixed addresses let QEMU use its translations again.
	qemu-system-x86_64 -accel tcg,tb-size=1024 -cpu Westmere -smp 2 -m 1536 -nographic -vga none -monitor none \
		-kernel "$BIN/vm/kernel" -initrd "$BIN/vm/initramfs.cpio" \
		-append 'console=ttyS0 quiet panic=10 mitigations=off norandmaps net.ifnames=0 testbed.vm=1' \
		-drive "file=$disk/root,if=virtio,format=raw,cache=unsafe" -drive "file=$disk/second,if=virtio,format=raw,cache=unsafe" \
		-netdev tap,id=cable,ifname=v-w1,script=no,downscript=no -device virtio-net-pci,netdev=cable,mac=02:00:00:00:00:21,romfile= \
		-device virtio-rng-pci
}

case $1 in
on)
	[ ! -e "$disk/power" ] || { echo "error: host w1 is already on" >&2 && exit 1; }
	if [ ! -d "$disk" ]; then
		mkdir -p "$disk"
		cp --sparse=always "$BIN/vm/disk" "$disk/root"
		truncate -s 256M "$disk/second"
		ip tuntap add v-w1 mode tap
		ip link set v-w1 master br0 up
	fi
	setsid "$0" supervise </dev/null >>"$BED/logs/w1.console" 2>&1 &
	until "$0" exec w1 true </dev/null 2>/dev/null; do
		kill -0 $! 2>/dev/null || { echo "error: host w1 did not start; see $BED/logs/w1.console" >&2 && exit 1; }
		sleep 0.5
	done
	;;
supervise)
	echo $$ >"$disk/power"
	trap 'rm -f "$disk/power"' EXIT
	run
	;;
off)
	power=$(cat "$disk/power" 2>/dev/null) || exit 0
	kill -KILL -- "-$power" 2>/dev/null || true
	while kill -0 -- "-$power" 2>/dev/null; do sleep 0.05; done
	(cd "$disk" && "${ssh[@]}" -O exit 2>/dev/null) || true
	rm -f "$disk/power"
	;;
exec)
	[ -e "$disk/power" ] || { echo "error: host w1 is off" >&2 && exit 255; }
	cd "$disk"
	exec "${ssh[@]}" "cd /; umask 022; exec env -i HOME=/root TERM=dumb PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin $(printf '%q ' "${@:3}")"
	;;
esac
