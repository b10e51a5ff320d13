# Changes a node. The first line of the input is a token or `-`. Then come batches: a line `TOOL LENGTH UNDO-LENGTH`, what
# the tool reads, and what it reads to undo that. The last line is `end`. The script does not know what its input means.
#
# With a token, it undoes all batches after 20 seconds, unless settle.sh has confirmed them.

# take LENGTH: so many bytes of the input, as one block. `head -c` of busybox would read more.
take() { test "$1" = 0 || dd bs="$1" count=1 iflag=fullblock 2>/dev/null; }

# await SECONDS COMMAND...: repeats a command until it succeeds.
await() {
	read -r now _ </proc/uptime
	end=$((${now%.*} + $1))
	shift
	until "$@"; do
		read -r now _ </proc/uptime
		if [ "${now%.*}" -ge "$end" ]; then return 1; fi
		sleep 0.2 2>/dev/null || sleep 1
	done
}

# Each program has 60 seconds. It ignores other signals, as this script does. Some systems have no timeout.
limit='timeout -s KILL 60'
$limit true 2>/dev/null || limit=''

restore() {
	if [ "$tool" != "${tried:-}" ]; then
		program=$(saver "${tool%-*}" "${tool#*-}")
		program=${program%-save}-restore
		# Other programs can lock legacy rules. Old releases cannot wait for them.
		lock=-w lent=$(lender "$program") tried=$tool
		[ "${tool#*-}" = legacy ] && $limit $lent "$program" -n -w </dev/null 2>/dev/null || lock=''
	fi
	$limit $lent "$program" -n $lock
}

# Unlike `ipset restore`, this continues after an error. Its exit code is always 0.
ipsets() {
	$limit ipset -exist -
	[ ! -s "$folder/said" ] || ! grep -qv '^Warning: ' "$folder/said"
}

# conntrack also fails if there is nothing to delete.
forget() {
	! while read -r filter; do $limit conntrack -D $filter </dev/null; done 2>&1 >/dev/null |
		grep -v ' flow entries have been deleted' >&2
}

delete() {
	# busybox has no such option.
	stay=--one-file-system
	rm $stay -f 2>/dev/null || stay=''
	$limit xargs -0 rm -rf $stay --
}

write() {
	IFS= read -r path
	cat >"$path" && chmod 644 "$path"
}

restart() { # the unit that serves the socket of the runtime
	systemctl is-active "$1" || return 0
	find_socket
	$limit systemctl restart "$1" && await 30 answers
}

answers() { has_crictl || cri Version 2>/dev/null; }

load() {
	IFS= read -r configs
	case $configs in restart\ *) restart "${configs#* }"; return ;; esac
	IFS= read -r text
	if read -r seconds; then sleep "$seconds"; fi
	find_socket
	if await 10 is_loaded; then return; fi
	echo "the container runtime has not loaded the configuration in $configs" >&2
	return 1
}

is_loaded() {
	case $({ $limit crictl info || cri Status | tr -d '\0'; } </dev/null 2>/dev/null) in *"$text"*) return ;; esac
	# The runtime reads all configurations again when a file in their folder is written or deleted.
	echo >"$configs/.kubectl-upkeep"
	rm "$configs/.kubectl-upkeep"
	return 1
}

# Programs in containers have 30 seconds to end. crictl itself would wait only 2 seconds for the runtime.
sandboxes() {
	find_socket
	has_crictl || { sandboxes_by_curl; return; }
	export crictl="$limit crictl --timeout 60s"
	xargs -n 1 -P 16 sh -c '
		$crictl ps -q --pod "$0" | xargs -r -n 1 -P 16 $crictl stop --timeout 30
		$crictl stopp "$0" && $crictl rmp "$0" && exit
		pods=$($crictl pods -q --id "$0") && test -z "$pods"'
}

sandbox_by_curl() {
	for id in $(cri ContainersOfSandbox "$1" | cri_ids); do
		# An empty answer has 5 bytes: then the container belongs to another sandbox.
		if [ "$(cri ContainerInSandbox "$id" "$1" | wc -c)" -gt 5 ]; then
			cri StopContainer "$id" &
		fi
	done
	wait
	cri StopPodSandbox "$1" && cri RemovePodSandbox "$1"
}

sandboxes_by_curl() (
	count=0
	while read -r sandbox; do
		sandbox_by_curl "$sandbox" &
		count=$((count + 1))
		if [ $((count % 16)) = 0 ]; then wait; fi
	done
	wait
	test ! -s "$folder/said"
)

