# Prints the state of the network as text for people, compressed. The rules of iptables are missing: gather.sh has printed
# them. The input has the tables of nftables to print, `FAMILY NAME` in each line.

show() {
	printf '\n# %s\n' "$*"
	"$@"
}

# Old releases of nft read all rules for each table. Some systems have no timeout.
tables() {
	limit='timeout 10'
	$limit true 2>/dev/null || limit=''
	printf %s "$wanted" | $limit sh -c '
		while read -r family name; do
			printf "\n# nft list table %s %s\n" "$family" "$name"
			nft list table "$family" "$name" </dev/null
		done'
	case $? in
	124 | 143) echo 'no response in 10 seconds: the other tables of nftables are missing' ;;
	esac
}

state() {
	[ -z "$wanted" ] || tables
	show ipset save
	show ip -d addr
	for family in -4 -6; do
		show ip $family rule
		show ip $family -d route show table all
	done
}

wanted=''
while read -r table; do wanted=$wanted$table$newline; done
state 2>&1 </dev/null | gzip -1
