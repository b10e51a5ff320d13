# --velero of kubectl evacuate and kubectl cni-purge. The namespace is that of the Velero server.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kubectl-velero-backup
  namespace: velero
rules:
  - apiGroups: [velero.io]
    resources: [backups]
    verbs: [create, get]
  # To count the volumes whose files were copied.
  - apiGroups: [velero.io]
    resources: [podvolumebackups]
    verbs: [list]
