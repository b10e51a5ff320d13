# Prints the state of a node in sections, compressed if there is gzip. The input has patterns of files, one a line.
# It changes nothing, and does not know what its output means.

# Each program has 5 seconds. In the foreground, it ends with the connection. Some systems have no timeout.
for limit in 'timeout --foreground 5' 'timeout 5' ''; do
	$limit true 2>/dev/null && break
done

# print_text KIND NAME: the section for $text. With megabytes of rules, printf of dash takes several times as long as cat. Other
# shells need room in /tmp for that.
print_text() {
	length=${#text}
	[ "$length" -gt 50000 ] || { section "$1" "$2" "$text" && return; }
	printf '%s %s %s\n' "$1" "$length" "$2"
	cat <<-TEXT || printf '%s\n' "$text"
		$text
	TEXT
}

# show KIND PROGRAM...: what the program prints, which is then also in $text, and why it fails.
show() {
	kind=$1
	shift
	text=''
	if [ -z "${lent:-}" ] && ! command -v "$1" >/dev/null; then
		section error "$*" "$1 is not installed"
		return 1
	fi
	text=$($limit "$@" </dev/null)
	code=$?
	[ "$kind" != sandboxes ] || case $text in *'"id"'*) text=$(printf '%s\n' "$text" | shorten) ;; esac
	print_text "$kind" "$*"
	case $code in
	0) return ;;
	124 | 143) section error "$*" 'no response in 5 seconds' ;;
	*) section error "$*" "$($limit "$@" 2>&1 >/dev/null </dev/null | tail -c 1000)" ;;
	esac
	return 1
}

# try KIND PROGRAM...: the same for output that not each release of a program has. It reports no failure.
try() {
	kind=$1
	shift
	text=$($limit "$@" </dev/null) || return
	# iproute2 4.14 to 4.16 accepts -j for routes, and prints text.
	case " $* " in *' -j '*) case $text in '['*) ;; *) return 1 ;; esac ;; esac
	section "$kind" "$*" "$text"
}

# links_as_text: for iproute2 before 4.14, for releases that crash with -d, and for busybox.
links_as_text() {
	try textlinks ip -o -d link || show textlinks ip -o link || return
	section kinds '' "$(grep -H '' /sys/class/net/*/type /sys/class/net/*/uevent /sys/class/net/*/tun_flags)"
	show addresses ip -o addr
}

# The BPF programs on cgroups. CNIs attach them to the root of a mount.
cgroup_programs() {
	while read -r _ path type _; do
		if [ "$type" = cgroup2 ] && text=$($limit bpftool cgroup show "$path" </dev/null); then
			section cgroup "$path" "$text"
		elif [ "$type" = cgroup2 ]; then
			return
		fi
	done </proc/self/mounts
	section tool bpftool ''
}

# chains iptables-nft ip TABLES: the chains of these tables, each as iptables-save prints a table.
# If nft has added rules to a table, iptables-save skips it, but iptables still shows the chains without such rules.
chains() {
	nft list chains "$2" | while read -r word name rest; do
		case $word,$3 in
		table,*) table=${rest% *} ;;
		chain,*" $table "*) echo "$table $name" ;;
		esac
	done | head -n 1000 | while read -r table name; do
		"$1" -t "$table" -S "$name" | {
			read -r _ _ policy && printf '*%s\n:%s %s [0:0]\n' "$table" "$name" "${policy:--}" && cat && echo COMMIT
		}
	done
}

# rules 4 iptables ip: all rules of a family, of both back ends.
rules() {
	# The programs of the old back end load modules. If nobody has used it, this file is empty. Its size is always 0.
	if read -r _ <"/proc/net/$3_tables_names"; then (
		saver=$(saver "$2" legacy)
		lent=$(lender "$saver")
		limit="$limit $lent"
		show "legacy$1" "$saver"
	) fi
	saver=$(saver "$2" nft)
	show "nft$1" "$saver"
	# Without this test, sed would read all rules.
	case $text in *"' is incompatible"*) ;; *) return ;; esac
	skipped=$(printf '%s\n' "$text" | sed -n "s/^# Table .\(.*\)' is incompatible.*/ \1 /p")
	if [ "$skipped" ]; then
		section "chains$1" "${saver%-save} -S" "$(chains "${saver%-save}" "$3" "$skipped" </dev/null)"
		for table in $skipped; do show "hidden$1" nft -a list table "$3" "$table"; done
	fi
}

