# Finalizers of operators for secrets, certificates, policies and monitoring.

- finalizers: [acme.cert-manager.io/finalizer, finalizer.acme.cert-manager.io]
  kinds: [Challenge]
  remover: cert-manager
  namespaces: [cert-manager]
  workloads: ["cert-manager", "*-cert-manager"]
  leases: [cert-manager-controller]
  protects: "that the TXT record or the solver pod of the challenge is deleted"
  stripped: "the TXT record of a DNS challenge can stay at the DNS provider"
  right: "check the credentials for the DNS provider"
  risk: external
  source: https://github.com/cert-manager/cert-manager/blob/master/pkg/controller/acmechallenges/sync.go
  symbol: finalize
  checked: {date: 2026-12-23, release: v1.21.1}
  basis: code

- finalizers: [externalsecrets.external-secrets.io/externalsecret-cleanup]
  kinds: [ExternalSecret]
  remover: external-secrets
  namespaces: [external-secrets]
  workloads: ["external-secrets", "*-external-secrets"]
  protects: "that the Secret is deleted with it, if deletionPolicy is Delete"
  stripped: "garbage collection deletes a Secret anyway; only a target in spec.target.manifest with creationPolicy Orphan and deletionPolicy Delete stays"
  risk: orphans
  source: https://github.com/external-secrets/external-secrets/blob/main/pkg/controllers/externalsecret/externalsecret_controller.go
  symbol: cleanupManagedSecrets
  checked: {date: 2026-12-26, release: v2.9.0}
  basis: code

- finalizers: [externalsecrets.external-secrets.io/clusterexternalsecret-cleanup]
  kinds: [ClusterExternalSecret]
  remover: external-secrets
  namespaces: [external-secrets]
  workloads: ["external-secrets", "*-external-secrets"]
  protects: "that its finalizer is removed from the namespaces that have its ExternalSecrets"
  stripped: "namespaces that have its ExternalSecrets cannot be deleted until you remove the finalizer externalsecrets.external-secrets.io/ces-NAME from them"
  risk: orphans
  leaks:
    - {what: finalizer of namespaces, at: /status/provisionedNamespaces, inside: true}
  source: https://github.com/external-secrets/external-secrets/blob/main/pkg/controllers/clusterexternalsecret/clusterexternalsecret_controller.go
  symbol: cleanupExternalSecrets
  checked: {date: 2026-12-26, release: v2.9.0}
  basis: code

- finalizers: ["externalsecrets.external-secrets.io/ces-*"]
  kinds: [Namespace]
  remover: external-secrets
  namespaces: [external-secrets]
  workloads: ["external-secrets", "*-external-secrets"]
  protects: "that external-secrets notices that the namespace is being deleted"
  stripped: "nothing is lost: the ExternalSecret is deleted with the namespace"
  right: "remove the finalizer, if the ClusterExternalSecret named after ces- no longer selects the namespace"
  risk: bookkeeping
  source: https://github.com/external-secrets/external-secrets/blob/main/pkg/controllers/clusterexternalsecret/clusterexternalsecret_controller.go
  symbol: removeNamespaceFinalizer
  checked: {date: 2026-12-26, release: v2.9.0}
  basis: code

- finalizers: [pushsecret.externalsecrets.io/finalizer]
  kinds: [PushSecret]
  remover: external-secrets
  namespaces: [external-secrets]
  workloads: ["external-secrets", "*-external-secrets"]
  protects: "that the pushed secret is deleted from the provider, if deletionPolicy is Delete"
  stripped: "the secret stays at the provider"
  right: "check its SecretStore and the credentials of the store"
  risk: external
  leaks:
    - {what: pushed secrets, at: /status/syncedPushSecrets}
  source: https://github.com/external-secrets/external-secrets/blob/main/pkg/controllers/pushsecret/pushsecret_controller.go
  symbol: DeleteSecretFromProviders
  checked: {date: 2026-12-23, release: v2.9.0}
  basis: code

- finalizers: [secretstore.externalsecrets.io/finalizer]
  kinds: [SecretStore, ClusterSecretStore]
  remover: external-secrets
  namespaces: [external-secrets]
  workloads: ["external-secrets", "*-external-secrets"]
  protects: "that a store exists while a PushSecret with deletionPolicy Delete needs it"
  stripped: "PushSecrets with deletionPolicy Delete can no longer delete their secrets at the provider"
  right: "check which PushSecrets with deletionPolicy Delete still use the store"
  risk: external
  source: https://github.com/external-secrets/external-secrets/blob/main/pkg/controllers/secretstore/common.go
  symbol: handleFinalizer
  checked: {date: 2026-12-23, release: v2.9.0}
  basis: code

