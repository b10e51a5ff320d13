# Changes one kernel setting, or one line of a file. The input has a function and its arguments.

load() { modprobe "$1"; }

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
	lock_host 10 || fail 'a step of another run is still at work'
	"$@"
}

with_words main
