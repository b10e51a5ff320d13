# Creates what a deleted Calico leaves with IPIP, WireGuard, and kube-proxy in the mode ipvs. Begins with the functions of
# tests/cni-purge/scenarios/calico.sh. Prints what is missing on this machine.
set -e
calico_rules iptables-legacy
ipset create cali40all-hosts-net hash:net
ipset add cali40all-hosts-net 10.0.0.2
iptables-legacy-restore -w --noflush <<-'RULES'
	*filter
	:cali-OUTPUT - [0:0]
	:cali-forward-endpoint-mark - [0:0]
	-I OUTPUT -m comment --comment "cali:tVnHkvAo15HuiPy0" -j cali-OUTPUT
	-A cali-OUTPUT -m comment --comment "cali:5Z67OUUpTOM7Xa1a" -m mark ! --mark 0x0/0xfff00000 -g cali-forward-endpoint-mark
	-A cali-OUTPUT -p 4 -m comment --comment "cali:AJBkLho_0Qd8LNr3" -m set --match-set cali40all-hosts-net dst -j ACCEPT
	COMMIT
RULES
ip -batch - <<-'IP'
	link add cali0123456789a type veth peer name pod
	link set cali0123456789a up
	route add 10.244.1.9 dev cali0123456789a
	route add blackhole 10.244.1.0/26 proto bird
IP
# The kernel creates this link with the module ipip, which it loads when a program looks for the link.
if ip link set tunl0 up; then
	ip address add 10.244.1.0/32 dev tunl0
	ip route add 10.244.2.0/26 via 10.0.0.2 dev tunl0 onlink proto bird
else
	echo ipip
fi
if ip link add wireguard.cali type wireguard; then
	ip -batch - <<-'IP'
		address add 10.244.1.1/32 dev wireguard.cali
		link set wireguard.cali up
		rule add pref 99 not fwmark 0x100000/0x100000 table 1
		route add 10.244.2.0/26 dev wireguard.cali table 1 proto 80
		route add throw 10.244.1.0/26 table 1 proto 80
	IP
else
	echo wireguard
fi
