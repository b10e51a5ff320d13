# Changes rules all the time, as kube-proxy does, until the file /run/stop exists. It fails if another program has deleted or
# restored what it has changed.
set -e
chain=KUBE-SVC-WRITERWRITERWRIT
until [ -e /run/stop ]; do
	for program in iptables-nft iptables-legacy; do
		printf '*nat\n:%s - [0:0]\n-I OUTPUT -j %s\nCOMMIT\n' $chain $chain | $program-restore --noflush --wait
		printf '*nat\n-D OUTPUT -j %s\n-X %s\nCOMMIT\n' $chain $chain | $program-restore --noflush --wait
	done
done
