#!/usr/bin/env bash
# Gives a running cluster one harmless difference, or takes it away again. It runs in the outer namespaces of bed.sh.
#
#   differences.sh NAME [undo]
#
# A difference is a function, and undo_NAME is its inverse. Without one, the difference stays.
set -euo pipefail

# shellcheck source=/dev/null
. "$BED/settings"
here=$(dirname "$0")
read -ra all <<<"$HOSTS"
planes=() workers=()
for name in "${all[@]}"; do
	if [[ $name == cp* ]]; then planes+=("$name"); else workers+=("$name"); fi
done

power() { "$here/../../testbed/kubeadm/host.sh" "$@"; }
host() { power exec "$@"; }
kubectl() { "$IMAGE/root/usr/bin/kubectl" --kubeconfig "$BED/admin.kubeconfig" --cache-dir "$BED/cache" --request-timeout=20s "$@"; }
address() { if [[ $1 == w* ]]; then echo "10.77.0.2${1#w}"; else echo "10.77.0.1${1#cp}"; fi; }

# Runs the lines of stdin as root on these nodes.
on() {
	local lines name
	lines=$(cat)
	for name; do host "$name" env NODE="$name" ADDRESS="$(address "$name")" bash -euc "$lines" </dev/null; done
}

eventually() {
	local end=$((SECONDS + 180))
	until "$@" >/dev/null 2>&1; do
		[ $SECONDS -lt $end ] || { echo "this does not succeed: $*" >&2 && exit 1; }
		sleep 0.5
	done
}

copy_packages() { # node, a name in packages.sh
	host "$1" mkdir -p "/root/$2"
	(cd "$BIN/packages/$2" && tar -c ./*.deb) | host "$1" tar -xC "/root/$2"
}

install_packages() { # a name in packages.sh, nodes
	local name
	for name in "${@:2}"; do
		copy_packages "$name" "$1"
		host "$name" sh -c "DEBIAN_FRONTEND=noninteractive dpkg --force-depends -i /root/$1/*.deb" >/dev/null
	done
}

# Runs the lines of stdin on each control plane node while its kubelet is stopped. A new kubelet has no back-off.
with_new_control_plane() {
	local lines name
	lines=$(cat)
	for name in "${planes[@]}"; do
		on "$name" <<-SH
			systemctl stop kubelet
			cd /etc/kubernetes
			$lines
			pkill -KILL -x 'kube-apiserver|kube-controller|kube-scheduler' || :
			systemctl start kubelet
		SH
		eventually kubectl --server "https://$(address "$name"):6443" get --raw /readyz
	done
}

# shellcheck source=distributions.sh
. "$here/distributions.sh"
# shellcheck source=hardened.sh
. "$here/hardened.sh"
# shellcheck source=kubespray.sh
. "$here/kubespray.sh"

name=${1//-/_}
if [ "${2:-}" != undo ]; then
	"$name"
elif declare -F "undo_$name" >/dev/null; then
	"undo_$name"
fi
