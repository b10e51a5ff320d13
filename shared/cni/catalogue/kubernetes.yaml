# Kubernetes itself, and the CNI plugins that all CNIs share. Everything here stays.

# In all modes: iptables, ipvs and nftables. Also the chains of the kubelet.
- name: kube-proxy
  title: kube-proxy
  role: foreign
  daemonsets: [kube-proxy]
  processes: [kube-proxy]
  links:
    - {name: kube-ipvs0, kind: dummy}
  chains:
    - KUBE-(SERVICES|EXTERNAL-SERVICES|NODEPORTS|NODE-PORT|LOAD-BALANCER|POSTROUTING|FORWARD)
    - KUBE-(FIREWALL|PROXY-FIREWALL|SOURCE-RANGES-FIREWALL|IPVS-FILTER|IPVS-OUT-FILTER)
    - KUBE-(MARK-MASQ|MARK-DROP|PROXY-CANARY|KUBELET-CANARY|IPTABLES-HINT)
    - KUBE-(SVC|SVL|SEP|FW|XLB|EXT)-[A-Z2-7]{16}
  sets:
    - KUBE-(6-)?(LOOP-BACK|CLUSTER-IP|IPVS-IPS|HEALTH-CHECK-NODE-PORT)
    - KUBE-(6-)?(EXTERNAL-IP|LOAD-BALANCER|NODE-PORT)(-.+)?
  nft:
    - {family: ip, name: kube-proxy}
    - {family: ip6, name: kube-proxy}
  sources:
    - https://github.com/kubernetes/kubernetes/blob/master/pkg/proxy/iptables/proxier.go
    - https://github.com/kubernetes/kubernetes/blob/master/pkg/proxy/ipvs/proxier.go
    - https://github.com/kubernetes/kubernetes/blob/master/pkg/proxy/ipvs/ipset.go
    - https://github.com/kubernetes/kubernetes/blob/master/pkg/proxy/nftables/proxier.go
    - https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/kubelet_network_linux.go

# portmap, bridge, ptp, firewall and bandwidth. They remove what they have created when a sandbox is deleted.
- name: cni-plugins
  title: shared CNI plugins
  role: foreign
  # Examples that packages of container runtimes install. They are active if they come first.
  configs:
    - 10-containerd-net\.conflist
    - (10-crio-bridge|11-crio-ipv4-bridge|99-loopback)\.conflist
    - (100-crio-bridge|200-loopback)\.conf
  links:
    - {name: 'bwp[0-9a-f]{12}', kind: ifb}
  chains:
    - CNI-HOSTPORT-(DNAT|SETMARK|MASQ|SNAT)
    - CNI-(FORWARD|ADMIN|ISOLATION-STAGE-[12])
    - CNI-([DS]N-[0-9a-f]{21}|[0-9a-f]{24})
  comments:
    - '(dnat )?name: ".+" id: ".+"?'
    - CNI portfwd (masquerade mark|requiring masquerade)
    - CNI firewall plugin (admin overrides|rules)
  nft:
    - {family: ip, name: cni_hostport}
    - {family: ip6, name: cni_hostport}
    - {family: inet, name: cni_plugins_masquerade}
  sources:
    - https://github.com/containernetworking/plugins/blob/main/plugins/meta/portmap/portmap_iptables.go
    - https://github.com/containernetworking/plugins/blob/main/plugins/meta/portmap/portmap_nftables.go
    - https://github.com/containernetworking/plugins/blob/main/plugins/meta/firewall/iptables.go
    - https://github.com/containernetworking/plugins/blob/main/plugins/meta/bandwidth/main.go
    - https://github.com/containernetworking/plugins/blob/main/pkg/ip/ipmasq_nftables_linux.go
    - https://github.com/containernetworking/plugins/blob/main/pkg/utils/utils.go
    - https://github.com/cri-o/cri-o/tree/main/contrib/cni
