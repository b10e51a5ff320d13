# OVN-Kubernetes.

- name: ovn-kubernetes
  title: OVN-Kubernetes
  role: cni
  daemonsets: ['ovnkube-node(-dpu(-host)?)?']
  processes: [ovnkube]
  plugins: [ovn-k8s-cni-overlay]
  networks: [ovn-kubernetes]
  configs: ['10-ovn-kubernetes\.conf']
  files:
    - /run/ovn-kubernetes
    - /var/log/ovn-kubernetes
  # The bridge `br-ex` is not listed: it can have the address of the node.
  links:
    - {name: 'ovn-k8s-mp[0-9]+', kind: openvswitch}
    # The beginning of the ID of a sandbox.
    - {name: '[0-9a-f]{15}', kind: veth, master: ovs-system}
  chains: ['OVN-KUBE-.+']
  rules: ['FORWARD -[io] ovn-k8s-mp[0-9]+ -j ACCEPT']
  nft:
    - {family: inet, name: ovn-kubernetes}
  annotations: [k8s.ovn.org/]
  groups: [k8s.ovn.org]
  # Of ovnkube-control-plane.
  finalizers:
    - k8s.ovn.org/user-defined-network-protection
    - k8s.ovn.org/uplink-protection
    - k8s.ovn.org/vtep-protection
  # The DaemonSet of Open vSwitch and its ServiceAccount are not listed: its bridge can have the address of the node.
  objects:
    validatingwebhookconfigurations.admissionregistration.k8s.io:
      - ovn-kubernetes-admission-webhook-node
      - ovn-kubernetes-admission-webhook-pod
    deployments.apps: [ovn-kubernetes/ovnkube-control-plane]
    daemonsets.apps: [ovn-kubernetes/ovnkube-identity]
    secrets: [ovn-kubernetes/ovnkube-webhook-cert]
    serviceaccounts: [ovn-kubernetes/ovnkube-cluster-manager, ovn-kubernetes/ovnkube-identity]
    clusterroles.rbac.authorization.k8s.io: [ovnkube-cluster-manager, ovnkube-identity]
    clusterrolebindings.rbac.authorization.k8s.io: [ovnkube-cluster-manager, ovnkube-identity]
  enforces_policies: true
  sources:
    - https://github.com/ovn-kubernetes/ovn-kubernetes/tree/master/helm/ovn-kubernetes
    - https://github.com/ovn-kubernetes/ovn-kubernetes/blob/master/go-controller/pkg/node/gateway_iptables.go
    - https://github.com/ovn-kubernetes/ovn-kubernetes/blob/master/go-controller/pkg/node/managementport/port_linux.go
    - https://github.com/ovn-kubernetes/ovn-kubernetes/blob/master/go-controller/pkg/node/nftables/helpers.go
    - https://github.com/ovn-kubernetes/ovn-kubernetes/blob/master/go-controller/pkg/cni/helper_linux.go
    - https://github.com/ovn-kubernetes/ovn-kubernetes/blob/master/go-controller/pkg/config/config.go
