# kubectl cni-purge doctor --fix, and --replace-with. It controls the cluster, because it can change DaemonSets.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubectl-cni-purge-fix
rules:
  # The settings of Calico and Flannel.
  - apiGroups: [apps, operator.tigera.io, crd.projectcalico.org]
    resources: [daemonsets, installations, felixconfigurations]
    verbs: [get, patch]
  # To restart an agent.
  - apiGroups: [""]
    resources: [pods]
    verbs: [delete]
  # The Network of Flannel, and pods on a foreign network. Without these two, those repairs are left to you.
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [kube-flannel-cfg]
    verbs: [patch]
  - apiGroups: [""]
    resources: [pods/eviction]
    verbs: [create]
  # The UID of kube-system is in the path of the backup.
  - apiGroups: [""]
    resources: [namespaces]
    resourceNames: [kube-system]
    verbs: [get]
  # The rest is only for --replace-with.
  - apiGroups: [crd.projectcalico.org, projectcalico.org]
    resources: [ippools]
    verbs: [create]
  - apiGroups: [cilium.io]
    resources: [ciliumnodeconfigs]
    verbs: [create, get, delete]
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [cilium-config]
    verbs: [patch]
