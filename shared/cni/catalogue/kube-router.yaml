# kube-router.

- name: kube-router
  title: kube-router
  role: cni
  daemonsets: [kube-router]
  processes: [kube-router]
  # K3s enforces NetworkPolicies with it.
  k3s_off: disable-network-policy
  networks: [mynet]
  configs: ['10-kuberouter\.conf(list)?']
  files: [/var/lib/kube-router]
  links:
    - {name: kube-bridge, kind: bridge}
    - {name: kube-dummy-if, kind: dummy}
    - {name: 'tun-[0-9a-f]{11}', kind: ipip}
    - {name: 'tun-[0-9a-f]{11}', kind: ip6tnl}
    - {name: 'veth[0-9a-f]{8}', kind: veth, master: kube-bridge}
  # An exact list, because kube-proxy also uses names that begin with `KUBE-`.
  chains:
    - KUBE-ROUTER-(INPUT|FORWARD|OUTPUT|SERVICES|HAIRPIN)
    - KUBE-POD-FW-[A-Z2-7]{16}
    - KUBE-NWPLCY-([A-Z2-7]{16}|DEFAULT|COMMON|TAIL)
  comments:
    - kube-router netpol
    - allow outbound traffic from pods
    - allow inbound traffic to pods
    - allow outbound node port traffic on node interface with which node ip is associated
    - rule to explicitly ACCEPT traffic that comply to network policies
  rules:
    - POSTROUTING -m set --match-set (inet6:)?kube-router-pod-subnets src .+ -j MASQUERADE( --random-fully)?
  sets:
    - (inet6:)?KUBE-(SRC|DST)-[A-Z2-7]{16}
    - (inet6:)?kube-router-(pod-subnets|node-ips|local-ips|svip|svip-prt|local-pods)
  nft:
    - {family: ip, name: kube-router-filter-ipv4}
    - {family: ip6, name: kube-router-filter-ipv6}
  protocols: ['17']
  # Its tables have names if it could write them to rt_tables of the node.
  policy_rules:
    - 'from [0-9a-f.:]+/[0-9]+ lookup (kube-router|77)'
    - from all fwmark 0x[0-9a-f]+ lookup (kube-router-dsr|78)
    - from all lookup (external_ip|79)
  annotations: [kube-router.io/]
  objects:
    configmaps: [kube-system/kube-router-cfg]
    serviceaccounts: [kube-system/kube-router]
    clusterroles.rbac.authorization.k8s.io: [kube-router]
    clusterrolebindings.rbac.authorization.k8s.io: [kube-router]
  enforces_policies: true
  sources:
    - https://github.com/cloudnativelabs/kube-router/blob/master/daemonset/generic-kuberouter-all-features.yaml
    - https://github.com/cloudnativelabs/kube-router/blob/master/pkg/controllers/netpol/network_policy_controller.go
    - https://github.com/cloudnativelabs/kube-router/blob/master/pkg/controllers/netpol/npc_iptables.go
    - https://github.com/cloudnativelabs/kube-router/blob/master/pkg/controllers/netpol/npc_nftables.go
    - https://github.com/cloudnativelabs/kube-router/blob/master/pkg/controllers/proxy/network_services_controller.go
    - https://github.com/cloudnativelabs/kube-router/blob/master/pkg/controllers/routing/network_routes_controller.go
    - https://github.com/cloudnativelabs/kube-router/blob/master/pkg/routes/linux_routes.go
    - https://github.com/cloudnativelabs/kube-router/blob/master/pkg/tunnels/linux_tunnels.go
