#!/bin/bash
# Prepares a host as the guide for machines without internet does, and runs the real install.sh with the same arguments.
set -eu
data=/var/lib/rancher/k3s
install /opt/k3s/k3s /usr/local/bin/
mkdir -p $data/agent/{images,etc/containerd} /etc/rancher/k3s
cp /opt/k3s/images/* $data/agent/images/
cp /opt/k3s/kubelet.yaml /etc/rancher/k3s/
[ "$1" = agent ] || install -Dt $data/server/manifests -m 644 /opt/k3s/manifests/*
cp /opt/k3s/config-v3.toml.tmpl $data/agent/etc/containerd/
INSTALL_K3S_SKIP_DOWNLOAD=true INSTALL_K3S_SYMLINK=force sh /opt/k3s/install.sh "$@"
