# Answers questions about a node. Each is a word and an argument, and its answer is a section with the same two.
# A function succeeds if its output is the answer, also an empty one. Otherwise the section `failed` has its exit code.
# It decides nothing, changes no file of the node, and prints no key.
export TZ=UTC

# Keeps keys and the usual secrets on the node; the plugin hides all other unknown values. Keeps the numbers of lines. Of long
# texts in Base64, only certificates stay.
hide() {
	sed -E '/BEGIN.*PRIVATE KEY/,/END.*PRIVATE KEY/s/.*/HIDDEN/
		/: *LS0tLS1CRUdJTiBDRVJU/!s|[A-Za-z0-9+/=]{100,}|HIDDEN|g
		s#((password|passwd|secret|token|credentials_?json|_key|^ *"?(auth|authorization|value))"? *[:=] *)("[^"]*"|\[.*\]|[^ "]+)#\1HIDDEN#Ig
		/^ *[A-Za-z_-]+(:| =) *HIDDEN/s/HIDDEN.*/HIDDEN/
		s#(://|proxy=)[^/@ ]*:[^/@ ]*@#\1HIDDEN@#Ig'
}

# The last line is the exit code. It fails only if the program cannot run.
with_code() {
	"$@" 2>&1
	set -- $?
	printf '\n%s' "$1"
	[ "$1" != 126 ] && [ "$1" != 127 ]
}

# Limits grow on a slow node.
within() { # seconds, and a command
	seconds=$(($1 * pace))
	shift
	timeout $seconds "$@"
}

ask_clock() { date +%s; }
ask_kernel() { [ ! -e "/proc/$1" ] || cat "/proc/$1"; }
ask_addresses() { ip -o addr; }
ask_listeners() { ss -ltnp; }
ask_route() { with_code ip route get "$1"; }
ask_routes() { ip route show match "$1"; }
ask_neighbour() { ip neigh show "$1"; }
ask_socket() { read_kubelet && kubelet_socket || { find_socket && echo "$socket"; }; }
ask_program() { command -v "$1" || :; }
ask_version() { within 3 "$1" --version; }
ask_real() { readlink -m -- "$1"; }

ask_unit() {
	systemctl show -p LoadState -p ActiveState -p SubState -p UnitFileState -p WantedBy -p RequiredBy -p BoundBy -p Result \
		-p MainPID -p NRestarts -p ExecMainStatus -p ConditionTimestamp -p ExecMainStartTimestamp \
		-p FragmentPath -p DropInPaths "$1"
}

ask_processes() {
	for process in $(node_processes 'etcd|kube-apiserver|kube-controller|kube-scheduler'); do cat "$process/stat" || :; done
}

ask_arguments() { tr '\0' '\n' <"/proc/$1/cmdline" | hide; }

# Another error, such as one of the disk, does not show that the path is missing.
ask_path() {
	said=$(stat -Lc '%Z %s %a %F' -- "$1" 2>&1) && echo "$said" && return
	case $said in *'No such file or directory' | *'Not a directory' | *'symbolic links') ;; *) return 1 ;; esac
}

