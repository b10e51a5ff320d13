# Two replicas without a budget, which listen only 40 seconds after their start.
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {type: NodePort, selector: {app: web}, ports: [{port: 80, nodePort: 30080}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: web
          image: localhost/coredns:1
          command: [sh, -c, 'trap exit TERM; echo web >index.html; (sleep 40; httpd -f) & wait']
          readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 1, timeoutSeconds: 5}
          # Without it, each eviction loses requests until kube-proxy has noticed it.
          lifecycle: {preStop: {exec: {command: [sleep, "5"]}}}
