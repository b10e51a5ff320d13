# Finalizers of Kubernetes itself and of the CSI sidecars.

- finalizers: [kubernetes]
  kinds: [Namespace]
  field: spec
  remover: namespace-controller
  part_of: kube-controller-manager
  protects: "that everything in the namespace is deleted before the namespace"
  stripped: "the remaining objects stay in etcd, and belong to the next namespace of that name"
  right: "fix what its conditions name; if pods remain, find out what keeps them"
  risk: orphans
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/namespace/deletion/namespaced_resources_deleter.go
  symbol: finalizeNamespace
  checked: {date: 2026-12-23, release: v1.36.3}
  basis: code

- finalizers: [foregroundDeletion]
  remover: garbage collector
  part_of: kube-controller-manager
  protects: "that dependents with blockOwnerDeletion are deleted before their owner"
  stripped: "its dependents can stay Terminating, if their controller needs the owner"
  right: "fix what holds its dependents with blockOwnerDeletion: a finalizer, a webhook, or a lost node"
  risk: orphans
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/garbagecollector/garbagecollector.go
  symbol: processDeletingDependentsItem
  checked: {date: 2026-12-23, release: v1.36.3}
  basis: code

- finalizers: [orphan]
  remover: garbage collector
  part_of: kube-controller-manager
  protects: "that the dependents lose their ownerReference to this object, and so survive it"
  stripped: "the dependents refer to a deleted owner, and garbage collection deletes them although they should stay"
  right: "check whether a webhook denies the update of its dependents"
  risk: data
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/garbagecollector/garbagecollector.go
  symbol: attemptToOrphanWorker
  checked: {date: 2026-12-23, release: v1.36.3}
  basis: code

- finalizers: [kubernetes.io/pvc-protection]
  kinds: [PersistentVolumeClaim]
  remover: pvc-protection-controller
  part_of: kube-controller-manager
  protects: "that a claim exists while a scheduled pod uses it, even a completed pod"
  stripped: "the volume can be deleted with its data while a pod uses it"
  right: "to keep the data, set persistentVolumeReclaimPolicy of its PersistentVolume to Retain; delete the pods that use the claim"
  risk: data
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/volume/pvcprotection/pvc_protection_controller.go
  symbol: removeFinalizer
  checked: {date: 2026-12-23, release: v1.36.3}
  basis: code

- finalizers: [kubernetes.io/pv-protection]
  kinds: [PersistentVolume]
  remover: pv-protection-controller
  part_of: kube-controller-manager
  protects: "that a volume is not deleted while it is bound to a claim"
  stripped: "the disk can stay without a PersistentVolume: its claim is then Lost"
  right: "to keep the disk, set its persistentVolumeReclaimPolicy to Retain; then delete its PersistentVolumeClaim"
  risk: external
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/volume/pvprotection/pv_protection_controller.go
  symbol: removeFinalizer
  checked: {date: 2026-12-23, release: v1.36.3}
  basis: code

- finalizers: [kubernetes.io/pv-controller]
  kinds: [PersistentVolume]
  remover: persistent volume controller
  part_of: kube-controller-manager
  protects: "that the disk of an in-tree volume plugin is deleted before its PersistentVolume"
  stripped: "the disk stays in the storage system"
  right: "set persistentVolumeReclaimPolicy to Retain; delete the disk by hand when you no longer need it"
  risk: external
  leaks:
    - {what: Ceph RBD image, at: /spec/rbd/image}
    - {what: GlusterFS volume, at: /spec/glusterfs/path}
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/volume/persistentvolume/pv_controller.go
  symbol: removeDeletionProtectionFinalizer
  checked: {date: 2026-12-23, release: v1.36.3}
  basis: code