- finalizers: [generatorstate.externalsecrets.io/finalizer]
  kinds: [GeneratorState]
  remover: external-secrets
  namespaces: [external-secrets]
  workloads: ["external-secrets", "*-external-secrets"]
  protects: "that a generated credential is revoked first, if its generator can do that, for example Grafana or GitLab"
  stripped: "the credential can stay valid"
  right: "check the credentials of its generator, for example for Grafana or GitLab"
  risk: external
  source: https://github.com/external-secrets/external-secrets/blob/main/pkg/controllers/generatorstate/generatorstate_controller.go
  symbol: handleFinalizer
  checked: {date: 2026-12-23, release: v2.9.0}
  basis: code

- finalizers: [vaultdynamicsecret.secrets.hashicorp.com/finalizer]
  kinds: [VaultDynamicSecret]
  remover: vault-secrets-operator
  namespaces: [vault-secrets-operator-system]
  workloads: ["*vault-secrets-operator*"]
  leases: [b0d477c0.hashicorp.com]
  protects: "that the operator tries to revoke the lease in Vault"
  stripped: "the credentials can stay valid until their lease expires"
  risk: external
  leaks:
    - {what: lease, at: /status/secretLease/id}
  source: https://github.com/hashicorp/vault-secrets-operator/blob/main/controllers/vaultdynamicsecret_controller.go
  symbol: revokeLease
  checked: {date: 2026-12-23, release: v1.4.1}
  basis: code

- finalizers: [vaultpkisecrets.secrets.hashicorp.com/finalizer]
  kinds: [VaultPKISecret]
  remover: vault-secrets-operator
  namespaces: [vault-secrets-operator-system]
  workloads: ["*vault-secrets-operator*"]
  leases: [b0d477c0.hashicorp.com]
  protects: "that the operator tries to revoke the certificate in Vault, if spec.revoke is true"
  stripped: "if spec.revoke is true, the certificate stays valid until it expires"
  risk: external
  source: https://github.com/hashicorp/vault-secrets-operator/blob/main/controllers/vaultpkisecret_controller.go
  symbol: finalizePKI
  checked: {date: 2026-12-23, release: v1.4.1}
  basis: code

- finalizers: [vaultstaticsecret.secrets.hashicorp.com/finalizer]
  kinds: [VaultStaticSecret]
  remover: vault-secrets-operator
  namespaces: [vault-secrets-operator-system]
  workloads: ["*vault-secrets-operator*"]
  leases: [b0d477c0.hashicorp.com]
  protects: "that the operator stops watching the secret in Vault"
  stripped: "nothing is lost: the secret stays in Vault"
  risk: bookkeeping
  source: https://github.com/hashicorp/vault-secrets-operator/blob/main/controllers/vaultstaticsecret_controller.go
  symbol: handleDeletion
  checked: {date: 2026-12-23, release: v1.4.1}
  basis: code

- finalizers: [hcpvaultsecretsapp.secrets.hashicorp.com/finalizer]
  kinds: [HCPVaultSecretsApp]
  remover: vault-secrets-operator
  namespaces: [vault-secrets-operator-system]
  workloads: ["*vault-secrets-operator*"]
  leases: [b0d477c0.hashicorp.com]
  protects: "that the operator tries to delete the Secret with the cached dynamic secrets of the app"
  stripped: "a Secret vso-hvs-* with cached dynamic secrets can stay in the namespace of the operator"
  risk: orphans
  source: https://github.com/hashicorp/vault-secrets-operator/blob/main/controllers/hcpvaultsecretsapp_controller.go
  symbol: handleDeletion
  checked: {date: 2026-12-23, release: v1.4.1}
  basis: code

- finalizers: [vaultauth.secrets.hashicorp.com/finalizer, vaultconnection.secrets.hashicorp.com/finalizer]
  kinds: [VaultAuth, VaultConnection]
  remover: vault-secrets-operator
  namespaces: [vault-secrets-operator-system]
  workloads: ["*vault-secrets-operator*"]
  leases: [b0d477c0.hashicorp.com]
  protects: "that the operator deletes its cached Vault clients"
  stripped: "if the operator stores its Vault clients, their Secrets vso-cc-* can stay in its namespace"
  risk: orphans
  source: https://github.com/hashicorp/vault-secrets-operator/blob/main/controllers/vaultauth_controller.go
  symbol: handleFinalizer
  checked: {date: 2026-12-23, release: v1.4.1}
  basis: code

