# Functions that change a machine. Each can run again after it was interrupted.

# In its own session, and without the lock, which a daemon would keep.
logged() {
	setsid "$@" >"$work/log" 2>&1 </dev/null 7>&- 9>&- && return
	code=$?
	fail "exit code $code: $({ grep -E '\[ERROR|^error' "$work/log" || tail -n 3 "$work/log"; } | tr -s '\t\n' '  ' | head -c 900)"
}

run_command() {
	cat >"$work/command"
	# Its programs must not inherit ignored signals.
	trap : HUP INT TERM PIPE
	logged sh "$work/command"
}

power() { # reboot or poweroff, boot ID
	[ "$(cat /proc/sys/kernel/random/boot_id)" != "$2" ] || systemctl --no-block "$1"
}

unpack() { # files below /etc/kubernetes; data: the archive
	mark changed
	tar -C /etc/kubernetes -xzpf - -- "$@"
}

mark() { mkdir -p /etc/kubernetes && echo "$1" >$stage && sync || exit; }

finish() { rm -f $stage; }

# Without that phase, kubeadm leaves etcd and its data alone. Without a kubeconfig, it waits for no API server.
reset() { # socket, the folder of etcd or nothing
	find_socket "$1"
	to_the_end
	mark changed
	logged systemctl stop kubelet
	# Old releases of kubeadm delete the content of a mount that is busy.
	for path in $(cut -d ' ' -f 2 /proc/self/mounts | grep "^$(readlink -m /var/lib/kubelet)/" | sort -ru); do
		logged umount "$path"
	done
	logged kubeadm reset --force --skip-phases=remove-etcd-member --kubeconfig="$work/none" --cri-socket="$1"
	# kubeadm only warns about its failures.
	left=$(pod_containers) && [ -z "$left" ] || fail "kubeadm reset has left containers: $(grep -i 'fail' "$work/log" | tail -c 500)"
	[ -z "$2" ] || rm -rf --one-file-system "$2/member"
}

# The token is only in memory and in files below /run, never in the arguments of a program.
join() { # the configuration, the kubeconfig for discovery
	to_the_end
	mark changed
	printf '%s\n' "$1" >"$work/config"
	printf '%s\n' "$2" >"$work/discovery"
	cd "$work" && logged kubeadm join --config config
	mark joined
}

# The next reading shows what is left.
remove_images() { # IDs
	find_socket
	for id; do
		if has_crictl; then
			crictl --timeout 120s rmi "$id"
		else
			case $id in sha256:*) cri RemovePrefixedImage "${id#*:}" ;; *) cri RemoveImage "$id" ;; esac
		fi 2>&1 >/dev/null | tail -n 1
	done
}
