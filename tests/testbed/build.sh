#!/usr/bin/env bash
# Gets the real servers of the test bed, each once, and links them into target/testbed/bin.
#
# A suitable installed program is used: from $KUBEBUILDER_ASSETS, or from PATH. Otherwise Kubernetes comes from conda-forge,
# and the others from their source. The folder of a built program is named after its module files and flags. So a second
# run builds nothing, and after a change of a go.mod only its programs are built again.
#
#   TESTBED_FORCE_BUILD=1   build all programs, even if they are installed or have a package
#   KUBE=newest             build the newest Kubernetes, and link into bin-newest; the parts for drills always do
#   KUBE=1.20               take that release of the control plane from conda-forge, and link into bin-1.20
#   TESTBED_BIN=FOLDER      link the programs there
#
# Without an argument, it builds what all tests need, but not the drills. Arguments choose other parts:
#
#   main                         what `make test` starts: only one release of etcd
#   evacuate, finalize           what the tests of one plugin start
#   demo, demo-etcd, demo-nodes  the three parts of `make demo`; only the last installs packages
#   new, old                     the hosts of the kubeadm clusters; old needs micromamba or conda
#   k3s                          the hosts of the k3s cluster
#   vm                           new, and one of its workers as a virtual machine
#   cilium, velero, packages     what only a few drills need; packages also needs new
#   previous                     version 0.6.0 of the plugins, from the history of this repository
#   lint                         installs shellcheck
#   gate                         the releases of etcd before and after each change of its rules
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
bed=$(cd "$here/../.." && pwd)/target/testbed
store=$bed/store
min_free_mib=4096

# The newest release of conda-forge. Its other packages do not fit: etcd is too old, the CNI plugin portmap lacks the back
# end nftables, and runc finds its libseccomp only at a path that the hosts lack.
packaged_kube=1.34.3
old_kube=1.23.6
kube=v1.36.3
kube_flags="-s -w -X k8s.io/component-base/version.gitVersion=$kube"
kube_flags+=" -X k8s.io/component-base/version.gitMajor=1 -X k8s.io/component-base/version.gitMinor=36"
kube_flags+=" -X k8s.io/client-go/pkg/version.gitVersion=$kube"

cni=github.com/containernetworking/plugins/plugins
containerd=github.com/containerd/containerd/v2/cmd
calico=github.com/projectcalico/calico
cilium=github.com/cilium/cilium
cilium_flags="-s -w -X $cilium/pkg/version.ciliumVersion=1.20.5"
k3s=github.com/k3s-io/k3s
k3s_version=v1.35.1+k3s1
k3s_flags="-s -w -X $k3s/pkg/version.Version=$k3s_version -X k8s.io/component-base/version.gitVersion=$k3s_version"
k3s_flags+=" -X k8s.io/client-go/pkg/version.gitVersion=$k3s_version"
# Without the launcher of a release, its manifests and charts, and the adapter for Docker.
k3s_tags=cgo,ctrd,netcgo,osusergo,providerless,urfave_cli_no_docs,sqlite_omit_load_extension,no_stage,no_cri_dockerd