- finalizers: [onepassword.com/finalizer.secret]
  kinds: [OnePasswordItem, Deployment]
  remover: 1Password operator
  workloads: ["onepassword*operator*"]
  leases: [c26807fd.onepassword.com]
  protects: "that the Secret of the item is deleted with it"
  stripped: "the Secret stays if the operator did not create it, but only updated it; otherwise garbage collection deletes it"
  right: "remove the finalizer, if the object is a Deployment without 1Password annotations"
  risk: orphans
  source: https://github.com/1Password/onepassword-operator/blob/main/internal/controller/onepassworditem_controller.go
  symbol: cleanupKubernetesSecret
  checked: {date: 2026-12-26, release: v1.12.0}
  basis: code

- finalizers: ["finalizers.gatekeeper.sh/*"]
  remover: Gatekeeper before 3.15
  namespaces: [gatekeeper-system]
  workloads: [gatekeeper-controller-manager]
  protects: "that Gatekeeper 3.0 removes its policy data from memory"
  stripped: "nothing is lost: later releases do not need it"
  right: "remove the finalizer"
  risk: bookkeeping
  source: https://github.com/open-policy-agent/gatekeeper/blob/v3.14.0/pkg/controller/config/config_controller.go
  symbol: removeFinalizer
  checked: {date: 2026-12-23, release: v3.14.0}
  basis: code
  legacy: v3.15

- finalizers: [constrainttemplate.finalizers.gatekeeper.sh]
  kinds: [ConstraintTemplate]
  remover: Gatekeeper before 3.15
  namespaces: [gatekeeper-system]
  workloads: [gatekeeper-controller-manager]
  protects: "that Gatekeeper 3.0 deletes the CRD of the constraints"
  stripped: "the CRD of its constraints can stay"
  right: "remove the finalizer"
  risk: orphans
  source: https://github.com/open-policy-agent/gatekeeper/blob/v3.14.0/pkg/controller/constrainttemplate/constrainttemplate_controller.go
  symbol: RemoveFinalizer
  checked: {date: 2026-12-23, release: v3.14.0}
  basis: code
  legacy: v3.15

- finalizers: [operator.grafana.com/finalizer]
  kinds: [GrafanaServiceAccount]
  remover: grafana-operator
  workloads: ["*grafana-operator*"]
  protects: "that the operator tries to delete the service account in Grafana"
  stripped: "the service account stays in Grafana, and its tokens can still give access"
  right: "check that its Grafana is ready; if its Grafana was deleted, remove the finalizer"
  risk: external
  leaks:
    - {what: service account, at: /status/account/login}
  source: https://github.com/grafana/grafana-operator/blob/master/controllers/serviceaccount_controller.go
  symbol: finalize
  checked: {date: 2026-12-23, release: v5.24.0}
  basis: code

- finalizers: [operator.grafana.com/finalizer]
  kinds: [GrafanaAlertRuleGroup, GrafanaContactPoint, GrafanaDashboard, GrafanaDatasource, GrafanaLibraryPanel, GrafanaManifest, GrafanaMuteTiming, GrafanaNotificationTemplate]
  remover: grafana-operator
  workloads: ["*grafana-operator*"]
  protects: "that dashboards, alerts and other content are deleted in Grafana before their object"
  stripped: "the content stays in Grafana, which can be outside of the cluster; data sources and public dashboards can still give access"
  right: "check that Grafana responds, and that nothing in Grafana still uses the content"
  risk: external
  source: https://github.com/grafana/grafana-operator/blob/master/controllers/controller_shared.go
  symbol: removeFinalizer
  checked: {date: 2026-12-26, release: master}
  basis: code

- finalizers: [operator.grafana.com/finalizer]
  kinds: [GrafanaNotificationPolicy]
  remover: grafana-operator
  workloads: ["*grafana-operator*"]
  protects: "that the notification policy is reset in Grafana, and that another one can be applied"
  stripped: "the policy stays in Grafana, which can be outside of the cluster; other policies are ignored until you remove the Grafana object's annotation operator.grafana.com/applied-notificationpolicy"
  right: "check that the operator can log in to Grafana"
  risk: external
  source: https://github.com/grafana/grafana-operator/blob/master/controllers/notificationpolicy_controller.go
  symbol: finalize
  checked: {date: 2026-12-26, release: master}
  basis: code

