# Prints everything that a CNI can create on a node, so that hosts can be compared. It leaves out what differs in any case:
# the addresses of the host, numbers, counters, and tables and chains of the kernel without rules.
export LC_ALL=C
# If one of the programs fails, a random line makes every comparison fail.
failed="failed $(cat /proc/sys/kernel/random/uuid)"
for program in iptables-nft ip6tables-nft iptables-legacy ip6tables-legacy; do
	# The plugin portmap never deletes the chains with CNI-HOSTPORT, only those of single pods.
	{ "$program-save" || echo "$failed"; } | awk -v program="$program" '
		/^\*/ { table = substr($0, 2) }
		/^[*#]|^COMMIT$|^:.* ACCEPT |CNI-HOSTPORT-/ { next }
		{ sub(/ \[[0-9]+:[0-9]+\]$/, ""); print program, table, $0 }'
# The order of rules in a chain matters, but not that of the chains.
done | sort -s -k 1,4

# The tables of iptables are above.
nft list tables >/dev/null || echo "$failed"
nft list tables | grep -vE ' ip6? (filter|nat|mangle|raw|security)$' | while read -r _ family name; do
	nft --stateless list table "$family" "$name" || echo "$failed"
done
{ ipset save || echo "$failed"; } | sed 's/ initval [^ ]*//' | sort

ip -oneline link | sed 's/^[0-9]*: //; s/@[^:]*//; s/\\.*//'
for family in 4 6; do
	# The kernel adds the anycast routes if a host forwards packets. A removed CNI may leave that switched on.
	# A link has the route to its own IPv6 address about a second after the address.
	ip "-$family" route show table all | grep -Ev '^(anycast|local fe80)'
	ip "-$family" rule
done | sed 's/\(198\.19\.[0-9]*\)\.1[0-9]/\1.HOST/g; s/fe80::[0-9a-f][0-9a-f:]*/fe80::HOST/g' | sort

for link in /sys/class/net/*; do
	for direction in ingress egress; do
		tc filter show dev "${link##*/}" "$direction" | sed -n "s/.* name \([^ ]*\) tag .*/${link##*/} $direction \1/p"
	done
done

{
	find /run/calico /run/cilium /run/flannel /run/nodeagent /var/lib/calico /var/lib/cilium /var/log/calico
	# All CNIs share these folders.
	# The kernel creates the files *.debug with each BPF file system, which tc and bpftool mount by themselves.
	find /etc/cni /etc/sysctl.d /opt/cni /sys/fs/bpf /var/lib/cni ! -type d ! -path '/sys/fs/bpf/*.debug' -printf '%p %s %M %u\n'
	find /etc/cni /etc/sysctl.d /var/lib/cni -type f -exec sha256sum {} +
} 2>/dev/null | sort
