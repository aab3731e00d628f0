# The permissions of provider-backup. Its ServiceAccount is in steading-system, or in crossplane-system when Crossplane runs it as a
# package.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: steading:provider-backup
  labels: {app.kubernetes.io/part-of: steading}
rules:
- apiGroups: [backup.steading.dev]
  resources: [backupschedules, bundlerequests, clusterproviderconfigs, finalexports, origins, providerconfigs, providerconfigusages, tenantexports, tenantrestores]
  verbs: [list, watch]
- apiGroups: [backup.steading.dev]
  resources: [bundlerequests/status, clusterproviderconfigs, clusterproviderconfigs/status, tenantexports/status, tenantrestores/status]
  verbs: [update]
# The provider creates scheduled exports, and exports for the bundles that it finds in the bucket.
- apiGroups: [backup.steading.dev]
  resources: [tenantexports]
  verbs: [create, delete]
- apiGroups: [backup.steading.dev]
  resources: [bundlerequests, tenantrestores]
  verbs: [delete]
- apiGroups: [steading.dev]
  resources: [environments, tenants]
  verbs: [get, list, watch]
- apiGroups: [steading.dev]
  resources: [environments/status, tenants/status]
  verbs: [update]
- apiGroups: [runtime.steading.dev]
  resources: [homes, releases, tasks]
  verbs: [list, watch]
# Recovery kits also contain the other claims, the UIDs of composites, and the other providers' settings.
- apiGroups: [steading.dev]
  resources: [contexts, runnerpools]
  verbs: [list]
- apiGroups: [steading.dev]
  resources: [xcontexts, xenvironments, xrunnerpools, xtenants]
  verbs: [get]
- apiGroups: [engine.steading.dev, forgejo.steading.dev, runtime.steading.dev]
  resources: [clusterproviderconfigs]
  verbs: [list]
- apiGroups: [runtime.steading.dev]
  resources: [accounts]
  verbs: [list]
# The provider grants itself access to a tenant's namespace, for the Secrets and ConfigMaps that a claim refers to.
- apiGroups: [rbac.authorization.k8s.io]
  resources: [rolebindings]
  verbs: [create, delete, get, patch]
- apiGroups: [rbac.authorization.k8s.io]
  resources: [clusterroles]
  resourceNames: ["steading:backup-secrets"]
  verbs: [bind]
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch]
# The provider compares its CRDs with those that it was built with.
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  verbs: [list, watch]
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  resourceNames:
  - backupschedules.backup.steading.dev
  - bundlerequests.backup.steading.dev
  - clusterproviderconfigs.backup.steading.dev
  - finalexports.backup.steading.dev
  - origins.backup.steading.dev
  - providerconfigs.backup.steading.dev
  - providerconfigusages.backup.steading.dev
  - tenantexports.backup.steading.dev
  - tenantrestores.backup.steading.dev
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: steading:provider-backup
  labels: {app.kubernetes.io/part-of: steading}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: steading:provider-backup
subjects:
- kind: ServiceAccount
  name: provider-backup
  namespace: steading-system
- kind: ServiceAccount
  name: provider-backup
  namespace: crossplane-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: provider-backup
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
rules:
# Finalizers and status.
- apiGroups: [backup.steading.dev]
  resources: [backupschedules, backupschedules/status, finalexports, finalexports/status, origins, origins/status, providerconfigs, providerconfigs/status]
  verbs: [update]
- apiGroups: [backup.steading.dev]
  resources: [providerconfigusages]
  verbs: [create, delete, update]
# Required if the admission plugin OwnerReferencesPermissionEnforcement is enabled.
- apiGroups: [backup.steading.dev]
  resources: [backupschedules/finalizers, finalexports/finalizers, origins/finalizers]
  verbs: [update]
- apiGroups: [runtime.steading.dev]
  resources: [tasks]
  verbs: [create, delete, get, patch]
# The provider reads the backup keys and the bucket's credential, and writes the Secrets with the mover's instructions for Tasks.
- apiGroups: [""]
  resources: [secrets]
  verbs: [create, get]
# Recovery kits, and the copies of the Secrets that claims refer to. refuse-provider-backup-elsewhere protects the operator's Secrets.
- apiGroups: [""]
  resources: [secrets]
  verbs: [delete, list]
# Recovery kits, and the records of deleted environments.
- apiGroups: [runtime.steading.dev]
  resources: [usagedays, usageevents]
  verbs: [list]
# Leader election.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create, get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: provider-backup
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: provider-backup
subjects:
- kind: ServiceAccount
  name: provider-backup
  namespace: steading-system
- kind: ServiceAccount
  name: provider-backup
  namespace: crossplane-system
