# Functions that print the state of a machine in sections. They change nothing.

show() { section "$1" '' "$(shift && "$@" 2>/dev/null </dev/null)"; }

# For a command whose empty output would look harmless.
require() {
	text=$(shift && "$@" </dev/null) || fail "$2 has to work on the machine"
	section "$1" '' "$text"
}

units() {
	systemctl show -p Id -p ActiveState -p UnitFileState -p WantedBy -p RequiredBy -p BoundBy \
		kubelet k3s k3s-agent rke2-server rke2-agent k0sworker k0scontroller snap.microk8s.daemon-kubelite.service \
		containerd crio docker
}

# Units from /etc/fstab can be older than that file.
swap_at_boot() {
	[ "$(systemctl is-enabled swap.target)" != masked ] || return
	while read -r device _ type options _ || [ "$device" ]; do
		case $device,$type,$options, in '#'* | *,noauto,*) ;; *,swap,*) echo "$device in /etc/fstab" ;; esac
	done </etc/fstab
	for unit in /etc/systemd/system/*.*/*.swap /run/systemd/generator*/*.*/*.swap; do
		[ -e "$unit" ] && ! grep -q SourcePath=/etc/fstab "$unit" || continue
		[ "$(systemctl is-enabled "${unit##*/}")" = masked ] || echo "the unit ${unit##*/}"
	done
}

swap_settings() {
	{
		cat /var/lib/kubelet/config.yaml /var/lib/kubelet/*.env /etc/default/kubelet /etc/sysconfig/kubelet
		cat /etc/kubernetes/kubelet-config.yaml
		systemctl cat kubelet
	} | sed 's/#.*//' | grep -Eo 'failSwapOn: *false|fail-swap-on=false|swapoff'
}

mounts() {
	while read -r source path type options _; do
		case $source,$type,$options in
		*,nfs,* | *,nfs4,* | *,cifs,* | *,smb3,* | *,ceph,* | *,fuse.ceph* | *,fuse.glusterfs,* | /dev/rbd* | /dev/nbd*)
			real=$(printf '%b' "$(printf '%s' "$path" | sed 's/\\/\\0/g')")
			{
				timeout -s KILL 5 stat -f "$real" >/dev/null 2>&1 && state=network || state=hangs
				printf '%s %s\n' $state "$path"
			} &
			;;
		*) printf 'local %s\n' "$path" ;;
		esac
	done </proc/self/mounts
	wait
}

# needs-restarting also exits with 1 if it crashes. Debian creates its file only with one of two packages.
needs_reboot() {
	if [ -e /run/reboot-required ] || [ -e /run/reboot-needed ]; then
		echo yes
	elif command -v needs-restarting >/dev/null; then
		said=$(timeout 30 needs-restarting -r)
		case $?,$said in 0,*) echo no ;; 1,*'Reboot is required'*) echo yes ;; esac
	elif command -v zypper >/dev/null || [ -e /usr/share/update-notifier/notify-reboot-required ] ||
		[ -e /etc/kernel/postinst.d/unattended-upgrades ]; then
		echo no
	fi
}

kubeadm_files() {
	cd /etc/kubernetes && find -H manifests pki kubelet.conf bootstrap-kubelet.conf admin.conf super-admin.conf \
		controller-manager.conf scheduler.conf ! -type d ! -name '.*'
}

etcd_services() {
	ls /etc/etcd.env
	for comm in $(grep -lx etcd /proc/[0-9]*/comm); do grep -L kubepods "${comm%comm}cgroup"; done
}

# The folder of the node that is the volume etcd-data.
etcd_folder() {
	grep -B 3 -E '^ {4}name: etcd-data$' /etc/kubernetes/manifests/etcd.yaml | sed -n 's/^ *path: *//p' | tr -d "\"'"
}

identity() {
	show user id -u
	show id machine_id
	show boot cat /proc/sys/kernel/random/boot_id
	show hostname cat /proc/sys/kernel/hostname
	require addresses ip -o addr
}

state() { # operation, whether to ask if it needs a reboot
	identity
	find_socket
	section socket '' "$socket"
	for tool in find grep sed stat timeout; do command -v $tool >/dev/null || fail "$tool has to work on the machine"; done
	require clock date +%s
	show state systemctl is-system-running
	show units units
	show swap swap_at_boot
	show swapping sed 1d /proc/swaps
	show allows-swap swap_settings
	show mounts mounts
	require kubelet-folder readlink -m /var/lib/kubelet
	show files kubeadm_files
	show etcd-services etcd_services
	require port ss -ltnp 'sport = :10250'
	[ "$2" = false ] || show needs-reboot needs_reboot
	case $1 in reset | rejoin) ;; *) return 0 ;; esac
	show kubeadm kubeadm version -o short
	show cri-client sh -c 'command -v crictl || curl -V | grep HTTP2'
	show ca cat /etc/kubernetes/pki/ca.crt
	show kubelet-flags cat /var/lib/kubelet/kubeadm-flags.env
	show api-server grep -E '^ *- .?--' /etc/kubernetes/manifests/kube-apiserver.yaml
	show stage cat "$stage"
	folder=$(etcd_folder 2>/dev/null)
	show etcd-folder readlink -m "${folder:=/var/lib/etcd}"
	show etcd-data ls -d "$folder/member"
}

api_server() { sed -n 's/^ *server: *//p' /etc/kubernetes/kubelet.conf; }

pause_images() {
	{
		crictl info || cri Status '\2\10\1' | tr -c ' -~' '\n'
		containerd config dump
		cat /etc/crio/crio.conf /etc/crio/crio.conf.d/* /var/lib/rancher/*/agent/etc/containerd/config.toml
		cat /var/lib/kubelet/*.env
		systemctl cat cri-docker
	} | grep -Eo "(sandboxImage|sandbox_image|sandbox =|pause_image|pod-infra-container-image)[\"':= ]+[^\"', ]+" |
		sed -E "s/.*[\"'= ]//"
}

images() {
	find_socket
	[ "$socket" ] || fail 'found no socket of a container runtime'
	show pause pause_images
	if command -v crictl >/dev/null; then
		images=$(crictl --timeout 30s -i "unix://$socket" images -o json) && containers=$(crictl --timeout 30s ps -a -o json) || exit
	else
		command -v curl >/dev/null || fail 'it has neither crictl nor curl: install the package cri-tools'
		images=$(service=Image && cri ListImages '\0' | base64)
		containers=$(cri ListContainers '\0' | base64)
	fi
	section images '' "$images"
	section containers '' "$containers"
}

