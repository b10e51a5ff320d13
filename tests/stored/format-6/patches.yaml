kind: Explanation
version: 2
finalizer: external-provisioner.volume.kubernetes.io/finalizer
entries:
- finalizers:
  - external-provisioner.volume.kubernetes.io/finalizer
  kinds:
  - PersistentVolume
  field: metadata
  remover: csi-provisioner sidecar of the CSI driver
  workloads:
  - csi-provisioner*
  - "*-csi-*controller*"
  - csi-*-controller
  - csi-cinder-controllerplugin
  - "*csi-*-provisioner*"
  - "*.csi.ceph.com-ctrlplugin"
  - trident-controller
  protects: that the CSI driver deletes the disk before the PersistentVolume is deleted
  stripped: the disk stays in the storage system
  first: to keep the disk, set its persistentVolumeReclaimPolicy to Retain
  right: check that its PersistentVolumeClaim and its VolumeAttachment are deleted
  risk: external
  leaks:
  - what: volume handle
    at: /spec/csi/volumeHandle
  patches: true
  source: >-
    https://github.com/kubernetes-sigs/sig-storage-lib-external-provisioner/blob/master/controller/controller.go
  symbol: deleteVolumeOperation
  checked:
    date: "2026-12-23"
    release: v13.0.0
  basis: code
