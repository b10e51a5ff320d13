# Cilium.

- name: cilium
  title: Cilium
  role: cni
  daemonsets: [cilium]
  processes: [cilium-agent]
  plugins: [cilium-cni]
  networks: [cilium]
  renames: .cilium_bak
  configs: ['[0-9]{2}-cilium(-cni)?\.conf(list)?']
  files:
    - /run/cilium
    - /var/lib/cilium
    # Turns off rp_filter at each boot.
    - /etc/sysctl.d/99-zzz-override_cilium.conf
  links:
    - {name: 'cilium_(host|net)', kind: veth}
    - {name: cilium_vxlan, kind: vxlan}
    - {name: cilium_geneve, kind: geneve}
    - {name: cilium_wg0, kind: wireguard}
    - {name: cilium_ipip4, kind: ipip}
    - {name: cilium_ipip6, kind: ip6tnl}
    - {name: cilium_tunl, kind: ipip, original: tunl0}
    - {name: cilium_ip6tnl, kind: ip6tnl, original: ip6tnl0}
    - {name: cilium_sit, kind: sit}
    - {name: 'lxc([0-9a-f]{12}|_health)', kind: veth}
    - {name: 'lxc([0-9a-f]{12}|_health)', kind: netkit}
  chains: ['(OLD_)?CILIUM_.+']
  comments: ['cilium-feeder: .+']
  sets: ['cilium_node_set_v[46]']
  node_routes: kernel
  # The kernel has this rule at priority 0.
  local_rule: 100
  policy_rules:
    - from all fwmark 0x200/0xf00 lookup 2004
    - from all fwmark 0xa00/0xf00 lookup 2005
    - from all fwmark 0x[de]00/0xf00 lookup 20[01]
  # Old releases name programs after their files.
  programs: ['cil_.+', 'bpf_(netdev|network|host|lxc|overlay)[._].+', 'cilium-.+']
  pins: ['/sys/fs/bpf/cilium/.+', '/sys/fs/bpf/tc/globals/cilium_[^/]+']
  annotations: [network.cilium.io/, cilium.io/, io.cilium.network.]
  taints: [node.cilium.io/agent-not-ready]
  groups: [cilium.io]
  # Tetragon uses the same group for its policies.
  definitions: ['cilium[a-z0-9]+\.cilium\.io']
  # Of the Helm chart with its default names.
  objects:
    deployments.apps: [kube-system/cilium-operator, kube-system/hubble-relay, kube-system/hubble-ui]
    daemonsets.apps: [kube-system/cilium-envoy, kube-system/cilium-node-init]
    services: [kube-system/cilium-envoy, kube-system/hubble-peer, kube-system/hubble-relay, kube-system/hubble-ui]
    configmaps:
      - kube-system/cilium-config
      - kube-system/cilium-envoy-config
      - kube-system/hubble-relay-config
      - kube-system/hubble-ui-nginx
    secrets:
      - kube-system/cilium-ca
      - kube-system/hubble-relay-client-certs
      - kube-system/hubble-server-certs
    serviceaccounts:
      - kube-system/cilium
      - kube-system/cilium-envoy
      - kube-system/cilium-operator
      - kube-system/hubble-relay
      - kube-system/hubble-ui
    roles.rbac.authorization.k8s.io: [kube-system/cilium-config-agent]
    rolebindings.rbac.authorization.k8s.io: [kube-system/cilium-config-agent]
    clusterroles.rbac.authorization.k8s.io: [cilium, cilium-operator, hubble-ui]
    clusterrolebindings.rbac.authorization.k8s.io: [cilium, cilium-operator, hubble-ui]
  enforces_policies: true
  charts: [cilium]
  sources:
    - https://github.com/cilium/cilium/tree/main/install/kubernetes/cilium/templates
    - https://github.com/cilium/cilium/blob/main/cilium-dbg/cmd/cleanup.go
    - https://github.com/cilium/cilium/blob/main/pkg/datapath/linux/linux_defaults/linux_defaults.go
    - https://github.com/cilium/cilium/blob/main/pkg/datapath/iptables/iptables.go
    - https://github.com/cilium/cilium/blob/main/pkg/datapath/iptables/ipset/ipset.go
    - https://github.com/cilium/cilium/blob/main/pkg/defaults/node.go
    - https://github.com/cilium/cilium/issues/31943
