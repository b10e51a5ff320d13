# Changes one kernel setting, or one line of a file. The input has a function and its arguments.

# Fails if a line of modprobe.d has this command for the module. In its name, - and _ are the same.
obey() { # command, module
	rule=$(grep -sHnE "^[[:space:]]*$1[[:space:]]+$(echo "$2" | sed 's/_/[-_]/g')([[:space:]]|\$)" \
		/etc/modprobe.d/*.conf /run/modprobe.d/*.conf /usr/local/lib/modprobe.d/*.conf /lib/modprobe.d/*.conf | head -n 1)
	[ -z "$rule" ] || fail "a rule keeps the module $2 from loading; remove this line, and re-run: $rule"
}

load() {
	# modprobe would load it now, but no boot would.
	obey blacklist "$1"
	modprobe "$1" && code=0 || code=$?
	# With `install NAME /bin/true`, modprobe succeeds without the module.
	[ -d "/sys/module/$1" ] || obey install "$1"
	return $code
}

set_value() { echo "$2" >"/proc/sys/$1"; }

edit() { # file, line, old value, new value
	sed -n "$2p" "$1" | grep -Eq "=[[:space:]]*($3|$4)" || fail "line $2 of $1 has changed"
	sed -i "$2s/\(=[[:space:]]*\)$3/\1$4/" "$(readlink -f "$1")"
}

append() { grep -qsxF "$2" "$1" || { mkdir -p "${1%/*}" && echo "$2" >>"$1"; }; }

remove() { # file, text of a line
	[ -e "$1" ] || return 0
	if rest=$(grep -vxF "$2" "$1"); then echo "$rest" >"$1"; else rm "$1"; fi
}

main() {
	lock_host 10 /run/kubectl-upkeep-host.lock || fail 'a step of another run is still at work'
	"$@"
}

with_words main
