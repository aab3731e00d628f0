# The permissions of a tenant's viewers and members in the tenant's namespace. The role is bound there as steading-viewers. These users
# have no binding in any environment's namespace, so a user who leaves the tenant keeps no permissions.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: steading:tenant-viewer
  labels: {app.kubernetes.io/part-of: steading}
rules:
# This resource does not exist. The policies refuse-others-* use the permission to recognize members and viewers.
- apiGroups: [steading.dev]
  resources: [memberships]
  verbs: [use]
- apiGroups: [steading.dev]
  resources: [contexts, environments, runnerpools]
  verbs: [get, list, watch]
# The namespace contains no Tenant, but kubectl get claim lists every kind of claim.
- apiGroups: [steading.dev]
  resources: [tenants]
  verbs: [list]
- apiGroups: [""]
  resources: [events, resourcequotas]
  verbs: [get, list, watch]
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [get, list, watch]
- apiGroups: [runtime.steading.dev]
  resources: [usagedays]
  verbs: [get, list, watch]
- apiGroups: [runtime.steading.dev]
  resources: [accessrequests]
  verbs: [create, delete, get]
