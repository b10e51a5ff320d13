# Pods can run programs with the same names. The kernel keeps 15 characters of a name.
processes() { # name; one of its arguments, in lines, or nothing
	for comm in $(grep -lx "$(printf %.15s "$1")" /proc/[0-9]*/comm 2>/dev/null); do
		process=${comm%/comm}
		if [ "$(readlink "$process/ns/net")" = "$(readlink /proc/self/ns/net)" ] &&
			{ [ $# = 1 ] || tr '\0' '\n' <"$process/cmdline" | grep -qxF -e "$2"; }; then
			echo "${process#/proc/}"
		fi
	done 2>/dev/null
}