# The BPF programs of links. Only links with one of these two have any.
filters() {
	while read -r _ kind _ _ link _; do
		case $kind in
		clsact | ingress)
			for direction in ingress egress; do
				printf '\n# %s %s\n' "$link" "$direction"
				$limit tc filter show dev "$link" "$direction" </dev/null || echo failed
			done
			;;
		esac
	done
}

network() {
	try links ip -j -d addr || links_as_text
	for family in 4 6; do
		try routes ip "-$family" -j -d route show table all || try "textroutes$family" ip "-$family" -o -d route show table all ||
			show "bareroutes$family" ip "-$family" -o route show table all
		show "policy$family" ip "-$family" rule
	done
	rules 4 iptables ip
	rules 6 ip6tables ip6
	show tables nft list chains
	chains=$text
	for family in '' 6; do
		case $chains in *"table ip$family cni_hostport {"*) show "hostports$family" nft -a list table "ip$family" cni_hostport ;; esac
	done
	if [ -e /proc/net/ip_vs ] && grep -Eq '^(TCP|UDP|SCTP|FWM) ' /proc/net/ip_vs; then section module ip_vs ''; fi
	show sets ipset list -t
	show qdiscs tc qdisc show
	case $text in *clsact* | *ingress*) text=$(printf '%s\n' "$text" | filters) ;; *) text='' ;; esac
	section filters 'tc filter show' "$text"
	if command -v bpftool >/dev/null; then cgroup_programs; fi
	# A kernel without modules has everything built in.
	for module in ip_set nf_tables; do
		if [ -d "/sys/module/$module" ] || [ ! -e /proc/modules ]; then section module "$module" ''; fi
	done
	if [ -d /sys/fs/bpf ]; then show pins find /sys/fs/bpf -type f; fi
}

# What only doctor needs.
settings() {
	show listeners ss -lntup
	command -v findmnt >/dev/null || section error findmnt 'findmnt is not installed'
	section sysctls '' "$(grep -H '' /proc/sys/net/ipv4/ip_forward /proc/sys/net/ipv4/conf/*/rp_filter \
		/proc/sys/net/ipv6/conf/all/forwarding /proc/sys/net/bridge/bridge-nf-call-ip*tables)"
	if systemctl is-active systemd-networkd >/dev/null; then
		show networkd systemd-analyze cat-config systemd/networkd.conf
	fi
}

# Removes passwords and tokens from JSON, also from JSON in a string. Headers for registries are lists.
hide() {
	sed -E -e 's/([Tt]oken|[Pp]assword|[Ss]ecret|[Aa]uth|[Kk]ey)(\\*" *: *\\*")([^"\\]|\\+[^"\\])*/\1\2/g' \
		-e '/"headers": *\{$/,/^ *\},?$/s/^( *)"([^"\\]|\\.)*"(,?)$/\1""\3/'
}

# Removes the values of labels and annotations from the output of crictl. Users can give each pod 256 KiB of them.
shorten() { sed -E '/"(labels|annotations)": *\{$/,/^ *\},?$/s/: *".*"/: ""/'; }

# Removes the annotations of pods from saved results, for the same reason.
strip() { sed -E 's/("io\.kubernetes\.cri\.pod-annotations":\{)("([^"\\]|\\.)*":"([^"\\]|\\.)*",?)*/\1/'; }

# The IDs of sandboxes, from the output of `crictl pods -o json` without values of labels.
ids() { sed -n 's/^ *"id": *"\([0-9a-f][0-9a-f]*\)",*$/\1/p'; }

