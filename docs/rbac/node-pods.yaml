# --via=pod, and the temporary pods of a probe. It controls the cluster, because it can run privileged pods.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kubectl-node-pods
  namespace: kube-system
rules:
  # The deadline of the Job deletes the pod if the plugin is killed.
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [create, deletecollection]
  # Only a dry run of the pod itself shows a denial.
  - apiGroups: [""]
    resources: [pods]
    verbs: [create, list, watch, deletecollection]
  - apiGroups: [""]
    resources: [pods/exec]
    verbs: [create, get]
