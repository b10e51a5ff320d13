#!/usr/bin/env bash
# Starts and stops a host of the cluster, or runs a command on it. A host has its own systemd and namespaces. The script runs
# inside the outer namespaces, and the host ends with their first process, `bed.sh inside`.
#
#   host.sh on NAME | off NAME | exec NAME COMMAND...
#
# `off` is a power cut: the disk stays, but the network, mounts and processes end. `systemctl reboot` and `poweroff` on the host
# work as on a machine.
#
# The folder of a host has two process IDs: in `power` that of `host.sh supervise`, while the host is on or restarts, and in `pid`
# that of its first process.
set -euo pipefail

. "${BED:?the folder of the bed}/settings"
name=$2
[ "$SHAPE-$name" != vm-w1 ] || exec "$(dirname "$0")/../vm/host.sh" "$@"
disk=$BED/hosts/$name
case $name in
cp[123]) number=${name#cp} ;;
w[12]) number=1${name#w} ;;
*) echo "error: unknown host $name; the hosts are cp1, cp2, cp3, w1 and w2" >&2 && exit 2 ;;
esac
address=10.77.0.$((10 + number))

is_v2() { [ -e /sys/fs/cgroup/cgroup.controllers ]; }

# Enters all hierarchies, so that the cgroups of the host's systemd and kubelet are below these.
enter_cgroups() { # [leaf]: in cgroup v2, a group that passes controllers on can have no process
	local hierarchy
	if is_v2; then
		mkdir -p "/sys/fs/cgroup/$CGROUP/$name/${1:-}"
		echo $BASHPID >"/sys/fs/cgroup/$CGROUP/$name/${1:-}/cgroup.procs"
		return
	fi
	for hierarchy in /sys/fs/cgroup/*/; do
		[ -w "$hierarchy$CGROUP/$name/cgroup.procs" ] && [ ! -L "${hierarchy%/}" ] || continue
		echo $BASHPID >"$hierarchy$CGROUP/$name/cgroup.procs"
	done
}

make_cgroups() {
	local hierarchy folder file
	if is_v2; then
		# That of the last boot still passes its controllers on.
		[ ! -d "/sys/fs/cgroup/$CGROUP/$name" ] || rmdir "/sys/fs/cgroup/$CGROUP/$name"
		mkdir -p "/sys/fs/cgroup/$CGROUP"
		for folder in /sys/fs/cgroup{,"/$CGROUP"}; do
			sed 's/[^ ][^ ]*/+&/g' "$folder/cgroup.controllers" >"$folder/cgroup.subtree_control"
		done
		return
	fi
	for hierarchy in /sys/fs/cgroup/*/; do
		[ ! -L "${hierarchy%/}" ] || continue
		mkdir -p "$hierarchy$CGROUP/$name"
		# A process can enter a cpuset only if it has CPUs and memory.
		[ -f "${hierarchy}cpuset.cpus" ] || continue
		for folder in "$hierarchy$CGROUP" "$hierarchy$CGROUP/$name"; do
			for file in cpuset.cpus cpuset.mems; do
				cat "$hierarchy$file" >"$folder/$file"
			done
			echo 1 >"$folder/cgroup.clone_children"
		done
	done
}

# Prints the ID of the first process, once that is systemd. Before, commands would run in the file system of this machine.
first_process() {
	local pid
	pid=$(cat "$disk/pid" 2>/dev/null) && [[ $(cat "/proc/$pid/comm" 2>/dev/null) == systemd* ]] && echo "$pid"
}

boot() { # sets `unshare` to the ID of the process that ends with the host
	local pid
	make_cgroups
	# `pgrep -P` below must find only the host, so this starts no other child.
	(exec unshare --mount --uts --ipc --net --pid --fork --kill-child --propagation private "$0" first "$name") &
	unshare=$!
	for _ in {1..50}; do
		pid=$(pgrep -P $unshare) && break
		sleep 0.1
	done
	echo "${pid:?the host did not start}" >"$disk/pid"
	# The network cable. The kernel deletes both ends when the host ends.
	ip link add "v-$name" type veth peer name eth0 netns "$pid"
	ip link set "v-$name" master br0 up
}

# Waits until nothing is left of the last boot. The kernel deletes the network after the last process.
clean_up() {
	local pid
	pid=$(cat "$disk/pid" 2>/dev/null) || true
	while [ -e "/proc/${pid:-none}" ] || ip link show "v-$name" >/dev/null 2>&1; do sleep 0.05; done
	find /sys/fs/cgroup/{,*/}"$CGROUP/$name" -mindepth 1 -depth -type d -exec rmdir {} \; 2>/dev/null || true
	rm -f "$disk/pid"
}

case $1 in
on)
	[ ! -e "$disk/power" ] || { echo "error: host $name is already on" >&2 && exit 1; }
	if [ ! -d "$disk" ]; then
		mkdir -p "$disk"/{upper/etc,work,root,containerd,docker,rancher} "$BED/logs/$name"
		echo "$name" >"$disk/upper/etc/hostname"
		tr -d - </proc/sys/kernel/random/uuid >"$disk/upper/etc/machine-id"
		# Hard links are enough for layers and blobs, because they never change. The databases do.
		if [ "$CLUSTER" = new ]; then
			cp -al "$IMAGE/containerd/." "$disk/containerd/"
			(cd "$IMAGE/containerd" && find . -name '*.db' -exec cp --remove-destination {} "$disk/containerd/{}" \;)
		elif [ -d "$IMAGE/docker" ]; then
			cp -al "$IMAGE/docker/overlay2" "$disk/docker/"
			cp -a "$IMAGE/docker/image" "$disk/docker/"
		fi
	fi
	setsid "$0" supervise "$name" </dev/null >>"$BED/logs/$name.console" 2>&1 &
	until first_process >/dev/null; do
		kill -0 $! 2>/dev/null || { echo "error: host $name did not start; see $BED/logs/$name.console" >&2 && exit 1; }
		sleep 0.05
	done
	;;
first)
	# Only this process enters: systemd cannot move one of another PID namespace to a leaf.
	enter_cgroups
	exec unshare --cgroup "$(dirname "$0")/init.sh" "$name" "$address"
	;;
supervise)
	echo $$ >"$disk/power"
	trap 'rm -f "$disk/power"' EXIT
	# The exit code of unshare is 129 after `reboot`, and 130 after `poweroff`.
	status=129
	while [ $status -eq 129 ]; do
		boot
		status=0
		wait $unshare || status=$?
		clean_up
	done
	;;
off)
	power=$(cat "$disk/power" 2>/dev/null) || exit 0
	# Its process group has `supervise`, which would boot the host again, and `unshare`, with which the host ends.
	kill -KILL -- "-$power" 2>/dev/null || true
	clean_up
	rm -f "$disk/power"
	;;
exec)
	pid=$(first_process) || { echo "error: host $name is off" >&2 && exit 255; }
	shift 2
	enter_cgroups commands
	# If nsenter forks, it stops whenever its child stops, and nothing on the host can continue it. A shutdown stops all processes
	# for a moment, and would then wait for ever until nsenter reaps the child. unshare only waits.
	exec nsenter --target "$pid" --mount --uts --ipc --net --pid --cgroup --root --wd --no-fork -- unshare --fork -- \
		env -i HOME=/root TERM=dumb PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin "$@"
	;;
esac
