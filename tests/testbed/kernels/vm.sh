#!/usr/bin/env bash
# Runs a command as root in another kernel, on the root file system of this machine, which it cannot change.
#
#   vm.sh uml COMMAND...      user mode Linux: starts faster, but has no wireguard, and no nf_tables for IP
#   vm.sh qemu COMMAND...     the kernel of Debian on an emulated processor: has all modules, but computes slowly
#
# The last line of the output is the exit code of the command. The kernel ends with the program that started this script.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
[[ $# -ge 2 && $1 =~ ^(uml|qemu)$ ]] || { echo "usage: vm.sh uml|qemu COMMAND..." >&2 && exit 2; }
image=$("$here/image.sh")
# A kernel passes variables that it does not know to its first process.
variables=("INIT=$here/init.sh" "IMAGE=$image" "COMMAND=\"$(printf '%q ' "${@:2}")\"")
if [ "$1" = uml ]; then
	run=("$image/usr/bin/linux.uml" mem=512M quiet con=null "con0=fd:0,fd:1"
		root=/dev/root rootfstype=hostfs rootflags=/ ro "init=$here/init.sh" "${variables[@]}")
else
	# Without KVM, because that does not work on all machines.
	run=(qemu-system-x86_64 -accel tcg -cpu max -smp 2 -m 4096 -nographic -vga none -nic none -no-reboot
		-virtfs "local,path=/,mount_tag=host,security_model=none,readonly=on,multidevs=remap"
		-kernel "$(echo "$image"/boot/vmlinuz-*)" -initrd "$image/initramfs.cpio"
		-append "console=ttyS0 quiet panic=-1 mitigations=off ${variables[*]}")
fi
# User mode Linux starts many processes. The namespace ends them all.
exec setpriv --pdeathsig KILL -- unshare --pid --fork --kill-child --mount-proc -- \
	timeout --foreground 15m "${run[@]}" </dev/null
