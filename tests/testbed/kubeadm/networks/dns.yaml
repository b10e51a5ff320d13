apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: coredns}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects: [{kind: ServiceAccount, name: default, namespace: kube-system}]
---
apiVersion: v1
kind: Service
metadata: {name: kube-dns, namespace: kube-system, labels: {k8s-app: kube-dns}}
spec: {clusterIP: 10.96.0.10, selector: {k8s-app: kube-dns}, ports: [{port: 53, protocol: UDP}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: coredns, namespace: kube-system}
spec:
  selector: {matchLabels: {k8s-app: kube-dns}}
  template:
    metadata: {labels: {k8s-app: kube-dns}}
    spec:
      tolerations: [{key: node-role.kubernetes.io/control-plane}, {key: node-role.kubernetes.io/master}]
      containers:
        - name: coredns
          image: localhost/coredns:1
          command: [sh, -c, 'printf ". {\nkubernetes cluster.local in-addr.arpa\n}\n" >Corefile; exec /start']
          readinessProbe: {tcpSocket: {port: 53}, periodSeconds: 1}
