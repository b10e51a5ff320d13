#!/bin/sh
# calico-kube-controllers is not built. A pod that sleeps has its place, its tolerations and its budget.
if [ "$ENABLED_CONTROLLERS" ]; then
	trap exit TERM
	sleep 9d &
	wait
fi
export FELIX_USAGEREPORTINGENABLED=false SVDIR=/etc/service/enabled
# It is built without cgo, and would crash when it looks for old BPF programs.
export FELIX_XDPENABLED=false FELIX_DebugSkipCTLBCleanup=true
exec /sbin/start_runit
