# kubectl evacuate --reset and --rejoin. README.md names the other roles that they need.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubectl-evacuate-reset
rules:
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames:
      [kubeadm-config, kubelet-config, kube-proxy, cluster-info, kube-flannel-cfg, canal-config,
       kubelet-config-1.19, kubelet-config-1.20, kubelet-config-1.21, kubelet-config-1.22, kubelet-config-1.23]
    verbs: [get]
  # The address ranges of pods show which routes belong to the CNI.
  - apiGroups: [crd.projectcalico.org, projectcalico.org]
    resources: [ippools]
    verbs: [list]
  # --rejoin creates the Node with its old labels and taints.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [create]
