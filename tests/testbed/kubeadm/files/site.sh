#!/bin/bash
# What a host has besides Kubernetes. No plugin may change it.
#
#   site.sh start | state
set -eu

state() {
	iptables-save | grep -E '^-A.*(SITE|KUBE-MINE|DOCKER|172\.17\.|192\.0\.2\.7)' | sort
	ip route show 198.51.100.0/24
	ls -d /sys/class/net/site0 /etc/cni/net.d
	pgrep -fx '/busybox sleep 99d' | cmp -s - /run/site.pid && echo 'the container runs since the boot'
	md5sum /etc/kubernetes/audit.yaml /etc/cni/net.d/README
}

if [ "$1" = state ]; then
	state || :
	exit
fi
if [ ! -e /opt/site ]; then
	install -Dt /opt/site /bin/busybox
	echo mine | tee /etc/kubernetes/audit.yaml >/etc/cni/net.d/README
fi
# The installation of k3s deletes all chains whose names begin with KUBE-.
for chain in SITE $([ -d /opt/k3s ] || echo KUBE-MINE); do
	iptables -w -N $chain
	iptables -w -A $chain -s 192.0.2.7 -j DROP
	iptables -w -A INPUT -j $chain
done
iptables -w -t nat -A POSTROUTING -s 192.0.2.7 -j MASQUERADE
ip link add site0 type bridge
ip route add 198.51.100.0/24 dev eth0
if command -v docker; then
	docker start site || docker run -d --name site --stop-signal KILL "$(tar -cC /opt/site . | docker import -)" /busybox sleep 99d
elif [ -d /opt/k3s ]; then
	# The only runtime is that of k3s.
	systemd-run -u site-program chroot /opt/site /busybox sleep 99d
else
	ctr -n site containers rm site || :
	ctr -n site run -d --null-io --rootfs /opt/site site /busybox sleep 99d
fi
until pgrep -fx '/busybox sleep 99d' >/run/site.pid; do sleep 0.1; done
