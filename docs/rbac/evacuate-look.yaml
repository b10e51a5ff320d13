# kubectl evacuate --dry-run=client: shows what would happen. This role allows no changes.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubectl-evacuate-look
rules:
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get, list]
  - apiGroups: [""]
    resources: [pods, persistentvolumeclaims, persistentvolumes, replicationcontrollers]
    verbs: [list]
  # To check whether other nodes have room: pod affinity uses the labels of namespaces, and CSINodes have the limits for volumes.
  # The folder for backups has the UID of kube-system in its name.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get, list]
  - apiGroups: [storage.k8s.io]
    resources: [csinodes]
    verbs: [list]
  # To find volumes that would stay attached (--delete), or that have to be detached (--powered-off).
  - apiGroups: [storage.k8s.io]
    resources: [volumeattachments]
    verbs: [list]
  # To find out whether --delete would cut a machine off, as with Calico's eBPF mode.
  - apiGroups: [crd.projectcalico.org]
    resources: [felixconfigurations]
    verbs: [list]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [list]
  - apiGroups: [apps]
    resources: [controllerrevisions, daemonsets, deployments, replicasets, statefulsets]
    verbs: [list]
  - apiGroups: [batch]
    resources: [cronjobs, jobs]
    verbs: [list]
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations, mutatingwebhookconfigurations]
    verbs: [list]
  # To find the last backends of webhooks and aggregated APIs.
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [list]
  - apiGroups: [apiregistration.k8s.io]
    resources: [apiservices]
    verbs: [list]
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    verbs: [list]
  # To find other controllers that manage the nodes.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, list]
  - apiGroups: [nodemaintenance.medik8s.io]
    resources: [nodemaintenances]
    verbs: [list]
  # To show why a kubelet cannot stop a pod.
  - apiGroups: [""]
    resources: [events]
    verbs: [list]