- finalizers: [operator.grafana.com/finalizer]
  kinds: [GrafanaFolder]
  remover: grafana-operator
  workloads: ["*grafana-operator*"]
  protects: "that the folder is deleted in Grafana before its object, with its dashboards and alert rules"
  stripped: "the folder and its content stay in Grafana, which can be outside of the cluster"
  first: "export the dashboards and alert rules in the folder"
  right: "check that the operator can log in to Grafana"
  risk: external
  source: https://github.com/grafana/grafana-operator/blob/master/controllers/folder_controller.go
  symbol: finalize
  checked: {date: 2026-12-26, release: master}
  basis: code

- finalizers: [monitoring.coreos.com/status-cleanup]
  kinds: [Prometheus, ThanosRuler]
  remover: prometheus-operator
  workloads: ["*prometheus*operator*", "*-kube-prom*-operator*"]
  protects: "that objects such as PrometheusRules no longer name it in their status"
  stripped: "objects such as PrometheusRules still name it in their status"
  right: "if the feature gate StatusForConfigurationResources of the operator is off, remove the finalizer"
  risk: bookkeeping
  source: https://github.com/prometheus-operator/prometheus-operator/blob/main/pkg/operator/finalizer.go
  symbol: FinalizerSyncer
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [monitoring.coreos.com/status-cleanup]
  kinds: [PrometheusAgent]
  remover: prometheus-operator
  workloads: ["*prometheus*operator*", "*-kube-prom*-operator*"]
  protects: "that the operator sees the deletion"
  stripped: "nothing is lost: the operator only removes the finalizer"
  right: "if the feature gate StatusForConfigurationResources of the operator is off, remove the finalizer"
  risk: bookkeeping
  source: https://github.com/prometheus-operator/prometheus-operator/blob/main/pkg/operator/finalizer.go
  symbol: FinalizerSyncer
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [apps.victoriametrics.com/finalizer]
  kinds: [VMSingle, VLogs]
  remover: VictoriaMetrics operator
  workloads: ["*victoria-metrics-operator*", "*vm-operator*"]
  leases: [57410f0d.victoriametrics.com]
  protects: "that the volume with the data is kept, unless removePvcAfterDelete is set"
  stripped: "garbage collection can delete the volume with the data; to keep it, first set its reclaim policy to Retain"
  risk: data
  source: https://github.com/VictoriaMetrics/operator/blob/master/internal/controller/operator/factory/finalize/vmsingle.go
  symbol: OnVMSingleDelete
  checked: {date: 2026-12-23, release: v0.74.1}
  basis: code

- finalizers: [apps.victoriametrics.com/finalizer]
  kinds: [VMDistributed, VLDistributed]
  remover: VictoriaMetrics operator
  workloads: ["*victoria-metrics-operator*", "*vm-operator*"]
  leases: [57410f0d.victoriametrics.com]
  protects: "that its clusters are kept, if retain is set"
  stripped: "garbage collection can delete its clusters and their data; to keep them, first remove their ownerReferences"
  first: "to keep its clusters, set spec.retain to true"
  risk: data
  source: https://github.com/VictoriaMetrics/operator/blob/master/internal/controller/operator/factory/finalize/vmdistributed.go
  symbol: OnVMDistributedDelete
  checked: {date: 2026-12-23, release: v0.74.1}
  basis: code

- finalizers: [apps.victoriametrics.com/finalizer]
  kinds: [PersistentVolumeClaim]
  remover: VictoriaMetrics operator
  workloads: ["*victoria-metrics-operator*", "*vm-operator*"]
  leases: [57410f0d.victoriametrics.com]
  protects: "that the volume exists as long as its VictoriaMetrics object"
  stripped: "the volume with the data can be deleted while its VictoriaMetrics object still needs it"
  right: "back up the volume, then remove the finalizer"
  risk: data
  source: https://github.com/VictoriaMetrics/operator/blob/master/internal/controller/operator/factory/finalize/common.go
  symbol: removeFinalizers
  checked: {date: 2026-12-23, release: v0.74.1}
  basis: code

- finalizers: [apps.victoriametrics.com/finalizer]
  kinds: [VMAgent, VLAgent]
  remover: VictoriaMetrics operator
  workloads: ["*victoria-metrics-operator*", "*vm-operator*"]
  leases: [57410f0d.victoriametrics.com]
  protects: "that its ClusterRole and ClusterRoleBinding are deleted"
  stripped: "its ClusterRole and ClusterRoleBinding can stay"
  risk: orphans
  source: https://github.com/VictoriaMetrics/operator/blob/master/internal/controller/operator/factory/finalize/vmagent.go
  symbol: OnVMAgentDelete
  checked: {date: 2026-12-23, release: v0.74.1}
  basis: code

