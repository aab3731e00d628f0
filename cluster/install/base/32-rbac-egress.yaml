# The permissions with which provider-runtime runs the egress proxies on the platform's own cluster.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: provider-runtime-egress
  namespace: steading-egress
  labels: {app.kubernetes.io/part-of: steading}
rules:
# The proxies' objects. Server-side apply needs create and patch.
- apiGroups: [apps]
  resources: [deployments]
  verbs: [create, delete, get, patch]
- apiGroups: [""]
  resources: [secrets]
  verbs: [create, delete, get, patch]
- apiGroups: [""]
  resources: [services]
  verbs: [create, delete, list, patch]
- apiGroups: [networking.k8s.io]
  resources: [networkpolicies]
  verbs: [delete]
# An annotation makes the kubelet update a proxy's mounted configuration.
- apiGroups: [""]
  resources: [pods]
  verbs: [patch]
# A proxy prints its refusals to its log.
- apiGroups: [""]
  resources: [pods/log]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: provider-runtime-egress
  namespace: steading-egress
  labels: {app.kubernetes.io/part-of: steading}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: provider-runtime-egress
subjects:
- kind: ServiceAccount
  name: provider-runtime
  namespace: steading-system
- kind: ServiceAccount
  name: provider-runtime
  namespace: crossplane-system
