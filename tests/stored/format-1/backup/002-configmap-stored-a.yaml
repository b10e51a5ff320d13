apiVersion: v1
data:
  switch: "on"
kind: ConfigMap
metadata:
  name: a
  namespace: stored
