#!/usr/bin/env bash
# Runs the test programs for `make test`, side by side where they mostly wait.
#
#   run.sh [ARGUMENTS OF cargo test]     without any, it leaves out the tests of long.txt
#
# The output of each program, with the time of each test, stays in target/test-logs.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)

# cargo would run one program after another. So its runner only saves the command, with the folder and the variables.
if [ "${1:-}" = --save ]; then
	name=${2##*/}
	# Tests in documentation are deleted right after this call.
	[[ $2 == */build/*/out/* ]] || exec "${@:2}"
	{ export -p && printf 'cd %q\nexec' "$PWD" && printf ' %q' "${@:2}" && echo ' "$@"'; } >"$UPKEEP_QUEUE/$name"
	exit
fi

logs=${CARGO_TARGET_DIR:-$here/../target}/test-logs
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'kill $(cat "$work"/*.pid 2>/dev/null) $(jobs -p) 2>/dev/null; exit 130' INT TERM HUP
export UPKEEP_QUEUE=$work/queue UPKEEP_SKIPPED=$work/skipped
mkdir -p "$UPKEEP_QUEUE" "$logs"
: >"$UPKEEP_SKIPPED"
is_short=$(($# == 0))
cores=$(getconf _NPROCESSORS_ONLN)

run() { # program, threads
	local name=${1%-*} log=$logs/$1.log result long=()
	local threads=${RUST_TEST_THREADS:-$(($2 > cores ? $2 : cores))}
	[ $is_short = 0 ] || read -ra long < <(awk -v name="$name" \
		'$1 == name { for (i = 2; i <= NF; i++) printf "--skip=%s ", $i } END { print "" }' "$here/long.txt")
	# libtest prints times only with an unstable option. The variable allows it, and no compiler gets it.
	echo "export RUST_TEST_THREADS=$threads RUSTC_BOOTSTRAP=1" | cat - "$work/$1" >"$work/$1.sh"
	# A test that hangs fails, and the other programs still run.
	timeout --foreground --verbose $((threads == 1 ? 90 : 30))m bash "$work/$1.sh" -Zunstable-options --report-time "${long[@]}" >"$log" 2>&1 </dev/null &
	echo $! >"$work/$1.pid"
	if wait $!; then
		result=$(sed -n 's/^test result: ok\. \([0-9]* passed\).*; finished/ \1/p' "$log")
		[[ $result == *" 0 passed"* ]] || printf '%-20s %s\n' "$name" "$result"
	else
		echo "$name" >>"$work/failed"
		grep -vE '\.\.\. (ok|ignored)' "$log" || true
	fi
	rm "$work/$1.pid"
}

# Runs programs one after another. Each argument is the pattern of a name, and the number of threads.
lane() {
	local entry program
	for entry in "$@"; do
		for program in "$UPKEEP_QUEUE"/${entry%:*}-*; do
			mv "$program" "$work/" 2>/dev/null || continue
			run "${program##*/}" "${entry#*:}"
		done
	done
}

report_skips() {
	[ -s "$UPKEEP_SKIPPED" ] || return 0
	echo "Warning: tests that were skipped, completely or in part: $(cut -f 1 "$UPKEEP_SKIPPED" | sort -u | wc -l)"
	sort -u "$UPKEEP_SKIPPED" | cut -f 2 | sort | uniq -c
	if [ -n "${CI:-}" ] && grep -vEf <(grep '^[^#]' "$here/skips.txt") "$UPKEEP_SKIPPED"; then
		echo "error: CI is set, and tests/skips.txt does not list the skips above"
		return 1
	fi
}

# Only these two plugins run on other releases of Kubernetes.
[[ ${KUBE:-} != 1.* ]] || [ $is_short = 0 ] || set -- --test evacuate --test finalize
# The servers of the named test programs, or of all.
mapfile -t parts < <(grep -oP -- '--test[ =]\K\S+' <<<"$*" | sed -E '/^(evacuate|finalize)$/!s/.*/test/')
[ $# -gt 0 ] || parts=(main)
runner="target.'cfg(unix)'.runner = ['$here/run.sh', '--save']"
"$here/testbed/build.sh" "${parts[@]}" 2>&1 | cat >&2 |
	"${CARGO:-cargo}" test --locked --workspace --no-fail-fast --config "$runner" "$@"
rm -f "$logs"/*.log
if [ "${RUST_TEST_THREADS:-}" != 1 ]; then
	lane evacuate:4 &
	lane finalize:7 &
	wait
	lane cni_purge:3 &
	lane bed:3 krew:4 &
	wait
fi
# Alone: on a busy machine, etcd-status rightly reports slow members, and completion gives up.
lane shared:4 etcd_status:4 docs:4 '*:4' &
wait

echo "The tests took $((SECONDS / 60)) min $((SECONDS % 60)) s."
report_skips >&2
[ ! -e "$work/failed" ] || { echo "error: tests failed in: $(xargs <"$work/failed")" >&2 && exit 1; }
