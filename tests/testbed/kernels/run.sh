#!/usr/bin/env bash
# Runs tests in other kernels. `make test-kernels` builds the test program of tests/shared.rs, and cargo runs this script with it:
#
#   run.sh PROGRAM [TEST...]     KERNEL=uml or KERNEL=qemu chooses one kernel
#
# CNI_PURGE is the program with the unit tests of cni-purge, and BED_TESTS that with the tests of the test bed.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
logs=$(cd "$here/../../.." && pwd)/target/testbed/kernels
program=$1
shift
# The tests with SSH are those that have no short time limits.
[ $# -gt 0 ] || set -- ipvs tunl0 wireguard geneve netem calico ssh::files_are_written_whole_or_not_at_all \
	ssh::a_stream_reaches_a_port_of_the_host ssh::nothing_is_left_on_the_host kubelet

"$here/image.sh" >/dev/null
mkdir -p "$logs"
trap 'exit 130' INT # Otherwise, Ctrl-C would only end one kernel.
code=0
for kernel in ${KERNEL:-uml qemu}; do
	log=$logs/$kernel.log
	tests=()
	# User mode Linux has no nf_tables for IP, which the kubelet needs.
	for test in "$@"; do [ "$kernel-$test" = uml-kubelet ] || tests+=("$test"); done
	"$here/vm.sh" "$kernel" "$here/tests.sh" "$program" "$CNI_PURGE" "$BED_TESTS" "${tests[@]}" 2>&1 | tr -d '\r' >"$log" || true
	for test in "${tests[@]}"; do
		case $kernel-$test-$(sed -n "s/^result $test //p" "$log") in
		*-0) result=passed ;;
		uml-wireguard-[1-9]*) result="skipped: this kernel does not have it" ;;
		*) result="FAILED: see $log" code=1 ;;
		esac
		printf '%-5s %-45s %s\n' "$kernel" "$test" "$result"
	done
done
exit $code
