# Argo CD's settings for Steading, as keys of the ConfigMap argocd-cm. Other keys are not changed. The tracking method, the exclusions and
# the health check of Applications affect all Applications. docs/operate/argocd.md explains how to keep your own settings.
#   kubectl apply --server-side -k cluster/argocd/settings
# Each kind is listed explicitly, because Argo CD counts a missing object against an Application's health only if its kind has its own
# check, and evaluates wildcards in an undefined order.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: argocd
generatorOptions:
  disableNameSuffixHash: true
  labels:
    app.kubernetes.io/name: argocd-cm
    app.kubernetes.io/part-of: argocd
configMapGenerator:
- name: argocd-cm
  literals:
  # Track by annotation. A claim's labels are copied to its composite and further resources, so tracking by label would make Argo CD prune
  # them. The annotation is copied too, but its value identifies the original object.
  - application.resourceTrackingMethod=annotation
  files:
  - resource.exclusions=exclusions.yaml
  # Claims, composites and managed resources.
  - resource.customizations.health.steading.dev_Context=health/reconciled.lua
  - resource.customizations.health.steading.dev_Environment=health/reconciled.lua
  - resource.customizations.health.steading.dev_RunnerPool=health/reconciled.lua
  - resource.customizations.health.steading.dev_Tenant=health/reconciled.lua
  - resource.customizations.health.steading.dev_XContext=health/reconciled.lua
  - resource.customizations.health.steading.dev_XEnvironment=health/reconciled.lua
  - resource.customizations.health.steading.dev_XRunnerPool=health/reconciled.lua
  - resource.customizations.health.steading.dev_XTenant=health/reconciled.lua
  - resource.customizations.health.backup.steading.dev_BackupSchedule=health/reconciled.lua
  - resource.customizations.health.backup.steading.dev_FinalExport=health/reconciled.lua
  - resource.customizations.health.backup.steading.dev_Origin=health/reconciled.lua
  - resource.customizations.health.engine.steading.dev_EngineGroup=health/reconciled.lua
  - resource.customizations.health.engine.steading.dev_EngineNode=health/reconciled.lua
  - resource.customizations.health.engine.steading.dev_Execution=health/reconciled.lua
  - resource.customizations.health.engine.steading.dev_ImageBuild=health/reconciled.lua
  - resource.customizations.health.engine.steading.dev_RawOperation=health/reconciled.lua
  - resource.customizations.health.engine.steading.dev_Workload=health/reconciled.lua
  - resource.customizations.health.forgejo.steading.dev_Runner=health/reconciled.lua
  - resource.customizations.health.runtime.steading.dev_Boundary=health/reconciled.lua
  - resource.customizations.health.runtime.steading.dev_Cluster=health/reconciled.lua
  - resource.customizations.health.runtime.steading.dev_Edge=health/reconciled.lua
  - resource.customizations.health.runtime.steading.dev_Updater=health/reconciled.lua
  - resource.customizations.health.runtime.steading.dev_Home=health/reconciled.lua
  - resource.customizations.health.runtime.steading.dev_Placement=health/reconciled.lua
  - resource.customizations.health.runtime.steading.dev_Release=health/reconciled.lua
  # Steading's other kinds. AccessRequest, Account, BundleRequest, Ledger, SignIn, Task, the usage records and ProviderConfigUsage are
  # excluded.
  - resource.customizations.health.backup.steading.dev_TenantExport=health/backup.lua
  - resource.customizations.health.backup.steading.dev_TenantRestore=health/backup.lua
  - resource.customizations.health.forgejo.steading.dev_RunnerInstance=health/runnerinstance.lua
  - resource.customizations.health.backup.steading.dev_ClusterProviderConfig=health/providerconfig.lua
  - resource.customizations.health.engine.steading.dev_ClusterProviderConfig=health/providerconfig.lua
  - resource.customizations.health.forgejo.steading.dev_ClusterProviderConfig=health/providerconfig.lua
  - resource.customizations.health.backup.steading.dev_ProviderConfig=health/providerconfig.lua
  - resource.customizations.health.engine.steading.dev_ProviderConfig=health/providerconfig.lua
  - resource.customizations.health.forgejo.steading.dev_ProviderConfig=health/providerconfig.lua
  - resource.customizations.health.runtime.steading.dev_EdgeRemainder=health/edgeremainder.lua
  - resource.customizations.health.runtime.steading.dev_ClusterProviderConfig=health/providerconfig.lua
  - resource.customizations.health.runtime.steading.dev_ProviderConfig=health/providerconfig.lua
  # Crossplane's kinds.
  - resource.customizations.health.pkg.crossplane.io_Configuration=health/crossplane.lua
  - resource.customizations.health.pkg.crossplane.io_ConfigurationRevision=health/crossplane.lua
  - resource.customizations.health.pkg.crossplane.io_Function=health/crossplane.lua
  - resource.customizations.health.pkg.crossplane.io_FunctionRevision=health/crossplane.lua
  - resource.customizations.health.pkg.crossplane.io_Provider=health/crossplane.lua
  - resource.customizations.health.pkg.crossplane.io_ProviderRevision=health/crossplane.lua
  - resource.customizations.health.apiextensions.crossplane.io_CompositeResourceDefinition=health/crossplane.lua
  - resource.customizations.health.apiextensions.crossplane.io_CompositionRevision=health/crossplane.lua
  - resource.customizations.health.apiextensions.crossplane.io_ManagedResourceActivationPolicy=health/crossplane.lua
  - resource.customizations.health.apiextensions.crossplane.io_ManagedResourceDefinition=health/crossplane.lua
  - resource.customizations.health.pkg.crossplane.io_DeploymentRuntimeConfig=health/record.lua
  - resource.customizations.health.pkg.crossplane.io_ImageConfig=health/record.lua
  - resource.customizations.health.pkg.crossplane.io_Lock=health/record.lua
  - resource.customizations.health.apiextensions.crossplane.io_Composition=health/record.lua
  # Argo CD's own kinds.
  - resource.customizations.health.argoproj.io_Application=health/application.lua