- finalizers: [apps.victoriametrics.com/finalizer]
  kinds: [VMAlert, VMAlertmanager, VMAnomaly, VMAuth, VMCluster, VMUser, VLCluster, VTCluster]
  remover: VictoriaMetrics operator
  workloads: ["*victoria-metrics-operator*", "*vm-operator*"]
  leases: [57410f0d.victoriametrics.com]
  protects: "that the finalizers of its dependents are removed"
  stripped: "dependents that have the same finalizer can stay in Terminating"
  risk: orphans
  source: https://github.com/VictoriaMetrics/operator/blob/master/internal/controller/operator/factory/finalize/common.go
  symbol: removeFinalizers
  checked: {date: 2026-12-23, release: v0.74.1}
  basis: code

- finalizers: [apps.victoriametrics.com/finalizer]
  kinds: [VLSingle, VTSingle]
  remover: VictoriaMetrics operator
  workloads: ["*victoria-metrics-operator*", "*vm-operator*"]
  leases: [57410f0d.victoriametrics.com]
  protects: "that the finalizers of its dependents are removed"
  stripped: "dependents that have the same finalizer can stay in Terminating"
  first: "set the reclaim policy of its PersistentVolume to Retain"
  risk: orphans
  source: https://github.com/VictoriaMetrics/operator/blob/master/internal/controller/operator/factory/finalize/vlsingle.go
  symbol: OnVLSingleDelete
  checked: {date: 2026-12-23, release: master}
  basis: code

# Dependents. Release 0.68.0 gave it to all of them, release 0.74 only to the roles of a VMSingle.
- finalizers: [apps.victoriametrics.com/finalizer]
  kinds: [ClusterRole, ClusterRoleBinding, Role, RoleBinding, ServiceAccount, Service, Secret, ConfigMap, Deployment, StatefulSet, DaemonSet, PodDisruptionBudget, Ingress, HTTPRoute, HorizontalPodAutoscaler, VerticalPodAutoscaler, VMServiceScrape, VMPodScrape]
  remover: VictoriaMetrics operator
  workloads: ["*victoria-metrics-operator*", "*vm-operator*"]
  leases: [57410f0d.victoriametrics.com]
  protects: "that the operator sees the deletion"
  stripped: "nothing is lost: the operator creates the object again if it still needs it"
  right: "if its VictoriaMetrics object is already deleted, remove the finalizer"
  risk: bookkeeping
  source: https://github.com/VictoriaMetrics/operator/blob/master/internal/controller/operator/factory/finalize/common.go
  symbol: removeFinalizers
  checked: {date: 2026-12-23, release: v0.74.1}
  basis: code

