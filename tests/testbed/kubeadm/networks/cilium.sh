#!/bin/sh
# Starts the agent of Cilium. It would change settings of the kernel that no namespace contains. Its host has its own
# network without a way out, its own BPF file system, and its own root of cgroups.
set -e
for settings in kernel vm fs net/core; do
	mount --bind /proc/sys/$settings /proc/sys/$settings
	mount -o remount,bind,ro /proc/sys/$settings
done
AWS_EC2_METADATA_DISABLED=true exec /usr/bin/cilium-agent "$@"
