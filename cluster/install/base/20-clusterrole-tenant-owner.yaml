# Lets a tenant's owners write claims, and the objects that claims refer to, in the namespace tenant-<tenant>. The role is bound there as
# steading-owners.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: steading:tenant-owner
  labels: {app.kubernetes.io/part-of: steading}
rules:
- apiGroups: [steading.dev]
  resources: [contexts, environments, runnerpools]
  verbs: [create, delete, deletecollection, get, list, patch, update, watch]
# The namespace contains no Tenant, but kubectl get claim lists every kind of claim.
- apiGroups: [steading.dev]
  resources: [tenants]
  verbs: [list]
- apiGroups: [backup.steading.dev]
  resources: [tenantexports, tenantrestores]
  verbs: [create, delete, deletecollection, get, list, patch, update, watch]
# For kubectl steading backups --path, and download.
- apiGroups: [backup.steading.dev]
  resources: [bundlerequests]
  verbs: [create, delete, get, list, watch]
- apiGroups: [""]
  resources: [configmaps, secrets]
  verbs: [create, delete, deletecollection, get, list, patch, update, watch]
# A Context may name one of the tenant's SecretStores, if External Secrets is installed.
- apiGroups: [external-secrets.io]
  resources: [secretstores]
  verbs: [create, delete, deletecollection, get, list, patch, update, watch]
- apiGroups: [""]
  resources: [events, resourcequotas]
  verbs: [get, list, watch]
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [get, list, watch]
# For kubectl steading usage.
- apiGroups: [runtime.steading.dev]
  resources: [usagedays]
  verbs: [get, list, watch]
# For kubectl steading logs, exec, open and connect.
- apiGroups: [runtime.steading.dev]
  resources: [accessrequests]
  verbs: [create, delete, get, list, watch]
- apiGroups: [relay.runtime.steading.dev]
  resources: [contexts/portforward]
  verbs: [create, get]
- apiGroups: [relay.engine.steading.dev]
  resources: [environments/attach, environments/exec, environments/log, environments/portforward]
  verbs: [create, get]