# each PROGRAM...: runs it with the words of each line. It continues after an error.
each() (
	set -f
	code=0
	while read -r words; do $limit "$@" $words </dev/null || code=$?; done
	exit $code
)

# busybox has no batches.
ips() {
	if [ -z "${has_batches:-}" ]; then ip -batch /dev/null 2>/dev/null && has_batches=yes || has_batches=no; fi
	if [ $has_batches = yes ]; then $limit ip "$1" -force -batch -; else each ip "$1"; fi
}

# run FILE: gives a file to the tool that its name ends with.
run() {
	tool=${1##*.}
	case $tool in
	ip*tables-*) restore ;;
	nft) $limit nft -f - ;;
	ipset) ipsets ;;
	ip[46]) ips "-${tool#ip}" ;;
	bpftool | ipvsadm) each "$tool" ;;
	mv) $limit xargs -0 -n 2 mv -n -- ;;
	ln) $limit xargs -0 -n 2 sh -c 'umask 022 && mkdir -p "${1%/*}" && ln -s "$0" "$1"' ;;
	unlink) $limit xargs -0 -n 2 sh -c '[ "$(readlink "$1")" != "$0" ] || rm "$1"' ;;
	tc) $limit tc -force -batch - ;;
	conntrack) forget ;;
	umount) $limit xargs -0 umount ;;
	rm) delete ;;
	write) write ;;
	load) load ;;
	sandboxes) sandboxes ;;
	esac <"$1" >/dev/null 2>"$folder/said"
	code=$?
	case $code in
	0) return ;;
	137) echo 'no response in 60 seconds' >>"$folder/said" ;;
	esac
	section failed "$tool" "$(grep -v level=warning "$folder/said" | tail -c 1000)" >>"$folder/failed"
	return $code
}

# Waits for settle.sh, or undoes what has run, the last batch first. The lock file then has the result.
settle() {
	# Not as redirections of the caller, because dash keeps the old outputs open for those.
	exec >/dev/null 2>&1
	# Until this script and its tools have ended, or have closed the file.
	exec 8<>"$folder/busy"
	flock 8
	result=undone
	# The file is still there if this script was killed. Then nobody can confirm anything.
	if [ ! -e "$folder/running" ] && await 20 test ! -e "$folder/unconfirmed"; then
		result=confirmed
	else
		for batch in $(ls "$folder/ran" | sort -rn); do
			if [ -s "$folder/ran/$batch" ]; then run "$folder/ran/$batch"; fi
		done
	fi
	echo "$token $result" >/run/kubectl-upkeep.lock
	rm -rf "$folder"
}

umask 077
folder=''
trap 'rm -rf "$folder"' EXIT
trap 'exit 1' HUP INT TERM
read -r token
folder=$(trap '' HUP INT TERM && mktemp -d "/run/kubectl-upkeep.$token.XXXXXX") && mkdir "$folder/undo" "$folder/ran" &&
	true >"$folder/running" && true >"$folder/busy" && true >"$folder/failed" || exit
number=0 batches=''
while read -r tool length undo && [ "$tool" != end ]; do
	number=$((number + 1))
	batch=$number.$tool
	if ! take "$length" >"$folder/$batch" || ! take "$undo" >"$folder/undo/$batch"; then
		echo '/run: No space left on device' >&2
		exit 1
	fi
	batches="$batches $batch"
done
if [ "$tool" != end ]; then exit 1; fi

exec </dev/null 9<>/run/kubectl-upkeep.lock
if ! await 10 flock -n 9; then
	echo 'another run of a plugin is changing this node' >&2
	exit 1
fi

# From here on, it does not end with the connection, so that nothing is left half done.
trap '' HUP INT PIPE TERM
if [ "$token" != - ]; then
	# From the beginning, because this script can be killed.
	exec 8<>"$folder/busy"
	flock 8
	trap - EXIT
	settle &
fi
for batch in $batches; do
	[ ! -s "$folder/undo/$batch" ] || mv "$folder/undo/$batch" "$folder/ran"
	run "$folder/$batch"
	# A transaction that fails has changed nothing, unless it was killed after the time limit. Other tools can have done a
	# part of their work.
	case $?.$batch in
	0.* | 137.*) ;;
	*tables-* | *.nft) rm -f "$folder/ran/$batch" ;;
	esac
done
exec 3<"$folder/failed"
if [ "$token" = - ]; then
	rm -rf "$folder"
else
	mv "$folder/running" "$folder/unconfirmed"
	exec 8<&-
fi
trap - EXIT HUP INT PIPE TERM
exec 9<&-
while IFS= read -r line; do printf '%s\n' "$line"; done <&3
