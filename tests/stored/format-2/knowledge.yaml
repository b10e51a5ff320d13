kind: Explanation
version: 2
finalizer: kubernetes.io/pvc-protection
entries:
- finalizers:
  - kubernetes.io/pvc-protection
  kinds:
  - PersistentVolumeClaim
  field: metadata
  remover: pvc-protection-controller
  part_of: kube-controller-manager
  protects: that a claim exists while a scheduled pod uses it, even a completed pod
  stripped: the volume can be deleted with its data while a pod uses it
  right: >-
    to keep the data, set persistentVolumeReclaimPolicy of its PersistentVolume to
    Retain; delete the pods that use the claim
  risk: data
  source: >-
    https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/volume/pvcprotection/pvc_protection_controller.go
  symbol: removeFinalizer
  checked:
    date: "2026-12-23"
    release: v1.36.3
  basis: code
