kind: Explanation
version: 2
finalizer: resources-finalizer.argocd.argoproj.io
entries:
- finalizers:
  - resources-finalizer.argocd.argoproj.io
  - resources-finalizer.argocd.argoproj.io/foreground
  - resources-finalizer.argocd.argoproj.io/background
  kinds:
  - Application
  field: metadata
  remover: argocd-application-controller
  namespaces:
  - argocd
  - openshift-gitops
  workloads:
  - "*argocd-application-controller*"
  - "*gitops-application-controller*"
  protects: that the objects of the Application are deleted from the target cluster first
  stripped: the deployed objects stay, also if they are in another cluster
  first: back up the data of the deployed objects
  right: >-
    read the conditions of the Application, and check that the controller reaches
    its destination
  risk: external
  dependents:
    at:
    - /status/resources
    here:
      /spec/destination/name: in-cluster
      /spec/destination/server: https://kubernetes.default.svc
  source: https://github.com/argoproj/argo-cd/blob/master/controller/appcontroller.go
  symbol: finalizeApplicationDeletion
  checked:
    date: "2026-12-23"
    release: master
  basis: code
- finalizers:
  - resources-finalizer.argocd.argoproj.io
  kinds:
  - AppProject
  field: metadata
  remover: argocd-application-controller
  namespaces:
  - argocd
  - openshift-gitops
  workloads:
  - "*argocd-application-controller*"
  - "*gitops-application-controller*"
  protects: that an AppProject exists while Applications use it
  stripped: >-
    until an AppProject of this name exists, its Applications cannot be synced or
    deleted, so their deployed objects stay, also in other clusters
  right: wait until its Applications are deleted, or move them to another AppProject
  risk: external
  used_by:
  - group: argoproj.io
    plural: applications
    at: /spec/project
  source: https://github.com/argoproj/argo-cd/blob/master/controller/appcontroller.go
  symbol: finalizeProjectDeletion
  checked:
    date: "2026-12-26"
    release: master
  basis: code
- finalizers:
  - resources-finalizer.argocd.argoproj.io
  kinds:
  - ApplicationSet
  field: metadata
  remover: argocd-applicationset-controller
  namespaces:
  - argocd
  - openshift-gitops
  workloads:
  - "*applicationset-controller*"
  leases:
  - 58ac56fa.applicationsets.argoproj.io
  protects: that its Applications are kept, or deleted in order, if it is configured so
  stripped: >-
    Applications that its sync policy would keep are deleted, by default with what
    they deployed
  first: back up the data of the objects that its Applications deployed
  right: check which of its Applications are still Terminating
  risk: data
  dependents:
    at:
    - /status/resources
  source: >-
    https://github.com/argoproj/argo-cd/blob/master/applicationset/controllers/applicationset_controller.go
  symbol: removeOwnerReferencesOnDeleteAppSet
  checked:
    date: "2026-12-23"
    release: master
  basis: code
