#!/bin/bash
# Stands for the launcher of a release, which unpacks its programs and runs one of them under its own name.
data=/var/lib/rancher/k3s/data
if [ ! -d $data/current/bin ]; then
	mkdir -p $data/release/bin $data/cni
	ln -sf /opt/k3s/bin/* $data/release/bin/
	ln -sf $data/release/bin/{bandwidth,bridge,flannel,host-local,loopback,portmap} $data/cni/
	ln -sfn $data/release $data/current
fi
export PATH=$data/cni:$data/current/bin:$PATH CRI_CONFIG_FILE=${CRI_CONFIG_FILE:-/var/lib/rancher/k3s/agent/etc/crictl.yaml}
exec -a "$0" $data/current/bin/k3s-server "$@"
