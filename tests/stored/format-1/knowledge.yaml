kind: Explanation
version: 1
finalizer: kubernetes.io/pvc-protection
entries:
- finalizers:
  - kubernetes.io/pvc-protection
  kinds:
  - PersistentVolumeClaim
  field: metadata
  remover: pvc-protection-controller
  part_of: kube-controller-manager
  protects: that a volume is not removed while a scheduled pod uses it, even a completed one
  stripped: the volume is unmounted or deleted under a running pod
  right: delete the pods that 'kubectl describe pvc' lists under Used By
  risk: data
  leaks:
  - what: volume
    at: /spec/volumeName
  source: >-
    https://github.com/kubernetes/kubernetes/blob/master/pkg/volume/util/finalizer.go
  checked: true
