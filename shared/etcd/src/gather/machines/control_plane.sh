# Functions of read.sh for what a node runs besides etcd. They print no key.

# The owner of this folder can make the kubelet run anything as root. Kubespray gives it to the user kube.
keeper=$(stat -Lc %u /etc/kubernetes 2>/dev/null) || keeper=0

is_trusted() { # paths
	owners=$(stat -c %u -- "$@" 2>/dev/null) && ! echo "$owners" | grep -qvxE "0|$keeper"
}

started() { # name, process
	start=$(sed 's/.*) //' "/proc/${2:-0}/stat" | cut -d ' ' -f 20 | grep -xE '[0-9]+') || return
	start=$(($(sed -n 's/^btime //p' /proc/stat) + start / 100))
	section started "$1" "$start"
}

# A move changes the ctime of a file, or that of its folder without the mtime. What was moved last has run last.
arrival() { # file
	own=$(stat -c %Z -- "$1") folder=$(stat -c %Z -- "${1%/*}")
	[ "$own" -gt "$folder" ] || [ "$(stat -c %z -- "${1%/*}")" = "$(stat -c %y -- "${1%/*}")" ] || own=$folder
	echo "$own"
}

# Where people put manifests to stop their pods. Other users must not have written them or their folders.
copies() { # name
	for folder in /etc/kubernetes /etc/kubernetes/* /etc/kubernetes/*/* /root /root/* /root/*/manifests /tmp /tmp/manifests*; do
		path=$folder/$1.yaml
		[ -f "$path" ] && is_trusted "$path" "$folder" "$folder/.." || continue
		section file "$(arrival "$path") $path" "$(tail -c 32768 -- "$path")"
	done
}

# Manifests of other pods in the same places, with the time of their last move; and when such static pods have started.
other_pods() {
	find /etc/kubernetes/ /root /tmp -maxdepth 2 \( ! -user 0 ! -user "$keeper" -o -name '.*' -o -name "*$newline*" \) -prune -o -type f -size -32k \
		\( -name '*.y*ml' -o -name '*.json' \) -exec grep -lE '^(kind| *"kind"): *"?Pod"?,? *$' {} + |
		grep -vE '/(etcd|kube-apiserver|kube-controller-manager|kube-scheduler)[^/]*$' | head -n 40 |
		while read -r path; do section pod "$(stat -c %Z -- "$path") $path" "$(cat -- "$path")"; done
	for logs in /var/log/pods/*; do
		name=${logs#*_}
		case $name in *_*-* | etcd-* | kube-apiserver-* | kube-controller-manager-* | kube-scheduler-*) continue ;; esac
		started "${name%_*}" "$(static_processes "${name%_*}" | head -n 1)"
	done
}

client_certificate() { # kubeconfig
	user=$(current_user "$1") file=$(printf '%s\n' "$user" | sed -n 's/^ *client-certificate: *//p')
	printf '%s\n' "$user" | sed -n 's/^ *client-certificate-data: *//p' | base64 -d | (cd "${1%/*}" && cat - "$file") |
		sed -n '/BEGIN CERTIFICATE/,/END CERTIFICATE/p'
}

installer() {
	for name in rke2 k3s; do
		[ ! -d /var/lib/rancher/$name/server/db/etcd ] || section installer $name ''
	done
	# A server without etcd, or without the disk of its data. Its process has another name without the launcher of a release.
	if [ -e /etc/systemd/system/multi-user.target.wants/k3s.service ] || [ -d /var/lib/rancher/k3s/server/db ]; then
		[ -e /etc/kubernetes/kubelet.conf ] || section installer k3s ''
		! systemctl show -p MainPID k3s 2>/dev/null | grep -q '=[1-9]' || section k3s '' ''
	fi
	for path in /etc/systemd/system/etcd.service /etc/systemd/system/*.wants/etcd.service; do
		[ -f "$path" ] || continue
		section installer systemd ''
		section service '' "$(systemctl show -p LoadState -p ExecStart -p Environment -p EnvironmentFiles etcd)"
		break
	done
}

control_plane() {
	installer
	copies etcd
	[ -r /etc/kubernetes/kubelet.conf ] || [ -r /etc/kubernetes/scheduler.conf ] || return
	started kubelet "$(systemctl show -p MainPID kubelet | cut -d = -f 2)"
	section endpoint '' "$(current_user /etc/kubernetes/admin.conf | sed -n 's/^ *server: *//p')"
	other_pods
	for path in /etc/kubernetes/*.conf; do section file "$(stat -Lc %Y -- "$path") $path" "$(client_certificate "$path")"; done
	for name in etcd kube-apiserver kube-controller-manager kube-scheduler; do
		[ $name = etcd ] || [ -e /etc/kubernetes/manifests/$name.yaml ] || copies $name
		started $name "$(processes $name | tail -n 1)"
	done
} 2>/dev/null </dev/null

