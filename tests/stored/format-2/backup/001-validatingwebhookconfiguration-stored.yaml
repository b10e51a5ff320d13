apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: stored
webhooks:
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: gone
      namespace: default
      port: 443
  failurePolicy: Fail
  matchPolicy: Equivalent
  name: stored.example.com
  namespaceSelector: {}
  objectSelector: {}
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - v1
    operations:
    - DELETE
    resources:
    - secrets
    scope: "*"
  sideEffects: None
  timeoutSeconds: 10
