#!/usr/bin/env bash
# Fuzzes parsers for `make fuzz`, one on each core.
#
#   run.sh SECONDS [PARSER...]     without names: each folder of inputs/
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

target=${CARGO_TARGET_DIR:-$PWD/target}
version=0.13.2
tool=$target/tools/cargo-fuzz-$version
export seconds=$1 inputs=tests/fuzz/inputs work=$target/fuzz
shift
all=$(ls $inputs | xargs)
fail() { echo "error: $1" >&2 && exit 2; }
[[ $seconds =~ ^[1-9][0-9]*$ ]] || fail "FUZZ_SECONDS must be a number, such as 600"
for name in "$@"; do
	[[ " $all " == *" $name "* ]] || fail "unknown parser $name; choose from: $all"
done

[ -x "$tool/bin/cargo-fuzz" ] || "${CARGO:-cargo}" install --quiet --locked --debug --version $version --root "$tool" cargo-fuzz
# The parsers have no unsafe code. Without a sanitizer, stable Rust is enough.
host=$(rustc --print host-tuple)
CARGO_PROFILE_RELEASE_LTO=off CARGO_PROFILE_RELEASE_OPT_LEVEL=1 CARGO_PROFILE_RELEASE_STRIP=false \
	"$tool/bin/cargo-fuzz" build --fuzz-dir tests/fuzz --target "$host" --target-dir "$work" --sanitizer none \
	--no-cfg-fuzzing --debug-assertions --features libfuzzer-sys parsers
export program=$work/$host/release/parsers

fuzz() {
	mkdir -p "$work/corpus/$1"
	if UPKEEP_PARSER=$1 "$program" -max_total_time="$seconds" -timeout=10 -artifact_prefix="$inputs/$1/found-" \
		"$work/corpus/$1" "$inputs/$1" 2>"$work/$1.log"; then
		echo "$1: no finding. $(tail -n 1 "$work/$1.log")"
	else
		grep -aE -A 1 'panicked|ERROR|Test unit written' "$work/$1.log" | cut -c -300 >&2
		echo "error: $1 has failed; see $work/$1.log" >&2
		return 1
	fi
}
export -f fuzz
echo "${*:-$all}" | xargs -n 1 -P "$(getconf _NPROCESSORS_ONLN)" bash -c 'fuzz "$0"'