# setting KEY: the paths in this part of $info, "KEY": "/a" or "KEY": ["/a", "/b/"], without a slash at the end.
setting() (
	set -f
	case $info in *"\"$1\":"*) ;; *) exit ;; esac
	IFS="\",[ $newline" is_meant=''
	for word in $info; do
		case $is_meant,$word in
		",$1") is_meant=yes ;;
		,* | yes, | yes,:) ;;
		yes,/*[!/]*) printf '%s\n' "${word%"${word##*[!/]}"}" ;;
		*) exit ;;
		esac
	done
)

# The same as crictl reads. Of the configuration only the part for CNI: the rest can contain passwords.
runtime_by_curl() {
	version=$(cri_seconds=5 cri Version | base64) && [ "$version" ] || return
	text=$(cri Status | tr -c ' -~' '\n')
	[ "$text" ] || return
	section criversion 'crictl version' "$version"
	info=$(printf '%s\n' "$text" | sed -n 's/^.\{0,2\}\({"PluginDirs".*}\)$/{"cniconfig":\1}/p' | hide)
	if [ "$info" ]; then section info 'crictl info' "$info"; fi
	case $text in *NetworkPluginNotReady*) section notready '' NetworkPluginNotReady ;; esac
	text=$(cri ListPodSandbox | base64)
	section crisandboxes 'crictl pods' "$text"
	for id in $(printf '%s\n' "$text" | base64 -d | cri_ids); do
		section cristatus 'crictl inspectp' "$(cri PodSandboxStatus "$id" | base64)"
	done
}

runtime() {
	info=''
	[ "$socket" ] || return
	if try version crictl version; then
		version=$text
		info=$($limit crictl info </dev/null | hide)
		if [ "$info" ]; then section info 'crictl info' "$info"; else section error 'crictl info' 'it fails, or gives no response in 5 seconds'; fi
		show sandboxes crictl pods -o json
		case $text in *'"id"'*)
			section namespaces 'crictl inspectp' "$(printf '%s\n' "$text" | ids | xargs -r $limit crictl inspectp -q | shorten)"
			;;
		esac
		case $version,$text in *'RuntimeVersion:  1.'*NOTREADY* | *'RuntimeVersion:  v1.'*NOTREADY*)
			text=$($limit crictl ps -a -o json </dev/null) &&
				section containers '' "$(printf '%s\n' "$text" | shorten | sed -n 's/^ *"podSandboxId": *"\(.*\)",*$/\1/p')"
			;;
		esac
	elif ! runtime_by_curl; then
		# After a reset, no kubelet serves dockershim.
		if [ "$socket" = $dockershim ] && text=$(pod_containers) && [ -z "$text" ]; then
			section version '' 'RuntimeName: docker'
		else
			! show version crictl version || section error 'crictl pods' 'the runtime does not answer each time'
		fi
	fi
	# The status of dockershim has no folders.
	if [ "$socket" = $dockershim ]; then
		info="{\"PluginConfDir\": \"$(kubelet_flag cni-conf-dir /etc/cni/net.d)\", \"PluginDirs\": \"$(kubelet_flag cni-bin-dir /opt/cni/bin)\"}"
		section pluginfolders '' "$(setting PluginDirs)"
	fi
}

# The configurations and results of CNI plugins. Files with credentials have other names.
cni() {
	folder=$(setting PluginConfDir)
	if [ -z "$folder" ]; then
		for folder in /var/lib/rancher/k3s/agent/etc/cni/net.d /var/snap/microk8s/current/args/cni-network \
			/etc/cni/net.d; do
			if [ -d "$folder" ]; then break; fi
		done
	fi
	section folder '' "$folder"
	section configmount "$folder" "$(findmnt -n -o OPTIONS -T "$folder")"
	for path in "$folder"/*.conf "$folder"/*.conflist "$folder"/*.json; do
		if [ -f "$path" ]; then section config "$path" "$(head -c 100000 "$path" | hide)"; fi
	done
	if [ -f /run/flannel/subnet.env ]; then
		while IFS='=' read -r key value; do
			case $key in *_SUBNET) section gateway /run/flannel/subnet.env "$value" ;; esac
		done </run/flannel/subnet.env
	fi
	# Each is a line. There can be thousands, because some releases of containerd never delete them. cri-dockerd uses the second
	# folder.
	if [ -d /var/lib/cni ]; then
		section results '' "$(grep -arH '' /var/lib/cni/results /var/lib/cni/cache/results | head -n 5000 | strip)"
	fi
}

# Prints the paths that match $patterns, one in each line. It does not use `read`, which needs a system call for each byte.
matching() (
	IFS=$newline
	for path in $patterns; do
		case $path in *"$newline"*) continue ;; esac
		if [ -e "$path" ] || [ -L "$path" ]; then printf '%s\n' "$path"; fi
	done
)

# list TEST [-L]: those of $paths that pass the test. With -L, the files to which links lead.
list() (
	set -f
	IFS=$newline
	passing=$(for path in $paths; do if test "$1" "$path"; then printf '%s\n' "$path"; fi; done)
	[ -z "$passing" ] || printf '%s\0' $passing | xargs -0 stat $2 -c '%f %s %Y %n'
)

# listed CODE KIND NAME: the section for the output of `list` in $text. stat also fails if one of the files has just been deleted.
listed() {
	if [ "$1" = 0 ] || [ "$text" ]; then section "$2" "$3" "$text"; else section error stat 'it shows no file'; fi
}

# The real paths of the folders in $paths, if a symbolic link leads to them. Mount points have only real paths.
resolve() (
	set -f
	IFS=$newline
	for path in $paths; do
		if [ -d "$path" ] && [ ! -L "$path" ] && cd -P "$path" && [ "$PWD" != "$path" ]; then section real "$path" "$PWD"; fi
	done
)

files() {
	patterns=$(printf '%s\n' "$folder" "$folder/*" '/var/lib/cni/results/*' '/var/lib/cni/cache/results/*' && cat)
	paths=$(matching)
	text=$(list -L; list -e -L)
	listed $? files stat
	resolve
	# Where people and packages install plugins.
	for path in /opt/cni/bin/* /etc/cni/bin/* /usr/lib/cni/* /usr/libexec/cni/*; do
		if [ -x "$path" ]; then section program "$path" ''; fi
	done
	for folder in $(setting PluginDirs); do
		patterns="$folder/*"
		paths=$(matching)
		text=$(list -e -L)
		listed $? plugins "$folder"
		section mount "$folder" "$(findmnt -n -o OPTIONS -T "$folder")"
	done
}

# k3s_settings PROCESS: those that turn off a part of its network.
k3s_settings() {
	{
		cat /etc/rancher/k3s/config.yaml /etc/rancher/k3s/config.yaml.d/*.yaml /etc/systemd/system/k3s.service
		cat "$1/cmdline"
	} | sed 's/#.*//' | tr -cs 'A-Za-z0-9-' ' ' | grep -Eo 'flannel-backend [a-z-]+|disable-network-policy( false)?'
}

