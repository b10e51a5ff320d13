# Changes rules, a set and IPVS services all the time, as kube-proxy does in the mode ipvs, while the file $1 exists. Prints
# a line after each round. It fails if another program has deleted or restored what it has changed.
set -e
ipvsadm --list >/dev/null 2>&1 || ipvsadm() { :; }
while [ -e "$1" ]; do
	printf '*filter\n:KUBE-NODE-PORT - [0:0]\n-I OUTPUT -j KUBE-NODE-PORT\nCOMMIT\n' | iptables-legacy-restore -w --noflush
	ipset add KUBE-CLUSTER-IP 10.96.0.10,udp:53
	ipvsadm --add-service --udp-service 10.96.0.10:53 --scheduler rr
	printf '*filter\n-D OUTPUT -j KUBE-NODE-PORT\n-X KUBE-NODE-PORT\nCOMMIT\n' | iptables-legacy-restore -w --noflush
	ipset del KUBE-CLUSTER-IP 10.96.0.10,udp:53
	ipvsadm --delete-service --udp-service 10.96.0.10:53
	echo
done
