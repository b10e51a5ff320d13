# Flannel.

- name: flannel
  title: Flannel
  role: cni
  # Kubespray leaves out `-ds`. Canal runs the same agent.
  daemonsets: ['kube-flannel(-ds(-[a-z0-9]+)?)?', '(rke2-)?canal(-node)?']
  # K3s has no DaemonSet: Flannel is a part of its own process.
  processes: [flanneld, k3s, k3s-server, k3s-agent]
  plugins: [flannel]
  networks: [cbr0]
  configs: ['10-flannel\.conf(list)?']
  needs: [/run/flannel/subnet.env]
  files:
    - /run/flannel
    - /var/lib/cni/flannel
    - /var/lib/cni/networks/cbr0
  links:
    - {name: 'flannel(-v6)?\.[0-9]+', kind: vxlan}
    - {name: 'flannel-wg(-v6)?', kind: wireguard}
    - {name: 'flannel\.ipip', kind: ipip}
    - {name: 'flannel[0-9]+', kind: tun}
    # The default of the bridge plugin, so configurations of CRI-O and containerd use it too.
    - {name: cni0, kind: bridge, needs_pod_address: true}
  chains: [FLANNEL-POSTRTG, FLANNEL-FWD]
  comments: [flanneld masq, flanneld forward]
  nft:
    - {family: ip, name: flannel-ipv4}
    - {family: ip6, name: flannel-ipv6}
  # With the backend host-gw, and with DirectRouting.
  node_routes: boot
  annotations: [flannel.alpha.coreos.com/]
  # Before version 0.19, they were in kube-system.
  objects:
    configmaps: [kube-flannel/kube-flannel-cfg, kube-system/kube-flannel-cfg]
    serviceaccounts: [kube-flannel/flannel, kube-system/flannel]
    clusterroles.rbac.authorization.k8s.io: [flannel]
    clusterrolebindings.rbac.authorization.k8s.io: [flannel]
  sources:
    - https://github.com/flannel-io/flannel/blob/master/Documentation/kube-flannel.yml
    - https://github.com/flannel-io/flannel/blob/master/pkg/trafficmngr/iptables/iptables.go
    - https://github.com/flannel-io/flannel/blob/master/pkg/trafficmngr/nftables/nftables.go
    - https://github.com/flannel-io/flannel/blob/master/pkg/backend/vxlan/vxlan.go
    - https://github.com/flannel-io/flannel/blob/master/pkg/backend/wireguard/wireguard.go
    - https://github.com/flannel-io/flannel/blob/master/pkg/backend/ipip/ipip.go
    - https://github.com/flannel-io/flannel/blob/master/pkg/backend/udp/udp_network_amd64.go
    - https://github.com/containernetworking/plugins/blob/main/plugins/main/bridge/bridge.go
