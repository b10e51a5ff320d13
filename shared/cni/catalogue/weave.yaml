# Weave Net. Its last release is from 2021.

- name: weave
  title: Weave Net
  role: cni
  daemonsets: [weave-net]
  processes: [weaver, weave-npc]
  plugins: [weave-net, weave-ipam]
  networks: [weave]
  configs: ['10-weave\.conf(list)?']
  files:
    - /opt/cni/bin/weave-plugin-*
    - /var/lib/weave
  links:
    - {name: weave, kind: bridge}
    - {name: datapath, kind: openvswitch}
    - {name: 'vethwe-(bridge|datapath|pcap)', kind: veth}
    - {name: 'vethwepl[0-9a-f]+', kind: veth}
    - {name: vethwedu, kind: dummy}
    - {name: vxlan-6784, kind: vxlan}
  chains:
    - WEAVE
    - WEAVE-CANARY
    - WEAVE-EXPOSE
    - WEAVE-KUBE-TEST
    - WEAVE-NPC(-DEFAULT|-INGRESS|-EGRESS(-DEFAULT|-CUSTOM|-ACCEPT)?)?
    - WEAVE-IPSEC-(IN|OUT)(-MARK)?
  comments:
    - Block non-local access to Weave Net control port
    - "NOTE: this must go before '-j KUBE-FORWARD'"
  rules:
    - FORWARD -i weave (! )?-o weave -j ACCEPT
    - FORWARD (-i docker0 )?-o weave -j DROP
    - FORWARD -o weave -m state --state NEW -j NFLOG --nflog-group 86
    - FORWARD -o weave -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT
  sets: ['weave-.{23,25}', weave-local-pods, weaver-no-masq-local]
  objects:
    configmaps: [kube-system/weave-net]
    serviceaccounts: [kube-system/weave-net]
    roles.rbac.authorization.k8s.io: [kube-system/weave-net]
    rolebindings.rbac.authorization.k8s.io: [kube-system/weave-net]
    clusterroles.rbac.authorization.k8s.io: [weave-net]
    clusterrolebindings.rbac.authorization.k8s.io: [weave-net]
  enforces_policies: true
  sources:
    - https://github.com/weaveworks/weave/blob/master/prog/weave-kube/weave-daemonset-k8s-1.11.yaml
    - https://github.com/weaveworks/weave/blob/master/net/bridge.go
    - https://github.com/weaveworks/weave/blob/master/net/veth.go
    - https://github.com/weaveworks/weave/blob/master/common/chains/npc.go
    - https://github.com/weaveworks/weave/blob/master/npc/shortname.go
    - https://github.com/weaveworks/weave/blob/master/weave
