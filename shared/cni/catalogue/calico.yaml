# Calico and Canal.

# All ways to install it: the manifests (also with Typha, eBPF, or only for policies), the operator, and version 3.32
# and later with its resources in the group projectcalico.org.
- name: calico
  title: Calico
  role: cni
  # Canal runs the same agent.
  daemonsets: [calico-node, '(rke2-)?canal(-node)?']
  # The last one is that of version 3.33 and later. The process of the CNI plugin is `calico`.
  processes: [calico-node, calico-felix, calico component felix]
  plugins: [calico, calico-ipam]
  networks: [k8s-pod-network]
  configs: ['10-calico\.conf(list)?', calico-kubeconfig, calico-tls]
  kubeconfigs: [calico-kubeconfig]
  reads:
    - /apis/crd.projectcalico.org/v1/clusterinformations/default
    - /apis/projectcalico.org/v3/clusterinformations/default
  needs: [/var/lib/calico/nodename]
  files:
    - /run/calico
    # Created for its pod.
    - /run/nodeagent
    - /var/lib/calico
    - /var/log/calico
    # If addresses come from host-local, as with Canal.
    - /var/lib/cni/networks/k8s-pod-network
    - /var/lib/kubelet/plugins/csi.tigera.io
    - /var/lib/kubelet/plugins_registry/csi.tigera.io-reg.sock
    - /usr/libexec/kubernetes/kubelet-plugins/volume/exec/nodeagent~uds
    # MicroK8s.
    - /var/snap/microk8s/current/var/run/calico
    - /var/snap/microk8s/current/var/lib/calico
  links:
    - {name: 'cali[0-9a-f]{11}', kind: veth}
    - {name: 'cali[0-9a-f]{11}', kind: netkit}
    - {name: 'vxlan\.calico', kind: vxlan}
    - {name: 'vxlan-v6\.calico', kind: vxlan}
    - {name: 'wireguard\.cali', kind: wireguard}
    - {name: 'wg-v6\.cali', kind: wireguard}
    - {name: 'bpf(in|out)\.cali', kind: veth}
    # The kernel creates it with the module ipip, and cannot delete it.
    - {name: tunl0, kind: ipip, needs_pod_address: true}
  # The agent deletes every chain with this beginning that it does not need. So no other program can use such names.
  chains: ['cali-.+']
  # The hash of a rule. Comments such as `cali:see-wiki` are from people.
  comments: ['cali:[A-Za-z0-9_-]{16}']
  # From before version 2.1.
  rules:
    - POSTROUTING -m set --match-set felix-masq-ipam-pools src -m set ! --match-set felix-all-ipam-pools dst -j MASQUERADE
    - POSTROUTING -o tunl0 -m addrtype ! --src-type LOCAL --limit-iface-out -m addrtype --src-type LOCAL -j MASQUERADE
  # They set or accept its default mark.
  hidden_rules: ['.*mark .*0x0*10000( .*)?']
  sets: ['cali[46]0.+', 'cali[46]t[0-9]+']
  nft:
    - {family: ip, name: calico}
    - {family: ip6, name: calico}
    - {family: arp, name: calico-arp}
    - {family: ip, name: calico-flowtable-probe}
  protocols: [bird]
  # Of Felix. Neither the kernel nor iproute2 gives this number to a program.
  own_protocols: ['80']
  # For WireGuard. The mark is one bit, and the table is a setting.
  policy_rules: ['not from all fwmark 0x[1248]0{4,7}/0x[1248]0{4,7} lookup [0-9]+']
  programs: ['(xdp_)?cali(co)?_.+']
  pins: ['/sys/fs/bpf/(.+/)?(xdp_)?cali(co)?_[^/]+', '/sys/fs/bpf/(tcx|netkit)/[^/]+_(ingress|egress)']
  annotations: [projectcalico.org/]
  conditions: [CalicoIsDown]
  # Its manifests also create resources of policy.networking.k8s.io, but other CNIs use them too.
  groups: [crd.projectcalico.org, projectcalico.org, migration.projectcalico.org, operator.tigera.io]
  # Of calico-kube-controllers, since version 3.32.
  finalizers:
    - projectcalico.org/ippool-finalizer
    - projectcalico.org/tier-controller
    - migration.projectcalico.org/v1-crd-cleanup
  # Of the manifests, also those for Typha, etcd, the API server and the CSI driver. Those in calico-system outlast an
  # operator that was deleted first.
  objects:
    validatingwebhookconfigurations.admissionregistration.k8s.io: [calico-webhooks]
    validatingadmissionpolicies.admissionregistration.k8s.io: [protect-builtin-tiers.projectcalico.org]
    validatingadmissionpolicybindings.admissionregistration.k8s.io: [protect-builtin-tiers.projectcalico.org]
    mutatingadmissionpolicies.admissionregistration.k8s.io:
      - policytypes.policy.projectcalico.org
      - tierlabel.policy.projectcalico.org
    mutatingadmissionpolicybindings.admissionregistration.k8s.io: [set-policytypes-binding, set-tier-label-binding]
    apiservices.apiregistration.k8s.io: [v3.projectcalico.org]
    deployments.apps:
      - kube-system/calico-kube-controllers
      - kube-system/calico-typha
      - kube-system/calico-webhooks
      - calico-system/calico-kube-controllers
      - calico-system/calico-typha
      - calico-apiserver/calico-apiserver
    daemonsets.apps: [calico-system/csi-node-driver]
    services: [kube-system/calico-typha, calico-system/calico-typha, kube-system/calico-webhooks, calico-apiserver/calico-api]
    poddisruptionbudgets.policy: [kube-system/calico-kube-controllers, kube-system/calico-typha, calico-system/calico-typha]
    networkpolicies.networking.k8s.io: [calico-apiserver/allow-apiserver]
    configmaps: [kube-system/calico-config]
    secrets: [kube-system/calico-etcd-secrets]
    csidrivers.storage.k8s.io: [csi.tigera.io]
    serviceaccounts:
      - kube-system/calico-node
      - kube-system/calico-cni-plugin
      - kube-system/calico-kube-controllers
      - kube-system/calico-webhooks
      - calico-system/calico-node
      - calico-system/calico-cni-plugin
      - calico-system/calico-kube-controllers
      - calico-system/calico-typha
      - calico-apiserver/calico-apiserver
    clusterroles.rbac.authorization.k8s.io:
      - calico-node
      - calico-cni-plugin
      - calico-kube-controllers
      - calico-typha
      - calico-tier-getter
      - calico-webhooks
      - calico-crds
      - calico-extension-apiserver-auth-access
      - calico-webhook-reader
    clusterrolebindings.rbac.authorization.k8s.io:
      - calico-node
      - calico-cni-plugin
      - calico-kube-controllers
      - calico-typha
      - calico-tier-getter
      - calico-webhooks
      - calico-apiserver-access-crds
      - calico-apiserver-delegate-auth
      - calico-apiserver-webhook-reader
      - calico-extension-apiserver-auth-access
  enforces_policies: true
  charts: [calico, tigera-operator]
  operator:
    deployment: tigera-operator/tigera-operator
    # As the hook of its chart before an uninstall. The Installation has a finalizer for each of the others.
    resources:
      - whiskers.operator.tigera.io
      - goldmanes.operator.tigera.io
      - gatewayapis.operator.tigera.io
      - installations.operator.tigera.io
      - apiservers.operator.tigera.io
    objects:
      deployments.apps: [tigera-operator/tigera-operator]
      serviceaccounts: [tigera-operator/tigera-operator]
      rolebindings.rbac.authorization.k8s.io: [tigera-operator/tigera-operator-secrets]
      clusterroles.rbac.authorization.k8s.io: [tigera-operator, tigera-operator-secrets]
      clusterrolebindings.rbac.authorization.k8s.io: [tigera-operator]
  sources:
    - https://github.com/tigera/operator/blob/master/pkg/controller/installation/core_controller.go
    - https://github.com/projectcalico/calico/tree/master/manifests
    - https://github.com/projectcalico/calico/blob/master/kube-controllers/pkg/controllers/ippool/pool_controller.go
    - https://github.com/projectcalico/calico/blob/master/felix/rules/rule_defs.go
    - https://github.com/projectcalico/calico/blob/master/felix/ipsets/ipset_defs.go
    - https://github.com/projectcalico/calico/blob/master/felix/generictables/rules.go
    - https://github.com/projectcalico/calico/blob/master/felix/dataplane/linux/dataplanedefs/dataplane_defs.go
    - https://github.com/projectcalico/calico/blob/master/felix/dataplane/linux/int_dataplane.go
    - https://github.com/projectcalico/calico/blob/master/felix/routetable/ownershippol/main_route_table_policy.go
    - https://github.com/projectcalico/calico/blob/master/felix/wireguard/wireguard.go
    - https://github.com/projectcalico/calico/blob/master/felix/bpf/tc/cleanup.go
    - https://github.com/projectcalico/calico/blob/master/libcalico-go/lib/backend/k8s/conversion/workload_endpoint_default.go
    - https://github.com/projectcalico/calico/blob/master/cni-plugin/pkg/install/install.go
    - https://github.com/projectcalico/calico/blob/master/cni-plugin/pkg/plugin/plugin.go
    - https://github.com/projectcalico/calico/blob/master/node/pkg/lifecycle/utils/utils.go

# The CNI plugin and the policies of Calico on the network of Flannel.
- name: canal
  title: Canal
  role: cni
  parts: [calico, flannel]
  daemonsets: ['(rke2-)?canal(-node)?']
  configs: ['10-canal\.conf(list)?']
  # ClusterRoles and Deployments are those of its parts.
  objects:
    jobs.batch: [kube-system/configure-canal]
    configmaps: [kube-system/canal-config]
    serviceaccounts: [kube-system/canal, kube-system/canal-node]
    clusterroles.rbac.authorization.k8s.io: [canal]
    clusterrolebindings.rbac.authorization.k8s.io: [canal, canal-calico, canal-flannel]
  sources:
    - https://github.com/projectcalico/calico/blob/master/manifests/canal.yaml
    - https://github.com/rancher/rke2-charts/tree/main/charts/rke2-canal
