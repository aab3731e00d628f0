# The rights with which provider-runtime runs the gate on the platform's own cluster, and keeps the routes that lead to it.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: provider-runtime-gate
  namespace: steading-gate
  labels: {app.kubernetes.io/part-of: steading}
rules:
# The gate itself.
- apiGroups: [apps]
  resources: [deployments]
  verbs: [create, get, update]
- apiGroups: [""]
  resources: [serviceaccounts, services]
  verbs: [create, get, update]
- apiGroups: [rbac.authorization.k8s.io]
  resources: [rolebindings, roles]
  verbs: [create, update]
- apiGroups: [networking.k8s.io]
  resources: [networkpolicies]
  verbs: [update]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [create, get, update]
# What the gate is told about each environment, and its answers.
- apiGroups: [""]
  resources: [configmaps]
  verbs: [create, delete, get, list, patch, watch]
# The key of its cookies, its pull Secret, and the certificates of its Ingresses.
- apiGroups: [""]
  resources: [secrets]
  verbs: [create, delete, get, list, update]
- apiGroups: [networking.k8s.io]
  resources: [ingresses]
  verbs: [create, delete, get, update]
- apiGroups: [gateway.networking.k8s.io]
  resources: [httproutes]
  verbs: [create, delete, get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: provider-runtime-gate
  namespace: steading-gate
  labels: {app.kubernetes.io/part-of: steading}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: provider-runtime-gate
subjects:
- kind: ServiceAccount
  name: provider-runtime
  namespace: steading-system
- kind: ServiceAccount
  name: provider-runtime
  namespace: crossplane-system
