#!/usr/bin/env bash
# Builds the servers of a Kubernetes release that conda-forge lacks, to run the tests with them:
#
#   tests/testbed/other-release.sh 1.34.4
#   make test KUBE=1.34.4
#
# It uses the module versions of that release, and Go verifies them with its checksum database.
set -euo pipefail
die() { echo "error: $1" >&2; exit "${2:-1}"; }
[ $# -eq 1 ] || die "usage: other-release.sh 1.34.4" 2
version=$1
[[ $version =~ ^1\.([0-9]+)\.[0-9]+$ ]] || die "invalid release $version; use the form 1.34.4" 2
command -v go >/dev/null || die "cannot build the servers: Go is not installed"
minor=${BASH_REMATCH[1]}
bed=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)/target/testbed
bin=$bed/store/kubernetes-server-$version/bin
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

module=$(GOFLAGS=-mod=mod go mod download -json "k8s.io/kubernetes@v$version") || die "cannot download Kubernetes $version: $module"
kubernetes=$(sed -n 's/^\t"GoMod": "\(.*\)",$/\1/p' <<<"$module")
programs=(kube-apiserver kube-controller-manager kube-scheduler kubectl)
{
	echo "module testbed/kubernetes"
	grep '^go ' "$kubernetes"
	echo "require k8s.io/kubernetes v$version"
	# Modules in the repository of Kubernetes are published separately, with their own version numbers.
	sed -n 's|^\t\(k8s.io/[a-z-]*\) v0.0.0$|\1|p' "$kubernetes" | while read -r module; do
		echo "replace $module => $module v0.${version#1.}"
	done
	printf 'tool k8s.io/kubernetes/cmd/%s\n' "${programs[@]}"
} >go.mod
go mod tidy -e >tidy.log 2>&1 || true # Modules for other systems can be missing.

mkdir -p "$work/bin"
flags="-s -w"
# Older servers return the second one.
for package in k8s.io/component-base/version k8s.io/client-go/pkg/version; do
	flags+=" -X $package.gitVersion=v$version -X $package.gitMajor=1 -X $package.gitMinor=$minor"
done
for program in "${programs[@]}"; do
	echo "testbed: $program v$version" >&2
	CGO_ENABLED=0 go build -mod=mod -trimpath -buildvcs=false -ldflags "$flags" -o "$work/bin/$program" "k8s.io/kubernetes/cmd/$program"
done
mkdir -p "$bin"
mv -f "$work"/bin/* "$bin/"
touch "$bin/../complete"
echo "run: make test KUBE=$version"
