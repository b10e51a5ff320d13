# Runs containerd and a kubelet on a light host, until both are killed.
#
#   kubelet.sh CGROUP ADDRESS [OPTIONS]     OPTIONS: those of the mount of cgroup v2, if this machine has nothing else
#
# Light hosts have no cgroups of their own: several kubelets would use the same ones, and each would kill the pods of the
# others. So the root of this host is CGROUP.
set -e
PATH=/usr/local/sbin:/usr/local/bin:$PATH

# All hierarchies of cgroup v1, as mount options: `memory`, `cpu,cpuacct`, `name=systemd`.
hierarchies() { sed -n 's/^[1-9][0-9]*:\([^:]*\):.*/\1/p' /proc/self/cgroup; }

# In cgroup v2, a group passes its controllers on only if it has no process itself.
delegate() { sed 's/[^ ][^ ]*/+&/g' "$1/cgroup.controllers" >"$1/cgroup.subtree_control"; }

if [ "$1" != inside ] && [ -n "${3:-}" ]; then
	# Other options would apply to the whole machine.
	mount -t cgroup2 -o "$3" cgroup2 /mnt
	delegate /mnt
	mkdir -p "/mnt/$1"
	echo $$ >"/mnt/$1/cgroup.procs"
	umount /mnt
	exec unshare --cgroup sh "$0" inside "$2" "$3"
elif [ "$1" != inside ]; then
	for options in $(hierarchies); do
		mount -t cgroup -o "$options" cgroup /mnt
		folder=/mnt/$1
		mkdir -p "$folder"
		# A process can enter a cpuset only if it has CPUs and memory.
		if [ -e "$folder/cpuset.cpus" ]; then
			cat /mnt/cpuset.cpus >"$folder/cpuset.cpus"
			cat /mnt/cpuset.mems >"$folder/cpuset.mems"
			echo 1 >"$folder/cgroup.clone_children"
		fi
		echo $$ >"$folder/cgroup.procs"
		umount /mnt
	done
	exec unshare --cgroup sh "$0" inside "$2"
fi

if [ -n "${3:-}" ]; then
	mount -t cgroup2 cgroup2 /sys/fs/cgroup
	mkdir /sys/fs/cgroup/system
	echo $$ >/sys/fs/cgroup/system/cgroup.procs
	delegate /sys/fs/cgroup
else
	mount -t tmpfs -o mode=755 tmpfs /sys/fs/cgroup
	for options in $(hierarchies); do
		folder=/sys/fs/cgroup/${options#name=}
		mkdir "$folder"
		mount -t cgroup -o "$options" cgroup "$folder"
	done
fi
# There is no name server, so that it fails at once to pull an image.
echo "nameserver 127.0.0.1" >/etc/resolv.conf
# The kubelet does not start without the messages of the kernel.
mknod -m 600 /dev/kmsg c 1 11
# Several kubelets exceed the default. This limit applies to the whole machine.
[ "$(cat /proc/sys/fs/inotify/max_user_instances)" -ge 2048 ] ||
	unshare --mount-proc sh -c 'echo 2048 >/proc/sys/fs/inotify/max_user_instances'
# The kubelet exits if it cannot set these, so files stand for them.
for setting in vm/overcommit_memory vm/panic_on_oom kernel/panic kernel/panic_on_oops kernel/keys/root_maxkeys kernel/keys/root_maxbytes; do
	echo 0 >"/run/${setting##*/}"
	mount --bind "/run/${setting##*/}" "/proc/sys/$setting"
done

# The only image, for sandboxes and for pods. There is no registry.
pause=docker.io/library/pause:latest
# containerd 1.6 and 2 can both read version 2.
cat >/etc/containerd.toml <<-TOML
	version = 2
	[plugins."io.containerd.grpc.v1.cri"]
	  disable_apparmor = true
	  restrict_oom_score_adj = true
	  sandbox_image = "$pause"
TOML
# If it is killed, it starts again.
until containerd --config /etc/containerd.toml || [ $? -ne 137 ]; do sleep 0.1; done &
until ctr version >/dev/null 2>&1; do
	kill -0 $!
	sleep 0.1
done
ctr --namespace k8s.io images import /srv/testbed/bin/pause.tar

cat >/etc/kubernetes/kubelet.yaml <<-YAML
	apiVersion: kubelet.config.k8s.io/v1beta1
	kind: KubeletConfiguration
	cgroupDriver: cgroupfs
	enforceNodeAllocatable: []
	failCgroupV1: false
	failSwapOn: false
	localStorageCapacityIsolation: false
YAML
kubelet --config=/etc/kubernetes/kubelet.yaml --kubeconfig=/etc/kubernetes/kubelet.conf --node-ip="$2"
