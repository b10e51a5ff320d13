#!/usr/bin/env bash
# The first process of a host: prepares its network and root file system, and then runs its sshd.
set -euo pipefail

name=$1
address=$2
mac=$3
root=$BED/hosts/$name

# This /proc still has the process IDs of the outer namespaces. Tests find the processes of the host by its namespace.
read -r pid _ </proc/self/stat
echo "$pid $(readlink /proc/self/ns/pid)" >"$BED/run/$name"

ip link add eth0 address "$mac" type veth peer name "v-$name" netns /proc/self/fd/3
nsenter --net=/proc/self/fd/3 ip link set "v-$name" master br0 up
exec 3<&-
ip -batch - <<-IP
	link set lo up
	address add $address/24 dev eth0
	link set eth0 up
	route add default via ${address%.*}.1
IP
hostname "$name"

mount -t proc proc "$root/proc"
# Only the settings of the network belong to a host. The others would change this machine.
mount --bind -o ro "$root/proc/sys" "$root/proc/sys"
mount --bind "$root/proc/sys/net" "$root/proc/sys/net"
mount -o remount,bind,rw "$root/proc/sys/net"
mount -t sysfs -o ro sysfs "$root/sys"
mount -t tmpfs -o mode=755,size=1m tmpfs "$root/dev"
while read -r node major minor; do
	mknod -m 666 "$root/dev/$node" c "$major" "$minor"
done <<-NODES
	null 1 3
	zero 1 5
	full 1 7
	random 1 8
	urandom 1 9
	tty 5 0
NODES
mkdir "$root/dev/pts" "$root/run/sshd"
mount -t devpts -o newinstance,ptmxmode=0666,mode=620,gid=5 devpts "$root/dev/pts"
ln -s pts/ptmx "$root/dev/ptmx"
ln -s /proc/self/fd "$root/dev/fd"
ln -s fd/0 "$root/dev/stdin"
ln -s fd/1 "$root/dev/stdout"
ln -s fd/2 "$root/dev/stderr"

cd "$root"
mkdir -p mnt/old
pivot_root . mnt/old
umount -l /mnt/old
# The shell reaps orphaned processes, and stays without sshd, too.
exec env -i HOME=/root PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin \
	sh -c '/usr/sbin/sshd -D -e & while :; do wait; sleep 1; done'
