#!/usr/bin/env bash
# Starts a host, causes faults, or runs a command on it. The script runs inside the outer namespaces of `bed.sh`.
#
#   host.sh on NAME | off NAME          boot; power cut: the disk stays, but the network and processes end
#   host.sh exec NAME COMMAND...        runs a command as root
#   host.sh freeze NAME | thaw NAME     stops and continues all processes; the kernel still accepts connections
#   host.sh cut NAME | reconnect NAME   disconnects the network; `reconnect` also makes it fast again
#   host.sh slow NAME BYTES             limits the bytes per second in each direction
#   host.sh fill NAME | empty NAME      makes the disk full; makes it large again
#   host.sh read-only-etc NAME          makes /etc read-only until the next boot
#   host.sh new-key NAME                replaces the host key
#   host.sh sudo NAME free|password|none    what sudo needs from the user `admin`
set -euo pipefail

: "${BED:?the folder of the bed}" "${NET:?the network of the hosts}"
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
action=$1
name=$2
shift 2
number=${name#cp}
disk=$BED/hosts/$name
testbed=$here/../../../target/testbed
# A restore of etcd has three logs of 64 MB at the same time.
readonly disk_size=256m

create_disk() {
	local folder
	mkdir -p "$disk"
	mount -t tmpfs -o "mode=755,size=$disk_size" "$name" "$disk"
	mkdir -p "$disk"/{dev,home,mnt,opt,proc,root,run,srv,sys,usr,etc/sudoers.d,etc/kubernetes/manifests} \
		"$disk"/var/{cache,lib/etcd,local/bin,local/sbin,log,spool}
	mkdir -m 1777 "$disk/tmp" "$disk/var/tmp"
	ln -s /run "$disk/var/run"
	# The programs of this machine, but neither its configuration nor /usr/local.
	mount --bind /usr "$disk/usr"
	mount -o remount,bind,ro "$disk/usr"
	mount --bind "$disk/var/local" "$disk/usr/local"
	# The programs of the test bed, in /srv/testbed/bin.
	if [ -d "$testbed" ]; then
		mkdir "$disk/srv/testbed"
		mount --bind "$testbed" "$disk/srv/testbed"
		mount -o remount,bind,ro "$disk/srv/testbed"
		if [ -n "${TESTBED_BIN:-}" ]; then
			mkdir -p "$testbed/bin"
			mount --bind -o ro "$TESTBED_BIN" "$disk/srv/testbed/bin"
		fi
	fi
	for folder in /bin /sbin /lib*; do
		if [ -L "$folder" ]; then
			cp -P "$folder" "$disk$folder"
		else
			mkdir "$disk$folder"
			mount --bind -o ro "$folder" "$disk$folder"
		fi
	done
	cp -rP /etc/alternatives /etc/ld.so.* /etc/protocols /etc/services "$here"/etc/* "$disk/etc/" 2>/dev/null || true
	chmod 600 "$disk/etc/shadow"
	echo "$name" >"$disk/etc/hostname"
	printf '127.0.0.1 localhost\n%s %s\n' "$NET.$((10 + number))" "$name" >"$disk/etc/hosts"
	tr -d - </proc/sys/kernel/random/uuid >"$disk/etc/machine-id"
	sudo_needs free
	create_key
	install -D -m 600 "$BED/id.pub" "$disk/root/.ssh/authorized_keys"
	mkdir -p "$disk/home/admin"
	cp -r "$disk/root/.ssh" "$disk/home/admin/"
	chown -R 1000:1000 "$disk/home/admin"
	chmod 700 "$disk/root" "$disk"/{root,home/admin}/.ssh
}

create_key() {
	rm -f "$disk"/etc/ssh/ssh_host_*
	ssh-keygen -q -t ed25519 -N '' -C "$name" -f "$disk/etc/ssh/ssh_host_ed25519_key"
}

sudo_needs() {
	local file=$disk/etc/sudoers
	case $1 in
	free) set -- 'admin ALL=(ALL) NOPASSWD: ALL' ;;
	password) set -- 'admin ALL=(ALL) ALL' ;;
	none) set -- '' ;;
	*) echo "error: sudo needs free, password or none" >&2 && exit 2 ;;
	esac
	printf 'Defaults env_reset, !lecture\nroot ALL=(ALL) ALL\n%s\n' "$1" >"$file.new"
	chmod 440 "$file.new"
	mv "$file.new" "$file"
}

wait_for_sshd() { # ID of a process that the host needs
	for _ in {1..3000}; do
		[ ! -s "$disk/run/sshd.pid" ] || return 0
		kill -0 "$1" 2>/dev/null || break
		sleep 0.02
	done
	echo "error: sshd of $name did not start" >&2
	tail -20 "$BED/logs/$name.log" >&2
	exit 1
}

# The ID of the host's first process.
find_init() {
	read -r init _ 2>/dev/null <"$BED/run/$name" || { echo "error: host $name is powered off" >&2 && exit 255; }
}

in_host() {
	find_init
	nsenter --target "$init" --mount --uts --ipc --net --pid --root --wd -- "$@"
}

case $action in
mac) printf '02:00:%02x:%02x:%02x:%02x\n' ${NET//./ } "$number" ;;
on)
	[ -d "$disk/etc" ] || create_disk
	mount -t tmpfs -o mode=755 tmpfs "$disk/run"
	exec 3</proc/self/ns/net
	setsid unshare --mount --uts --ipc --net --pid --fork --kill-child --propagation private \
		"$here/init.sh" "$name" "$NET.$((10 + number))" "$("$0" mac "$name")" </dev/null >>"$BED/logs/$name.log" 2>&1 &
	wait_for_sshd $!
	;;
off)
	find_init
	rm "$BED/run/$name"
	# First the network, so that no connection is closed.
	ip link delete "v-$name"
	kill -KILL "$init"
	while [ -e "/proc/$init" ]; do sleep 0.02; done
	umount -l "$disk/run"
	;;
exec)
	find_init
	# If nsenter forks, `freeze` stops it with its child, but `thaw` does not reach it. unshare only waits.
	exec nsenter --target "$init" --mount --uts --ipc --net --pid --root --wd --no-fork -- unshare --fork -- \
		env -i HOME=/root TERM=dumb PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin "$@"
	;;
# A signal to -1 reaches all processes of the host at once, but neither its first process nor the sender.
freeze) in_host bash -c 'kill -STOP -- -1' ;;
thaw) in_host bash -c 'kill -CONT -- -1' ;;
cut) ip link set "v-$name" nomaster ;;
reconnect)
	tc qdisc delete dev "v-$name" root 2>/dev/null || true
	in_host tc qdisc delete dev eth0 root 2>/dev/null || true
	ip link set "v-$name" master br0
	;;
slow)
	limit=(root tbf rate "${1}bps" burst 16kb latency 1s)
	tc qdisc replace dev "v-$name" "${limit[@]}"
	in_host tc qdisc replace dev eth0 "${limit[@]}"
	;;
# A full disk needs no memory: the file system is made as small as its files.
fill) mount -o "remount,size=$(df --block-size=1 --output=used "$disk" | tail -1 | tr -d ' ')" "$disk" ;;
empty) mount -o "remount,size=$disk_size" "$disk" ;;
read-only-etc) in_host sh -c 'mount --bind /etc /etc && mount -o remount,bind,ro /etc' ;;
new-key)
	create_key
	read -r sshd <"$disk/run/sshd.pid"
	rm "$disk/run/sshd.pid"
	in_host kill -HUP "$sshd"
	wait_for_sshd "$init"
	;;
sudo) sudo_needs "$1" ;;
*) echo "error: unknown action: $action" >&2 && exit 2 ;;
esac