# program | module folder | package | linker flags | text in the version output of a suitable installed program | build tags
# The build tag `cgo` enables cgo. With `incomplete`, go adds to the module files what they lack.
programs=(
	"etcd|etcd|go.etcd.io/etcd/server/v3|-s -w|etcd Version: 3.6."
	"etcdctl|etcd|go.etcd.io/etcd/etcdctl/v3|-s -w|etcdctl version: 3.6."
	"etcdutl|etcd|go.etcd.io/etcd/etcdutl/v3|-s -w|no version"
	"etcd-3.5|etcd-3.5|go.etcd.io/etcd/server/v3|-s -w|etcd Version: 3.5."
	"etcd-3.6.5|etcd-3.6.5|go.etcd.io/etcd/server/v3|-s -w|etcd Version: 3.6.5"
	"etcd-3.7|etcd-3.7|go.etcd.io/etcd/server/v3|-s -w|etcd Version: 3.7."
	"kwok|kwok|sigs.k8s.io/kwok/cmd/kwok|-s -w|v0.8."
	"kube-apiserver|kubernetes|k8s.io/kubernetes/cmd/kube-apiserver|$kube_flags|Kubernetes v1.36."
	"kube-controller-manager|kubernetes|k8s.io/kubernetes/cmd/kube-controller-manager|$kube_flags|Kubernetes v1.36."
	"kube-scheduler|kubernetes|k8s.io/kubernetes/cmd/kube-scheduler|$kube_flags|Kubernetes v1.36."
	"kubectl|kubernetes|k8s.io/kubernetes/cmd/kubectl|$kube_flags|Client Version: v1.36."
	"krew|krew|sigs.k8s.io/krew/cmd/krew|-s -w|GitTag v0.5."
	"validate-krew-manifest|krew|sigs.k8s.io/krew/cmd/validate-krew-manifest|-s -w|no version"
	# Hosts (tests/testbed/hosts) see only /usr of this machine, so that installed programs do not count.
	"containerd|containerd|$containerd/containerd|-s -w|no version|no_btrfs,no_zfs"
	"crictl|crictl|sigs.k8s.io/cri-tools/cmd/crictl|-s -w|no version"
	"cni-bandwidth|cni|$cni/meta/bandwidth|-s -w|no version"
	"cni-bridge|cni|$cni/main/bridge|-s -w|no version"
	"cni-host-local|cni|$cni/ipam/host-local|-s -w|no version"
	"cni-loopback|cni|$cni/main/loopback|-s -w|no version"
	"cni-portmap|cni|$cni/meta/portmap|-s -w|no version"
	"calico|calico|$calico/cni-plugin/cmd/calico|-s -w|no version|incomplete"
	"calico-felix|calico|$calico/felix/cmd/calico-felix|-s -w|no version|incomplete"
	"kubelet|kubernetes|k8s.io/kubernetes/cmd/kubelet|$kube_flags|Kubernetes v1.36."
	"kubeadm|kubernetes|k8s.io/kubernetes/cmd/kubeadm|$kube_flags|v1.36."
	"kube-proxy|kubernetes|k8s.io/kubernetes/cmd/kube-proxy|$kube_flags|Kubernetes v1.36."
	"containerd-shim-runc-v2|containerd|$containerd/containerd-shim-runc-v2|-s -w|no version|no_btrfs,no_zfs"
	"ctr|containerd|$containerd/ctr|-s -w|no version|no_btrfs,no_zfs"
	"runc|runc|github.com/opencontainers/runc|-s -w|no version|cgo,seccomp"
	"etcd-3.5.21|etcd-3.5.21|go.etcd.io/etcd/server/v3|-s -w|etcd Version: 3.5.21"
	"etcd-3.5.5|etcd-3.5.5|go.etcd.io/etcd/server/v3|-s -w|no version"
	"etcdctl-3.5.5|etcd-3.5.5|go.etcd.io/etcd/etcdctl/v3|-s -w|no version"
	"flanneld|flannel|github.com/flannel-io/flannel|-s -w|no version|cgo"
	"flannel|flannel|$cni/meta/flannel|-s -w|no version|cgo"
	"etcdutl-3.5|etcd-3.5-tools|go.etcd.io/etcd/etcdutl/v3|-s -w|no version"
	"velero|velero|github.com/vmware-tanzu/velero/cmd/velero|-s -w|no version"
	"velero-aws|velero-aws|github.com/vmware-tanzu/velero-plugin-for-aws/velero-plugin-for-aws|-s -w|no version"
	"gofakes3|s3|github.com/johannesboyne/gofakes3/cmd/gofakes3|-s -w|no version"
	"calico-node|calico|$calico/node/cmd/calico-node|-w -s|no version|incomplete"
	"calico-install|calico|$calico/cni-plugin/cmd/install|-s -w|no version|incomplete"
	"coredns|cilium|./coredns|-s -w|no version"
	"helm|cilium|helm.sh/helm/v4/cmd/helm|-s -w|no version"
	"cilium-agent|cilium|$cilium/daemon|$cilium_flags|no version"
	"cilium-dbg|cilium|$cilium/cilium-dbg|$cilium_flags|no version"
	"cilium-cni|cilium|$cilium/plugins/cilium-cni|$cilium_flags|no version"
	"cilium-operator-generic|cilium|$cilium/operator|$cilium_flags|no version|ipam_provider_operator"
	"k3s-server|k3s|$k3s/cmd/server|$k3s_flags|no version|$k3s_tags"
	"k3s-shim|k3s|$containerd/containerd-shim-runc-v2|-s -w|no version|$k3s_tags"
	"etcd-3.7.0|etcd-3.7.0|go.etcd.io/etcd/server/v3|-s -w|etcd Version: 3.7.0"
)