ask_file() {
	ask_path "$1" || return
	[ -f "$1" ] || return 0
	# The size in the answer of stat saves a program.
	size=${said#* }
	if [ "${size%% *}" -le 65536 ]; then hide <"$1"; else text=$(head -c 65536 -- "$1") && printf '%s\n' "$text" | hide; fi
}

ask_link() { readlink -- "$1" || :; }
ask_owner() { stat -Lc %U:%G -- "$1"; }
ask_attributes() { lsattr -d -- "$1"; }
ask_bytes() { od -An -v -tx1 -N 80 -j "${1%% *}" -- "${1#* }"; } # offset, and file
ask_running() { grep -slx "$1" /proc/[0-9]*/comm || :; }

ask_folder() { [ ! -d "$1" ] || { names=$(ls -- "$1/") && printf '%s\n' "$names" | head -n 3000; }; }

ask_certificates() {
	[ ! -f "$1" ] || { text=$(head -c 65536 -- "$1") && printf '%s\n' "$text" | sed -n '/BEGIN CERTIFICATE/,/END CERTIFICATE/p'; }
}

file_system_errors='EXT4-fs error|Remounting filesystem read-only|XFS .*Shutting down|BTRFS.*forced readonly'

# After an error, ext4 of current kernels takes no writes, but stays mounted as `rw`. The last message about its device shows that.
is_writable() { # path, its mount point
	[ -w "$1" ] || return 1
	said=$(dmesg 2>/dev/null | grep -E 'Remounting filesystem read-only|XFS .*Shutting down|mounted filesystem|XFS .*Ending ') || return 0
	device=$(readlink "/sys/dev/block/$(mountpoint -d -- "$2")") || return 0
	! printf '%s\n' "$said" | grep -F "(${device##*/})" | tail -n 1 | grep -qE "$file_system_errors"
}

ask_disk() {
	[ -e "$1" ] || return 0
	mount=$(stat -Lc %m -- "$1") && sizes=$(stat -fc '%S %b %a %c %d' -- "$1") && echo "$sizes $(is_writable "$1" "$mount" && echo rw || echo ro) $mount"
}

ask_largest() { within 2 stdbuf -oL find "$1" -xdev -name "*$newline*" -prune -o -type f -size +8M -printf '%k %p\n' | sort -rn | head -n 2; }

# Usage texts, stack traces and informational lines would push the error out of a bounded end. k3s logs the reason of a wait
# as information.
log_end() { sed -E '/(^|[ "])goroutine [0-9]+ \[/,$d; /level=info msg="(Waiting to retrieve|Failed to test)/b
	/(^|[ "])I[0-9]{4} |\[INFO\]|level=info|"level":"info"|^ *(-., )?--/d' | tail -n 400 | cut -c 1-900 | hide; }

ask_journal() { # unit, and seconds since 1970
	journalctl -q -b -n 0 || return
	journalctl -q -b -u "${1% *}" --since="$(date -d "@${1#* }" '+%F %T')" -r -o cat | head -n 3000 | tac | log_end
}

# When systemd has started and stopped a unit in the last ten minutes, and when its program has exited.
ask_tries() { journalctl -q -b _PID=1 "UNIT=$1.service" --since=-10min -o short-unix -n 200; }

# The functions in the stack trace of a crash, without their arguments.
functions() { sed -nE '/^goroutine [0-9]+ /,$ s/^([a-z][^ (]*).*/\1/p' | head -n 40; }

ask_trace() { # as for the journal
	journalctl -q -b -u "${1% *}" --since="$(date -d "@${1#* }" '+%F %T')" -o cat | functions
}

# The same for the last start of a containerd that logs to a file.
ask_crash() { tail -n 3000 -- "$1" | tac | sed '/starting containerd/q' | tac | functions; }

# When the latest of these logs has ended; its first line, which has a time; and its end.
latest_log() {
	log=$(stat -Lc '%Y %n' "$@" | sort -n | tail -n 1)
	[ "$log" ] || return 0
	echo "${log%% *}" && head -n 1 "${log#* }" | hide && tail -n 3000 "${log#* }" | log_end
}

# What the kernel has logged about disks, memory and conntrack in this boot. Its buffer needs no disk, and its times no clock.
ask_dmesg() {
	text=$(dmesg) || return
	for words in "$file_system_errors" 'I/O error, dev' 'Out of memory: Kill' 'nf_conntrack: table full'; do
		printf '%s\n' "$text" | grep -E "$words" | tail -n 3 | cut -c 1-300
	done
}

# KiB, the unit, and the name of the largest process.
ask_consumer() { text=$(ps -eo rss=,unit:200=,comm= --sort=-rss) && printf '%s\n' "$text" | head -n 1; }

ask_tail() { tail -n 200 -- "$1" | log_end; }
ask_log() { latest_log /var/log/pods/*_"$1"-*_????????????????????????????????/*/*.log; } # static pod
ask_container() { latest_log /var/log/pods/*_"${1% *}"/"${1#* }"/*.log; }                  # UID of a pod, and container

# The kubelet checks its flags, and exits before it reads any file.
ask_flags() { # the program and its flags
	set -f
	# shellcheck disable=SC2086 # They are several words.
	within 3 "${1%% *}" --version ${1#* } 2>&1 | head -n 20 | hide
}

# Its cgroup driver. On a busy node, docker and crictl need seconds for their start, which says nothing about the runtime.
ask_docker() {
	if command -v curl >/dev/null; then
		with_code docker_by_curl
	else
		with_code within 12 docker info --format '{{.CgroupDriver}}'
	fi
}

docker_by_curl() {
	text=$(curl -qsSf --noproxy '*' --max-time $((4 * pace)) --unix-socket /var/run/docker.sock http://localhost/info) &&
		printf '%s\n' "$text" | sed -n 's/.*"CgroupDriver":"\([a-z]*\)".*/\1/p'
}

ask_runtime() { # socket
	socket=$1 cri_seconds=$((4 * pace))
	if curl -V | grep -q HTTP2; then
		with_code eval 'cri Version >/dev/null'
	else
		with_code within 12 crictl --timeout="${cri_seconds}s" --runtime-endpoint="unix://$socket" version
	fi
}

# The runtimes of containerd with their defaults, which its file does not show.
ask_containerd() { # its file
	if [ -e "$1" ]; then set -- --config "$1"; else set --; fi
	text=$(within 3 containerd "$@" config dump) &&
		printf '%s\n' "$text" | grep -E '^ *(\[|default_runtime_name|runtime_type|SystemdCgroup|systemd_cgroup)'
}

# It sends no credential, so it needs no verified server.
ask_url() { command -v curl >/dev/null && with_code curl -qgsSk --noproxy '*' --max-time $((3 * pace)) -w '\n%{http_code}' --url "$1" | tail -n 100; }

# The counters of CoreDNS about its upstream servers, after a pause.
ask_metrics() { # seconds, and URL
	sleep "${1% *}" && text=$(curl -qgsf --noproxy '*' --max-time $((3 * pace)) --url "${1#* }") || return
	printf '%s\n' "$text" | grep -E '^coredns_(forward|proxy)_(healthcheck_failures_total|request_duration_seconds_count)' | head -n 200
}

# On a busy node, kubectl needs seconds for its start.
ask_api() { # path, and kubeconfig
	if command -v kubectl >/dev/null; then
		with_code within 12 kubectl --kubeconfig="${1#* }" ${server:+"--server=$server"} --request-timeout=$((7 * pace))s get --raw "${1%% *}"
	else
		api_by_curl "${1%% *}" "${1#* }"
	fi
}

ask_server() { server=${1%% *} && ask_api "${1#* }"; } # another server than that of the kubeconfig, and the same

# Kubespray installs kubectl only on the control plane. The key reaches curl through a pipe.
api_by_curl() { # path, kubeconfig
	kubeconfig=$2
	[ "$(grep -c -e '^ *user:$' -e '^ *server:' "$2")" = 2 ] || return
	text=$(pem certificate-authority | { pem client-certificate | { pem client-key |
		with_code curl -qgsSf --noproxy '*' --max-time $((7 * pace)) -A kubectl-upkeep \
			--cacert /dev/fd/3 --cert /dev/fd/4 --key /dev/stdin --url "${server:-$(field server)}$1"; } 4<&0; } 3<&0) || return
	# Some builds of curl read no certificate from a pipe.
	case ${text##*"$newline"} in 58 | 77) return 1 ;; *) printf '%s\n' "$text" ;; esac
}

field() { sed -n "s/^ *$1: *//p" "$kubeconfig" | tr -d "\"'"; }

pem() {
	file=$(field "$1")
	if [ "$file" ]; then (cd "${kubeconfig%/*}" && cat -- "$file"); else field "$1-data" | base64 -d; fi
}

# Other fields of a pod can have secrets. The last line is the exit code.
ask_pods() { ask_api "$1" | grep -oE '"(image|imageID|reference|phase|startTime)":"[^"]*"|^[0-9]+$'; }

# The dot keeps the end of the last section.
ask_images() { cri_seconds=$((5 * pace)) && images && echo .; }

# A node can have 50,000 rules in the chains of the cluster. Reading the legacy back end would load its modules.
ask_iptables() { # iptables or ip6tables, and the back end
	[ "${1#* }" = nft ] || grep -qs . "/proc/net/${1%tables *}_tables_names" || return 0
	program=$(saver "${1% *}" "${1#* }")
	command -v "$program" >/dev/null || { ! command -v "${1% *}" >/dev/null && return 127 || return 0; }
	rules=$("$program") && echo "${program%-save}" && printf '%s\n' "$rules" | grep -vE '^(-A |:)(KUBE-|cali-|CILIUM|DOCKER|CNI-)' | head -n 5000
}

ask_nftables() {
	rules=$(nft -a list ruleset) && printf '%s\n' "$rules" |
		sed -E '/^table [^ ]* (kube-|calico|cilium)/,/^\}/d; /^.chain (KUBE-|cali-|CILIUM|DOCKER|CNI-)/,/^.\}/d' | head -n 5000
}

ask_firewalld() { within 3 firewall-cmd --query-port="$1/tcp" || [ $? = 1 ]; }
ask_ufw() { ! command -v ufw >/dev/null || within 3 ufw status; }

# What this kubeadm writes without any setting. It sees empty folders, which end with the call.
ask_default() { # static pod, and address
	api=$(kubeadm config print init-defaults | sed -n 's/^apiVersion: kubeadm/kubeadm/p' | head -n 1)
	[ "${1% *}" = etcd ] && phase='etcd local' || phase="control-plane all"
	printf '%s\n' "apiVersion: $api" 'kind: InitConfiguration' "localAPIEndpoint: {advertiseAddress: '${1#* }'}" \
		"nodeRegistration: {criSocket: 'unix:///run/unused.sock'}" --- "apiVersion: $api" 'kind: ClusterConfiguration' \
		"kubernetesVersion: $(kubeadm version -o short)" |
		within 4 unshare -m sh -ec 'mount --make-rprivate /; mount -nt tmpfs none /etc/kubernetes; mount -nt tmpfs none /var/lib
			cd /etc/kubernetes; cat >config; kubeadm init phase $1 --config config >&2; cat "manifests/$0.yaml"' "${1% *}" "$phase"
}

ask_machine() { cat /etc/machine-id; }

# It shows that a secret has changed. The ID of the machine keeps equal files from having equal hashes.
ask_hash() { sum=$(cat -- /etc/machine-id "$1" | sha256sum) && printf %.16s "$sum"; }

ask_units() { systemctl list-units --type=service --state=active --plain --no-legend --full; }
ask_enabled() { printf '%s\n' /etc/systemd/system/*.wants/*.service; }

# Without the routes that follow from an address, and those that Calico keeps.
ask_table() {
	text=$(ip -4 route) || return
	{ printf '%s\n' "$text" && ip -6 route | sed 's|^default|::/0|'; } | grep -vE ' proto (kernel|bird|80)( |$)' | head -n 2000
}

ask_sysctls() (
	cd /proc/sys || exit
	for name in rp_filter arp_ignore arp_filter route_localnet; do set -- "$@" net/ipv4/conf/all/$name net/ipv4/conf/default/$name; done
	for name in ip_forward ip_nonlocal_bind ip_default_ttl ip_local_port_range icmp_echo_ignore_all; do set -- "$@" net/ipv4/$name; done
	shift
	grep -sH '' "$@" net/ipv6/conf/all/forwarding net/ipv6/conf/all/disable_ipv6 net/bridge/bridge-nf-call-ip*tables || :
)

packages='kube(let|adm|rnetes-cni)|containerd(.io)?|container(networking-plugins|-selinux)|cri-(o|dockerd|tools)|docker(.io|-ce)?'
packages="$packages|runc|crun|ip(tables|set)|nftables|conntrack(-tools)?|firewalld|ufw|systemd|apparmor|keepalived|haproxy|nvidia-container-toolkit"

# The kernel that runs counts as a package too.
ask_packages() {
	if command -v dpkg-query >/dev/null; then
		text=$(within 3 dpkg-query -Wf '${Package} ${Version} ${db:Status-Status}\n') || return
	else
		text=$(within 3 rpm -qa --nodigest --nosignature --qf '%{NAME} %{VERSION}-%{RELEASE} installed\n') || return
	fi
	printf '%s\n' "$text" | sed -nE "s/^(($packages) [^ ]*) installed$/\1/p"
	echo "kernel $(uname -r)"
}

# For the latest changes of those packages: the time, the name, and the version before if that is known.
ask_upgrades() (
	unset TZ
	if [ -f /var/log/dpkg.log ]; then
		grep -E " (install|upgrade|remove) ($packages):" /var/log/dpkg.log | tail -n 10 |
			while read -r day time _ name before _; do echo "$(date -d "$day $time" +%s) $name $before"; done
	else
		within 3 rpm -qa --nodigest --nosignature --qf '%{INSTALLTIME} %{NAME}\n' | grep -E " ($packages)$"
	fi
)

# The path, a tab, the mode and the size.
ask_programs() { # the folders of CNI plugins
	# shellcheck disable=SC2086 # They are several words.
	set -- $1
	for folder; do shift && set -- "$@" "$folder"/*; done
	for name in kubelet k3s containerd containerd-shim-runc-v2 runc crun conmon crio dockerd cri-dockerd iptables; do
		# `command -v` would overlook one that is not executable.
		for folder in /usr/local/sbin /usr/local/bin /usr/sbin /usr/bin /opt/bin /sbin /bin; do
			[ -f $folder/$name ] && set -- "$@" $folder/$name && break
		done
	done
	stat -L --printf '%n\t%a %s\n' -- "$@" || :
}

# The units that systemd was told to stop, also at the end of the last boot.
ask_stops() {
	within 3 journalctl -q _PID=1 JOB_TYPE=stop JOB_RESULT=done --since=-1day -n 500 -o export | grep -aE '^(UNIT|__REALTIME_TIMESTAMP)=' || :
}

# The files of settings that contain an address or a port. It prints none of their content.
ask_mentions() { within 3 grep -rlwsIF -D skip --exclude-dir=kubernetes --exclude-dir=ssl --exclude-dir=selinux -e "$1" /etc | head -n 30; }

reply() { # question
	if text=$("ask_${1%% *}" "${1#* }" 2>/dev/null </dev/null); then
		section "${1%% *}" "${1#* }" "$text"
	else
		section failed "$1" $?
	fi
}

# A pipe keeps the later answers apart, so it needs no file: the disk can be full.
side_by_side() { # questions
	first=$1
	shift
	if [ $# = 0 ]; then reply "$first"; else side_by_side "$@" | { reply "$first" && cat; }; fi
}

answer() { # the factor of all time limits; quick questions; `&`, and slow ones
	pace=$1
	shift
	# Within a pipe, a missing one would look like an empty answer.
	for tool in grep sed stat head tail cut; do command -v $tool >/dev/null || fail "$tool has to work on the machine"; done
	while [ $# -gt 0 ] && [ "$1" != '&' ]; do reply "$1" && shift; done
	[ $# -lt 2 ] || { shift && side_by_side "$@"; }
}

with_words answer
