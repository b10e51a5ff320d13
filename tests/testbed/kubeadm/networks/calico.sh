#!/bin/sh
# What runit does in the image of calico-node, without BGP.
calico-node -startup && calico-node -allocate-tunnel-addrs -allocate-tunnel-addrs-run-once || exit
export FELIX_FELIXHOSTNAME="$NODENAME" FELIX_DATASTORETYPE=kubernetes FELIX_USAGEREPORTINGENABLED=false
# It is built without cgo, and would crash when it looks for old BPF programs.
export FELIX_XDPENABLED=false FELIX_DebugSkipCTLBCleanup=true
trap exit TERM
calico-node -monitor-token &
while calico-node -felix; [ $? -eq 129 ]; do :; done &
wait $!
