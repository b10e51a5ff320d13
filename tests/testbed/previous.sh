#!/usr/bin/env bash
# Builds version 0.6.0 of the plugins into a folder, once.
set -euo pipefail

[ ! -d "$1" ] || exit 0
echo "building version 0.6.0 of the plugins, which takes minutes" >&2
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
git -C "$(dirname "${BASH_SOURCE[0]}")/../.." archive 46fb9283 | tar -xC "$work" ||
	{ echo "error: this needs the whole history: git fetch --unshallow" >&2 && exit 1; }
cd "$work"
sed -i '/opt-level/d' Cargo.toml
CARGO_PROFILE_DEV_DEBUG=false CARGO_INCREMENTAL=0 "${CARGO:-cargo}" build --quiet --locked --target-dir target \
	-p kubectl-evacuate -p kubectl-etcd-status -p kubectl-cni-purge
install -D -t "$1" target/debug/kubectl-{evacuate,etcd_status,cni_purge}
