# kubectl etcd-status: operations with only a kubeconfig, and the names of members that do not answer. It runs etcdctl in an etcd pod.
#
# A user who can run commands in pods of kube-system controls the cluster. Without this Role, etcd-status shows member IDs.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kubectl-etcd-status-exec
  namespace: kube-system
rules:
  - apiGroups: [""]
    resources: [pods/exec]
    verbs: [create, get]