- finalizers: [opentelemetrycollector.opentelemetry.io/finalizer]
  kinds: [OpenTelemetryCollector]
  remover: opentelemetry-operator
  namespaces: [opentelemetry-operator-system]
  workloads: ["*opentelemetry-operator*"]
  protects: "that ClusterRoles and ClusterRoleBindings are deleted with the collector"
  stripped: "its ClusterRoles and ClusterRoleBindings can stay"
  risk: orphans
  source: https://github.com/open-telemetry/opentelemetry-operator/blob/main/internal/controllers/opentelemetrycollector_controller.go
  symbol: finalizeCollector
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [clusterobservability.opentelemetry.io/finalizer]
  kinds: [ClusterObservability]
  remover: opentelemetry-operator
  namespaces: [opentelemetry-operator-system]
  workloads: ["*opentelemetry-operator*"]
  protects: "that the SecurityContextConstraints of its agent are deleted with it (only on OpenShift)"
  stripped: "on OpenShift, the SecurityContextConstraints of its agent stay"
  risk: orphans
  source: https://github.com/open-telemetry/opentelemetry-operator/blob/main/internal/controllers/clusterobservability_controller.go
  symbol: cleanupClusterScopedResources
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [finalizer.monitor.datadoghq.com, finalizer.slo.datadoghq.com, finalizer.datadoghq.com/genericresource]
  kinds: [DatadogMonitor, DatadogSLO, DatadogGenericResource]
  remover: datadog-operator
  workloads: ["*datadog*operator*"]
  leases: [datadog-operator-lock]
  protects: "that the monitor, SLO, test or other object is deleted at Datadog"
  stripped: "it stays at Datadog: monitors keep alerting, and tests keep running"
  right: "check the API key and the application key of the operator"
  risk: external
  leaks:
    - {what: ID at Datadog, at: /status/id}
  source: https://github.com/DataDog/datadog-operator/blob/main/internal/controller/finalizer/finalizer.go
  symbol: HandleFinalizer
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [finalizer.datadoghq.com/dashboard]
  kinds: [DatadogDashboard]
  remover: datadog-operator
  workloads: ["*datadog*operator*"]
  leases: [datadog-operator-lock]
  protects: "that the operator tries to delete the dashboard at Datadog"
  stripped: "the dashboard stays at Datadog"
  right: "check that the flag datadogDashboardEnabled of the operator is set"
  risk: external
  leaks:
    - {what: ID at Datadog, at: /status/id}
  source: https://github.com/DataDog/datadog-operator/blob/main/internal/controller/finalizer/finalizer.go
  symbol: HandleFinalizer
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [finalizer.datadoghq.com/datadogagentinternal]
  kinds: [DatadogAgentInternal]
  remover: datadog-operator
  workloads: ["*datadog*operator*"]
  leases: [datadog-operator-lock]
  protects: "that the ClusterRoles, ClusterRoleBindings and APIServices of the agent are deleted"
  stripped: "the ClusterRoles, ClusterRoleBindings and APIServices of the agent stay"
  risk: orphans
  source: https://github.com/DataDog/datadog-operator/blob/main/internal/controller/finalizer/finalizer.go
  symbol: HandleFinalizer
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [finalizer.agent.datadoghq.com]
  kinds: [DatadogAgent]
  remover: datadog-operator
  workloads: ["*datadog*operator*"]
  leases: [datadog-operator-lock]
  protects: "that nodes lose the labels of agent profiles"
  stripped: "nodes can keep the label agent.datadoghq.com/datadogagentprofile; before release 1.27, the ClusterRoles, ClusterRoleBindings and APIServices of the agent can stay too"
  risk: orphans
  source: https://github.com/DataDog/datadog-operator/blob/main/internal/controller/finalizer/finalizer.go
  symbol: HandleFinalizer
  checked: {date: 2026-12-26, release: main}
  basis: code

- finalizers: [finalizer.datadoghq.com/csi-driver]
  kinds: [DatadogCSIDriver]
  remover: datadog-operator
  workloads: ["*datadog*operator*"]
  leases: [datadog-operator-lock]
  protects: "that the CSIDriver object of Datadog is deleted"
  stripped: "the CSIDriver k8s.csi.datadoghq.com stays"
  right: "check that the flag datadogCSIDriverEnabled of the operator is set"
  risk: orphans
  source: https://github.com/DataDog/datadog-operator/blob/main/internal/controller/datadogcsidriver/controller.go
  symbol: handleDeletion
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [enterprise.splunk.com/delete-pvc]
  kinds: [Standalone, LicenseManager, LicenseMaster, SearchHeadCluster, IndexerCluster, IngestorCluster, ClusterManager, ClusterMaster, MonitoringConsole]
  remover: splunk-operator
  namespaces: [splunk-operator]
  workloads: ["*splunk-operator*"]
  leases: [270bec8c.splunk.com]
  protects: "that its PersistentVolumeClaims are deleted"
  stripped: "its PersistentVolumeClaims stay, with the data, but garbage collection can delete the Secret with the passwords of Splunk"
  first: "set the reclaim policy of its PersistentVolumes to Retain"
  right: "if its namespace is Terminating, too, remove the finalizer; otherwise, for a ClusterManager, check which Splunk objects still refer to it"
  risk: orphans
  leaks:
    - {what: volumes of, at: /metadata/name, inside: true}
  source: https://github.com/splunk/splunk-operator/blob/main/pkg/splunk/splkcontroller/finalizers.go
  symbol: CheckForDeletion
  checked: {date: 2026-12-26, release: main}
  basis: code

- finalizers: [enterprise.splunk.com/delete-pvc]
  kinds: [Queue, ObjectStorage]
  remover: an administrator
  part_of: no-program
  protects: "that its PersistentVolumeClaims are deleted, but this kind has none"
  stripped: "nothing is lost: this kind has no volumes"
  right: "remove the finalizer: no controller handles this kind"
  risk: bookkeeping
  source: https://github.com/splunk/splunk-operator/blob/main/pkg/splunk/enterprise/finalizers.go
  symbol: DeleteSplunkPvc
  checked: {date: 2026-12-26, release: main}
  basis: constant
