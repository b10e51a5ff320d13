# Antrea.

- name: antrea
  title: Antrea
  role: cni
  daemonsets: [antrea-agent]
  processes: [antrea-agent]
  plugins: [antrea]
  networks: [antrea]
  configs: ['10-antrea\.conf(list)?']
  files:
    - /run/antrea
    - /var/log/antrea
    - /var/lib/cni/networks/antrea
  links:
    - {name: 'antrea-(gw0|l7-tap[01])', kind: openvswitch}
    - {name: 'antrea-(mc-)?wg0', kind: wireguard}
    - {name: antrea-egress0, kind: dummy}
    - {name: 'antrea-ext\.[0-9]+', kind: vlan}
    # The name of the pod and a hash.
    - {name: '[a-z0-9-]{1,8}-[0-9a-f]{6}', kind: veth, master: ovs-system}
  chains: ['ANTREA-(FORWARD|PREROUTING|POSTROUTING|INPUT|OUTPUT|NODE-PORT-LOCAL)', 'ANTREA-POL-.+']
  comments: ['Antrea: .+']
  sets:
    - ANTREA-(POD|NODEPORT|EXTERNAL)-IP6?
    - ANTREA-POL-.+
    - LOCAL-FLEXIBLE-IPAM-POD-IP6?
    - CLUSTER-NODE-IP6?
  nft:
    - {family: ip, name: antrea}
    - {family: ip6, name: antrea}
  annotations: [node.antrea.io/]
  groups: [crd.antrea.io, controlplane.antrea.io, system.antrea.io, stats.antrea.io]
  objects:
    mutatingwebhookconfigurations.admissionregistration.k8s.io: [crdmutator.antrea.io]
    validatingwebhookconfigurations.admissionregistration.k8s.io: [crdvalidator.antrea.io]
    apiservices.apiregistration.k8s.io:
      - v1beta2.controlplane.antrea.io
      - v1beta1.system.antrea.io
      - v1alpha1.stats.antrea.io
    deployments.apps: [kube-system/antrea-controller]
    services: [kube-system/antrea]
    configmaps: [kube-system/antrea-config]
    secrets:
      - kube-system/antctl-service-account-token
      - kube-system/antrea-agent-service-account-token
      - kube-system/antrea-ipsec
    serviceaccounts: [kube-system/antctl, kube-system/antrea-agent, kube-system/antrea-controller]
    clusterroles.rbac.authorization.k8s.io:
      - antctl
      - antrea-agent
      - antrea-cluster-identity-reader
      - antrea-controller
      - aggregate-antrea-clustergroups-edit
      - aggregate-antrea-clustergroups-view
      - aggregate-antrea-policies-edit
      - aggregate-antrea-policies-view
      - aggregate-traceflows-edit
      - aggregate-traceflows-view
    clusterrolebindings.rbac.authorization.k8s.io: [antctl, antrea-agent, antrea-controller]
  enforces_policies: true
  charts: [antrea]
  sources:
    - https://github.com/antrea-io/antrea/blob/main/build/yamls/antrea.yml
    - https://github.com/antrea-io/antrea/blob/main/build/images/scripts/install_cni
    - https://github.com/antrea-io/antrea/blob/main/pkg/agent/route/route_linux.go
    - https://github.com/antrea-io/antrea/blob/main/pkg/agent/util/net.go
    - https://github.com/antrea-io/antrea/blob/main/pkg/agent/util/nftables/nftables.go
    - https://github.com/antrea-io/antrea/blob/main/pkg/agent/config/node_config.go
