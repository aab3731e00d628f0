# What a tenant's viewers and members may do in the tenant's namespace. Bound there as steading-viewers. They have no binding in any
# environment's namespace, so whoever leaves the tenant leaves no right behind.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: steading:tenant-viewer
  labels: {app.kubernetes.io/part-of: steading}
rules:
# No such resource is served. The policies refuse-others-* know members and viewers by this right.
- apiGroups: [steading.dev]
  resources: [memberships]
  verbs: [use]
- apiGroups: [steading.dev]
  resources: [contexts, environments, runnerpools]
  verbs: [get, list, watch]
# No Tenant lives here, but kubectl get claim asks for every kind of claim.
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
