# A Service with a budget, and on each node a client that calls it and has a host port.
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {clusterIP: 10.96.0.80, selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      tolerations: [{key: node-role.kubernetes.io/control-plane}, {key: node-role.kubernetes.io/master}]
      containers:
        - name: web
          image: localhost/coredns:1
          command: [sh, -c, 'trap exit TERM; seq 2000 >index.html; httpd -f & wait']
          readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 1, initialDelaySeconds: 2, timeoutSeconds: 5}
          # Without it, each eviction loses requests until kube-proxy has noticed it.
          lifecycle: {preStop: {exec: {command: [sleep, "5"]}}}
          ports: [{containerPort: 80}]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: client}
spec:
  selector: {matchLabels: {app: client}}
  template:
    metadata: {labels: {app: client}}
    spec:
      volumes: [{name: log, hostPath: {path: /var/log}}]
      tolerations: [{key: node-role.kubernetes.io/control-plane}, {key: node-role.kubernetes.io/master}]
      containers:
        - name: client
          image: localhost/coredns:1
          command:
            - sh
            - -c
            - |
              trap exit TERM
              echo client >index.html && httpd
              while sleep 0.3; do
                timeout 5 wget -qO /dev/null 10.96.0.80 && echo ok || echo "failed $(date +%T) $(hostname -i)"
              done >>/log/requests
          ports: [{containerPort: 80, hostPort: 8080}]
          volumeMounts: [{name: log, mountPath: /log}]
