#!/usr/bin/env bash
# The first process of a host: prepares its root file system and network, and then runs its systemd.
set -euo pipefail

name=$1
address=$2
root=$BED/hosts/$name/root

mount -t overlay "$name" -o "lowerdir=$IMAGE/root,upperdir=$BED/hosts/$name/upper,workdir=$BED/hosts/$name/work" "$root"
# The overlays of containers cannot be on another overlay. The logs are in the folder of the cluster, so that they stay.
for runtime in $([ "$CLUSTER" = k3s ] && echo rancher || echo containerd docker); do
	mkdir -p "$root/var/lib/$runtime"
	mount --bind "$BED/hosts/$name/$runtime" "$root/var/lib/$runtime"
done
[ -d "$BED/logs/$name/journal" ] || cp -a "$root/var/log/." "$BED/logs/$name/"
mount --bind "$BED/logs/$name" "$root/var/log"

mount -t proc proc "$root/proc"
mount -t sysfs sysfs "$root/sys"
if [ -e /sys/fs/cgroup/cgroup.controllers ]; then
	mount -t cgroup2 cgroup2 "$root/sys/fs/cgroup"
else
	mount -t tmpfs -o mode=755 tmpfs "$root/sys/fs/cgroup"
fi
while read -r _ folder type options _; do
	case $type in
	cgroup)
		mkdir "$root$folder"
		options=$(tr , '\n' <<<"$options" | grep -vE '^(rw|ro|nosuid|nodev|noexec|relatime|xattr|clone_children)$' | paste -sd,)
		[[ $options != name=* ]] || options=none,$options
		mount -t cgroup -o "$options" cgroup "$root$folder"
		;;
	cgroup2)
		mkdir "$root$folder"
		mount -t cgroup2 cgroup2 "$root$folder"
		;;
	esac
done < <(grep ' /sys/fs/cgroup/' /proc/mounts | grep -v "$BED")

dev=$root/dev
mount -t tmpfs -o mode=755,size=16m tmpfs "$dev"
while read -r node mode major minor; do
	mknod -m "$mode" "$dev/$node" c "$major" "$minor"
done <<-NODES
	null 666 1 3
	zero 666 1 5
	full 666 1 7
	random 666 1 8
	urandom 666 1 9
	tty 666 5 0
	kmsg 600 1 11
	fuse 666 10 229
NODES
mkdir "$dev"/{pts,shm,mqueue}
mount -t devpts -o newinstance,ptmxmode=0666,mode=620,gid=5 devpts "$dev/pts"
mount -t tmpfs -o mode=1777 tmpfs "$dev/shm"
mount -t mqueue mqueue "$dev/mqueue"
ln -s pts/ptmx "$dev/ptmx"
ln -s /proc/self/fd "$dev/fd"
ln -s fd/0 "$dev/stdin"
ln -s fd/1 "$dev/stdout"
ln -s fd/2 "$dev/stderr"
mount -t tmpfs -o mode=755 tmpfs "$root/run"
mkdir "$root/run/lock"
mount -t tmpfs -o mode=1777 tmpfs "$root/tmp"

# Only the settings of the network belong to a host. The others would change this machine.
for folder in proc/sys sys/module sys/kernel; do mount --bind -o ro "$root/$folder" "$root/$folder"; done
mount --bind "$root/proc/sys/net" "$root/proc/sys/net"
mount -o remount,bind,rw "$root/proc/sys/net"
# The kernel's own boot ID is that of this machine, and stays the same.
cat /proc/sys/kernel/random/uuid >"$root/run/boot-id"
mount --bind "$root/run/boot-id" "$root/proc/sys/kernel/random/boot_id"
# Writing to this file would restart this machine.
[ ! -e "$root/proc/sysrq-trigger" ] || mount --bind /dev/null "$root/proc/sysrq-trigger"
# The kubelet exits if it cannot set these, so files stand for them.
for setting in vm/{overcommit_memory,panic_on_oom} kernel/{panic,panic_on_oops,keys/root_maxkeys,keys/root_maxbytes}; do
	echo 0 >"$root/run/${setting##*/}"
	mount --bind "$root/run/${setting##*/}" "$root/proc/sys/$setting"
done

hostname "$name"
ip link set lo up
until ip link show eth0 >/dev/null 2>&1; do sleep 0.05; done
ip address add "$address/24" dev eth0
# A network card keeps its address. With a new one, the other hosts would not find this host for seconds after each boot.
ip link set eth0 address "02:00:00:00:00:${address##*.}" up
ip route add default via 10.77.0.1

cd "$root"
mkdir -p mnt/old
pivot_root . mnt/old
umount -l /mnt/old
mount --make-rshared /
exec env -i container=testbed HOME=/root PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin \
	/lib/systemd/systemd --log-target=journal
