processes() { # name; one of its arguments, in lines, or nothing
	for process in $(node_processes "$(printf %.15s "$1")"); do
		if [ $# = 1 ] || tr '\0' '\n' <"$process/cmdline" | grep -qxF -e "$2"; then echo "${process#/proc/}"; fi
	done 2>/dev/null
}

# The same for any static pod. Unlike the UID of a pod from the API, its UID has no hyphen.
static_processes() { # its name, which ends with that of the node
	for logs in /var/log/pods/*_"$1"_*; do
		case ${logs##*_} in *[!0-9a-f]*) continue ;; esac
		for process in $(grep -l "pod${logs##*_}" /proc/[0-9]*/cgroup | cut -d / -f 3); do
			grep -qxE 'pause|conmon' "/proc/$process/comm" || echo "$process"
		done
	done 2>/dev/null | sort -n
}

