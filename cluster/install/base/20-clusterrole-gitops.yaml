# Lets an account that syncs from git, such as Argo CD's or Flux's, set two keys that are otherwise reserved for operators. The admission
# policies check these permissions; the subresources do not exist. The role is not bound, and grants no write by itself.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: steading:gitops
  labels: {app.kubernetes.io/part-of: steading}
rules:
# The annotation steading.dev/adopt-from on a Tenant.
- apiGroups: [steading.dev]
  resources: [tenants/adopt-from]
  verbs: [update]
# The label steading.dev/runners-for on a namespace.
- apiGroups: [""]
  resources: [namespaces/runners-for]
  verbs: [update]
