# kubectl evacuate --rejoin: its bootstrap token. A user with this Role can join any machine, and delete any Secret of kube-system.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kubectl-evacuate-rejoin
  namespace: kube-system
rules:
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create, delete]
