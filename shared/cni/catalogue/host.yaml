# Other programs on nodes whose links, rules and tables look similar. Everything here stays.

- name: docker
  title: Docker
  role: foreign
  processes: [dockerd]
  links:
    - {name: 'docker0|docker_gwbridge|br-[0-9a-f]{12}', kind: bridge}
    - {name: 'veth[0-9a-f]{7}', kind: veth}
  chains: ['DOCKER(-.+)?']
  sets: ['docker-ext-bridges-v[46]']
  nft:
    - {family: ip, name: docker-bridges}
    - {family: ip6, name: docker-bridges}
  sources:
    - https://github.com/moby/moby/blob/master/daemon/libnetwork/drivers/bridge/internal/iptabler/iptabler.go
    - https://github.com/moby/moby/blob/master/daemon/libnetwork/drivers/bridge/internal/nftabler/nftabler.go

- name: podman
  title: Podman
  role: foreign
  # From before version 4. It is active if it comes first.
  configs: ['87-podman(-bridge)?\.conflist']
  links:
    - {name: '(cni-)?podman[0-9]+', kind: bridge}
  chains: ['NETAVARK[-_].+']
  nft:
    - {family: inet, name: netavark}
  sources:
    - https://github.com/containers/netavark/blob/main/src/firewall/nft.rs
    - https://github.com/containers/netavark/blob/main/src/firewall/varktables/types.rs
    - https://github.com/kubernetes/kubernetes/issues/107687

- name: libvirt
  title: libvirt
  role: foreign
  processes: [libvirtd, virtnetworkd]
  links:
    - {name: 'virbr[0-9]+', kind: bridge}
    - {name: 'vnet[0-9]+|virbr[0-9]+-nic', kind: tun}
  chains: ['LIBVIRT_(INP|OUT|FWO|FWI|FWX|PRT)']
  nft:
    - {family: ip, name: libvirt_network}
    - {family: ip6, name: libvirt_network}
  sources:
    - https://github.com/libvirt/libvirt/blob/master/src/network/network_iptables.c
    - https://github.com/libvirt/libvirt/blob/master/src/network/network_nftables.c

# Antrea, OVN-Kubernetes and Kube-OVN use it, but also OpenStack and others.
- name: openvswitch
  title: Open vSwitch
  role: foreign
  processes: [ovs-vswitchd, ovsdb-server]
  links:
    - {name: 'ovs-system|br-(int|ex)', kind: openvswitch}
    - {name: 'genev_sys_[0-9]+', kind: geneve}
    - {name: 'vxlan_sys_[0-9]+', kind: vxlan}
  sources:
    - https://github.com/openvswitch/ovs/blob/main/lib/dpif-netlink-rtnl.c
    - https://github.com/openvswitch/ovs/blob/main/lib/dpif-netlink.c

- name: firewalld
  title: firewalld
  role: foreign
  processes: [firewalld]
  chains:
    - (INPUT|OUTPUT|FORWARD|PREROUTING|POSTROUTING)_(direct|.*ZONES.*|POLICIES_.+)
    - (IN|FWD|FWDI|FWDO|PRE|POST)_.+
  nft:
    - {family: inet, name: 'firewalld(_policy_drop|_probe)?'}
  sources:
    - https://github.com/firewalld/firewalld/blob/main/src/firewall/core/nftables.py
    - https://github.com/firewalld/firewalld/blob/main/src/firewall/core/ipXtables.py

- name: ufw
  title: ufw
  role: foreign
  chains: ['ufw6?-.+']
  sources:
    - https://git.launchpad.net/ufw/tree/src/backend_iptables.py

- name: tailscale
  title: Tailscale
  role: foreign
  processes: [tailscaled]
  links:
    - {name: 'tailscale[0-9]+', kind: tun}
  chains: ['ts-(input|forward|prerouting|postrouting|output)']
  policy_rules:
    - (not )?from all fwmark 0x80000/0xff0000 (lookup (main|default|52)|unreachable)
    - from all lookup 52
  sources:
    - https://github.com/tailscale/tailscale/blob/main/util/linuxfw/iptables_runner.go
    - https://github.com/tailscale/tailscale/blob/main/wgengine/router/osrouter/router_linux.go

# Its policies are in the API group of Cilium, and its log can be in the folder of Cilium.
- name: tetragon
  title: Tetragon
  role: foreign
  processes: [tetragon]
  files: [/run/cilium/tetragon]
  sources:
    - https://github.com/cilium/tetragon/blob/main/install/kubernetes/tetragon/values.yaml
    - https://github.com/cilium/tetragon/tree/main/pkg/k8s/apis/cilium.io

- name: keepalived
  title: Keepalived
  role: foreign
  processes: [keepalived]
  links:
    - {name: 'vrrp6?\.[0-9]+(\..+)?', kind: macvlan}
  sets: ['keepalived(_if)?6?']
  nft:
    - {family: ip, name: keepalived}
    - {family: ip6, name: keepalived}
  protocols: [keepalived]
  sources:
    - https://github.com/acassen/keepalived/blob/master/keepalived/vrrp/vrrp_nftables.c
    - https://github.com/acassen/keepalived/blob/master/keepalived/vrrp/vrrp_vmac.c
    - https://github.com/acassen/keepalived/blob/master/keepalived/vrrp/vrrp_ipset.c
