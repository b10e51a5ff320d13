# Prints the state of the network as text for people, compressed. The rules of iptables are missing: gather.sh has printed
# them. The input has the tables that iptables shows completely, `FAMILY NAME` in each line.

show() {
	printf '\n# %s\n' "$*"
	"$@"
}

# Old releases of nft read all rules for each table. Some systems have no timeout.
limit='timeout 10'
$limit true 2>/dev/null || limit=''

# The tables of nftables, except those in $shown: nft would need seconds for them. It would also run what follows a `;` in
# a name.
tables() {
	nft list chains | sed -n 's/^table \([a-z0-9]* [A-Za-z0-9_./-]*\) {$/\1/p' | grep -vxF "$shown" | $limit sh -c '
		while read -r family name; do
			printf "\n# nft list table %s %s\n" "$family" "$name"
			nft list table "$family" "$name" </dev/null
		done'
	case $? in
	124 | 143) echo 'no response in 10 seconds: the other tables of nftables are missing' ;;
	esac
}

state() {
	tables
	show ipset save
	show ip -d addr
	for family in -4 -6; do
		show ip $family rule
		show ip $family -d route show table all
	done
}

shown=$(cat)
state 2>&1 </dev/null | gzip -1
