#!/bin/bash
# The first process on the root file system of another kernel: runs $COMMAND, and powers off.
# If a step fails, the kernel ends with this process.
set -e
[ $$ -eq 1 ] || { echo "error: this would power off your machine; use vm.sh" >&2 && exit 2; }
export PATH=/run/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME=/root TMPDIR=/run
mount -t proc proc /proc
mount -t sysfs sysfs /sys
mount -t cgroup2 cgroup2 /sys/fs/cgroup
mount -t tmpfs tmpfs /run
ln -sfn /proc/self/fd /dev/fd
ip link set lo up

# The modules are not in /lib/modules. The kernel also uses this program when it needs one.
mkdir /run/bin
printf '#!/bin/sh\nexec /sbin/modprobe --dirname %q "$@"\n' "$IMAGE" >/run/bin/modprobe
chmod +x /run/bin/modprobe
echo /run/bin/modprobe >/proc/sys/kernel/modprobe

code=0
bash -c "$COMMAND" || code=$?
printf '\nexit code %s\n' $code
echo o >/proc/sysrq-trigger
exec sleep infinity