control_plane="etcd kwok kube-apiserver kube-controller-manager kube-scheduler kubectl"
etcds="etcd etcdctl etcdutl etcd-3.5 etcd-3.5.21 etcd-3.6.5 etcd-3.7"
cni_plugins="cni-bandwidth cni-host-local cni-loopback cni-portmap"
nodes="containerd containerd-shim-runc-v2 ctr crictl runc kubelet $cni_plugins"
calicos="calico calico-felix"
ciliums="helm cilium-agent cilium-dbg cilium-cni cilium-operator-generic"

say() { printf 'testbed: %s\n' "$*" >&2; }
die() {
	printf 'testbed: error: %s\n' "$1" >&2
	shift
	for hint in "$@"; do printf 'testbed: hint: %s\n' "$hint" >&2; done
	exit 1
}

hash_of() { # folder, flags, tags, package
	{
		cat "$here/$1/go.mod" "$here/$1/go.sum"
		[[ $4 != ./* ]] || cat "$here/$1/$4"/*.go
		printf '%s\n' "$2" "CGO_ENABLED=0 -trimpath" ${3:+"$3"}
	} | sha256sum | cut -c1-16
}

version_of() { # name, path
	case $1 in
	etcdctl) "$2" version ;;
	kubectl) "$2" version --client ;;
	kubeadm) "$2" version --output short ;;
	krew) "$2" version | tr -s ' ' ;;
	validate-krew-manifest | containerd* | ctr | runc | cni-* | calico-* | cilium-* | k3s-*) ;;
	*) "$2" --version ;;
	esac 2>/dev/null || true
}

installed() { # name, version text; prints the path of a suitable program
	local candidate
	[ -z "${TESTBED_FORCE_BUILD:-}" ] || return 1
	for candidate in "${KUBEBUILDER_ASSETS:+$KUBEBUILDER_ASSETS/$1}" "$(command -v "$1" || true)"; do
		if [ -n "$candidate" ] && [ -x "$candidate" ] && [[ $(version_of "$1" "$candidate") == *"$2"* ]]; then
			realpath "$candidate"
			return 0
		fi
	done
	return 1
}

conda=$(command -v micromamba || command -v mamba || command -v conda || echo "${MAMBA_EXE:-${CONDA_EXE:-}}")

downloaded() { # name of a program of Kubernetes, release; prints its path
	local packages=("kubernetes-node=$2") prefix log
	[[ " $control_plane " != *" $1 "* ]] || packages=("kubernetes-server=$2" "kubernetes-client=$2")
	prefix=$store/${packages[0]/=/-}
	if [ ! -e "$prefix/complete" ]; then
		[ -n "$conda" ] || return 1
		say "downloading ${packages[0]/=/ } from conda-forge, once"
		rm -rf "$prefix"
		log=$("$conda" create --yes --quiet --no-deps --prefix "$prefix" --override-channels --channel conda-forge \
			"${packages[@]}" 2>&1) || { tail -n 8 <<<"$log" >&2 && return 1; }
	fi
	touch "$prefix/complete" "$prefix"
	echo "$prefix/bin/$1"
}

# One failed download is enough.
give_up_package() {
	[ -z "$conda" ] || say "warning: cannot download Kubernetes from conda-forge: it is built from source"
	packaged_kube=
	return 1
}

# The links are relative, so that the folder can move.
link() { ln -sfnr "$1" "$bin/$2"; }

need_go() {
	command -v go >/dev/null || die "cannot build the servers: Go is not installed" \
		"install Go 1.27 or later: https://go.dev/dl/" \
		"or set KUBEBUILDER_ASSETS to a folder with etcd 3.6, Kubernetes 1.36 and kwok 0.8"
}

need_space() {
	local free
	free=$(df -Pm "$bed" | awk 'NR == 2 { print $4 }')
	[ "$free" -ge "$min_free_mib" ] || die "not enough disk space: $bed has $free MiB free, and the first build needs $min_free_mib MiB" \
		"delete files, or set GOCACHE to a folder on another disk"
}

explain_failure() { # log
	if grep -qiE 'no space left on device' "$1"; then
		die "the disk is full" "delete files, then run 'make testbed' again; it keeps the finished programs"
	elif grep -qiE 'dial tcp|no such host|i/o timeout|TLS handshake|connection re(fused|set)|proxyconnect|network is unreachable' "$1"; then
		die "cannot download Go modules" "check the network, or set GOPROXY to a module proxy that you can reach"
	elif grep -qiE 'toolchain not available|requires go >=' "$1"; then
		die "the installed Go is too old, and cannot download a newer one" "install the Go version in go.mod"
	fi
	die "go build failed; see the output above"
}

build() { # name, folder, package, flags, target, tags
	local log part="$5.part.$$" started=$SECONDS status=0 cgo=0 module=$here/$2 mod=readonly
	[[ ,$6, != *,cgo,* ]] || cgo=1
	mkdir -p "$(dirname "$5")"
	log=$(mktemp)
	if [[ ,$6, == *,incomplete,* ]]; then
		module=${5%/*}/module mod=mod
		mkdir -p "$module"
		cp "$here/$2"/go.* "$module/"
	fi
	# k3s refuses to start unless it knows the release of its compiler.
	[ "$1" != k3s-server ] || set -- "${@:1:3}" "$4 -X $k3s/pkg/version.UpstreamGolang=$(cd "$module" && go env GOVERSION)" "${@:5}"
	# The compiler is faster with fewer garbage collections, and without the debug information that the linker drops.
	(cd "$module" && CGO_ENABLED=$cgo GOGC=400 GOFLAGS="-mod=$mod -buildvcs=false" \
		go build -trimpath -gcflags=all=-dwarf=false -tags "$6" -ldflags "$4" -o "$part" "$3") >"$log" 2>&1 &
	local pid=$!
	trap 'kill "$pid" 2>/dev/null || true; rm -f "$part" "$log"; exit 130' INT TERM HUP
	while kill -0 "$pid" 2>/dev/null; do
		sleep 0.2
		if [ -t 2 ]; then
			printf '\rtestbed:   %d s ' $((SECONDS - started)) >&2
		elif [ $(((SECONDS - started) % 60)) -eq 59 ]; then
			say "  still building $1 ($((SECONDS - started)) s)"
			sleep 1
		fi
	done
	wait "$pid" || status=$?
	trap - INT TERM HUP
	[ ! -t 2 ] || printf '\r\033[K' >&2
	if [ "$status" -ne 0 ]; then
		cat "$log" >&2
		rm -f "$part"
		explain_failure "$log"
	fi
	rm -f "$log"
	from_source() { (cd "$(cd "$module" && GOFLAGS=-mod=$mod go list -m -f '{{.Dir}}' "$1")" && cp -rf "${@:2}" "${part%/*}/"); }
	# The manifests with which users install them, and the other files of their images.
	case $1 in
	calico) from_source "$calico" manifests/calico.yaml ;;
	calico-node) from_source "$calico" node/filesystem confd/etc ;;
	k3s-server) from_source "$k3s" install.sh manifests/{rolebindings,ccm}.yaml pkg/agent/templates/templates.go ;;
	flanneld) from_source "$3" Documentation/kube-flannel.yml ;;
	cilium-agent)
		from_source "$cilium" bpf install/kubernetes/cilium plugins/cilium-cni/{install-plugin,cni-uninstall}.sh \
			images/cilium/init-container.sh
		;;
	esac
	mv "$part" "$5"
	say "  done in $((SECONDS - started)) s"
}

install() { # Debian packages; fails if they cannot be installed
	[ "$(id -u)" -eq 0 ] && command -v apt-get >/dev/null || return 1
	say "installing $*"
	DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends "$@" >/dev/null 2>&1 ||
		{ apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends "$@"; } >/dev/null 2>&1
}

# Tests need these tools to cut links between etcd members, to slow down disks, and to create hosts.
install_tool() { # program, package, what the tests use it for
	[ "$(id -u)" -eq 0 ] && ! command -v "$1" >/dev/null && command -v apt-get >/dev/null || return 0
	install "$2" || say "warning: cannot install $2: tests that $3 are skipped"
}

# The hosts of tests/testbed/hosts run the sshd of this machine.
install_sshd() {
	[ "$(id -u)" -eq 0 ] && ! command -v sshd >/dev/null && command -v apt-get >/dev/null || return 0
	# With this file, Debian does not start sshd for the machine itself.
	say "creating /etc/ssh/sshd_not_to_be_run, so that this machine itself accepts no SSH connections"
	mkdir -p /etc/ssh
	touch /etc/ssh/sshd_not_to_be_run
	install_tool sshd openssh-server "connect to hosts"
	command -v sshd >/dev/null || rm /etc/ssh/sshd_not_to_be_run
}

# Old releases that clusters still run come from Debian packages, which are unpacked but not installed.
unpack() { # name with the release, package, path in the package
	local target=$store/$1-debian folder
	command -v apt-get >/dev/null && command -v dpkg-deb >/dev/null || return 0
	if [ ! -x "$target/$3" ]; then
		say "downloading ${1/-/ }"
		folder=$(mktemp -d "$store/$1.part.XXXXXX")
		if (cd "$folder" && { apt-get download "$2" || { apt-get update && apt-get download "$2"; }; } &&
			dpkg-deb --extract "${2}_${1#*-}".*.deb . && rm ./*.deb) >/dev/null 2>&1; then
			rm -rf "$target"
			mv "$folder" "$target"
		else
			rm -rf "$folder"
			say "warning: cannot download the package $2 ${1#*-}: tests with ${1/-/ } are skipped"
			return 0
		fi
	fi
	touch "$target"
	link "$target/$3" "$1"
}

# Installs the tools of hosts with kubelets. Fails if this machine cannot run them.
prepare_nodes() {
	[ "$(id -u) $(uname -m)" = "0 x86_64" ] || { say "hosts with kubelets need root and x86_64" && return 1; }
	{ command -v gcc && pkg-config --exists libseccomp; } >/dev/null 2>&1 || install gcc libc6-dev pkg-config libseccomp-dev ||
		{ say "warning: hosts with kubelets need gcc and libseccomp-dev" && return 1; }
	[ "$(cat /proc/sys/fs/inotify/max_user_instances)" -ge 2048 ] ||
		say "kubelets will raise fs.inotify.max_user_instances to 2048, until the next boot"
	[ ! -e /sys/fs/cgroup/cgroup.controllers ] || cmp -s /sys/fs/cgroup/cgroup.{controllers,subtree_control} ||
		say "kubelets will enable all controllers of cgroup v2, until the next boot"
}

prepare_hosts() {
	install_sshd
	install_tool ssh openssh-client "connect to hosts"
	install_tool sudo sudo "connect to hosts"
	install_tool ip iproute2 "connect to hosts"
	install_tool pgrep procps "connect to hosts"
	install_tool nft nftables "need a CNI on hosts"
	install_tool iptables-nft iptables "need a CNI on hosts"
	install_tool ipset ipset "need a CNI on hosts"
}

prepare_etcd_faults() {
	install_tool nft nftables "cut links between etcd members"
	install_tool strace strace "slow down the disks of etcd members"
}

KUBE=${KUBE:-}
[[ $KUBE =~ ^(|newest|1\.[0-9]+(\.[0-9]+)?)$ ]] || die "invalid release KUBE=$KUBE" "use the form KUBE=1.23, KUBE=1.23.6 or KUBE=newest"
[[ ! " $* " =~ \ (new|old|k3s|vm|cilium|velero|packages|previous)\  ]] || KUBE=newest
bin=${TESTBED_BIN:-$bed/bin${KUBE:+-$KUBE}}
[[ $kube. != "v$KUBE".* ]] || KUBE=newest
[[ $KUBE != newest && -z ${TESTBED_FORCE_BUILD:-} ]] || packaged_kube=
chosen=
for part in "${@:-test}"; do
	case $part in
	demo) chosen+=" $control_plane" ;;
	finalize) chosen+=" $control_plane etcdctl" ;;
	demo-etcd) chosen+=" etcd etcdctl" ;;
	demo-nodes)
		prepare_hosts
		! prepare_nodes || chosen+=" $nodes $calicos"
		;;
	evacuate)
		prepare_hosts
		chosen+=" $control_plane"
		! prepare_nodes || chosen+=" $nodes containerd-1.6"
		;;
	gate)
		prepare_etcd_faults
		chosen+=" $etcds etcd-3.7.0"
		;;
	new | old | k3s | vm)
		prepare_hosts
		prepare_nodes || die "cannot create the hosts of a kubeadm cluster"
		install_tool mmdebstrap mmdebstrap "need a kubeadm cluster"
		install_tool busybox busybox "need a kubeadm cluster"
		chosen+=" $part kubectl etcdctl crictl coredns cni-bridge $cni_plugins"
		case $part in
		new | vm) chosen+=" $control_plane $nodes etcdutl kubeadm kube-proxy calico calico-node calico-install" ;;&
		vm) chosen+=" new flanneld flannel" ;;
		old) chosen+=" etcd-3.5.5 etcdctl-3.5.5 etcdutl-3.5 flanneld flannel" ;;
		k3s) chosen+=" k3s-server k3s-shim runc flannel" ;;
		esac
		;;
	cilium)
		install_tool clang-19 clang-19 "need Cilium"
		install_tool bpftool bpftool "need Cilium"
		chosen+=" $ciliums"
		;;
	lint) command -v shellcheck >/dev/null || install shellcheck || true && exit ;;
	previous) "$here/previous.sh" "$bin/plugins-0.6.0" ;;
	packages) chosen+=" packages" ;;
	velero) chosen+=" velero velero-aws gofakes3" ;;
	test | main)
		prepare_hosts
		prepare_etcd_faults
		install_tool bpftool bpftool "remove BPF programs from cgroups"
		install_tool ping iputils-ping "send packets between pods"
		install_tool busybox busybox "run the scripts for nodes with its shell"
		chosen+=" $control_plane etcdctl etcdutl krew validate-krew-manifest"
		[ "$part" = main ] || chosen+=" $etcds etcd-3.4 etcd-3.5.5"
		[ "$(id -u)" -ne 0 ] || chosen+=" containerd crictl $calicos cni-bridge $cni_plugins"
		! prepare_nodes || chosen+=" $nodes containerd-1.6"
		;;
	*) die "unknown argument: $part" "the first lines of build.sh list the parts" ;;
	esac
	[[ $part == demo* || $chosen != *crictl* ]] || install_tool curl curl "need nodes without crictl"
done
is_chosen() { [[ " $chosen " == *" $1 "* ]]; }

mkdir -p "$store" "$bin"
# Only one run builds at a time, so that two terminals do not build the same program twice.
exec 9>"$bed/lock"
flock -n 9 || { say "waiting for another build"; flock 9; }
! is_chosen etcd-3.4 || unpack etcd-3.4 etcd-server usr/bin/etcd
# A folder with several programs.
! is_chosen containerd-1.6 || unpack containerd-1.6 containerd usr/bin
if is_chosen kubelet && [ ! -e "$bin/pause.tar" ]; then
	mkdir -p "$bed/pause"
	gcc -static -Os -s -o "$bed/pause/pause" "$here/kubeadm/files/pause.c"
	"$here/archive.sh" docker.io/library/pause:latest /pause "$bed/pause" "$bin/pause.tar"
fi

missing=()
for program in "${programs[@]}"; do
	IFS='|' read -r name folder package flags wanted tags <<<"$program"
	is_chosen "$name" || continue
	target=$store/$name-$(hash_of "$folder" "$flags" "$tags" "$package")/$name
	if [[ $KUBE == 1.* && $folder == kubernetes && " $control_plane " == *" $name "* ]]; then
		found=$(downloaded "$name" "$KUBE") || die "cannot get Kubernetes $KUBE from conda-forge" \
			"this needs micromamba or conda; 'micromamba search -c conda-forge kubernetes-server' lists the releases" \
			"or build it first: tests/testbed/other-release.sh 1.MINOR.PATCH"
		link "$found" "$name"
	elif [[ -n $packaged_kube && $folder == kubernetes ]] && ! installed "$name" "$wanted" >/dev/null &&
		{ found=$(downloaded "$name" "$packaged_kube") || give_up_package; }; then
		link "$found" "$name"
	elif [ -x "$target" ] && [ -z "${TESTBED_FORCE_BUILD:-}" ]; then
		touch "${target%/*}"
		link "$target" "$name"
	elif found=$(installed "$name" "$wanted"); then
		[ "$(readlink "$bin/$name" || true)" = "$found" ] || say "using $found"
		ln -sfn "$found" "$bin/$name"
	else
		missing+=("$name|$folder|$package|$flags|$target|$tags")
	fi
done

if [ ${#missing[@]} -gt 0 ]; then
	need_go
	need_space
	say "building ${#missing[@]} programs from source, once; each can take minutes"
	number=0
	for program in "${missing[@]}"; do
		IFS='|' read -r name folder package flags target tags <<<"$program"
		number=$((number + 1))
		say "$number/${#missing[@]} $name ($package)"
		build "$name" "$folder" "$package" "$flags" "$target" "$tags"
		link "$target" "$name"
	done
	say "all servers are in $bin"
fi

! is_chosen cilium-agent || "$here/kubeadm/networks.sh" "$bin" "$store" cilium
if is_chosen new; then
	"$here/kubeadm/networks.sh" "$bin" "$store" coredns calico
	"$here/kubeadm/image.sh" "$bin" "$store" new
fi
if is_chosen vm; then
	"$here/kubeadm/networks.sh" "$bin" "$store" flannel_nft
	"$here/vm/image.sh" "$bin" "$store"
fi
if is_chosen k3s; then
	"$here/kubeadm/networks.sh" "$bin" "$store" coredns
	"$here/kubeadm/image.sh" "$bin" "$store" k3s
fi
! is_chosen packages || "$here/kubeadm/packages.sh" "$bin" "$store"
if is_chosen old; then
	mkdir -p "$bin/old"
	for name in kubeadm kubelet kubectl kube-{apiserver,controller-manager,scheduler,proxy}; do
		found=$(downloaded "$name" $old_kube) || die "cannot get Kubernetes $old_kube from conda-forge" \
			"the old cluster needs micromamba or conda; 'make drill CLUSTER=new' does not"
		link "$found" "old/$name"
	done
	for name in etcd etcdctl; do link "$bin/$name-3.5.5" "old/$name"; done
	"$here/kubeadm/networks.sh" "$bin" "$store" coredns flannel
	"$here/kubeadm/image.sh" "$bin" "$store" old
fi

# Deletes programs that no branch has used for a month.
find "$store" -mindepth 1 -maxdepth 1 -mtime +30 -exec rm -rf {} +
