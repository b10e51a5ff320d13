#!/bin/sh
# Runs one test program for `make test`. Tests of these wait even more than the others, so that more of them run at the same time.
case ${1##*/} in
finalize-*) export RUST_TEST_THREADS=$((RUST_TEST_THREADS * 5 / 2)) ;;
krew-* | docs-*) export RUST_TEST_THREADS=$((RUST_TEST_THREADS * 2)) ;;
evacuate-*) export RUST_TEST_THREADS=$((RUST_TEST_THREADS * 3 / 2)) ;;
esac
# A test that hangs fails, and the other programs still run. macOS has no timeout.
command -v timeout >/dev/null || exec "$@"
exec timeout --foreground --verbose 20m "$@"
