# Creates what a node has with kube-proxy in the mode ipvs, and an IPVS service of Keepalived. Nothing of it may change.
# Prints what is missing on this machine.
set -e
ip link set lo up
ipset create KUBE-CLUSTER-IP hash:ip,port
ipset add KUBE-CLUSTER-IP 10.96.0.1,tcp:443
iptables-legacy-restore -w --noflush <<-'RULES'
	*nat
	:KUBE-MARK-MASQ - [0:0]
	:KUBE-POSTROUTING - [0:0]
	:KUBE-SERVICES - [0:0]
	-A PREROUTING -m comment --comment "kubernetes service portals" -j KUBE-SERVICES
	-A OUTPUT -m comment --comment "kubernetes service portals" -j KUBE-SERVICES
	-A POSTROUTING -m comment --comment "kubernetes postrouting rules" -j KUBE-POSTROUTING
	-A KUBE-MARK-MASQ -j MARK --set-xmark 0x4000/0x4000
	-A KUBE-POSTROUTING -m mark ! --mark 0x4000/0x4000 -j RETURN
	-A KUBE-POSTROUTING -m comment --comment "kubernetes service traffic requiring SNAT" -j MASQUERADE
	-A KUBE-SERVICES ! -s 10.244.0.0/16 -m set --match-set KUBE-CLUSTER-IP dst,dst -j KUBE-MARK-MASQ
	-A KUBE-SERVICES -m set --match-set KUBE-CLUSTER-IP dst,dst -j ACCEPT
	COMMIT
	*filter
	:KUBE-FORWARD - [0:0]
	-A FORWARD -m comment --comment "kubernetes forwarding rules" -j KUBE-FORWARD
	-A KUBE-FORWARD -m mark --mark 0x4000/0x4000 -j ACCEPT
	COMMIT
RULES
if ip link add kube-ipvs0 type dummy; then
	ip address add 10.96.0.1/32 dev kube-ipvs0
else
	echo dummy
fi
ipvsadm --restore <<-'SERVICES' || echo 'ip_vs or ipvsadm'
	-A -t 10.96.0.1:443 -s rr
	-a -t 10.96.0.1:443 -r 10.0.0.1:6443 -m
	-A -t 192.0.2.10:80 -s wrr
	-a -t 192.0.2.10:80 -r 10.0.0.2:80 -g -w 3
SERVICES