- finalizers: [external-provisioner.volume.kubernetes.io/finalizer]
  kinds: [PersistentVolume]
  remover: csi-provisioner sidecar of the CSI driver
  workloads: [csi-provisioner*, "*-csi-*controller*", "csi-*-controller", csi-cinder-controllerplugin, "*csi-*-provisioner*", "*.csi.ceph.com-ctrlplugin", trident-controller]
  protects: "that the CSI driver deletes the disk before the PersistentVolume is deleted"
  stripped: "the disk stays in the storage system"
  first: "to keep the disk, set its persistentVolumeReclaimPolicy to Retain"
  right: "check that its PersistentVolumeClaim and its VolumeAttachment are deleted"
  risk: external
  leaks:
    - {what: volume handle, at: /spec/csi/volumeHandle}
  patches: true
  source: https://github.com/kubernetes-sigs/sig-storage-lib-external-provisioner/blob/master/controller/controller.go
  symbol: deleteVolumeOperation
  checked: {date: 2026-12-23, release: v13.0.0}
  basis: code

- finalizers: [external-attacher/*]
  kinds: [VolumeAttachment]
  remover: csi-attacher sidecar of the CSI driver
  workloads: [csi-attacher*, "*-csi-*controller*", "csi-*-controller", csi-cinder-controllerplugin, "*csi-*-provisioner*", "*.csi.ceph.com-ctrlplugin", trident-controller]
  leases: ["external-attacher-leader-*"]
  protects: "that the disk is detached from the node before the VolumeAttachment is deleted"
  stripped: "the disk can stay attached to the old node while a second node writes to it"
  first: "check that the node no longer writes to the disk"
  right: "check in the storage system whether the disk is still attached, and read the log of the CSI driver"
  risk: data
  source: https://github.com/kubernetes-csi/external-attacher/blob/master/pkg/controller/util.go
  symbol: markAsDetached
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [external-attacher/*]
  kinds: [PersistentVolume]
  remover: csi-attacher sidecar of the CSI driver
  workloads: [csi-attacher*, "*-csi-*controller*", "csi-*-controller", csi-cinder-controllerplugin, "*csi-*-provisioner*", "*.csi.ceph.com-ctrlplugin", trident-controller]
  leases: ["external-attacher-leader-*"]
  protects: "that the PersistentVolume exists while a VolumeAttachment needs it to detach the disk"
  stripped: "the disk can stay attached to its node, because the attacher cannot finish its VolumeAttachment without the PersistentVolume"
  right: "wait until no pod uses the volume, and check status.detachError of its VolumeAttachment"
  risk: external
  source: https://github.com/kubernetes-csi/external-attacher/blob/master/pkg/controller/csi_handler.go
  symbol: SyncNewOrUpdatedPersistentVolume
  checked: {date: 2026-12-26, release: master}
  basis: code

- finalizers: [kubernetes.io/vac-protection]
  kinds: [VolumeAttributesClass]
  remover: volumeattributesclass-protection-controller
  part_of: kube-controller-manager
  protects: "that a class exists while a claim or a volume refers to it"
  stripped: "a claim of this class that is still Pending can stay Pending"
  right: "set another class in the claims that use it, and wait until their status names that class"
  risk: orphans
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/volume/vacprotection/vac_protection_controller.go
  symbol: removeFinalizer
  checked: {date: 2026-12-23, release: v1.36.3}
  basis: code

- finalizers: [provisioner.storage.kubernetes.io/cloning-protection]
  kinds: [PersistentVolumeClaim]
  remover: csi-provisioner sidecar of the CSI driver
  workloads: [csi-provisioner*, "*-csi-*controller*", "csi-azure*-controller", csi-gce-pd-controller, csi-nfs-controller, csi-cinder-controllerplugin, "*csi-*-provisioner*", "*.csi.ceph.com-ctrlplugin", trident-controller]
  protects: "that the source of a clone exists until the clone is complete"
  stripped: "the volume can be deleted with its data before the clone is complete"
  first: "to keep the data, set persistentVolumeReclaimPolicy of its PersistentVolume to Retain"
  right: "check why the claim of the clone stays Pending"
  risk: data
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/clone_controller.go
  symbol: syncClaim
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [provisioner.storage.kubernetes.io/volumesnapshot-as-source-protection]
  kinds: [VolumeSnapshot]
  remover: csi-provisioner sidecar of the CSI driver
  workloads: [csi-provisioner*, "*-csi-*controller*", "csi-azure*-controller", csi-gce-pd-controller, csi-nfs-controller, csi-cinder-controllerplugin, "*csi-*-provisioner*", "*.csi.ceph.com-ctrlplugin", trident-controller]
  protects: "that a snapshot exists while a volume is restored from it"
  stripped: "a restore from this snapshot can fail, and its new volume can stay in the storage system without a PersistentVolume"
  right: "check why the claim that restores this snapshot stays Pending"
  risk: external
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go
  symbol: removeSnapshotFinalizer
  checked: {date: 2026-12-26, release: master}
  basis: code

- finalizers: [snapshot.storage.kubernetes.io/volumesnapshot-bound-protection]
  kinds: [VolumeSnapshot]
  remover: snapshot-controller
  namespaces: [kube-system]
  workloads: ["*snapshot-controller"]
  leases: [snapshot-controller-leader]
  protects: "that the VolumeSnapshotContent is deleted before the VolumeSnapshot"
  stripped: "the snapshot in the storage system can stay"
  first: "to keep the snapshot, set deletionPolicy of its VolumeSnapshotContent to Retain"
  right: "check why its VolumeSnapshotContent is not deleted"
  risk: external
  leaks:
    - {what: volume snapshot content, at: /status/boundVolumeSnapshotContentName, inside: true}
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/master/pkg/common-controller/snapshot_controller.go
  symbol: removeSnapshotFinalizer
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [snapshot.storage.kubernetes.io/volumesnapshotcontent-bound-protection]
  kinds: [VolumeSnapshotContent]
  remover: csi-snapshotter sidecar of the CSI driver
  workloads: [csi-snapshotter*, "*-csi-*controller*", "csi-azure*-controller", csi-gce-pd-controller, csi-nfs-controller, csi-cinder-controllerplugin, "*csi-*-provisioner*", "*.csi.ceph.com-ctrlplugin", trident-controller]
  leases: ["external-snapshotter-leader-*"]
  protects: "that the snapshot in the storage system can be deleted before its VolumeSnapshotContent"
  stripped: "the snapshot can stay in the storage system"
  first: "to keep the snapshot, set its deletionPolicy to Retain"
  right: "check that its VolumeSnapshot is Terminating; if it no longer exists and you do not need the snapshot, add the annotation snapshot.storage.kubernetes.io/volumesnapshot-being-deleted=yes"
  risk: external
  leaks:
    - {what: snapshot handle, at: /status/snapshotHandle}
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/master/pkg/sidecar-controller/snapshot_controller.go
  symbol: removeContentFinalizer
  checked: {date: 2026-12-26, release: master}
  basis: code

- finalizers: [snapshot.storage.kubernetes.io/volumesnapshot-as-source-protection]
  kinds: [VolumeSnapshot]
  remover: snapshot-controller
  namespaces: [kube-system]
  workloads: ["*snapshot-controller"]
  leases: [snapshot-controller-leader]
  protects: "that a snapshot exists while a volume is restored from it"
  stripped: "a restore from this snapshot can fail"
  right: "check why the claim that restores this snapshot stays Pending"
  risk: orphans
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/master/pkg/common-controller/snapshot_controller.go
  symbol: removeSnapshotFinalizer
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [snapshot.storage.kubernetes.io/pvc-as-source-protection]
  kinds: [PersistentVolumeClaim]
  remover: snapshot-controller
  namespaces: [kube-system]
  workloads: ["*snapshot-controller"]
  leases: [snapshot-controller-leader]
  protects: "that a claim exists while a snapshot is created from it"
  stripped: "the volume can be deleted before its snapshot is complete"
  first: "to keep the data, set persistentVolumeReclaimPolicy of its PersistentVolume to Retain"
  right: "check why a VolumeSnapshot of this claim is not readyToUse"
  risk: data
  used_by:
    - {group: snapshot.storage.k8s.io, plural: volumesnapshots, at: /spec/source/persistentVolumeClaimName, unless: /status/readyToUse}
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/master/pkg/common-controller/snapshot_controller.go
  symbol: removePVCFinalizer
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [snapshot.storage.kubernetes.io/volumesnapshot-in-group-protection]
  kinds: [VolumeSnapshot]
  remover: snapshot-controller
  namespaces: [kube-system]
  workloads: ["*snapshot-controller"]
  leases: [snapshot-controller-leader]
  protects: "that a snapshot is not deleted without its group snapshot"
  stripped: "its VolumeSnapshotContent can stay"
  right: "delete its VolumeGroupSnapshot, but only if you no longer need any snapshot of the group"
  risk: orphans
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/master/pkg/common-controller/snapshot_controller.go
  symbol: removeSnapshotFinalizer
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [groupsnapshot.storage.kubernetes.io/volumegroupsnapshot-bound-protection]
  kinds: [VolumeGroupSnapshot]
  remover: snapshot-controller
  namespaces: [kube-system]
  workloads: ["*snapshot-controller"]
  leases: [snapshot-controller-leader]
  protects: "that the VolumeGroupSnapshotContent can be deleted before the VolumeGroupSnapshot"
  stripped: "the snapshots in the storage system can stay"
  first: "to keep the snapshots, set deletionPolicy of its VolumeGroupSnapshotContent to Retain"
  right: "check why its VolumeGroupSnapshotContent is not deleted"
  risk: external
  leaks:
    - {what: volume group snapshot content, at: /status/boundVolumeGroupSnapshotContentName, inside: true}
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/master/pkg/common-controller/groupsnapshot_controller_helper.go
  symbol: removeGroupSnapshotFinalizer
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [groupsnapshot.storage.kubernetes.io/volumegroupsnapshotcontent-bound-protection]
  kinds: [VolumeGroupSnapshotContent]
  remover: csi-snapshotter sidecar of the CSI driver
  workloads: [csi-snapshotter*, "*-csi-controller*", "*csi-*-provisioner*", "*.csi.ceph.com-ctrlplugin", trident-controller]
  leases: ["external-snapshotter-leader-*"]
  protects: "that the snapshots in the storage system can be deleted before their VolumeGroupSnapshotContent"
  stripped: "the snapshots can stay in the storage system"
  first: "to keep the snapshots, set its deletionPolicy to Retain"
  right: "check that its VolumeGroupSnapshot is Terminating; if it no longer exists and you do not need the snapshots, add the annotation groupsnapshot.storage.kubernetes.io/volumegroupsnapshot-being-deleted=yes"
  risk: external
  leaks:
    - {what: group snapshot handle, at: /status/volumeGroupSnapshotHandle}
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/master/pkg/sidecar-controller/groupsnapshot_helper.go
  symbol: removeGroupSnapshotContentFinalizer
  checked: {date: 2026-12-26, release: master}
  basis: code

- finalizers: [service.kubernetes.io/load-balancer-cleanup]
  kinds: [Service]
  remover: service controller
  part_of: cloud-controller-manager
  namespaces: [kube-system]
  workloads: [cloud-controller-manager*, "*-cloud-controller-manager*"]
  leases: [cloud-controller-manager]
  protects: "that the load balancer in the cloud is deleted before the Service"
  stripped: "the load balancer can stay in the cloud and be billed"
  right: "check the cloud credentials of cloud-controller-manager"
  risk: external
  leaks:
    - {what: load balancer, at: /status/loadBalancer/ingress}
  source: https://github.com/kubernetes/kubernetes/blob/master/staging/src/k8s.io/cloud-provider/controllers/service/controller.go
  symbol: removeFinalizer
  checked: {date: 2026-12-23, release: v1.36.3}
  basis: code

- finalizers: [batch.kubernetes.io/job-tracking]
  kinds: [Pod]
  remover: job-controller
  part_of: kube-controller-manager
  protects: "that the result of the pod is counted in the status of its Job"
  stripped: "the Job can miscount its finished pods, and repeat the work of a pod that has succeeded"
  right: "check whether a webhook denies or changes updates of the pod"
  risk: bookkeeping
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/job/job_controller.go
  symbol: removeTrackingFinalizerFromPods
  checked: {date: 2026-12-26, release: v1.36.3}
  basis: code

- finalizers: [customresourcecleanup.apiextensions.k8s.io]
  kinds: [CustomResourceDefinition]
  remover: CRD controller
  part_of: kube-apiserver
  protects: "that all objects of this kind are deleted before the CustomResourceDefinition"
  stripped: "the remaining objects stay in etcd, and reappear when the CustomResourceDefinition is created again"
  right: "fix what holds the objects of this kind: a finalizer, or a dead conversion webhook"
  risk: orphans
  source: https://github.com/kubernetes/kubernetes/blob/master/staging/src/k8s.io/apiextensions-apiserver/pkg/controller/finalizer/crd_finalizer.go
  symbol: CRDRemoveFinalizer
  checked: {date: 2026-12-23, release: v1.36.3}
  basis: code

- finalizers: [networking.k8s.io/service-cidr-finalizer]
  kinds: [ServiceCIDR]
  remover: service-cidr-controller
  part_of: kube-controller-manager
  protects: "that the addresses of Services belong to a ServiceCIDR"
  stripped: "Services keep addresses that belong to no ServiceCIDR"
  right: "create another ServiceCIDR that covers the addresses in use, or delete the Services that use them"
  risk: orphans
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/servicecidrs/servicecidrs_controller.go
  symbol: removeServiceCIDRFinalizerIfNeeded
  checked: {date: 2026-12-23, release: v1.36.3}
  basis: code

- finalizers: [resource.kubernetes.io/delete-protection]
  kinds: [ResourceClaim]
  remover: resource-claim-controller
  part_of: kube-controller-manager
  protects: "that a device stays reserved while a pod uses it"
  stripped: "another pod can get the same device, and both can fail"
  right: "wait until the pods in status.reservedFor finish, or delete them"
  risk: orphans
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/resourceclaim/controller.go
  symbol: syncClaim
  checked: {date: 2026-12-23, release: v1.36.3}
  basis: code

- finalizers: [scheduling.k8s.io/podgroup-protection]
  kinds: [PodGroup]
  remover: podgroup-protection-controller
  part_of: kube-controller-manager
  protects: "that a PodGroup exists while one of its pods is unfinished"
  stripped: "pods of this PodGroup that are not scheduled yet can stay Pending"
  right: "wait until the pods of this PodGroup finish, or delete the object that creates them"
  risk: orphans
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/scheduling/podgroupprotection/podgroup_protection_controller.go
  symbol: removeFinalizer
  checked: {date: 2026-12-23, release: v1.36.3}
  basis: code

- finalizers: [scheduling.k8s.io/compositepodgroup-protection]
  kinds: [CompositePodGroup]
  remover: podgroup-protection-controller
  part_of: kube-controller-manager
  protects: "that a CompositePodGroup exists while other groups name it as their parent"
  stripped: "pods of its child groups that are not scheduled yet can stay Pending"
  right: "when their pods have finished, delete the PodGroups and CompositePodGroups that name it as their parent"
  risk: orphans
  used_by:
    - {group: scheduling.k8s.io, plural: podgroups, at: /spec/parentCompositePodGroupName}
    - {group: scheduling.k8s.io, plural: compositepodgroups, at: /spec/parentCompositePodGroupName}
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/scheduling/podgroupprotection/podgroup_protection_controller.go
  symbol: removeCompositePodGroupFinalizer
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [openshift.io/origin]
  kinds: [Namespace]
  field: spec
  remover: openshift-controller-manager
  namespaces: [openshift-controller-manager]
  workloads: [controller-manager]
  protects: "that openshift-controller-manager has seen the namespace"
  stripped: "nothing is lost: openshift-controller-manager only removes this finalizer"
  risk: bookkeeping
  source: https://github.com/openshift/openshift-controller-manager/blob/master/pkg/project/controller/project_finalizer_controller.go
  symbol: finalize
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [template.openshift.io/finalizer]
  kinds: [TemplateInstance]
  remover: openshift-controller-manager
  namespaces: [openshift-controller-manager]
  workloads: [controller-manager]
  protects: "that the objects of the template are deleted with their TemplateInstance"
  stripped: "the objects that the template created stay"
  first: "back up the objects in status.objects that you still need"
  right: "if the log of openshift-controller-manager names only kinds that no longer exist, remove the finalizer"
  risk: orphans
  source: https://github.com/openshift/openshift-controller-manager/blob/master/pkg/template/controller/templateinstance_finalizer.go
  symbol: sync
  checked: {date: 2026-12-23, release: master}
  basis: code
