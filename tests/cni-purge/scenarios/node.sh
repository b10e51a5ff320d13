# What all scenarios use. They are one script, and its argument is the function that creates what a CNI leaves.
set -e
number=$(hostname | tr -dc 0-9)
gateway=$(ip route show default | cut -d ' ' -f 3)
address=${gateway%.*}.$((number + 10))
# The pods of this node, and those of the next one.
pods=10.244.$number
peer=10.244.$((number + 1))
peer_address=${gateway%.*}.$((number + 11))

# program LINK DIRECTION NAME: attaches a BPF program that lets all packets pass.
program() {
	tc qdisc replace dev "$1" clsact
	perl /run/bpf.pl program "$3" /sys/fs/bpf/new
	tc filter add dev "$1" "$2" bpf direct-action object-pinned /sys/fs/bpf/new
	rm /sys/fs/bpf/new
}

# map PATH: pins a BPF map in this file.
map() {
	mkdir -p "${1%/*}"
	perl /run/bpf.pl map "${1##*/}" "$1"
}

# cgroups FOLDER: mounts the cgroups of this machine, read-only, so that an error cannot delete them.
cgroups() {
	mkdir -p "$1"
	# In the first cgroup namespace, a mount would reset the options of the whole machine.
	unshare --cgroup mount -t cgroup2 cgroup2 "$1"
	mount -o remount,bind,ro "$1"
}

# pod_link NAME: the link of a pod that the container runtime has lost.
pod_link() {
	ip netns add pod
	ip link add "$1" type veth peer name eth0 netns pod
	ip link set "$1" up
	ip route add "$pods.9" dev "$1"
}
