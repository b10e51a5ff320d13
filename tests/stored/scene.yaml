# The objects for which the released versions wrote the plans and backups beside this file.
apiVersion: v1
kind: Namespace
metadata: {name: stored}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: a, namespace: stored, finalizers: [example.com/cleanup]}
data: {switch: "on"}
---
apiVersion: v1
kind: Secret
metadata: {name: guarded, namespace: stored}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: stored}
webhooks:
  - name: stored.example.com
    sideEffects: None
    admissionReviewVersions: [v1]
    clientConfig: {service: {namespace: default, name: gone}}
    rules: [{operations: [DELETE], apiGroups: [""], apiVersions: [v1], resources: [secrets]}]