# The programs in the network of the node, and their cgroups. Not their options, which can contain passwords.
processes() {
	for process in /proc/[0-9]*; do
		if [ -e "$process/ns/net" ] && ! [ "$process/ns/net" -ef /proc/self/ns/net ]; then continue; fi
		name='' first='' groups=''
		read -r first <"$process/cmdline"
		read -r name <"$process/comm"
		# Threads of the kernel have no arguments.
		if [ -z "$first" ]; then continue; fi
		while read -r group; do groups="$groups $group"; done <"$process/cgroup"
		section process "$name" "$groups"
		case $name in k3s | k3s-server) section k3s '' "$(k3s_settings "$process")" ;; esac
		# Subcommands tell an agent from a CNI plugin of the same name: `calico component felix`. `read` leaves out the zero
		# bytes between them.
		case ${first##*/} in
		*[!a-z]*) ;;
		"$name"?*)
			words=$(xargs -0 <"$process/cmdline")
			section process "${words##*/}" "$groups"
			;;
		esac
	done
}

gather() {
	for path in /run/kubectl-upkeep.*.*; do
		if [ -d "$path" ]; then section busy '' ''; fi
	done
	read_machine
	# sudo removes the variable, but still has it itself.
	section ssh '' "${SSH_CONNECTION:-$(tr '\0' '\n' <"/proc/$PPID/environ" | sed -n 's/^SSH_CONNECTION=//p')}"
	network
	if [ -z "${for_removal:-}" ]; then settings; fi
	runtime
	cni
	files
	section mounts '' "$(cut -d ' ' -f 2 /proc/self/mounts)"
	processes
	section end '' ''
} 2>/dev/null

gather | if command -v gzip >/dev/null; then gzip -1; else cat; fi
