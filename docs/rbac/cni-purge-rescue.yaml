# kubectl cni-purge CNI, also with --rescue: deletes the API objects of a CNI. Also needs the role kubectl-cni-purge.
#
# It can delete permissions and webhooks, so give it only to cluster admins. Bind it for the time of the removal.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubectl-cni-purge-rescue
rules:
  # The objects of the manifests, which are saved before they are deleted.
  - apiGroups: [""]
    resources: [configmaps, secrets, serviceaccounts, services]
    verbs: [get, delete]
  - apiGroups: [apps]
    resources: [daemonsets, deployments]
    verbs: [get, delete]
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [get, delete]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, delete]
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [get, delete]
  - apiGroups: [storage.k8s.io]
    resources: [csidrivers]
    verbs: [get, delete]
  - apiGroups: [admissionregistration.k8s.io]
    resources:
      - mutatingadmissionpolicies
      - mutatingadmissionpolicybindings
      - mutatingwebhookconfigurations
      - validatingadmissionpolicies
      - validatingadmissionpolicybindings
      - validatingwebhookconfigurations
    verbs: [get, delete]
  - apiGroups: [apiregistration.k8s.io]
    resources: [apiservices]
    verbs: [get, delete]
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [clusterrolebindings, clusterroles, rolebindings, roles]
    verbs: [get, delete]
  # Custom resources: their definitions, and finalizers that nothing else removes any more.
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    verbs: [get, list, watch, delete]
  - apiGroups:
      - crd.projectcalico.org
      - projectcalico.org
      - migration.projectcalico.org
      - operator.tigera.io
      - cilium.io
      - crd.antrea.io
      - k8s.ovn.org
      - kubeovn.io
    resources: ["*"]
    verbs: [list, patch]
  # Only for an installed CNI: its pods in an outage, its agent, its operator, the records of Helm, and its policies.
  - apiGroups: [""]
    resources: [pods]
    verbs: [delete]
  - apiGroups: [apps]
    resources: [daemonsets]
    verbs: [watch]
  - apiGroups: [operator.tigera.io]
    resources: ["*"]
    verbs: [get, watch, delete]
  - apiGroups: ["", networking.k8s.io]
    resources: [secrets, networkpolicies]
    verbs: [list]
  # Whether kubelets have deleted the pods that could not stop.
  - apiGroups: [""]
    resources: [pods]
    verbs: [watch]
  # Annotations, taints and the condition NetworkUnavailable of nodes.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get, patch]
  - apiGroups: [""]
    resources: [nodes/status]
    verbs: [patch]
  # The UID of kube-system is in the path of the backup.
  - apiGroups: [""]
    resources: [namespaces]
    resourceNames: [kube-system]
    verbs: [get]
