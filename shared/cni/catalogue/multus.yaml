# Multus. It calls other CNIs, and creates no links or rules itself.

- name: multus
  title: Multus
  role: cni
  daemonsets: ['kube-multus-ds(-[a-z0-9]+)?', rke2-multus-ds, multus]
  processes: [multus-daemon, thin_entrypoint]
  plugins: [multus, multus-shim, passthru]
  networks: [multus-cni-network]
  configs: ['00-multus\.conf(list)?', 'multus\.d']
  kubeconfigs: [multus.d/multus.kubeconfig]
  files:
    - /etc/cni/multus
    - /run/multus
    - /var/lib/cni/multus
  # Its group k8s.cni.cncf.io is not listed: the SR-IOV operator and KubeVirt use it too.
  objects:
    configmaps: [kube-system/multus-cni-config, kube-system/multus-daemon-config]
    serviceaccounts: [kube-system/multus]
    clusterroles.rbac.authorization.k8s.io: [multus]
    clusterrolebindings.rbac.authorization.k8s.io: [multus]
  sources:
    - https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/deployments/multus-daemonset-thick.yml
    - https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/cmd/thin_entrypoint/main.go
    - https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/server/config/manager.go
