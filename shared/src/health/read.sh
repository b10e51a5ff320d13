# Answers questions about a node. Each is a word and an argument, and its answer is a section with the same two.
# It decides nothing, changes no file of the node, and prints no key.
export TZ=UTC

# Keeps the numbers of lines. Of long texts in Base64, only certificates stay.
hide() {
	sed -E '/BEGIN.*PRIVATE KEY/,/END.*PRIVATE KEY/s/.*/HIDDEN/
		/: *LS0tLS1CRUdJTiBDRVJU/!s|[A-Za-z0-9+/=]{100,}|HIDDEN|g
		s#((password|passwd|secret|token|credentials_?json|_key|^ *"?(auth|authorization|value))"? *[:=] *)("[^"]*"|\[.*\]|[^ "]+)#\1HIDDEN#Ig
		/^ *[A-Za-z_-]+(:| =) *HIDDEN/s/HIDDEN.*/HIDDEN/
		s#(://|proxy=)[^/@ ]*:[^/@ ]*@#\1HIDDEN@#Ig'
}

# The last line is the exit code.
with_code() { "$@" 2>&1; printf '\n%s' $?; }

ask_clock() { date +%s; }
ask_kernel() { cat "/proc/$1"; }
ask_addresses() { ip -o addr; }
ask_listeners() { ss -ltnp; }
ask_route() { with_code ip route get "$1"; }
ask_routes() { ip route show match "$1"; }
ask_socket() { read_kubelet && kubelet_socket || { find_socket && echo "$socket"; }; }
ask_program() { command -v "$1"; }
ask_version() { timeout 3 "$1" --version; }

ask_unit() {
	systemctl show -p LoadState -p ActiveState -p SubState -p UnitFileState -p WantedBy -p RequiredBy -p BoundBy -p Result \
		-p MainPID -p NRestarts -p ExecMainStatus -p ConditionTimestamp -p FragmentPath -p DropInPaths "$1"
}

# Pods can run programs with the same names, but in other networks. The kernel keeps 15 characters of a name.
ask_processes() {
	grep -slxE 'etcd|kube-apiserver|kube-controller|kube-scheduler' /proc/[0-9]*/comm | while read -r comm; do
		! [ "${comm%comm}ns/net" -ef /proc/self/ns/net ] || cat "${comm%comm}stat"
	done
}

ask_arguments() { tr '\0' '\n' <"/proc/$1/cmdline" | hide; }
ask_path() { stat -Lc '%Z %s %a %F' -- "$1"; }
ask_file() { ask_path "$1" && [ -f "$1" ] && head -c 65536 -- "$1" | hide; }
ask_folder() { ls -- "$1/" | head -n 3000; }
ask_certificates() { [ -f "$1" ] && head -c 65536 -- "$1" | sed -n '/BEGIN CERTIFICATE/,/END CERTIFICATE/p'; }

ask_disk() {
	mount=$(stat -Lc %m -- "$1") && echo "$(stat -fc '%S %b %a %c %d' -- "$1") $([ -w "$1" ] && echo rw || echo ro) $mount"
}

ask_largest() { timeout 2 stdbuf -oL find "$1" -xdev -name "*$newline*" -prune -o -type f -size +8M -printf '%k %p\n' | sort -rn | head -n 2; }

# Usage texts, stack traces and informational lines would push the error out of a bounded end.
log_end() { sed -E '/(^|[ "])goroutine [0-9]+ \[/,$d; /(^|[ "])I[0-9]{4} |\[INFO\]|level=info|"level":"info"|^ *(-., )?--/d' | tail -n 400 | cut -c 1-900 | hide; }

ask_journal() { # unit, and seconds since 1970
	journalctl -q -b -u "${1% *}" --since="$(date -d "@${1#* }" '+%F %T')" -r -o cat | head -n 3000 | tac | log_end
}

# When the latest of these logs has ended; its first line, which has a time; and its end.
latest_log() {
	log=$(stat -Lc '%Y %n' "$@" | sort -n | tail -n 1)
	[ "$log" ] && echo "${log%% *}" && head -n 1 "${log#* }" | hide && tail -n 3000 "${log#* }" | log_end
}

ask_log() { latest_log /var/log/pods/*_"$1"-*_????????????????????????????????/*/*.log; } # static pod
ask_container() { latest_log /var/log/pods/*_"${1% *}"/"${1#* }"/*.log; }                  # UID of a pod, and container

# The kubelet checks its flags, and exits before it reads any file.
ask_flags() { # the program and its flags
	set -f
	# shellcheck disable=SC2086 # They are several words.
	timeout 3 "${1%% *}" --version ${1#* } 2>&1 | head -n 20 | hide
}

ask_docker() { with_code timeout 4 docker info --format '{{.CgroupDriver}}'; }

ask_runtime() { # socket
	socket=$1 cri_seconds=4
	if curl -V | grep -q HTTP2; then
		with_code eval 'cri Version >/dev/null'
	elif command -v crictl >/dev/null; then
		with_code timeout 4 crictl --runtime-endpoint="unix://$socket" version
	fi
}

# It sends no credential, so it needs no verified server.
ask_url() { command -v curl >/dev/null && with_code curl -qgsSk --noproxy '*' --max-time 3 -w '\n%{http_code}' --url "$1" | tail -n 100; }

# On a busy node, kubectl needs seconds for its start.
ask_api() { # path, and kubeconfig
	command -v kubectl >/dev/null && with_code timeout 12 kubectl --kubeconfig="${1#* }" --request-timeout=7s get --raw "${1%% *}"
}

# Other fields of a pod can have secrets. The last line is the exit code.
ask_pods() { ask_api "$1" | grep -oE '"(image|imageID|reference|phase|startTime)":"[^"]*"|^[0-9]+$'; }

# The dot keeps the end of the last section.
ask_images() { cri_seconds=5 && images && echo .; }

ask_iptables() { "$1-save" | grep -E '^\*|DROP|REJECT' | grep -vE '^-A (KUBE-|cali-|CILIUM|DOCKER)' | head -n 500; }
ask_nftables() { nft -a list ruleset | grep -E '^table |^.chain |drop|reject' | head -n 5000; }
ask_firewalld() { timeout 3 firewall-cmd --query-port="$1/tcp"; }
ask_ufw() { timeout 3 ufw status; }

# What this kubeadm writes without any setting. It sees empty folders, which end with the call.
ask_default() { # static pod, and address
	api=$(kubeadm config print init-defaults | sed -n 's/^apiVersion: kubeadm/kubeadm/p' | head -n 1)
	[ "${1% *}" = etcd ] && phase='etcd local' || phase="control-plane all"
	printf '%s\n' "apiVersion: $api" 'kind: InitConfiguration' "localAPIEndpoint: {advertiseAddress: '${1#* }'}" \
		"nodeRegistration: {criSocket: 'unix:///run/unused.sock'}" --- "apiVersion: $api" 'kind: ClusterConfiguration' \
		"kubernetesVersion: $(kubeadm version -o short)" |
		timeout 4 unshare -m sh -ec 'mount --make-rprivate /; mount -nt tmpfs none /etc/kubernetes; mount -nt tmpfs none /var/lib
			cd /etc/kubernetes; cat >config; kubeadm init phase $1 --config config >&2; cat "manifests/$0.yaml"' "${1% *}" "$phase"
}

answer() {
	for question; do
		section "${question%% *}" "${question#* }" "$("ask_${question%% *}" "${question#* }" 2>/dev/null </dev/null)"
	done
}

with_words answer
