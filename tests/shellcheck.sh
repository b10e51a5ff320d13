#!/usr/bin/env bash
# Runs shellcheck on the scripts of the drills, and on the scripts for nodes, each joined with the functions that precede it there.
set -euo pipefail
cd "$(dirname "$0")/.."

tests/testbed/build.sh lint
command -v shellcheck >/dev/null || { echo "error: shellcheck is not installed: https://www.shellcheck.net" >&2 && exit 1; }
joined=${CARGO_TARGET_DIR:-target}/node-scripts
mkdir -p "$joined"

join() { # name, files
	{
		sed -n '/r#"/,/^"#/p' shared/src/ssh/sections.rs | sed 's/.*r#"//; $d'
		# shared/src/machine generates the real ones.
		echo "cri_request() { method='' request=''; }; installer_marks=''"
		cat shared/src/machine/{common,runtime}.sh shared/src/machine/images.sh "${@:2}"
	} >"$joined/$1.sh"
}

join evacuate plugins/evacuate/src/host/machine/{main,read,act}.sh
join traffic shared/src/ssh/frame/login.sh plugins/evacuate/src/host/machine/traffic.sh
join etcd-read shared/etcd/src/gather/machines/{processes,kubeconfig,control_plane,read}.sh
join etcd-act shared/etcd/src/{gather/machines/{processes,kubeconfig},act/certificates,act/node}.sh
join health-read shared/node/src/health/read.sh
join health-repair shared/node/src/health/repair.sh
join cni-gather shared/cni/src/gather/node/gather.sh
join cni-apply shared/cni/src/act/node/apply.sh
join cni-details shared/network/src/facts/details.sh
join cni-kernel shared/network/src/fix/kernel.sh
# SC3013: all shells on nodes have `test -ef`. SC2120: each script uses only a part of the functions.
shellcheck --shell=sh --severity=warning --exclude=SC3013,SC2120 "$joined"/*.sh
shellcheck --severity=warning --external-sources --check-sourced --source-path=SCRIPTDIR tests/drills/{judge,healthy/differences}.sh
