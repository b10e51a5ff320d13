#!/bin/sh
# Runs `cargo test` for `make test`, and then counts the tests that this machine cannot run (tests/support/src/skipped.rs).
UPKEEP_SKIPPED=$(mktemp) || exit 1
export UPKEEP_SKIPPED
trap 'rm -f "$UPKEEP_SKIPPED"' EXIT
trap 'exit 130' INT TERM HUP

"$@"
code=$?

if [ -s "$UPKEEP_SKIPPED" ]; then
	echo "Warning: tests that were skipped, completely or in part: $(cut -f 1 "$UPKEEP_SKIPPED" | sort -u | wc -l)"
	sort -u "$UPKEEP_SKIPPED" | cut -f 2 | sort | uniq -c
fi >&2
exit $code
